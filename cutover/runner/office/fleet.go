package office

import (
	"cmp"
	"context"
	"net/http"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/speakops/sipedge/cutover"
	"github.com/speakops/sipedge/cutover/internal/change"
	"github.com/speakops/sipedge/cutover/internal/docstore"
	"github.com/speakops/sipedge/cutover/ledger"
	"github.com/speakops/sipedge/cutover/runner"
	"github.com/speakops/sipedge/sipedge/admin"
)

// Edges implements admin.Fleet.
func (f Office) Edges(ctx context.Context) ([]admin.FleetEdge, error) {
	beats, err := f.opts.Runner.Fleet(ctx)
	if err != nil {
		return nil, problem(err)
	}
	s, err := f.opts.Chain.Status(ctx)
	if err != nil {
		return nil, problem(err)
	}
	var out []admin.FleetEdge
	heard := map[cutover.MemberID]bool{}
	for i := range beats {
		heard[beats[i].Edge] = true
		succeeded := slices.ContainsFunc(beats, func(b runner.Beat) bool { return b.Edge.Name() == beats[i].Edge.Name() && b.At.After(beats[i].At) })
		if s.Committed.Has(beats[i].Edge) || s.Now.Sub(beats[i].At) < time.Hour && (!succeeded || !slices.Contains(s.Off, beats[i].Edge)) {
			out = append(out, f.edgeView(&beats[i], &s))
		}
	}
	if s.Committed != nil {
		for _, m := range s.Committed.Members {
			if !heard[m] {
				out = append(out, admin.FleetEdge{Edge: string(m), Member: true, Off: slices.Contains(s.Off, m), Because: "no heartbeat received"})
			}
		}
	}
	slices.SortFunc(out, func(a, b admin.FleetEdge) int { return cmp.Compare(a.Edge, b.Edge) })
	return out, nil
}

func (f Office) edgeView(b *runner.Beat, s *ledger.Status) admin.FleetEdge {
	at := b.At.UTC()
	e := admin.FleetEdge{
		Edge: string(b.Edge), Self: b.Edge == f.opts.Runner.Self(), Member: s.Committed.Has(b.Edge), Off: slices.Contains(s.Off, b.Edge),
		Ready: b.Serving, Because: b.Why, Heartbeat: &at, ClockError: b.ClockError.Seconds(), TableAge: b.TableAge.Seconds(),
		Committed: b.Number, Dialogs: b.Dialogs, Held: b.Held, Admin: b.Admin, Standby: b.Standby, Disk: b.Disk,
	}
	if age := s.Now.Sub(b.At); age > runner.Missing {
		e.Ready, e.Because = false, "no heartbeat for "+age.Round(time.Second).String()
	} else {
		for _, c := range b.Results {
			e.Calls = append(e.Calls, admin.SideCalls(c))
		}
	}
	if s.Pending != nil && s.Pending.Has(b.Edge) {
		acked := slices.Contains(s.Acked, b.Edge)
		e.Acked = &acked
		if b.Prepared == s.Pending.ID {
			e.Prepared = s.Pending.Number
		}
	}
	e.Legacy, e.SpeakOps, e.Refused = f.beats.rates(b)
	return e
}

// beatHistory derives call rates for edges of earlier releases, which report only counters.
type beatHistory struct {
	mu   sync.Mutex
	last map[cutover.MemberID][2]runner.Beat // the older first
}

func (h *beatHistory) rates(b *runner.Beat) (legacy, speakops, refused float64) {
	if b.Rates != nil {
		return b.Rates["legacy"], b.Rates["speakops"], b.Rates["refused"]
	}
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.last == nil || len(h.last) > 1000 {
		h.last = map[cutover.MemberID][2]runner.Beat{}
	}
	pair, known := h.last[b.Edge]
	switch {
	case !known:
		pair = [2]runner.Beat{*b, *b}
	case b.At.After(pair[1].At):
		pair = [2]runner.Beat{pair[1], *b}
	}
	h.last[b.Edge] = pair
	took := pair[1].At.Sub(pair[0].At).Seconds()
	if took <= 0 {
		return 0, 0, 0
	}
	per := func(side string) float64 { return max(0, float64(pair[1].Sides[side]-pair[0].Sides[side])/took) }
	return per("legacy"), per("speakops"), per("refused")
}

// Chain implements admin.Fleet.
func (f Office) Chain(ctx context.Context) (admin.Chain, error) {
	s, err := f.opts.Chain.Status(ctx)
	if err != nil {
		return admin.Chain{}, problem(err)
	}
	c := admin.Chain{Recovered: s.Recovered, Empty: s.Empty, Generation: s.Generation.String(), Now: s.Now.UTC(), Replicas: s.Replicas}
	if s.Committed != nil {
		c.Committed = &admin.RevisionRef{ID: string(s.Committed.ID), Number: s.Committed.Number, Since: s.Since}
	}
	if s.Pending != nil {
		c.Pending = pendingView(&s)
	}
	for _, b := range s.Blocked {
		c.Blocked = append(c.Blocked, strings.TrimPrefix(cutover.Blocked{b}.Error(), "recovery is blocked: "))
	}
	return c, nil
}

// DeclareOff implements admin.Fleet. The edge is removed from the fleet at once,
// where that can be agreed; if not, by whoever asks next.
func (f Office) DeclareOff(ctx context.Context, by admin.Person, edge string, d admin.DeclaringOff) error {
	s, err := f.opts.Chain.Status(ctx)
	if err != nil {
		return problem(err)
	}
	beats, err := f.opts.Runner.Fleet(ctx)
	if err != nil {
		return problem(err)
	}
	id, err := resolveEdge(edge, &s, beats)
	if err != nil {
		return err
	}
	if id == f.opts.Runner.Self() {
		return admin.NewProblem(http.StatusConflict, "refused", "an edge cannot remove itself from the fleet; stop this edge and send the request to another edge")
	}
	at := slices.IndexFunc(beats, func(b runner.Beat) bool { return b.Edge == id })
	if at >= 0 && s.Now.Sub(beats[at].At) < runner.Missing && beats[at].Serving {
		return admin.NewProblem(http.StatusConflict, "edge_alive", "edge %s sent a heartbeat %s ago and is taking calls; stop it first", edge, s.Now.Sub(beats[at].At).Round(time.Millisecond))
	}
	if d.Stopped, err = f.fence(ctx, id, d.Stopped); err != nil {
		return err
	}
	if err := f.opts.Runner.DeclareOff(ctx, by.Name, id, d.Reason, d.Stopped); err != nil {
		return refusal(err)
	}
	removing, cancel := context.WithTimeout(ctx, change.Timeout/2)
	defer cancel()
	_, err = f.opts.Runner.Remove(removing, by.Name)
	f.store.Log().Failure("cannot clean up after edges that were removed from the fleet", err)
	return nil
}

// resolveEdge returns the edge with the given identity, or else the missing edge with that name.
func resolveEdge(name string, s *ledger.Status, beats []runner.Beat) (cutover.MemberID, error) {
	known := map[cutover.MemberID]bool{} // whether it is missed
	for _, rev := range []*cutover.Revision{s.Committed, s.Pending} {
		if rev != nil {
			for _, m := range rev.Members {
				known[m] = !slices.Contains(s.Off, m)
			}
		}
	}
	for _, o := range s.Blocked {
		known[o.Member] = true
	}
	for i := range beats {
		known[beats[i].Edge] = known[beats[i].Edge] && s.Now.Sub(beats[i].At) > runner.Missing
	}
	if _, whole := known[cutover.MemberID(name)]; whole {
		return cutover.MemberID(name), nil
	}
	there := false
	var missed []cutover.MemberID
	for m, is := range known {
		if m.Name() == name {
			if there = true; is {
				missed = append(missed, m)
			}
		}
	}
	switch {
	case !there:
		return "", admin.NewProblem(http.StatusNotFound, "edge_unknown", "edge %.80s not found; to list edges: cutoverctl edges", name)
	case len(missed) == 0:
		return "", admin.NewProblem(http.StatusConflict, "edge_alive", "edge %.80s is still running or was already removed from the fleet; check: cutoverctl edges", name)
	case len(missed) > 1:
		return "", admin.NewProblem(http.StatusConflict, "edge_ambiguous", "edge %.80s matches several identities: %v; specify the full identity", name, missed)
	}
	return missed[0], nil
}

// InitChain implements admin.Fleet.
func (f Office) InitChain(ctx context.Context, by admin.Person, reason string) (admin.Chain, error) {
	if err := f.opts.Runner.Begin(ctx, by.Name); err != nil {
		return admin.Chain{}, refusal(err)
	}
	err := f.store.Journal().Append(ctx, ledger.Note{Kind: "chain_begun", Who: by.Name, Detail: docstore.Detail(docstore.Fields{"reason": reason})})
	f.store.Log().Failure("cannot record the reason for initializing Redis", err)
	return f.Chain(ctx)
}

func pendingView(s *ledger.Status) *admin.Pending {
	view := &admin.Pending{RevisionRef: admin.RevisionRef{ID: string(s.Pending.ID), Number: s.Pending.Number, Since: s.Proposed}, Proposer: s.Proposer, Deadline: s.Deadline, Differs: s.Differs}
	for _, m := range s.Waiting {
		view.Waiting = append(view.Waiting, string(m))
	}
	return view
}
