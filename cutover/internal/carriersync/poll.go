package carriersync

import (
	"context"
	"errors"
	"maps"
	"slices"
	"time"

	"github.com/speakops/sipedge/cutover/internal/carrier"
	"github.com/speakops/sipedge/cutover/internal/carrier/fetch"
	"github.com/speakops/sipedge/cutover/internal/docstore"
	"github.com/speakops/sipedge/cutover/internal/orders"
	"github.com/speakops/sipedge/cutover/ledger"
	"github.com/speakops/sipedge/cutover/order"
)

const (
	focPollInterval = 10 * time.Second       // around the FOC date, when an answer may flip a cutover
	pollGrace       = 2 * time.Second        // an edge that is polling an order is left alone this long
	minPollGap      = 200 * time.Millisecond // however many webhooks arrive
	reloadInterval  = 5 * time.Second        // until a newly configured carrier is polled
	portOutHorizon  = 60 * 24 * time.Hour    // how far back port-out requests are listed
	firstBackoff    = 10 * time.Second
	maxBackoff      = 10 * time.Minute
)

// backoff is how long a carrier that does not respond is left alone.
type backoff struct {
	delay time.Duration
	until time.Time
}

type backoffs map[string]backoff // by carrier

// record notes the result of a request and reports whether the carrier responded.
func (b backoffs) record(name string, err error, now time.Time) bool {
	var retry *fetch.LaterError
	if !errors.As(err, &retry) {
		delete(b, name)
		return true
	}
	delay := min(max(2*b[name].delay, firstBackoff), maxBackoff)
	b[name] = backoff{delay, now.Add(max(delay, retry.After))}
	return false
}

// Poller polls carriers for linked orders and for port-out requests. It is not safe for concurrent
// use.
type Poller struct {
	service  *Service
	backoffs backoffs
	listed   map[string]listing // by carrier
	failed   []string           // names of polls, the latest failure last
}

// listing is when a carrier's port-outs were last listed, and the webhook notice as of then.
type listing struct {
	at     time.Time
	notice ledger.Expect
}

// NewPoller returns a Poller for the service's carriers.
func (s *Service) NewPoller() *Poller {
	return &Poller{service: s, backoffs: backoffs{}, listed: map[string]listing{}}
}

// Worker returns the poller's job.
func (p *Poller) Worker() docstore.Worker {
	return docstore.Worker{Name: "poll carriers", Lease: "carriers", On: []string{orders.OrderKind, linkKind, noticeKind},
		Enabled: func() bool { return len(p.service.cfg.Accounts.all()) > 0 }, Run: p.Poll}
}

// Poll runs the polls that are due. Those that have failed come last: a failure pauses the whole
// carrier, so one that always fails would otherwise block the others.
func (p *Poller) Poll(ctx context.Context, pass *docstore.Pass) error {
	s := p.service
	pass.At(s.now().Add(reloadInterval))
	polls, err := p.polls(ctx)
	if err != nil {
		return err
	}
	p.failed = slices.DeleteFunc(p.failed, func(name string) bool { return polls[name].run == nil })
	others := slices.DeleteFunc(slices.Sorted(maps.Keys(polls)), func(name string) bool { return slices.Contains(p.failed, name) })
	for _, name := range slices.Concat(others, p.failed) {
		poll := polls[name]
		if !pass.Due(p.backoffs[poll.carrier].until, s.now()) || !pass.Due(poll.due, s.now()) || !pass.Held(ctx) {
			continue
		}
		err := poll.run()
		if s.log.Failure("cannot poll carrier", err, "poll", name); err != nil {
			p.failed = append(slices.DeleteFunc(p.failed, func(other string) bool { return other == name }), name)
		}
		pass.At(s.now().Add(minPollGap))
	}
	return nil
}

type poll struct {
	carrier string
	due     time.Time
	run     func() error
}

// polls returns all polls by name. Orders sort before port-outs.
func (p *Poller) polls(ctx context.Context) (map[string]poll, error) {
	s, polls := p.service, map[string]poll{}
	accounts := s.cfg.Accounts.all()
	open, links, err := s.openLinks(ctx)
	if err != nil {
		return nil, err
	}
	for i := range links {
		if l, o := &links[i].Value, &open[i].Value.Order; links[i].Exists() && accounts[l.Carrier] != nil && !orders.Closed(o) {
			polls["order "+l.Carrier+":"+l.ID] = poll{l.Carrier, s.nextPoll(l, o), func() error { return s.pollOrder(ctx, links[i].ID, p.backoffs) }}
		}
	}
	notices, err := s.notices.Lookup(ctx, slices.Collect(maps.Keys(accounts)))
	for _, n := range notices {
		if !accounts[n.ID].ListsPortOuts() {
			continue
		}
		last, wait := p.listed[n.ID], s.cfg.PollInterval
		if n.Revision != last.notice {
			wait = minPollGap
		}
		polls["port-outs of "+n.ID] = poll{n.ID, last.at.Add(wait), func() error { return p.listPortOuts(ctx, n.ID, accounts[n.ID], n.Revision) }}
	}
	return polls, err
}

func (p *Poller) listPortOuts(ctx context.Context, name string, account *Account, notice ledger.Expect) error {
	s := p.service
	began := s.now()
	all, err := account.PortOuts(ctx, began.Add(-portOutHorizon))
	if !p.backoffs.record(name, err, s.now()) {
		return err
	}
	if p.listed[name] = (listing{began, notice}); err != nil {
		return err
	}
	for i := range all {
		all[i].Listed = began
		err = errors.Join(err, s.cfg.PortOuts.Observe(ctx, name, account.Seal.Kind, &all[i]))
	}
	return err
}

// nextPoll returns when the carrier is next asked about an order.
func (s *Service) nextPoll(l *Link, o *order.Order) time.Time {
	times := []time.Time{l.Polled.Add(s.cfg.PollInterval)}
	if l.Notified.After(l.Polled) {
		times = append(times, l.Polled.Add(minPollGap))
	}
	if o.FOC != nil && l.State != carrier.Ported && s.now().Before(later(o.FOC.Due.UTC, o.FOC.Until.UTC).Add(4*time.Hour)) {
		times = append(times, later(l.Polled.Add(focPollInterval), o.FOC.Due.UTC.Add(-time.Hour)))
	}
	next := slices.MinFunc(times, time.Time.Compare)
	if l.Polled.Before(l.Polling) { // an edge is waiting for an answer
		return later(next, l.Polling.Add(pollGrace))
	}
	return next
}

func later(a, b time.Time) time.Time {
	if a.After(b) {
		return a
	}
	return b
}

// pollOrder fetches one order from its carrier and applies the answer, if that is due.
func (s *Service) pollOrder(ctx context.Context, id string, b backoffs) error {
	link, err := s.links.Get(ctx, id)
	l := &link.Value
	account := s.cfg.Accounts.all()[l.Carrier]
	if err != nil || account == nil || s.now().Before(b[l.Carrier].until) {
		return err
	}
	o, err := s.cfg.Orders.Orders().Get(ctx, id)
	if err != nil || !o.Exists() || orders.Closed(&o.Value.Order) || s.now().Before(s.nextPoll(l, &o.Value.Order)) {
		return err
	}
	requested := later(s.now(), l.Notified) // the webhook may be dated by a clock that is ahead
	l.Polling = requested
	if link, err = s.links.Put(ctx, link, ledger.Note{}); err != nil {
		return docstore.IgnoreConflict(err) // another edge is polling
	}
	port, err := account.Port(ctx, l.ID)
	if !b.record(l.Carrier, err, s.now()) {
		return err
	}
	if err != nil {
		return errors.Join(err, s.editLink(ctx, id, func(l *Link) { l.Polled, l.Problem = requested, problemText(err) }))
	}
	return errors.Join(s.Apply(ctx, id, port, requested), s.syncDetails(ctx, link, account, port))
}
