package ledger

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"

	"github.com/speakops/sipedge/cutover"
	"github.com/speakops/sipedge/cutover/internal/delta"
	"github.com/speakops/sipedge/routing"
)

// withLive commits one revision after r that adds cutovers until there are n.
func withLive(t *testing.T, l *Ledger, r *cutover.Revision, n int) *cutover.Revision {
	t.Helper()
	all := next(r)
	var lists []cutover.List
	for i := len(r.Schedule); i < n; i++ {
		lists = append(lists, numbers(t, i, 1))
		all.Schedule = arm(all, cutover.ID(fmt.Sprint("c-", i)), lists[len(lists)-1], soon(time.Hour)).Schedule
	}
	return agreed(t, l, r, all, lists...)
}

// cost is what Redis has done, including the commands in scripts.
type cost struct{ commands, traffic, journalBytes int }

func readCost(t *testing.T, rdb *redis.Client) cost {
	t.Helper()
	info := rdb.InfoMap(ctx, "stats")
	stat := func(name string) int { return must[int](t)(strconv.Atoi(info.Item("Stats", name))) }
	return cost{commands: stat("total_commands_processed"), traffic: stat("total_net_input_bytes") + stat("total_net_output_bytes")}
}

func TestArmingCostDoesNotGrowWithTheSchedule(t *testing.T) {
	t.Parallel()
	rdb := client(t, startReal(t).Addr())
	l, other := open(t, rdb, Options{}), open(t, rdb, Options{})
	r := first(t, l, edgeA, edgeB)
	armOne := func() (c cost) {
		head, before := must[Status](t)(other.Status(ctx)).Head, readCost(t, rdb)
		list := numbers(t, len(r.Schedule), 1)
		proposal := arm(r, cutover.ID(fmt.Sprint("c-", len(r.Schedule))), list, soon(time.Hour))
		r = must[Proposed](t)(l.Propose(ctx, Proposal{Previous: r, Revision: proposal, Lists: []cutover.List{list}})).Revision
		for _, edge := range r.Members {
			must[Status](t)(other.Status(ctx))
			must[Outcome](t)(l.Ack(ctx, cutover.Generation{}, edge, r.ID))
		}
		c = readCost(t, rdb)
		c.commands, c.traffic = c.commands-before.commands, c.traffic-before.traffic
		for _, e := range must[[]Entry](t)(l.Entries(ctx, head.ID, 10)) {
			c.journalBytes += len(fmt.Sprint(e.Fields))
		}
		return c
	}
	r = withLive(t, l, r, 2)
	small := armOne()
	r = withLive(t, l, r, 200)
	if large := armOne(); large.commands > small.commands+4 || large.traffic > small.traffic*5/4 || large.journalBytes > small.journalBytes {
		t.Errorf("with 200 live cutovers: %+v; with 2: %+v", large, small)
	}
}

// However a large revision travels, Redis stores its full body, and every reader gets the same.
func TestLargeRevisionsArriveWhole(t *testing.T) {
	everywhere(t, func(t *testing.T, l *Ledger, rdb *redis.Client) {
		r := withLive(t, l, first(t, l, edgeA), delta.MinSchedule+3)
		follower := open(t, rdb, Options{})
		set := func(key int, field, value string) {
			must[int64](t)(rdb.HSet(ctx, l.keys.all[key], field, value).Result())
		}
		var staleChanges string
		for _, c := range []struct {
			name  string
			edit  func(*cutover.Revision)
			stale bool // an earlier release has left the changes of another revision
		}{
			{name: "no change", edit: func(*cutover.Revision) {}},
			{name: "both ends are canceled", edit: func(r *cutover.Revision) { r.Schedule[0].Turns, r.Schedule[len(r.Schedule)-1].Turns = nil, nil }},
			{name: "the first is dropped", edit: func(r *cutover.Revision) { r.Schedule = r.Schedule[1:] }},
			{name: "the last is dropped", edit: func(r *cutover.Revision) { r.Schedule = r.Schedule[:len(r.Schedule)-1] }},
			{name: "Redis fills in an instant", edit: func(r *cutover.Revision) {
				r.Schedule[9].Turns = []routing.Turn{{Authority: routing.SpeakOps}}
			}},
			{name: "the stored meta has another layout", edit: func(r *cutover.Revision) {
				set(2, string(r.Previous), strings.Replace(rdb.HGet(ctx, l.keys.all[2], string(r.Previous)).Val(), `"cutovers":[`, `"cutovers": [`, 1))
			}},
			{name: "the stored changes are stale", edit: func(r *cutover.Revision) { r.Schedule[5].Turns = nil }, stale: true},
		} {
			must[Status](t)(follower.Status(ctx))
			want := next(r)
			c.edit(want)
			made := must[Proposed](t)(l.Propose(ctx, Proposal{Previous: r, Revision: want}))
			changes := rdb.HGet(ctx, l.keys.all[0], "pending_changes").Val()
			if c.stale {
				set(0, "pending_changes", staleChanges)
			}
			r, staleChanges = want.Filled(made.Differs), changes
			text := must[[]byte](t)(r.Encode())
			for who, got := range map[string]*cutover.Revision{"the proposer": made.Revision, "a follower": must[Status](t)(follower.Status(ctx)).Pending,
				"a new reader": must[Status](t)(open(t, rdb, Options{}).Status(ctx)).Pending} {
				if got := must[[]byte](t)(got.Encode()); !slices.Equal(got, text) {
					t.Fatalf("%s: %s has\n%s\nwant\n%s", c.name, who, got, text)
				}
			}
			must[Outcome](t)(l.Ack(ctx, cutover.Generation{}, edgeA, r.ID))
		}
	})
}

// The journal alone is enough to rebuild each revision, including an instant that Redis fills in.
func TestJournalRebuildsLargeRevisions(t *testing.T) {
	everywhere(t, func(t *testing.T, l *Ledger, _ *redis.Client) {
		r := withLive(t, l, first(t, l, edgeA), delta.MinSchedule+1)
		for checkpoints := 0; checkpoints == 0; {
			head, prev := must[Status](t)(l.Status(ctx)).Head, r
			r = next(prev)
			list := numbers(t, 99, 1)
			switch r.Number {
			case 3:
				r = arm(prev, "c-now", list, time.Time{})
				r.Schedule[0].Turns = nil
			case 4:
				r.Schedule = r.Schedule[1:]
			}
			r = agreed(t, l, prev, r, list)
			e := must[[]Entry](t)(l.Entries(ctx, head.ID, 1))[0]
			got := []byte(e.Get("body"))
			if len(got) > 0 {
				checkpoints++
			} else {
				d := delta.Delta{Changes: must[*cutover.Revision](t)(cutover.DecodeRevision([]byte(e.Get("changes")))), Dropped: linesOf[cutover.ID](e.Get("dropped"))}
				got = must[[]byte](t)(must[*cutover.Revision](t)(d.Apply(prev)).Encode())
			}
			if want := must[[]byte](t)(r.Encode()); !slices.Equal(got, want) {
				t.Fatalf("revision %d: the journal has\n%s\nwant\n%s", r.Number, got, want)
			}
		}
		if r.Number != checkpointEvery {
			t.Errorf("the first checkpoint is revision %d", r.Number)
		}
	})
}

func TestJournalIsBoundedInBytes(t *testing.T) {
	t.Parallel()
	rdb := client(t, startReal(t, "--stream-node-max-entries", "1").Addr())
	l := open(t, rdb, Options{})
	first(t, l, edgeA)
	var ids []string
	for range 40 {
		// Each entry is made to fill a segment, in place of writing 16 MiB.
		must[int64](t)(rdb.HSet(ctx, l.keys.all[0], "journal_bytes", 16<<20-1000).Result())
		ids = append(ids, must[string](t)(l.Note(ctx, "", Note{Kind: "note", Detail: strings.Repeat("x", 1000)})))
	}
	v := must[Verified](t)(l.Verify(ctx))
	if v.Count != 16 || v.First.ID != ids[40-16] || len(v.Breaks) > 0 || v.Whole {
		t.Errorf("want the newest 16 segments, from %s: %+v", ids[40-16], v)
	}
}

func TestEntriesFromTheEnd(t *testing.T) {
	everywhere(t, func(t *testing.T, l *Ledger, _ *redis.Client) {
		first(t, l, edgeA, edgeB)
		all := must[[]Entry](t)(l.Entries(ctx, "", 100))
		for after, want := range map[string]string{"-2": all[len(all)-2].ID, "-100": all[0].ID} {
			if got := must[[]Entry](t)(l.Entries(ctx, after, 1)); len(got) != 1 || got[0].ID != want {
				t.Errorf("after %s: got %v, want %s", after, got, want)
			}
		}
	})
}

func TestUnchanged(t *testing.T) {
	t.Parallel()
	server := startSmall(t)
	l := open(t, client(t, server.Addr()), Options{})
	r := first(t, l, edgeA, edgeB)
	proposal := next(r)
	for _, c := range []struct {
		name   string
		change func()
	}{
		{"a proposal", func() { must[Proposed](t)(l.Propose(ctx, Proposal{Previous: r, Revision: proposal})) }},
		{"an acknowledgment", func() { must[Outcome](t)(l.Ack(ctx, cutover.Generation{}, edgeA, proposal.ID)) }},
		{"an abort", func() { must[Replicas](t)(l.Abort(ctx, cutover.Generation{}, proposal.ID, "anna", ByOperator, "")) }},
		{"an edge declared off", func() { must[Replicas](t)(l.DeclareOff(ctx, edgeB, "anna", "", time.Time{})) }},
		{"a demotion", func() { server.replica.Store(true) }},
		{"a restart", server.restarts},
		{"a flush", server.FlushAll},
	} {
		server.replica.Store(false)
		s := must[Status](t)(l.Status(ctx))
		if !must[bool](t)(l.Unchanged(ctx, &s)) {
			t.Errorf("changed before %s", c.name)
		}
		if c.change(); must[bool](t)(l.Unchanged(ctx, &s)) {
			t.Errorf("unchanged after %s", c.name)
		}
	}
}
