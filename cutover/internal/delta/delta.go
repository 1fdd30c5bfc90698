// Package delta represents a revision as its difference from the previous one.
//
// A revision lists every live cutover, so its size grows with the schedule although it usually
// changes one cutover. When the schedule is large, journals store a Delta instead, and edges
// receive one from Redis.
package delta

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/speakops/sipedge/cutover"
	"github.com/speakops/sipedge/routing"
)

// MinSchedule is the smallest schedule that is stored as a Delta. Smaller ones are stored in
// full, in the format that every release reads.
const MinSchedule = 33

// Delta is a revision relative to its predecessor.
type Delta struct {
	// Changes is the revision without the cutovers that are the same in its predecessor.
	Changes *cutover.Revision `json:"changes"`
	// Dropped lists the predecessor's cutovers that the revision no longer has.
	Dropped []cutover.ID `json:"dropped,omitempty"`
}

// Worthwhile reports whether next directly follows prev and is large enough to be stored as a
// Delta. prev may be nil.
func Worthwhile(prev, next *cutover.Revision) bool {
	return prev != nil && next.Previous == prev.ID && len(next.Schedule) >= MinSchedule
}

// Between returns the Delta that turns prev into next. Both must be valid.
func Between(prev, next *cutover.Revision) Delta {
	changes := *next
	changes.Schedule = nil
	d := Delta{Changes: &changes}
	old := prev.Schedule
	for _, c := range next.Schedule {
		for ; len(old) > 0 && old[0].ID < c.ID; old = old[1:] {
			d.Dropped = append(d.Dropped, old[0].ID)
		}
		if len(old) == 0 || !equal(&old[0], &c) {
			changes.Schedule = append(changes.Schedule, c)
		}
		if len(old) > 0 && old[0].ID == c.ID {
			old = old[1:]
		}
	}
	for _, c := range old {
		d.Dropped = append(d.Dropped, c.ID)
	}
	return d
}

// Apply returns the revision that d describes. It fails unless prev is its predecessor.
func (d Delta) Apply(prev *cutover.Revision) (*cutover.Revision, error) {
	if prev == nil || prev.ID != d.Changes.Previous {
		return nil, fmt.Errorf("revision %s is stored as a delta against revision %s, which is missing", d.Changes.ID, d.Changes.Previous)
	}
	next := *d.Changes
	next.Schedule = slices.DeleteFunc(slices.Clone(prev.Schedule), func(c cutover.Cutover) bool { return slices.Contains(d.Dropped, c.ID) })
	for _, c := range d.Changes.Schedule {
		i, found := slices.BinarySearchFunc(next.Schedule, c.ID, func(c cutover.Cutover, id cutover.ID) int { return cmp.Compare(c.ID, id) })
		if found {
			next.Schedule[i] = c
		} else {
			next.Schedule = slices.Insert(next.Schedule, i, c)
		}
	}
	return &next, nil
}

func equal(a, b *cutover.Cutover) bool {
	return a.ID == b.ID && a.List == b.List && a.Count == b.Count && a.First == b.First &&
		slices.EqualFunc(a.Turns, b.Turns, func(x, y routing.Turn) bool { return x.At.Equal(y.At) && x.Authority == y.Authority })
}
