package numberaudit

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"iter"
	"slices"
	"time"

	"github.com/speakops/sipedge/cutover/ledger"
	"github.com/speakops/sipedge/routing"
)

const (
	// maxNotice is how long before its end an override is announced, or a quarter of its length if
	// that is less.
	maxNotice = time.Hour
	// expiredWindow is how long after its end an override is still reported as expired.
	expiredWindow = 10 * time.Minute
	maxListed     = 20
)

// notice announces the end of the overrides that one author set until one instant.
type notice struct {
	Text    string    `json:"text"`
	Kind    string    `json:"override"`
	Author  string    `json:"author"`
	Until   time.Time `json:"until"`
	Count   int       `json:"count"`
	Numbers []string  `json:"numbers"` // at most maxListed

	event string
}

// dueNotices returns the notices that apply at now, by a key that is the same on every edge.
func dueNotices(overrides iter.Seq2[routing.PublicNumber, routing.Override], now time.Time) map[string]*notice {
	due := map[string]*notice{}
	for n, o := range overrides {
		left, event := o.Until.Sub(now), "override_expiring"
		if left > min(maxNotice, o.Until.Sub(o.From)/4) || left < -expiredWindow {
			continue
		}
		if left <= 0 {
			event = "override_expired"
		}
		key := fmt.Sprintf("%s/%s/%d/%.60s", event, o.Kind, o.Until.UnixMicro(), o.Author)
		if due[key] == nil {
			due[key] = &notice{event: event, Kind: o.Kind.String(), Author: o.Author, Until: o.Until.UTC()}
		}
		due[key].Numbers = append(due[key].Numbers, n.String())
	}
	for _, d := range due {
		slices.Sort(d.Numbers)
		d.Count, d.Numbers = len(d.Numbers), d.Numbers[:min(len(d.Numbers), maxListed)]
		subject, verb := d.Numbers[0], "expires"
		if d.Count > 1 {
			subject += fmt.Sprintf(" and %d more", d.Count-1)
		}
		if !d.Until.After(now) {
			verb = "expired"
		}
		d.Text = fmt.Sprintf("%s on %s, set by %s, %s at %s", d.Kind, subject, d.Author, verb, d.Until.Format(time.RFC3339))
	}
	return due
}

// Announcer writes a journal entry shortly before an override ends, and one when it has. Every edge
// runs one; the ledger discards the duplicates.
type Announcer struct {
	Table *routing.Table
	Chain *ledger.Ledger

	sent map[string]bool
}

// Announce writes the entries that are due. now is store time. Calls must not overlap.
func (a *Announcer) Announce(ctx context.Context, now time.Time) error {
	var errs []error
	sent := map[string]bool{}
	for key, n := range dueNotices(a.Table.Overrides, now) {
		if !a.sent[key] {
			_, err := a.Chain.Note(ctx, key, note(n.event, "edges", n))
			if reused := new(ledger.OperationError); err != nil && !errors.As(err, &reused) {
				errs = append(errs, err)
				continue
			}
		}
		sent[key] = true
	}
	a.sent = sent
	return errors.Join(errs...)
}

// ActiveOverrides returns how many overrides have not expired, and the records of the first to end.
func ActiveOverrides(table *routing.Table, now time.Time) (count int, first []routing.Number) {
	type active struct {
		number routing.PublicNumber
		until  time.Time
	}
	var all []active
	for n, o := range table.Overrides {
		if o.Until.After(now) {
			all = append(all, active{n, o.Until})
		}
	}
	slices.SortFunc(all, func(a, b active) int { return cmp.Or(a.until.Compare(b.until), cmp.Compare(a.number, b.number)) })
	for _, a := range all[:min(len(all), maxListed)] {
		if record, ok := table.Get(a.number); ok && record.Override.Kind != routing.OverrideNone {
			first = append(first, record)
		}
	}
	return len(all), first
}
