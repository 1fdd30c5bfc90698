package carriersync

import (
	"cmp"
	"context"
	"crypto/sha256"
	"fmt"

	"github.com/speakops/sipedge/cutover/internal/carrier"
	"github.com/speakops/sipedge/cutover/internal/docstore"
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
	note := docstore.Alert("carrier_status_unknown", fmt.Sprintf("order %s: %s", id, unknown))
	note.Order = id
	return s.journal.AlertOnce(ctx, "order", fmt.Sprintf("order/%s/unknown/%.8x", id, sha256.Sum256([]byte(unknown.Error()))), note)
}

// withUnknown adds the values that could not be interpreted to the problem of an order.
func withUnknown(problem error, port *carrier.Port) error {
	unknown := port.Unrecognized()
	if problem == nil || unknown == nil || problem.Error() == unknown.Error() {
		return cmp.Or(problem, unknown)
	}
	return fmt.Errorf("%w; %w", unknown, problem)
}
