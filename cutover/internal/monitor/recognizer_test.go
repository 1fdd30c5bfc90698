package monitor

import (
	"fmt"
	"testing"
	"time"

	"github.com/speakops/sipedge/cutover"
	"github.com/speakops/sipedge/cutover/internal/watch"
	"github.com/speakops/sipedge/routing"
)

// Of the calls that look like one test call only a few are taken for it, and what is remembered
// has a bound.
func TestFewCallsAreTakenForATestCall(t *testing.T) {
	var r Recognizer
	now := time.Now()
	if r.Match("early", 1, 2, now) || r.Active() {
		t.Error("a call is taken for a test call that nobody has placed")
	}
	var all []expectedCall
	for i := range 100 {
		all = append(all, expectedCall{watch.CarrierCall{ID: fmt.Sprint(i), Caller: 1, Number: routing.PublicNumber(100 + i), Until: now.Add(time.Minute)}, cutover.ID("c-1")})
	}
	r.expect(all, now)
	taken := 0
	for i := range 100 {
		for j := range 20 {
			if call := fmt.Sprint(i, "-", j); r.Match(call, 1, routing.PublicNumber(100+i), now) != r.Update(call, nil) {
				t.Errorf("call %s is taken for a test call, and not remembered", call)
			} else if r.Update(call, nil) {
				taken++
			}
		}
		if i == 0 && taken != maxAttempts {
			t.Errorf("%d calls are taken for one", taken)
		}
	}
	if taken != maxArrivals {
		t.Errorf("%d calls are remembered", taken)
	}
	if knows, came := r.report("c-1", now); len(knows) != 100 || len(came) != maxArrivals {
		t.Errorf("%d calls are awaited, %d came", len(knows), len(came))
	}
	r.expect(nil, now.Add(arrivalTTL+time.Second))
	if r.Active() || r.Update("0-0", nil) {
		t.Error("calls are remembered for ever")
	}
}

// Other edges hear what became of a test call, and of none of another cutover.
func TestWhatIsToldOfATestCall(t *testing.T) {
	var r Recognizer
	now := time.Now()
	r.expect([]expectedCall{{watch.CarrierCall{ID: "a", Caller: 1, Number: 2, Until: now.Add(time.Minute)}, "c-1"}}, now)
	r.Match("call", 1, 2, now)
	r.Update("call", func(a *watch.Arrival) { a.Detour = "by way of north" })
	r.Update("call", func(a *watch.Arrival) { a.Side, a.Outcome, a.Answered = routing.SpeakOps, "answered", now })
	r.Update("call", func(a *watch.Arrival) { a.Unheard = true })
	r.Update("another", func(a *watch.Arrival) { a.Unheard = true })
	want := watch.Arrival{ID: "a", Call: "call", Side: routing.SpeakOps, Detour: "by way of north", Outcome: "answered", Answered: now, Unheard: true}
	if knows, came := r.report("c-1", now); len(knows) != 1 || len(came) != 1 || came[0] != want {
		t.Errorf("%v %+v", knows, came)
	}
	if knows, came := r.report("c-2", now); len(knows)+len(came) > 0 {
		t.Errorf("%v %+v", knows, came)
	}
}
