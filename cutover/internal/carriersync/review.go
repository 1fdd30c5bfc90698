package carriersync

import (
	"cmp"
	"context"
	"crypto/sha256"
	"fmt"
	"slices"
	"strings"

	"github.com/speakops/sipedge/cutover/internal/carrier"
	"github.com/speakops/sipedge/cutover/order"
)

// binding returns where the carrier will deliver the calls of port, or nil if it does not say.
func (a *Account) binding(port *carrier.Port) *order.Binding {
	if port.Binding == nil {
		return nil
	}
	b := *port.Binding
	b.Expected = a.connections
	return &b
}

// Binding returns where the carrier of an order will deliver its calls, or nil if that is not known.
func (l *Links) Binding(ctx context.Context, id order.ID) (*order.Binding, error) {
	link, err := l.docs.Get(ctx, string(id))
	return link.Value.Binding, err
}

// alertOnUnknown pages an operator once for each set of values that could not be interpreted.
func (s *Service) alertOnUnknown(ctx context.Context, id string, old *Link, port *carrier.Port, problem error) error {
	unknown := port.Unrecognized()
	if unknown == nil || old.Problem == problemText(problem) {
		return nil
	}
	return s.journal.AlertOrder(ctx, id, fmt.Sprintf("order/%s/unknown/%.8x", id, sha256.Sum256([]byte(unknown.Error()))), "carrier_status_unknown",
		fmt.Sprintf("order %s: %s", id, unknown))
}

// alertOnFields pages an operator about unknown fields that no order of the account has shown yet.
// A field that a carrier adds to its API appears in every order, and one page is enough.
func (s *Service) alertOnFields(ctx context.Context, id string, old *Link, port *carrier.Port) error {
	fields := slices.Clone(port.UnknownFields)
	omit := func(l *Link) {
		fields = slices.DeleteFunc(fields, func(f string) bool { return l.Carrier == port.Carrier && slices.Contains(l.UnknownFields, f) })
	}
	if omit(old); len(fields) == 0 {
		return nil
	}
	links, err := s.links.All(ctx)
	for i := range links {
		omit(&links[i].Value)
	}
	if err != nil || len(fields) == 0 {
		return err
	}
	list := strings.Join(fields, ", ")
	return s.journal.AlertOrder(ctx, id, fmt.Sprintf("carrier/fields/%.16x", sha256.Sum256([]byte(port.Carrier+" "+list))), "carrier_field_unknown",
		fmt.Sprintf("order %s: %s sent unknown fields, which were ignored: %s. Check the order in the carrier's portal", id, port.Carrier, list))
}

// withUnknown adds the values that could not be interpreted to the problem of an order.
func withUnknown(problem error, port *carrier.Port) error {
	unknown := port.Unrecognized()
	if problem == nil || unknown == nil || problem.Error() == unknown.Error() {
		return cmp.Or(problem, unknown)
	}
	return fmt.Errorf("%w; %w", unknown, problem)
}
