package feed

import (
	"strings"
	"testing"

	"github.com/redis/go-redis/v9"

	"github.com/speakops/sipedge/routing"
)

func TestImportChecksDestinations(t *testing.T) {
	pbx := &routing.Route{ID: "pbx", Authority: routing.Legacy, Destinations: routing.DestinationPolicy{Domains: []string{"pbx.example"}}}
	pstn := &routing.Route{ID: "pstn", Authority: routing.Legacy, Gateways: make([]routing.Gateway, 1)}
	s, err := NewStore(small(t), prefix, StoreOptions{Routes: &routing.World{Legacy: pstn, Routes: map[routing.RouteID]*routing.Route{"pbx": pbx, "pstn": pstn}}})
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct{ row, want string }{
		{"+12025550100,,+1 (202) 555-0101", ""},
		{"+12025550101,,+12025550102", ""},
		{"+12025550102,,+12025550100", "would loop calls back"},
		{"+12025550103,,+19005550100", "premium"},
		{"+12025550104,,sip:a.pbx.example", "not allowed"},
		{"+12025550104,pbx,sip:a.pbx.example", ""},
		{"+12025550105,gone,+12025550177", "side has no gone route"},
	} {
		rows, err := ReadRows(strings.NewReader("routing_authority,public_number,legacy_route,legacy_destination\nlegacy,"+c.row+"\n"), "numbers.csv")
		if err != nil {
			t.Fatal(err)
		}
		sum, err := s.Import(t.Context(), rows, ImportOptions{})
		if err != nil {
			t.Fatal(err)
		}
		_, stored, _ := s.Get(t.Context(), rows[0].Number)
		if stored != (c.want == "") || c.want != "" && !strings.Contains(sum.Refused[0].Err.Error(), c.want) {
			t.Errorf("%s: stored %t, %+v, want %q", c.row, stored, sum.Refused, c.want)
		}
	}
	// Changing only the route must not strand the stored destination.
	row, err := MakeRow("+12025550104", []string{"routing_authority=legacy", "legacy_route=pstn"})
	if err != nil {
		t.Fatal(err)
	}
	if sum, err := s.Import(t.Context(), []Row{row}, ImportOptions{}); err != nil || len(sum.Refused) != 1 {
		t.Errorf("%+v, %v", sum, err)
	}
}

func TestDestinationsReachTheTable(t *testing.T) {
	rdb := small(t)
	s := store(t, rdb)
	want := func(i int) routing.Destination { return routing.Destination(nth(5000 + i).String()) }
	for i := range 3 { // identical but for the destination, which the loader must not share
		n := legacy(nth(i))
		n.LegacyDestination = want(i)
		put(t, s, n)
	}
	f, table := following(t, rdb, brisk)
	loaded(t, f)
	for i := range 3 {
		if got, _ := table.Get(nth(i)); got.LegacyDestination != want(i) {
			t.Errorf("loaded %+v", got)
		}
	}
	revision := put(t, s, legacy(nth(0))).Revision
	eventually(t, "the change", func() bool { return table.Revision(nth(0)) == revision })
	if got, _ := table.Get(nth(0)); got.LegacyDestination != "" {
		t.Errorf("the destination was not cleared: %+v", got)
	}
}

// An earlier release leaves the destinations in the record, but out of its stream entry.
func TestAnOlderWriterKeepsDestinations(t *testing.T) {
	table := new(routing.Table)
	f, err := New(small(t), prefix, table, brisk)
	if err != nil {
		t.Fatal(err)
	}
	n := legacy(nth(1))
	n.Revision, n.LegacyDestination = 5, "+12025550177"
	table.Put(n)
	f.entry(Partition(n.PublicNumber), new(partition), &redis.XMessage{ID: "1-0", Values: map[string]any{
		"seq": "1", "revision": "6", "public_number": n.PublicNumber.String(), "routing_authority": "speakops",
	}})
	if got, _ := table.Get(n.PublicNumber); got.Revision != 6 || got.LegacyDestination != n.LegacyDestination {
		t.Errorf("%+v", got)
	}
}

// A snapshot of an earlier release has the record's revision, but not its destinations.
func TestAScanCompletesAnOlderSnapshot(t *testing.T) {
	rdb := small(t)
	n := legacy(nth(1))
	n.LegacyDestination = "+12025550177"
	n.Revision = put(t, store(t, rdb), n).Revision
	table, old := new(routing.Table), n
	old.LegacyDestination = ""
	table.Put(old)
	f, err := New(rdb, prefix, table, brisk)
	if err != nil {
		t.Fatal(err)
	}
	f.apply(n.Entry())
	if got, _ := table.Get(n.PublicNumber); got != n {
		t.Errorf("%+v", got)
	}
}
