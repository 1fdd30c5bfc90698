package portouts

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"time"

	"github.com/speakops/sipedge/cutover/internal/docstore"
	"github.com/speakops/sipedge/cutover/portout"
)

const (
	firstBackoff = 5 * time.Second
	maxBackoff   = 5 * time.Minute
)

// backoff is when the delivery of an answer is tried again.
type backoff struct {
	until time.Time
	delay time.Duration
}

// Worker returns the job that sends reminders, retries deliveries and advances orders.
func (s *Service) Worker() docstore.Worker {
	retries := map[string]backoff{}
	return docstore.Worker{Name: "handle port-outs", Lease: "port_outs", On: []string{requestKind}, Run: func(ctx context.Context, pass *docstore.Pass) error {
		open, err := s.requests.Open(ctx)
		if err != nil {
			return err
		}
		maps.DeleteFunc(retries, func(id string, _ backoff) bool { return docstore.Find(open, id).Value.Answer == nil })
		var errs []error
		for _, doc := range open {
			if pass.Held(ctx) {
				errs = append(errs, s.attend(ctx, pass, doc, retries))
			}
		}
		return errors.Join(errs...)
	}}
}

func (s *Service) attend(ctx context.Context, pass *docstore.Pass, doc Request, retries map[string]backoff) error {
	r, now := &doc.Value, s.now()
	if r.Owed && !undelivered(r) {
		// The edge that wrote the request advances its order. A write here would make that fail.
		if !pass.Due(doc.Written().Add(s.cfg.Interval), now) {
			return nil
		}
		pass.At(now.Add(s.cfg.Interval))
	}
	if due := r.Due(now); due != 0 {
		return s.Remind(ctx, doc, due)
	}
	if pass.At(r.NextReminder()); !undelivered(r) {
		return s.advanceOrder(ctx, docstore.System, doc)
	}
	// The edge that took the answer may still be delivering it.
	if r.Calls || !pass.Due(r.Answer.At.Add(2*deliverTimeout), now) || !pass.Due(retries[doc.ID].until, now) {
		return nil
	}
	delay := firstBackoff
	if !s.canDeliver(r) { // until the carrier is configured
		pass.At(now.Add(delay))
		return nil
	}
	delay = min(max(2*retries[doc.ID].delay, delay), maxBackoff)
	retries[doc.ID] = backoff{now.Add(delay), delay}
	pass.At(now.Add(delay))
	return s.Deliver(ctx, docstore.System, doc)
}

// Remind pages an operator about a request whose carrier has no answer yet.
func (s *Service) Remind(ctx context.Context, doc Request, due portout.Reminder) error {
	r := &doc.Value
	r.Reminded = due
	_, err := s.alert(ctx, docstore.System, doc, "port_out_unanswered", fmt.Sprint(due, "/", r.Received.Unix(), "/", r.Until.UTC.Unix()))
	return docstore.IgnoreConflict(err)
}

// Summary describes the state of an order's request and what the operator can do.
func Summary(id string, r *portout.Request, now time.Time) string {
	a := r.Answer
	switch byCarrier := a != nil && a.By.Name == r.Carrier; {
	case !r.Gone.IsZero():
		return fmt.Sprintf("%s reports that the numbers of order %s have ported out; plan a cutover for them with \"purpose: port_out\"", r.Carrier, id)
	case byCarrier && a.Release:
		return fmt.Sprintf("%s is releasing the numbers of order %s without an operator's approval. If this is unexpected, call the carrier's porting team immediately (%s)",
			r.Carrier, id, cmp.Or(r.Key, r.ID))
	case byCarrier:
		return fmt.Sprintf("%s reports that the request was refused or withdrawn, so the numbers will not port out", r.Carrier)
	}
	intro := fmt.Sprintf("another carrier has asked %s to port out the numbers of order %s", r.Carrier, id)
	if r.Failed != "" {
		intro += fmt.Sprintf("; %s rejected the last answer (%s)", r.Carrier, r.Failed)
	}
	switch r.StateAt(now) {
	case portout.Telling:
		if r.Calls && now.Before(r.Until.UTC) {
			return fmt.Sprintf("%s will receive %s's answer at its next poll. It polls every few minutes until %s", r.Carrier, a.By.Name, r.Until)
		}
		return fmt.Sprintf("%s has not received the answer from %s yet, and the deadline is %s. Delivery is being retried. You can also contact the carrier directly", r.Carrier, a.By.Name, r.Until)
	case portout.Refused:
		return fmt.Sprintf("refused by %s: %s", a.By.Name, a.Reason.Text())
	case portout.Released:
		return fmt.Sprintf("released by %s: the numbers port out on the FOC date", a.By.Name)
	case portout.Lapsed:
		return fmt.Sprintf("%s, and the deadline passed at %s. The numbers will port out unless %s still accepts a refusal: cutoverctl orders refuse %s --reason ...", intro, r.Until, r.Carrier, id)
	case portout.Proposed:
		return fmt.Sprintf("%s, and %s wants to release them. "+
			"A second person must confirm with cutoverctl orders release %s. If no one responds, the numbers are released at %s", intro, r.Proposed.By.Name, id, r.Until)
	}
	return fmt.Sprintf("%s. If no one responds, the numbers are released at %s. To respond: cutoverctl orders refuse %s --reason ..., or cutoverctl orders release %s", intro, r.Until, id, id)
}
