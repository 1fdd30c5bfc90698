package main

import (
	"slices"
	"strings"

	"github.com/speakops/sipedge/sipedge/admin"
)

// drawSides is what people look at first: whether calls are answered, on each side.
func drawSides(p *paper, of []admin.FleetEdge) {
	var rows [][]any
	for _, s := range sidesOf(of) {
		failed, dark := cell{drawCount(s.Failed), plain}, cell{s.Dark, bad}
		if s.Dark != "" {
			failed.shade = bad
		}
		rows = append(rows, []any{cell{s.Side, failed.shade}, s.Answered, s.Busy, failed, dark})
	}
	if len(rows) > 0 {
		p.table([]string{"LAST MINUTE", "ANSWERED", "BUSY", "FAILED", "OUTAGE"}, rows)
		p.line("")
	}
}

// sidesOf adds up the calls of all edges, and names those to which a side is dark.
func sidesOf(edges []admin.FleetEdge) (all []admin.SideCalls) {
	for _, e := range edges {
		for _, c := range e.Calls {
			i := slices.IndexFunc(all, func(s admin.SideCalls) bool { return s.Side == c.Side })
			if i < 0 {
				i, all = len(all), append(all, admin.SideCalls{Side: c.Side})
			}
			s := &all[i]
			s.Answered, s.Busy, s.Failed = s.Answered+c.Answered, s.Busy+c.Busy, s.Failed+c.Failed
			if c.Dark != "" {
				s.Dark = strings.TrimPrefix(s.Dark+"; "+e.Edge+": "+c.Dark, "; ")
			}
		}
	}
	return all
}

// darkened is the state of an edge, red where a side is dark to it: an edge that is
// ready is of no use to calls that nobody answers.
func darkened(state cell, calls []admin.SideCalls) cell {
	for _, c := range calls {
		if c.Dark != "" {
			state = cell{state.text + ", " + c.Side + " down", bad}
		}
	}
	return state
}
