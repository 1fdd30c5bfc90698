package console

import (
	"fmt"
	"strings"
	"time"

	"github.com/speakops/sipedge/sipedge/admin"
	"github.com/speakops/sipedge/sipedge/admin/brief"
)

// picture is the calls around a flip: a dot for each edge, side and moment that had one.
// Behind the flip nothing may lie in the lanes of the old side.
type picture struct {
	Height int
	Bands  []band
	Dots   []dots
	Marks  []mark
	Ticks  []tick
	Flip   string // where the flip is, in percent; "" outside
	Label  string // its instant
	Now    string
	Says   string // for those who do not see it
}

// band is the lanes of one side.
type band struct {
	Side, Name string
	Y, Height  int
	Wash       [2]string // where this side holds the numbers: from and width, in percent
	Lanes      []lane
}

type lane struct {
	Edge string
	Y    int
}

// dots are all of one kind, as the path of an SVG: however many there are, they are one element.
type dots struct{ Kind, Path string }

// mark is a call that leads to its ladder.
type mark struct{ X, Y, Kind, Title, Href string }

type tick struct{ X, Text string }

// Sizes in pixels, and how many columns there are: a dot is some five pixels wide.
const (
	laneHigh  = 22
	bandGap   = 30
	topHigh   = 22
	footHigh  = 24
	columns   = 240
	plotWide  = 10_000
	manyCalls = 5
)

// frameOf is the time that a picture shows: the minutes around the flip while that is
// near, else the last five minutes.
func frameOf(flip, now time.Time) (from, to time.Time) {
	switch ahead := flip.Sub(now); {
	case flip.IsZero(), ahead > 10*time.Minute, ahead < -2*time.Hour:
		return now.Add(-5 * time.Minute), now.Add(5 * time.Second)
	case ahead > 150*time.Second:
		return now.Add(-time.Minute), flip.Add(time.Minute)
	case ahead > -85*time.Second:
		return flip.Add(-150 * time.Second), flip.Add(90 * time.Second)
	default:
		past := -ahead
		return flip.Add(-max(150*time.Second, past/4)), now.Add(past / 20)
	}
}

// draw makes the picture. sides are the old one and the new one, held until the flip and
// from it on.
func draw(calls *admin.CutoverCalls, edges []string, sides [2]side, flip time.Time, clk clock) picture {
	now := clk.now
	from, to := frameOf(flip, now)
	wide := to.Sub(from)
	x := func(t time.Time) float64 { return float64(t.Sub(from)) / float64(wide) }
	percent := func(f float64) string { return fmt.Sprintf("%.2f%%", 100*min(max(f, 0), 1)) }

	p := picture{Now: percent(x(now))}
	inside := !flip.IsZero() && flip.After(from) && flip.Before(to)
	if inside {
		p.Flip, p.Label = percent(x(flip)), exactText(flip, clk)
	}
	row := map[[2]string]int{}
	y := topHigh
	for i, s := range sides {
		b := band{Side: s.Word, Name: s.Name, Y: y, Height: len(edges) * laneHigh}
		holds := [2]float64{0, 1}
		if !flip.IsZero() {
			if at := min(max(x(flip), 0), 1); i == 0 {
				holds[1] = at
			} else {
				holds[0] = at
			}
		}
		b.Wash = [2]string{percent(holds[0]), percent(holds[1] - holds[0])}
		for _, e := range edges {
			b.Lanes = append(b.Lanes, lane{e, y + laneHigh/2})
			row[[2]string{s.Word, e}] = y + laneHigh/2
			y += laneHigh
		}
		p.Bands = append(p.Bands, b)
		y += bandGap
	}
	p.Height = y - bandGap + footHigh

	p.Dots = gather(calls.Seconds, row, from, to)
	for _, n := range calls.Notable {
		at, ok := row[[2]string{n.Side, n.Edge}]
		if n.Side == "none" { // refused by the edge: it is shown where the call belonged
			holder := sides[0]
			if !flip.IsZero() && !n.At.Before(flip) {
				holder = sides[1]
			}
			at, ok = row[[2]string{holder.Word, n.Edge}]
		}
		if !ok || n.At.Before(from) || n.At.After(to) || len(p.Marks) == 100 {
			continue
		}
		p.Marks = append(p.Marks, mark{percent(x(n.At)), fmt.Sprint(at), n.What, notableText(&n, clk), callPath(n.Edge, n.Call)})
	}
	p.Ticks = ticks(from, to, flip, inside, clk, func(t time.Time) string { return percent(x(t)) })
	total := 0
	for _, s := range calls.Seconds {
		if !s.At.Before(from) {
			total += s.Calls
		}
	}
	p.Says = fmt.Sprintf("%s by side and edge, from %s to %s", brief.Counted(total, "call"), clk.at(from), clk.at(to))
	return p
}

// gather makes a dot for each lane and column, larger where it stands for more calls.
func gather(seconds []admin.CallSecond, row map[[2]string]int, from, to time.Time) []dots {
	type spot struct{ column, y int }
	type heap struct {
		calls int
		at    time.Time
	}
	spots := map[spot]heap{}
	var order []spot
	wide := to.Sub(from)
	for i := range seconds {
		s := &seconds[i]
		y, ok := row[[2]string{s.Side, s.Edge}]
		if !ok || s.Calls == 0 || s.At.Before(from) || s.At.After(to) {
			continue
		}
		k := spot{int(int64(columns) * int64(s.At.Sub(from)) / int64(wide)), y}
		h, known := spots[k]
		if !known {
			order = append(order, k)
		}
		h.calls, h.at = h.calls+s.Calls, s.At
		spots[k] = h
	}
	sides := map[int]string{}
	for k, y := range row {
		sides[y] = k[0]
	}
	paths := map[string]*strings.Builder{}
	var kinds []string
	for _, k := range order {
		h := spots[k]
		kind := sides[k.y]
		switch {
		case h.calls >= manyCalls:
			kind += " many"
		case h.calls > 1:
			kind += " some"
		}
		if paths[kind] == nil {
			paths[kind] = &strings.Builder{}
			kinds = append(kinds, kind)
		}
		fmt.Fprintf(paths[kind], "M%d %dh1", int64(plotWide)*int64(h.at.Sub(from))/int64(wide), k.y)
	}
	var all []dots
	for _, kind := range kinds {
		all = append(all, dots{kind, paths[kind].String()})
	}
	return all
}

// ticks are at most eight round times, counted from the flip where it is in the picture.
func ticks(from, to, flip time.Time, inside bool, clk clock, x func(time.Time) string) (all []tick) {
	step := time.Hour
	for _, s := range []time.Duration{10, 30, 60, 120, 300, 600, 1800} {
		if to.Sub(from)/(s*time.Second) < 8 {
			step = s * time.Second
			break
		}
	}
	origin := from.Truncate(step)
	if inside {
		origin = flip.Add(-from.Sub(flip).Abs().Truncate(step))
	}
	edge := to.Sub(from) / 30 // no room for half a word
	for t := origin; t.Before(to.Add(-edge)); t = t.Add(step) {
		if t.Before(from.Add(edge)) || inside && t.Equal(flip) {
			continue // the flip has a line and its time
		}
		text := t.In(clk.zone).Format("3:04")
		if inside {
			text = brief.Signed(t.Sub(flip))
		}
		all = append(all, tick{x(t), text})
	}
	return all
}
