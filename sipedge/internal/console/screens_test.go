package console

import (
	"strings"
	"testing"
	"time"

	"github.com/speakops/sipedge/sipedge/admin"
)

// busyNight is two hours of calls on two sides and two edges, so many each second.
func busyNight(calls int) *night {
	n := nightOf("flipped", time.Hour)
	for s := -2 * time.Hour; s < 0; s += time.Second {
		side := "legacy"
		if s >= -time.Hour {
			side = "speakops"
		}
		n.had(s, side, admin.CallSecond{Calls: calls, Answered: calls - 1, Failed: 1})
		n.Calls.Notable = append(n.Calls.Notable, admin.NotableCall{Call: "abcdef", Edge: "edge-1", At: n.Read.Add(s), Side: side, What: "failed"})
	}
	return n
}

// show is what a second costs when so many people look at the same cutover.
func (c *Console) show(tb testing.TB, n *night, screens int) {
	n.shown()
	for range screens {
		page := tell(n, admin.Person{Name: "ops-anna", Role: admin.Operator}, chicago)
		for _, p := range cutoverParts {
			if _, err := c.piece(p, page); err != nil {
				tb.Fatal(err)
			}
		}
	}
}

// What ten screens show is made once. Allocations stand for the work: they are the same on
// every machine.
func TestTenScreensShareTheirWork(t *testing.T) {
	_, _, _, c := served(t, newDesk())
	n := busyNight(170)
	one := testing.AllocsPerRun(5, func() { c.show(t, n, 1) })
	ten := testing.AllocsPerRun(5, func() { c.show(t, n, 10) })
	t.Logf("one screen allocates %.0f times a second, ten do %.0f times", one, ten)
	if ten > 2*one {
		t.Errorf("ten screens allocate %.0f times a second, one does %.0f times", ten, one)
	}
}

// Everybody has buttons of their own, and nobody who has only a link sees a call.
func TestWhatIsSharedIsNobodysOwn(t *testing.T) {
	_, _, _, c := served(t, newDesk())
	n := busyNight(3).shown()
	n.Cutover.Next = []admin.Next{{Command: "cutoverctl rollback c-7"}}
	piece := func(p *cutoverPage, of part) string {
		t.Helper()
		text, err := c.piece(of, p)
		if err != nil {
			t.Fatal(err)
		}
		return text
	}
	acts, top := cutoverParts[1], cutoverParts[0]
	viewer, operator := tell(n, admin.Person{Role: admin.Viewer}, chicago), tell(n, admin.Person{Role: admin.Operator}, chicago)
	if text := piece(viewer, acts); !strings.Contains(text, "Requires the operator role") {
		t.Errorf("a viewer gets %s", text)
	}
	if text := piece(operator, acts); strings.Contains(text, "Requires the") {
		t.Errorf("an operator gets %s", text)
	}
	for range 2 {
		if text := piece(n.linked(chicago), top); strings.Contains(text, "/console/calls/") {
			t.Error("a link leads to calls")
		}
		if text := piece(operator, top); !strings.Contains(text, "/console/calls/") {
			t.Error("an operator's picture leads to no call")
		}
	}
}

// BenchmarkScreens is one second of a cutover with two hours of calls behind it.
func BenchmarkScreens(b *testing.B) {
	c, err := New(Options{})
	if err != nil {
		b.Fatal(err)
	}
	for name, screens := range map[string]int{"1": 1, "10": 10, "100": 100} {
		n := busyNight(170)
		b.Run(name, func(b *testing.B) {
			for b.Loop() {
				c.show(b, n, screens)
			}
		})
	}
}
