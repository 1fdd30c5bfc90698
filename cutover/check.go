package cutover

import (
	"fmt"

	"github.com/speakops/sipedge/routing"
)

// Records is what Check asks of this edge's table; *routing.Table is one.
type Records interface {
	Get(routing.PublicNumber) (routing.Number, bool)
}

// Check compares next, which follows base, with this edge's number records before it is
// prepared (rule 8). Before a cutover begins and after it is dropped, its numbers are answered
// by their records. So these must say what its schedule begins with, and what it ended with:
// otherwise the answer would change at an instant at which the revisions do not differ.
// floors are the edge's settled cutovers, which count more than a record.
func Check(base, next *Revision, records Records, floors *Floors, lists Lists) error {
	for _, c := range Begun(base, next) {
		err := each(&c, lists, func(n routing.PublicNumber) string {
			number, known := records.Get(n)
			holder := number.RoutingAuthority
			if floor, settled := floors.Get(n); settled {
				holder = floor
			}
			switch {
			case !known:
				return fmt.Sprintf("%s has no number record on this edge; import it, or wait for the edge to load it", n)
			case holder != c.First:
				return fmt.Sprintf("%s is routed to %s, but the cutover expects it to start on %s; correct the plan or the number record", n, holder, c.First)
			}
			return ""
		})
		if err != nil {
			return err
		}
	}
	for _, c := range Dropped(base, next) {
		final := c.Final()
		err := each(&c, lists, func(n routing.PublicNumber) string {
			// A number that was deleted meanwhile is unknown before and after.
			if number, known := records.Get(n); known && number.RoutingAuthority != final {
				return fmt.Sprintf("the record of %s has routing_authority %s, but the cutover left the number routed to %s; update the record first", n, number.RoutingAuthority, final)
			}
			return ""
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// each asks about every number of a cutover and tells of the first against it,
// with how many there are.
func each(c *Cutover, lists Lists, against func(routing.PublicNumber) string) error {
	l, here := lists(c.List)
	if !here || l.Len() != c.Count {
		return fmt.Errorf("cutover %s: number list %.12s (%d numbers) is missing on this edge", c.ID, c.List, c.Count)
	}
	first, count := "", 0
	for n := range l.All {
		if why := against(n); why != "" {
			if count++; count == 1 {
				first = why
			}
		}
	}
	if count > 0 {
		return fmt.Errorf("cutover %s: %d of %d numbers: %s", c.ID, count, c.Count, first)
	}
	return nil
}
