package integration

import (
	"bufio"
	"fmt"
	"log/slog"
	"net"
	"os"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/speakops/sipedge/configs"
	"github.com/speakops/sipedge/integration/internal/lab"
	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/sipedge"
	"github.com/speakops/sipedge/sipedge/records"
)

// bottleneck says where an edge is too slow for a flood.
type bottleneck struct {
	network   string // of the flood
	listener  string // further keys of the listener that it comes to
	target    string // target_queue_delay
	responses bool   // the reader of the gateway's responses is slow, not that of the INVITEs
}

// A flood is refused whichever of the kernel's queues it fills, also while the others are empty.
// Another trunk loses calls only when they need the same queue.
func TestAFloodIsSeenInAnyQueue(t *testing.T) {
	for name, b := range map[string]bottleneck{
		"UDP listener": {network: "udp", target: "50ms"},
		"one socket":   {network: "udp", target: "50ms", listener: ", sockets: 16"},
		"connection":   {network: "tcp", target: "50ms"},
		"small buffer": {network: "udp", target: "10s", listener: ", receive_buffer: 64KiB"},
		"responses":    {network: "udp", target: "50ms", responses: true},
	} {
		t.Run(name, func(t *testing.T) {
			outside, other := b.startEdge(t)
			flood, calm := callUntilTheEnd(t, b.network, outside, 20), callUntilTheEnd(t, "udp", other, 1)
			callUntilTheEnd(t, b.network, outside, 1) // another socket or connection of the flooded listener
			lab.Until(t, patience, "refusals of the flood, and their effect on the other trunk", func() bool {
				// With a shared queue, the other trunk gets a twentieth of the flood's refusals, not a stray few.
				refused := flood.refused.Load()
				return refused > 1000 && calm.carried.Load() > 0 && (!b.responses || calm.refused.Load() > refused/100)
			})
			if got := calm.refused.Load(); (got > 0) != b.responses || calm.carried.Load() == 0 {
				t.Errorf("of the other trunk's calls %d were refused and %d carried", got, calm.carried.Load())
			}
		})
	}
}

const floodConfig = `
edge: { id: flooded, data_dir: %q, token_keys: [ "laboratory key of 32 bytes, fix." ] }
sip:
  listen:
    - { name: outside, transport: %s, address: %q%s }
    - { name: other, transport: udp, address: %q }
    - { name: inside, transport: udp, address: %q }
trunks:
  - { id: flood, sources: [ 127.0.0.1 ], listener: outside }
  - { id: calm, sources: [ 127.0.0.1 ], listener: other }
routes: [ { id: main, authority: speakops, listener: inside, gateways: [ { id: busy, uri: "sip:127.0.0.1:%d" } ], probe: { method: none } } ]
defaults: { speakops: main }
limits: { per_number: { cps: 0, concurrent: 0 }, overload: { max_inflight: 200000, target_queue_delay: %s } }
`

// startEdge runs an edge on the kernel's sockets, and returns the addresses of two trunks. One of its
// readers sleeps for each call, so that a flood takes little of a processor.
func (b bottleneck) startEdge(t *testing.T) (outside, other string) {
	t.Helper()
	free := func() string { return fmt.Sprintf("127.0.0.1:%d", lab.FreePort(t)) }
	outside, other = free(), free()
	gateway := lab.FreePort(t)
	busyGateway(t, gateway)
	text := fmt.Appendf(nil, floodConfig, t.TempDir(), b.network, outside, b.listener, other, free(), gateway, b.target)
	config, _, err := configs.Parse("edge.yaml", text, os.LookupEnv, os.ReadFile)
	if err != nil {
		t.Fatal(err)
	}
	parts := sipedge.Parts{
		Config: config, Table: new(routing.Table), Freshness: new(routing.Freshness), Clock: hostClock{},
		Log: slog.New(slog.DiscardHandler), Keeper: new(records.Memory), Shards: 64,
		OnCall: func(l sipedge.CallLine) {
			if !b.responses && l.Trunk == "flood" && l.Code == 0 {
				time.Sleep(time.Millisecond)
			}
		},
	}
	if b.responses {
		parts.OnResult = func(sipedge.CallResult) { time.Sleep(time.Millisecond) }
	}
	parts.Table.Put(routing.Number{PublicNumber: 12025550143, RoutingAuthority: routing.SpeakOps, PortingState: routing.Settled, Revision: 1})
	parts.Freshness.Confirm(time.Now())
	edge, err := sipedge.New(parts)
	if err == nil {
		err = edge.Open(t.Context())
	}
	if err != nil {
		t.Fatal(err)
	}
	done := make(chan error)
	go func() { done <- edge.Serve(t.Context()) }()
	t.Cleanup(func() { <-done })
	return outside, other
}

// hostClock is store time without a store.
type hostClock struct{}

func (hostClock) Now() routing.Interval {
	now := time.Now()
	return routing.Interval{Earliest: now, Latest: now}
}

// floodTally counts the final responses that a caller got.
type floodTally struct{ carried, refused atomic.Int64 }

// callUntilTheEnd sends so many INVITEs every 10 ms, until the test ends.
func callUntilTheEnd(t *testing.T, network, to string, calls int) *floodTally {
	t.Helper()
	conn, err := new(net.Dialer).DialContext(t.Context(), network, to)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = conn.Close() })
	go func() {
		tick := time.Tick(10 * time.Millisecond)
		for n := 0; t.Context().Err() == nil; n++ {
			if n%calls == 0 {
				<-tick
			}
			_, _ = fmt.Fprintf(conn, "INVITE sip:+12025550143@%[1]s SIP/2.0\r\nVia: SIP/2.0/%[2]s %[3]s;branch=z9hG4bK%[4]d\r\nMax-Forwards: 70\r\n"+
				"From: <sip:+14155550123@%[3]s>;tag=1\r\nTo: <sip:+12025550143@%[1]s>\r\nCall-ID: %[4]d@%[3]s\r\nCSeq: 1 INVITE\r\nContent-Length: 0\r\n\r\n",
				to, strings.ToUpper(network), conn.LocalAddr(), n)
		}
	}()
	got := new(floodTally)
	go func() {
		for lines := bufio.NewScanner(conn); lines.Scan(); {
			switch {
			case strings.HasPrefix(lines.Text(), "SIP/2.0 486"):
				got.carried.Add(1)
			case strings.HasPrefix(lines.Text(), "Retry-After:"):
				got.refused.Add(1)
			}
		}
	}()
	return got
}
