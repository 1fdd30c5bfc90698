package office

import (
	"context"
	"errors"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/speakops/sipedge/cutover/internal/change"
	"github.com/speakops/sipedge/cutover/internal/docstore"
	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/cutover/portout"
	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/sipedge/admin"
)

// carrierAPI is a carrier with an API.
type carrierAPI struct {
	mu    sync.Mutex
	fails []error // what it answers, before it takes an answer
	told  []string
}

func (c *carrierAPI) Reaches(name string) bool { return name == "telnyx" }

func (c *carrierAPI) Tell(_ context.Context, r *portout.Request) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.told = append(c.told, r.ID+" "+string(r.Answer.Reason))
	if len(c.fails) == 0 {
		return nil
	}
	err := c.fails[0]
	c.fails = c.fails[1:]
	return err
}

// servesNumbers makes the fixture's numbers ones that were ported to us long ago.
func (h *fixture) servesNumbers(c *carrierAPI) {
	h.t.Helper()
	var all []routing.Number
	h.table.Range(func(n routing.Number) bool { all = append(all, n); return true })
	for _, n := range all {
		n.PortingState, n.RoutingAuthority, n.CurrentServingProvider, n.Revision = routing.Settled, routing.SpeakOps, "speakops", n.Revision+1
		h.table.Put(n)
	}
	if c != nil {
		h.o.PortOuts = c
	}
	was := h.changes.Rules()
	h.writes(time.Hour)
	h.changes.SetRules(was)
	h.goes(h.Run)
}

func (h *fixture) wanted(carrier, until string) admin.Order {
	h.t.Helper()
	o, err := h.AskPortOut(h.t.Context(), anna, "o-1", admin.PortOutRequest{Carrier: carrier, Request: "r-1", Numbers: []string{"+12025550000 - +12025550002"}, GainingProvider: "south", Until: until})
	if err != nil {
		h.t.Fatal(err)
	}
	return o
}

// pages are what people were told of order o-1.
func (h *fixture) pages() (all []string) {
	h.t.Helper()
	entries, err := h.o.Chain.Entries(h.t.Context(), "", 1000)
	if err != nil {
		h.t.Fatal(err)
	}
	for i := range entries {
		if strings.Contains(entries[i].Get("detail"), `"page":true`) {
			all = append(all, entries[i].Kind())
		}
	}
	return all
}

// A request makes its order; a refusal reaches the carrier, and the numbers are settled again.
func TestANumberIsRefused(t *testing.T) {
	h, c := newFixture(t), &carrierAPI{}
	h.servesNumbers(c)
	o := h.wanted("telnyx", "")
	if o.Kind != "port_out" || o.Count != 3 || o.PortingState != "port_out_pending" || o.LosingProvider != "speakops" || o.PortOut.State != "open" || !slices.Contains(o.PortOut.Reasons, "pin_wrong") {
		t.Fatalf("%+v %+v", o, o.PortOut)
	}
	h.until("people to be told", func() bool { return slices.Equal(h.pages(), []string{"port_out_unanswered"}) })
	if _, err := h.RefusePortOut(t.Context(), anna, "o-1", admin.RefusingPortOut{Reason: "we_like_it"}); err == nil || !strings.Contains(err.Error(), "pin_wrong") {
		t.Errorf("%v", err)
	}
	o, err := h.RefusePortOut(t.Context(), anna, "o-1", admin.RefusingPortOut{Reason: "pin_wrong"})
	if err != nil || o.PortOut.State != "refused" || o.PortingState != "settled" || !slices.Equal(c.told, []string{"r-1 pin_wrong"}) {
		t.Errorf("%+v %+v %v %v", o, o.PortOut, c.told, err)
	}
	if _, err := h.ReleasePortOut(t.Context(), bo, "o-1", admin.ReleasingPortOut{}); err == nil {
		t.Error("released after it was refused")
	}
}

// A request for numbers whose port has yet to settle waits for that, and goes on by itself.
func TestARequestFollowsAPortThatSettles(t *testing.T) {
	h := newFixture(t)
	h.servesNumbers(nil)
	stand := func(st routing.PortingState) {
		var all []routing.Number
		h.table.Range(func(n routing.Number) bool { all = append(all, n); return true })
		for _, n := range all {
			n.PortingState, n.Revision = st, n.Revision+1
			h.table.Put(n)
		}
	}
	stand(routing.Ported)
	if o := h.wanted("north", time.Now().Add(48*time.Hour).UTC().Format(time.RFC3339)); o.PortingState != "ported" {
		t.Fatalf("%+v", o)
	}
	stand(routing.Settled)
	h.until("the order to follow", func() bool { return h.order().PortingState == routing.PortOutPending })
}

// Two people let a number go, and nobody claims that a carrier knows who was never told.
func TestANumberIsReleased(t *testing.T) {
	h := newFixture(t)
	h.changes.SetRules(change.Rules{Policy: order.Policy{SecondPerson: true, Life: time.Hour}})
	h.servesNumbers(nil)
	h.wanted("north", time.Now().Add(48*time.Hour).UTC().Format(time.RFC3339))
	o, err := h.ReleasePortOut(t.Context(), anna, "o-1", admin.ReleasingPortOut{})
	if err != nil || o.PortOut.State != "proposed" {
		t.Fatalf("%+v %v", o.PortOut, err)
	}
	var p *admin.Problem
	if _, err := h.ReleasePortOut(t.Context(), bo, "o-1", admin.ReleasingPortOut{}); !errors.As(err, &p) || p.Because != "carrier_not_reached" {
		t.Errorf("%v", err)
	}
	o, err = h.ReleasePortOut(t.Context(), bo, "o-1", admin.ReleasingPortOut{Told: true})
	if err != nil || o.PortOut.State != "released" || o.PortingState != "port_out_pending" {
		t.Errorf("%+v %+v %v", o, o.PortOut, err)
	}
}

// What a carrier does not take is open again, and people are told.
func TestACarrierDoesNotTakeAnAnswer(t *testing.T) {
	h, c := newFixture(t), &carrierAPI{fails: []error{&portout.NotTakenError{Carrier: "telnyx", Why: "the PIN is right"}, errors.New("503")}}
	h.servesNumbers(c)
	h.wanted("telnyx", "")
	h.until("the first reminder", func() bool { return len(h.pages()) == 1 })
	o, err := h.RefusePortOut(t.Context(), anna, "o-1", admin.RefusingPortOut{Reason: "pin_wrong"})
	if err != nil || o.PortOut.State != "open" || o.PortOut.Failed != "the PIN is right" || o.PortingState != "port_out_pending" {
		t.Fatalf("%+v %+v %v", o, o.PortOut, err)
	}
	h.until("people to be told", func() bool { return slices.Contains(h.pages(), "port_out_not_taken") })
	o, err = h.RefusePortOut(t.Context(), anna, "o-1", admin.RefusingPortOut{Reason: "zip_wrong"})
	if err != nil || o.PortOut.State != "telling" || o.PortingState != "port_out_pending" {
		t.Errorf("the carrier was away: %+v %+v %v", o, o.PortOut, err)
	}
	// Another edge tells it later.
	r, err := h.db.portOuts.read(t.Context(), "o-1")
	if err != nil {
		t.Fatal(err)
	}
	if err := h.portOuts.Deliver(t.Context(), docstore.System, r); err != nil {
		t.Fatal(err)
	}
	if o, err = h.Order(t.Context(), "o-1"); err != nil || o.PortOut.State != "refused" || o.PortingState != "settled" {
		t.Errorf("%+v %+v %v", o, o.PortOut, err)
	}
}

// A request that is written down twice keeps its answer until the carrier has it. Another one
// has an order of its own until then.
func TestARequestIsEnteredAgain(t *testing.T) {
	h, c := newFixture(t), &carrierAPI{fails: []error{errors.New("503")}}
	h.servesNumbers(c)
	first := h.wanted("telnyx", "")
	h.until("people to be told", func() bool { return len(h.pages()) == 1 })
	if o, err := h.RefusePortOut(t.Context(), anna, "o-1", admin.RefusingPortOut{Reason: "pin_wrong"}); err != nil || o.PortOut.State != "telling" {
		t.Fatalf("the carrier was away: %+v %v", o.PortOut, err)
	}
	other := admin.PortOutRequest{Carrier: "telnyx", Request: "r-2", Numbers: []string{"+12025550007"}}
	var p *admin.Problem
	if _, err := h.AskPortOut(t.Context(), bo, "o-1", other); !errors.As(err, &p) || p.Because != "refused" {
		t.Errorf("another request: %v", err)
	}
	if o := h.wanted("telnyx", ""); o.PortOut.State != "telling" || o.PortOut.Reason != "pin_wrong" || o.PortOut.Until != first.PortOut.Until || o.Count != 3 {
		t.Errorf("%+v %+v", o, o.PortOut)
	}
	r, err := h.db.portOuts.read(t.Context(), "o-1")
	h.must(err)
	h.must(h.portOuts.Deliver(t.Context(), docstore.System, r))
	if o, err := h.Order(t.Context(), "o-1"); err != nil || o.PortOut.State != "refused" || o.PortingState != "settled" {
		t.Errorf("%+v %+v %v", o, o.PortOut, err)
	}
	if n := len(h.pages()); n != 1 {
		t.Errorf("people were told %d times", n)
	}
	if o, err := h.AskPortOut(t.Context(), bo, "o-1", other); err != nil || o.PortOut.State != "open" || o.PortingState != "port_out_pending" {
		t.Errorf("another request after the answer: %+v %+v %v", o, o.PortOut, err)
	}
}

// Nobody answers: two pages before it is too late, and one after.
func TestNobodyAnswers(t *testing.T) {
	h := newFixture(t)
	h.servesNumbers(nil)
	h.wanted("north", time.Now().Add(time.Hour).UTC().Format(time.RFC3339Nano))
	for i, passed := range []time.Duration{31 * time.Minute, 54 * time.Minute, 61 * time.Minute} {
		h.until("the next page", func() bool { return len(h.pages()) == i+1 })
		h.skew.Store(int64(passed))
	}
	h.until("all pages", func() bool { return len(h.pages()) == 4 })
	if o, err := h.Order(t.Context(), "o-1"); err != nil || o.PortOut.State != "lapsed" {
		t.Errorf("%+v %v", o.PortOut, err)
	}
}

func TestRequestsThatMakeNoSense(t *testing.T) {
	h := newFixture(t)
	h.servesNumbers(nil)
	tomorrow := time.Now().Add(24 * time.Hour).UTC().Format(time.RFC3339)
	for want, in := range map[string]admin.PortOutRequest{
		"until":   {Carrier: "north", Numbers: []string{"+12025550000"}},
		"numbers": {Carrier: "north", Until: tomorrow},
		"is no":   {Carrier: "north", Until: tomorrow, Numbers: []string{"hello"}},
		"zone":    {Carrier: "north", Until: "2027-03-04 10:00", Numbers: []string{"+12025550000"}},
	} {
		_, err := h.AskPortOut(t.Context(), anna, "o-1", in)
		var p *admin.Problem
		if !errors.As(err, &p) || !strings.Contains(p.Error()+errorsOf(p), want) {
			t.Errorf("%+v: %v, want %s", in, err, want)
		}
	}
	if _, err := h.Order(t.Context(), "o-1"); err == nil {
		t.Error("an order was made all the same")
	}
	if _, err := h.RefusePortOut(t.Context(), anna, "o-1", admin.RefusingPortOut{Reason: "pin_wrong"}); err == nil {
		t.Error("refused what nobody asked for")
	}
}

func errorsOf(p *admin.Problem) (s string) {
	for _, m := range p.Errors {
		s += m.Location + " " + m.Message + "\n"
	}
	return s
}
