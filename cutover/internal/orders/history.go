package orders

import (
	"context"
	"slices"

	"github.com/speakops/sipedge/cutover/ledger"
	"github.com/speakops/sipedge/routing"
)

// JournalReader reads the journal forward.
type JournalReader interface {
	Entries(ctx context.Context, after string, limit int) ([]ledger.Entry, error)
}

// maxHistory bounds the journal entries returned for one number.
const maxHistory = 1000

// History returns every order that contains n, and the latest journal entries about these orders
// and their cutovers.
func (s *Service) History(ctx context.Context, journal JournalReader, n routing.PublicNumber) (found []Order, entries []ledger.Entry, err error) {
	if found, err = s.orders.All(ctx); err != nil {
		return nil, nil, err
	}
	if found = slices.DeleteFunc(found, func(o Order) bool { return !o.Value.Order.Numbers.Has(n) }); len(found) == 0 {
		return nil, nil, nil
	}
	plans, err := s.plans.All(ctx)
	if err != nil {
		return nil, nil, err
	}
	orders, cutovers := map[string]bool{}, map[string]bool{}
	for i := range found {
		orders[found[i].ID] = true
	}
	for i := range plans {
		if orders[string(plans[i].Value.Plan.Order)] {
			cutovers[plans[i].ID] = true
		}
	}
	const pageSize = 1000
	for after := ""; ; {
		page, err := journal.Entries(ctx, after, pageSize)
		if err != nil {
			return nil, nil, err
		}
		for _, e := range page {
			if after = e.ID; orders[e.Get("order")] || cutovers[e.Get("cutover")] {
				entries = append(entries, e)
			}
		}
		if entries = entries[max(0, len(entries)-maxHistory):]; len(page) < pageSize {
			return found, entries, nil
		}
	}
}
