package console

import (
	"net/http"
	"time"
)

// patient gives an answer the time that the slowest change takes.
func (c *Console) patient(v *visit) { extendDeadline(v, actWithin) }

func extendDeadline(v *visit, d time.Duration) {
	_ = http.NewResponseController(v.w).SetWriteDeadline(time.Now().Add(d + streamWrite)) // a recorder of a test has none
}

func (c *Console) redirect(v *visit, to string) { http.Redirect(v.w, v.r, to, http.StatusSeeOther) }

// cutoverParts are what changes on the page of a cutover while it is open.
var cutoverParts = []part{{"top", "cutover-top"}, {"acts", "cutover-acts"}, {"todo", "cutover-todo"}, {"agreed", "cutover-agreed"}, {"sides", "cutover-sides"}, {"past", "cutover-past"}, {"edges", "cutover-edges"}}

func (c *Console) cutover(v *visit) error {
	id := v.r.PathValue("cutover")
	n := c.nights.get(v.ctx(), id)
	if n == nil {
		return v.ctx().Err()
	}
	if n.Facts.IsZero() {
		return n.Err
	}
	p := tell(n, v.by, v.clock.zone)
	if p.Writes {
		if l := c.links.get(v.ctx(), ""); l != nil {
			for _, one := range l.Links {
				if one.Cutover == id {
					p.Links = append(p.Links, linkRow{one.ID, one.By, v.clock.at(one.Until.Truncate(time.Minute))})
				}
			}
		}
	}
	return c.render(v, http.StatusOK, "cutover.html", frame{Title: p.Who, Nav: "today", Live: cutoverPath(id) + "/live", Page: p})
}

func (c *Console) cutoverLive(v *visit) error {
	n, leave := c.nights.open(v.r.PathValue("cutover"))
	defer leave()
	return c.stream(v, cutoverParts, follow(n, func(n *night) stamped {
		if n.Facts.IsZero() {
			return nil
		}
		return tell(n, v.by, v.clock.zone)
	}))
}

// follow waits for what is read next, and makes of it what templates get; nil at the end.
func follow[T any](of *view[T], tell func(*T) stamped) func(done <-chan struct{}) stamped {
	return func(done <-chan struct{}) stamped {
		for {
			_, next := of.latest()
			select {
			case <-next:
			case <-done:
				return nil
			}
			if now, _ := of.latest(); now != nil {
				if page := tell(now); page != nil {
					return page
				}
			}
		}
	}
}
