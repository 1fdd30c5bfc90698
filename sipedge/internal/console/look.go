package console

import (
	"context"
	"net/http"
	"slices"
	"time"

	"github.com/speakops/sipedge/sipedge/admin"
	"github.com/speakops/sipedge/sipedge/admin/brief"
)

// linkList is the links in force. While the store is away it is as it was, for a minute.
type linkList struct {
	Links []admin.ViewLink
	Read  time.Time
}

const linksOld = time.Minute

func (c *Console) readLinks(ctx context.Context, _ string, before *linkList) *linkList {
	ctx, done := context.WithTimeout(ctx, readWithin)
	defer done()
	all, err := c.Links.Links(ctx)
	if err == nil {
		return &linkList{all, time.Now()}
	}
	if before != nil && time.Since(before.Read) < linksOld {
		return before
	}
	return &linkList{}
}

// cutoverOf is the cutover that a link's secret shows, "" for none.
func (l *linkList) cutoverOf(secret string, now time.Time) string {
	hash := admin.Hash(secret)
	for _, one := range l.Links {
		if one.Hash == hash && now.Before(one.Until) {
			return one.Cutover
		}
	}
	return ""
}

// spectator makes the page of a cutover for people who have only a link: without a
// number that somebody called, a way to a ladder, or anything to press.
func spectator(n *night, zone *time.Location) *cutoverPage {
	p := tell(n, admin.Person{}, zone)
	p.drawn, p.Sentence, p.Picture.Marks = &drawn{}, slices.Clone(p.Sentence), slices.Clone(p.Picture.Marks)
	p.Acts, p.Todo, p.Past, p.Edges, p.Exceptions, p.Writes = nil, nil, nil, nil, nil, false
	p.Agreed, p.Accepted, p.Numbers, p.Last, p.Networks, p.OrderPage = nil, nil, nil, nil, nil, ""
	for i := range p.Picture.Marks {
		p.Picture.Marks[i].Href, p.Picture.Marks[i].Title = "", brief.Plain(p.Picture.Marks[i].Kind)
	}
	for i := range p.Sentence {
		p.Sentence[i].Href = ""
	}
	return p
}

// lookParts are what a link shows, large enough for a wall.
var lookParts = []part{{"top", "cutover-top"}, {"sides", "look-sides"}}

// look shows a cutover to whoever has a link.
func (c *Console) look(w http.ResponseWriter, r *http.Request) {
	secret := r.PathValue("secret")
	id := ""
	if l := c.links.get(r.Context(), ""); l != nil {
		id = l.cutoverOf(secret, time.Now())
	}
	v := newVisit(w, r)
	if id == "" {
		c.showProblem(v, admin.NewProblem(http.StatusForbidden, "no_such_link", "This link has expired or was revoked. Ask the sender for a new one."))
		return
	}
	n := c.nights.get(r.Context(), id)
	if n == nil || n.Facts.IsZero() {
		c.showProblem(v, admin.NewProblem(http.StatusServiceUnavailable, "store_away", "This edge cannot read the cutover right now. Try again in a moment."))
		return
	}
	p := n.linked(v.clock.zone)
	if err := c.render(v, http.StatusOK, "look.html", frame{Title: p.Who, Bare: true, Live: Prefix + "look/" + secret + "/live", Page: p}); err != nil {
		c.showProblem(v, err)
	}
}

// lookLive ends within a second or two of the link, on every edge.
func (c *Console) lookLive(w http.ResponseWriter, r *http.Request) {
	links, leave := c.links.open("")
	defer leave()
	secret := r.PathValue("secret")
	l := c.links.get(r.Context(), "")
	if l == nil {
		return
	}
	id := l.cutoverOf(secret, time.Now())
	if id == "" {
		http.Error(w, "this link has expired or was revoked", http.StatusForbidden)
		return
	}
	v := newVisit(w, r)
	n, away := c.nights.open(id)
	defer away()
	next := follow(n, func(n *night) stamped {
		if n.Facts.IsZero() {
			return nil
		}
		return n.linked(v.clock.zone)
	})
	err := c.stream(v, lookParts, func(done <-chan struct{}) stamped {
		page := next(done)
		if now, _ := links.latest(); now == nil || now.cutoverOf(secret, time.Now()) != id {
			return nil
		}
		return page
	})
	if err != nil {
		c.Log.Error("console page failed", "path", Prefix+"look/", "error", err)
	}
}
