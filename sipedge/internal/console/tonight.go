package console

import (
	"cmp"
	"context"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/speakops/sipedge/sipedge/admin"
	"github.com/speakops/sipedge/sipedge/admin/brief"
)

// Finished cutovers stay on the Tonight page for recentFor, and at most maxLater future ones are listed.
const (
	recentFor = 7 * 24 * time.Hour
	maxLater  = 100
)

// evening is the unfinished and recent cutovers at one moment, with their orders.
type evening struct {
	Read     time.Time
	Facts    time.Time
	Skew     time.Duration
	Cutovers []admin.Cutover
	Orders   map[string]admin.Order
	Edges    []admin.FleetEdge
	Err      error
}

func (c *Console) readEvening(ctx context.Context, _ string, before *evening) *evening {
	e := &evening{}
	if before != nil {
		*e = *before
	}
	api := c.as(watcher, readWithin)
	e.Read = time.Now()
	e.Err = func() (err error) {
		since := e.Read.Add(-recentFor)
		cutovers, err := api.RecentCutovers(ctx, since, "phase!=settled,cancelled,rolled_back|window_close>"+since.UTC().Format(time.RFC3339))
		if err != nil {
			return err
		}
		e.Cutovers = cutovers
		if e.Edges, err = brief.Keep(e.Edges)(api.Edges(ctx)); err != nil {
			return err
		}
		chain, err := api.Chain(ctx)
		if err != nil {
			return err
		}
		e.Skew = time.Until(chain.Now)
		var ids []string
		for i := range e.Cutovers {
			ids = append(ids, e.Cutovers[i].Order)
		}
		orders, err := api.RecentOrders(ctx, since, awaitingPortOut+"|order="+strings.Join(ids, ","))
		if err != nil {
			return err
		}
		e.Orders = map[string]admin.Order{}
		for _, o := range orders {
			e.Orders[o.Order] = o
		}
		e.Facts = e.Read
		return nil
	}()
	return e
}

// tonightPage is the cutovers of the day, and those of other days below.
type tonightPage struct {
	Day     string
	Clock   string
	Stale   string
	Alarms  [][]bit
	Wanted  []wantedRow // numbers that somebody else wants
	Now     []tonightRow
	Later   []tonightRow
	Past    []tonightRow
	Omitted int // future cutovers beyond Later
	Needs   int // cutovers that somebody has to do something for
	now     time.Time
}

func (p *tonightPage) storeTime() time.Time { return p.now }

type tonightRow struct {
	ID, Who, From, To string
	Flip              int64
	At, In            string
	Count             int
	Light, Why        string
	Button, Href      string
	Main              bool
	at                time.Time
}

// tellTonight makes the page. A day is as long as a night shift: what flips within 18
// hours, and what has within the last six.
func tellTonight(e *evening, by admin.Person) *tonightPage {
	now := e.Read.Add(e.Skew)
	p := &tonightPage{now: now}
	zones := map[string]int{}
	for i := range e.Cutovers {
		c := &e.Cutovers[i]
		o := e.Orders[c.Order]
		r := rowOf(c, &o, e.Edges, by, now)
		away := r.at.Sub(now)
		live := c.Phase != "settled" && c.Phase != "cancelled" && c.Phase != "rolled_back"
		switch {
		case live && (c.Phase == "flipped" || c.Held != nil || away < 18*time.Hour && away > -6*time.Hour):
			p.Now = append(p.Now, r)
			zones[c.Zone]++
			if r.Main {
				p.Needs++
			}
		case live && away >= 18*time.Hour:
			p.Later = append(p.Later, r)
		default:
			p.Past = append(p.Past, r)
		}
	}
	byTime := func(a, b tonightRow) int { return cmp.Or(a.at.Compare(b.at), cmp.Compare(a.ID, b.ID)) }
	for _, o := range e.Orders {
		if r, ok := wantedOf(&o, now); ok {
			p.Wanted = append(p.Wanted, r)
		}
	}
	slices.SortFunc(p.Wanted, func(a, b wantedRow) int { return cmp.Or(cmp.Compare(a.Until, b.Until), cmp.Compare(a.ID, b.ID)) })
	slices.SortFunc(p.Now, byTime)
	slices.SortFunc(p.Later, byTime)
	slices.SortFunc(p.Past, func(a, b tonightRow) int { return byTime(b, a) })
	p.Omitted = max(0, len(p.Later)-maxLater)
	p.Later = p.Later[:len(p.Later)-p.Omitted]
	p.Past = p.Past[:min(len(p.Past), 20)]

	// The time on the wall is that of the most cutovers.
	name, most := "", 0
	for zone, n := range zones {
		if n > most || n == most && zone < name {
			name, most = zone, n
		}
	}
	zone := brief.ZoneOf(name)
	p.Day, p.Clock = now.In(zone).Format("Monday, 2 January"), now.In(zone).Format("15:04 ")+brief.PlaceOf(zone)
	if zone != time.UTC {
		p.Clock += now.UTC().Format(" · 15:04 UTC")
	}
	p.Alarms = darkSides(e.Edges)
	if e.Err != nil {
		p.Stale = "The store gives no answer, so this is as it was " + brief.SpanText(e.Read.Sub(e.Facts)) + " ago. Calls go on, and what is armed flips."
	}
	return p
}

// rowOf is one cutover with its light, the first reason why that is not green, and what
// helps.
func rowOf(c *admin.Cutover, o *admin.Order, edges []admin.FleetEdge, by admin.Person, now time.Time) tonightRow {
	sides, zone := brief.SidesOf(c, o), brief.ZoneOf(c.Zone)
	r := tonightRow{
		ID: c.Cutover, Who: cmp.Or(o.CustomerAssignment, c.Order), From: sides[0].Name, To: sides[1].Name, Count: c.Count,
		Href: cutoverPath(c.Cutover), Button: "Open", at: brief.FlipOf(c),
	}
	if r.at.IsZero() {
		r.at, r.In = c.Open, "when somebody says so"
		switch {
		case c.Held != nil:
			r.In = "once resumed"
		case c.Mode == "immediate":
			r.In = "once armed"
		case c.Mode == "on_evidence":
			r.In = "when the evidence says so"
		}
		r.At = brief.Dayed(c.Open, now, zone) + " to " + brief.Dayed(c.Close, now, zone) + " " + brief.PlaceOf(zone)
	} else {
		r.Flip = r.at.UnixMilli()
		r.At = brief.Dayed(r.at, now, zone) + " " + brief.PlaceOf(zone)
	}
	r.Light, r.Why = "good", map[string]string{
		"armed": "Armed on every edge", "flipped": "Flipped", "settled": "Done", "arming": "The edges are deciding", "cancelling": "The edges are deciding",
		"cancelled": "Cancelled", "rolled_back": "Rolled back to " + sides[0].Name,
	}[c.Phase]
	switch c.Phase {
	case "planned":
		r.Light, r.Main = "warn", true
		r.Why, r.Button = nextOf(c, by)
	case "arming", "cancelling":
		r.Light = "warn"
	case "cancelled", "rolled_back", "settled":
		r.Light = "soft"
	case "armed", "flipped":
		holder, verdict := sides[1], brief.Verdict(c)
		if c.Held != nil {
			r.Light, r.Why, r.Main = "warn", "Held by "+c.Held.By, true
		} else if brief.RollingBack(c) {
			r.Light, r.Why = "warn", "Rolling back to "+sides[0].Name
		} else if why := brief.DarkOf(edges, holder.Word); why != "" {
			r.Light, r.Why, r.Main = "bad", holder.Name+" is dark: "+why, true
		} else if verdict.Class == "bad" {
			r.Light, r.Why, r.Main = "bad", verdict.Text, true
		} else if missing := len(brief.Live(edges)) - brief.Ready(edges); missing > 0 {
			r.Light, r.Why, r.Main = "bad", brief.Are(missing, "edge")+" not ready", true
		} else if verdict.Class == "warn" {
			r.Light, r.Why = "warn", verdict.Text
		} else if c.Phase == "flipped" && c.FirstCall != nil && c.FirstCall.Failed != "" {
			r.Light, r.Why = "warn", "Flipped, and no call has been answered yet"
		} else if c.E911Open {
			r.Light, r.Why = "warn", r.Why+", but E911 is not confirmed"
		}
	}
	return r
}

// nextOf says what a plan waits for, and the button that leads there.
func nextOf(c *admin.Cutover, by admin.Person) (why, button string) {
	if len(c.Next) == 0 {
		return "Not armed", "Open"
	}
	for _, d := range deeds(c, [2]side{}, by, time.Time{}, time.Time{}, time.UTC) {
		switch d.ID {
		case "rehearse":
			return "Not rehearsed yet", "Rehearse"
		case "approve":
			return "Waits for approval by a second person", "Review"
		case "arm":
			if !approved(c, "arm") {
				return "Not armed yet", "Arm"
			}
			return "Approved, and not armed yet", "Arm"
		}
	}
	return "Its time is behind: plan it again", "Open"
}

var tonightParts = []part{{"tonight", "tonight-list"}}

func (c *Console) tonight(v *visit) error {
	e := c.evenings.get(v.ctx(), "")
	if e == nil {
		return v.ctx().Err()
	}
	if e.Facts.IsZero() {
		return e.Err
	}
	return c.render(v, http.StatusOK, "tonight.html", frame{Title: "Tonight", Nav: "tonight", Live: Prefix + "live", Page: tellTonight(e, v.by)})
}

func (c *Console) tonightLive(v *visit) error {
	e, leave := c.evenings.open("")
	defer leave()
	return c.stream(v, tonightParts, follow(e, func(e *evening) stamped {
		if e.Facts.IsZero() {
			return nil
		}
		return tellTonight(e, v.by)
	}))
}
