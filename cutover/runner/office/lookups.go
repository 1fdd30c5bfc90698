package office

import (
	"context"
	"time"

	"github.com/speakops/sipedge/cutover/internal/lookup"
	"github.com/speakops/sipedge/cutover/internal/orders"
	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/sipedge/admin"
)

// Configuration of number portability lookups.
type (
	// Lookups configures the sources and how often they are queried.
	Lookups = lookup.Settings
	// LookupSource is one vendor of portability data.
	LookupSource = lookup.Source
	// LookupProvider identifies a provider in portability data.
	LookupProvider = lookup.Provider
)

// SetLookups configures portability lookups, which are off until then. On error, the old settings stay.
func (f *Office) SetLookups(l Lookups) error { return f.lookups.Configure(l) }

// CountCall notes a call that was routed to SpeakOps, so that a number that goes quiet is rechecked.
// It never blocks.
func (f *Office) CountCall(n routing.PublicNumber, at time.Time) { f.lookups.CountCall(n, at) }

// LookUp implements admin.NumberLookups.
func (f *Office) LookUp(ctx context.Context, in admin.LookupRequest) (admin.Lookups, error) {
	numbers, err := orders.ParseNumbers(in.Numbers)
	if err != nil {
		return admin.Lookups{}, problem(err)
	}
	report, err := f.lookups.LookUp(ctx, in.Source, numbers, in.DryRun)
	if err != nil {
		return admin.Lookups{}, problem(err)
	}
	out := admin.Lookups{Count: report.Count}
	for _, b := range report.Budgets {
		out.Budgets = append(out.Budgets, admin.LookupBudget(b))
	}
	for i := range report.Results {
		out.Numbers = append(out.Numbers, lookupView(&report.Results[i]))
	}
	return out, nil
}

func lookupView(r *lookup.Result) admin.NumberLookup {
	a := &r.Answer
	view := admin.NumberLookup{PublicNumber: r.Number.String(), Status: a.Status(), SPID: a.SPID, Carrier: r.Owner, AltSPID: a.AltSPID, Reseller: r.Reseller,
		PortedAt: optional(a.PortedAt), Source: a.Source, At: optional(a.At), Revision: r.Revision}
	if r.Err != nil {
		view.Reason = r.Err.Error()
	}
	if a.LRN != 0 {
		view.LRN = a.LRN.String()
	}
	if r.LRNBeforePort != 0 {
		view.LRNBeforePort = r.LRNBeforePort.String()
	}
	for _, field := range r.Fields {
		view.Fields = append(view.Fields, admin.LookupField(field))
	}
	return view
}
