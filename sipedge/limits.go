package sipedge

import (
	"time"

	"github.com/speakops/sipedge/ratelimit"
	"github.com/speakops/sipedge/ratelimit/shared"
	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/sipedge/admin"
)

// Doors are the trunks whose limits hold over all edges together; none without
// limits.shared.
func (st *status) Doors() []shared.Door {
	top := st.edge.topology.Load()
	if !top.config.Limits.Shared {
		return nil
	}
	doors := make([]shared.Door, len(top.trunks))
	for i, t := range top.trunks {
		doors[i] = shared.Door{ID: string(t.id), Limiter: t.limits}
	}
	return doors
}

// TrunkLimits is how close one trunk is to its limits.
type TrunkLimits struct {
	Trunk  routing.TrunkID
	Limits ratelimit.Limits // as configured; over all edges when Shared
	Shared bool             // a share of them is in force here
	Share  ratelimit.Limits // what this edge may spend now; zero means no limit
	Up     int              // calls up here
	Asked  uint64           // calls that asked for a place since the start
	Rate   uint64           // of these refused for their rate
	Full   uint64           // of these refused for their number
}

// TrunkLimits lists every trunk's limits as they are in force here.
func (st *status) TrunkLimits() []TrunkLimits {
	var list []TrunkLimits
	for _, t := range st.edge.topology.Load().trunks {
		one := TrunkLimits{
			Trunk: t.id, Limits: t.limits.Limits(), Up: t.limits.Up(), Asked: t.limits.Asked(),
			Rate: t.limits.Denied(ratelimit.OverRate), Full: t.limits.Denied(ratelimit.OverConcurrent),
		}
		one.Share = one.Limits
		if s, lent := t.limits.Lent(); lent {
			one.Shared = true
			one.Share.CPS, one.Share.Concurrent = float64(s.Rate)/1000, int(s.Concurrent)
		}
		list = append(list, one)
	}
	return list
}

// Limits implements admin.LimitLister.
func (st *status) Limits() admin.LimitList {
	all := admin.LimitList{
		InFlight: int(st.edge.metrics.InFlight.Value()), MaxFlight: st.edge.topology.Load().maxInflight, Shed: st.edge.queues.mostShed(time.Now()),
		Dialogs: int(st.edge.metrics.Dialogs.Value()), MaxDialogs: maxDialogs,
	}
	for _, t := range st.TrunkLimits() {
		all.Limits = append(all.Limits, admin.Limit{
			Trunk: string(t.Trunk), CPS: t.Limits.CPS, Concurrent: t.Limits.Concurrent, Shared: t.Shared,
			ShareCPS: t.Share.CPS, ShareConcurrent: t.Share.Concurrent, Up: t.Up, Asked: t.Asked, OverRate: t.Rate, OverConcurrent: t.Full,
		})
	}
	return all
}

// WorstOffenders implements admin.OffenderLister.
func (st *status) WorstOffenders() (list []admin.Offender) {
	top := st.edge.topology.Load()
	for _, o := range st.Offenders(ratelimit.OffenderSlots) {
		shown := admin.Offender{Source: o.Source.String(), Count: o.Count, Scans: o.Scans, First: o.First, Last: o.Last}
		if o.Caller != "" && o.Scans == 0 && !top.letsIn(o.Source) {
			shown.Profile, shown.Trunk = o.Caller, top.trunkLine(o.Source, o.Caller)
		}
		list = append(list, shown)
	}
	return admin.WorstAndCallers(list, 100, 10)
}
