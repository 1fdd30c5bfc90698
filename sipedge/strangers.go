package sipedge

import (
	"bytes"
	"context"
	"crypto/tls"
	"errors"
	"log/slog"
	"strings"
	"sync/atomic"
	"time"

	"github.com/speakops/sipedge/ratelimit"
	"github.com/speakops/sipedge/sipedge/message"
	"github.com/speakops/sipedge/sipedge/observe"
	"github.com/speakops/sipedge/sipedge/transport"
)

// strangers takes care of unknown sources, and of requests that have yet to prove whose
// they are.
type strangers struct {
	edge      *Edge
	offenders *ratelimit.Offenders
	answers   *ratelimit.Sources   // to requests that prove nothing
	lastKnock [knocks]atomic.Int64 // second in which each kind of stranger was logged last
}

// stranger counts and logs a packet, or with b nil a connection, from an unknown source. It is
// dropped without a reply.
func (st *strangers) stranger(f transport.Flow, b []byte) {
	scan, caller := scans(b), ""
	if scan {
		st.edge.alerts.meter.scans.Add(1)
	} else {
		caller = callerProfile(f.Peer.Addr(), b)
	}
	now := time.Now()
	st.offenders.NoteCaller(f.Peer.Addr(), scan, caller, now)
	st.knocked(f, scan, caller, now)
}

// knocks is how many kinds of unknown sources are logged apart, so that scanners do not keep a
// carrier's first call out of the log.
const knocks = 3

// knocked logs an unknown source, every 10 s at most for each kind: a carrier whose addresses
// are not configured gets no reply, and the operator must be able to see why.
func (st *strangers) knocked(f transport.Flow, scan bool, caller string, now time.Time) {
	const every = 10 // seconds
	kind := 0
	switch caller {
	case "":
	case unmarked:
		kind = 1
	default:
		kind = 2
	}
	last, at := st.lastKnock[kind].Load(), now.Unix()
	if at-last < every && at >= last || !st.lastKnock[kind].CompareAndSwap(last, at) {
		return
	}
	attrs := []slog.Attr{slog.String(observe.KeySource, f.Peer.String()), slog.String("transport", f.Proto.String()), slog.Bool("scanner", scan)}
	if caller != "" {
		// The log escapes double quotes, and the line is there to be copied.
		attrs = append(attrs, slog.String("if_yours_add_to_trunks", strings.ReplaceAll(st.edge.topology.Load().trunkLine(f.Peer.Addr(), caller), `"`, "'")))
	}
	st.edge.log.LogAttrs(context.Background(), slog.LevelWarn, "dropped traffic from an unknown source; see GET /v1/offenders", attrs...)
}

// handshake says whether an unknown address may begin another TLS handshake: it may have the
// certificate of a trunk, but handshakes are expensive.
func (st *strangers) handshake(f transport.Flow) bool {
	if st.edge.trunkComing(st.edge.topology.Load(), f, nil) != nil || st.answers.Take(f.Peer.Addr(), time.Now()) {
		return true
	}
	st.edge.alerts.flood("handshakes", "connection closed: too many TLS handshakes per second from an unknown source",
		slog.String(observe.KeySource, f.Peer.String()), slog.String("raise", "limits.per_source.cps, or add the address to the trunk's sources"))
	return false
}

// unproven is told of a TLS handshake that failed, and of a client's certificate that
// proves no trunk. Where a trunk is behind it, somebody waits for its calls: it is
// counted, logged and shown like a call that was refused. Of strangers only the
// certificates are logged, because a carrier's new one may be among them.
func (st *strangers) unproven(f transport.Flow, why error) {
	top := st.edge.topology.Load()
	t, text := top.trunkNear(f), why.Error()
	if doubt, ok := errors.AsType[*tls.CertificateVerificationError](why); ok {
		if t, text = top.doubted(f, doubt); t == nil && text != "" {
			st.edge.alerts.flood(refusedTLS, "client certificate does not identify a trunk", slog.String(observe.KeySource, f.Peer.String()), slog.String("detail", text))
		}
	}
	if t == nil {
		return
	}
	st.edge.alerts.meter.fault()
	t.stats.Refused(refusedTLS)
	st.edge.alerts.flood(string(t.id)+" "+refusedTLS, "request refused", slog.String(observe.KeyTrunk, string(t.id)),
		slog.String(observe.KeyReason, refusedTLS), slog.String(observe.KeySource, f.Peer.String()), slog.String("detail", text))
	if tape := st.edge.shards[0].ladder.tape; tape != nil { // any one: no call belongs to it
		showUnproven(tape, st.edge.newCallID(), t, f, st.edge.now(), text)
	}
}

// scanners are how the User-Agent of known scanning programs begins.
var scanners = [][]byte{
	[]byte("friendly-scanner"), []byte("sipvicious"), []byte("sipcli"), []byte("sundayddr"), []byte("vaxsip"), []byte("pplsip"),
	[]byte("sip-scan"), []byte("iwar"), []byte("sipsak"), []byte("sipptk"), []byte("smap"), []byte("sipscan"), []byte("cisco-sip-scan"),
}

// patterns are what their requests have in them.
var patterns = [][]byte{[]byte("sip:nm@nm"), []byte("sip:nm "), []byte(`"sipvicious"`)}

// lookAt is how much of a stranger's datagram is looked at.
const lookAt = 1024

// scans says whether a datagram is a scanner's, by its User-Agent or by patterns.
func scans(b []byte) bool {
	b = b[:min(len(b), lookAt)]
	for _, name := range [...]string{"\nUser-Agent:", "\nuser-agent:"} {
		if _, rest, found := bytes.Cut(b, []byte(name)); found {
			agent, _, _ := bytes.Cut(rest, []byte("\r"))
			if scannerNamed(bytes.TrimSpace(agent)) {
				return true
			}
			break
		}
	}
	for _, p := range patterns {
		if bytes.Contains(b, p) {
			return true
		}
	}
	return false
}

func scannerNamed(agent []byte) bool {
	for _, s := range scanners {
		if len(agent) >= len(s) && bytes.EqualFold(agent[:len(s)], s) {
			return true
		}
	}
	return false
}

// uninvited says whether an unauthenticated request from a wide source is a scanner's. It is
// dropped like one from an unknown source.
func (st *strangers) uninvited(f transport.Flow, m *message.Message, t *trunk) bool {
	if !t.anywhere || !scannerNamed(m.Value(message.KUserAgent)) && !scans(m.Raw) {
		return false
	}
	st.edge.alerts.meter.scans.Add(1)
	st.edge.alerts.meter.fault()
	t.stats.Refused(refusedScanner)
	st.offenders.Note(f.Peer.Addr(), true, time.Now())
	return true
}
