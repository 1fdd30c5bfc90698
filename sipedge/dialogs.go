package sipedge

import (
	"bytes"
	"hash/maphash"
	"slices"
	"time"

	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/routing/e164"
	"github.com/speakops/sipedge/sipedge/call"
	"github.com/speakops/sipedge/sipedge/internal/egress"
	"github.com/speakops/sipedge/sipedge/internal/rewrite"
	"github.com/speakops/sipedge/sipedge/message"
	"github.com/speakops/sipedge/sipedge/message/token"
	"github.com/speakops/sipedge/sipedge/records"
	"github.com/speakops/sipedge/sipedge/transport"
)

// dialog is what is remembered of an answered call beside its route tokens: for
// its CDR, its places in limits, and a BYE when it must end. It routes nothing.
type dialog struct {
	txHead // its deadline is the longest a call may last
	id     callID
	sipKey uint64 // see dialogKey
	record []byte // a records.Dialog, encoded
	cseq   [2]uint32
	trunk  *trunk
	places places
	until  call.Instant // the longest it may last
	session
	live       liveness
	tag        []byte // the callee's: a fork of the same INVITE has another
	taken      bool   // over from the journal
	toTestLine bool   // the other end was this edge itself, in its last run
	media      *anchor
	auth       *egress.Authenticator // of the initial INVITE, whose ACK repeats its credentials
	flows      [2]transport.Flow     // of the caller and the callee, whose connections stay up for it
}

// dialogTable is a shard's dialogs.
type dialogTable struct {
	shard *shard
	up    map[callID]*dialog
	bySIP map[uint64]*dialog // by dialog.sipKey
	ended endings

	// Buffers of establish; on its stack they would escape to the heap.
	draft   records.Dialog
	encoded []byte
}

// maxDialogs bounds the dialogs one edge remembers, as the journal does.
const maxDialogs = 200_000

const (
	byCaller = iota // index into dialog.cseq: whose requests
	byCallee
)

// establish makes the dialog of a call that got its first 2xx, and moves the
// call's places in limits over to it.
func (ds *dialogTable) establish(inv *invite, l *leg, m *message.Message, now call.Instant) {
	s := ds.shard
	inv.code, inv.answered, inv.ended = m.Status, s.edge.wall(now), s.edge.wall(now)
	inv.useRoute(l.gateway.route)
	inv.gateway, inv.crossed = l.gateway.id, inv.route.Authority != inv.decision.Authority
	inv.listAttempts(now)
	if inv.inflight {
		inv.inflight = false
		s.edge.metrics.InFlight.Add(-1)
	}
	r := &ds.draft
	*r = inv.dialogRecord()
	addEnds(r, inv, l, m)
	if inv.media != nil {
		inv.media.session.Up()
		r.Media = inv.media.session.Append(nil)
	}
	media := inv.media
	if l.flow.Proto == transport.Inside {
		media = s.testlines.media(inv.id)
	}
	d := &dialog{media: media, id: inv.id, trunk: inv.trunk, places: inv.places, tag: bytes.Clone(m.ToTag), flows: [2]transport.Flow{inv.flow, l.flow}}
	d.cseq[byCaller], d.sipKey = m.CSeq, ds.dialogKey(m.CallID, m.FromTag, m.ToTag)
	inv.places, inv.media = places{}, nil
	d.session.insert = inv.trunk.SessionTimer
	d.auth = l.auth
	d.live = liveness{deadline: now + livenessTimeout, party: byCaller, packets: d.packets()} // until the ACK
	ds.remember(d, now+call.Instant(inv.topology.maxDuration))
	ds.refreshed(d, l.sent, m, now)
	var err error
	if ds.encoded, err = r.Append(ds.encoded[:0]); err != nil {
		s.edge.log.Warn("cannot record dialog", "call", inv.id.String(), "error", err)
	}
	d.record = bytes.Clone(ds.encoded)
	if err := s.edge.keeper.Answered(r); err != nil {
		s.edge.alerts.meter.unjournaled.Add(1)
	}
	s.reporter.answered(&inv.report, inv.trunk, l)
}

// hold keeps the connections of a dialog up. Dialogs of the last run are taken over
// before there are sockets, and hold theirs when these are open.
func (d *dialog) hold(layer *transport.Layer) {
	if layer == nil {
		return
	}
	for _, f := range d.flows {
		layer.Hold(f)
	}
}

// remember keeps a dialog until it ends, at the latest at the given instant.
func (ds *dialogTable) remember(d *dialog, until call.Instant) {
	d.shard, d.forCall, d.pos, d.due = ds.shard, d.id, -1, call.Never
	ds.up[d.id], ds.bySIP[d.sipKey] = d, d
	d.hold(ds.shard.edge.layer)
	ds.shard.edge.metrics.Dialogs.Add(1)
	d.until, d.session.until = until, call.Never
	ds.arm(d)
}

// addEnds adds to the record of a dialog what a BYE of ours to either end takes, and the
// places in limits that the call holds.
func addEnds(r *records.Dialog, inv *invite, l *leg, m *message.Message) {
	top, o := inv.topology, inv.request
	r.From, r.To, r.Expires = m.Value(message.KFrom), m.Value(message.KTo), inv.answered.Add(top.maxDuration)
	r.Caller = records.End{
		Tag: m.FromTag, Contact: contactURI(o), CSeq: m.CSeq, Routes: joinValues(o, message.KRecordRoute, false),
		Flow: records.Flow{Proto: uint8(inv.flow.Proto), Listener: top.listeners[inv.flow.Listener].name, Peer: inv.source},
	}
	r.Callee = records.End{
		Tag: m.ToTag, Contact: contactURI(m), Routes: bytes.Join(top.border.CalleeRoutes(m), []byte(", ")),
		Flow: records.Flow{Proto: uint8(l.flow.Proto), Listener: top.listeners[l.flow.Listener].name, Peer: l.flow.Peer},
	}
	if l.callee.byName { // the name may lead elsewhere later
		r.Callee.Flow.Peer, r.Callee.Flow.Proto = l.callee.addr, uint8(l.callee.proto)
	}
	r.Held = inv.places.held
	if egress.IsTranslated(&m.Via) {
		if d, ok := egress.FromRecordRoute(&top.border, m); ok {
			r.Egress = d.Append(nil)
		}
	}
}

func contactURI(m *message.Message) []byte {
	na, err := message.ParseNameAddr(m.Value(message.KContact))
	if err != nil {
		return nil
	}
	return na.URI
}

func joinValues(m *message.Message, k message.Kind, reverse bool) []byte {
	if !m.Has(k) {
		return nil
	}
	values := slices.Collect(m.Values(k))
	if reverse {
		slices.Reverse(values)
	}
	return bytes.Join(values, []byte(", "))
}

// bye ends the dialog that a BYE belongs to. On another edge than the one that
// answered there is no record, and the token alone vouches for the CDR.
func (ds *dialogTable) bye(p *dialogRequest, m *message.Message, now call.Instant) {
	side := records.ByCaller
	if p.Token.Direction == token.ToCaller {
		side = records.ByCallee
	}
	if d := ds.up[p.Token.Call]; d != nil {
		if d.owns(p.Token.Direction, m) {
			ds.end(d, side, now)
		}
		return
	}
	if ds.shard.edge.began(&p.Token) || ds.ended.lately(p.Token.Call, now) { // it has its CDR, or its INVITE will write one
		return
	}
	r := ds.shard.edge.topology.Load().reportByToken(p, m)
	r.media, r.hungUpBy, r.ended = ds.shard.media.endAlone(p.Token.Call).told(), side, ds.shard.edge.wall(now)
	ds.ended.note(p.Token.Call, now)
	if p.Token.Answered != 0 || p.Token.Direction == token.ToCaller {
		ds.shard.reporter.recordCDR(&r)
	}
}

// owns says whether a request that goes in a direction, or the response to it,
// belongs to the dialog that was answered first: a caller that hangs up a second
// fork goes on talking in this one.
func (d *dialog) owns(to token.Direction, m *message.Message) bool {
	tag := m.ToTag
	if to == token.ToCaller {
		tag = m.FromTag
	}
	return len(d.tag) == 0 || bytes.Equal(d.tag, tag)
}

// end gives back what the dialog held and writes its CDR.
func (ds *dialogTable) end(d *dialog, side records.Side, now call.Instant) {
	ds.endWithCause(d, side, causeNormal, now)
}

func (ds *dialogTable) endWithCause(d *dialog, side records.Side, cause int, now call.Instant) {
	ds.shard.txs.drop(d)
	ds.ended.note(d.id, now)
	ds.shard.edge.keeper.Ended(d.id)
	media := d.media.told()
	if tape := ds.shard.ladder.tape; tape != nil {
		noteMedia(tape, d.id, time.Duration(now), media)
		tape.Over(d.id, time.Duration(now), string(side))
	}
	var r records.Dialog
	if r.Decode(d.record) == nil {
		over := reportOf(&r)
		over.media, over.readopted, over.hungUpBy, over.cause, over.ended = media, d.taken, side, cause, ds.shard.edge.wall(now)
		ds.shard.reporter.recordCDR(&over)
	}
}

// reportByToken is the report of a call that another edge answered: all that the
// route token knows of it. The other edge may give the call up later and write a CDR
// as well; readers know this one by its mark.
func (top *topology) reportByToken(p *dialogRequest, m *message.Message) report {
	t := &p.Token
	r := report{
		id: t.Call, sipCallID: m.CallID, asked: routing.Call{To: e164.Number(t.Number)}, code: 200, cause: 16, word: resultAnswered, byToken: true,
		decision: routing.Decision{Authority: routing.RoutingAuthority(t.Authority), Revision: t.Revision, Because: exceptionOf(t)},
	}
	if t.Answered != 0 {
		r.answered = time.Unix(int64(t.Answered), 0)
	}
	if p.trunk != nil {
		r.trunkID = p.trunk.id
	}
	if route := top.routeByHash[t.Route]; route != nil {
		r.routeID = route.ID
	}
	return r
}

// expire implements transaction: a call that lasts longer than any may is hung
// up, and so is one whose ends have stopped to say that it lives.
func (d *dialog) expire(now call.Instant) {
	why := overDuration
	switch {
	case now < min(d.until, d.session.until):
		d.shard.dialogs.checkLiveness(d, now)
		return
	case d.toTestLine:
		why = overRestart
	case now < d.until:
		why = overSession
	}
	d.shard.dialogs.hangUp(d, why, now)
	d.shard.dialogs.end(d, records.ByEdge, now)
}

// broken implements transaction.
func (d *dialog) broken(transport.Flow, error, call.Instant) {}

// gone implements transaction.
func (d *dialog) gone() {
	s := d.shard
	delete(s.dialogs.up, d.id)
	delete(s.dialogs.bySIP, d.sipKey)
	for _, f := range d.flows {
		s.edge.layer.Release(f)
	}
	s.media.close(d.media)
	s.edge.metrics.Dialogs.Add(-1)
	d.places.leave(s.edge, d.trunk)
}

// noteRequest records a request in a dialog: its sender is alive, and a BYE of ours needs a higher CSeq.
func (ds *dialogTable) noteRequest(p *dialogRequest, m *message.Message) {
	d, side := p.dialog, sender(p.Token.Direction)
	if d == nil {
		return
	}
	if m.Method != message.PRACK { // which may cross the 2xx
		d.live.confirm(side)
	}
	d.cseq[side] = max(d.cseq[side], m.CSeq)
}

// noteTarget follows a target refresh (RFC 3261 section 12.2): the Contact of a
// re-INVITE and of its 2xx.
func (ds *dialogTable) noteTarget(inv *invite, m *message.Message) {
	d := ds.up[inv.id]
	if d == nil || !d.owns(inv.reinvite.token.Direction, m) {
		return
	}
	ds.noteResult(d, inv.reinvite.token.Direction, message.INVITE, m.Status, ds.shard.edge.now())
	ds.refreshed(d, inv.legs[0].sent, m, ds.shard.edge.now())
	ds.refreshTargets(d, inv.reinvite.token.Direction, contactURI(inv.request), contactURI(m))
}

// refreshTargets records the Contacts of a target refresh request and of its 2xx; nil is no change.
func (ds *dialogTable) refreshTargets(d *dialog, direction token.Direction, request, response []byte) {
	var r records.Dialog
	if r.Decode(d.record) != nil {
		return
	}
	before := nextURI(&r.Callee)
	from, to := &r.Caller, &r.Callee
	if direction == token.ToCaller {
		from, to = to, from
	}
	if request != nil {
		from.Contact = request
	}
	if response != nil {
		to.Contact = response
	}
	r.Caller.CSeq, r.Callee.CSeq = d.cseq[byCaller], d.cseq[byCallee]
	ds.keepRecord(d, &r)
	if !bytes.Equal(before, nextURI(&r.Callee)) {
		ds.followCallee(d)
	}
}

// followCallee locates the server that the called side has moved a dialog to.
func (ds *dialogTable) followCallee(d *dialog) {
	var r records.Dialog
	if d.dead || r.Decode(d.record) != nil {
		return
	}
	s, flow := ds.shard, &r.Callee.Flow
	to, missing := s.hops.locateServer(s.edge.topology.Load(), nextURI(&r.Callee), server{addr: flow.Peer, proto: transport.Proto(flow.Proto)}, nil)
	if missing != nil {
		s.names.wait(r.SIPCallID, missing, func(call.Instant) { ds.followCallee(d) })
	} else if to.byName {
		flow.Peer, flow.Proto = to.addr, uint8(to.proto)
		ds.keepRecord(d, &r)
	}
}

// begunBy is the way to the callee that a dialog began with, nil when this edge does not
// remember it.
func (ds *dialogTable) begunBy(id callID) *rewrite.RouteSet {
	r, ok := ds.record(id)
	if !ok || r.Cut {
		return nil
	}
	return &rewrite.RouteSet{Values: slices.Collect(message.SplitValues(r.Callee.Routes)), Sips: rewrite.IsSips(r.Caller.Contact)}
}

// endings remembers calls that ended lately, so that a BYE of the other side
// that crosses on the wire does not make a second CDR.
type endings struct{ ttlMap[callID, struct{}] }

const (
	endingMemory = 64 * time.Second
	maxEndings   = 1 << 16
)

func newEndings(seed maphash.Seed) endings {
	return endings{newTTLMap[callID, struct{}](maxEndings, func(id callID) uint64 { return maphash.Comparable(seed, id) })}
}

func (e *endings) note(id callID, now call.Instant) {
	e.sweep(now)
	e.ttlMap.put(id, struct{}{}, now+call.Instant(endingMemory))
}

// lately says whether a call has ended not long ago.
func (e *endings) lately(id callID, now call.Instant) bool {
	_, until, ok := e.get(id)
	return ok && until > now
}

// record returns what is remembered of a dialog at this edge.
func (ds *dialogTable) record(id callID) (r records.Dialog, ok bool) {
	d := ds.up[id]
	return r, d != nil && r.Decode(d.record) == nil
}
