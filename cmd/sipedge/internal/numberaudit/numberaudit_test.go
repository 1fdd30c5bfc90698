package numberaudit

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/routing/feed"
)

func TestOverridesAreListedAndAnnounced(t *testing.T) {
	start, table := time.Date(2026, 3, 3, 0, 0, 0, 0, time.UTC), new(routing.Table)
	for i, length := range []time.Duration{24 * time.Hour, 24 * time.Hour, time.Hour, time.Hour, time.Hour} {
		table.Put(routing.Number{PublicNumber: routing.PublicNumber(12025550100 + i), RoutingAuthority: routing.Legacy, Revision: 1,
			Override: routing.Override{Kind: routing.Block, From: start, Until: start.Add(length), Author: "anna", Reason: "fraud"}})
	}
	table.Put(routing.Number{PublicNumber: 12025550103, RoutingAuthority: routing.Legacy, Revision: 2})
	table.Delete(12025550104, 2)
	for _, tc := range []struct {
		after  time.Duration
		active int
		want   []string
	}{
		{44 * time.Minute, 3, nil},
		{46 * time.Minute, 3, []string{"block on +12025550102, set by anna, expires at 2026-03-03T01:00:00Z"}},
		{61 * time.Minute, 2, []string{"block on +12025550102, set by anna, expired at 2026-03-03T01:00:00Z"}},
		{22 * time.Hour, 2, nil},
		{23 * time.Hour, 2, []string{"block on +12025550100 and 1 more, set by anna, expires at 2026-03-04T00:00:00Z"}},
		{25 * time.Hour, 0, nil},
	} {
		var got []string
		for _, n := range dueNotices(table.Overrides, start.Add(tc.after)) {
			got = append(got, n.Text)
		}
		if active, first := ActiveOverrides(table, start.Add(tc.after)); active != tc.active || len(first) != active || !slices.Equal(got, tc.want) {
			t.Errorf("after %s: %d active, notices %q; want %d, %q", tc.after, active, got, tc.active, tc.want)
		}
	}
}

func TestIdleOutboxesAreRarelyRead(t *testing.T) {
	var p pace
	var read []int
	for second := range 25 {
		if p.due(uint64(second/15), time.Unix(int64(second), 0)) { // one write, after 15 seconds
			read = append(read, second)
		}
	}
	if want := []int{0, 10, 15, 16, 17, 18}; !slices.Equal(read, want) {
		t.Errorf("read after %v seconds, want %v", read, want)
	}
}

func TestBatchOfAKilledProcessIsJournaled(t *testing.T) {
	began := time.Date(2026, 3, 3, 0, 0, 0, 0, time.UTC)
	c := cursor{map[int]string{}, map[string]openBatch{}}
	for _, b := range []feed.BatchReport{{ID: "killed", SHA256: "abc"}, {ID: "empty"}, {ID: "empty", Ended: true}} {
		if n := c.advance(&feed.Event{At: began, Batch: &b}); n.Kind != "" {
			t.Errorf("%+v is journaled as %+v", b, n)
		}
	}
	if n, ok := c.abandon(began.Add(time.Minute)); ok {
		t.Errorf("a running batch is journaled as %+v", n)
	}
	if n, _ := c.abandon(began.Add(time.Hour)); !strings.Contains(n.Detail, "did not report a result") || !strings.Contains(n.Detail, `"sha256":"abc"`) || len(c.Open) != 0 {
		t.Errorf("journaled as %+v; still open: %v", n, c.Open)
	}
}
