package order

import (
	"fmt"
	"slices"

	"github.com/speakops/sipedge/routing"
)

func (l *linter) billing() {
	o := l.o
	switch in := o.Numbers.Has(o.BillingNumber); {
	case o.BillingNumber == 0, o.NumberType == routing.TollFree && !o.BillingNumber.TollFree(): // a local BTN needs a separate order
	case o.Scope == Partial && in && o.NewBillingNumber == 0:
		l.each(o.BillingNumber, "billing_number_in_partial", "billing_number", "set a new BTN with --new-btn (new_billing_number in a file), or remove the BTN from the order",
			"this partial port includes the BTN. Porting the BTN may disconnect the numbers that stay on the account")
	case o.Scope == Full && !in:
		l.each(o.BillingNumber, "billing_number_left_behind", "billing_number", "add the BTN to the order, or accept this warning if it is not a working number",
			"this full port does not include the BTN")
	}
}

// numbers asks about every number once.
func (l *linter) numbers() {
	carriers := map[routing.CarrierID]routing.PublicNumber{}
	for _, n := range l.o.Numbers {
		l.others(n)
		record, ok := l.record(n)
		if !ok {
			l.each(n, "number_unknown", "", "check for a typo, or create the record by planning again with --create-records", "no number record")
			continue
		}
		l.claims(n, &record)
		l.owner(n, &record)
		l.override(n, &record)
		l.take(n, &record)
		if record.UnderlyingCarrier != "" {
			if _, seen := carriers[record.UnderlyingCarrier]; !seen {
				carriers[record.UnderlyingCarrier] = n
			}
		}
	}
	if len(carriers) > 1 && l.o.Kind != Switch {
		ids := make([]routing.CarrierID, 0, len(carriers))
		for id := range carriers {
			ids = append(ids, id)
		}
		slices.Sort(ids)
		l.say("carriers_mixed", "", "expect the order to be split, with one FOC date per carrier", "the numbers have different underlying carriers: %s", list(ids[:min(len(ids), examples)]))
	}
}

func (l *linter) record(n routing.PublicNumber) (routing.Number, bool) {
	if l.f.Record == nil {
		return routing.Number{}, false
	}
	return l.f.Record(n)
}

func (l *linter) others(n routing.PublicNumber) {
	if l.f.InCutover != nil {
		if id, ok := l.f.InCutover(n); ok && id != l.p.ID {
			do := "cancel that cutover, or wait until it settles"
			if l.o.Kind == Switch {
				do = fmt.Sprintf("cancel that cutover or roll it back instead: cutoverctl cutovers %s", id)
			}
			l.each(n, "number_in_cutover", string(id), do, "already in active cutover %s", id)
		}
	}
	if l.f.InOrder != nil {
		if id, ok := l.f.InOrder(n); ok && id != l.o.ID {
			l.each(n, "number_in_order", string(id), l.leaves(id), "already in order %s", id)
		}
	}
}

// leaves says how a number comes out of another order.
func (l *linter) leaves(id ID) string {
	if l.o.Kind == Switch {
		return fmt.Sprintf("use that order's cutover to move the number: cutoverctl orders show %s", id)
	}
	if l.f.Order != nil {
		if o := l.f.Order(id); o != nil && o.finished() && o.emergencyOpen() {
			return fmt.Sprintf(`confirm or waive E911 so that the other order settles: cutoverctl orders service %s e911 confirmed (to waive it, replace "confirmed" with: waived --detail "WHY")`, id)
		}
	}
	return "remove the number from one of the two orders"
}

// claims is what a record says of kind, state and holder.
func (l *linter) claims(n routing.PublicNumber, r *routing.Number) {
	o := l.o
	if r.NumberType != o.NumberType && o.Kind != Switch {
		kind := r.NumberType.String()
		if kind == "" {
			kind = "(unknown)"
		}
		l.each(n, "number_type_differs", kind, "correct the record, or move the number to a separate order", "the number record has number_type %s, but the order has %s", kind, o.NumberType)
	}
	if first := l.p.Purpose.From(); r.RoutingAuthority != first {
		l.each(n, "authority_contradicts", r.RoutingAuthority.String(), "correct the record, or wait for the number's previous cutover to settle",
			"the number record has routing_authority %s, but the cutover moves numbers from %s", r.RoutingAuthority, first)
	}
	if r.PortingState != o.PortingState && o.Kind != Switch {
		l.each(n, "state_contradicts", orNone(r.PortingState), "wait for the record to update, or check for another order: cutoverctl history NUMBER",
			"the number record has porting_state %s, but the order has %s", orNone(r.PortingState), orNone(o.PortingState))
	}
}

func (l *linter) owner(n routing.PublicNumber, r *routing.Number) {
	o := l.o
	switch {
	case l.p.Purpose != Arrive:
	case r.CustomerAssignment == "":
		l.each(n, "customer_missing", "", "assign one: cutoverctl numbers set NUMBER customer_assignment=CUSTOMER", "the number is not assigned to a customer")
	case !routing.SameName(r.CustomerAssignment, o.CustomerAssignment):
		l.each(n, "customer_differs", string(r.CustomerAssignment), "verify who owns the number before porting it",
			"the number is assigned to customer %s, but the order is for %s", r.CustomerAssignment, o.CustomerAssignment)
	}
	serving := r.LosingProvider
	if serving == "" {
		serving = r.CurrentServingProvider
	}
	if serving != "" && !routing.SameName(serving, o.LosingProvider) && l.p.Purpose == Arrive {
		l.each(n, "losing_provider_differs", string(serving), "confirm the current provider; an LSR sent to the wrong provider will be rejected",
			"the number record lists provider %s, but the order's losing provider is %s", serving, o.LosingProvider)
	}
}

func (l *linter) override(n routing.PublicNumber, r *routing.Number) {
	v := &r.Override
	if v.Kind == routing.OverrideNone || !v.From.Before(l.p.WindowClose.UTC) || !v.Until.After(l.p.WindowOpen.UTC) || !v.Until.After(l.f.Now) {
		return
	}
	l.each(n, "override_in_window", v.Kind.String(), "let the override expire before the window opens, or end it: cutoverctl override end NUMBER",
		"a %s override takes precedence over the cutover during its window (set by %s, expires %s, reason %s)",
		v.Kind, v.Author, v.Until.UTC().Format("2006-01-02T15:04:05Z"), quote(v.Reason))
}

// siblings looks for numbers of the same customer at the same provider that the
// order leaves there.
func (l *linter) siblings() {
	o := l.o
	if l.p.Purpose != Arrive {
		return
	}
	for i := range l.f.Customer {
		r := &l.f.Customer[i]
		there := routing.SameName(r.LosingProvider, o.LosingProvider) || r.LosingProvider == "" && routing.SameName(r.CurrentServingProvider, o.LosingProvider)
		if !there || r.RoutingAuthority != routing.Legacy || !routing.SameName(r.CustomerAssignment, o.CustomerAssignment) || o.Numbers.Has(r.PublicNumber) {
			continue
		}
		if l.f.InOrder != nil {
			if _, ok := l.f.InOrder(r.PublicNumber); ok {
				continue // it leaves with another order
			}
		}
		if o.Scope == Full {
			l.each(r.PublicNumber, "siblings_left_behind", string(o.LosingProvider), "add them to the order, or change the order to a partial port",
				"a full port closes the account at %s, but some numbers on that account are not in the order", o.LosingProvider)
			continue
		}
		l.each(r.PublicNumber, "siblings_stay", string(o.LosingProvider), "confirm with the losing provider that those numbers stay in service",
			"some of the customer's numbers stay with %s", o.LosingProvider)
	}
}

// blocks finds hundreds of which nearly all numbers are in the order: the ones
// that are not were forgotten, or mistyped.
func (l *linter) blocks() {
	for from := 0; from < len(l.o.Numbers); {
		hundred := l.o.Numbers[from] / 100
		to := from
		for to < len(l.o.Numbers) && l.o.Numbers[to]/100 == hundred {
			to++
		}
		if have := to - from; have >= 90 && have < 100 {
			for n := hundred * 100; n < hundred*100+100; n++ {
				if !l.o.Numbers[from:to].Has(n) {
					l.each(n, "block_with_holes", fmt.Sprintf("%s-%02d", hundred*100, 99), "check whether the missing numbers were left out by mistake", "the order includes only %d numbers from this 100-number block", have)
				}
			}
		}
		from = to
	}
}
