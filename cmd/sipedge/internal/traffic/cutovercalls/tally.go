package cutovercalls

import (
	"cmp"
	"slices"
	"time"

	"github.com/speakops/sipedge/sipedge/admin"
)

// Bounds of what is remembered.
const (
	retention  = 2 * time.Hour
	maxSeconds = 100_000 // of all edges, sides and cutovers
	maxNotable = 500     // of one cutover
)

// bucketKey identifies the calls of one cutover, edge, side and second.
type bucketKey struct {
	cutover, edge, side string
	second              int64
}

// bucket holds counts and the sequence number of their last change.
type bucket struct {
	admin.CallSecond
	change uint64
}

// tally holds counts. It has no clock or lock.
type tally struct {
	seconds map[bucketKey]*bucket
	notable map[string][]admin.NotableCall // by cutover, the oldest first
	noted   map[string]uint64              // the last change of notable
	last    map[string][]admin.SideCall    // by cutover, one for each side
	changes uint64
	swept   int64
}

func newTally() tally {
	return tally{seconds: map[bucketKey]*bucket{}, notable: map[string][]admin.NotableCall{}, noted: map[string]uint64{}, last: map[string][]admin.SideCall{}}
}

// add adds s to its bucket.
func (t *tally) add(cutover string, s *admin.CallSecond) {
	t.sweep(s.At)
	at := bucketKey{cutover, s.Edge, s.Side, s.At.Unix()}
	is := t.seconds[at]
	if is == nil {
		if len(t.seconds) >= maxSeconds {
			return
		}
		is = &bucket{CallSecond: admin.CallSecond{Edge: s.Edge, Side: s.Side}}
		t.seconds[at] = is
	}
	t.changes++
	is.change = t.changes
	if s.At.After(is.At) {
		is.At = s.At
	}
	is.Calls += s.Calls
	is.Answered += s.Answered
	is.Busy += s.Busy
	is.Failed += s.Failed
	is.Held += s.Held
	is.Rescued += s.Rescued
	is.OneWay += s.OneWay
	is.Short += s.Short
	is.Repeated += s.Repeated
}

func (t *tally) note(cutover string, n admin.NotableCall) {
	all := append(t.notable[cutover], n)
	if len(all) > maxNotable {
		all = slices.Delete(all, 0, len(all)-maxNotable)
	}
	t.notable[cutover] = all
	t.changes++
	t.noted[cutover] = t.changes
}

// latest keeps a call if no later one went to its side.
func (t *tally) latest(cutover string, x admin.SideCall) {
	all := t.last[cutover]
	for i := range all {
		if all[i].Side == x.Side {
			if x.At.After(all[i].At) {
				all[i] = x
			}
			return
		}
	}
	t.last[cutover] = append(all, x)
}

// sweep drops expired counts, at most once a minute.
func (t *tally) sweep(now time.Time) {
	if now.Unix() < t.swept+60 {
		return
	}
	t.swept = now.Unix()
	old := now.Add(-retention)
	for at := range t.seconds {
		if at.second < old.Unix() {
			delete(t.seconds, at)
		}
	}
	for cutover, all := range t.notable {
		if all = slices.DeleteFunc(all, func(n admin.NotableCall) bool { return n.At.Before(old) }); len(all) == 0 {
			delete(t.notable, cutover)
			delete(t.noted, cutover)
		} else {
			t.notable[cutover] = all
		}
	}
	for cutover, all := range t.last {
		if !slices.ContainsFunc(all, func(x admin.SideCall) bool { return !x.At.Before(old) }) {
			delete(t.last, cutover)
		}
	}
}

// of returns the counts of a cutover that changed after the given sequence number.
func (t *tally) of(cutover string, since time.Time, after uint64) (c admin.CutoverCalls) {
	type dated struct {
		at int64
		s  *bucket
	}
	var all []dated // tens of thousands on a busy night; whole seconds are heavy to sort
	for at, s := range t.seconds {
		if s.change > after && at.cutover == cutover && !s.At.Before(since) {
			all = append(all, dated{s.At.UnixNano(), s})
		}
	}
	slices.SortFunc(all, func(a, b dated) int {
		if a.at != b.at {
			return cmp.Compare(a.at, b.at)
		}
		return cmp.Or(cmp.Compare(a.s.Edge, b.s.Edge), cmp.Compare(a.s.Side, b.s.Side))
	})
	c.Seconds = slices.Grow(c.Seconds, len(all))
	for _, d := range all {
		c.Seconds = append(c.Seconds, d.s.CallSecond)
	}
	c.Last = slices.Clone(t.last[cutover])
	if t.noted[cutover] <= after {
		return c
	}
	for _, n := range t.notable[cutover] {
		if !n.At.Before(since) {
			c.Notable = append(c.Notable, n)
		}
	}
	slices.SortStableFunc(c.Notable, func(a, b admin.NotableCall) int { return b.At.Compare(a.At) })
	return c
}
