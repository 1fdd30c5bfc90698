package ingress

import (
	"fmt"
	"math/rand/v2"
	"testing"
	"time"

	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/integration/testenv"
	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/sipedge"
)

// port is one simulated port: when it happens, and when each network learns of it.
type port struct {
	rng     *rand.Rand
	plan    order.Plan
	numbers order.Numbers
	done    time.Time
	dropped time.Time   // from when the old provider sends no call on; zero: it always does
	knows   []time.Time // by network
	dips    bool        // the gaining provider passes on that a portability database was asked
}

const (
	windowLasts = 4 * time.Hour
	armedBefore = 12 * time.Hour
	networkMax  = 12
	customers   = 300 // of the gaining provider who have a host of their own, and call seldom
)

func newPort(seed uint64) *port {
	p := &port{rng: rand.New(rand.NewPCG(seed, 7)), dips: seed%2 == 0}
	open := order.Wall{UTC: began}
	p.plan = order.Plan{ID: "c-7", Mode: order.OnEvidence, Purpose: order.Arrive, WindowOpen: open, WindowClose: order.Wall{UTC: began.Add(windowLasts)},
		Evidence: &order.Rules{NativeIngress: &order.Threshold{Originators: 1, Numbers: 1, Within: order.Span(time.Hour)}}}
	for i := range 20 {
		p.numbers = append(p.numbers, routing.PublicNumber(12025550100+i))
	}
	p.done = began.Add(time.Duration(p.rng.Int64N(int64(3 * time.Hour))))
	for range 3 + p.rng.IntN(networkMax-2) {
		late := time.Duration(p.rng.ExpFloat64() * float64(10*time.Minute))
		if p.rng.IntN(5) == 0 {
			late += time.Duration(p.rng.Int64N(int64(72 * time.Hour))) // it has not updated its routing
		}
		p.knows = append(p.knows, p.done.Add(late))
	}
	if seed%3 == 0 { // early disconnect: before the port, and often before the window
		p.dropped = p.done.Add(-time.Duration(p.rng.Int64N(int64(4 * time.Hour))))
	}
	return p
}

// call is what reaches the edge at an instant, nil when the call ends at the old provider.
func (p *port) call(at time.Time) *sipedge.CallOrigin {
	c := &sipedge.CallOrigin{To: p.numbers[p.rng.IntN(len(p.numbers))], From: 13055550100, Trunk: "twilio-us", Provider: "twilio", At: at, SIPCallID: "x", Dipped: p.dips}
	if p.rng.IntN(5) == 0 { // of the gaining provider's own customers, before and after the port
		switch p.rng.IntN(4) {
		case 0:
			c.Network = "twilio.com"
		case 1: // the provider's certificates lie with somebody else
			c.Network, c.Signed = "certificates.example", true
		case 2:
			c.Network = fmt.Sprintf("pbx%d.example", p.rng.IntN(customers))
		}
		return c
	}
	if p.rng.IntN(20) == 0 { // somebody forwards another number here
		c.Network, c.Forwarded = fmt.Sprintf("forwards%d.example", p.rng.IntN(50)), true
		return c
	}
	network := p.rng.IntN(len(p.knows))
	c.Network, c.Signed = fmt.Sprintf("carrier%d.example", network), network%2 == 0
	if at.Before(p.knows[network]) { // it asks the old side, which sends the call on
		if !p.dropped.IsZero() && !at.Before(p.dropped) {
			return nil
		}
		c.Trunk, c.Provider = "north", "generic"
		c.Forwarded = p.rng.IntN(2) == 0
	}
	return c
}

// run plays calls from the arming to the end of the window, and returns when the evidence was
// enough.
func (p *port) run(calls int) (met time.Time) {
	w, tally, leaves := New(nil, Options{Edge: "edge-1"}), order.Tally{}, &routing.Number{LosingProvider: "north"}
	from := began.Add(-armedBefore)
	for i := range calls {
		at := from.Add(time.Duration(i) * (armedBefore + windowLasts) / time.Duration(calls))
		if c := p.call(at); c != nil {
			w.Add("c-7", c, leaves, met.IsZero())
		}
		for len(w.signals) > 0 {
			s := (<-w.signals).signal
			s.Seen = true
			var v order.Verdict
			if tally, v = tally.Add(&p.plan, p.numbers, s); v.Met && met.IsZero() {
				met = at
			}
		}
	}
	return met
}

// No cutover flips before its port is done, whatever the calls of customers, forwarding, late
// networks and an early disconnect look like; and those whose port is done flip.
func TestNoFalseFlip(t *testing.T) {
	calls, each := testenv.Count(t, "EVIDENCE_CALLS", 40_000, 1_000_000), 2000
	ports, flipped, waited := 0, 0, time.Duration(0)
	for ; calls > 0; calls -= each {
		ports++
		p := newPort(uint64(ports))
		switch met := p.run(each); {
		case met.IsZero():
		case met.Before(p.done):
			t.Errorf("port %d: flipped %s before it was done", ports, p.done.Sub(met))
		default:
			flipped++
			waited += met.Sub(p.done)
		}
	}
	if flipped*10 < ports*9 {
		t.Errorf("%d of %d ports flipped by their calls", flipped, ports)
	}
	t.Logf("%d ports, %d calls: %d flipped, %s after the port on average", ports, ports*each, flipped, (waited / time.Duration(max(flipped, 1))).Round(time.Second))
}

// After an early disconnect only on-net and forwarded calls arrive. That nothing comes the old way
// any more proves no port; the cutover flips once networks bring their calls themselves.
func TestAnEarlyDisconnectProvesNoPort(t *testing.T) {
	for seed, before := range []time.Duration{time.Minute, time.Hour, 6 * time.Hour, 2 * armedBefore} {
		p := newPort(uint64(seed))
		p.done = began.Add(2 * time.Hour)
		p.dropped = p.done.Add(-before)
		for i := range p.knows {
			p.knows[i] = p.done
		}
		if met := p.run(2000); met.Before(p.done) {
			t.Errorf("disconnected %s before the port at %s: flipped at %s", before, p.done, met)
		}
	}
}
