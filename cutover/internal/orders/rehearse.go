package orders

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/speakops/sipedge/cutover"
	"github.com/speakops/sipedge/cutover/internal/docstore"
	"github.com/speakops/sipedge/cutover/ledger"
	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/cutover/runner"
	"github.com/speakops/sipedge/routing"
)

const (
	invitationKind   = "askings"
	rehearsalTimeout = 20 * time.Second
	leftoverTTL      = time.Hour // of invitations and reports that no edge waits for
	maxWrongExamples = 3
)

// MaxRehearsals is how many rehearsals an edge runs at the same time.
const MaxRehearsals = 8

// Rehearsal is the stored result of a cutover's last rehearsal.
type Rehearsal struct {
	order.Rehearsal
	Failed []string `json:"failed,omitempty"`
}

// invitation asks every edge to rehearse a cutover. It travels through Redis, so that no edge needs
// another's API token.
type invitation struct {
	ID      string       `json:"id"`
	Cutover cutover.ID   `json:"cutover"`
	Digest  order.Digest `json:"digest"`
	At      time.Time    `json:"at"` // of the simulated flip
	Sent    time.Time    `json:"asked"`
}

// edgeReport is one edge's answer to an invitation.
type edgeReport struct {
	order.Stage
	Error string `json:"wrong,omitempty"` // why it could not rehearse
}

// TestCaller places a tagged call to one side of a number. An error means that no call was placed.
type TestCaller func(context.Context, routing.PublicNumber, routing.RoutingAuthority) (order.TestCall, error)

// RehearserConfig configures a Rehearser.
type RehearserConfig struct {
	GetCutover func(ctx context.Context, id string) (Order, Plan, error)
	Lint       func(context.Context, *order.Order, *order.Plan) (order.Report, error)
	Chain      Chain
	Clock      Clock
	Self       func() cutover.MemberID
	World      func() routing.World
	TestCall   TestCaller        // may be nil
	Probe      DestinationProber // may be nil
}

// Rehearser runs rehearsals: every edge routes every number of a cutover around its flip and places
// test calls.
type Rehearser struct {
	cfg         RehearserConfig
	rehearsals  *docstore.Collection[Rehearsal]
	invitations *docstore.Collection[invitation]
	reports     *docstore.Collection[edgeReport]
	now         func() time.Time
}

// NewRehearser returns a Rehearser and claims its documents in store.
func NewRehearser(store *docstore.Store, cfg RehearserConfig) *Rehearser {
	return &Rehearser{cfg, docstore.Claim[Rehearsal](store, "rehearsals", nil).PartOf(PlanKind), docstore.Claim[invitation](store, invitationKind, nil),
		docstore.Claim[edgeReport](store, "stages", nil), store.Now}
}

// Rehearsals returns read access to the results, by cutover.
func (r *Rehearser) Rehearsals() docstore.Reader[Rehearsal] { return r.rehearsals.Reader() }

// Rehearse rehearses a plan of o on all live edges and stores the result.
func (r *Rehearser) Rehearse(ctx context.Context, who string, o *order.Order, p *order.Plan) (Rehearsal, error) {
	status, err := r.cfg.Chain.Status(ctx)
	if err != nil {
		return Rehearsal{}, err
	}
	if status.Committed == nil || !status.Recovered {
		return Rehearsal{}, Errorf(NoChain, "Redis is not initialized or is still recovering; check: cutoverctl store status")
	}
	lint, err := r.cfg.Lint(ctx, o, p)
	if err != nil {
		return Rehearsal{}, err
	}
	inv := docstore.Absent[invitation](string(runner.NewRevisionID()))
	inv.Value = invitation{ID: inv.ID, Cutover: p.ID, Digest: order.ToArm(o, p).Digest(), At: p.WindowOpen.UTC, Sent: status.Now}
	if turns := p.Turns(); len(turns) > 0 && p.Mode != order.Immediate {
		inv.Value.At = turns[len(turns)-1].At
	}
	if inv, err = r.invitations.Put(ctx, inv, ledger.Note{}); err != nil {
		return Rehearsal{}, err
	}
	reports, missing := r.collect(ctx, inv.ID, LiveMembers(&status))
	_ = r.invitations.Purge(context.WithoutCancel(ctx), inv.ID) // otherwise it expires
	result := Rehearsal{Rehearsal: order.Rehearsal{Digest: inv.Value.Digest, At: r.now(), By: Author(who), Lint: lint}}
	for _, report := range reports {
		if result.Edges = append(result.Edges, report.Stage); report.Error != "" {
			result.Failed = append(result.Failed, report.Edge+": "+report.Error)
		}
	}
	for _, m := range missing {
		result.Failed = append(result.Failed, fmt.Sprintf("%s did not respond within %s", m, rehearsalTimeout))
	}
	result.Failed = append(result.Failed, result.Failures(o, p)...)
	_, err = r.rehearsals.Put(ctx, docstore.Doc[Rehearsal]{ID: string(p.ID), Revision: ledger.Any, Value: result}, ledger.Note{Kind: "rehearsed", Who: result.By, Cutover: p.ID, Order: string(o.ID),
		Detail: docstore.Detail(docstore.Fields{"digest": result.Digest, "failures": len(result.Failed), "edges": len(result.Edges)})})
	return result, err
}

// collect waits for the reports of members and returns those that are still missing at the timeout.
func (r *Rehearser) collect(ctx context.Context, id string, members []cutover.MemberID) (reports []edgeReport, missing []cutover.MemberID) {
	docstore.Poll(ctx, rehearsalTimeout, 50*time.Millisecond, func(ctx context.Context) bool {
		members = slices.DeleteFunc(members, func(m cutover.MemberID) bool {
			report, err := r.reports.Get(ctx, id+"/"+string(m))
			if err != nil || !report.Exists() {
				return false
			}
			reports = append(reports, report.Value)
			_ = r.reports.Purge(ctx, report.ID) // otherwise it expires
			return true
		})
		return len(members) == 0
	})
	slices.SortFunc(reports, func(a, b edgeReport) int { return cmp.Compare(a.Edge, b.Edge) })
	return reports, members
}

// Worker returns the job that answers invitations on every edge.
func (r *Rehearser) Worker() docstore.Worker {
	answered := map[string]bool{}
	return docstore.Worker{Name: "rehearse", On: []string{invitationKind}, Run: func(ctx context.Context, _ *docstore.Pass) error {
		open, err := r.invitations.Open(ctx)
		if err != nil {
			return err
		}
		maps.DeleteFunc(answered, func(id string, _ bool) bool { return !docstore.Find(open, id).Exists() })
		var g errgroup.Group // test calls take seconds, and a batch sends many invitations at once
		g.SetLimit(MaxRehearsals)
		for _, inv := range open {
			if answered[inv.ID] || r.now().Sub(inv.Value.Sent) > 2*rehearsalTimeout {
				continue
			}
			answered[inv.ID] = true
			g.Go(func() error { return r.answer(ctx, &inv.Value) })
		}
		return errors.Join(g.Wait(), r.Prune(ctx))
	}}
}

// answer rehearses on this edge and stores its report.
func (r *Rehearser) answer(ctx context.Context, inv *invitation) error {
	report := edgeReport{Stage: order.Stage{Edge: string(r.cfg.Self())}}
	if err := r.simulate(ctx, inv, &report.Stage); err != nil {
		report.Error = err.Error()
	}
	_, err := r.reports.Put(ctx, docstore.Doc[edgeReport]{ID: inv.ID + "/" + report.Edge, Revision: ledger.Any, Value: report}, ledger.Note{})
	return err
}

// Prune deletes invitations and reports that were left behind.
func (r *Rehearser) Prune(ctx context.Context) error {
	cutoff := r.now().Add(-leftoverTTL)
	return errors.Join(pruneBefore(ctx, r.invitations, cutoff), pruneBefore(ctx, r.reports, cutoff))
}

func pruneBefore[T any](ctx context.Context, c *docstore.Collection[T], cutoff time.Time) error {
	all, err := c.All(ctx)
	for _, doc := range all {
		if err == nil && doc.Written().Before(cutoff) {
			err = c.Purge(ctx, doc.ID)
		}
	}
	return err
}

// simulatedWorld is this edge's world with the planned timeline in force.
type simulatedWorld struct {
	*routing.World
	now routing.Interval
}

// Stale judges the table at the present time, because its age at the flip is unknown.
func (w simulatedWorld) Stale(routing.Interval) bool { return w.World.Stale(w.now) }

// simulate routes every number of a cutover before, at and after its flip, and fills in stage.
func (r *Rehearser) simulate(ctx context.Context, inv *invitation, stage *order.Stage) error {
	orderDoc, planDoc, err := r.cfg.GetCutover(ctx, string(inv.Cutover))
	if err != nil {
		return err
	}
	o, p := &orderDoc.Value.Order, &planDoc.Value.Plan
	if order.ToArm(o, p).Digest() != inv.Digest {
		return errors.New("the plan was edited during the rehearsal")
	}
	timeline, err := routing.NewTimeline(0, p.Purpose.From(), routing.Turn{At: inv.At, Authority: p.Purpose.To()})
	if err != nil {
		return err
	}
	w := r.cfg.World()
	w.Schedules = func(n routing.PublicNumber) (routing.Schedule, bool) {
		return routing.Schedule{Committed: &timeline}, o.Numbers.Has(n)
	}
	view, used, expected := simulatedWorld{&w, r.cfg.Clock.Now()}, map[CallPath]bool{}, order.Askings(p, inv.At)
	for _, when := range []string{"before", "at", "after"} {
		stage.Asked = append(stage.Asked, decideAll(view, o, when, expected[when].At, expected[when].Holder, used))
	}
	stage.Probes = ProbeDestinations(ctx, r.cfg.Probe, used)
	for path := range used {
		if path.URI != "" {
			continue
		}
		route := path.Route
		for _, g := range route.Gateways {
			probe := order.Probe{Route: route.ID, Gateway: g.ID, Alive: w.Health == nil || w.Health(g.Index)}
			if !probe.Alive {
				probe.Detail = "not responding"
			}
			stage.Probes = append(stage.Probes, probe)
		}
	}
	slices.SortFunc(stage.Probes, func(a, b order.Probe) int {
		return cmp.Or(cmp.Compare(a.Route, b.Route), cmp.Compare(a.Gateway, b.Gateway))
	})
	r.placeTestCalls(ctx, o, p, stage)
	return nil
}

func (r *Rehearser) placeTestCalls(ctx context.Context, o *order.Order, p *order.Plan, stage *order.Stage) {
	if r.cfg.TestCall == nil {
		stage.Uncalled = "this build cannot place test calls; call both legacy and SpeakOps manually"
		return
	}
	for _, side := range []routing.RoutingAuthority{p.Purpose.From(), p.Purpose.To()} {
		if side == routing.AuthorityNone {
			continue
		}
		call, err := r.cfg.TestCall(ctx, o.Numbers[0], side)
		if err != nil {
			stage.Uncalled = err.Error()
			return
		}
		stage.Calls = append(stage.Calls, call)
	}
}

// decideAll routes every number of o at one time and compares the result with holder. It adds the
// paths taken to used.
func decideAll(view routing.View, o *order.Order, when string, at time.Time, holder routing.RoutingAuthority, used map[CallPath]bool) order.Asking {
	result := order.Asking{When: when}
	for _, n := range o.Numbers {
		switch d := routing.Decide(view, routing.Around(at, 0), routing.Call{To: n}); {
		case d.Kind == routing.KindRoute && d.Authority == holder:
			used[pathOf(&d)] = true
			result.Right++
		case d.Kind == routing.KindRefuse && holder == routing.AuthorityNone:
			result.Right++
		default:
			if result.Count++; len(result.Wrong) < maxWrongExamples {
				result.Wrong = append(result.Wrong, order.WrongDecision{PublicNumber: n, Decision: d.String()})
			}
		}
	}
	return result
}
