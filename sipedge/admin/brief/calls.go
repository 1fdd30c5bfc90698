package brief

import (
	"slices"
	"time"

	"github.com/speakops/sipedge/sipedge/admin"
)

// SideRow counts the calls that one side received before or since the flip.
type SideRow struct {
	Side                           Side
	When                           string
	Last                           string // time of day of the last call that this side got; "" for none
	Calls, Answered, Busy, Failed  int
	Held, OneWay, Rescued, Percent int
}

// Values of SideRow.When.
const (
	beforeFlip = "Before flip"
	sinceFlip  = "Since flip"
)

// compare credits each call to the side that received it. The old side before the flip comes first
// and the new side since the flip second. Rows for the old side since the flip (after a rollback, or
// rescued) and for the new side before it (an earlier flip) follow if they have calls.
func compare(calls *admin.CutoverCalls, c *admin.Cutover, sides [2]Side, flip time.Time) []SideRow {
	rows := []SideRow{{Side: sides[0], When: beforeFlip}, {Side: sides[1], When: sinceFlip}, {Side: sides[0], When: sinceFlip}, {Side: sides[1], When: beforeFlip}}
	last, rollback := make([]time.Time, len(rows)), RollbackOf(c)
	for i := range calls.Seconds {
		s := &calls.Seconds[i]
		since := HasFlipped(c) && !flip.IsZero() && !s.At.Before(flip)
		old := s.Side == sides[0].Word
		if !old && s.Side != sides[1].Word { // refused: it counts against the side that held the number
			old = !since || !rollback.IsZero() && !s.At.Before(rollback)
		}
		at := slices.IndexFunc(rows, func(r SideRow) bool { return (r.Side == sides[0]) == old && (r.When == sinceFlip) == since })
		row := &rows[at]
		if s.Side == row.Side.Word && s.At.After(last[at]) {
			last[at], row.Last = s.At, ClockText(s.At, ZoneOf(c.Zone))
		}
		row.Calls, row.Answered, row.Busy, row.Failed = row.Calls+s.Calls, row.Answered+s.Answered, row.Busy+s.Busy, row.Failed+s.Failed
		row.Held, row.OneWay, row.Rescued = row.Held+s.Held, row.OneWay+s.OneWay, row.Rescued+s.Rescued
	}
	shown := rows[:0]
	for i, row := range rows {
		if ended := row.Answered + row.Busy + row.Failed; ended > 0 {
			row.Percent = 100 * row.Answered / ended
		}
		if i == 0 || i == 1 && HasFlipped(c) || row.Calls > 0 {
			shown = append(shown, row)
		}
	}
	return shown
}

// sinceOn returns the calls that a side has received since the flip.
func sinceOn(rows []SideRow, side Side) SideRow {
	if i := slices.IndexFunc(rows, func(r SideRow) bool { return r.Side == side && r.When == sinceFlip }); i >= 0 {
		return rows[i]
	}
	return SideRow{}
}

// outcomesOf lists what became of the calls in a row.
func outcomesOf(row *SideRow) (s []Bit) {
	if row.Failed > 0 {
		s = append(s, Bit{Text: Thousands(row.Failed) + " failed", Class: "bad", Href: "#notable"}, Say(", "))
	}
	class := "good"
	if row.Answered <= row.OneWay {
		class = "warn"
	}
	s = append(s, Strong(class, "%s answered", Thousands(row.Answered)))
	if row.OneWay > 0 {
		s = append(s, Strong("bad", " (%s with one-way audio)", Thousands(row.OneWay)))
	}
	if row.Busy > 0 {
		s = append(s, Say(", %s busy or unanswered", Thousands(row.Busy)))
	}
	if up := row.Calls - row.Answered - row.Busy - row.Failed; up > 0 {
		s = append(s, Say(", %s being set up", Thousands(up)))
	}
	return append(s, Say("."))
}
