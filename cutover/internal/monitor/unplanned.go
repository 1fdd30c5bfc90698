package monitor

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/speakops/sipedge/cutover/internal/change"
	"github.com/speakops/sipedge/cutover/internal/docstore"
	"github.com/speakops/sipedge/cutover/internal/orders"
	"github.com/speakops/sipedge/cutover/ledger"
	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/routing"
)

// UnplannedKind is the kind of journal entry for an unplanned port.
const UnplannedKind = "ported_unplanned"

// MaxDailyAlerts bounds the alerts about individual ports, because a carrier may send a whole block
// of numbers by mistake. One more alert then covers the rest.
const MaxDailyAlerts = 20

const (
	maxRemembered = 500
	realertAfter  = 30 * 24 * time.Hour // the same number may be ported again
	overflow      = "more"              // the subject of the alert that covers the rest
)

// Unplanned raises an alert when the public network delivers calls for a number that no cutover
// moves, once per order or number.
type Unplanned struct {
	orders  docstore.Reader[orders.OrderData]
	plans   docstore.Reader[orders.PlanData]
	alerts  *docstore.Collection[alertLog]
	journal docstore.Journal
	now     func() time.Time
}

type alertLog struct {
	Alerts []alertRecord `json:"paged"` // oldest first
}

type alertRecord struct {
	Subject string    `json:"for"` // an order or a number
	At      time.Time `json:"at"`
}

// NewUnplanned returns an Unplanned and claims its document in store.
func NewUnplanned(store *docstore.Store, orders docstore.Reader[orders.OrderData], plans docstore.Reader[orders.PlanData]) *Unplanned {
	return &Unplanned{orders, plans, docstore.Claim[alertLog](store, "unplanned", nil), store.Journal(), store.Now}
}

// FirstSince returns the time of the first alert after t, or the zero time.
func (u *Unplanned) FirstSince(ctx context.Context, t time.Time) (time.Time, error) {
	doc, err := u.alerts.Get(ctx, UnplannedKind)
	if i := slices.IndexFunc(doc.Value.Alerts, func(a alertRecord) bool { return a.At.After(t) }); i >= 0 {
		return doc.Value.Alerts[i].At, nil
	}
	return time.Time{}, err
}

// Report handles a number whose calls have begun to arrive natively from the given networks. known
// reports that it has a record.
func (u *Unplanned) Report(ctx context.Context, n routing.PublicNumber, known bool, networks []string) error {
	ctx, cancel := context.WithTimeout(ctx, change.Timeout)
	defer cancel()
	all, err := u.orders.All(ctx)
	plans, plansErr := u.plans.Open(ctx)
	if err = cmp.Or(err, plansErr); err != nil {
		return err
	}
	of, advice := explainUnplanned(n, known, networks, all, plans)
	subject := n.String()
	if of != "" {
		subject = "order " + string(of)
	}
	var note ledger.Note
	_, err = u.alerts.Update(ctx, UnplannedKind, func(doc *docstore.Doc[alertLog]) (ledger.Note, error) {
		next, overflowed := doc.Value.add(subject, u.now())
		if note = (ledger.Note{}); next == nil {
			return note, docstore.ErrUnchanged
		}
		of, text := of, advice
		if doc.Value = *next; overflowed {
			of, text = "", fmt.Sprintf("in the last 24 hours, calls started arriving for more than %d numbers that have no cutover. "+
				"Additional numbers are not reported individually. Ask your provider which numbers it routes to you, and why", MaxDailyAlerts)
		}
		note = ledger.Note{Kind: UnplannedKind, Who: Author, Order: string(of),
			Detail: docstore.Detail(docstore.Fields{"text": text, "page": true, "public_number": n.String(), "networks": networks})}
		return note, nil
	})
	if err != nil || note.Kind == "" {
		return err
	}
	return u.journal.Page(ctx, "cutover", UnplannedKind+"/"+subject+"/"+u.now().Format(time.RFC3339), note)
}

// add returns the log with one more alert, or nil if none is to be raised. overflowed reports that
// it is the one that covers the rest of the day.
func (l alertLog) add(subject string, now time.Time) (next *alertLog, overflowed bool) {
	today, covered := 0, false
	for _, a := range l.Alerts {
		recent := now.Sub(a.At) < 24*time.Hour
		switch {
		case a.Subject == subject && now.Sub(a.At) < realertAfter:
			return nil, false
		case a.Subject == overflow:
			covered = covered || recent
		case recent:
			today++
		}
	}
	alerts := slices.Clone(l.Alerts)
	if overflowed = today >= MaxDailyAlerts; overflowed {
		if covered {
			return nil, false
		}
		subject, alerts = overflow, slices.DeleteFunc(alerts, func(a alertRecord) bool { return a.Subject == overflow })
	}
	alerts = append(alerts, alertRecord{subject, now})
	return &alertLog{alerts[max(0, len(alerts)-maxRemembered):]}, overflowed
}

// explainUnplanned returns the order that contains n, if any, and advice for the operator.
func explainUnplanned(n routing.PublicNumber, known bool, networks []string, all []orders.Order, plans []orders.Plan) (order.ID, string) {
	intro := fmt.Sprintf("calls to %s are arriving from %s as if the number had been ported here", n, strings.Join(networks, " and "))
	const ask = ". Ask the provider whether the port is done. If it is, "
	similar, canceled := "", order.ID("")
	for i := range all {
		switch o := &all[i].Value.Order; {
		case o.PortingState == routing.Cancelled && o.Numbers.Has(n):
			canceled = o.ID
		case orders.Closed(o):
		case o.Numbers.Has(n):
			for j := range plans {
				if p := &plans[j].Value; p.Plan.Order == o.ID && p.Plan.Purpose == order.Arrive && p.Ended == "" {
					return o.ID, fmt.Sprintf("%s, but cutover %s of order %s is not armed%sarm and flip the cutover: cutoverctl status %s", intro, p.Plan.ID, o.ID, ask, p.Plan.ID)
				}
			}
			return o.ID, fmt.Sprintf("%s, but order %s has no cutover%splan an immediate cutover: cutoverctl plan FILE", intro, o.ID, ask)
		case similar == "":
			if m := oneDigitOff(o.Numbers, n); m != 0 {
				similar = fmt.Sprintf(". Order %s contains %s, which differs from this number by one digit. If the wrong number was ported, ask the provider for a snapback today", o.ID, m)
			}
		}
	}
	switch {
	case canceled != "":
		return canceled, fmt.Sprintf("%s, but order %s was canceled. Ask the provider whether the port was done anyway. If it was, plan the cutover again: cutoverctl plan FILE", intro, canceled)
	case !known:
		return "", intro + ". The calls are rejected because there is no number record" + similar + ". Ask the provider why it sends these calls. If the number is yours, import it: sipedge numbers import FILE"
	}
	return "", intro + ", but the number is not in any order" + similar + ". Ask the provider whether the number was ported. If it was, plan a cutover: cutoverctl plan FILE"
}

// oneDigitOff returns a number in the list that differs from n in one digit, or 0.
func oneDigitOff(list order.Numbers, n routing.PublicNumber) routing.PublicNumber {
	for place := routing.PublicNumber(1); place <= n/10; place *= 10 { // skip the first digit of the country code
		digit := n / place % 10
		for d := range routing.PublicNumber(10) {
			if m := n - digit*place + d*place; d != digit && list.Has(m) {
				return m
			}
		}
	}
	return 0
}
