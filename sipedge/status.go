package sipedge

import (
	"iter"
	"log/slog"
	"strings"
	"time"

	"github.com/speakops/sipedge/ratelimit"
	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/sipedge/admin"
	"github.com/speakops/sipedge/sipedge/media"
	"github.com/speakops/sipedge/sipedge/observe"
)

// status is the edge as the admin API, Prometheus and cutovers read it.
type status struct{ edge *Edge }

// Sources is what Prometheus may ask an edge.
func (st *status) Sources() observe.Sources {
	from := observe.Sources{
		Drops: st.drops,
		Messages: func(yield func(direction, transport string, n uint64)) {
			if st.edge.state.Load() == starting {
				return // no sockets yet
			}
			c := st.edge.layer.Counters()
			for p := range c.Received {
				yield("in", transportName(p), c.Received[p].Load())
				yield("out", transportName(p), c.Sent[p].Load())
			}
		},
		GatewayUp: func(yield func(gateway string, up bool)) {
			top := st.edge.topology.Load()
			for _, h := range top.gateways {
				yield(string(h.id), top.set.Alive(h.index))
			}
		},
		Misrouted:  st.edge.alerts.meter.misrouted.Load,
		CertExpiry: st.edge.certs.expiry(st.edge),
		Ready:      func() bool { return len(st.Health().Reasons) == 0 },
		Numbers:    st.edge.parts.Table.Len,
		TableAge:   st.tableAge,
		ClockError: func() time.Duration { return st.edge.clock.Now().Width() / 2 },
	}
	if st.edge.relay != nil {
		from.Media, from.MediaCalls, from.MediaPorts = st.mediaPackets, st.edge.relay.Sessions, st.mediaPorts
	}
	return from
}

func (st *status) mediaPorts() (p observe.MediaPorts) {
	p.Used, p.Resting, p.All = st.edge.relay.Ports()
	return p
}

// mediaPackets yields what became of the packets at the relay, and of offers for
// which there were no ports.
func (st *status) mediaPackets(yield func(result string, n uint64)) {
	c := &st.edge.relay.Counters
	for _, x := range []struct {
		result string
		n      uint64
	}{
		{"relayed", c.Relayed.Load()}, {"stranger", c.Stranger.Load()}, {"unanswered", c.Unanswered.Load()}, {"malformed", c.Malformed.Load()},
		{"nowhere", c.Nowhere.Load()}, {"unsent", c.Unsent.Load()}, {"no_ports", c.NoPorts.Load()}, {"srtp_rejected", c.SRTPRejected.Load()},
	} {
		yield(x.result, x.n)
	}
}

func transportName(p int) string { return [...]string{"udp", "tcp", "tls"}[p] }

// tableAge is how long ago the store last confirmed the table; a year stands for never.
func (st *status) tableAge() time.Duration {
	at, ok := st.edge.parts.Freshness.Confirmed()
	if !ok {
		return 365 * 24 * time.Hour
	}
	return max(0, time.Since(at))
}

// Health implements admin.Health.
func (st *status) Health() (r admin.Report) {
	details := map[string]string{
		"starting":         "listeners are not up yet",
		"draining":         "the edge is shutting down and finishing calls in progress",
		"table_not_loaded": "the numbers have not been loaded from Redis yet",
	}
	_, details["not_in_fleet"] = st.edge.serves()
	for _, why := range st.edge.Ready() {
		r.Reasons = append(r.Reasons, admin.Reason{Because: why, Detail: details[why], Open: toAnybody(why, details[why])})
	}
	top := st.edge.topology.Load()
	if age := st.tableAge(); age > staleAfter && age < 365*24*time.Hour {
		r.Degraded = append(r.Degraded, admin.Reason{Because: "table_age",
			Detail: "the number table has not been synced with Redis for " + age.Round(time.Second).String() + ". Numbers in the table are still routed. " +
				"Once the table is older than " + top.routing.MaxAge.String() + ", calls to other numbers are refused so that the carrier tries another edge"})
	}
	if at := st.edge.lastNoPorts.Load(); at != 0 && time.Duration(int64(st.edge.now())-at) < time.Minute {
		r.Degraded = append(r.Degraded, admin.Reason{Because: string(becauseMediaPorts), Detail: media.ErrNoPorts.Error()})
	}
	if off := st.edge.clock.Now().Width() / 2; off > top.config.Clock.MaxError {
		r.Degraded = append(r.Degraded, admin.Reason{Because: string(routing.ClockTooWide),
			Detail: "the clock uncertainty relative to Redis is " + off.Round(time.Millisecond).String() + "; this edge refuses calls to numbers that are about to flip, and cutovers cannot be changed"})
	}
	for id, health := range st.Routes() {
		if health.Alive == 0 {
			r.Degraded = append(r.Degraded, admin.Reason{Because: "route_dark", Detail: "all gateways on route " + string(id) + " are down; the edge still attempts calls through them"})
		}
	}
	return r
}

// toAnybody says whether whoever asks may read what keeps an edge from calls. Where the
// fleet does not count on it, that may be an error of the store, which names a host; a
// command that helps names edges alone.
func toAnybody(why, detail string) bool {
	return why != becauseNotInFleet || strings.Contains(detail, ": cutoverctl ")
}

// RouteHealth is how many gateways of a route are alive: probes or calls found an
// address of theirs not dark. A builtin route is one gateway that always is.
type RouteHealth struct{ Alive, Of int }

// Routes yields the health of every route.
func (st *status) Routes() iter.Seq2[routing.RouteID, RouteHealth] {
	top := st.edge.topology.Load()
	return func(yield func(routing.RouteID, RouteHealth) bool) {
		for id, r := range top.routes {
			health := RouteHealth{Of: len(r.gateways)}
			for _, h := range r.gateways {
				if top.set.Alive(h.index) {
					health.Alive++
				}
			}
			if health.Of == 0 {
				health = RouteHealth{1, 1}
			}
			if !yield(id, health) {
				return
			}
		}
	}
}

// staleAfter is the age from which the table is worth a word: several polls.
const staleAfter = 5 * time.Second

// World is what calls are decided from now, as a value: whoever has it may give
// it another timeline and ask.
func (st *status) World() routing.World { return st.edge.topology.Load().routing }

// Status implements admin.StatusReader.
func (st *status) Status() admin.Status {
	top := st.edge.topology.Load()
	s := admin.Status{
		Edge: top.config.Edge.ID, Started: st.edge.epoch, Draining: st.edge.state.Load() == draining,
		InFlight: int(st.edge.metrics.InFlight.Value()), Held: int(st.edge.metrics.Held.Value()), Dialogs: int(st.edge.metrics.Dialogs.Value()),
		Numbers: st.edge.parts.Table.Len(), TableAge: st.tableAge().Seconds(), ClockError: (st.edge.clock.Now().Width() / 2).Seconds(),
	}
	for i := range top.listeners {
		if st.edge.state.Load() == starting {
			break // no sockets yet
		}
		l := &top.listeners[i]
		s.Listeners = append(s.Listeners, admin.Listener{
			Name: l.name, Transport: l.proto.String(), Address: st.edge.layer.Addr(i).String(), Advertise: top.config.SIP.Listen[i].Advertise,
		})
	}
	return s
}

// Gateways implements admin.GatewayLister.
func (st *status) Gateways() []admin.Gateway {
	top := st.edge.topology.Load()
	var out []admin.Gateway
	seen := map[[2]string]int{}
	for _, st := range top.set.States() {
		key := [2]string{st.Route, st.Gateway}
		at, ok := seen[key]
		if !ok {
			at = len(out)
			seen[key] = at
			since := st.Since
			out = append(out, admin.Gateway{Gateway: st.Gateway, Route: st.Route, State: st.State.String(), Because: string(st.Reason), Detail: st.Detail, Since: &since})
		}
		if st.Address.IsValid() {
			out[at].Addresses = append(out[at].Addresses, st.Proto.String()+":"+st.Address.String())
		}
	}
	for _, r := range top.routes {
		for i, h := range r.gateways {
			if at, ok := seen[[2]string{string(r.ID), string(h.id)}]; ok {
				out[at].URI = h.displayURI()
				out[at].Priority, out[at].Weight = r.Gateways[i].Priority, r.Gateways[i].Weight
			}
		}
	}
	return out
}

// Trunks implements admin.TrunkLister.
func (st *status) Trunks() []admin.Trunk {
	top := st.edge.topology.Load()
	var out []admin.Trunk
	for i, t := range top.config.Trunks {
		one := admin.Trunk{
			Trunk: t.ID, Profile: t.Profile, TLSSubject: t.TLSSubject, Up: top.trunks[i].limits.Up(),
			Concurrent: t.Limits.Concurrent, CPS: t.Limits.CPS, Burst: t.Limits.Burst,
		}
		for _, s := range t.Sources {
			one.Sources = append(one.Sources, s.String())
		}
		out = append(out, one)
	}
	return out
}

// Metrics are the counters the edge counts in.
func (e *Edge) Metrics() *observe.Metrics { return e.metrics }

// Log is where the edge logs.
func (e *Edge) Log() *slog.Logger { return e.log }

// Offenders are the unknown sources that have knocked most, the worst first.
func (st *status) Offenders(n int) []ratelimit.Offender { return st.edge.strangers.offenders.Top(n) }
