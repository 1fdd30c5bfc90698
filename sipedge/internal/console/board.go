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

// The board shows cutovers that ended within recentFor, and at most maxOtherDays rows for each of
// the future and the past.
const (
	recentFor    = 7 * 24 * time.Hour
	maxOtherDays = 10
)

// evening is the unfinished and recent cutovers at one moment, with their orders and the orders
// that have a problem or are due soon.
type evening struct {
	Read     time.Time
	Facts    time.Time
	Skew     time.Duration
	Cutovers []admin.Cutover
	Orders   []admin.Order
	Edges    []admin.FleetEdge
	Err      error
}

func (c *Console) readEvening(ctx context.Context, _ string, before *evening) *evening {
	e := &evening{}
	if before != nil {
		*e = *before
	}
	e.Read = time.Now()
	e.Err = func() (err error) {
		api, since := c.as(watcher, readWithin), e.Read.Add(-recentFor)
		cutovers, err := api.RecentCutovers(ctx, since, "phase!=settled,cancelled,rolled_back|window_close>"+since.UTC().Format(time.RFC3339))
		if err != nil {
			return err
		}
		if e.Edges, err = brief.Keep(e.Edges)(api.Edges(ctx)); err != nil {
			return err
		}
		chain, err := api.Chain(ctx)
		if err != nil {
			return err
		}
		e.Skew = time.Until(chain.Now)
		ids := make([]string, len(cutovers))
		for i := range cutovers {
			ids[i] = cutovers[i].Order
		}
		// An order with an FOC date and no cutover must not go unnoticed.
		orders, err := api.RecentOrders(ctx, since, "port_out.state!=,refused,released|exceptions.kind!=|next.command~cutoverctl port |order="+strings.Join(ids, ","))
		if err != nil {
			return err
		}
		e.Cutovers, e.Orders, e.Facts = cutovers, orders, e.Read
		return nil
	}()
	return e
}

// boardPage is today's cutovers: problems first, then the others grouped by time.
type boardPage struct {
	Day, Clock     string
	Stale          string
	Alarms         [][]bit
	Groups         []boardGroup
	Count, Needs   int // of today's rows
	Later, Earlier boardGroup
	Actions        []boardAction
	Creates        bool
	now            time.Time
}

func (p *boardPage) storeTime() time.Time { return p.now }

// boardGroup is the rows under one heading.
type boardGroup struct {
	Title, Beside, Class string
	Flip                 int64 // Unix milliseconds
	Rows                 []workRow
	Timed                bool // the rows do not share a time
	Omitted              int
}

// boardAction is a batch action on all of today's rows that it applies to.
type boardAction struct {
	Action, Label, Class string
	Rows                 []workRow
}

func newBoardPage(e *evening, by admin.Person, zone *time.Location) *boardPage {
	clk := clock{e.Read.Add(e.Skew), zone}
	p := &boardPage{now: clk.now, Day: clk.now.In(zone).Format("Monday, January 2"), Clock: clk.timeOfDay(clk.now.Truncate(time.Minute)), Alarms: darkSides(e.Edges)}
	if e.Err != nil {
		p.Stale = staleText(e.Read.Sub(e.Facts))
	}
	var problems, today, due, later, earlier []*workItem
	for _, w := range workItems(e.Orders, e.Cutovers, e.Edges, by, clk.now) {
		if w.today(clk) {
			due = append(due, w)
		}
		switch {
		case w.urgency <= problem:
			problems = append(problems, w)
		case w.today(clk):
			today = append(today, w)
		case w.at.After(clk.now) && w.urgency != closed:
			later = append(later, w)
		case w.at.Before(clk.now):
			earlier = append(earlier, w)
		}
	}
	chronological := func(a, b *workItem) int { return cmp.Or(byDate(a, b), byUrgency(a, b)) }
	slices.SortFunc(problems, byUrgency)
	slices.SortFunc(today, chronological)
	slices.SortFunc(later, chronological)
	slices.SortFunc(earlier, func(a, b *workItem) int { return chronological(b, a) })

	if len(problems) > 0 {
		// Problems that are not due today are capped, so that a backlog cannot hide the schedule.
		all, others := len(problems), 0
		problems = slices.DeleteFunc(problems, func(w *workItem) bool {
			if !w.today(clk) {
				others++
			}
			return !w.today(clk) && others > maxOtherDays
		})
		p.Groups = []boardGroup{{Title: "Problems", Class: "bad", Timed: true, Rows: rowsOf(problems, clk), Omitted: all - len(problems)}}
	}
	for _, r := range rowsOf(today, clk) {
		if n := len(p.Groups); n == 0 || p.Groups[n-1].Title != r.When {
			p.Groups = append(p.Groups, boardGroup{Title: r.When, Beside: r.Beside, Flip: r.at.UnixMilli()})
		}
		g := &p.Groups[len(p.Groups)-1]
		if g.Rows = append(g.Rows, r); g.Beside != r.Beside {
			g.Beside, g.Timed = "", true // the orders are in different zones
		}
	}
	p.Later, p.Earlier = otherDays("Upcoming", later, clk), otherDays("Recent", earlier, clk)
	p.addActions(rowsOf(due, clk))
	return p
}

func otherDays(title string, items []*workItem, clk clock) boardGroup {
	shown := min(len(items), maxOtherDays)
	return boardGroup{Title: title, Timed: true, Rows: rowsOf(items[:shown], clk), Omitted: len(items) - shown}
}

// addActions counts today's rows and adds the buttons that act on all of them.
func (p *boardPage) addActions(rows []workRow) {
	slices.SortFunc(rows, func(a, b workRow) int { return cmp.Compare(a.Order, b.Order) })
	p.Count = len(rows)
	for i := range rows {
		if rows[i].urgency <= actionable {
			p.Needs++
		}
	}
	for _, a := range []boardAction{{Action: "hold", Label: "Hold all"}, {Action: "resume", Label: "Resume all"}, {Action: "approve", Label: "Approve all", Class: "main"}} {
		for _, r := range rows {
			if slices.Contains(r.Actions, a.Action) {
				a.Rows = append(a.Rows, r)
			}
		}
		if a.Rows != nil {
			p.Actions = append(p.Actions, a)
		}
	}
}

func staleText(age time.Duration) string {
	return "Redis is not responding. This data is " + brief.SpanText(age) + " old. Calls are not affected, and armed cutovers still flip."
}

var boardParts = []part{{"board", "board-list"}}

func (c *Console) boardOf(e *evening, v *visit) *boardPage {
	p := newBoardPage(e, v.by, v.clock.zone)
	p.Creates = c.createsPorts(v)
	return p
}

func (c *Console) board(v *visit) error {
	e := c.evenings.get(v.ctx(), "")
	if e == nil {
		return v.ctx().Err()
	}
	if e.Facts.IsZero() {
		return e.Err
	}
	return c.render(v, http.StatusOK, "board.html", frame{Title: "Today", Nav: "today", Live: Prefix + "live", Page: c.boardOf(e, v)})
}

func (c *Console) boardLive(v *visit) error {
	e, leave := c.evenings.open("")
	defer leave()
	return c.stream(v, boardParts, follow(e, func(e *evening) stamped {
		if e.Facts.IsZero() {
			return nil
		}
		return c.boardOf(e, v)
	}))
}
