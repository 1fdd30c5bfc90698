package carrier

import (
	"fmt"
	"time"

	"github.com/speakops/sipedge/cutover/order"
)

// Activation is the wish that a carrier activates the numbers of a cutover at an instant. The
// cutover flips when the carrier shows a number as active, and at no other word of it.
type Activation struct {
	Carrier string    `json:"carrier"`
	ID      string    `json:"id"` // the carrier's number of the order
	By      string    `json:"by"`
	At      time.Time `json:"at"`              // when the carrier is asked
	Desk    bool      `json:"desk,omitzero"`   // by the edge that took the wish, at once
	Taken   time.Time `json:"taken,omitzero"`  // when an edge took the wish; it has the carrier wait
	Held    time.Time `json:"held,omitzero"`   // when it agreed to wait for that, instead of going by its date
	Waits   bool      `json:"waits,omitzero"`  // since then the hour of its date moves nothing
	Asking  time.Time `json:"asking,omitzero"` // since when an edge asks it
	Tried   time.Time `json:"tried,omitzero"`  // when it was asked and gave no answer: it may have heard all the same
	Asked   time.Time `json:"asked,omitzero"`  // when it answered that
	Proven  time.Time `json:"proven,omitzero"` // when it showed the first active number
	Trouble string    `json:"trouble,omitempty"`
	Over    string    `json:"over,omitempty"` // how it ended
}

// Doing is what an Activation needs next.
type Doing int

// What there is to do.
const (
	Nothing Doing = iota
	Wait          // have the carrier wait for the instant
	Ask           // ask the carrier to activate
	Look          // see whether it has
	Alarm         // nobody has seen a number active for too long: page, and go on looking
	CallOff       // the cutover is not going to flip any more
)

// deskAsks is how long others leave it to the edge that took the wish, or that has begun, to ask
// the carrier, so that it is asked once.
const deskAsks = 20 * time.Second

// AskWithin bounds the asking: it is over before another edge begins.
const AskWithin = deskAsks - 5*time.Second

// Begun says that an edge asks the carrier, or has asked it.
func (a *Activation) Begun(now time.Time) bool {
	return !a.Asked.IsZero() || now.Before(a.Asking.Add(deskAsks))
}

// First is the earliest instant at which the carrier may have been asked.
func (a *Activation) First() time.Time {
	if tried := a.Tried.Add(-AskWithin); !a.Tried.IsZero() && tried.Before(a.At) {
		return tried
	}
	return a.At
}

// silence is how long people wait for the first active number before they are told.
const silence = 5 * time.Minute

// Next is what to do at an instant. phase is that of the cutover, "" when it is not live;
// shut is the end of its window.
func (a *Activation) Next(now time.Time, phase order.Phase, shut time.Time) Doing {
	armed, unasked := phase == order.Armed, a.Asked.IsZero()
	since := a.At
	if a.Asked.After(since) {
		since = a.Asked
	}
	switch {
	case a.Over == "" && armed && now.Before(a.At) && a.Held.IsZero() && a.Trouble == "" && !now.Before(a.Taken.Add(deskAsks)):
		return Wait
	case a.Over != "", armed && now.Before(a.At), phase == order.Arming, phase == order.Cancelling:
		return Nothing
	case unasked && !armed && a.Begun(now):
		return Nothing // until it is known what the carrier says
	case phase == order.Flipped && unasked && a.Proven.IsZero() && !now.Before(a.At):
		return Ask // somebody has flipped by hand
	case !armed && phase != order.Flipped, armed && now.After(shut) && a.Proven.IsZero():
		return CallOff
	case armed && a.Proven.IsZero() && a.Trouble == "" && now.After(since.Add(silence)):
		return Alarm
	case armed && unasked && (a.Begun(now) || a.Desk && now.Before(a.At.Add(deskAsks))):
		return Nothing
	case armed && unasked:
		return Ask
	}
	return Look
}

// Says is where it stands, for people.
func (a *Activation) Says() string {
	switch {
	case a.Over != "":
		return a.Over
	case !a.Proven.IsZero():
		return fmt.Sprintf("%s activated the first number at %s", a.Carrier, a.Proven.UTC().Format(time.RFC3339))
	case a.Trouble != "":
		return a.Trouble
	case !a.Asked.IsZero():
		return fmt.Sprintf("%s was asked to activate the numbers at %s, but has not reported any as active yet", a.Carrier, a.Asked.UTC().Format(time.RFC3339))
	case !a.Asking.IsZero():
		return fmt.Sprintf("waiting for %s to accept the activation request sent at %s", a.Carrier, a.Asking.UTC().Format(time.RFC3339))
	}
	return fmt.Sprintf("%s will be asked to activate the numbers at %s", a.Carrier, a.At.UTC().Format(time.RFC3339))
}
