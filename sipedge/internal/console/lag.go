package console

import (
	"strings"
	"time"

	"github.com/speakops/sipedge/sipedge/admin"
	"github.com/speakops/sipedge/sipedge/admin/brief"
)

// How old the news of an edge may be, and its numbers, which are confirmed every few seconds.
const (
	newsOld    = 5 * time.Second
	numbersOld = 15 * time.Second
)

// lagging says which edges are behind the others, and in what. c is nil outside of a cutover.
func lagging(edges []admin.FleetEdge, c *admin.Cutover, now time.Time) []bit {
	all := brief.Live(edges)
	var late []bit
	for i := range all {
		if why := lagOf(&all[i], c, now); len(why) > 0 {
			late = append(late, brief.Strong("bad", "%s is behind:", brief.NameOf(all[i].Edge)), brief.Say(" %s. ", strings.Join(why, ", ")))
		}
	}
	switch {
	case len(late) > 0:
		return late
	case len(all) == 0:
		return []bit{brief.Say("No edges are registered.")}
	case c != nil && c.Revision != nil:
		return []bit{brief.Strong("good", "All edges are in sync."), brief.Say(" Each is ready and has this plan on disk.")}
	}
	return []bit{brief.Strong("good", "All edges are in sync.")}
}

func lagOf(e *admin.FleetEdge, c *admin.Cutover, now time.Time) (why []string) {
	if !e.Ready {
		text := "it is not ready"
		if e.Because != "" {
			text += " (" + brief.Plain(e.Because) + ")"
		}
		why = append(why, text)
	}
	if e.Heartbeat != nil && now.Sub(*e.Heartbeat) > newsOld {
		why = append(why, "its last heartbeat was "+brief.SpanText(now.Sub(*e.Heartbeat))+" ago")
	}
	if age := time.Duration(e.TableAge * float64(time.Second)); age > numbersOld {
		why = append(why, "its number records were last synced with Redis "+brief.SpanText(age)+" ago")
	}
	if c != nil && c.Revision != nil && e.Committed < c.Revision.Number {
		why = append(why, "it does not have this plan yet")
	}
	return why
}
