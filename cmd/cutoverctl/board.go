package main

import (
	"context"
	"slices"
	"strings"
	"sync"
	"time"

	tea "github.com/charmbracelet/bubbletea"
	"github.com/charmbracelet/x/ansi"

	"github.com/speakops/sipedge/sipedge/admin"
	"github.com/speakops/sipedge/sipedge/admin/brief"
	"github.com/speakops/sipedge/sipedge/admin/client"
)

// board is a live view of cutovers: what is said of each first, its countdown, the calls
// of both sides, and the edges. What it knows comes as glances; between them only its
// countdowns move.
type board struct {
	ctx     context.Context
	edge    *client.Client
	cutover string // "": those whose flips are nearest
	colour  bool

	reading sync.Mutex // held while known is read
	known   map[string]*brief.Known

	last          glance
	names         *strings.Replacer
	skew          time.Duration // store time ahead of ours
	now           time.Time
	width, height int // of the terminal; 0 before it has told
	stopped       bool
}

// glance is everything the board shows, as one edge saw it at one moment.
type glance struct {
	at       time.Time
	edges    []admin.FleetEdge
	cutovers []brief.Known
	more     int // cutovers that are not shown
	chain    admin.Chain
	err      error
}

// early is a glance out of turn: the next one comes when it would have.
type early struct{ glance }

// Messages of the board, beside glances.
type (
	tick  time.Time
	event struct{} // something happened: look at once
	again struct{} // a look is due
)

const (
	look   = time.Second
	blink  = 100 * time.Millisecond
	atMost = 5 // cutovers on one board: each is asked about every second
)

func (b *board) glance() tea.Msg {
	b.reading.Lock()
	defer b.reading.Unlock()
	g := glance{}
	if g.edges, g.err = b.edge.Edges(b.ctx); g.err != nil {
		return g
	}
	if g.chain, g.err = b.edge.Chain(b.ctx); g.err != nil {
		return g
	}
	g.at = time.Now()
	ids := []string{b.cutover}
	if b.cutover == "" {
		all, err := b.edge.RecentCutovers(b.ctx, g.chain.Now)
		if err != nil {
			g.err = err
			return g
		}
		ids, g.more = nextFlips(all, g.chain.Now)
	}
	known := map[string]*brief.Known{}
	for _, id := range ids {
		k := b.known[id]
		if k == nil {
			k = &brief.Known{}
		}
		if g.err = k.Read(b.ctx, b.edge, id, g.at); g.err != nil {
			return g
		}
		known[id] = k
		g.cutovers = append(g.cutovers, *k)
	}
	b.known = known
	return g
}

// nextFlips are the cutovers whose flips are nearest to now, in their order of time.
func nextFlips(all []admin.Cutover, now time.Time) (ids []string, more int) {
	all = slices.DeleteFunc(slices.Clone(all), func(x admin.Cutover) bool { return x.Phase == "cancelled" || x.Phase == "settled" })
	at := func(x *admin.Cutover) time.Time {
		if flip := brief.FlipOf(x); !flip.IsZero() {
			return flip
		}
		return x.Open
	}
	slices.SortStableFunc(all, func(a, b admin.Cutover) int {
		return int(at(&a).Sub(now).Abs()/time.Second) - int(at(&b).Sub(now).Abs()/time.Second)
	})
	more = max(0, len(all)-atMost)
	all = all[:len(all)-more]
	slices.SortStableFunc(all, func(a, b admin.Cutover) int { return at(&a).Compare(at(&b)) })
	for _, x := range all {
		ids = append(ids, x.Cutover)
	}
	return ids, more
}

func blinking() tea.Cmd { return tea.Tick(blink, func(t time.Time) tea.Msg { return tick(t) }) }

// Init implements tea.Model.
func (b *board) Init() tea.Cmd { return tea.Batch(b.glance, blinking()) }

// Update implements tea.Model.
func (b *board) Update(m tea.Msg) (tea.Model, tea.Cmd) {
	switch m := m.(type) {
	case tea.KeyMsg:
		switch m.String() {
		case "q", "esc", "ctrl+c":
			b.stopped = true
			return b, tea.Quit
		}
	case tea.WindowSizeMsg:
		b.width, b.height = m.Width, m.Height
	case tick:
		b.now = time.Time(m)
		return b, blinking()
	case event:
		return b, func() tea.Msg { return early{b.glance().(glance)} }
	case again:
		return b, b.glance
	case early:
		b.take(m.glance)
	case glance:
		b.take(m)
		return b, tea.Tick(look, func(time.Time) tea.Msg { return again{} })
	}
	return b, nil
}

// take keeps what was seen; when nothing was, the last picture stays and says so.
func (b *board) take(g glance) {
	if g.err != nil {
		b.last.err = g.err
		return
	}
	b.last, b.skew = g, g.chain.Now.Sub(g.at)
	b.names = namesIn([]any{g.edges, g.cutovers, g.chain})
	if b.now.IsZero() {
		b.now = g.at
	}
}

// View implements tea.Model.
func (b *board) View() string {
	var s strings.Builder
	p := &paper{out: &s, colour: b.colour, names: b.names}
	if b.last.at.IsZero() && b.last.err == nil {
		return "Connecting to " + printable(b.edge.Edge()) + " ...\n"
	}
	wide := b.width
	if wide == 0 {
		wide = 80
	}
	if b.last.err != nil {
		p.flow(wide, brief.Strong("bad", "Update failed: %s", b.last.err))
		if !b.last.at.IsZero() {
			p.flow(wide, brief.Strong("bad", "The data below is %s old.", brief.SpanText(b.now.Sub(b.last.at))))
		}
		p.line("")
	}
	if !b.last.at.IsZero() {
		drawBoard(p, &b.last, b.now.Add(b.skew), wide, b.height)
	}
	if !b.stopped {
		p.line("%s", p.in(faint, "Press q to quit"))
	}
	lines := strings.Split(s.String(), "\n")
	for i := range lines {
		lines[i] = ansi.Truncate(lines[i], wide, "…")
	}
	return strings.Join(lines, "\n")
}
