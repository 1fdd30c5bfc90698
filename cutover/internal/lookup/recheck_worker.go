package lookup

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/speakops/sipedge/cutover/internal/docstore"
	"github.com/speakops/sipedge/cutover/internal/orders"
	"github.com/speakops/sipedge/cutover/ledger"
	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/routing/e164"
)

const (
	alertKind = "port_out_unauthorized"
	// maxDailyPages bounds the pages about single numbers. Later ones are only written to the journal.
	maxDailyPages = 20
	maxRequests   = 1000 // quiet numbers that an edge reports at once
	cursorID      = "recheck"
	// relistInterval is how often a table without any of our numbers is scanned again.
	relistInterval = 10 * time.Minute
)

// cursor is the stored progress of the scheduled rechecks.
type cursor struct {
	After routing.PublicNumber `json:"after,omitzero"` // the last number that was checked
	At    time.Time            `json:"at,omitzero"`    // when
	Day   string               `json:"day,omitempty"`  // in UTC
	Pages int                  `json:"pages,omitempty"`
}

// ours reports whether a number should stay with our carrier.
func ours(r *routing.Number) bool {
	return r.RoutingAuthority == routing.SpeakOps && r.NumberType != routing.TollFree && eligible(r.PublicNumber) == nil &&
		r.PortingState != routing.PortedOut && r.PortingState != routing.SnapbackPending && r.PortingState != routing.SnappedBack
}

// rechecker looks for our numbers on other networks.
type rechecker struct {
	service   *Service
	numbers   order.Numbers // of this round
	listed    time.Time
	followUps map[routing.PublicNumber]time.Time // if lost, the next round continues them
}

func (r *rechecker) run(ctx context.Context, pass *docstore.Pass) error {
	s, set := r.service, r.service.current.Load()
	if set.Recheck == 0 {
		return nil
	}
	requests, err := s.requests.Open(ctx)
	if err != nil {
		return err
	}
	for _, doc := range requests {
		if n, err := e164.Parse(doc.ID); err == nil {
			r.followUps[n] = s.now()
		}
		if err := s.requests.Purge(ctx, doc.ID); err != nil {
			return err
		}
	}
	for n, due := range r.followUps {
		if pass.Due(due, s.now()) && pass.Held(ctx) && err == nil {
			err = r.check(ctx, pass, set, n, ordinaryShare)
		}
	}
	if err == nil && pass.Held(ctx) {
		err = r.advance(ctx, pass, set)
	}
	if _, ok := errors.AsType[notAskedError](err); ok {
		s.log.Failure("periodic portability lookups paused", err)
		pass.At(s.now().Add(set.Poll))
		return nil
	}
	return err
}

// advance checks the next number of the round when it is due. The round is spread evenly over
// Settings.Recheck, and takes longer if the budget does not cover it.
func (r *rechecker) advance(ctx context.Context, pass *docstore.Pass, set *setup) error {
	s := r.service
	c, _, err := s.cursor.get(ctx, cursorID)
	if err != nil {
		return err
	}
	if len(r.numbers) == 0 && pass.Due(r.listed.Add(min(set.Recheck, relistInterval)), s.now()) {
		r.list()
		pass.At(r.listed.Add(min(set.Recheck, relistInterval)))
	}
	if len(r.numbers) == 0 || !pass.Due(c.At.Add(set.Recheck/time.Duration(len(r.numbers))), s.now()) {
		return nil
	}
	i, _ := slices.BinarySearch(r.numbers, c.After+1)
	if i == len(r.numbers) {
		if i = 0; !r.list() {
			return nil
		}
	}
	started := s.now()
	if r.followUps[r.numbers[i]].IsZero() {
		if err := r.check(ctx, pass, set, r.numbers[i], routineShare); err != nil {
			return err
		}
	}
	pass.At(started.Add(set.Recheck / time.Duration(len(r.numbers))))
	return s.updateCursor(ctx, func(c *cursor) { c.After, c.At = r.numbers[i], started })
}

// list starts a round and reports whether it has any numbers.
func (r *rechecker) list() bool {
	r.numbers, r.listed = nil, r.service.now()
	r.service.cfg.Table.Range(func(record routing.Number) bool {
		if ours(&record) {
			r.numbers = append(r.numbers, record.PublicNumber)
		}
		return true
	})
	slices.Sort(r.numbers)
	return len(r.numbers) > 0
}

func (s *Service) updateCursor(ctx context.Context, edit func(*cursor)) error {
	c, revision, err := s.cursor.get(ctx, cursorID)
	if err != nil {
		return err
	}
	edit(&c)
	return s.cursor.put(ctx, cursorID, &c, revision)
}

// check looks up one number, raises an alert if it has left, and schedules any follow-up.
func (r *rechecker) check(ctx context.Context, pass *docstore.Pass, set *setup, n routing.PublicNumber, limit share) error {
	s := r.service
	record, ok := s.cfg.Table.Get(n)
	if !ok || !ours(&record) {
		delete(r.followUps, n)
		return nil
	}
	t, revision, err := s.tracks.get(ctx, n.String())
	if err != nil {
		return err
	}
	a, err := s.asker(ctx, set, limit)(n, t.Candidate.Source)
	if _, ok := errors.AsType[notAskedError](err); ok {
		return err
	}
	next := s.now().Add(set.Recheck / 4) // after a failure
	if err == nil {
		if t.observe(&a) {
			err = s.resolve(ctx, set, &record, &t)
		}
		if err == nil {
			err = s.tracks.put(ctx, n.String(), &t, revision)
		}
		if err == nil {
			next = t.followUp(set.Poll)
		} else {
			s.log.Failure("cannot record lookup", err)
			next = s.now().Add(confirmPolls * set.Poll)
		}
	}
	if r.followUps[n] = next; next.IsZero() {
		delete(r.followUps, n)
	}
	pass.At(next)
	return nil
}

// resolve ends a confirmed change of network, and raises an alert unless an order explains it.
func (s *Service) resolve(ctx context.Context, set *setup, record *routing.Number, t *track) error {
	h, err := s.historyOf(ctx, set, record)
	old := *t
	if err != nil || !t.resolve(&h) {
		return err
	}
	n := record.PublicNumber
	text := fmt.Sprintf("%s has moved from (%s) to (%s) without an approved port-out. Confirm with cutoverctl lookup %[1]s and contact the customer. "+
		"If the port is unauthorized, ask your carrier for a snapback today. If the new network belongs to your own carrier, add it to lookups.providers under %[4]q",
		n, old.Owner.describe(), t.Owner.describe(), h.ours.Name)
	var pages int
	if err := s.updateCursor(ctx, func(c *cursor) {
		if today := dayOf(s.now()); c.Day != today {
			c.Day, c.Pages = today, 0
		}
		c.Pages++
		pages = c.Pages
	}); err != nil {
		return err
	}
	if pages == maxDailyPages {
		text += ". Any other numbers that move today will be logged in the journal without an alert"
	}
	note := ledger.Note{Kind: alertKind, Who: author,
		Detail: docstore.Detail(docstore.Fields{"text": text, "page": pages <= maxDailyPages, "public_number": n, "from": old.Owner, "to": t.Owner})}
	if pages > maxDailyPages {
		return s.journal.Append(ctx, note)
	}
	return s.journal.AlertOnce(ctx, "order", fmt.Sprintf("%s/%s/%d", alertKind, n, old.Since.UnixMicro()), note)
}

// historyOf reads every order, including finished ones. It runs only after a confirmed change.
func (s *Service) historyOf(ctx context.Context, set *setup, record *routing.Number) (h history, err error) {
	all, err := s.cfg.Orders.All(ctx)
	if err != nil {
		return h, err
	}
	h.ours = set.Providers.named(record.CurrentServingProvider)
	var portIn string
	for i := range all {
		switch o := &all[i].Value.Order; {
		case !o.Numbers.Has(record.PublicNumber):
		case o.Kind == order.PortIn && o.Activated.After(h.portedIn):
			portIn, h.portedIn = all[i].ID, o.Activated
		case o.Kind == order.PortOut && !orders.Closed(o):
			request, err := s.cfg.PortOuts.Get(ctx, all[i].ID)
			if err != nil {
				return h, err
			}
			h.released = h.released || request.Value.Answer != nil && request.Value.Answer.Release
		}
	}
	if portIn == "" {
		return h, nil
	}
	doc, err := s.surveys.Get(ctx, portIn)
	h.before = doc.Value.find(record.PublicNumber).Answer
	return h, err
}

// CountCall notes a call that this edge routed to SpeakOps. It never blocks.
func (s *Service) CountCall(n routing.PublicNumber, at time.Time) {
	if set := s.current.Load(); len(set.sources) > 0 && set.Quiet > 0 && set.Recheck > 0 {
		s.calls.add(n, at)
	}
}

// reportQuiet asks the edge that rechecks numbers to check those that have gone quiet on this one.
func (s *Service) reportQuiet(ctx context.Context, pass *docstore.Pass) error {
	period := s.current.Load().Quiet
	if period == 0 {
		return nil
	}
	pass.At(s.now().Add(period / 10))
	quiet := s.calls.expire(s.now().Add(-period))
	for _, n := range quiet[:min(len(quiet), maxRequests)] {
		if _, err := s.requests.Put(ctx, docstore.Absent[struct{}](n.String()), ledger.Note{}); docstore.IgnoreConflict(err) != nil {
			return err
		}
	}
	return nil
}
