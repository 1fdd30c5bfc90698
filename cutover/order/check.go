package order

import (
	"fmt"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/speakops/sipedge/routing"
)

// Bounds of texts in a document, in bytes.
const (
	maxName  = 64
	maxParty = 256 // as in a number record
	maxText  = 1000
)

// Check says everything that is wrong with an order in itself, whatever the
// fleet knows: the error is Mistakes. Numbers must be in order, as the decoders
// and Sorted leave them.
func (o *Order) Check() error {
	r := newReport()
	o.check(r)
	return r.err()
}

func (o *Order) check(r report) {
	name(r, "id", string(o.ID))
	word(r, "kind", o.Kind)
	if o.Kind == Switch {
		o.checkSwitch(r)
		return
	}
	word(r, "scope", o.Scope)
	party(r, "losing_provider", string(o.LosingProvider))
	party(r, "gaining_provider", string(o.GainingProvider))
	if o.LosingProvider != "" && routing.SameName(o.LosingProvider, o.GainingProvider) {
		r.addf("gaining_provider", "set it to the provider that the numbers are porting to", "%s is also the losing provider", o.GainingProvider)
	}
	if o.Kind == PortIn {
		party(r, "customer_assignment", string(o.CustomerAssignment))
	}
	if o.NumberType == routing.NumberTypeUnknown {
		r.add("number_type", "missing", "use local, mobile or toll_free")
	}
	texts(r, "note", o.Note)
	o.Numbers.check(r.under("numbers"), o.NumberType)
	o.checkBilling(r)
	o.checkList(r.under("checklist"))
	o.Standing.check(r)
}

// checkBilling is about the number an account is kept under.
func (o *Order) checkBilling(r report) {
	for key, n := range map[string]routing.PublicNumber{"billing_number": o.BillingNumber, "new_billing_number": o.NewBillingNumber} {
		if n != 0 && !n.Valid() {
			r.add(key, "not an E.164 number", "use the form +12025550100")
		}
	}
	switch {
	case o.NewBillingNumber == 0:
	case o.Scope == Full:
		r.add("new_billing_number", "a new BTN does not apply to a full port", "remove it, or make this a partial port")
	case o.Numbers.Has(o.NewBillingNumber):
		r.addf("new_billing_number", "choose a number that stays with the losing provider", "%s is being ported by this order", o.NewBillingNumber)
	}
}

func (o *Order) checkList(r report) {
	c := &o.Checklist
	for key, s := range map[string]TaskState{"e911": c.Emergency, "cnam": c.CallerName, "messaging": c.Messaging, "directory": c.Directory, "forwarding": c.Forwarding} {
		if s != "" {
			word(r, key, s)
		}
	}
}

// check holds a list against its bounds, its order and its kind. Mixed lists are
// refused here: carriers split them, and every part gets a commitment of its own.
func (l Numbers) check(r report, kind routing.NumberType) {
	switch {
	case len(l) == 0:
		r.add("", "empty", "add at least one number")
		return
	case len(l) > MaxNumbers:
		r.addf("", "split the numbers across several orders", "%d numbers exceed the limit of %d per order", len(l), MaxNumbers)
		return
	}
	var mixed, foreign int
	country := l[0].CountryCode()
	for i, n := range l {
		if !n.Valid() {
			r.addf(fmt.Sprintf("[%d]", i), "use the form +12025550100", "%d is not an E.164 number", uint64(n))
			continue
		}
		if i > 0 && n <= l[i-1] {
			r.addf(fmt.Sprintf("[%d]", i), "sort the list and remove duplicates", "the list is not in ascending sequence: %s follows %s", n, l[i-1])
		}
		if n.TollFree() != (kind == routing.TollFree) && kind != routing.NumberTypeUnknown {
			if mixed++; mixed <= 3 {
				l.misplaced(r.under(fmt.Sprintf("[%d]", i)), n, kind)
			}
		}
		if n.CountryCode() != country {
			if foreign++; foreign == 1 {
				r.addf(fmt.Sprintf("[%d]", i), "create a separate order for each country",
					"%s and %s are in different countries", l[0], n)
			}
		}
	}
	if mixed > 3 {
		r.addf("", "move those numbers to a separate order", "%d of the %d numbers do not match the order's number_type (%s)", mixed, len(l), kind)
	}
}

func (l Numbers) misplaced(r report, n routing.PublicNumber, kind routing.NumberType) {
	if kind == routing.TollFree {
		r.addf("", "move it to a separate order, because only toll-free numbers port by RespOrg change",
			"%s is not a toll-free number", n)
		return
	}
	r.addf("", "move it to a separate order, because toll-free numbers port by RespOrg change",
		"%s is a toll-free number in an order of %s numbers", n, kind)
}

func (s *Standing) check(r report) {
	if s.Validation.State != "" {
		word(r.under("account_validation"), "state", s.Validation.State)
		texts(r.under("account_validation"), "detail", s.Validation.Detail)
	}
	if s.LOA != nil {
		s.LOA.check(r.under("loa"))
	}
	if s.FOC != nil {
		s.FOC.check(r.under("foc"))
	}
	for i := range s.Exceptions {
		e, at := &s.Exceptions[i], r.under(fmt.Sprintf("exceptions[%d]", i))
		e.check(at)
		if s.exception(e.Kind) < i {
			at.add("kind", "duplicate", "keep one exception of each kind")
		}
	}
	if s.Cancel != nil {
		s.Cancel.check(r.under("cancel"))
	}
	if s.Live != nil {
		s.Live.check(r.under("live"))
	}
	switch armed := s.PortingState == routing.Armed; {
	case s.suspended() && s.Live.flips():
		r.addf("porting_state", "cancel the cutover first", "cannot be %s while a cutover is armed", s.PortingState)
	case armed && (!s.Live.flips() || s.Live.Phase == Arming):
		r.add("porting_state", "no cutover is armed", "use foc_confirmed until the cutover is armed")
	case s.Previous == routing.Armed:
		r.add("previous", "cannot be set to \"armed\" while a cancellation is pending", "use foc_confirmed")
	}
}

// suspended says that the state itself promises that nothing flips.
func (s *Standing) suspended() bool {
	switch s.PortingState {
	case routing.Rejected, routing.Jeopardy, routing.Conflict, routing.CancelPending, routing.Cancelled, routing.ROCDeclined:
		return true
	}
	return false
}

func (l *LOA) check(r report) {
	name(r, "version", l.Version)
	texts(r, "signer", l.Signer)
	if l.Signed.IsZero() {
		r.add("signed", "missing", "enter the date on which the LOA was signed, such as 2026-02-01T00:00:00Z")
	}
}

func (f *FOC) check(r report) {
	name(r, "version", f.Version)
	if f.Due.IsZero() {
		r.add("due", "missing", "enter the FOC date, time and time zone")
	}
	if !f.Until.IsZero() && !f.Due.UTC.IsZero() && !f.Until.UTC.IsZero() && !f.Until.UTC.After(f.Due.UTC) {
		r.add("until", "must be later than the FOC time", "enter the end of the FOC window, or omit it")
	}
}

func (e *Exception) check(r report) {
	word(r, "kind", e.Kind)
	if e.Side != "" {
		word(r, "side", e.Side)
	}
	needText(r, "reason", e.Reason)
}

func (q *Request) check(r report) {
	name(r, "by", q.By)
	needText(r, "reason", q.Reason)
}

func (l *Live) check(r report) {
	name(r, "cutover", string(l.Cutover))
	word(r, "purpose", l.Purpose)
	word(r, "phase", l.Phase)
	if b := l.Before; b != nil {
		if b.Before != nil || b.flips() || !l.flips() {
			r.add("before", "must be a cutover that has flipped", "remove it")
		}
	}
}

// name wants a short word of letters, digits and - _ . : / @ ~, which can stand
// in a key, a path and a log line as it is.
func name(r report, key, s string) {
	switch {
	case s == "":
		r.add(key, "missing", "a value is required")
	case len(s) > maxName:
		r.addf(key, "shorten it", "%d characters exceed the limit of %d", len(s), maxName)
	case strings.ContainsFunc(s, func(c rune) bool {
		return !(c >= 'a' && c <= 'z' || c >= 'A' && c <= 'Z' || c >= '0' && c <= '9' || strings.ContainsRune("-_.:/@~+", c))
	}):
		r.addf(key, "use letters, digits and - _ . : / @ ~ +", "%s contains an invalid character", quote(s))
	}
}

// party wants the name of a provider or a customer. Number records have the same
// names, so what may stand there may stand here.
func party(r report, key, s string) {
	_, err := routing.ParseName(s)
	switch {
	case s == "":
		r.add(key, "missing", "a value is required")
	case err != nil:
		r.addf(key, "fix the formula in the spreadsheet, or enter the name", "%s is %v", quote(s), err)
	case len(s) > maxParty:
		r.addf(key, "shorten it", "%d bytes exceed the limit of %d", len(s), maxParty)
	case !utf8.ValidString(s) || strings.ContainsFunc(s, func(c rune) bool { return !unicode.IsPrint(c) }):
		r.addf(key, "retype it", "%s contains an unprintable character", quote(s))
	}
}

func word[W interface {
	~string
	worded
}](r report, key string, w W) {
	switch {
	case w == "":
		r.add(key, "missing", oneOf(w))
	case !known(w, string(w)):
		r.add(key, quote(string(w))+" is not a valid value", oneOf(w))
	}
}

func texts(r report, key, s string) {
	if len(s) > maxText {
		r.addf(key, "shorten it", "%d bytes exceed the limit of %d", len(s), maxText)
	}
}

func needText(r report, key, s string) {
	if strings.TrimSpace(s) == "" {
		r.add(key, "missing", "enter a short explanation")
	}
	texts(r, key, s)
}
