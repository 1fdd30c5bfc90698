package sipedge

import (
	"errors"
	"log/slog"
	"time"

	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/sipedge/call"
	"github.com/speakops/sipedge/sipedge/media"
	"github.com/speakops/sipedge/sipedge/media/quality"
	"github.com/speakops/sipedge/sipedge/message/token"
	"github.com/speakops/sipedge/sipedge/observe"
	"github.com/speakops/sipedge/sipedge/profile"
	"github.com/speakops/sipedge/sipedge/records"
	"github.com/speakops/sipedge/sipedge/transport"
)

// Reasons of a refusal for the sake of media.
const (
	becauseMediaPorts routing.Because = "media_ports" // there are none left
	becauseSDP        routing.Because = "sdp_refused" // cannot be read, or asks for what the policy forbids
)

// notAcceptable answers an offer that cannot be carried: only who made it can
// mend it (section 13.3.1.3). Q.850 88 is an incompatible destination.
var notAcceptable = profile.Answer{Code: 488, Reason: "Not Acceptable Here", Cause: 88}

// refuseCall ends a call whose media cannot be carried.
func (as *anchors) refuseCall(inv *invite, err error) {
	as.faulty(inv.media, quality.Caller, err)
	inv.mediaWhy = err.Error()
	if lackOfPorts(err) {
		inv.outcome, inv.refused = profile.RetryElsewhere, becauseMediaPorts
		return
	}
	inv.outcome, inv.refused, inv.badSDP = profile.Blocked, becauseSDP, true
}

// final is what the trunk is told about an outcome of ours.
func (inv *invite) final() profile.Answer {
	if inv.badSDP {
		return notAcceptable
	}
	return inv.trunk.Profile.Final(inv.outcome)
}

// lackOfPorts says whether media failed for want of ports or sockets; every
// other reason lies in the SDP.
func lackOfPorts(err error) bool {
	return !media.IsRefusal(err)
}

// noMedia answers a request inside a dialog whose offer cannot be carried.
func (s *shard) noMedia(err error) (code int, reason string) {
	if lackOfPorts(err) {
		return 500, "No Media Ports"
	}
	return notAcceptable.Code, notAcceptable.Reason
}

// faulty reports media that cannot be carried, in the ladder of the call too.
func (as *anchors) faulty(a *anchor, from quality.End, err error) {
	as.shard.ladder.note("SDP from the ", from.String(), " refused: ", err.Error())
	as.shard.edge.mediaRefused(a, from, err)
}

// mediaRefused says what was wrong with an end's SDP, or that ports ran out,
// which is an alarm: calls are lost to other edges.
func (e *Edge) mediaRefused(a *anchor, from quality.End, err error) {
	if errors.Is(err, media.ErrNoPorts) {
		used, resting, all := e.relay.Ports()
		e.lastNoPorts.Store(int64(e.now()))
		e.alerts.floods.Log(e.bgCtx, slog.LevelError, "media-ports", "out of media ports; refusing calls so that the carrier tries another edge",
			slog.Int("used", used), slog.Int("resting", resting), slog.Int("all", all), observe.Error(err))
		return
	}
	attrs := []slog.Attr{slog.String("from", from.String()), observe.Error(err)}
	if a != nil {
		attrs = append(attrs, slog.String(observe.KeyCall, a.id.String()), slog.String(observe.KeyTrunk, string(a.trunk.id)))
	}
	e.alerts.flood("sdp-"+from.String(), "SDP refused", attrs...)
}

// alone anchors a dialog of another edge.
func (as *anchors) alone(f transport.Flow, top *topology, p *dialogRequest) (*anchor, error) {
	caller, callee := f.Peer, p.next.addr
	if p.Token.Direction == token.ToCaller {
		caller, callee = callee, caller
	}
	e, g := as.shard.edge, top.mediaGateway(top.routeByHash[p.Token.Route], callee)
	a, err := as.open(p.Token.Call, p.trunk,
		e.callerSide(top, p.trunk, top.listenerByHash(p.Token.In), caller.Addr()), e.calleeSide(top, g, top.listenerByHash(p.Token.Out), callee.Addr()))
	if err != nil {
		return nil, err
	}
	a.alone, a.pos = true, -1
	as.shard.txs.timers.set(a, max(as.shard.edge.now(), call.Instant(time.Unix(int64(p.Token.Expires), 0).Sub(as.shard.edge.epoch))))
	return a, nil
}

// expire implements transaction: a dialog that stands alone is over by now,
// whatever was heard of it.
func (a *anchor) expire(call.Instant) { a.shard.txs.drop(a) }

// broken implements transaction.
func (a *anchor) broken(transport.Flow, error, call.Instant) {}

// gone implements transaction.
func (a *anchor) gone() { a.shard.media.close(a) }

// endAlone releases the media of a dialog of another edge.
func (as *anchors) endAlone(id callID) *anchor {
	a := as.calls[id]
	if a == nil || !a.alone {
		return nil
	}
	as.shard.txs.drop(a)
	return a
}

// mediaEvent takes what the relay has noticed; it comes on the relay's goroutine.
func (e *Edge) mediaEvent(ev media.Event) {
	a, ok := ev.Session.Owner.(*anchor)
	if !ok {
		return
	}
	s, now := a.shard, e.now()
	s.mu.Lock()
	defer s.finishStep(now)
	if a.session != ev.Session {
		return // over meanwhile
	}
	if ev.Kind == media.Outdated {
		s.media.keep(a)
		return
	}
	s.ladder.resume(a.id, now)
	attrs := []slog.Attr{slog.String(observe.KeyCall, a.id.String()), slog.String(observe.KeyTrunk, string(a.trunk.id))}
	switch ev.Kind {
	case media.OneWay:
		a.trunk.stats.OneWay(ev.Not.String())
		s.ladder.note("one-way audio: no audio from the ", ev.Not.String(), " for ", ev.For.String())
		e.log.LogAttrs(e.bgCtx, slog.LevelWarn, "one-way audio: no audio from the "+ev.Not.String(), append(attrs, slog.Duration("for", ev.For))...)
	case media.Heard:
		s.ladder.note("two-way audio restored: audio from the ", ev.Not.String(), " resumed after ", ev.For.String())
		e.log.LogAttrs(e.bgCtx, slog.LevelInfo, "two-way audio restored: audio from the "+ev.Not.String()+" resumed", append(attrs, slog.Duration("after", ev.For))...)
	case media.Idle:
		s.ladder.note("no media for ", ev.For.String())
		e.log.LogAttrs(e.bgCtx, slog.LevelWarn, "no media", append(attrs, slog.Duration("for", ev.For))...)
		s.media.idle(a, now)
	}
}

// idle ends the media of a call from which nothing comes any more, or the call.
func (as *anchors) idle(a *anchor, now call.Instant) {
	if as.shard.edge.topology.Load().config.Media.OnInactivity != "hangup" {
		if !a.line {
			a.rest()
		}
		return
	}
	d := as.shard.dialogs.up[a.id]
	if d == nil {
		as.shard.edge.log.Warn("call has no media and no dialog record; releasing it without BYE", "call", a.id.String())
		a.rest()
		return
	}
	as.shard.dialogs.hangUp(d, overSilence, now)
	as.shard.dialogs.end(d, records.ByEdge, now)
}

// keep writes down anew what a restarted edge needs to go on.
func (as *anchors) keep(a *anchor) {
	d := as.shard.dialogs.up[a.id]
	if d == nil || d.media != a {
		return
	}
	var r records.Dialog
	if r.Decode(d.record) != nil {
		return
	}
	r.Caller.CSeq, r.Callee.CSeq = d.cseq[byCaller], d.cseq[byCallee]
	as.shard.dialogs.keepRecord(d, &r)
}

// keepRecord replaces a dialog's record, with its media as it is now.
func (ds *dialogTable) keepRecord(d *dialog, r *records.Dialog) {
	r.Media = nil
	if d.media != nil && !d.media.line && d.media.session != nil {
		r.Media = d.media.session.Append(nil)
	}
	if b, err := r.Append(nil); err == nil {
		d.record = b
		if err := ds.shard.edge.keeper.Answered(r); err != nil {
			ds.shard.edge.alerts.meter.unjournaled.Add(1)
		}
	}
}

// streams are what a session's m-lines came to, as a CDR has it.
func streams(session *media.Session) []records.Stream { return streamsOf(session.Reports()) }

func streamsOf(reports []media.Report) (list []records.Stream) {
	for i := range reports {
		r := &reports[i]
		one := func(end quality.End) records.Heard {
			return records.Heard{Report: r.From[end], Missed: r.OneWay[end], For: r.Missed[end]}
		}
		list = append(list, records.Stream{
			Line: r.Line, Audio: r.Audio, Secure: r.Secure, Caller: one(quality.Caller), Callee: one(quality.Callee),
		})
	}
	return list
}

// told is everything the media of a call came to; it is counted once.
func (a *anchor) told() []records.Stream {
	if a == nil {
		return nil
	}
	list := append(a.past, streamsOf(a.reports)...)
	for i := range list {
		if s := &list[i]; s.Audio {
			a.trunk.stats.Heard(&s.Caller.Report)
			a.trunk.stats.Heard(&s.Callee.Report)
		}
	}
	return list
}
