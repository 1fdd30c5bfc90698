package carriersync

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"sync"

	"github.com/speakops/sipedge/cutover/internal/carrier"
	"github.com/speakops/sipedge/cutover/internal/orders"
	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/routing"
)

// maxChecked bounds one check, because some carriers take one request per number.
const maxChecked = 100

// Portability is one carrier's answer about one number, completed from the number records.
type Portability struct {
	carrier.Portable
	Carrier string
	// Conflicts are reasons on our side not to order the number.
	Conflicts []string
}

// CheckPortability asks one carrier, or all that can tell if name is empty, whether numbers can be
// ported in.
func (s *Service) CheckPortability(ctx context.Context, name string, numbers order.Numbers) (results []Portability, err error) {
	if len(numbers) == 0 || len(numbers) > maxChecked {
		return nil, orders.Errorf(orders.Invalid, "numbers: got %d, but a portability check accepts 1 to %d at a time", len(numbers), maxChecked)
	}
	accounts, err := s.checkers(name)
	if err != nil {
		return nil, err
	}
	open, err := s.cfg.Orders.Orders().Open(ctx)
	if err != nil {
		return nil, err
	}
	names := slices.Sorted(maps.Keys(accounts))
	answers, errs := make([]carrier.Answers, len(names)), make([]error, len(names))
	var wg sync.WaitGroup
	for i, name := range names {
		wg.Go(func() { answers[i], errs[i] = accounts[name].Check(ctx, numbers) })
	}
	if wg.Wait(); len(names) == 1 && errs[0] != nil {
		return nil, &CarrierError{errs[0]}
	}
	for _, n := range numbers {
		shareFacts(answers, n)
		record, _ := s.cfg.Table.Get(n)
		for i, name := range names {
			p := Portability{*answers[i][n], name, conflicts(n, &record, open)}
			if errs[i] != nil && !p.Known {
				p.Why = errs[i].Error()
			}
			if n.TollFree() {
				p.Type = routing.TollFree
			}
			p.Type, p.Serves = cmp.Or(p.Type, record.NumberType, routing.Local), cmp.Or(p.Serves, string(record.CurrentServingProvider))
			results = append(results, p)
		}
	}
	return results, nil
}

func (s *Service) checkers(name string) (map[string]*Account, error) {
	if name != "" {
		account, err := s.cfg.Accounts.Get(name)
		if err == nil && !account.Checks() {
			err = orders.Errorf(orders.Invalid, "%s has no portability API; ask its porting team whether the numbers can be ported", name)
		}
		return map[string]*Account{name: account}, err
	}
	accounts := maps.Clone(s.cfg.Accounts.all())
	if maps.DeleteFunc(accounts, func(_ string, a *Account) bool { return !a.Checks() }); len(accounts) == 0 {
		return nil, orders.Errorf(UnknownCarrier, "no configured carrier has a portability API; add one to carriers.accounts (see cutoverctl manual carriers)")
	}
	return accounts, nil
}

// shareFacts copies between answers what does not depend on the gaining carrier: who serves the
// number, its type, and what its provider requires.
func shareFacts(all []carrier.Answers, n routing.PublicNumber) {
	var known carrier.Portable
	for range 2 {
		for _, answers := range all {
			p := answers[n]
			p.Serves, p.Type, p.Account, p.Days = cmp.Or(p.Serves, known.Serves), cmp.Or(p.Type, known.Type), p.Account || known.Account, max(p.Days, known.Days)
			known.Serves, known.Type, known.Account, known.Days = cmp.Or(known.Serves, p.Serves), cmp.Or(known.Type, p.Type), p.Account, p.Days
		}
	}
}

func conflicts(n routing.PublicNumber, record *routing.Number, open []orders.Order) (reasons []string) {
	if record.RoutingAuthority == routing.SpeakOps && record.PortingState == routing.Settled {
		reasons = append(reasons, "it is already in service on SpeakOps")
	}
	for i := range open {
		if o := &open[i].Value.Order; !orders.Closed(o) && o.Numbers.Has(n) {
			reasons = append(reasons, fmt.Sprintf("it is already in order %s (%s)", o.ID, o.PortingState))
		}
	}
	return reasons
}
