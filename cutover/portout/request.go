package portout

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/speakops/sipedge/cutover/order"
)

// Request is a request of another carrier for numbers that we serve. It belongs to the order
// of its name, which has the numbers.
type Request struct {
	Carrier  string     `json:"carrier"`           // ours, which was asked
	ID       string     `json:"request,omitempty"` // its name of the request
	Key      string     `json:"support_key,omitempty"`
	Received time.Time  `json:"received"`
	Until    order.Wall `json:"until"` // without an answer the carrier lets the numbers go then
	// Proposed is the release that a second person has to agree to.
	Proposed     *Word   `json:"proposed,omitempty"`
	ProposedWith string  `json:"proposed_with,omitempty"` // the credential of Proposed.By
	Answer       *Answer `json:"answer,omitempty"`
	// Failed is why the carrier did not take the last answer.
	Failed string `json:"failed,omitempty"`
	// Owed says that the order's porting state has yet to follow.
	Owed bool `json:"owed,omitempty"`
	// Reminded is the last reminder that people have heard.
	Reminded Reminder `json:"reminded,omitempty"`
	// Gone is when the carrier said that the numbers are with the other one.
	Gone time.Time `json:"gone,omitzero"`
	// Calls says that the carrier calls for the answer, again and again until Until.
	Calls bool `json:"calls,omitempty"`
	// Review is what the gaining carrier submitted, compared with the customer's record.
	Review *Review `json:"review,omitempty"`
}

// Word is what somebody has said, and when.
type Word struct {
	By order.Person `json:"by"`
	At time.Time    `json:"at"`
}

// Answer is what the carrier is told.
type Answer struct {
	Release bool   `json:"release,omitempty"` // else the request is refused
	Reason  Reason `json:"reason,omitempty"`
	Text    string `json:"text,omitempty"`
	Word
	With string    `json:"with,omitempty"` // the second person of a release
	Told time.Time `json:"told,omitzero"`  // when the carrier had it; zero: it is yet to be told
	Hand bool      `json:"hand,omitempty"` // a person told it, not this program
}

// State is where a request stands.
type State string

// The states, in the order in which they may follow.
const (
	Open     State = "open"     // nobody has answered
	Proposed State = "proposed" // a release waits for a second person
	Lapsed   State = "lapsed"   // nobody answered in time: the numbers go
	Telling  State = "telling"  // answered, and the carrier does not have the answer yet
	Refused  State = "refused"  // the numbers stay
	Released State = "released" // the numbers go
)

// States are all there are.
func States() []State { return []State{Open, Proposed, Lapsed, Telling, Refused, Released} }

// StateAt is where the request stands at an instant.
func (r *Request) StateAt(now time.Time) State {
	switch a := r.Answer; {
	case a != nil && a.Told.IsZero():
		return Telling
	case a != nil && a.Release:
		return Released
	case a != nil:
		return Refused
	case !now.Before(r.Until.UTC):
		return Lapsed
	case r.Proposed != nil:
		return Proposed
	}
	return Open
}

// maxSilence bounds how far away the end of a carrier's patience may be. What is further
// away is a slip in the year.
const maxSilence = 60 * 24 * time.Hour

// Check says what is wrong with a request as it was entered.
func (r *Request) Check() error {
	var wrong []error
	name := func(key, s string, wanted bool) {
		if wanted && s == "" {
			wrong = append(wrong, fmt.Errorf("%s: missing; a value is required", key))
		}
		if len(s) > 128 || strings.ContainsFunc(s, func(c rune) bool { return c <= ' ' || c > '~' }) {
			wrong = append(wrong, fmt.Errorf("%s: %.40q is invalid; use up to 128 ASCII characters without spaces", key, s))
		}
	}
	name("carrier", r.Carrier, true)
	name("request", r.ID, false)
	name("support_key", r.Key, false)
	switch until := r.Until.UTC; {
	case until.IsZero():
		wrong = append(wrong, fmt.Errorf("until: the response deadline is missing, and %s has no default; enter a deadline with a time zone", r.Carrier))
	case !until.After(r.Received):
		wrong = append(wrong, fmt.Errorf("until: the deadline (%s) must be later than the time the request was received (%s)", r.Until, r.Received.UTC().Format(time.RFC3339)))
	case until.Sub(r.Received) > maxSilence:
		wrong = append(wrong, fmt.Errorf("until: the deadline (%s) is more than 60 days after the request; check the year", r.Until))
	}
	return errors.Join(wrong...)
}

// Patience is until when the request can be answered, where the carrier has published how
// long it waits.
func Patience(carrier string, received time.Time) (order.Wall, bool) {
	c := CarrierOf(carrier)
	if c.Silence == 0 {
		return order.Wall{}, false
	}
	at := received.Add(c.Silence).UTC().Truncate(time.Second)
	return order.Wall{Local: at.Format("2006-01-02T15:04:05"), Zone: "UTC", UTC: at}, true
}

// answered refuses a second answer.
func (r *Request) answered() error {
	if r.Answer == nil {
		return nil
	}
	what := "refused"
	if r.Answer.Release {
		what = "released"
	}
	return fmt.Errorf("%s already %s the request at %s; the gaining carrier must send a new one", r.Answer.By.Name, what, r.Answer.At.UTC().Format(time.RFC3339))
}

// Refuse keeps the numbers: one person may, for it changes nothing, and the time is short.
func (r Request) Refuse(by order.Person, why Reason, text string, now time.Time) (Request, error) {
	if err := r.answered(); err != nil {
		return r, err
	}
	if all := r.Accepts(); !slices.Contains(all, string(why)) {
		return r, fmt.Errorf("%.40q is not a reason that %s accepts; use one of: %s", string(why), r.Carrier, strings.Join(all, ", "))
	}
	r.Proposed, r.Failed = nil, ""
	r.Answer = &Answer{Reason: why, Text: text, Word: Word{by, now.UTC()}}
	return r, nil
}

// Release lets the numbers go. They do not come back by a command, so it takes two people
// wherever arming does: the first proposes it, the second agrees. One of them is an approver.
// The request has no answer yet when another person is needed.
func (r Request) Release(by order.Person, text string, now time.Time, policy order.Policy) (Request, error) {
	if err := r.answered(); err != nil {
		return r, err
	}
	said := Word{by, now.UTC()}
	first := r.Proposed
	if first != nil && (now.Sub(first.At) > policy.Life || policy.Revoked(first.By, r.ProposedWith) != "") {
		first = nil
	}
	switch {
	case !policy.SecondPerson:
		first = nil
	case first == nil, first.By.Is(by.Name):
		r.Proposed, r.ProposedWith = &said, policy.Credential(by.Name)
		return r, nil
	case first.By.Role != order.Approver && by.Role != order.Approver:
		return r, fmt.Errorf("neither %s nor %s has the approver role; ask an approver to confirm the release of the numbers", first.By.Name, by.Name)
	}
	r.Answer = &Answer{Release: true, Text: text, Word: said}
	if first != nil {
		r.Answer.With = first.By.Name
	}
	r.Proposed, r.Failed = nil, ""
	return r, nil
}

// Told says that the carrier has the answer.
func (r Request) Told(now time.Time, byHand bool) Request {
	a := *r.Answer
	a.Told, a.Hand = now.UTC(), byHand
	r.Answer, r.Owed = &a, true
	return r
}

// NotTaken says that the carrier refused the answer: the request is open again.
func (r Request) NotTaken(why string) Request {
	r.Answer, r.Failed = nil, why
	return r
}

// Accepts are the reasons with which its carrier takes a refusal, as texts.
func (r *Request) Accepts() []string {
	c := CarrierOf(r.Carrier)
	var all []string
	for _, a := range c.Accepts() {
		all = append(all, string(a))
	}
	return all
}
