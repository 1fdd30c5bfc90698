package docstore

import (
	"context"
	"errors"
	"fmt"
	"sync/atomic"
	"testing"
	"time"
)

func TestReadsSeeEarlierWritesOfOtherEdges(t *testing.T) {
	f, ctx := newFleet(t), t.Context()
	a, b := f.newEdge("a"), f.newEdge("b")
	expect := func(open, all string, count int) {
		t.Helper()
		found, err := b.tasks.Lookup(ctx, []string{"none", "1"})
		must(t, err)
		if gotOpen, gotAll := b.ids(b.tasks.Open(ctx)), b.ids(b.tasks.All(ctx)); gotOpen != open || gotAll != all || found[0].Exists() || found[1].Value.Count != count {
			t.Errorf("open %q, all %q, found %+v; want %q, %q, count %d", gotOpen, gotAll, found, open, all, count)
		}
	}
	expect("", "", 0)
	a.put("2", task{})
	a.put("1", task{Count: 1})
	expect("1 2", "1 2", 1)
	a.put("1", task{Count: 2, Done: true})
	expect("2", "1 2", 2)
	a.put("1", task{Count: 3})
	expect("1 2", "1 2", 3)
	must(t, a.tasks.Purge(ctx, "1"))
	expect("2", "2", 0)
}

// seedHistory writes n finished documents a year ago, and has them indexed and retired.
func (f *fleet) seedHistory(n int) {
	for i := range n {
		f.writeUnindexed(fmt.Sprint("old-", i), time.Now().AddDate(-1, 0, 0), `{"done":true,"text":"history"}`)
	}
	e := f.newEdge("indexer")
	must(f.t, e.reindex(f.t.Context()))
	e.ids(e.tasks.Open(f.t.Context()))
}

func TestHistoryIsReadOnlyOnDemand(t *testing.T) {
	f, ctx := newFleet(t), t.Context()
	f.writeUnindexed("forgotten", time.Now().AddDate(-1, 0, 0), `{}`)
	f.seedHistory(3)
	e, reads := f.newEdge("a"), 0
	e.put("recent", task{Done: true})
	e.onCommand("history", func() error { reads++; return nil })
	open, since := e.ids(e.tasks.Open(ctx)), e.ids(e.tasks.Since(ctx, time.Now().Add(-time.Hour)))
	if open != "forgotten" || since != "forgotten recent" || reads != 0 {
		t.Errorf("open %q, since an hour ago %q, with %d reads of history", open, since, reads)
	}
	for range 2 {
		if all := e.ids(e.tasks.All(ctx)); all != "forgotten old-0 old-1 old-2 recent" || reads != 1 {
			t.Errorf("all %q, with %d reads of history", all, reads)
		}
	}
}

// Each attempt times out after one chunk and a part of the next.
func TestListingResumesAfterATimeout(t *testing.T) {
	const n = 3 * lookupChunk
	f := newFleet(t)
	f.seedHistory(n)
	e, pages := f.newEdge("a"), 0
	e.onCommand("history", func() error {
		if pages++; pages%7 == 0 {
			return context.DeadlineExceeded
		}
		return nil
	})
	for range 3 {
		if all, err := e.tasks.All(t.Context()); err == nil && len(all) == n {
			return
		}
	}
	t.Error("three attempts did not list three chunks")
}

// Each attempt times out after one page of the feed.
func TestABacklogOfChangesIsReadInParts(t *testing.T) {
	f := newFleet(t)
	e := f.newEdge("a")
	_, err := e.sync(t.Context())
	must(t, err)
	f.seedHistory(2500)
	var pages atomic.Int64
	e.onCommand(" changes ", func() error {
		if pages.Add(1)%2 == 0 {
			return context.DeadlineExceeded
		}
		return nil
	})
	for range 3 {
		_, err = e.sync(t.Context())
	}
	if err != nil || e.position.Sequence != 2500 {
		t.Errorf("at change %d: %v", e.position.Sequence, err)
	}
}

func TestAnUnreadableDocumentIsReportedOnceAndSkipped(t *testing.T) {
	f, ctx := newFleet(t), t.Context()
	f.writeUnindexed("bad", time.Now(), `{"count":"many"}`)
	edges := []*edge{f.newEdge("a"), f.newEdge("b")}
	edges[0].put("good", task{})
	must(t, edges[0].reindex(ctx)) // otherwise every read would reindex, and so find the repair
	for _, e := range edges {
		if open, all := e.ids(e.tasks.Open(ctx)), e.ids(e.tasks.All(ctx)); open != "good" || all != "good" {
			t.Errorf("open %q, all %q", open, all)
		}
		_, err := e.tasks.Get(ctx, "bad")
		if unreadable, ok := errors.AsType[*UnreadableError](err); !ok || unreadable.ID != "bad" {
			t.Errorf("Get: %v", err)
		}
	}
	if n := f.entries("document_unreadable"); n != 1 {
		t.Errorf("%d alerts", n)
	}
	f.writeUnindexed("bad", time.Now(), `{"count":1}`)
	if open := edges[0].ids(edges[0].tasks.Open(ctx)); open != "bad good" {
		t.Errorf("after the repair: open %q", open)
	}
}

func TestWritesOfAnEarlierReleaseAreReadAtOnce(t *testing.T) {
	f := newFleet(t)
	f.seedHistory(1)
	e := f.newEdge("a")
	e.oldPeer.Store(true)
	e.ids(e.tasks.Open(t.Context()))
	f.writeUnindexed("new", time.Now(), `{}`)
	if open := e.ids(e.tasks.Open(t.Context())); open != "new" {
		t.Errorf("open %q", open)
	}
}
