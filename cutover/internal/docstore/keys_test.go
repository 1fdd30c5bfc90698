package docstore

import (
	"fmt"
	"testing"
)

func indexByText(e *edge) *edge {
	e.tasks.IndexBy(func(t *task) []Key { return []Key{{Value: t.Text}} })
	return e
}

func TestByKeyFollowsWritesOfOtherEdges(t *testing.T) {
	f, ctx := newFleet(t), t.Context()
	f.seedHistory(2)
	a, b := f.newEdge("a"), indexByText(f.newEdge("b"))
	expect := func(text, want string) {
		t.Helper()
		if got := b.ids(b.tasks.ByKey(ctx, Key{Value: text})); got != want {
			t.Errorf("ByKey(%q) = %q, want %q", text, got, want)
		}
	}
	expect("history", "old-0 old-1")
	a.put("2", task{Text: "x", Done: true})
	a.put("1", task{Text: "x"})
	expect("x", "1 2")
	a.put("1", task{Text: "y"})
	expect("x", "2")
	expect("y", "1")
	must(t, a.tasks.Purge(ctx, "2"))
	expect("x", "")
	b.tasks.cache.invalidate(nil, true) // as after a Redis failover
	expect("history", "old-0 old-1")
}

func TestByKeyCostDoesNotGrowWithHistory(t *testing.T) {
	allocations := func(history int) float64 {
		f := newFleet(t)
		f.seedHistory(history)
		e := indexByText(f.newEdge("a"))
		for i := range 3 {
			e.put(fmt.Sprint(i), task{Text: "x"})
		}
		return testing.AllocsPerRun(20, func() {
			if got := e.ids(e.tasks.ByKey(t.Context(), Key{Value: "x"})); got != "0 1 2" {
				t.Fatalf("ByKey = %q", got)
			}
		})
	}
	if small, large := allocations(1), allocations(4*lookupChunk); large > small+5 {
		t.Errorf("%.0f allocations with a long history, %.0f without", large, small)
	}
}
