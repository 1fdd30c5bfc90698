package ingress

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/alicebob/miniredis/v2"
	"github.com/redis/go-redis/v9"

	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/sipedge"
)

var began = time.Date(2026, 3, 3, 16, 0, 0, 0, time.UTC)

func call(network string, after time.Duration) *sipedge.CallOrigin {
	return &sipedge.CallOrigin{To: 12025550143, From: 13055550100, Trunk: "twilio-us", Provider: "twilio", Network: network, Signed: true, SIPCallID: "x@" + network, At: began.Add(after)}
}

func TestWays(t *testing.T) {
	leaves := &routing.Number{LosingProvider: "north"}
	forwarding, oldTrunk := call("example.net", 0), call("example.net", 0)
	forwarding.Forwarded = true
	oldTrunk.Trunk, oldTrunk.Forwarded = "north", true
	for want, c := range map[string]*sipedge.CallOrigin{native: call("example.net", 0), onNet: call("twilio.com", 0), forwarded: forwarding, viaOldProvider: oldTrunk} {
		if got := pathOf(c, leaves); got != want {
			t.Errorf("%s, not %s", got, want)
		}
	}
	if got := pathOf(call("", 0), leaves); got != onNet {
		t.Errorf("a call of an unknown network is %s: it may be the gaining provider's own customer", got)
	}
}

// Every edge reads what all have written, also after a restart; while the store is away an
// edge counts on.
func TestEdgesKnowTheNetworksOfAll(t *testing.T) {
	store := miniredis.RunT(t)
	rdb := redis.NewClient(&redis.Options{Addr: store.Addr(), MaxRetries: -1})
	defer rdb.Close()
	leaves, ctx := &routing.Number{LosingProvider: "north"}, t.Context()
	one, two := New(rdb, Options{Edge: "edge-1", Key: "k"}), New(rdb, Options{Edge: "edge-2", Key: "k"})
	for i := range 2 * maxCalls {
		one.Add("c-7", call("example.net", time.Duration(i)*time.Second), leaves, false)
	}
	store.SetError("LOADING")
	if one.write(ctx) == nil {
		t.Error("the store is away, and was written")
	}
	store.SetError("")
	late := call("example.com", time.Hour)
	late.Trunk = "north"
	two.Add("c-7", late, leaves, false)
	two.Add("c-7", call("example.net", -time.Minute), leaves, false)
	two.Add("c-8", call("example.org", 0), leaves, false)
	for _, w := range []*Watcher{one, two, one} {
		if err := w.write(ctx); err != nil {
			t.Fatal(err)
		}
	}
	three := New(rdb, Options{Edge: "edge-1", Key: "k"})
	three.Add("c-7", call("example.net", 2*time.Hour), leaves, false)
	if err := three.write(ctx); err != nil {
		t.Fatal(err)
	}
	got, err := two.CutoverNetworks(ctx, "c-7")
	if err != nil || len(got.Networks) != 2 {
		t.Fatalf("%+v %v", got, err)
	}
	first, second := got.Networks[0], got.Networks[1]
	if first.Way != viaOldProvider || first.Network != "example.com" || first.Trunk != "north" || first.Calls != 1 {
		t.Errorf("who still comes the old way is first, not %+v", first)
	}
	if second.Way != native || second.Calls != 2*maxCalls+2 || !second.First.Equal(began.Add(-time.Minute)) || !second.Last.Equal(began.Add(2*time.Hour)) ||
		len(second.Latest) != maxCalls+2 || !second.Latest[0].At.Equal(second.Last) {
		t.Errorf("%+v", second)
	}
}

// A call is a signal only while the number waits to change hands, and one a minute for each
// number and network is enough.
func TestSignals(t *testing.T) {
	var reported []string
	ctx, stop := context.WithCancel(t.Context())
	w := New(nil, Options{Signal: func(_ context.Context, cutover string, s order.Signal) error {
		reported = append(reported, fmt.Sprintf("%s %s %s on_net=%v lrn=%s", cutover, s.Kind, s.Originator, s.OnNet, s.LRN))
		if s.Originator == "last.example" {
			stop()
		}
		return nil
	}})
	leaves := &routing.Number{LosingProvider: "north"}
	dipped, forwarding := call("dipped.example", 0), call("forwarding.example", 0)
	dipped.Dipped, dipped.LRN, forwarding.Forwarded = true, 12025550000, true
	w.Add("c-7", call("late.example", 0), leaves, false)
	asserted, before, again := call("asserted.example", 0), call("asserted.example", 0), call("asserted.example", time.Minute)
	asserted.Signed, again.Signed, before.Trunk = false, false, "north"
	for _, c := range []*sipedge.CallOrigin{call("a.example", 0), call("a.example", time.Second), forwarding, call("twilio.com", 0), call("", 0), asserted, before, again, dipped, call("a.example", time.Minute), call("last.example", 0)} {
		w.Add("c-7", c, leaves, true)
	}
	w.reportSignals(ctx)
	want := []string{"c-7 native_ingress a.example on_net=false lrn=", "c-7 native_ingress twilio.com on_net=true lrn=",
		"c-7 native_ingress asserted.example on_net=true lrn=", "c-7 native_ingress asserted.example on_net=false lrn=", "c-7 routing_number dipped.example on_net=false lrn=+12025550000",
		"c-7 native_ingress a.example on_net=false lrn=", "c-7 native_ingress last.example on_net=false lrn="}
	if got := strings.Join(reported, "\n"); got != strings.Join(want, "\n") {
		t.Errorf("%s\nwant\n%s", got, strings.Join(want, "\n"))
	}
}

func TestWhatIsRememberedIsBounded(t *testing.T) {
	w := New(nil, Options{})
	for i := range 3 * maxPaths {
		w.Add(fmt.Sprintf("c-%d", i%3), call(fmt.Sprintf("n%d.example", i), time.Duration(i)*time.Second), &routing.Number{}, true)
	}
	if len(w.paths) != maxPaths || len(w.changed) != maxPaths || len(w.signals) != maxWaiting || len(w.reported) != maxWaiting {
		t.Error(len(w.paths), len(w.changed), len(w.signals), len(w.reported))
	}
}

// Callers can make up networks. Each has a field in Redis only up to a bound; the rest are
// counted together.
func TestMadeUpNetworksAreCountedTogether(t *testing.T) {
	store := miniredis.RunT(t)
	rdb := redis.NewClient(&redis.Options{Addr: store.Addr()})
	defer rdb.Close()
	w := New(rdb, Options{Edge: "edge-1", Key: "k"})
	for i := range 3 * maxNamed {
		w.Add("c-7", call(fmt.Sprintf("n%d.example", i), time.Duration(i)*time.Second), &routing.Number{}, false)
		if i%100 == 0 {
			if err := w.write(t.Context()); err != nil {
				t.Fatal(err)
			}
		}
	}
	if err := w.write(t.Context()); err != nil {
		t.Fatal(err)
	}
	got, err := w.CutoverNetworks(t.Context(), "c-7")
	if err != nil || len(got.Networks) != maxNamed+1 || got.Networks[0].Network != otherNetworks || got.Networks[0].Calls != 2*maxNamed {
		t.Errorf("%d networks, first %+v, %v", len(got.Networks), got.Networks[0], err)
	}
}

// A network that made room for others and calls again is counted on from where it was.
func TestANetworkIsCountedOn(t *testing.T) {
	store := miniredis.RunT(t)
	rdb := redis.NewClient(&redis.Options{Addr: store.Addr()})
	defer rdb.Close()
	w := New(rdb, Options{Edge: "edge-1", Key: "k"})
	add := func(cutover, network string, after time.Duration) {
		w.Add(cutover, call(network, after), &routing.Number{}, false)
	}
	add("c-1", "late.example", 0)
	if err := w.write(t.Context()); err != nil {
		t.Fatal(err)
	}
	for i := range 2 * maxPaths {
		add(fmt.Sprintf("c-%d", 2+i%4), fmt.Sprintf("n%d.example", i/4), time.Duration(1+i)*time.Second)
	}
	add("c-1", "late.example", time.Hour)
	if err := w.write(t.Context()); err != nil {
		t.Fatal(err)
	}
	if got, err := w.CutoverNetworks(t.Context(), "c-1"); err != nil || len(got.Networks) != 1 || got.Networks[0].Calls != 2 || !got.Networks[0].First.Equal(began) {
		t.Errorf("%+v %v", got, err)
	}
}

// However many networks earlier cutovers had, one without a certificate still proves a port
// after it has come by way of the old provider.
func TestEarlierCutoversTakeNoRoom(t *testing.T) {
	w := New(nil, Options{Live: func(cutover string) bool { return cutover == "c-8" }})
	leaves := &routing.Number{LosingProvider: "north"}
	by := func(network, trunk string) *sipedge.CallOrigin {
		c := call(network, 0)
		c.Signed, c.Trunk = false, routing.TrunkID(trunk)
		return c
	}
	for i := range maxOutside {
		w.Add("c-7", by(fmt.Sprintf("n%d.example", i), "north"), leaves, true)
	}
	w.Add("c-8", by("late.example", "north"), leaves, true)
	w.Add("c-8", by("late.example", "twilio-us"), leaves, true)
	if s := <-w.signals; s.signal.OnNet || len(w.cutovers) != 1 {
		t.Errorf("%+v, %d cutovers are remembered", s, len(w.cutovers))
	}
}

// BenchmarkAdd is what a call to a number that changes hands costs here.
func BenchmarkAdd(b *testing.B) {
	w := New(nil, Options{Edge: "edge-1"})
	number := routing.Number{PublicNumber: 12025550143, LosingProvider: "north"}
	c := sipedge.CallOrigin{To: number.PublicNumber, From: 14155550100, Trunk: "main", Provider: "telnyx", Network: "carrier-one.example", Signed: true, SIPCallID: "1-968@127.0.0.1"}
	at := time.Now()
	b.ReportAllocs()
	for i := 0; b.Loop(); i++ {
		c.At = at.Add(time.Duration(i) * 250 * time.Microsecond) // 4,000 calls a second
		w.Add("c-7", &c, &number, true)
	}
}
