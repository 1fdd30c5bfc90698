package office

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"net/http"
	"slices"
	"time"

	"github.com/speakops/sipedge/cutover/internal/carrier"
	"github.com/speakops/sipedge/cutover/internal/carrier/fetch"
	"github.com/speakops/sipedge/cutover/ledger"
	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/sipedge/admin"
)

const (
	pollEvery  = 5 * time.Minute        // while nothing is due
	pollSoon   = 10 * time.Second       // around the date, when the carrier's word may flip a cutover
	askedApart = 2 * time.Second        // an edge that asks is left alone for so long
	ringApart  = 200 * time.Millisecond // however often a carrier rings, one order is fetched so seldom
	firstPause = 10 * time.Second       // after a carrier gave no answer; doubled up to
	longPause  = 10 * time.Minute
)

// carrierPause is how long a carrier is left alone that gives no answer.
type carrierPause struct {
	length time.Duration
	until  time.Time
}

type carrierPauses map[string]carrierPause

// answered notes how a carrier has answered, and says whether it did.
func (p carrierPauses) answered(name string, err error, now time.Time) bool {
	var later *fetch.LaterError
	if !errors.As(err, &later) {
		delete(p, name)
		return true
	}
	length := min(max(2*p[name].length, firstPause), longPause)
	p[name] = carrierPause{length, now.Add(max(length, later.After))}
	return false
}

// pollLease is held by the edge that polls carriers.
const pollLease = "carriers"

// following asks carriers about the orders that follow them, on one edge at a time, until
// ctx ends.
func (s *carrierService) following(ctx context.Context) error {
	defer s.release(pollLease)
	p := newPoller(s)
	for pause(ctx, s.o.Every) {
		if s.committed() != nil && s.holds(ctx, pollLease) {
			p.round(ctx)
		}
	}
	return nil
}

// poller remembers how carriers have answered from one round of polls to the next.
type poller struct {
	service *carrierService
	pauses  carrierPauses
	listed  map[string]listing
	failed  []string // names of polls, the one that failed last at the end
}

func newPoller(s *carrierService) *poller {
	return &poller{service: s, pauses: carrierPauses{}, listed: map[string]listing{}}
}

// round polls every order and list of port-outs that is due. Polls that have failed come last:
// a failure pauses the whole carrier, so one that always fails would otherwise block those behind it.
func (p *poller) round(ctx context.Context) {
	s, polls := p.service, p.polls(ctx)
	p.failed = slices.DeleteFunc(p.failed, func(name string) bool { return polls[name] == nil })
	others := slices.DeleteFunc(slices.Sorted(maps.Keys(polls)), func(name string) bool { return slices.Contains(p.failed, name) })
	for _, name := range slices.Concat(others, p.failed) {
		if ctx.Err() != nil || !s.holds(ctx, pollLease) {
			return
		}
		err := polls[name]()
		s.said.once(s.log, name, err)
		if err != nil {
			p.failed = append(slices.DeleteFunc(p.failed, func(other string) bool { return other == name }), name)
		}
	}
}

// polls are all of them, by the name that the log gives them. One that is not due does nothing.
func (p *poller) polls(ctx context.Context) map[string]func() error {
	s, all := p.service, map[string]func() error{}
	links, err := s.carried.all(ctx)
	s.said.once(s.log, "reading the orders that follow carriers", err)
	for _, link := range links {
		all["following "+link.Value.Carrier+":"+link.Value.ID] = func() error { return s.look(ctx, link, p.pauses) }
	}
	for name, source := range *s.sources.Load() {
		if !source.ListsPortOuts() {
			continue
		}
		all["listing the port-outs of "+name] = func() error {
			if s.now().Before(p.pauses[name].until) {
				return nil
			}
			return s.portOutsOf(ctx, name, source, p.listed, p.pauses)
		}
	}
	return all
}

const (
	maxRungs    = 64 // wait here; the edge that follows carriers finds the others in the store
	ringsAtOnce = 4
)

// answeringRings asks carriers about the orders for which they have just rung here, so that a
// number that is active is flipped at once. What fails is left to the edge that follows
// carriers.
func (s *carrierService) answeringRings(ctx context.Context) error {
	pauses := carrierPauses{}
	for {
		select {
		case <-ctx.Done():
			return nil
		case id := <-s.rung:
			var err error
			for range ringTries {
				var answered bool
				if answered, err = s.answerRing(ctx, id, pauses); answered || err != nil || !pause(ctx, ringApart) {
					break
				}
			}
			s.said.once(s.log, "answering a webhook about "+id, err)
		}
	}
}

// ringTries is how often a ring is looked at that comes while somebody asks the carrier already:
// that answer may be older.
const ringTries = 5

// answerRing fetches an order, and says whether that was done since its carrier rang.
func (s *carrierService) answerRing(ctx context.Context, id string, pauses carrierPauses) (bool, error) {
	link, err := s.carried.read(ctx, id)
	if err != nil || !link.there() {
		return true, err
	}
	if err := s.look(ctx, link, pauses); err != nil {
		return false, err
	}
	link, err = s.carried.read(ctx, id)
	return !link.Value.Rung.After(link.Value.Tried), err
}

// look asks a carrier about one order when it is time to.
func (s *carrierService) look(ctx context.Context, link document[carriedDoc], pauses carrierPauses) error {
	v := link.Value
	source := (*s.sources.Load())[v.Carrier]
	if source == nil || s.now().Before(pauses[v.Carrier].until) {
		return nil
	}
	p, err := s.orders.read(ctx, link.ID)
	if err != nil || !p.there() || !s.due(&v, &p.Value.Order) {
		return err
	}
	asked := s.now()
	if asked.Before(v.Rung) { // by another edge's clock; it rang before this question all the same
		asked = v.Rung
	}
	v.Asking = asked
	if link, err = s.carried.write(ctx, link, v, ledger.Note{}); err != nil {
		return unlessConflicted(err) // another edge asks
	}
	port, err := source.Port(ctx, v.ID)
	if !pauses.answered(v.Carrier, err, s.now()) {
		return err
	}
	if err == nil {
		return errors.Join(s.follow(ctx, link, port, asked), s.beside(ctx, link, source, port))
	}
	return errors.Join(err, s.note(ctx, link.ID, func(v *carriedDoc) { v.Tried, v.Problem = asked, fmt.Sprintf("%.900s", err) }))
}

// due says that a carrier is to be asked about an order: it rang, or it is time.
func (s *carrierService) due(v *carriedDoc, o *order.Order) bool {
	if over(o) {
		return false
	}
	now, every := s.now(), s.poll
	if v.Tried.Before(v.Asking) && now.Sub(v.Asking) < askedApart {
		return false // an edge has asked, and waits for the answer
	}
	if o.FOC != nil {
		from, until := o.FOC.Due.UTC, o.FOC.Due.UTC
		if !o.FOC.Until.UTC.IsZero() {
			until = o.FOC.Until.UTC
		}
		if v.State != carrier.Ported && now.After(from.Add(-time.Hour)) && now.Before(until.Add(4*time.Hour)) {
			every = min(every, pollSoon)
		}
	}
	return v.Rung.After(v.Tried) && now.Sub(v.Tried) >= ringApart || now.Sub(v.Tried) >= every
}

// proven counts a carrier's word as evidence for an armed cutover that goes by it.
func (s *carrierService) proven(ctx context.Context, id string, port *carrier.Port) error {
	active := port.Activated()
	p, err := s.orders.read(ctx, id)
	if err != nil || len(active) == 0 || p.Value.Order.Live == nil || p.Value.Order.Live.Phase != order.Armed {
		return err
	}
	live := string(p.Value.Order.Live.Cutover)
	plan, err := s.plans.read(ctx, live)
	if err != nil || !goesByCarrier(&p.Value, &plan.Value.Plan) {
		return err
	}
	if seen, err := s.tallies.read(ctx, live); err != nil || seen.Value.Met {
		return err // the sweeper flips it
	}
	_, _, err = s.proof.byCarrier(ctx, port.Carrier, live, active, p.Value.Order.Numbers)
	return err
}

// byCarrier counts the first number that is active at a carrier and in the order, and says
// whether it proves something. Numbers that the carrier alone has in the order prove nothing.
func (e *evidenceService) byCarrier(ctx context.Context, name, id string, active, ours order.Numbers) (number routing.PublicNumber, proves bool, err error) {
	i := slices.IndexFunc(active, ours.Has)
	if i < 0 {
		return 0, false, nil
	}
	seen, err := e.Signal(ctx, admin.Person{Name: name}, id, admin.Signal{Kind: string(order.ProviderWebhook), PublicNumber: active[i].String(), Source: name})
	return active[i], seen.Counts || seen.Met, err
}

// goesByCarrier says whether a number that is active at the gaining carrier may flip a cutover.
// That one is active says nothing of numbers that are to go back, or that were rolled back
// since.
func goesByCarrier(v *orderDoc, p *order.Plan) bool {
	return p.Mode == order.OnEvidence && p.Purpose == order.Arrive && v.Returned[p.ID].IsZero()
}

// maxRing bounds the body of a webhook.
const maxRing = 256 << 10

// CarrierHooks takes webhooks of carriers at POST /v1/carriers/{name}/webhook, and nothing
// else. What they say is not believed: the orders that they name are fetched.
func (s *carrierService) CarrierHooks() http.Handler {
	mux := http.NewServeMux()
	mux.HandleFunc("POST /v1/carriers/{name}/webhook", func(w http.ResponseWriter, r *http.Request) {
		source := (*s.sources.Load())[r.PathValue("name")]
		if source == nil {
			http.Error(w, "not found", http.StatusNotFound)
			return
		}
		body, err := io.ReadAll(http.MaxBytesReader(w, r.Body, maxRing))
		var forged error
		if err == nil {
			forged = source.seal.Check(&carrier.Call{Header: r.Header.Get, Query: r.URL.RawQuery, Body: body}, s.now())
			s.said.once(s.log, "taking webhooks of "+r.PathValue("name"), forged)
		}
		switch {
		case err != nil:
			http.Error(w, "the body is too long, or broken off", http.StatusRequestEntityTooLarge)
		case forged != nil:
			http.Error(w, "not signed by this carrier, or too old", http.StatusUnauthorized)
		case s.repliesPortOut(w, r, source, body):
		case s.ring(r.Context(), r.PathValue("name"), source, body) != nil:
			http.Error(w, "try again", http.StatusServiceUnavailable)
		default:
			w.WriteHeader(http.StatusNoContent)
		}
	})
	return mux
}

// ring notes that a carrier has news of every order whose number is in a webhook, or of
// numbers that leave.
func (s *carrierService) ring(ctx context.Context, name string, source *carrierSource, body []byte) error {
	if source.NamesPortOut(body) {
		return s.ringPortOuts(ctx, name)
	}
	if done := source.PortOutDone(body); done != nil {
		return s.leaving.left(ctx, name, source.seal.Kind, done)
	}
	links, err := s.carried.all(ctx)
	if err != nil {
		return err
	}
	for _, link := range links {
		if link.Value.Carrier != name || !bytes.Contains(body, []byte(link.Value.ID)) {
			continue
		}
		if err := s.note(ctx, link.ID, func(v *carriedDoc) { v.Rung = v.rungAt(s.now()) }); err != nil {
			return err
		}
		select {
		case s.rung <- link.ID:
		default:
		}
	}
	return nil
}

// rungAt is when a webhook came that is here now. Another edge, whose clock is ahead, may have
// asked the carrier before: the webhook is later than that.
func (v *carriedDoc) rungAt(now time.Time) time.Time {
	for _, asked := range []time.Time{v.Asking, v.Tried} {
		if !now.After(asked) {
			now = asked.Add(time.Microsecond)
		}
	}
	return now
}

// follow tells an order what its carrier says, and makes or moves its cutover. asked is when
// the carrier was asked: a webhook that came since then wants another answer.
func (s *carrierService) follow(ctx context.Context, link document[carriedDoc], port *carrier.Port, asked time.Time) error {
	link, err := s.carried.read(ctx, link.ID)
	if err != nil || !link.there() || link.Value.Tried.After(asked) { // somebody has asked later, and was faster; not every carrier says when an order changed
		return err
	}
	was := link.Value
	if port.Updated.Before(was.Updated) { // a copy at the carrier that lags behind
		return s.note(ctx, link.ID, func(v *carriedDoc) { v.Tried = asked })
	}
	if port.State != carrier.Cancelling && port.State != carrier.Cancelled { // the flip does not wait for what is written of it
		if err := s.proven(ctx, link.ID, port); err != nil {
			return err
		}
	}
	refused, err := s.tellAll(ctx, link.ID, was.State, port)
	if err != nil {
		return err
	}
	plan, err := s.plan(ctx, link.ID, &was)
	if err != nil {
		return err
	}
	if err := s.proven(ctx, link.ID, port); err != nil {
		return err
	}
	if err := s.tellOfList(ctx, link.ID, &was, refused); err != nil {
		return err
	}
	if err := s.join(ctx, link, port); err != nil {
		return err
	}
	return s.note(ctx, link.ID, func(v *carriedDoc) {
		v.Plan = max(v.Plan, plan)
		if source, err := s.source(v.Carrier); err == nil {
			v.Page = source.pageOf(v.ID)
		}
		if port.Updated.Before(v.Updated) {
			return // another edge has a newer answer by now
		}
		v.Key, v.Parent, v.Status, v.State, v.Created, v.Updated = port.Key, port.Parent, port.Status, port.State, port.Created, port.Updated
		if v.Tried, v.Fetched, v.Problem = asked, s.now(), ""; refused != nil {
			v.Problem = fmt.Sprintf("%.900s", refused)
		}
	})
}

// note changes what is kept of a carrier's order, as it is by then.
func (s *carrierService) note(ctx context.Context, id string, change func(*carriedDoc)) error {
	for {
		link, err := s.carried.read(ctx, id)
		if err != nil || !link.there() {
			return err // it was deleted
		}
		next := link.Value
		change(&next)
		if _, err = s.carried.write(ctx, link, next, ledger.Note{}); !conflicted(err) {
			return err
		}
	}
}

// tellAll brings an order to where its carrier has it. refused is what it does not take.
func (s *carrierService) tellAll(ctx context.Context, id string, was carrier.State, port *carrier.Port) (refused, err error) {
	for range 4 { // what becomes of a cancelled cutover may open the way for more
		p, err := s.orders.read(ctx, id)
		if err != nil {
			return nil, err
		}
		if !p.there() {
			return nil, noOrder(id)
		}
		events, stuck := carrier.Events(port, was, p.Value.Order, s.now())
		if len(events) == 0 && stuck == nil {
			stuck = otherList(&p.Value.Order, port)
		}
		if len(events) == 0 {
			return stuck, nil
		}
		for _, ev := range events {
			var no *order.Refused
			if _, err := s.service.tell(ctx, port.Carrier, id, ev); errors.As(err, &no) {
				break // somebody else has changed the order meanwhile
			} else if err != nil {
				return nil, err
			}
		}
	}
	return nil, nil
}
