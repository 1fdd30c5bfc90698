package orders

import (
	"context"

	"github.com/speakops/sipedge/cutover/internal/docstore"
	"github.com/speakops/sipedge/cutover/ledger"
	"github.com/speakops/sipedge/cutover/order"
)

// Details have documents of their own because earlier releases reject an order with unknown keys.
const detailsKind = "order_details"

// hasNoParent keeps only the details of split orders in the open index, where Parts looks for them.
func hasNoParent(d *order.Details) bool { return d.PartOf == "" }

// Parts returns the IDs of the orders that were split from an order, sorted.
func (s *Service) Parts(ctx context.Context, id order.ID) (parts []string, err error) {
	split, err := s.details.Open(ctx)
	for i := range split {
		if split[i].Value.PartOf == id {
			parts = append(parts, split[i].ID)
		}
	}
	return parts, err
}

// AddDetails merges more into the details of o. It returns the events that bring the order's
// checklist in line with the services in more; the caller applies them.
func (s *Service) AddDetails(ctx context.Context, who string, o *order.Order, more order.Details) (events []order.Event, err error) {
	if err := s.checkParent(ctx, string(o.ID), string(more.PartOf)); err != nil {
		return nil, err
	}
	_, err = s.details.Update(ctx, string(o.ID), func(d *docstore.Doc[order.Details]) (_ ledger.Note, err error) {
		d.Value, err = d.Value.Add(more, who, s.now())
		return ledger.Note{Kind: "order_details", Who: who, Order: d.ID, Detail: docstore.Detail(journalFields(&more))}, err
	})
	if err != nil {
		return nil, err
	}
	for _, v := range more.Services {
		if order.TaskOf(&o.Checklist, v.Service) != v.State.Task() {
			events = append(events, order.ServiceChanged{Service: v.Service, State: v.State.Task()})
		}
	}
	return events, nil
}

// checkParent rejects a parent that does not exist or that would make an order a part of itself.
func (s *Service) checkParent(ctx context.Context, id, parent string) error {
	if parent != "" && parent != id {
		if _, err := s.Get(ctx, parent); err != nil { // ancestors further up may have been deleted
			return err
		}
	}
	seen := map[string]bool{} // concurrent edits can form a cycle
	for at := parent; at != "" && !seen[at]; {
		if seen[at] = true; at == id {
			return Errorf(Refused, "order %s cannot be a parent of itself", id)
		}
		d, err := s.details.Get(ctx, at)
		if err != nil {
			return err
		}
		at = string(d.Value.PartOf)
	}
	return nil
}

// journalFields returns what the journal records of new details: all but the customer's address.
func journalFields(more *order.Details) docstore.Fields {
	fields := docstore.Fields{}
	add := func(present bool, key string, value any) {
		if present {
			fields[key] = value
		}
	}
	add(more.Contact != nil, "contact", "changed")
	add(more.AtCarrier != nil, "at_carrier", more.AtCarrier)
	add(more.PartOf != "", "part_of", more.PartOf)
	add(len(more.Comments) > 0, "comments", more.Comments)
	add(len(more.Documents) > 0, "documents", more.Documents)
	add(len(more.Services) > 0, "services", more.Services)
	return fields
}
