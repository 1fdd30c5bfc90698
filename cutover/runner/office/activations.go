package office

import (
	"cmp"
	"context"
	"errors"
	"net/http"
	"time"

	"github.com/speakops/sipedge/cutover"
	"github.com/speakops/sipedge/cutover/internal/carrier"
	"github.com/speakops/sipedge/cutover/internal/carrier/fetch"
	"github.com/speakops/sipedge/cutover/ledger"
	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/sipedge/admin"
)

// activationService has carriers activate the numbers of armed cutovers, and flips them when
// the carrier shows that it has. The carrier's consent alone moves nothing.
type activationService struct {
	*edge
	from  *carrierService
	proof *evidenceService
}

// Activate implements admin.ActivationDesk.
func (s *activationService) Activate(ctx context.Context, by admin.Person, id string, in admin.Activating) (admin.Activation, error) {
	d, err := s.state(ctx, id)
	if err != nil {
		return admin.Activation{}, problem(err)
	}
	link, err := s.carried.read(ctx, string(d.o().ID))
	if err != nil {
		return admin.Activation{}, problem(err)
	}
	at := d.status.Now.UTC()
	if in.At != "" {
		if at, err = instantOf(in.At, d.p()); err != nil {
			return admin.Activation{}, problem(err)
		}
	}
	if err := s.activatable(d, &link, at); err != nil {
		return admin.Activation{}, problem(err)
	}
	if why, err := s.unflippable(ctx, d); err != nil || why != "" && !at.After(d.status.Now) {
		return admin.Activation{}, problem(cmp.Or(err, error(admin.NewProblem(http.StatusConflict, "edge_missing", "%s", why))))
	}
	p, err := s.activations.read(ctx, id)
	if err != nil {
		return admin.Activation{}, problem(err)
	}
	if was := &p.Value; p.there() && was.Over == "" && was.Trouble == "" && was.Begun(s.now()) {
		return admin.Activation{}, admin.NewProblem(http.StatusConflict, "refused", "cutover %s: %s", id, was.Says())
	}
	source, err := s.from.source(link.Value.Carrier)
	if err != nil {
		return admin.Activation{}, err
	}
	port, err := source.Port(ctx, link.Value.ID)
	if err != nil {
		return admin.Activation{}, unfetched(err)
	}
	if err := source.WouldActivate(link.Value.ID, port, at); err != nil {
		return admin.Activation{}, admin.NewProblem(http.StatusConflict, "refused", "cutover %s: %s", id, err)
	}
	a := carrier.Activation{Carrier: link.Value.Carrier, ID: link.Value.ID, By: by.Name, At: at, Taken: s.now(), Desk: !at.After(d.status.Now)}
	if was := &p.Value; p.there() && was.Over == "" {
		a.Waits, a.Tried = was.Waits, was.Tried // the carrier still knows of it
	}
	p, err = s.activations.write(ctx, p, a, ledger.Note{Kind: "activation_planned", Who: by.Name, Cutover: d.p().ID, Order: string(d.o().ID),
		Detail: detail(map[string]any{"carrier": a.Carrier, "id": a.ID, "at": a.At})})
	switch {
	case err != nil:
	case a.Desk:
		p, err = s.ask(ctx, p, d)
	default:
		p, err = s.hold(ctx, p, d)
	}
	return shownActivation(&p), problem(err)
}

// activatable says why a cutover cannot be flipped by its carrier's activation, nil when it can.
func (s *activationService) activatable(d *cutoverState, link *document[carriedDoc], at time.Time) error {
	id, live := d.p().ID, d.live()
	refused := func(text string, args ...any) error {
		return admin.NewProblem(http.StatusConflict, "refused", text, args...)
	}
	switch {
	case live == nil || live.Phase != order.Armed:
		return refused("cutover %s is not armed; arm it first, so that it can flip when the numbers go over", id)
	case d.p().Purpose != order.Arrive:
		return refused("cutover %s takes numbers away from the new side, which no activation does; flip it with cutoverctl flip %s", id, id)
	case d.p().Mode != order.OnEvidence || d.p().Evidence == nil || !d.p().Evidence.Webhook:
		return refused("cutover %s does not flip on its carrier's word; plan it with mode: on_evidence and evidence: { provider_webhook: true }", id)
	case !link.there():
		return refused("order %s did not come from a carrier, so nobody here can activate it; take it over with cutoverctl orders import CARRIER:ORDER", d.o().ID)
	}
	source, err := s.from.source(link.Value.Carrier)
	if err != nil {
		return err
	}
	if !source.Activates() {
		return refused("%s activates no numbers by API; activate them in its portal, and the cutover flips on its word", link.Value.Carrier)
	}
	_, err = d.p().FlipAt(at)
	return err
}

func shownActivation(p *document[carrier.Activation]) admin.Activation {
	a := &p.Value
	out := admin.Activation{Cutover: p.ID, Carrier: a.Carrier, Order: a.ID, At: a.At, Trouble: a.Trouble, Says: a.Says()}
	if !a.Asked.IsZero() {
		out.Asked = &a.Asked
	}
	if !a.Proven.IsZero() {
		out.Proven = &a.Proven
	}
	return out
}

// hold has the carrier wait for the instant of an activation. Left alone, it would activate the
// numbers by its own date.
func (s *activationService) hold(ctx context.Context, p document[carrier.Activation], d *cutoverState) (document[carrier.Activation], error) {
	source, port, err := s.fetch(ctx, &p.Value)
	if err != nil {
		return p, err
	}
	a := p.Value
	a.Waits, err = source.Hold(ctx, a.ID, port, a.At)
	a.Held = s.now()
	if next, declined, err := s.declined(ctx, p, a, d, err); declined || err != nil {
		return next, err
	}
	next, err := s.activations.write(ctx, p, a, ledger.Note{})
	return next, unlessConflicted(err)
}

// declined pages somebody when a carrier will not do what it was asked.
func (s *activationService) declined(ctx context.Context, p document[carrier.Activation], a carrier.Activation, d *cutoverState, failed error) (_ document[carrier.Activation], declined bool, err error) {
	var no *fetch.DeclinedError
	if !errors.As(failed, &no) {
		return p, false, failed
	}
	a.Trouble = no.Error() + ": the numbers of cutover " + p.ID + " stay where they are; it flips if they go over all the same"
	if !a.Tried.IsZero() {
		a.Trouble = no.Error() + "; it was asked before for the numbers of cutover " + p.ID + " and gave no answer, so they may go over: see with the carrier. The cutover flips when they do"
	}
	p, err = s.alarm(ctx, p, a, d, "activation_declined")
	return p, true, err
}

// fetch asks the carrier how its order stands.
func (s *activationService) fetch(ctx context.Context, a *carrier.Activation) (*carrierSource, *carrier.Port, error) {
	source, err := s.from.source(a.Carrier)
	if err != nil {
		return nil, nil, err
	}
	port, err := source.Port(ctx, a.ID)
	return source, port, err
}

// ask has the carrier activate the numbers, unless it has already: an edge may have asked and
// crashed before it could write that down.
func (s *activationService) ask(ctx context.Context, p document[carrier.Activation], d *cutoverState) (document[carrier.Activation], error) {
	asked := s.now()
	source, port, err := s.fetch(ctx, &p.Value)
	if err == nil {
		p, err = s.seen(ctx, p, d, port, asked)
	}
	if err != nil || !p.Value.Proven.IsZero() {
		return p, err
	}
	a := p.Value
	switch why, err := s.unflippable(ctx, d); {
	case err != nil || why != "" && why == a.Trouble:
		return p, err
	case why != "":
		a.Trouble = why
		return s.alarm(ctx, p, a, d, "activation_waits")
	}
	if !a.Tried.IsZero() || !a.Asking.IsZero() { // nobody here knows what became of that
		heard, err := source.Heard(ctx, a.ID, a.First().Add(-clocksApart))
		if err != nil {
			return p, err
		}
		if heard {
			return s.asked(ctx, p, a, d)
		}
	}
	a.Asking = s.now()
	if p, err = s.activations.write(ctx, p, a, ledger.Note{}); err != nil {
		return p, unlessConflicted(err) // another edge asks
	}
	asking, cancel := context.WithTimeout(ctx, carrier.AskWithin)
	err = source.Activate(asking, a.ID, port)
	cancel()
	a.Asking = time.Time{}
	var later *fetch.LaterError
	if errors.As(err, &later) { // whoever is next need not wait for this edge
		a.Tried = s.now()
		writing, cancel := context.WithTimeout(context.WithoutCancel(ctx), time.Second)
		defer cancel()
		next, failed := s.activations.write(writing, p, a, ledger.Note{})
		return next, errors.Join(err, unlessConflicted(failed))
	}
	if err != nil {
		a.Asked = s.now()
		next, _, err := s.declined(ctx, p, a, d, err)
		return next, err
	}
	return s.asked(ctx, p, a, d)
}

// clocksApart is by how much a carrier's clock may be behind.
const clocksApart = time.Minute

// asked notes that the carrier has agreed to activate the numbers.
func (s *activationService) asked(ctx context.Context, p document[carrier.Activation], a carrier.Activation, d *cutoverState) (document[carrier.Activation], error) {
	a.Asked, a.Asking, a.Trouble = s.now(), time.Time{}, ""
	next, err := s.activations.write(ctx, p, a, ledger.Note{Kind: "activation_asked", Who: a.By, Cutover: d.p().ID, Order: string(d.o().ID), Detail: detail(map[string]any{"carrier": a.Carrier, "id": a.ID})})
	return next, unlessConflicted(err)
}

// look sees whether the carrier shows numbers as active.
func (s *activationService) look(ctx context.Context, p document[carrier.Activation], d *cutoverState) (document[carrier.Activation], error) {
	asked := s.now()
	_, port, err := s.fetch(ctx, &p.Value)
	if err != nil {
		return p, err
	}
	return s.seen(ctx, p, d, port, asked)
}

// seen flips the cutover when the carrier shows a number as active. After the flip the order
// follows its carrier until every number is active.
func (s *activationService) seen(ctx context.Context, p document[carrier.Activation], d *cutoverState, port *carrier.Port, asked time.Time) (document[carrier.Activation], error) {
	active := port.Activated()
	if len(active) == 0 {
		return p, nil
	}
	a, l := p.Value, d.live()
	flipped := l != nil && l.Phase == order.Flipped
	if a.Proven.IsZero() {
		number := active[0]
		if !flipped {
			var proves bool
			var err error
			if number, proves, err = s.proof.byCarrier(ctx, a.Carrier, p.ID, active, d.o().Numbers); err != nil || !proves {
				return p, err
			}
		}
		a.Proven, a.Trouble = s.now(), ""
		next, err := s.activations.write(ctx, p, a, ledger.Note{Kind: "activation_proven", Who: a.Carrier, Cutover: d.p().ID, Order: string(d.o().ID), Detail: detail(map[string]any{"number": number, "active": len(active)})})
		return next, unlessConflicted(err)
	}
	if !flipped {
		return p, nil
	}
	link, err := s.carried.read(ctx, string(d.o().ID))
	if err == nil {
		err = s.from.follow(ctx, link, port, asked)
	}
	if err != nil || len(active) < len(port.List()) {
		return p, err
	}
	a.Over = a.Carrier + " has activated all numbers"
	next, err := s.activations.write(ctx, p, a, ledger.Note{})
	return next, unlessConflicted(err)
}

// alarm pages somebody, and writes down what went wrong.
func (s *activationService) alarm(ctx context.Context, p document[carrier.Activation], a carrier.Activation, d *cutoverState, kind string) (document[carrier.Activation], error) {
	note := ledger.Note{Kind: kind, Who: reconcilerName, Cutover: cutover.ID(p.ID), Order: string(d.o().ID), Detail: detail(map[string]any{"text": a.Trouble, "page": true})}
	s.log.Warn("cutover: "+a.Trouble, "cutover", p.ID)
	if err := unlessTold(s.o.Chain.Tell(ctx, ledger.Event{Kind: "cutover." + kind, Cutover: note.Cutover, Order: note.Order, Detail: note.Detail, Operation: "cutover/" + p.ID + "/" + kind + "/" + p.Revision.String()})); err != nil {
		return p, err
	}
	next, err := s.activations.write(ctx, p, a, note)
	return next, unlessConflicted(err)
}
