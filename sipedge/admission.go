package sipedge

import (
	"context"
	"log/slog"
	"math/rand/v2"
	"net/netip"
	"time"

	"github.com/speakops/sipedge/ratelimit"
	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/routing/e164"
	"github.com/speakops/sipedge/sipedge/call"
	"github.com/speakops/sipedge/sipedge/message"
	"github.com/speakops/sipedge/sipedge/observe"
	"github.com/speakops/sipedge/sipedge/profile"
	"github.com/speakops/sipedge/sipedge/records"
	"github.com/speakops/sipedge/sipedge/transport"
)

// checkRoom says whether the edge or the trunk has no room for one more call. An
// emergency call-back is never refused for a limit (RFC 7090).
func (s *shard) checkRoom(t *trunk, psap bool, now call.Instant) (o profile.Outcome, because routing.Because, full bool) {
	e := s.edge
	if why := e.closed(); why != "" {
		return profile.Draining, routing.Because(why), true
	}
	if psap {
		t.limits.Adopt()
		return 0, "", false
	}
	if e.metrics.Dialogs.Value() >= maxDialogs {
		return profile.Overload, becauseDialogs, true
	}
	if v := t.limits.Admit(e.wall(now)); v != ratelimit.Admitted {
		return profile.TrunkLimit, routing.Because(v.String()), true
	}
	return 0, "", false
}

// shed says whether a new call is one too many for this edge. Nothing
// inside a dialog is ever asked. A peer that keeps away by itself when it is told
// to (RFC 7339) is left alone for as long as that helps.
func (e *Edge) shed(top *topology, f transport.Flow, m *message.Message) bool {
	part := ratelimit.Crowded(e.metrics.InFlight.Value(), int64(top.maxInflight))
	if queue := e.queues.limiting(f); queue.Part() > part && (!listens(m.Via.Value) || queue.Standing(3)) {
		part = queue.Part()
	}
	return part > 0 && (part >= 1 || rand.Float64() < part)
}

// places are what a call takes of the limits of its trunk, of the called number and of
// its caller. When the call is answered, its dialog has them.
type places struct {
	held   records.Held
	number ratelimit.Pass
	caller ratelimit.Pass
}

// take charges the limits of the called number and of the caller, once per call; ""
// lets it in. A call-back of an emergency service counts and is never refused (RFC 7090).
func (p *places) take(e *Edge, number e164.Number, c *routing.Call, at time.Time) routing.Because {
	if p.held&records.HeldNumber == 0 {
		v := ratelimit.Admitted
		if c.PSAP {
			p.number = e.numbers.Adopt(number)
		} else {
			p.number, v = e.numbers.Admit(number, at)
		}
		if v != ratelimit.Admitted {
			return becauseNumberLimit
		}
		p.held |= records.HeldNumber
	}
	if p.held&records.HeldCaller == 0 && c.From != 0 && !c.PSAP {
		pass, v := e.callers.Admit(c.From, at)
		if v != ratelimit.Admitted {
			return becauseCallerLimit
		}
		p.caller = pass
		p.held |= records.HeldCaller
	}
	return ""
}

// retake takes the places of a dialog of the last run again; its trunk may be gone.
func (p *places) retake(e *Edge, t *trunk, r *records.Dialog) {
	p.held = r.Held
	if t != nil && p.held&records.HeldTrunk != 0 {
		t.limits.Adopt()
	}
	if p.held&records.HeldNumber != 0 {
		p.number = e.numbers.Adopt(r.PublicNumber)
	}
	if p.held&records.HeldCaller != 0 {
		p.caller = e.callers.Adopt(r.CallerNumber)
	}
}

// leave gives back what the call still has.
func (p *places) leave(e *Edge, t *trunk) {
	if p.held&records.HeldTrunk != 0 && t != nil {
		t.limits.Leave()
	}
	if p.held&records.HeldNumber != 0 {
		e.numbers.Leave(p.number)
	}
	if p.held&records.HeldCaller != 0 {
		e.callers.Leave(p.caller)
	}
	p.held = 0
}

// emergency is the loud line about an emergency number that somebody dialled
// through a trunk; a call that was refused without a decision has no id.
func (a *alerts) emergency(t *trunk, id callID, source netip.AddrPort) {
	attrs := []slog.Attr{slog.String(observe.KeyTrunk, string(t.id)), slog.String(observe.KeySource, source.String())}
	const text = "emergency number dialed on a trunk; call refused"
	if id != (callID{}) {
		a.edge.log.LogAttrs(context.Background(), slog.LevelError, text, append(attrs, slog.String(observe.KeyCall, id.String()))...)
		return
	}
	a.alarm("emergency-"+string(t.id), text, attrs...)
}
