package server

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/netip"
	"strings"
	"time"

	"github.com/speakops/sipedge/configs"
	"github.com/speakops/sipedge/cutover/clock"
	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/sipedge/admin"
	"github.com/speakops/sipedge/sipedge/testcall"
)

// Ring and talk times of test calls.
const (
	// Two rehearsal calls and a canceled one fit into an edge's time limit for a rehearsal.
	rehearsalRing = 5 * time.Second
	rehearsalTalk = 1500 * time.Millisecond

	// A probe after a flip waits for an automated greeting, which can start late.
	probeRing = 6 * time.Second
	probeTalk = 4 * time.Second

	manualRing = 15 * time.Second
	manualTalk = 4 * time.Second
)

// maxManualCalls limits the concurrent test calls requested through the API.
const maxManualCalls = 4

// testCaller places test calls: through this edge's own listeners as cutover.test_trunk, or
// through the public network with cutover.test_carrier.
type testCaller struct {
	config func() *configs.Edge // as of the last reload
	clock  *clock.Clock
	slots  chan struct{}
}

func newTestCaller(config func() *configs.Edge, c *clock.Clock) *testCaller {
	return &testCaller{config: config, clock: c, slots: make(chan struct{}, maxManualCalls)}
}

// rehearse calls a number, forced to one side. It returns an error only if this edge cannot
// place test calls at all.
func (t *testCaller) rehearse(ctx context.Context, number routing.PublicNumber, side routing.RoutingAuthority) (order.TestCall, error) {
	return t.callSide(ctx, side, false, testcall.Call{To: number.String(), Ring: rehearsalRing, Talk: rehearsalTalk,
		Headers: []testcall.Header{{Name: "Subject", Value: "rehearsal on " + t.config().Edge.ID}}})
}

// probe is like rehearse, but the call fails unless it receives audio.
func (t *testCaller) probe(ctx context.Context, number routing.PublicNumber, side routing.RoutingAuthority) (order.TestCall, error) {
	return t.callSide(ctx, side, true, testcall.Call{To: number.String(), Ring: probeRing, Talk: probeTalk,
		Headers: []testcall.Header{{Name: "Subject", Value: "test of " + side.String() + " by " + t.config().Edge.ID}}})
}

func (t *testCaller) callSide(ctx context.Context, side routing.RoutingAuthority, needAudio bool, c testcall.Call) (order.TestCall, error) {
	trunk, via, err := findTestListener(t.config())
	if err != nil {
		return order.TestCall{}, err
	}
	c.Edge, c.Transport, c.Local, c.Override = via.addr.String(), via.transport, via.source, side.String()
	report, err := testcall.Place(ctx, c)
	if err != nil {
		return order.TestCall{Side: side, Detail: err.Error()}, nil
	}
	want := testcall.Want{}
	if trunk.Trust.Diagnostics {
		want.Side = side.String()
	}
	problems := append(report.Routing(want), report.Listening(want)...)
	if needAudio && len(problems) == 0 && isSilent(report) {
		problems = append(problems, silenceProblem)
	}
	return order.TestCall{Side: side, Good: len(problems) == 0, Detail: strings.Join(problems, "; ")}, nil
}

var silenceProblem = "the call was answered but was silent for " + probeTalk.String()

func isSilent(r *testcall.Report) bool { return r.Media != nil && r.Media.Heard.Sound == 0 }

// TestCall implements admin.TestCaller.
func (t *testCaller) TestCall(ctx context.Context, number, side string) (admin.TestCall, error) {
	select {
	case t.slots <- struct{}{}:
		defer func() { <-t.slots }()
	default:
		return admin.TestCall{}, admin.NewProblem(http.StatusConflict, "busy", "too many test calls in progress on this edge (%d); wait for one to end", maxManualCalls)
	}
	cfg := t.config()
	_, via, err := findTestListener(cfg)
	if err != nil {
		return admin.TestCall{}, admin.NewProblem(http.StatusConflict, "no_test_trunk", "this edge cannot place test calls: %s", err)
	}
	r, err := testcall.Place(ctx, testcall.Call{
		Edge: via.addr.String(), Transport: via.transport, Local: via.source, To: number, Override: side, Ring: manualRing, Talk: manualTalk,
		Headers: []testcall.Header{{Name: "Subject", Value: "test call by " + admin.Actor(ctx) + " on " + cfg.Edge.ID}},
	})
	if err != nil {
		return admin.TestCall{}, admin.NewProblem(http.StatusConflict, "no_call", "the call could not be placed: %s", err)
	}
	result := admin.TestCall{PublicNumber: number, Answered: r.Answered(), Code: r.Code, SetupMS: time.Duration(r.Setup).Milliseconds(), Problems: r.Problems}
	if d := r.Decision; d != nil {
		result.Side, result.Gateway, result.Because, result.Call = d.RoutingAuthority, d.Gateway, d.Because, d.Call
	}
	result.Heard = result.Answered && r.Media != nil && r.Media.Heard.Sound > 0
	return result, nil
}

// localListener is a SIP listener as reached from this host.
type localListener struct {
	addr      netip.AddrPort
	source    netip.Addr
	transport testcall.Transport
}

// findTestListener returns cutover.test_trunk and a listener on which that trunk admits calls
// from this host. See testSource for the source address of such a call.
func findTestListener(cfg *configs.Edge) (*configs.Trunk, localListener, error) {
	if cfg.Cutover.TestTrunk == "" {
		return nil, localListener{}, errors.New("cutover.test_trunk is not set; test legacy and SpeakOps manually with cutoverctl testcall NUMBER --via HOST:PORT")
	}
	for i := range cfg.Trunks {
		t := &cfg.Trunks[i]
		if t.ID != cfg.Cutover.TestTrunk {
			continue
		}
		for _, l := range cfg.SIP.Listen {
			if t.Listener != "" && t.Listener != l.Name || l.Transport != "udp" && l.Transport != "tcp" {
				continue
			}
			for _, addr := range []netip.Addr{l.Address.Addr(), netip.AddrFrom4([4]byte{127, 0, 0, 1}), netip.IPv6Loopback()} {
				if source, ok := testSource(t, addr); ok && reachableAt(l.Address.Addr(), addr) {
					return t, localListener{netip.AddrPortFrom(addr, l.Address.Port()), source, testcall.Transport(l.Transport)}, nil
				}
			}
		}
		return nil, localListener{}, fmt.Errorf("trunk %s does not accept calls from this edge; add one of the edge's own UDP or TCP listen addresses to the trunk's \"sources\" list", t.ID)
	}
	return nil, localListener{}, fmt.Errorf("cutover.test_trunk: trunk %s does not exist", cfg.Cutover.TestTrunk)
}

// testSource returns an address that t admits and from which this host can call addr: addr itself
// or, for IPv4 loopback, any other address of that network.
func testSource(t *configs.Trunk, addr netip.Addr) (netip.Addr, bool) {
	if t.Admits(addr) {
		return addr, true
	}
	for _, s := range t.Sources {
		if alias := s.Prefix.Addr(); s.Prefix.IsSingleIP() && alias.Is4() && alias.IsLoopback() && addr.Is4() && addr.IsLoopback() {
			return alias, true
		}
	}
	return netip.Addr{}, false
}

// reachableAt reports whether a listener bound to one address receives packets sent to addr.
func reachableAt(bound, addr netip.Addr) bool {
	return !addr.IsUnspecified() && (bound == addr || bound.IsUnspecified() && (bound.Is6() || addr.Is4()))
}
