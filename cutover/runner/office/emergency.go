package office

import (
	"cmp"
	"context"
	"crypto/rand"
	"time"

	"github.com/speakops/sipedge/cutover"
	"github.com/speakops/sipedge/cutover/internal/emergency"
	"github.com/speakops/sipedge/cutover/internal/orders"
	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/sipedge/admin"
)

// maxNamedNumbers bounds the numbers that a request names and that a response lists.
const maxNamedNumbers = 1000

// EmergencySwitches implements admin.Emergencies.
func (f Office) EmergencySwitches(context.Context) (all []admin.EmergencySwitch) {
	for _, sw := range f.emergency.Active() {
		all = append(all, emergencyView(&sw))
	}
	return all
}

// SwitchEmergency implements admin.Emergencies.
func (f Office) SwitchEmergency(ctx context.Context, by admin.Person, in admin.EmergencyRequest) (admin.EmergencyResult, error) {
	request, err := f.emergencyRequest(by, &in)
	var result emergency.Result
	if err == nil {
		result, err = f.emergency.Apply(ctx, request)
	}
	if err != nil {
		return admin.EmergencyResult{}, problem(err)
	}
	view := admin.EmergencyResult{Switch: emergencyView(&result.Switch), Skipped: map[string]string{}}
	for _, d := range result.Edges {
		view.Edges = append(view.Edges, admin.EmergencyEdge{Edge: d.Edge.Name(), Reached: d.Reached, Problem: d.Problem})
	}
	for n, because := range result.Skipped {
		view.Skipped[n.String()] = string(because)
	}
	return view, nil
}

func (f Office) emergencyRequest(by admin.Person, in *admin.EmergencyRequest) (r *emergency.Request, err error) {
	r = &emergency.Request{ID: cmp.Or(in.ID, rand.Text()), By: by.Name, Reason: in.Reason}
	for _, id := range in.Cutovers {
		r.Cutovers = append(r.Cutovers, cutover.ID(id))
	}
	if len(in.Numbers) > 0 {
		if r.Numbers, err = orders.ParseNumbers(in.Numbers); err != nil {
			return nil, err
		}
	}
	if len(r.Numbers) > maxNamedNumbers || len(r.Numbers)+len(r.Cutovers) == 0 {
		return nil, orders.Errorf(orders.Invalid, "specify at least one cutover or number, and no more than %d numbers", maxNamedNumbers)
	}
	if in.To == "" {
		return r, nil
	}
	limit := min(emergency.MaxDuration, cmp.Or(f.peering.Load().MaxEmergency, emergency.MaxDuration))
	if r.For, err = time.ParseDuration(in.For); err != nil || r.For < time.Second || r.For > limit {
		return nil, orders.Errorf(orders.Invalid, "an emergency switch must last between 1s and %s, not %.40q; if you need more time, run the command again later", limit, in.For)
	}
	return r, r.To.UnmarshalText([]byte(in.To))
}

// emergencyRefusal returns why an emergency switch could not route calls for n to a side, or "".
func (f Office) emergencyRefusal(n routing.PublicNumber, side routing.RoutingAuthority) routing.Because {
	world := f.opts.World()
	world.Schedules = func(n routing.PublicNumber) (routing.Schedule, bool) {
		s, _ := f.opts.Runner.Schedule(n)
		s.Emergency = side
		return s, true
	}
	if d := routing.Decide(&world, f.opts.Clock.Now(), routing.Call{To: n}); d.Kind == routing.KindRefuse {
		return d.Because
	}
	return ""
}

func emergencyView(sw *emergency.Switch) admin.EmergencySwitch {
	view := admin.EmergencySwitch{ID: sw.ID, To: sw.To.String(), Count: len(sw.Numbers), From: sw.At, Until: sw.Until, By: sw.By, Reason: sw.Reason}
	for _, id := range sw.Cutovers {
		view.Cutovers = append(view.Cutovers, string(id))
	}
	for _, n := range sw.Numbers[:min(maxNamedNumbers, len(sw.Numbers))] {
		view.Numbers = append(view.Numbers, n.String())
	}
	return view
}
