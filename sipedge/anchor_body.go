package sipedge

import (
	"github.com/speakops/sipedge/sipedge/media"
	"github.com/speakops/sipedge/sipedge/media/quality"
	"github.com/speakops/sipedge/sipedge/media/sdp"
	"github.com/speakops/sipedge/sipedge/message"
	"github.com/speakops/sipedge/sipedge/message/token"
	"github.com/speakops/sipedge/sipedge/transport"
)

// A message's body as the other end gets it: the SDP in it is changed, and what
// stands around it in a multipart is not. nil means that nothing changes.

// editSDP changes the first SDP of a message, if there is any. Further ones in a multipart
// body are rewritten without taking part in offer and answer. a may be nil.
func (as *anchors) editSDP(a *anchor, from quality.End, m *message.Message, change func(body, dst []byte) ([]byte, error)) (body []byte, err error) {
	out, found := sdp.Replace(as.body[:0], m.Value(message.KContentType), m.Body, func(n int, description, dst []byte) []byte {
		if n == 0 {
			dst, err = change(description, dst)
		} else {
			dst, _ = as.rewrite(a, from, description, dst) // unreadable SDP is left out
		}
		return dst
	})
	if !found {
		return nil, nil
	}
	if tape := as.shard.ladder.tape; tape != nil && a != nil && a.bridgesSRTP() {
		tape.Guard(a.id) // the message may leave with keys that it did not arrive with
	}
	as.body = out
	return out, err
}

// bridgesSRTP reports whether the edge negotiates SRTP with each end of the call.
func (a *anchor) bridgesSRTP() bool {
	if a.session != nil {
		return a.session.Side(quality.Callee).SRTP != media.SRTPPassthrough
	}
	return a.callee.SRTP != media.SRTPPassthrough
}

// invited is the last INVITE of an end that brought an offer.
type invited struct {
	cseq  uint32
	known bool
}

// offer is a request or a response that may bring an offer of one end.
func (as *anchors) offer(a *anchor, from quality.End, m *message.Message, late bool) ([]byte, error) {
	return as.editSDP(a, from, m, func(body, dst []byte) ([]byte, error) {
		session, err := a.live()
		if err != nil {
			return dst, err
		}
		if m.Method == message.INVITE && !late {
			a.invited[from] = invited{m.CSeq, true}
		}
		return session.Offer(from, m.CSeq, late, body, dst)
	})
}

// plain is a message whose SDP nothing comes of. Without ports, or when it
// cannot be read, nothing of it is seen.
func (as *anchors) plain(a *anchor, from quality.End, m *message.Message) []byte {
	b, _ := as.editSDP(a, from, m, func(body, dst []byte) ([]byte, error) { return as.rewrite(a, from, body, dst) })
	return b
}

// rewrite appends SDP as the other end gets it, without changing the session. a may be nil.
func (as *anchors) rewrite(a *anchor, from quality.End, body, dst []byte) ([]byte, error) {
	if a != nil && a.session != nil {
		return a.session.Rewrite(from, body, dst)
	}
	var d sdp.Description
	if err := d.Read(body); err != nil {
		return dst, err
	}
	return d.Append(dst, &sdp.Edit{Addr: as.shard.edge.relay.Address(d.Addr()), Hide: true, StripKeys: a != nil && a.bridgesSRTP()}), nil
}

// answer is a response of one end. counts says that it is of the dialog that
// matters, up that the call is answered with it or was before.
func (as *anchors) answer(a *anchor, from quality.End, m *message.Message, counts, up bool) []byte {
	switch {
	case len(m.Body) == 0:
		return nil
	case a == nil || a.session == nil || !counts || m.Status >= 300:
		return as.plain(a, from, m)
	case !a.session.Offered(from.Other(), m.CSeq):
		if m.Method != message.INVITE || a.invited[from.Other()] == (invited{m.CSeq, true}) {
			// The answer was given before, and other offers have been made since.
			return as.plain(a, from, m)
		}
		b, err := as.offer(a, from, m, true)
		if err != nil {
			as.faulty(a, from, err)
			return as.plain(a, from, m)
		}
		return b
	}
	b, err := as.editSDP(a, from, m, func(body, dst []byte) ([]byte, error) {
		return a.session.Answer(from, m.Status >= 200, up && m.Status >= 200, body, dst)
	})
	if err != nil {
		as.faulty(a, from, err)
	}
	return b
}

// response is the body of a gateway's response to the INVITE that began a call.
func (as *anchors) response(inv *invite, m *message.Message) []byte {
	a := as.calls[inv.id]
	if a == nil {
		return as.hidden(inv.trunk, inv.legs[len(inv.legs)-1].flow, m)
	}
	if a.earlier != nil && m.Status/100 == 2 {
		a.resume(inv, m)
	}
	d := as.shard.dialogs.up[inv.id]
	return as.answer(a, quality.Callee, m, d == nil || d.owns(token.ToCallee, m), true)
}

// hidden is a response of the inside to a trunk that must see nothing of it,
// where no relay knows the call. from is the flow that it came by.
func (as *anchors) hidden(t *trunk, from transport.Flow, m *message.Message) []byte {
	if t == nil || !t.Hide || as.shard.edge.relay == nil || len(m.Body) == 0 || from.Proto == transport.Inside {
		return nil
	}
	return as.plain(nil, quality.Callee, m)
}

// inside prepares the body of a request inside a dialog. A dialog that was
// anchored on another edge is anchored here with its next offer. code is 0 when
// the request may pass.
func (as *anchors) inside(f transport.Flow, m *message.Message, top *topology, p *dialogRequest) (code int, reason string) {
	if as.shard.edge.relay == nil {
		return 0, ""
	}
	from := quality.Caller
	if p.Token.Direction == token.ToCaller {
		from = quality.Callee
	}
	a := as.calls[p.Token.Call]
	offers := m.Method == message.INVITE || m.Method == message.UPDATE && len(m.Body) > 0
	if a == nil && offers && anchored(p.trunk, top.routeByHash[p.Token.Route]) {
		var err error
		if a, err = as.alone(f, top, p); err != nil {
			return as.shard.noMedia(err)
		}
	}
	if p.media = a; a == nil || len(m.Body) == 0 {
		return 0, ""
	}
	d := as.shard.dialogs.up[p.Token.Call]
	if d != nil && !d.owns(p.Token.Direction, m) {
		p.Body = as.plain(a, from, m)
		return 0, ""
	}
	return as.insideBody(a, from, m, p)
}

func (as *anchors) insideBody(a *anchor, from quality.End, m *message.Message, p *dialogRequest) (code int, reason string) {
	var err error
	answers := m.Method == message.ACK || m.Method == message.PRACK
	switch {
	case answers && a.session != nil && a.session.Late(from.Other()):
		up := m.Method == message.ACK || a.alone || as.shard.dialogs.up[a.id] != nil
		p.Body, err = as.editSDP(a, from, m, func(body, dst []byte) ([]byte, error) {
			return a.session.Answer(from, m.Method == message.ACK, up, body, dst)
		})
		if err != nil {
			as.faulty(a, from, err)
		}
		as.keep(a)
	case m.Method == message.INVITE, m.Method == message.UPDATE, m.Method == message.PRACK:
		if p.Body, err = as.offer(a, from, m, false); err != nil {
			as.faulty(a, from, err)
			return as.shard.noMedia(err)
		}
	default:
		p.Body = as.plain(a, from, m)
	}
	return 0, ""
}

// back is a response to a request that went in a direction inside a dialog.
func (as *anchors) back(id callID, to token.Direction, t *trunk, f transport.Flow, m *message.Message) []byte {
	from := quality.Callee
	if to == token.ToCaller {
		from = quality.Caller
	}
	a, d := as.calls[id], as.shard.dialogs.up[id]
	if m.Status >= 300 {
		as.refused(id, to, m.CSeq)
	}
	if a == nil {
		if from == quality.Caller {
			return nil
		}
		return as.hidden(t, f, m)
	}
	body := as.answer(a, from, m, d == nil || d.owns(to, m), a.alone || d != nil)
	if m.Status/100 == 2 && body != nil && m.Method != message.INVITE {
		as.keep(a) // of an INVITE it is kept with the targets
	}
	return body
}

// refused says that the request which went in a direction was refused, and
// an offer in it with it.
func (as *anchors) refused(id callID, to token.Direction, cseq uint32) {
	a := as.calls[id]
	if a == nil || a.session == nil {
		return
	}
	offerer := quality.Caller
	if to == token.ToCaller {
		offerer = quality.Callee
	}
	a.session.Refused(offerer, cseq)
}
