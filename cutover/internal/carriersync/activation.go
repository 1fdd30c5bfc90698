package carriersync

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/speakops/sipedge/cutover/internal/carrier"
	"github.com/speakops/sipedge/cutover/internal/carrier/fetch"
	"github.com/speakops/sipedge/cutover/internal/change"
	"github.com/speakops/sipedge/cutover/internal/docstore"
	"github.com/speakops/sipedge/cutover/internal/orders"
	"github.com/speakops/sipedge/cutover/ledger"
	"github.com/speakops/sipedge/cutover/order"
)

const (
	activationKind = "activations"
	maxCarrierSkew = time.Minute // how far a carrier's clock may be behind
)

// Activation is a stored request that a carrier activate the numbers of the cutover with the same
// ID. The cutover flips when the carrier shows a number as active, not when it accepts the request.
type Activation = docstore.Doc[carrier.Activation]

// Activate has the carrier activate the numbers of an armed cutover at the given time, or now if
// when is empty.
func (s *Service) Activate(ctx context.Context, who, id, when string) (doc Activation, err error) {
	st, err := s.cfg.Cutovers.State(ctx, id)
	if err != nil {
		return doc, err
	}
	at := st.Status.Now.UTC()
	if when != "" {
		if at, err = st.ParseTime(when); err != nil {
			return doc, err
		}
	}
	link, account, err := s.checkActivatable(ctx, st, at)
	if err != nil {
		return doc, err
	}
	immediate := !at.After(st.Status.Now)
	if blocker, err := s.flipBlocker(ctx, st); err != nil {
		return doc, err
	} else if blocker != "" && immediate {
		return doc, orders.Errorf(EdgeMissing, "%s", blocker)
	}
	if doc, err = s.activations.Get(ctx, id); err != nil {
		return doc, err
	}
	old := doc.Value
	if doc.Exists() && old.Over == "" && old.Trouble == "" && old.Begun(s.now()) {
		return doc, orders.Errorf(orders.Refused, "cutover %s: %s", id, old.Says())
	}
	port, err := account.Port(ctx, link.ID)
	if err != nil {
		return doc, &CarrierError{err}
	}
	if err := account.WouldActivate(link.ID, port, at); err != nil {
		return doc, orders.Errorf(orders.Refused, "cutover %s: %s", id, err)
	}
	doc.Value = carrier.Activation{Carrier: link.Carrier, ID: link.ID, By: who, At: at, Taken: s.now(), Desk: immediate}
	if old.Over == "" {
		doc.Value.Waits, doc.Value.Tried = old.Waits, old.Tried // the carrier remembers the earlier request
	}
	a := &attempt{s, st, doc}
	if err = a.save(ctx, "activation_planned", who, docstore.Fields{"carrier": link.Carrier, "id": link.ID, "at": at}); err != nil {
		return doc, err
	}
	step := a.hold
	if immediate {
		step = a.request
	}
	err = docstore.IgnoreConflict(step(ctx))
	return a.doc, err
}

// checkActivatable fails unless the carrier's activation can flip the cutover at the given time.
func (s *Service) checkActivatable(ctx context.Context, st *change.State, at time.Time) (*Link, *Account, error) {
	link, err := s.links.Get(ctx, st.OrderDoc.ID)
	switch id, plan := st.ID(), st.Plan(); {
	case err != nil:
	case st.Recorded() != order.Armed:
		err = orders.Errorf(orders.Refused, "cutover %s is not armed; arm it first, so that it can flip when the numbers are activated", id)
	case plan.Purpose != order.Arrive:
		err = orders.Errorf(orders.Refused, "cutover %s is not a port-in, so there is nothing to activate; to flip it: cutoverctl flip %s", id, id)
	case plan.Mode != order.OnEvidence || plan.Evidence == nil || !plan.Evidence.Webhook:
		err = orders.Errorf(orders.Refused, "cutover %s is not set to flip when the carrier reports activation; plan it with \"mode: on_evidence\" and \"evidence: { provider_webhook: true }\"", id)
	case !link.Exists():
		err = orders.Errorf(orders.Refused, "order %s is not linked to a carrier, so it cannot be activated from here; import it with cutoverctl orders import CARRIER:ORDER", link.ID)
	}
	if err != nil {
		return nil, nil, err
	}
	account, err := s.cfg.Accounts.Get(link.Value.Carrier)
	if err != nil {
		return nil, nil, err
	}
	if !account.Activates() {
		return nil, nil, orders.Errorf(orders.Refused, "%s has no activation API; activate the numbers in its portal. The cutover flips when the carrier reports them as active", link.Value.Carrier)
	}
	_, err = st.Plan().FlipAt(at)
	return &link.Value, account, err
}

// flipBlocker returns why an armed cutover could not flip now, or "". The carrier must not be asked
// then: calls would keep going to the side that loses the numbers.
func (s *Service) flipBlocker(ctx context.Context, st *change.State) (string, error) {
	if st.Recorded() != order.Armed {
		return "", nil
	}
	if hold := st.Held(); hold != nil {
		return fmt.Sprintf("activation of cutover %s is paused because %s put the cutover on hold. To continue: cutoverctl resume %[1]s", st.ID(), hold.By), nil
	}
	beats, err := s.cfg.Fleet.Fleet(ctx)
	missing := orders.MissingMembers(&st.Status, beats)
	if err != nil || len(missing) == 0 {
		return "", err
	}
	return fmt.Sprintf("activation of cutover %s is waiting because edge %s is not responding, and every edge must acknowledge the flip. Start that edge, or if it is permanently stopped: %s",
		st.ID(), missing[0].Edge.Name(), missing[0].Edge.OffCommand()), nil
}

// AdvanceActivation takes the next step of an activation. It does nothing that matters if doc is
// out of date, because every request to the carrier follows a conditional write.
func (s *Service) AdvanceActivation(ctx context.Context, doc Activation) error {
	st, err := s.cfg.Cutovers.State(ctx, doc.ID)
	if err != nil {
		return err
	}
	a := &attempt{s, st, doc}
	switch v := &a.doc.Value; v.Next(s.now(), st.Recorded(), st.Plan().WindowClose.UTC) {
	case carrier.Wait:
		err = a.hold(ctx)
	case carrier.Ask:
		err = a.request(ctx)
	case carrier.Look:
		_, _, err = a.check(ctx)
	case carrier.Alarm:
		err = a.alert(ctx, "activation_silent", v.Carrier+" has not activated any numbers in cutover "+doc.ID+", and activation is five minutes overdue. Routing is unchanged, and the cutover will flip when a number becomes active. Contact the carrier or cancel the cutover")
	case carrier.CallOff:
		err = a.callOff(ctx)
	}
	return docstore.IgnoreConflict(err)
}

// attempt is one step of an activation. Its methods update doc, and fail with a conflict if another
// edge has taken over.
type attempt struct {
	service *Service
	st      *change.State
	doc     Activation
}

// save writes the activation, with a journal entry unless kind is empty.
func (a *attempt) save(ctx context.Context, kind, who string, fields docstore.Fields) (err error) {
	var note ledger.Note
	if kind != "" {
		note = a.st.Note(kind, who, docstore.Detail(fields))
	}
	a.doc, err = a.service.activations.Put(ctx, a.doc, note)
	return err
}

// alert pages an operator and stores the problem.
func (a *attempt) alert(ctx context.Context, kind, problem string) error {
	a.doc.Value.Trouble = problem
	fields := docstore.Fields{"text": problem, "page": true}
	key := "cutover/" + a.doc.ID + "/" + kind + "/" + a.doc.Revision.String()
	if err := a.service.journal.Page(ctx, "cutover", key, a.st.Note(kind, docstore.System, docstore.Detail(fields))); err != nil {
		return err
	}
	return a.save(ctx, kind, docstore.System, fields)
}

func (a *attempt) fetch(ctx context.Context) (*Account, *carrier.Port, error) {
	account, err := a.service.cfg.Accounts.Get(a.doc.Value.Carrier)
	if err != nil {
		return nil, nil, err
	}
	port, err := account.Port(ctx, a.doc.Value.ID)
	return account, port, err
}

// hold has the carrier wait for our request instead of activating on its own date.
func (a *attempt) hold(ctx context.Context) error {
	account, port, err := a.fetch(ctx)
	if err != nil {
		return err
	}
	v := &a.doc.Value
	v.Waits, err = account.Hold(ctx, v.ID, port, v.At)
	if v.Held = a.service.now(); err != nil {
		return a.alertIfDeclined(ctx, err)
	}
	return a.save(ctx, "", "", nil)
}

// alertIfDeclined raises an alert if err is the carrier's refusal, and returns any other error.
func (a *attempt) alertIfDeclined(ctx context.Context, err error) error {
	var declined *fetch.DeclinedError
	if !errors.As(err, &declined) {
		return err
	}
	problem := declined.Error() + ". Routing for cutover " + a.doc.ID + " is unchanged. The cutover will still flip if the numbers are activated later"
	if !a.doc.Value.Tried.IsZero() {
		problem = declined.Error() + ". An earlier activation request for cutover " + a.doc.ID + " got no response, so the numbers may still be activated, which would trigger the flip. Contact the carrier"
	}
	return a.alert(ctx, "activation_declined", problem)
}

// request asks the carrier to activate the numbers, unless an earlier request has reached it.
func (a *attempt) request(ctx context.Context) error {
	s, v := a.service, &a.doc.Value
	account, port, err := a.check(ctx)
	if err != nil || !v.Proven.IsZero() {
		return err
	}
	switch blocker, err := s.flipBlocker(ctx, a.st); {
	case err != nil || blocker != "" && blocker == v.Trouble:
		return err
	case blocker != "":
		return a.alert(ctx, "activation_waits", blocker)
	}
	received := false
	if !v.Tried.IsZero() || !v.Asking.IsZero() { // the outcome of an earlier request is unknown
		if received, err = account.Heard(ctx, v.ID, v.First().Add(-maxCarrierSkew)); err != nil {
			return err
		}
	}
	if !received {
		v.Asking = s.now()
		if err := a.save(ctx, "", "", nil); err != nil {
			return err
		}
		bounded, cancel := context.WithTimeout(ctx, carrier.AskWithin)
		err = account.Activate(bounded, v.ID, port)
		cancel()
	}
	v.Asking = time.Time{}
	var retry *fetch.LaterError
	if errors.As(err, &retry) { // let the next attempt start without waiting for this edge
		v.Tried = s.now()
		saving, cancel := context.WithTimeout(context.WithoutCancel(ctx), time.Second)
		defer cancel()
		return errors.Join(err, docstore.IgnoreConflict(a.save(saving, "", "", nil)))
	}
	if v.Asked = s.now(); err != nil {
		return a.alertIfDeclined(ctx, err)
	}
	v.Trouble = ""
	return a.save(ctx, "activation_asked", v.By, docstore.Fields{"carrier": v.Carrier, "id": v.ID})
}

// check fetches the order and flips the cutover if a number is active. After the flip, it keeps the
// order up to date until all numbers are.
func (a *attempt) check(ctx context.Context) (*Account, *carrier.Port, error) {
	s, v, requested := a.service, &a.doc.Value, a.service.now()
	account, port, err := a.fetch(ctx)
	if err != nil {
		return nil, nil, err
	}
	switch active, flipped := port.Activated(), a.st.Recorded() == order.Flipped; {
	case len(active) == 0:
	case v.Proven.IsZero():
		number, counts := active[0], true
		if !flipped {
			number, counts, err = s.countActive(ctx, v.Carrier, a.doc.ID, active, a.st.Order().Numbers)
		}
		if err == nil && counts {
			v.Proven, v.Trouble = s.now(), ""
			err = a.save(ctx, "activation_proven", v.Carrier, docstore.Fields{"number": number, "active": len(active)})
		}
	case flipped:
		if err = s.Apply(ctx, a.st.OrderDoc.ID, port, requested); err == nil && len(active) >= len(port.List()) {
			v.Over = v.Carrier + " has activated all numbers"
			err = a.save(ctx, "", "", nil)
		}
	}
	return account, port, err
}

// callOff ends the activation of a cutover that will not flip.
func (a *attempt) callOff(ctx context.Context) error {
	v := &a.doc.Value
	switch v.Over = "activation stopped: the cutover will not flip"; {
	case !v.Asked.IsZero() || !v.Tried.IsZero() || !v.Asking.IsZero():
		return a.alert(ctx, "activation_called_off", v.Carrier+" was asked to activate the numbers of cutover "+a.doc.ID+", but the cutover will no longer flip. "+
			"Ask the carrier whether the activation will still go ahead")
	case v.Waits:
		return a.alert(ctx, "activation_called_off", v.Carrier+" is still waiting for an activation request for cutover "+a.doc.ID+", but the cutover will no longer flip. "+
			"In the carrier's portal, either set order "+v.ID+" to activate on its FOC date or cancel the order")
	}
	return a.save(ctx, "", "", nil)
}
