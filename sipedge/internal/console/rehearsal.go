package console

import (
	"strings"
	"time"

	"github.com/speakops/sipedge/sipedge/admin"
	"github.com/speakops/sipedge/sipedge/admin/brief"
)

// rehearsalCard is how a cutover was rehearsed the last time.
type rehearsalCard struct {
	Verdict bit
	Edges   []rehearsedEdge
	Wrong   []string
}

type rehearsedEdge struct {
	Name         string
	Right, Wrong int
	Silent       string
	Calls        []bit
}

// rehearsalOf is nil when there was none, or none can be read now: the page around it
// says whether one is needed.
func rehearsalOf(v *visit, id string, x *admin.Cutover) *rehearsalCard {
	r, err := v.api.LastRehearsal(v.ctx(), id)
	if err != nil {
		return nil
	}
	return tellRehearsal(&r, x.Rehearsed != nil, time.Now())
}

// tellRehearsal makes the card; holds says that the rehearsal is of the plan as it is.
func tellRehearsal(r *admin.Rehearsal, holds bool, now time.Time) *rehearsalCard {
	c := &rehearsalCard{Wrong: r.Failures}
	ago := brief.SpanText(now.Sub(r.At)) + " ago (run by " + r.By + ")"
	switch {
	case !r.Passed:
		c.Verdict = brief.Strong("bad", "Failed %s.", ago)
	case !holds:
		c.Verdict = brief.Strong("warn", "Passed %s, but the result is no longer valid because it has expired or the plan has changed.", ago)
	case r.Untested != "":
		c.Verdict = brief.Strong("warn", "Passed %s, but %s.", ago, r.Untested)
	default:
		c.Verdict = brief.Strong("good", "Passed %s.", ago)
	}
	for _, e := range r.Edges {
		row := rehearsedEdge{Name: brief.NameOf(e.Edge), Right: e.Right, Wrong: e.Wrong, Silent: strings.Join(e.Probes, ", ")}
		for _, call := range e.Calls {
			side, how, _ := strings.Cut(call, ": ")
			one := brief.Strong("good", "%s answered", side)
			if how != "ok" {
				one = brief.Strong("bad", "%s: %s", side, how)
			}
			row.Calls = append(row.Calls, one)
		}
		c.Edges = append(c.Edges, row)
	}
	return c
}
