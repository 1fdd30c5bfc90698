package office

import (
	"cmp"
	"context"
	"encoding/json"
	"net/http"
	"reflect"
	"slices"
	"strings"
	"time"

	"github.com/speakops/sipedge/cutover/ledger"
	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/sipedge/admin"
)

// orderService is where orders and plans are handed in, and the world's word about them.
type orderService struct {
	*edge
	linter   *linter
	views    *cutoverViews
	outcomes *reconciler
}

// Orders implements admin.OrderDesk.
func (s *orderService) Orders(ctx context.Context) ([]admin.Order, error) {
	all, err := s.orders.all(ctx)
	if err != nil {
		return nil, problem(err)
	}
	leaving, err := s.portOuts.byID(ctx)
	if err != nil {
		return nil, problem(err)
	}
	carried, err := s.carried.byID(ctx)
	if err != nil {
		return nil, problem(err)
	}
	out := make([]admin.Order, len(all))
	for i := range all {
		out[i] = shownOrder(&all[i].Value.Order)
		r := leaving(all[i].ID)
		out[i].PortOut = shownPortOut(&r, s.now())
		out[i].CarrierOrder = shownCarried(carried(all[i].ID))
	}
	slices.SortFunc(out, func(a, b admin.Order) int { return cmp.Compare(a.Order, b.Order) })
	return out, nil
}

// Order implements admin.OrderDesk.
func (s *orderService) Order(ctx context.Context, id string) (admin.Order, error) {
	p, err := s.orders.read(ctx, id)
	switch {
	case err != nil:
		return admin.Order{}, problem(err)
	case !p.there():
		return admin.Order{}, noOrder(id)
	}
	return s.whole(ctx, &p.Value.Order)
}

// whole is an order with its document, and what its carrier says of it.
func (s *orderService) whole(ctx context.Context, o *order.Order) (admin.Order, error) {
	out := shownOrder(o)
	c, err := s.carried.read(ctx, string(o.ID))
	if err != nil {
		return out, problem(err)
	}
	out.CarrierOrder = shownCarried(c)
	if len(c.Value.Group) > 0 {
		all, err := s.carried.all(ctx)
		if err != nil {
			return out, problem(err)
		}
		out.CarrierOrder.Others = elsewhere(&c.Value, all)
	}
	if err := s.detailed(ctx, o, &out); err != nil {
		return out, problem(err)
	}
	if v := &c.Value; c.there() && out.Details.AtCarrier == nil { // a link that a person has set comes first
		out.Details.AtCarrier = &order.CarrierLink{Carrier: v.Carrier, ID: v.ID, SupportKey: v.Key, URL: v.Page}
	}
	if out.Document, err = order.Encode(*o); err != nil || o.Kind != order.PortOut {
		return out, err
	}
	r, err := s.portOuts.read(ctx, string(o.ID))
	if out.PortOut = shownPortOut(&r, s.now()); out.PortOut != nil && r.Value.Answer == nil {
		out.PortOut.Reasons = r.Value.Accepts()
	}
	return out, problem(err)
}

func shownOrder(o *order.Order) admin.Order {
	out := admin.Order{
		Order: string(o.ID), Kind: string(o.Kind), NumberType: o.NumberType.String(), Count: len(o.Numbers), Scope: string(o.Scope),
		LosingProvider: string(o.LosingProvider), GainingProvider: string(o.GainingProvider), CustomerAssignment: string(o.CustomerAssignment),
		PortingState: o.PortingState.String(), Validation: string(o.Validation.State), Revision: o.Revision,
	}
	if o.LOA != nil {
		out.LOA = o.LOA.Version
	}
	if o.FOC != nil {
		due := o.FOC.Due.UTC.UTC()
		out.FOC, out.Due, out.Zone = o.FOC.Version, &due, o.FOC.Due.Zone
	}
	for _, e := range o.Exceptions {
		out.Exceptions = append(out.Exceptions, admin.OrderException{Kind: string(e.Kind), Side: string(e.Side), Reason: e.Reason, Since: e.Since})
	}
	if o.Live != nil {
		out.Cutover, out.Phase = string(o.Live.Cutover), string(o.Live.Phase)
	}
	return out
}

// draft is a file on its way to become documents.
type draft struct {
	order          document[orderDoc]
	plan           document[planDoc]
	editsO, editsP bool
	wantsO, wantsP bool
}

// Plan implements admin.OrderDesk.
func (s *orderService) Plan(ctx context.Context, by admin.Person, file admin.PlanFile) (admin.Planned, error) {
	in, err := order.ParseFile([]byte(file.Text), time.LoadLocation)
	if err != nil {
		return admin.Planned{}, problem(err)
	}
	d, err := s.draft(ctx, by, &in)
	if err != nil {
		return admin.Planned{}, problem(err)
	}
	if !file.DryRun {
		if err := s.keep(ctx, by, d); err != nil {
			return admin.Planned{}, problem(err)
		}
	}
	out := admin.Planned{DryRun: file.DryRun, Lint: admin.Lint{Findings: []admin.Finding{}}}
	if d.wantsO {
		o := shownOrder(&d.order.Value.Order)
		out.Order = &o
	}
	if !d.wantsP {
		return out, nil
	}
	c, err := s.views.shown(ctx, &d.order.Value.Order, &d.plan)
	if err != nil {
		return out, problem(err)
	}
	out.Cutover = &c
	report, err := s.linter.lint(ctx, &d.order.Value.Order, &d.plan.Value.Plan)
	out.Lint = shownLint(report, &d.plan.Value.Plan)
	return out, problem(err)
}

// draft holds a file against what is there already.
func (s *orderService) draft(ctx context.Context, by admin.Person, in *order.File) (*draft, error) {
	d := &draft{wantsO: in.Order != nil, wantsP: in.Cutover != nil}
	id := ""
	if in.Cutover != nil {
		id = string(in.Cutover.Order)
	}
	if in.Order != nil {
		if id != "" && id != string(in.Order.ID) {
			return nil, admin.NewProblem(http.StatusUnprocessableEntity, "invalid", "the cutover is for order %s and the file has order %s; make them one", id, in.Order.ID)
		}
		id = string(in.Order.ID)
	}
	var err error
	if d.order, err = s.orders.read(ctx, id); err != nil {
		return nil, err
	}
	switch {
	case in.Order != nil:
		err = s.draftOrder(d, in.Order)
	case !d.order.there():
		err = noOrder(id)
	}
	if err == nil && in.Cutover != nil {
		err = s.draftPlan(ctx, by, d, in.Cutover)
	}
	return d, err
}

func (s *orderService) draftOrder(d *draft, next *order.Order) error {
	if !d.order.there() {
		next.Revision, next.PortingState = 1, s.stands(next.Numbers)
		d.order.Value, d.editsO = orderDoc{Order: *next}, true
		return next.Check()
	}
	was := d.order.Value.Order
	if what, event := retold(&was, next); what != "" {
		text, err := order.EncodeEvent(event)
		if err != nil {
			return err
		}
		return admin.NewProblem(http.StatusConflict, "told_not_planned", `the file has another %s than order %s was told, and nothing was changed. If the file is right, tell the order first, and plan again: cutoverctl orders tell %s %s`,
			what, was.ID, was.ID, quoted(string(text)))
	}
	next.Revision, next.Standing = was.Revision, was.Standing
	if reflect.DeepEqual(*next, was) {
		return nil
	}
	edited, err := was.Edit(*next)
	d.order.Value.Order, d.editsO = edited, true
	return err
}

// retold finds what a file says otherwise of an order's standing in the world than
// the order was told, and the event that tells it. What it leaves out, it leaves.
func retold(was, next *order.Order) (what string, event order.Event) {
	foc, loa := next.FOC, next.LOA
	switch {
	case foc != nil && (was.FOC == nil || foc.Version != was.FOC.Version || !foc.Due.Same(was.FOC.Due) || !foc.Until.Same(was.FOC.Until)):
		return "foc", order.FOCReceived{FOC: *foc}
	case loa != nil && (was.LOA == nil || loa.Version != was.LOA.Version || !loa.Signed.Equal(was.LOA.Signed)):
		return "loa", order.LOASigned{LOA: *loa}
	case next.Validation.State != "" && next.Validation.State != was.Validation.State:
		return "account_validation", order.AccountChecked{State: next.Validation.State, Detail: next.Validation.Detail}
	case len(next.Exceptions) > 0 && !reflect.DeepEqual(next.Exceptions, was.Exceptions):
		return "exceptions", differing(was.Exceptions, next.Exceptions)
	}
	return "", nil
}

// differing is the event that brings an order nearer to the exceptions of a file.
func differing(was, next []order.Exception) order.Event {
	for _, e := range next {
		if !slices.Contains(was, e) {
			return order.ExceptionRaised{Exception: e}
		}
	}
	for _, e := range was {
		if !slices.Contains(next, e) {
			return order.ExceptionCleared{Kind: e.Kind, Side: e.Side, Reason: "it is over"}
		}
	}
	return order.ExceptionRaised{Exception: next[0]}
}

// quoted is a text as one word of a shell.
func quoted(text string) string { return "'" + strings.ReplaceAll(text, "'", `'\''`) + "'" }

func (s *orderService) draftPlan(ctx context.Context, by admin.Person, d *draft, next *order.Plan) error {
	var err error
	if d.plan, err = s.plans.read(ctx, string(next.ID)); err != nil {
		return err
	}
	o := &d.order.Value.Order
	if next.FOC == "" && o.FOC != nil {
		next.FOC = o.FOC.Version
	}
	author := cmp.Or(by.Name, "nobody")
	if !d.plan.there() {
		next.Revision, next.Author = 1, author
		d.plan.Value, d.editsP = planDoc{Plan: *next}, true
		return next.Check()
	}
	was := d.plan.Value.Plan
	next.Revision, next.Author = was.Revision, was.Author
	if len(next.Acknowledged) == 0 {
		next.Acknowledged = was.Acknowledged
	}
	if reflect.DeepEqual(*next, was) && d.plan.Value.Ended == "" {
		return nil
	}
	edited, err := was.Edit(*next, author, o.Live)
	d.plan.Value, d.editsP = planDoc{Plan: edited}, true
	return err
}

// keep writes what a file changes, each with its entry in the journal.
func (s *orderService) keep(ctx context.Context, by admin.Person, d *draft) error {
	if d.editsO {
		o := &d.order.Value.Order
		var err error
		if d.order, err = s.orders.write(ctx, d.order, d.order.Value, ledger.Note{Kind: "order_planned", Who: by.Name, Order: string(o.ID),
			Detail: detail(map[string]any{"revision": o.Revision, "numbers": len(o.Numbers), "porting_state": o.PortingState})}); err != nil {
			return err
		}
	}
	if !d.editsP {
		return nil
	}
	p := &d.plan.Value.Plan
	var err error
	d.plan, err = s.plans.write(ctx, d.plan, d.plan.Value, ledger.Note{Kind: "planned", Who: by.Name, Order: string(p.Order), Cutover: p.ID,
		Detail: detail(map[string]any{"revision": p.Revision, "digest": order.ToArm(&d.order.Value.Order, p).Digest()})})
	return err
}

// detail is the JSON of an entry's detail; what it is made of is always JSON.
func detail(v any) string {
	text, err := json.Marshal(v)
	if err != nil || len(text) > 60<<10 {
		return `{"detail":"left out"}`
	}
	return string(text)
}

// Tell implements admin.OrderDesk.
func (s *orderService) Tell(ctx context.Context, by admin.Person, id string, event json.RawMessage) (admin.Order, error) {
	ev, err := order.DecodeEvent(event, time.LoadLocation)
	if err != nil {
		return admin.Order{}, problem(err)
	}
	switch e := ev.(type) {
	case order.CancelAsked:
		e.By = cmp.Or(e.By, by.Name)
		ev = e
	case order.SnapbackAsked:
		e.By = cmp.Or(e.By, by.Name)
		ev = e
	case order.ArmStarted, order.ArmFailed, order.ArmCommitted, order.CutoverCancelled, order.CancelFailed, order.CutoverFlipped, order.CutoverRolledBack, order.CutoverSettled:
		return admin.Order{}, admin.NewProblem(http.StatusUnprocessableEntity, "invalid", "%s is the fleet's to say, not a person's", order.EventName(ev))
	}
	if err := s.writable(ctx); err != nil {
		return admin.Order{}, err
	}
	p, err := s.tell(ctx, by.Name, id, ev)
	if err != nil {
		return admin.Order{}, problem(err)
	}
	s.paid(ctx, id)
	return s.whole(ctx, &p.Value.Order)
}

// tell gives an order the world's word, and cancels its cutover where that takes away what
// it rests on.
func (s *orderService) tell(ctx context.Context, who, id string, ev order.Event) (document[orderDoc], error) {
	s.refresh(ctx, id)
	p, effects, err := s.outcomes.record(ctx, who, id, ev)
	if err != nil {
		return p, err
	}
	if why := wishesCancel(effects); why != "" {
		p = s.outcomes.disarm(ctx, who, p, why)
	}
	return p, nil
}

// refresh writes what has come true of an order's cutover before it is told something new:
// a port that is activated a moment after its flip was not activated too early. The sweeper
// tries again what fails here.
func (s *orderService) refresh(ctx context.Context, id string) {
	p, err := s.orders.read(ctx, id)
	if live := p.Value.Order.Live; err == nil && live != nil {
		_, err = s.outcomes.reconcile(ctx, string(live.Cutover), answer{})
	}
	s.said.once(s.log, "bringing order "+id+" up to date", err)
}

// paid waits a moment until the records have the states that an order owes them,
// so that whoever asks next does not find them apart. Paid or not, it is written
// down.
func (s *orderService) paid(ctx context.Context, id string) {
	ctx, cancel := context.WithTimeout(ctx, 4*s.o.Every)
	defer cancel()
	for {
		p, err := s.orders.read(ctx, id)
		if err != nil || len(p.Value.Owed) == 0 || !pause(ctx, 20*time.Millisecond) {
			return
		}
	}
}

// writable says 403 when nobody in the fleet may write the states that follow.
func (s *orderService) writable(ctx context.Context) error {
	if s.o.Writer != nil {
		return nil
	}
	beats, err := s.o.Runner.Fleet(ctx)
	if err != nil {
		return problem(err)
	}
	for i := range beats {
		if beats[i].Writer && s.now().Sub(beats[i].At) < missing {
			return nil
		}
	}
	return admin.NewProblem(http.StatusForbidden, "no_writer", "porting_state follows what an order is told, and no edge of this fleet may write number records; configure redis.writer on one of them")
}
