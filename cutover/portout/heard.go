package portout

import (
	"time"

	"github.com/speakops/sipedge/cutover/order"
)

// Standing is where a request stands at the carrier that was asked.
type Standing string

// The standings.
const (
	Wanted Standing = "wanted" // it waits for an answer
	Kept   Standing = "kept"   // refused, or withdrawn
	Going  Standing = "going"  // released, by somebody's word or by silence
	Gone   Standing = "gone"   // the numbers are with the other carrier
	// Unknown is a status that this version cannot interpret. The request keeps its state.
	Unknown Standing = "unknown"
)

// Heard brings a request to where its carrier has it. changed is false when it stands there
// already. surprise says that the numbers leave although nobody here has released them.
func (r Request) Heard(at Standing, now time.Time) (next Request, changed, surprise bool) {
	release := at == Going || at == Gone
	a := r.Answer
	agreed := a != nil && a.Release == release
	switch {
	case at == Wanted, at == Unknown, !r.Gone.IsZero():
		return r, false, false
	case agreed && a.Told.IsZero(): // it has the answer, and this program could not write that down
		r = r.Told(now, false)
		changed = true
	case !agreed:
		said := Word{order.Person{Name: r.Carrier}, now.UTC()}
		r.Answer = &Answer{Release: release, Word: said, Told: now.UTC()}
		r.Proposed, r.Failed, r.Owed = nil, "", true
		changed, surprise = true, release
	}
	if at == Gone {
		r.Gone, r.Owed, changed = now.UTC(), true, true
	}
	return r, changed, surprise
}

// Reopen withdraws a refusal that the carrier has overruled: the request is waiting for an answer
// again in a list that was requested after the carrier had the refusal. Without a new answer the
// numbers leave.
func (r Request) Reopen(at Standing, listed time.Time) (next Request, reopened bool) {
	a := r.Answer
	if at != Wanted || r.Calls || !r.Gone.IsZero() || a == nil || a.Release || a.Told.IsZero() || !listed.After(a.Told) {
		return r, false
	}
	r = r.NotTaken("the carrier reopened the request after it was refused")
	r.Owed = true
	return r, true
}
