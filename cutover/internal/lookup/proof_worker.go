package lookup

import (
	"context"

	"golang.org/x/sync/errgroup"

	"github.com/speakops/sipedge/cutover"
	"github.com/speakops/sipedge/cutover/internal/change"
	"github.com/speakops/sipedge/cutover/internal/docstore"
	"github.com/speakops/sipedge/cutover/order"
)

// maxPolling bounds the cutovers that are polled at the same time.
const maxPolling = 16

// prover polls during the windows of cutovers that wait for evidence. Its state is in memory: the
// edge that takes over starts with a first round.
type prover struct {
	service *Service
	proofs  map[cutover.ID]*proof
}

func (p *prover) run(ctx context.Context, pass *docstore.Pass) error {
	s := p.service
	states, err := s.cfg.Cutovers.Live(ctx, func(st *change.State) bool {
		return awaitsProof(st) && pass.Due(st.Plan().WindowOpen.UTC, st.Status.Now)
	})
	if err != nil {
		return err
	}
	proofs := map[cutover.ID]*proof{}
	var g errgroup.Group
	g.SetLimit(maxPolling)
	for _, st := range states {
		state := p.proofs[st.ID()]
		if state == nil {
			state = &proof{}
		}
		if proofs[st.ID()] = state; !state.proven && pass.Due(state.next, s.now()) && pass.Held(ctx) {
			g.Go(func() error { return s.poll(ctx, pass, st, state) })
		}
	}
	p.proofs = proofs
	return g.Wait()
}

// awaitsProof reports whether lookups may still flip a cutover. After a rollback they may not: the
// port that they would prove is the one that was rolled back.
func awaitsProof(st *change.State) bool {
	plan, timeline, now := st.Plan(), st.Timeline(), st.Status.Now
	return plan.Mode == order.OnEvidence && plan.Purpose == order.Arrive && st.Recorded() == order.Armed &&
		timeline != nil && timeline.At(now) == plan.Purpose.From() && !now.After(plan.WindowClose.UTC) &&
		st.OrderDoc.Value.RolledBack[plan.ID].IsZero()
}

// poll makes one round for a cutover, and sends the signal once the port is proven.
func (s *Service) poll(ctx context.Context, pass *docstore.Pass, st *change.State, state *proof) error {
	docs, err := s.surveys.Lookup(ctx, []string{st.OrderDoc.ID})
	if err != nil {
		return err
	}
	set := s.current.Load()
	gaining := set.Providers.gaining(st.Order(), st.Plan())
	probes := docs[0].Value.probes(st.Order(), &gaining)
	if len(probes) == 0 {
		return nil // lint reports why
	}
	err = state.round(probes, &gaining, s.now(), set.Poll, s.asker(ctx, set, urgentShare))
	s.log.Failure("cannot poll for port completion", err, "cutover", st.ID())
	if pass.At(state.next); !state.proven {
		return nil
	}
	a := &state.first[0]
	_, err = s.cfg.Evidence.Count(ctx, author, string(st.ID()), order.Signal{Kind: order.PortabilityLookup, PublicNumber: probes[0].Number, LRN: a.LRN, Source: a.Source})
	state.proven = err == nil
	return err
}
