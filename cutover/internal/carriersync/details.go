package carriersync

import (
	"context"
	"errors"
	"slices"

	"github.com/speakops/sipedge/cutover/internal/carrier"
	"github.com/speakops/sipedge/cutover/internal/docstore"
	"github.com/speakops/sipedge/cutover/internal/orders"
	"github.com/speakops/sipedge/cutover/order"
)

// syncDetails copies the port desk's comments and the state of services to an order's details.
func (s *Service) syncDetails(ctx context.Context, link docstore.Doc[Link], account *Account, port *carrier.Port) error {
	comments := port.Comments
	var fetchErr error
	if l, now := &link.Value, s.now(); l.Notified.After(l.CommentsRead) || now.Sub(l.CommentsRead) >= s.cfg.PollInterval {
		var more []order.Comment
		more, fetchErr = account.Comments(ctx, l.ID)
		comments = slices.Concat(comments, more)
		if err := s.editLink(ctx, link.ID, func(l *Link) { l.CommentsRead = now }); err != nil {
			return err
		}
	}
	return errors.Join(fetchErr, s.addDetails(ctx, port.Carrier, link.ID, func(d *order.Details, o *order.Order) order.Details {
		return newDetails(d, &o.Checklist, port, comments)
	}))
}

// addDetails adds what find returns to the details of an order, and updates its checklist.
func (s *Service) addDetails(ctx context.Context, who, id string, find func(*order.Details, *order.Order) order.Details) error {
	details, err := s.cfg.Orders.Details().Get(ctx, id)
	if err != nil {
		return err
	}
	o, err := s.cfg.Orders.Orders().Get(ctx, id)
	if err != nil || !o.Exists() {
		return err
	}
	more := find(&details.Value, &o.Value.Order)
	if len(more.Comments)+len(more.Services) == 0 && more.PartOf == "" {
		return nil
	}
	events, err := s.cfg.Orders.AddDetails(ctx, who, &o.Value.Order, more)
	for _, ev := range events {
		if err == nil {
			_, err = s.cfg.Cutovers.Tell(ctx, who, id, ev)
		}
	}
	return err
}

// newDetails returns what an order lacks of a carrier's answer. It leaves a service that an operator
// has set. It also checks the checklist, because an edge can stop between the two writes.
func newDetails(d *order.Details, c *order.Checklist, port *carrier.Port, comments []order.Comment) (more order.Details) {
	for _, comment := range comments {
		if !slices.ContainsFunc(d.Comments, func(have order.Comment) bool { return have.ID == comment.ID }) {
			more.Comments = append(more.Comments, comment)
		}
	}
	for _, service := range port.Services {
		i := slices.IndexFunc(d.Services, func(have order.Service) bool { return have.Service == service.Service })
		task := order.TaskOf(c, service.Service)
		switch closed := task == order.Done || task == order.NotNeeded; {
		case i < 0 && closed:
		case i >= 0 && d.Services[i].By != port.Carrier:
		case i >= 0 && d.Services[i].Detail == service.Detail && (service.State.Task() == order.Open || closed):
		default:
			more.Services = append(more.Services, service)
		}
	}
	return more
}

// syncSplit makes an order a part of the one that its carrier split it from, unless it already has
// a parent, and refreshes its list of siblings.
func (s *Service) syncSplit(ctx context.Context, link docstore.Doc[Link], port *carrier.Port) error {
	if port.Parent == "" {
		return nil
	}
	if account := s.cfg.Accounts.all()[port.Carrier]; account != nil && (link.Value.Parent != port.Parent || s.now().Sub(link.Value.SiblingsRead) >= s.cfg.PollInterval) {
		siblings, fetchErr := account.Group(ctx, port.Parent)
		s.log.Failure("cannot list related orders after the carrier split an order", fetchErr, "carrier", port.Carrier, "submission", port.Parent)
		err := s.editLink(ctx, link.ID, func(l *Link) {
			if l.SiblingsRead = s.now(); fetchErr == nil {
				l.Siblings = siblings
			}
		})
		if err != nil {
			return err
		}
	}
	all, err := s.links.ByKey(ctx, submission(port.Carrier, port.Parent))
	parent := splitFrom(all, link.ID, port)
	if err != nil || parent == "" {
		return err
	}
	err = s.addDetails(ctx, port.Carrier, link.ID, func(d *order.Details, _ *order.Order) (more order.Details) {
		if d.PartOf == "" {
			more.PartOf = order.ID(parent)
		}
		return more
	})
	if orders.HasCode(err, orders.Refused) || orders.HasCode(err, orders.UnknownOrder) {
		return nil // an operator has linked them the other way around, or deleted the parent
	}
	return err
}

// splitFrom returns the oldest other order with the same parent at the carrier, or "" if id is the
// oldest. The ID breaks ties, because carriers split an order when it is created.
func splitFrom(all []docstore.Doc[Link], id string, port *carrier.Port) string {
	first, created := id, port.Created
	for i := range all {
		l := &all[i].Value
		if all[i].ID == id || l.Carrier != port.Carrier || l.Parent != port.Parent || l.Created.IsZero() {
			continue
		}
		if age := l.Created.Compare(created); age < 0 || age == 0 && all[i].ID < first {
			first, created = all[i].ID, l.Created
		}
	}
	if first == id {
		return ""
	}
	return first
}

// MissingSiblings returns the carrier's IDs of the orders that belong to the same submission as
// link and have not been imported.
func (l *Links) MissingSiblings(ctx context.Context, link *Link) (missing []string, err error) {
	for _, id := range link.Siblings {
		linked, err := l.orderOf(ctx, link.Carrier, id)
		if err != nil {
			return nil, err
		}
		if linked == "" && id != link.ID {
			missing = append(missing, id)
		}
	}
	return missing, nil
}
