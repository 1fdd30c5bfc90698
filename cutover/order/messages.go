package order

import (
	"slices"
	"time"

	"github.com/speakops/sipedge/routing"
)

// MessageKind is what a customer is told of an order.
type MessageKind string

// The messages, in the order in which a port comes to them.
const (
	PleaseSign   MessageKind = "sign"      // the letter of authorisation
	WasSubmitted MessageKind = "submitted" // to the losing provider
	DateIs       MessageKind = "date"      // of the firm order commitment, or another one
	WasRefused   MessageKind = "refused"   // and what to correct
	PortIsDone   MessageKind = "done"      // the numbers are ported, and no rollback needs the old provider any more
)

// Bounds of messages.
const (
	keptMessages  = 200 // of one order
	maxMessageLen = 32 << 10
)

func (MessageKind) words() []string { return []string{"sign", "submitted", "date", "refused", "done"} }

// Message is one message to the customer of an order, from when it was owed until it was taken.
type Message struct {
	Number int         `json:"number"` // counts them in the order
	Kind   MessageKind `json:"kind"`
	Made   time.Time   `json:"made"`
	Due    Wall        `json:"due,omitzero"`     // of date
	Until  Wall        `json:"until,omitzero"`   // end of its window
	Reason string      `json:"reason,omitempty"` // of refused

	To      string    `json:"to,omitempty"` // the address that took it
	Taken   time.Time `json:"taken,omitzero"`
	Dropped bool      `json:"dropped,omitempty"` // overtaken before it was taken
	Past    bool      `json:"past,omitempty"`    // belongs to a try that is over
	Tries   int       `json:"tries,omitempty"`
	Next    time.Time `json:"next,omitzero"` // try
	Problem string    `json:"problem,omitempty"`
	Failed  bool      `json:"failed,omitempty"` // rejected permanently; only emails fail
	By      string    `json:"by,omitempty"`     // the operator who resent it
}

// Waits says that a message is still to be sent.
func (m *Message) Waits() bool { return m.Taken.IsZero() && !m.Dropped && !m.Failed }

// Messages are what the customer of an order is owed, after those that were made before. The
// list is a new one when anything has changed; asked again, it stays as it is.
func (o *Order) Messages(made []Message, now time.Time) []Message {
	all := slices.Clone(made)
	for i := range all {
		m := &all[i]
		m.Past = m.Past || o.PortingState == routing.Cancelled || o.PortingState == routing.SnappedBack || o.PortingState == routing.ROCReversed
		m.Dropped = m.Dropped || m.Waits() && (m.Past || !o.stillTrue(m))
	}
	next := o.CurrentMessage()
	if next.Kind != "" && !told(all, &next) {
		all = appendMessage(all, next, now)
	}
	return all
}

// Resend is like Messages, but the current message is due immediately even if it was sent before.
// The order must have a current message.
func (o *Order) Resend(made []Message, by string, now time.Time) []Message {
	all, next := o.Messages(made, now), o.CurrentMessage()
	if last := len(all) - 1; last < 0 || !all[last].Waits() || all[last].Kind != next.Kind {
		all = appendMessage(all, next, now)
	}
	all[len(all)-1].By = by
	for i := range all { // earlier messages are sent first
		all[i].Next = time.Time{}
	}
	return all
}

// appendMessage numbers next and appends it, discarding the oldest messages beyond the limit.
func appendMessage(all []Message, next Message, now time.Time) []Message {
	next.Number, next.Made = 1, now.UTC()
	if len(all) > 0 {
		next.Number = all[len(all)-1].Number + 1
	}
	all = append(all, next)
	return all[max(0, len(all)-keptMessages):]
}

// CurrentMessage returns the message that describes the order's state. Its Kind is empty if there
// is none.
func (o *Order) CurrentMessage() Message {
	i := o.exception(Rejection)
	switch st := o.PortingState; {
	case o.Kind != PortIn || o.Cancel != nil:
	case i >= 0:
		return Message{Kind: WasRefused, Reason: o.Exceptions[i].Reason}
	case o.standsForGood():
		return Message{Kind: PortIsDone}
	case o.FOC != nil && (st == routing.FOCConfirmed || st == routing.Armed || st == routing.ROCSubmitted || st == routing.Released || st == routing.CPRScheduled):
		return Message{Kind: DateIs, Due: o.FOC.Due, Until: o.FOC.Until}
	case st == routing.Submitted || st == routing.ROCSubmitted:
		return Message{Kind: WasSubmitted}
	case o.LOA == nil && (st == routing.NoPort || st == routing.Draft || st == routing.Validating || st == routing.LOAReady):
		return Message{Kind: PleaseSign}
	}
	return Message{}
}

// standsForGood says that the numbers are ported, and that no rollback needs the losing provider
// any more.
func (o *Order) standsForGood() bool {
	st := o.PortingState
	return st == routing.Settled || o.Live == nil && (st == routing.Ported || st == routing.CPRActive)
}

// stillTrue says that a message that waits is still worth sending.
func (o *Order) stillTrue(m *Message) bool {
	switch m.Kind {
	case PleaseSign:
		return o.LOA == nil
	case DateIs:
		return !o.PortingState.ComesToUs() && o.FOC != nil && o.FOC.Due.Same(m.Due) && o.FOC.Until.Same(m.Until)
	case WasRefused:
		return o.exception(Rejection) >= 0
	case PortIsDone:
		return o.standsForGood()
	}
	return true
}

// told says that the customer knows what a message says, or is about to.
func told(all []Message, next *Message) bool {
	for _, m := range slices.Backward(all) {
		switch {
		case m.Dropped:
		case m.Past:
			return false
		case m.Kind == next.Kind && next.Kind == DateIs:
			return m.Due.Same(next.Due) && m.Until.Same(next.Until)
		case m.Kind == next.Kind && next.Kind == WasRefused:
			return m.Reason == next.Reason
		case m.Kind == next.Kind:
			return true
		case m.Kind == WasRefused && next.Kind != PleaseSign, next.Kind == WasRefused && m.Kind == WasSubmitted:
			return false // a refusal and another submission begin anew
		}
	}
	return false
}
