package main

import (
	"fmt"
	"strings"

	"github.com/speakops/sipedge/sipedge/admin"
	"github.com/speakops/sipedge/sipedge/admin/brief"
)

// drawWatch says how the side that got the numbers does.
func drawWatch(p *paper, x *admin.Cutover) {
	w, finding := x.Watch, brief.WatchBit(x, x.Watch.Says)
	if w.Unsure {
		p.line("%s", p.in(shades[finding.Class], finding.Text))
	} else {
		p.line("%s (since %s)", p.in(shades[finding.Class], finding.Text), instant(w.Since))
	}
	p.line("  before the flip  %s", watchedCalls(w.Before))
	p.line("  since the flip   %s", watchedCalls(w.After))
	for _, t := range w.Tests {
		text := fmt.Sprintf("%s, %d failed", count(t.Calls, "test call"), t.Failed)
		if t.Uncalled != "" {
			text = "no test calls: " + t.Uncalled
		}
		p.line("  %s  %s", t.Edge, text)
		if t.ByCarrier != nil {
			p.line("  %s  %s", t.Edge, byCarrier(t.ByCarrier))
		}
	}
	if w.Rollback != "" {
		p.line("  automatic rollback  %s", strings.TrimSuffix(w.Rollback+": "+w.Because, ": "))
	}
}

func watchedCalls(c admin.WatchedCalls) string {
	return fmt.Sprintf("%d answered, %d not answered, %d failed, %d short, %d one-way", c.Answered, c.Busy, c.Failed, c.Short, c.OneWay)
}

// byCarrier says where the test calls of an edge went that it places by a carrier.
func byCarrier(c *admin.CarrierTests) string {
	text := fmt.Sprintf("test calls through %s: %d reached the edge and connected", c.Carrier, c.Here)
	for _, x := range []struct {
		n    int
		what string
	}{{c.Failed, "reached the edge and failed"}, {c.Elsewhere, "routed elsewhere"}, {c.Uncarried, "not completed by the carrier"}, {c.Unclear, "unclear"}} {
		if x.n > 0 {
			text += fmt.Sprintf(", %d %s", x.n, x.what)
		}
	}
	if c.Last != "" {
		text += "; last error: " + c.Last
	}
	if c.Uncalled != "" {
		text += "; not placed: " + c.Uncalled
	}
	return text
}
