// Package carrier answers: what does a carrier say of a port order, and what has our order
// to be told so that it stands the same?
//
// A Reader makes a Port of what a carrier's API answers; Events compares it with our order.
// Draft and Plan make an order and a cutover of a Port that nobody has typed in. The package
// is quiet: package carrier/fetch asks the carriers.
package carrier

import (
	"slices"
	"strings"
	"time"
	"unicode"

	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/routing"
)

// State is how far a port is at its carrier.
type State string

// The states, and what they mean for our order. Carriers have more words; a Reader knows them.
const (
	Draft      State = "draft"          // not sent to the losing provider, and nobody works on it
	Checking   State = "checking"       // the carrier looks through the papers
	Submitted  State = "submitted"      // the losing provider has it
	Exception  State = "exception"      // somebody has to correct something: Faults say what
	Confirmed  State = "confirmed"      // there is a date
	Ported     State = "ported"         // the numbers are with the new carrier
	Cancelling State = "cancel_pending" // somebody asked for it to be cancelled
	Cancelled  State = "cancelled"
	// Unknown is a status that the Reader has no mapping for. The order keeps its state.
	Unknown State = "unknown"
)

// States are all of them, in the order in which a port goes through them.
var States = []State{Draft, Checking, Submitted, Exception, Confirmed, Ported, Cancelling, Cancelled}

// Port is a port order as its carrier has it.
type Port struct {
	Carrier string // name of the carrier in the configuration
	ID      string // the carrier's number of the order
	Key     string // what the carrier's port desk asks for on the telephone
	Parent  string // the order that this one was split from, or its group
	Status  string // the carrier's own word for State
	State   State
	Faults  []Fault

	Type       routing.NumberType
	Numbers    []Number
	Partial    bool                 // a part of the account stays behind
	Billing    routing.PublicNumber // 0: not said
	NewBilling routing.PublicNumber
	Losing     string // the provider that the numbers leave, "" when the carrier does not say
	Customer   string // whose the numbers are, in our own reference if the order has one

	Services []order.Service // what moves beside the calls, as the carrier has it
	Comments []order.Comment // that came with the order

	Letter  string    // names the letter of authorisation
	Created time.Time // of the order
	Updated time.Time // when anything of it last changed; zero when the carrier does not say
	Due     order.Wall
	Until   order.Wall // end of the window that begins at Due; zero: none
	Fast    bool       // its numbers can be activated on demand
	Waits   bool       // they are: by themselves they go over at the end of the window alone

	// Binding is where the carrier will deliver the calls; nil if it does not say.
	Binding *order.Binding
	// UnknownFields are the sorted paths of fields that the carrier does not document.
	UnknownFields []string

	more       string    // the list of its numbers, while that is read
	reason     string    // why it was canceled
	unknown    []string  // values that were not recognized
	earliest   time.Time // another reading of the FOC date; see Widen
	supplement *Request  // fetches what the order itself lacks
}

// Number is one number of a Port.
type Number struct {
	Number routing.PublicNumber
	Active bool // with the new carrier
	Out    bool // not part of the order any more
}

// Fault is what keeps a port from going on.
type Fault struct {
	Code    string // the carrier's
	Text    string // the carrier's
	Correct string // what to correct
	Kind    order.ExceptionKind
	Account bool // the losing provider has another name, address, account number or PIN
}

// String says what is wrong, and what to correct.
func (f *Fault) String() string {
	text := strings.Trim(f.Code+": "+strings.TrimRight(f.Text, ". "), ": ")
	if f.Correct != "" {
		text += "; correct " + f.Correct
	}
	return text
}

// numbers are those that the order is about, in order.
func (p *Port) numbers(want func(*Number) bool) order.Numbers {
	var all order.Numbers
	for i := range p.Numbers {
		if n := &p.Numbers[i]; !n.Out && want(n) {
			all = append(all, n.Number)
		}
	}
	return order.Sorted(all)
}

// List is the numbers that the order is about, in order.
func (p *Port) List() order.Numbers { return p.numbers(func(*Number) bool { return true }) }

// Activated are those of the order that are with the new carrier.
func (p *Port) Activated() order.Numbers {
	return p.numbers(func(n *Number) bool { return n.Active || p.State == Ported })
}

// maxText bounds what is taken over of a carrier's text, in bytes.
const maxText = 300

// clean makes a carrier's text fit for one line of a terminal, a log or a page.
func clean(s string) string { return cleanTo(s, maxText) }

func cleanTo(s string, most int) string {
	s = strings.Join(strings.Fields(strings.Map(func(r rune) rune {
		if r == unicode.ReplacementChar || !unicode.IsPrint(r) && !unicode.IsSpace(r) {
			return -1
		}
		return r
	}, s)), " ")
	if len(s) > most {
		s = strings.ToValidUTF8(s[:most-3], "") + "..."
	}
	return s
}

// wallAt is an instant as clocks of a zone show it.
func wallAt(at time.Time, zone *time.Location) order.Wall {
	at = at.UTC().Truncate(time.Second)
	if at.IsZero() || at.Year() < 2000 || at.Year() > 9000 {
		return order.Wall{}
	}
	zones := func(string) (*time.Location, error) { return zone, nil }
	for _, form := range []string{"2006-01-02T15:04:05", "2006-01-02T15:04:05-07:00"} { // the offset where clocks show it twice
		if w, err := (order.Wall{Local: at.In(zone).Format(form), Zone: zone.String()}).Resolve(zones); err == nil {
			return w
		}
	}
	return order.Wall{}
}

// Supplement returns a request that completes the Port, or nil. The Port is usable without it.
// Unless it is Optional, a temporary failure fails the poll, so that the FOC does not flap.
func (p *Port) Supplement() *Request { return p.supplement }

// settle brings a Port into order when everything of it has been read.
func (p *Port) settle() {
	slices.SortFunc(p.Numbers, func(a, b Number) int { return a.Number.Compare(b.Number) })
	p.Numbers = slices.CompactFunc(p.Numbers, func(a, b Number) bool { return a.Number == b.Number })
	length := 0
	for i := range p.Faults {
		length += len(p.Faults[i].String()) + len(", ")
	}
	if length+len(p.Carrier) > maxReason { // they do not all fit into an exception
		for i := range p.Faults {
			p.remark(p.Faults[i].String())
		}
	}
	if len(p.Numbers) > 0 && p.Numbers[0].Number.TollFree() {
		p.Type = routing.TollFree
	}
	if p.Type == routing.NumberTypeUnknown {
		p.Type = routing.Local
	}
}
