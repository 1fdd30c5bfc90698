package office

import (
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/integration/carriersim"
	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/sipedge/admin"
)

// armedByCarrier is a cutover that came from a carrier and is armed, about now.
func (h *fixture) armedByCarrier() (*carriersim.Carrier, carriersim.Order) {
	h.t.Helper()
	h.writes(time.Hour)
	theirs := h.follows("telnyx")
	o := ported("foc-date-confirmed", time.Now().Truncate(time.Second))
	o.OnDemand = true
	theirs.Set(o)
	h.stop = h.goes(h.Run)
	_, err := h.ImportOrder(h.t.Context(), anna, admin.OrderImport{From: "telnyx:77", Order: "o-1"})
	h.must(err)
	l, err := h.Lint(h.t.Context(), "o-1")
	h.must(err)
	var open []string
	for _, f := range l.Findings {
		if f.Severity == "warning" {
			open = append(open, f.Name)
		}
	}
	if len(open) > 0 {
		_, err = h.Acknowledge(h.t.Context(), anna, "o-1", admin.Acknowledgement{Warnings: open, Because: "a test"})
		h.must(err)
	}
	p, err := h.Proposal(h.t.Context(), "o-1", "arm", "")
	h.must(err)
	_, err = h.Arm(h.t.Context(), anna, "o-1", admin.Acting{Digest: p.Digest})
	h.must(err)
	return theirs, o
}

// The carrier is asked, shows a number as active, and the cutover flips; no person says flip.
func TestACarrierActivatesAndTheCutoverFlips(t *testing.T) {
	h := newFixture(t)
	theirs, o := h.armedByCarrier()
	a, err := h.Activate(t.Context(), anna, "o-1", admin.Activating{})
	if err != nil || a.Asked == nil || !slices.Equal(theirs.Changed(), []string{"PATCH /v2/porting_orders/77 on-demand", "POST /v2/porting_orders/77/actions/activate"}) {
		t.Fatalf("%+v %v %v", a, theirs.Changed(), err)
	}
	if l := h.order().Live; l == nil || l.Phase != order.Armed {
		t.Errorf("the carrier's consent alone has moved the cutover: %+v", l)
	}
	if _, err := h.Activate(t.Context(), bo, "o-1", admin.Activating{}); err == nil || !strings.Contains(err.Error(), "was asked") {
		t.Errorf("asked twice: %v", err)
	}
	o.Numbers = slices.Clone(o.Numbers) // the carrier may still read the old ones
	o.Numbers[3].Status, o.Updated = "Active", time.Now()
	theirs.Set(o)
	h.until("the flip", func() bool { l := h.order().Live; return l != nil && l.Phase == order.Flipped })
	o.Numbers = slices.Clone(o.Numbers) // the carrier may still read the old ones
	for i := range o.Numbers {
		o.Numbers[i].Status = "Active"
	}
	o.Status, o.Updated = "ported", time.Now()
	theirs.Set(o)
	h.until("the port to be over", func() bool { return h.order().PortingState.String() == "ported" })
}

// An armed cutover keeps its list. Somebody is paged, and learns what to do.
func TestAnArmedCutoverHasOtherNumbers(t *testing.T) {
	h := newFixture(t)
	theirs, o := h.armedByCarrier()
	o.Numbers, o.Updated = o.Numbers[1:], time.Now()
	theirs.Set(o)
	for range 2 {
		p, err := h.ImportOrder(t.Context(), anna, admin.OrderImport{From: "telnyx:77"})
		if err != nil || !strings.Contains(p.Order.CarrierOrder.Problem, "Cancel it with cutoverctl cancel o-1, then import the new list") {
			t.Fatalf("%+v %v", p.Order.CarrierOrder, err)
		}
	}
	if all := h.pages(); !slices.Equal(all, []string{"carrier_numbers_changed"}) {
		t.Errorf("people were told of %v", all)
	}
	if _, err := h.ImportOrder(t.Context(), anna, admin.OrderImport{From: "telnyx:77", TakeNumbers: true}); err == nil || !strings.Contains(err.Error(), "cancel it first") {
		t.Errorf("%v", err)
	}
}

// A number that the carrier alone has in the order proves nothing, and keeps none of the others
// from it.
func TestACarrierActivatesANumberOfItsOwn(t *testing.T) {
	h := newFixture(t)
	theirs, o := h.armedByCarrier()
	o.Numbers, o.Updated = append([]carriersim.Number{{Number: "+12025549999", Status: "Active"}}, o.Numbers...), time.Now()
	theirs.Set(o)
	if a, err := h.Activate(t.Context(), anna, "o-1", admin.Activating{}); err != nil || a.Proven != nil || a.Asked == nil {
		t.Fatalf("%+v %v", a, err)
	}
	o.Numbers = slices.Clone(o.Numbers) // the carrier may still read the old ones
	o.Numbers[4].Status, o.Updated = "Active", time.Now()
	theirs.Set(o)
	h.until("the flip", func() bool { l := h.order().Live; return l != nil && l.Phase == order.Flipped })
}

// For a later instant the carrier is told to wait, and asked then.
func TestACarrierActivatesLater(t *testing.T) {
	h := newFixture(t)
	theirs, _ := h.armedByCarrier()
	at := time.Now().Add(8 * time.Second)
	a, err := h.Activate(t.Context(), anna, "o-1", admin.Activating{At: at.UTC().Format(time.RFC3339Nano)})
	if err != nil || a.Asked != nil || !slices.Equal(theirs.Changed(), []string{"PATCH /v2/porting_orders/77 on-demand"}) {
		t.Fatalf("%+v %v %v", a, theirs.Changed(), err)
	}
	h.until("the carrier to be asked", func() bool { return len(theirs.Changed()) == 2 })
	if early := time.Until(at); early > 0 || theirs.Changed()[1] != "POST /v2/porting_orders/77/actions/activate" {
		t.Errorf("%s too early: %v", early, theirs.Changed())
	}
}

// The edge that talks to the carrier crashes at every step of an activation, and another one
// goes on: the numbers flip once, and the carrier is asked once, for it says that it was.
func TestAnActivationOutlivesItsEdge(t *testing.T) {
	h := newFixture(t)
	theirs, o := h.armedByCarrier()
	var running sync.Mutex
	crashed := map[string]bool{}
	theirs.Watch(func(step string) {
		running.Lock()
		defer running.Unlock()
		active := h.order().Live.Phase == order.Flipped
		if step = fmt.Sprint(step, " flipped=", active); crashed[step] || strings.Contains(step, "portouts") {
			return
		}
		crashed[step] = true
		h.stop()
		h.stop = h.goes(h.Run)
	})
	if _, err := h.Activate(t.Context(), anna, "o-1", admin.Activating{At: time.Now().Add(100 * time.Millisecond).UTC().Format(time.RFC3339Nano)}); err != nil {
		t.Fatal(err)
	}
	asked := func() (n int) {
		for _, what := range theirs.Changed() {
			if strings.HasSuffix(what, "/actions/activate") {
				n++
			}
		}
		return n
	}
	h.until("the carrier to be asked", func() bool { return asked() > 0 })
	o.Numbers = slices.Clone(o.Numbers) // the carrier may still read the old ones
	for i := range o.Numbers {
		o.Numbers[i].Status = "Active"
	}
	o.Status, o.Updated = "ported", time.Now()
	theirs.Set(o)
	h.until("the port to be over", func() bool {
		a, err := h.db.activations.read(t.Context(), "o-1")
		return err == nil && a.Value.Over != ""
	})
	running.Lock()
	defer running.Unlock()
	if len(crashed) < 8 || asked() != 1 || len(h.pages()) > 0 || h.order().PortingState != routing.Ported {
		t.Errorf("%d crashes: %v; %v; people were told of %v; %s", len(crashed), crashed, theirs.Changed(), h.pages(), h.order().PortingState)
	}
	flips := 0
	entries, err := h.o.Chain.Entries(t.Context(), "", 1000)
	h.must(err)
	for i := range entries {
		if entries[i].Kind() == "cutover_flipped" {
			flips++
		}
	}
	if flips != 1 {
		t.Errorf("it flipped %d times", flips)
	}
}

// A carrier that declines leaves the numbers where they are, and somebody is paged.
func TestACarrierDeclinesToActivate(t *testing.T) {
	h := newFixture(t)
	theirs, _ := h.armedByCarrier()
	theirs.Decline("FOC date is not today")
	a, err := h.Activate(t.Context(), anna, "o-1", admin.Activating{})
	if err != nil || !strings.Contains(a.Trouble, "FOC date is not today") || !slices.Contains(h.pages(), "activation_declined") {
		t.Errorf("%+v %v %v", a, h.pages(), err)
	}
	if l := h.order().Live; l == nil || l.Phase != order.Armed {
		t.Errorf("%+v", l)
	}
	theirs.Decline("")
	if a, err = h.Activate(t.Context(), anna, "o-1", admin.Activating{}); err != nil || a.Trouble != "" || a.Asked == nil {
		t.Errorf("asked again: %+v %v", a, err)
	}
}

// Refusals of what people write in vain say what to do.
func TestWhatCannotBeActivated(t *testing.T) {
	h := newFixture(t)
	h.goes(h.Run)
	h.plans(time.Now().Add(time.Hour).Truncate(time.Second))
	if _, err := h.Activate(t.Context(), anna, "c-1", admin.Activating{}); err == nil || !strings.Contains(err.Error(), "arm it first") {
		t.Errorf("%v", err)
	}
}

// An answer about a number that leaves reaches the carrier's API.
func TestARefusalReachesTheAPI(t *testing.T) {
	h := newFixture(t)
	theirs := h.follows("telnyx")
	h.servesNumbers(nil)
	h.wanted("telnyx", "")
	h.until("the first reminder", func() bool { return len(h.pages()) == 1 }) // its write would conflict with the next ones
	o, err := h.RefusePortOut(t.Context(), anna, "o-1", admin.RefusingPortOut{Reason: "pin_wrong", Text: "ask the customer"})
	if err != nil || o.PortOut.State != "refused" || !slices.Equal(theirs.Changed(), []string{"PATCH /v2/portouts/r-1/rejected-pending the PIN is wrong: ask the customer"}) {
		t.Errorf("%+v %v %v", o.PortOut, theirs.Changed(), err)
	}
}
