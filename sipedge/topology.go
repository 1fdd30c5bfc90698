package sipedge

import (
	"net/netip"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"github.com/gaissmai/bart"
	"github.com/speakops/sipedge/configs"
	"github.com/speakops/sipedge/ratelimit"
	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/routing/e164"
	"github.com/speakops/sipedge/sipedge/call"
	"github.com/speakops/sipedge/sipedge/challenge"
	"github.com/speakops/sipedge/sipedge/gateway"
	"github.com/speakops/sipedge/sipedge/internal/egress"
	"github.com/speakops/sipedge/sipedge/internal/rewrite"
	"github.com/speakops/sipedge/sipedge/message"
	"github.com/speakops/sipedge/sipedge/message/token"
	"github.com/speakops/sipedge/sipedge/observe"
	"github.com/speakops/sipedge/sipedge/observe/ladder"
	"github.com/speakops/sipedge/sipedge/profile"
	"github.com/speakops/sipedge/sipedge/testline"
	"github.com/speakops/sipedge/sipedge/transport"
)

// topology is one configuration, compiled: everything a step may ask about trunks,
// routes and listeners. It is immutable; a reload makes a new one and swaps the
// pointer, while calls keep what they pinned.
type topology struct {
	config       *configs.Edge
	edgeHash     uint32
	listeners    []listener
	border       rewrite.Border
	trunks       []*trunk
	trunkByHash  map[uint32]*trunk
	sources      *bart.Table[[]*claim]
	listed       *bart.Table[[]*claim] // sources without the addresses of names
	namedSources []namedSource
	resolved     sourceAddrs
	byName       []*claim // trunks known by certificate
	// byCertificate says that a certificate makes a difference for some trunk.
	byCertificate bool
	hasNAT        bool // some trunk has nat: true
	routes        map[routing.RouteID]*route
	routeByHash   map[uint32]*route
	gateways      []*gatewayPeer
	lines         *route // that serves test lines called by name, nil for none
	set           *gateway.Set
	generic       *profile.Profile
	upstreamTLS   *transport.TLSTarget
	local         []netip.Addr           // of this machine
	former        *bart.Table[time.Time] // sources of trunks lately removed: in-dialog traffic only

	gatewayByHash       map[uint32]*gatewayPeer // by egress.Gateway.ID; also the templates for URI destinations
	destinationNetworks []netip.Prefix          // see mayBeDestination

	maxDuration time.Duration
	setup       time.Duration
	maxInflight int
	maxHeld     int
	blocked     configs.Callers // whose calls are refused
	reinvite    call.Rules
	routing     routing.World
}

// trunk is who may send us calls.
type trunk struct {
	rewrite.Trunk
	id          routing.TrunkID
	hash        uint32
	limits      *ratelimit.Limiter
	anchor      bool // its media runs through this edge, unless the route says otherwise
	nat         bool
	asymmetric  bool // RTP goes to the address in its SDP, not to the source of its RTP
	identity    bool
	override    bool
	psap        bool
	diagnostics bool
	trace       bool
	sources     []netip.Prefix
	resolved    atomic.Pointer[[]netip.Addr] // of its sources by name; nil without any
	stats       *observe.Trunk
	subject     string               // the name its certificate proves, "" when it needs none
	tls         *transport.TLSTarget // whom we expect behind a connection of ours, nil when nobody is named
	realm       string
	user        *challenge.User // nil: it needs no password
	anywhere    bool            // one of its sources is wide
	actor       ladder.Actor
}

// claim is one way a trunk may be recognised.
type claim struct {
	trunk    *trunk
	port     uint16 // 0: any
	listener int    // -1: any
	subject  string // "": none needed
	streams  bool   // only over connections: the source is wide
}

// route is a route with what carrying a call over it takes.
type route struct {
	routing.Route
	hash     uint32
	rules    call.Rules
	rescues  *ratelimit.Bucket // of calls it lets go to the other side; nil: none
	reaping  call.Rules        // the same, for trunks whose profile has late answers ended
	listener int               // -1: by protocol
	media    string            // anchor, direct, or "" as the trunk says
	gateways []*gatewayPeer
	line     *gatewayPeer  // of a route that answers itself, nil for gateways
	lineIs   testline.Line // what answers numbers that lead there

	destinationPeer *gatewayPeer // the template for SIP URI destinations; nil if none is allowed
	destinationTLS  *tlsByHost
}

// gatewayPeer is one gateway as calls see it.
type gatewayPeer struct {
	index   int
	id      routing.GatewayID
	route   *route
	uri     []byte // host:port;params for the Request-URI
	host    string // of its URI, in lower case; "" for an address
	format  e164.Format
	add     []byte
	secret  bool // there is one in add
	trace   bool
	trusted bool                          // with the numbers of callers who withhold theirs
	strip   map[manner]*message.HeaderSet // only where the gateway strips headers of its own
	stats   *observe.Gateway
	actor   ladder.Actor

	egress   egress.Gateway
	stripped *message.HeaderSet // egress.headers_strip

	srtp       string // egress.srtp: passthrough (or ""), required, never
	asymmetric bool   // RTP goes to the address in its SDP, not to the source of its RTP
}

// manner is what of a trunk decides which headers of its requests pass: thousands
// of trunks have a few.
type manner struct {
	profile  *profile.Profile
	identity bool
}

// written is how messages of a trunk are written, nil for no trunk.
func (t *trunk) written() *rewrite.Trunk {
	if t == nil {
		return nil
	}
	return &t.Trunk
}

func (t *trunk) manner() manner { return manner{t.Profile, t.identity} }

// standing says what a source is to this configuration.
func (top *topology) standing(f transport.Flow, names []string) transport.Standing {
	if top.trunkOf(f, names) != nil {
		return transport.Trunk
	}
	addr := f.Peer.Addr()
	if top.set.Owns(addr) || top.mayBeDestination(addr) {
		return transport.Gateway
	}
	if _, ok := top.formerSource(addr); ok {
		return transport.Gateway
	}
	return transport.Stranger
}

// trunkOf is the trunk a flow belongs to, nil for none: the most specific
// source, and among equals the one that names listener, port or certificate.
func (top *topology) trunkOf(f transport.Flow, names []string) *trunk {
	best, _ := top.bestClaim(f, names)
	return best
}

// trunkNear is a trunk that a flow might be of, whatever it still has to prove.
func (top *topology) trunkNear(f transport.Flow) *trunk {
	claims, _ := top.sources.Lookup(f.Peer.Addr())
	for _, c := range claims {
		if c.listener < 0 || c.listener == int(f.Listener) {
			return c.trunk
		}
	}
	return nil
}

// trunksAt are the trunks that describe a flow as well as trunkOf's: those that
// only a password tells apart.
func (top *topology) trunksAt(f transport.Flow, names []string) (list []*trunk) {
	_, score := top.bestClaim(f, names)
	claims, _ := top.sources.Lookup(f.Peer.Addr())
	for _, c := range claims {
		if score >= 0 && c.fits(f, names) == score {
			list = append(list, c.trunk)
		}
	}
	return list
}

// trunkInDialog returns the trunk of a flow inside a dialog, where no password is checked. Among
// trunks that share the source it prefers the dialog's, which may be nil, and then one with hide.
func (top *topology) trunkInDialog(f transport.Flow, names []string, known *trunk) *trunk {
	all := top.trunksAt(f, names)
	if slices.Contains(all, known) {
		return known
	}
	if i := slices.IndexFunc(all, func(t *trunk) bool { return t.Hide }); i >= 0 {
		return all[i]
	}
	return top.trunkOf(f, names)
}

func (top *topology) bestClaim(f transport.Flow, names []string) (*trunk, int) {
	var best *trunk
	score := -1
	if claims, ok := top.sources.Lookup(f.Peer.Addr()); ok {
		for _, c := range claims {
			if n := c.fits(f, names); n > score {
				best, score = c.trunk, n
			}
		}
	}
	if best == nil && len(names) > 0 {
		for _, c := range top.byName {
			if n := c.fits(f, names); n > score {
				best, score = c.trunk, n
			}
		}
	}
	return best, score
}

// fits scores how closely a claim describes a flow, -1 when it does not.
func (c *claim) fits(f transport.Flow, names []string) int {
	score := 0
	if c.streams && f.Proto == transport.UDP {
		return -1
	}
	if c.listener >= 0 {
		if int(f.Listener) != c.listener {
			return -1
		}
		score += 4
	}
	if c.port != 0 {
		if f.Peer.Port() != c.port {
			return -1
		}
		score += 2
	}
	if c.subject != "" {
		for _, n := range names {
			if strings.EqualFold(n, c.subject) {
				return score + 8
			}
		}
		return -1
	}
	return score
}

func (top *topology) profileOf(t *trunk) *profile.Profile {
	if t == nil {
		return top.generic
	}
	return t.Profile
}

func (top *topology) trunkNamed(id routing.TrunkID) *trunk {
	return top.trunkByHash[token.ID(string(id))]
}

func netipPort(a netip.AddrPort, port uint16) netip.AddrPort {
	return netip.AddrPortFrom(a.Addr(), port)
}
