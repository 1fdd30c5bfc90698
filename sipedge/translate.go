package sipedge

import (
	"bytes"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/speakops/sipedge/configs"
	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/sipedge/internal/egress"
	"github.com/speakops/sipedge/sipedge/message"
	"github.com/speakops/sipedge/sipedge/message/token"
	"github.com/speakops/sipedge/sipedge/observe/ladder"
	"github.com/speakops/sipedge/sipedge/profile"
)

// This file connects package egress to the proxy: requests pass through it last, and
// responses first.

// translator holds a shard's buffers for package egress.
type translator struct {
	written  message.Message // a request that is about to be translated
	request  []byte
	restored message.Message // the response being handled, in the caller's terms
	response []byte
}

// compileEgress sets how the gateway g is addressed, and the header lines that it always gets.
func (top *compiler) compileEgress(h *gatewayPeer, g *configs.Gateway) {
	user, server := g.SplitURI()
	_, server, _ = strings.Cut(server, ":")
	e := &g.Egress
	h.stripped = message.NewHeaderSet(e.HeadersStrip...)
	if g.URI != configs.DestinationURI {
		h.uri = []byte(server)
	}
	h.egress = egress.Gateway{
		ID: token.ID(string(h.route.ID) + " " + g.ID), Server: server, User: egress.Template(user), Format: h.format,
		UserPhone: strings.Contains(strings.ToLower(g.URI), ";user=phone"), ToURI: egress.Template(e.ToURI), FromHost: e.FromHost,
		Diversion:   e.ForwardingHeader != "history_info" && e.ForwardingHeader != "none",
		HistoryInfo: e.ForwardingHeader == "history_info" || e.ForwardingHeader == "both",
	}
	if g.Auth != nil {
		h.egress.Credentials = &egress.Credentials{Username: g.Auth.Username, Password: g.Auth.Password.Reveal()}
	}
	for _, name := range slices.Sorted(maps.Keys(e.HeadersAdd)) {
		value := egress.Template(e.HeadersAdd[name])
		line := []byte(name + ": " + string(value) + "\r\n")
		h.secret = h.secret || hasSecret(line)
		if value.IsConstant() {
			h.add = append(h.add, line...)
		} else {
			h.egress.Headers = append(h.egress.Headers, egress.Header{Name: name, Value: value})
		}
	}
	top.gatewayByHash[h.egress.ID] = h
}

// rewriteOut replaces the request in s.out with what translate makes of it. It returns false
// if the edge's own headers have pushed the request past the parser's limits.
func (s *shard) rewriteOut(translate func(dst []byte, m *message.Message) []byte) bool {
	t := &s.translator
	if t.written.Parse(s.out) != nil {
		return false
	}
	t.request, s.out = s.out, translate(t.request[:0], &t.written)
	return true
}

// translateInvite adapts the INVITE in s.out to the leg's gateway and the record's
// destination. m is the INVITE as it was received. It returns false if that is impossible.
func (l *leg) translateInvite(m *message.Message) bool {
	inv, h := l.inv, l.gateway
	destination := inv.decision.Destinations.Of(h.route.Authority)
	if h.route.line != nil || destination == "" && h.egress.IsPlain() {
		return true
	}
	c := egress.Call{
		Plan: inv.trunk.Plan, Number: inv.asked.To, Customer: inv.known.customer, Sips: inv.sips,
		Destination: destination, RoutingNumber: h.route.Target == routing.RNPinned,
	}
	// The forwarding token contains the caller's number too.
	if secret := profile.SecretOf(m, false); !secret.Withheld() || l.marks()&flagTrusted != 0 {
		c.Caller = inv.asked.From
		if name := inv.trunk.Profile.ForwardingToken; name != "" {
			if header := m.Named(name); header != nil && !h.stripped.Has(header) {
				c.Token = header
			}
		}
	}
	l.auth = h.egress.Credentials.NewAuthenticator()
	return inv.shard.rewriteOut(func(dst []byte, written *message.Message) []byte {
		return h.egress.Invite(dst, &inv.topology.border, written, &c)
	})
}

// translateRequest adapts the in-dialog request in s.out to the other side, and returns what
// answers challenges to it. m is the request as it was received.
func (s *shard) translateRequest(m *message.Message, top *topology, p *dialogRequest) *egress.Authenticator {
	d, ok := egress.FromRoute(&top.border, m)
	if !ok {
		return nil
	}
	r := egress.Request{Received: m, FromGateway: p.Token.Direction == token.ToCaller}
	r.Invite = func(cseq uint32) *egress.Authenticator { return s.inviteAuthenticator(p.Token.Call, m, cseq, d.CSeq) }
	s.rewriteOut(func(dst []byte, written *message.Message) []byte { return d.Request(dst, &top.border, written, r) })
	if r.FromGateway {
		return nil
	}
	return s.prepareHop(top, &d, &p.next)
}

// translateOwn adapts the request in s.out, which the edge sends to the gateway of d in the
// caller's name.
func (s *shard) translateOwn(top *topology, d *egress.Dialog) {
	s.rewriteOut(func(dst []byte, written *message.Message) []byte {
		return d.Request(dst, &top.border, written, egress.Request{Received: written, Invite: func(uint32) *egress.Authenticator { return nil }})
	})
}

// prepareHop completes the next hop of a request to the gateway of d, and returns what
// answers challenges to the request.
func (s *shard) prepareHop(top *topology, d *egress.Dialog, next *nextHop) *egress.Authenticator {
	h := top.gatewayByHash[d.Gateway]
	if d.Host != "" {
		// Another edge may have set up the call, so this one may not know the address yet.
		s.edge.named.note(next.addr.Addr(), time.Now().Add(top.maxDuration))
		if h != nil && next.tls != nil {
			next.tls = h.route.destinationTLS.target(d.Host)
		}
	}
	if h == nil || !d.Authenticates {
		return nil
	}
	return h.egress.Credentials.NewAuthenticator()
}

// inviteAuthenticator finds the authentication state of the caller's INVITE with that CSeq,
// in the dialog of the request m. first is the CSeq of the initial INVITE.
func (s *shard) inviteAuthenticator(id callID, m *message.Message, cseq, first uint32) *egress.Authenticator {
	if d := s.dialogs.up[id]; d != nil && cseq == first {
		return d.auth
	}
	key := s.txs.key(&message.Message{CallID: m.CallID, FromTag: m.FromTag, CSeq: cseq, Method: message.INVITE})
	for tx := s.txs.servers[key]; tx != nil; tx = tx.head().next {
		if inv, ok := tx.(*invite); ok && inv.reinvite.on {
			return inv.legs[0].auth
		}
	}
	return nil
}

// restoreResponse returns a response to a translated request as if the request had not been
// translated, or nil if that is impossible. authenticates reports whether the edge itself
// answers challenges to the request.
func (s *shard) restoreResponse(m *message.Message) (restored *message.Message, authenticates bool) {
	t := &s.translator
	b, original, ok := egress.Response(t.response[:0], s.border(), m)
	if t.response = b; !ok || t.restored.Parse(b) != nil {
		return nil, false
	}
	return &t.restored, original.Authenticates
}

// ackTo returns the To of the ACK for a failure response to sent (RFC 3261 section 17.1.1.3).
func ackTo(sent, response *message.Message) []byte {
	to := sent.Value(message.KTo)
	switch {
	case !egress.IsTranslated(&sent.Via):
		return response.Value(message.KTo)
	case sent.ToTag != nil || response.ToTag == nil:
		return to
	}
	return bytes.Join([][]byte{to, response.ToTag}, []byte(";tag="))
}

// hasSecret reports whether ladders must redact a header line.
func hasSecret(line []byte) bool {
	shown := bytes.Clone(line)
	ladder.Redact(shown)
	return !bytes.Equal(shown, line)
}

// displayURI returns the gateway's URI for operators.
func (h *gatewayPeer) displayURI() string {
	if h.egress.User == "" {
		return "sip:" + h.egress.Server
	}
	return "sip:" + string(h.egress.User) + "@" + h.egress.Server
}
