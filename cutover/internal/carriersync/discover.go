package carriersync

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/speakops/sipedge/cutover/internal/carrier"
	"github.com/speakops/sipedge/cutover/internal/carrier/fetch"
	"github.com/speakops/sipedge/cutover/internal/docstore"
	"github.com/speakops/sipedge/cutover/internal/orders"
)

// minListGap is the shortest time between two order lists of one carrier, however many webhooks arrive.
const minListGap = 5 * time.Second

// Select returns the named account, or all accounts if name is empty.
func (a *Accounts) Select(name string) (map[string]*Account, error) {
	if all := a.all(); name == "" && len(all) > 0 {
		return all, nil
	}
	account, err := a.Get(name)
	return map[string]*Account{name: account}, err
}

// OpenOrder is an open order at a carrier.
type OpenOrder struct {
	carrier.Listed
	From  string // CARRIER:ORDER
	Order string // the order that is linked to it, if any
}

// OpenOrders lists the open orders of an account.
func (s *Service) OpenOrders(ctx context.Context, name string, account *Account) (open []OpenOrder, err error) {
	if !account.ListsOrders() {
		return nil, orders.Errorf(orders.Invalid, "%s has no API for listing orders; import them one at a time", name)
	}
	listed, err := account.Orders(ctx)
	if err != nil {
		return nil, &CarrierError{err}
	}
	for _, o := range listed {
		if !o.Open() {
			continue
		}
		linked, err := s.cfg.Links.orderOf(ctx, name, o.ID)
		if err != nil {
			return nil, err
		}
		open = append(open, OpenOrder{o, name + ":" + o.ID, linked})
	}
	return open, nil
}

// checkOverlap refuses a new order if another open one has any of its numbers. That one may be the
// same port entered by hand, and a duplicate would block its cutover.
func (s *Service) checkOverlap(ctx context.Context, im *Import) error {
	open, err := s.cfg.Orders.Orders().Open(ctx)
	for _, n := range im.port.List() {
		if other, held := orders.Holder(open, "", n); held {
			return orders.Errorf(orders.Refused, "%s is already in order %s; if both orders are for the same port, link them with cutoverctl orders import %s --order %s", n, other, im.request.From, other)
		}
	}
	return err
}

// Importer returns the job that imports new orders of the accounts with AutoImport. It is separate
// from the Poller so that a long list never delays the poll that flips a cutover.
func (s *Service) Importer() docstore.Worker {
	last, b := map[string]listing{}, backoffs{}
	names := func() []string {
		all := s.cfg.Accounts.all()
		return slices.DeleteFunc(slices.Sorted(maps.Keys(all)), func(name string) bool { return !all[name].autoImport })
	}
	return docstore.Worker{Name: "import carrier orders", Lease: "carrier_imports", On: []string{noticeKind},
		Enabled: func() bool { return len(names()) > 0 },
		Run: func(ctx context.Context, pass *docstore.Pass) error {
			pass.At(s.now().Add(reloadInterval))
			notices, err := s.notices.Lookup(ctx, names())
			for _, n := range notices {
				wait := s.cfg.PollInterval
				if n.Revision != last[n.ID].notice {
					wait = min(wait, minListGap)
				}
				if !pass.Due(later(last[n.ID].at.Add(wait), b[n.ID].until), s.now()) {
					continue
				}
				began := s.now()
				err := s.importNew(ctx, pass, n.ID)
				if b.record(n.ID, err, s.now()) {
					last[n.ID] = listing{began, n.Revision}
				}
				s.log.Failure("cannot import carrier's orders", err, "carrier", n.ID)
				pass.At(s.now().Add(minPollGap))
			}
			return err
		}}
}

// importNew imports the open orders of an account that are not linked yet. An order that needs an
// operator is reported once and tried again with every list.
func (s *Service) importNew(ctx context.Context, pass *docstore.Pass, name string) error {
	account, err := s.cfg.Accounts.Get(name)
	if err != nil {
		return err
	}
	open, err := s.OpenOrders(ctx, name, account)
	if err != nil {
		return err
	}
	for _, o := range open {
		if o.Order != "" || !pass.Held(ctx) {
			continue
		}
		im, err := s.Fetch(ctx, name, ImportRequest{From: o.From, Bulk: true})
		var retry *fetch.LaterError
		switch {
		case err == nil:
			_, err = s.Store(ctx, im)
		case errors.As(err, &retry):
			return err
		case o.State == carrier.Draft: // incomplete so far
			continue
		default:
			id := carrier.OrderName(name, o.ID)
			err = errors.Join(err, s.journal.AlertOrder(ctx, id, "import/"+id, "carrier_import_failed",
				fmt.Sprintf("cannot import %s automatically: %.900s", o.From, err)))
		}
		s.log.Failure("cannot import carrier's order", err, "order", o.From)
	}
	return nil
}
