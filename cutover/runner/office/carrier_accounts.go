package office

import (
	"context"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/speakops/sipedge/cutover/internal/carrier"
	"github.com/speakops/sipedge/cutover/internal/portouts"
	"github.com/speakops/sipedge/cutover/portout"
	"github.com/speakops/sipedge/sipedge/admin"
)

// checkTimeout ends a check before cutoverctl stops waiting, so that a hanging carrier is reported.
const checkTimeout = 25 * time.Second

// CheckCarriers implements admin.CarrierAccounts.
func (f Office) CheckCarriers(ctx context.Context, name string) (admin.CarrierChecks, error) {
	accounts, err := f.accounts.Select(name)
	if err != nil {
		return admin.CarrierChecks{}, problem(err)
	}
	ctx, cancel := context.WithTimeout(ctx, checkTimeout)
	defer cancel()
	checks := make([][]admin.CarrierCheck, len(accounts))
	var wg sync.WaitGroup
	for i, name := range slices.Sorted(maps.Keys(accounts)) {
		wg.Go(func() {
			for _, s := range accounts[name].Diagnose(ctx) {
				checks[i] = append(checks[i], admin.CarrierCheck{Carrier: name, Type: accounts[name].Seal.Kind, Check: s.Name, Result: s.Result,
					Summary: s.Summary, Private: s.Private, Fields: s.Fields})
			}
		})
	}
	wg.Wait()
	return admin.CarrierChecks{Checks: slices.Concat(checks...)}, nil
}

// OpenCarrierOrders implements admin.CarrierAccounts.
func (f Office) OpenCarrierOrders(ctx context.Context, selected string) (admin.OpenCarrierOrders, error) {
	out := admin.OpenCarrierOrders{Orders: []admin.OpenCarrierOrder{}}
	accounts, err := f.accounts.Select(selected)
	if err != nil {
		return out, problem(err)
	}
	for _, name := range slices.Sorted(maps.Keys(accounts)) {
		if selected == "" && !accounts[name].ListsOrders() {
			continue
		}
		open, err := f.carriers.OpenOrders(ctx, name, accounts[name])
		if err != nil {
			out.Errors = append(out.Errors, err.Error())
			continue
		}
		for _, o := range open {
			out.Orders = append(out.Orders, admin.OpenCarrierOrder{From: o.From, Status: o.Status, Draft: o.State == carrier.Draft, Order: o.Order})
		}
	}
	return out, nil
}

// CustomerAccount implements admin.CustomerAccounts.
func (f Office) CustomerAccount(ctx context.Context, customer string) (admin.CustomerAccount, error) {
	a, err := f.portOuts.Account(ctx, customer)
	return accountView(customer, &a), problem(err)
}

// SetCustomerAccount implements admin.CustomerAccounts.
func (f Office) SetCustomerAccount(ctx context.Context, by admin.Person, customer string, in admin.CustomerAccountChange) (admin.CustomerAccount, error) {
	a, err := f.portOuts.SetAccount(ctx, by.Name, customer, portouts.AccountChange(in))
	return accountView(customer, &a), problem(err)
}

func accountView(customer string, a *portout.Account) admin.CustomerAccount {
	return admin.CustomerAccount{Customer: customer, Name: a.Name, ZIP: a.ZIP, AccountNumber: a.AccountNumber, HasPIN: len(a.PINHash) > 0}
}

func reviewView(r *portout.Review) *admin.PortOutReview {
	if r == nil {
		return nil
	}
	s := &r.Sent
	fields := []admin.PortOutField{
		{Field: "name", Sent: s.Name, Result: string(r.Name)},
		{Field: "zip", Sent: s.ZIP, Result: string(r.ZIP)},
		{Field: "account_number", Sent: s.AccountNumber, Result: string(r.AccountNumber)},
		{Field: "pin", Result: string(r.PIN)},
		{Field: "authorized_name", Sent: s.AuthorizedName},
		{Field: "address", Sent: s.Address},
		{Field: "requested_foc", Sent: s.RequestedFOC},
		{Field: "pon", Sent: s.PON},
		{Field: "lsr", Sent: s.LSR},
	}
	return &admin.PortOutReview{Customer: r.Customer, Fields: slices.DeleteFunc(fields, func(f admin.PortOutField) bool { return f.Sent+f.Result == "" })}
}
