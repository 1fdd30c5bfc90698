package main

import (
	"cmp"
	"strings"
	"time"

	"github.com/charmbracelet/x/ansi"

	"github.com/speakops/sipedge/sipedge/admin"
	"github.com/speakops/sipedge/sipedge/admin/brief"
)

// drawBoard writes what people look for first at the top: what is said of each cutover,
// its countdown and its calls. All calls of the fleet and its edges come last. A terminal
// of few lines shows fewer cutovers.
func drawBoard(p *paper, g *glance, store time.Time, wide, high int) {
	blocks := make([]string, len(g.cutovers))
	said := map[string]bool{} // what is wrong with a side is wrong for every cutover
	for i := range g.cutovers {
		blocks[i] = p.apart(func(p *paper) { drawBoarded(p, &g.cutovers[i], store, wide, said) })
	}
	foot := p.apart(func(p *paper) {
		drawFleetCalls(p, g.edges, wide, len(said) == 0)
		drawFleetLine(p, g.edges, wide)
		state := "Redis time: " + brief.ClockText(store, time.UTC) + " UTC."
		if g.chain.Recovered {
			p.flow(wide, brief.Strong("soft", "%s", state))
		} else {
			p.flow(wide, brief.Strong("soft", "%s", state), brief.Strong("bad", " Cutovers cannot be changed until Redis recovery completes."))
		}
	})
	room := high - strings.Count(foot, "\n") - 3
	more := g.more
	for i, block := range blocks {
		room -= strings.Count(block, "\n")
		if high > 0 && room < 0 && i > 0 {
			more += len(blocks) - i
			break
		}
		p.write(block)
	}
	if len(blocks) == 0 {
		p.line("No cutovers are planned.")
		p.line("")
	}
	if more > 0 {
		p.line("%s", p.in(faint, count(more, "more cutover")+" not shown. To list all: cutoverctl cutovers"))
		p.line("")
	}
	p.write(foot)
}

// drawBoarded is one cutover.
func drawBoarded(p *paper, k *brief.Known, store time.Time, wide int, said map[string]bool) {
	x := &k.Cutover
	b := brief.Of(k)
	p.flow(wide, brief.Strong("strong", "%s", cmp.Or(k.Order.CustomerAssignment, x.Order)), brief.Strong("soft", " cutover %s, %s", x.Cutover, brief.Plain(x.Phase)))
	p.flow(wide, b.Sentence...)
	for _, a := range b.Alarms {
		text := ""
		for _, bit := range a {
			text += bit.Text
		}
		if !said[text] {
			said[text] = true
			p.flow(wide, brief.Strong("alarm", "%s", text))
		}
	}
	for _, text := range b.Caveats {
		p.flow(wide, brief.Strong("warn", "%s", text))
	}
	for _, warning := range b.Accepted {
		p.flow(wide, warning...)
	}
	if k.Calls.Alone != "" {
		p.flow(wide, brief.Strong("warn", "Calls on other edges are not included: %s", k.Calls.Alone))
	}
	if b.Late != "" {
		p.flow(wide, brief.Say("%s", b.Late))
	}
	if b.Watched != nil {
		p.flow(wide, b.Watched...)
	}
	if !b.Flip.IsZero() && x.Phase != "cancelled" {
		event, since := "the flip", "since"
		if x.Phase == "planned" {
			event = "the planned time"
		}
		if store.Before(b.Flip) {
			since = "until"
		}
		p.flow(wide, brief.Strong("strong", "%s", brief.Signed(store.Sub(b.Flip))), brief.Strong("soft", " %s %s at %s", since, event, brief.Both(b.Flip, store, b.Zone)))
	}
	if f := x.FirstCall; f != nil && x.Phase == "flipped" && !f.At.Before(b.Flip) {
		class, text := "good", "The first call on the new side was answered "+f.At.Sub(b.Flip).Round(time.Millisecond).String()+" after the flip, on "+brief.NameOf(f.Edge)+"."
		if f.Failed != "" {
			class, text = "bad", "No call has been answered on the new side yet. The first call failed: "+brief.Outcome(f.Failed)+"."
		}
		p.flow(wide, brief.Strong(class, "%s", text))
	}
	p.line("")
	if len(k.Calls.Seconds) == 0 {
		return
	}
	var rows [][]any
	for _, r := range b.Calls {
		rows = append(rows, callCells(r.When+", "+r.Side.Name, r.Side.Word, r.Failed, r.Answered, r.Busy, r.OneWay))
	}
	p.table([]string{"CALLS TO THESE NUMBERS", "FAILED", "ANSWERED", "BUSY", "ONE-WAY"}, rows)
	p.line("")
}

func callCells(name, side string, failed int, rest ...int) []any {
	f := cell{drawCount(failed), plain}
	if failed > 0 {
		f.shade = bad
	}
	cells := []any{cell{ansi.Truncate(name, 30, "…"), shades[side]}, f}
	for _, n := range rest {
		cells = append(cells, n)
	}
	return cells
}

// drawFleetCalls is what became of all calls of the last minute, red where none gets
// through, whatever the state of a cutover says.
func drawFleetCalls(p *paper, edges []admin.FleetEdge, wide int, alarm bool) {
	var rows [][]any
	for _, s := range sidesOf(edges) {
		rows = append(rows, callCells(s.Side, s.Side, s.Failed, s.Answered, s.Busy))
	}
	if len(rows) == 0 {
		return
	}
	p.table([]string{"ALL CALLS, LAST MINUTE", "FAILED", "ANSWERED", "BUSY"}, rows)
	for _, side := range []string{"speakops", "legacy"} {
		if why := brief.DarkOf(edges, side); alarm && why != "" {
			p.flow(wide, brief.Strong("alarm", "Calls cannot reach %s: %s.", side, why))
		}
	}
	p.line("")
}

// drawFleetLine names only the edges that are not as they should be.
func drawFleetLine(p *paper, edges []admin.FleetEdge, wide int) {
	all := brief.Live(edges)
	bits := []brief.Bit{brief.Strong("good", "%s ready", brief.Counted(brief.Ready(edges), "edge"))}
	if brief.Ready(edges) < len(all) {
		bits[0].Class = ""
	}
	for _, e := range all {
		if !e.Ready {
			bits = append(bits, brief.Strong("bad", ", %s not ready: %s", brief.NameOf(e.Edge), brief.Plain(cmp.Or(e.Because, "no reason reported"))))
		}
	}
	p.flow(wide, append(bits, brief.Say("."))...)
}

// shades are the colours of what pieces of sentences mean. Each side has one everywhere.
var shades = map[string]shade{"good": good, "warn": wary, "bad": bad, "alarm": "1;31", "strong": bold, "soft": faint, "legacy": "35", "speakops": "36"}

// flow writes a sentence in lines of at most so many columns. Each word has its colour for
// itself: a line that is drawn again without the one above still has its own.
func (p *paper) flow(wide int, sentence ...brief.Bit) {
	line, at := "", 0
	space := false
	for _, bit := range sentence {
		for i, word := range strings.Split(bit.Text, " ") {
			space = space || i > 0
			if word == "" {
				continue
			}
			width := ansi.StringWidth(word)
			if space && at > 0 {
				if at+1+width > wide {
					p.write(line + "\n")
					line, at = "", 0
				} else {
					line, at = line+" ", at+1
				}
			}
			line, at, space = line+p.in(shades[bit.Class], word), at+width, false
		}
	}
	p.write(line + "\n")
}

// apart is what a part of a page looks like, before it is known whether it has room.
func (p *paper) apart(draw func(*paper)) string {
	var s strings.Builder
	other := *p
	other.out = &s
	draw(&other)
	return s.String()
}
