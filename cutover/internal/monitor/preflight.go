package monitor

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/speakops/sipedge/cutover"
	"github.com/speakops/sipedge/cutover/internal/change"
	"github.com/speakops/sipedge/cutover/internal/docstore"
	"github.com/speakops/sipedge/cutover/internal/orders"
	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/cutover/runner"
	"github.com/speakops/sipedge/routing"
)

const (
	preflightAuthor   = "preflight"
	preflightLead     = time.Minute // how long before a flip both sides are checked
	preflightInterval = 2 * time.Second
)

// Preflight keeps scheduled cutovers from flipping into an outage. It also resumes a held cutover
// once its carrier has activated the port.
type Preflight struct {
	Cutovers  Cutovers
	Submitter Submitter
	Fleet     orders.Fleet
	Journal   docstore.Journal
	World     func() routing.World
	Probe     orders.DestinationProber // may be nil
	Holds     func() bool              // false: it only pages

	paged map[cutover.ID]time.Time // the flip that an alert was raised for
}

// Worker returns the preflight job.
func (p *Preflight) Worker() docstore.Worker {
	return docstore.Worker{Name: "preflight", Lease: "preflight", On: liveTopics, Run: p.Check}
}

// Check makes one pass. It is not safe for concurrent use.
func (p *Preflight) Check(ctx context.Context, pass *docstore.Pass) error {
	paged := map[cutover.ID]time.Time{}
	due, err := p.Cutovers.Live(ctx, func(st *change.State) bool {
		if st.Held() != nil {
			return st.Activated() && st.CheckResume() == nil
		}
		flip := st.FlipTime()
		if st.Recorded() != order.Armed || flip.IsZero() || st.Imminent() || st.Plan().Purpose.To() == routing.AuthorityNone {
			return false
		}
		if p.paged[st.ID()].Equal(flip) {
			paged[st.ID()] = flip
			return false
		}
		return pass.Due(flip.Add(-preflightLead), st.Status.Now)
	})
	if p.paged = paged; err != nil || len(due) == 0 {
		return err
	}
	pass.At(due[0].Status.Now.Add(preflightInterval))
	held := slices.DeleteFunc(slices.Clone(due), func(st *change.State) bool { return st.Held() == nil })
	_, resumeErr := p.submit(ctx, held, change.Resume, "the carrier has activated the port")
	endangered, err := p.endangered(ctx, slices.DeleteFunc(due, func(st *change.State) bool { return st.Held() != nil }))
	return errors.Join(resumeErr, err, p.protect(ctx, endangered))
}

// endangered returns the cutovers whose new side is down while their old side works.
func (p *Preflight) endangered(ctx context.Context, due []*change.State) ([]*change.State, error) {
	beats, err := p.Fleet.Fleet(ctx)
	if err != nil || len(due) == 0 {
		return nil, err
	}
	world, all := p.World(), map[orders.CallPath]bool{}
	sides := make([][2][]orders.CallPath, len(due))
	for i, st := range due {
		for j, side := range []routing.RoutingAuthority{st.Plan().Purpose.From(), st.Plan().Purpose.To()} {
			sides[i][j] = orders.CallPaths(&world, st.Order().Numbers, side, st.Status.Now)
			for _, path := range sides[i][j] {
				all[path] = true
			}
		}
	}
	h := health{members: orders.LiveMembers(&due[0].Status), beats: beats, probes: orders.ProbeDestinations(ctx, p.Probe, all)}
	var found []*change.State
	for i, st := range due {
		if from, to := sides[i][0], sides[i][1]; h.down(to) && len(from) > 0 && !h.down(from) {
			found = append(found, st)
		}
	}
	return found, nil
}

// health is what is known about the paths of calls.
type health struct {
	members []cutover.MemberID
	beats   []runner.Beat
	probes  []order.Probe // of SIP URI destinations, from this edge
}

// down reports that one of the routes is down for most edges, or that most of the SIP URIs are.
func (h *health) down(paths []orders.CallPath) bool {
	uris, silent := 0, 0
	for _, path := range paths {
		if path.URI == "" {
			if h.routeDown(path.Route) {
				return true
			}
			continue
		}
		uris++
		if slices.ContainsFunc(h.probes, func(p order.Probe) bool { return !p.Alive && p.Gateway == routing.GatewayID(path.URI) }) {
			silent++
		}
	}
	return 2*silent > uris
}

func (h *health) routeDown(route *routing.Route) bool {
	edges := 0
	for i := range h.beats {
		b := &h.beats[i]
		gateways, known := b.Routes[route.ID]
		failing := slices.ContainsFunc(b.Results, func(s runner.SideCalls) bool { return s.Side == route.Authority.String() && s.Dark != "" })
		if slices.Contains(h.members, b.Edge) && (known && gateways.Alive == 0 || failing) {
			edges++
		}
	}
	return 2*edges > len(h.members)
}

// protect holds the cutovers if the site wants that, and pages about each.
func (p *Preflight) protect(ctx context.Context, endangered []*change.State) error {
	var held []cutover.ID
	var errs []error
	if p.Holds() {
		var err error
		held, err = p.submit(ctx, endangered, change.Hold, "the new side is down")
		errs = append(errs, err)
	}
	for _, st := range endangered {
		id, flip, kind := st.ID(), st.FlipTime(), "preflight_failed"
		text := fmt.Sprintf("%s is down, but %s still works. ", st.Plan().Purpose.To(), st.Plan().Purpose.From())
		switch {
		case slices.Contains(held, id):
			kind, text = "preflight_held", text+fmt.Sprintf("Cutover %s is on hold. When the outage is over: cutoverctl resume %[1]s", id)
		case st.Activated():
			text += fmt.Sprintf("Cutover %s flips at %s anyway, because the carrier has activated the port.", id, flip.Format(time.RFC3339))
		default:
			text += fmt.Sprintf("Cutover %s flips at %s unless you run: cutoverctl hold %[1]s", id, flip.Format(time.RFC3339))
		}
		key := fmt.Sprintf("cutover.%s/%s/%s/%s", kind, id, flip.Format(time.RFC3339Nano), st.Live().Revision)
		err := p.Journal.AlertOnce(ctx, "cutover", key, st.Note(kind, preflightAuthor, docstore.Alert(kind, text).Detail))
		if errs = append(errs, err); err == nil && (!p.Holds() || st.Activated()) { // a hold that failed is tried again
			p.paged[id] = flip
		}
	}
	return errors.Join(errs...)
}

// submit holds or resumes, in one revision, those cutovers that still allow it, and returns them.
func (p *Preflight) submit(ctx context.Context, states []*change.State, action order.Action, reason string) (ids []cutover.ID, err error) {
	var changes []change.Change
	for _, cached := range states {
		st, err := p.Cutovers.State(ctx, string(cached.ID()))
		if err != nil {
			return nil, err
		}
		if st.Phase() == order.Armed && (action == change.Hold && st.CheckHold() == nil || action == change.Resume && st.CheckResume() == nil) {
			ids, changes = append(ids, st.ID()), append(changes, change.Change{State: st, Action: action, Reason: reason, Audit: docstore.Fields{"reason": reason}})
		}
	}
	if len(changes) == 0 {
		return nil, nil
	}
	result, err := p.Submitter.Submit(ctx, change.NewBatch(preflightAuthor, changes...))
	if err = errors.Join(err, result.Err); err != nil {
		return nil, err
	}
	return ids, nil
}
