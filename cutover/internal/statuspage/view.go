package statuspage

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/routing"
)

// Port is the input of a page.
type Port struct {
	Order      *order.Order
	SigningURL string // of the LOA; may be empty
	Company    string // defaults to the gaining provider
	Now        time.Time
}

// view is everything that a page can show. It never holds an order's notes, comments or reasons:
// those are free text, and can contain a PIN or an account number.
type view struct {
	Company, Order, Losing string
	Title, Summary         string
	Steps                  []step
	Date                   *order.DisplayDate
	Calendar               string // the relative URL of the date's calendar file
	Action                 string // what the customer needs to do
	Corrections            []string
	SigningURL             string
	KeepService            bool
	Noun                   string   // "number" or "numbers"
	Numbers                []string // at most maxNumbers
	More                   int      // numbers that are not listed
}

type step struct {
	Name  string
	State string // done, current, blocked, or empty for a later step
}

// The steps of a port.
const (
	signing = iota
	submitting
	scheduling
	transferring
	complete
)

var stepNames = [complete]string{"Authorization", "Request", "Date", "Transfer"}

const (
	maxNumbers = 60
	// overdueAfter is how long after its FOC date a port that has not happened counts as delayed.
	overdueAfter = 24 * time.Hour
)

func newView(p *Port) *view {
	o := p.Order
	v := &view{Company: cmp.Or(p.Company, order.DisplayProvider(o.GainingProvider)), Order: string(o.ID), Losing: order.DisplayProvider(o.LosingProvider),
		KeepService: true, Noun: "numbers", More: max(0, len(o.Numbers)-maxNumbers)}
	for _, n := range o.Numbers[:len(o.Numbers)-v.More] {
		v.Numbers = append(v.Numbers, order.DisplayNumber(n))
	}
	move := "numbers move"
	if len(o.Numbers) == 1 {
		v.Noun, move = "number", "number moves"
	}
	state, message := o.PortingState, o.CurrentMessage()
	stay := "Keep your " + v.Losing + " service active so that you don't lose your " + v.Noun + "."
	switch {
	case state == routing.Cancelled:
		v.Title, v.Summary, v.KeepService = "Your transfer was canceled", stay, false
	case state == routing.SnappedBack || state == routing.ROCReversed:
		v.Title, v.Summary, v.KeepService = "Your transfer was reversed", stay, false
	case state == routing.SnapbackPending:
		v.Title, v.Summary, v.KeepService = "We're reversing your transfer", stay, false
	case state == routing.CancelPending || o.Cancel != nil:
		v.Title, v.Summary, v.KeepService = "We're canceling your transfer", stay, false
	case message.Kind == order.WasRefused:
		v.needsCorrection(message.Reason)
	case message.Kind == order.PortIsDone:
		v.Title, v.Summary, v.KeepService = "Your transfer is complete", v.Company+" now serves your "+v.Noun+".", false
		v.Action = "You can now cancel your " + v.Losing + " phone service."
		if o.Scope == order.Partial {
			v.Action = "Keep your " + v.Losing + " account open for the numbers and services that you didn't transfer."
		}
		v.progress(complete, "")
	case len(o.Exceptions) > 0 || o.Live != nil && o.Live.Phase == order.RolledBack:
		v.delayed()
	case state.ComesToUs():
		v.Title, v.Summary = "We're finishing your transfer", "Your calls are moving to "+v.Company+". We'll let you know when our final checks are complete."
		v.progress(transferring, "current")
	case o.Validation.State == order.Failed:
		v.needsCorrection(o.Validation.Detail)
	case message.Kind == order.DateIs && p.Now.Sub(message.Due.UTC) > overdueAfter && p.Now.After(message.Until.UTC):
		v.delayed()
	case message.Kind == order.DateIs:
		v.Date = new(order.NewDisplayDate(message.Due, message.Until))
		day, _, _ := strings.Cut(v.Date.Day, ", 2") // without the year
		v.Title, v.Summary = "Your "+move+" on "+day, v.Losing+" has confirmed the date."
		v.progress(transferring, "current")
	case message.Kind == order.PleaseSign:
		v.Title, v.Summary = "We need your signature", "We need your permission to request your "+v.Noun+" from "+v.Losing+"."
		if v.Action, v.SigningURL = "Sign the letter of authorization (LOA).", p.SigningURL; p.SigningURL == "" {
			v.Action += " If you haven't received it, please contact us."
		}
		v.progress(signing, "current")
	case slices.Contains([]routing.PortingState{routing.NoPort, routing.Draft, routing.Validating, routing.LOAReady}, state):
		v.Title, v.Summary = "We're preparing your request", "We have your authorization and are checking your account details."
		v.progress(submitting, "current")
	default:
		v.Title, v.Summary = "We've sent your request to "+v.Losing, "We'll let you know as soon as they confirm a transfer date."
		v.progress(scheduling, "current")
	}
	return v
}

// progress marks the steps before at as done, and gives that one a state.
func (v *view) progress(at int, state string) {
	for i, name := range stepNames {
		s := step{Name: name}
		if i < at {
			s.State = "done"
		} else if i == at {
			s.State = state
		}
		v.Steps = append(v.Steps, s)
	}
}

func (v *view) delayed() {
	v.Title, v.Summary = "Your transfer is delayed", "We're working on it with "+v.Losing+" and will let you know if the date changes."
	v.progress(scheduling, "blocked")
}

// corrections are the account details that a reason can mention.
var corrections = []struct {
	mention *regexp.Regexp
	detail  string
}{
	{regexp.MustCompile(`(?i)\b(account|acct) ?(number|no\b|#)`), "Account number"},
	{regexp.MustCompile(`(?i)\b(pin|passcode|password)\b`), "Transfer PIN"},
	{regexp.MustCompile(`(?i)\b(name|authorized (user|person|contact))\b`), "Name on the account"},
	{regexp.MustCompile(`(?i)\b(address|zip|postal)\b`), "Service address"},
	{regexp.MustCompile(`(?i)\b(btn|billing (tele)?phone|billing number)\b`), "Billing phone number"},
}

func (v *view) needsCorrection(reason string) {
	v.Title, v.Summary = "We need a correction", v.Losing+" couldn't accept our request as submitted."
	v.Action = "Contact us so that we can correct the request and resubmit it."
	reason = strings.ReplaceAll(reason, "_", " ") // carriers' codes
	for _, c := range corrections {
		if c.mention.MatchString(reason) {
			v.Action = "Check these details against your latest " + v.Losing + " bill and send us the correct information:"
			v.Corrections = append(v.Corrections, c.detail)
		}
	}
	v.progress(submitting, "blocked")
}
