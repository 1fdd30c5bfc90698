package demo

import (
	"context"
	"fmt"
	"io"
	"maps"
	"math/rand/v2"
	"net"
	"net/netip"
	"slices"
	"sync"
	"time"

	"github.com/emiago/sipgo"
	"github.com/emiago/sipgo/sip"

	"github.com/speakops/sipedge/sipedge/media/sound"
	"github.com/speakops/sipedge/sipedge/testcall"
	"github.com/speakops/sipedge/sipedge/testline"
)

// maxTalks bounds the calls at once; more are refused with 503.
const maxTalks = 256

// The tunes, so that an ear knows who answered.
var (
	legacyTune   = []sound.Note{{Hertz: 220, Lasting: 600 * time.Millisecond}, {Lasting: 400 * time.Millisecond}}
	speakopsTune = []sound.Note{{Hertz: 523.25, Lasting: 200 * time.Millisecond}, {Hertz: 659.25, Lasting: 200 * time.Millisecond},
		{Hertz: 783.99, Lasting: 400 * time.Millisecond}, {Lasting: 700 * time.Millisecond}}
)

// Gateway is a user agent that takes calls: it rings, answers and plays a tune,
// or is as unkind as its Manner for the number says.
type Gateway struct {
	name   string
	tune   []sound.Note
	manner func(gateway, dialled string) Manner

	addr    netip.AddrPort
	udp     *net.UDPConn
	tcp     *net.TCPListener
	ua      *sipgo.UserAgent
	client  *sipgo.Client
	serving sync.WaitGroup

	leaving context.Context // ends when calls shall end
	leave   context.CancelFunc
	open    context.Context // ends with the gateway
	shut    context.CancelFunc

	mu    sync.Mutex
	talks map[string]*talk // that are ringing or up, by our tag
	busy  sync.WaitGroup   // handlers, and what they have started

	closing sync.Once
}

// OpenGateway listens on one port of ip, UDP and TCP. The name says whose
// gateway it is; manner, how it treats what was dialled.
func OpenGateway(name string, ip netip.Addr, manner func(gateway, dialled string) Manner) (*Gateway, error) {
	testcall.Quieten()
	g := &Gateway{name: name, tune: speakopsTune, manner: manner, talks: map[string]*talk{}}
	if name != SpeakOpsA {
		g.tune = legacyTune
	}
	var err error
	if g.udp, g.tcp, err = bothOn(ip); err != nil {
		return nil, fmt.Errorf("demo gateway %s: %w", name, err)
	}
	g.addr = g.udp.LocalAddr().(*net.UDPAddr).AddrPort()
	if g.ua, err = sipgo.NewUA(sipgo.WithUserAgent(name)); err != nil {
		return nil, err
	}
	server, err := sipgo.NewServer(g.ua)
	if err != nil {
		return nil, err
	}
	if g.client, err = sipgo.NewClient(g.ua, sipgo.WithClientAddr(g.addr.String())); err != nil {
		return nil, err
	}
	g.open, g.shut = context.WithCancel(context.Background())
	g.leaving, g.leave = context.WithCancel(g.open)
	g.handle(server)
	g.serving.Go(func() { _ = server.ServeUDP(g.udp) }) // ends when Close closes the sockets
	g.serving.Go(func() { _ = server.ServeTCP(g.tcp) })
	return g, nil
}

// bothOn finds a port of ip that is free for UDP and TCP.
func bothOn(ip netip.Addr) (udp *net.UDPConn, tcp *net.TCPListener, err error) {
	for range 20 {
		if tcp, err = net.ListenTCP("tcp", net.TCPAddrFromAddrPort(netip.AddrPortFrom(ip, 0))); err != nil {
			return nil, nil, err
		}
		at := tcp.Addr().(*net.TCPAddr).AddrPort()
		if udp, err = net.ListenUDP("udp", net.UDPAddrFromAddrPort(at)); err == nil {
			return udp, tcp, nil
		}
		tcp.Close()
	}
	return nil, nil, err
}

// FreePort is a port of ip that nobody listens on now, neither UDP nor TCP. It is
// taken from below the range of outgoing connections, so that none of those can
// slip in before it is listened on.
func FreePort(ip netip.Addr) (at netip.AddrPort, err error) {
	const first, ports, tries = 20000, 12000, 64
	for range tries {
		at = netip.AddrPortFrom(ip, uint16(first+rand.IntN(ports)))
		var udp, tcp io.Closer
		if udp, err = net.ListenUDP("udp", net.UDPAddrFromAddrPort(at)); err != nil {
			continue
		}
		tcp, err = net.ListenTCP("tcp", net.TCPAddrFromAddrPort(at))
		udp.Close()
		if err == nil {
			tcp.Close()
			return at, nil
		}
	}
	return at, err
}

// Name is the gateway's, and Addr where it listens.
func (g *Gateway) Name() string { return g.name }

// Addr is where the gateway listens, UDP and TCP.
func (g *Gateway) Addr() netip.AddrPort { return g.addr }

// HangUp ends every call, with BYE or a refusal, and takes no new ones. It
// waits until that is done, at most 2 seconds or until ctx ends.
func (g *Gateway) HangUp(ctx context.Context) {
	g.leave()
	ctx, stop := context.WithTimeout(ctx, 2*time.Second)
	defer stop()
	g.mu.Lock()
	talks := slices.Collect(maps.Values(g.talks))
	g.mu.Unlock()
	for _, t := range talks {
		t.step(testline.Event{Kind: testline.Drain})
	}
	for _, t := range talks {
		select {
		case <-t.up.Done():
		case <-ctx.Done():
		}
	}
}

// Close frees the sockets and waits for everything that was started.
func (g *Gateway) Close() { g.closing.Do(g.close) }

func (g *Gateway) close() {
	g.mu.Lock()
	g.shut()
	for _, t := range g.talks {
		t.end()
	}
	g.mu.Unlock()
	g.ua.Close()
	g.udp.Close()
	g.tcp.Close()
	g.serving.Wait()
	g.ua.Close() // once more, for connections taken in between
	g.busy.Wait()
}

// enter counts a handler in; false when the gateway is closed.
func (g *Gateway) enter() bool {
	g.mu.Lock()
	defer g.mu.Unlock()
	if g.open.Err() != nil {
		return false
	}
	g.busy.Add(1)
	return true
}

// start runs what belongs to a call, unless the gateway is closed.
func (g *Gateway) start(f func()) {
	if g.enter() {
		go func() {
			defer g.busy.Done()
			f()
		}()
	}
}

func (g *Gateway) handle(s *sipgo.Server) {
	on := func(f sipgo.RequestHandler) sipgo.RequestHandler {
		return func(req *sip.Request, tx sip.ServerTransaction) {
			if g.enter() {
				defer g.busy.Done()
				f(req, tx)
			}
		}
	}
	if g.name == Carrier {
		s.OnInvite(on(g.asCarrier(g.invite)))
	} else {
		s.OnInvite(on(g.invite))
	}
	for _, method := range []sip.RequestMethod{sip.ACK, sip.BYE, sip.PRACK, sip.UPDATE, sip.INFO, sip.OPTIONS} {
		s.OnRequest(method, on(g.inside))
	}
	s.OnCancel(on(g.inside)) // sipgo answers those that match
	s.OnNoRoute(on(func(req *sip.Request, tx sip.ServerTransaction) { g.respond(req, tx, 405, "Method Not Allowed") }))
}

// respond answers a request that belongs to no call.
func (g *Gateway) respond(req *sip.Request, tx sip.ServerTransaction, code int, reason string) {
	g.send(tx, sip.NewResponseFromRequest(req, code, reason, nil), req.Source())
}

// send sends a response with the headers by which a gateway is known.
func (g *Gateway) send(tx sip.ServerTransaction, res *sip.Response, to string) {
	res.SetDestination(to) // not where a Via claims to be
	if res.StatusCode > 100 {
		res.RemoveHeader("Server")
		res.AppendHeader(sip.NewHeader("X-Gateway", g.name))
		res.AppendHeader(sip.NewHeader("Server", "sipedge-dev-"+g.name))
	}
	_ = tx.Respond(res) // whoever asked has gone, or asks again
}
