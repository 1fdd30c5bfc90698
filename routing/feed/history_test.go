package feed

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/speakops/sipedge/integration/testenv"
	"github.com/speakops/sipedge/routing"
)

// fixedGuard has fixed rules, and puts every number into one cutover.
type fixedGuard struct {
	rules   Rules
	cutover string
}

func (g *fixedGuard) Rules(context.Context) (Rules, error) { return g.rules, nil }

func (g *fixedGuard) Cutovers(_ context.Context, numbers []routing.PublicNumber) ([]string, error) {
	return slices.Repeat([]string{g.cutover}, len(numbers)), nil
}

func historyOf(t *testing.T, s *Store, n routing.PublicNumber) []HistoryEntry {
	t.Helper()
	all, err := s.History(t.Context(), n)
	if err != nil {
		t.Fatal(err)
	}
	return all
}

// The history stores a field by its position, so put.lua and the vocabulary must agree.
func TestHistoryNamesEveryField(t *testing.T) {
	s := store(t, small(t))
	c := &change{verb: "put", number: nth(0)}
	var want []FieldChange
	for i := range vocabulary {
		name := vocabulary[i].name
		stored, shown := name, name
		if name == fieldOverrideFrom || name == fieldOverrideUntil {
			stored, shown = fmt.Sprint(i*1e6), time.Unix(int64(i), 0).UTC().Format(time.RFC3339)
		}
		c.set, want = append(c.set, name, stored), append(want, FieldChange{name, "", shown})
	}
	if _, err := s.write(WithAuthor(t.Context(), Author{Who: "anna", Via: "api", Reason: "one\ttwo\nthree"}), c); err != nil {
		t.Fatal(err)
	}
	got := historyOf(t, s, nth(0))
	if len(got) != 1 || !slices.Equal(got[0].Changes, want) || got[0].Author != (Author{Who: "anna", Via: "api", Reason: "one two three"}) {
		t.Errorf("got %+v\nwant the changes %+v", got, want)
	}
}

func TestHistoryIsBounded(t *testing.T) {
	rdb := client(t, testenv.NewRedis(t).Addr())
	s, ctx, n := store(t, rdb), t.Context(), legacy(nth(0))
	key := s.keys.history(Partition(n.PublicNumber))
	for i := range 100 {
		n.CustomerAssignment = routing.CustomerID(fmt.Sprint(strings.Repeat("x", 200), i))
		put(t, s, n)
	}
	all := historyOf(t, s, n.PublicNumber)
	if size := len(rdb.HGet(ctx, key, n.PublicNumber.String()).Val()); size > 16<<10 || size < 15<<10 {
		t.Errorf("the history has %d bytes", size)
	}
	if all[0].Outcome != Unrecorded || all[len(all)-1].Changes[0].To != string(n.CustomerAssignment) {
		t.Errorf("the oldest entry is %+v, the newest %+v", all[0], all[len(all)-1])
	}

	// Three numbers of the partition are deleted while the queue is nearly full; the first returns.
	var same []routing.PublicNumber
	for i := 1; len(same) < 4; i++ {
		if Partition(nth(i)) == Partition(n.PublicNumber) {
			same = append(same, nth(i))
		}
	}
	for i, number := range same {
		put(t, s, legacy(number))
		if i == 2 {
			put(t, s, legacy(same[0]))
			rdb.RPush(ctx, key+"_deleted", slices.Repeat([]any{"+1 1"}, 4096-2)...)
		}
		if _, err := s.Delete(ctx, "", number, Any); err != nil {
			t.Fatal(err)
		}
	}
	for i, want := range []bool{true, false, true, true} {
		if kept := rdb.HExists(ctx, key, same[i].String()).Val(); kept != want {
			t.Errorf("deletion %d: history kept = %t", i, kept)
		}
	}
}

func TestHistoryShowsWritesOfEarlierReleases(t *testing.T) {
	rdb := small(t)
	s, n := store(t, rdb), legacy(nth(0))
	foreign := put(t, s, n).Revision + 1
	rdb.HSet(t.Context(), s.keys.record(nth(0)), "legacy_route", "old", "revision", foreign)
	for _, want := range []int{2, 3} { // as the newest write, and between two others
		if all := historyOf(t, s, nth(0)); len(all) != want || all[1].Outcome != Unrecorded || all[1].Revision != foreign {
			t.Errorf("%+v", all)
		}
		put(t, s, n)
	}
}

func TestHistoryIsRestoredOnce(t *testing.T) {
	old, fresh, ctx := store(t, small(t)), store(t, client(t, testenv.NewRedis(t).Addr())), t.Context()
	n := legacy(nth(0))
	put(t, old, n)
	n.LegacyRoute = "other"
	n.Revision = put(t, old, n).Revision
	backup := map[string]string{}
	if err := old.ExportHistory(ctx, func(page map[string]string) error { maps.Copy(backup, page); return nil }); err != nil {
		t.Fatal(err)
	}
	if _, err := fresh.Reapply(ctx, "", Lost{Number: n}); err != nil {
		t.Fatal(err)
	}
	for _, want := range []int{2, 0} {
		if added, err := fresh.RestoreHistory(ctx, backup); added != want || err != nil {
			t.Errorf("added %d entries, want %d: %v", added, want, err)
		}
	}
	if got := historyOf(t, fresh, nth(0)); len(got) != 3 || !reflect.DeepEqual(got[:2], historyOf(t, old, nth(0))) {
		t.Errorf("%+v", got)
	}
	if _, err := fresh.RestoreHistory(ctx, map[string]string{nth(1).String(): "1\t0\tx\n"}); !errors.As(err, new(*FieldError)) {
		t.Errorf("a malformed page: %v", err)
	}
}

func TestGuard(t *testing.T) {
	rdb := client(t, testenv.NewRedis(t).Addr())
	override := func(hours time.Duration) string {
		return "legacy override=block override_reason=r override_author=a override_until=" + time.Now().Add(hours*time.Hour).UTC().Format(time.RFC3339)
	}
	two := Rules{SecondPerson: true, OverrideMax: 24 * time.Hour}
	for i, tc := range []struct {
		name   string
		before []string // written without a guard
		guard  fixedGuard
		write  string // routing_authority and other fields, or "delete"
		want   string // in the refusal
	}{
		{"same side after a deletion", []string{"legacy", "delete"}, fixedGuard{rules: two}, "legacy", ""},
		{"other side after a deletion", []string{"legacy", "delete"}, fixedGuard{rules: two}, "speakops", "was last assigned to the legacy side"},
		{"other side by way of none", []string{"legacy", "delete", "none", "delete"}, fixedGuard{rules: two}, "speakops", "was last assigned to the legacy side"},
		{"first side of a number", []string{"none", "delete"}, fixedGuard{rules: two}, "speakops", ""},
		{"other side without the rule", []string{"legacy", "delete"}, fixedGuard{}, "speakops", ""},
		{"route in a cutover", []string{"legacy"}, fixedGuard{two, "c-7"}, "legacy speakops_route=x", "live cutover c-7"},
		{"cleared route in a cutover", []string{"legacy legacy_route=x"}, fixedGuard{two, "c-7"}, "legacy legacy_route=", "live cutover c-7"},
		{"same route in a cutover", []string{"legacy legacy_route=x"}, fixedGuard{two, "c-7"}, "legacy legacy_route=x customer_assignment=c", ""},
		{"route without the rule", []string{"legacy"}, fixedGuard{cutover: "c-7"}, "legacy speakops_route=x", ""},
		{"deletion without the rule", []string{"legacy"}, fixedGuard{cutover: "c-7"}, "delete", "cannot delete"},
		{"unknown cutover, armed", []string{"legacy porting_state=armed"}, fixedGuard{two, UnknownCutover}, "delete", "an armed cutover"},
		{"unknown cutover, not armed", []string{"legacy"}, fixedGuard{two, UnknownCutover}, "delete", ""},
		{"short override", []string{"legacy"}, fixedGuard{rules: two}, override(23), ""},
		{"long override", []string{"legacy"}, fixedGuard{rules: two}, override(25), "override_max (24h0m0s)"},
		{"extended override", []string{override(23)}, fixedGuard{rules: two}, override(25), "override_max"},
		{"shortened override", []string{override(100)}, fixedGuard{rules: two}, override(50), ""},
		{"ended override", []string{override(100)}, fixedGuard{rules: two}, "legacy override=", ""},
	} {
		t.Run(tc.name, func(t *testing.T) {
			s, err := NewStore(rdb, prefix, StoreOptions{Guard: &tc.guard})
			if err != nil {
				t.Fatal(err)
			}
			write := func(s *Store, fields string) error {
				if fields == "delete" {
					_, err := s.Delete(t.Context(), "", nth(i), Any)
					return err
				}
				row, err := MakeRow(nth(i).String(), strings.Fields("routing_authority="+fields))
				if err != nil {
					t.Fatal(err)
				}
				sum, err := s.Import(t.Context(), []Row{row}, ImportOptions{})
				if len(sum.Refused) > 0 {
					return sum.Refused[0].Err
				}
				return err
			}
			for _, fields := range tc.before {
				if err := write(s.Unguarded(), fields); err != nil {
					t.Fatal(err)
				}
			}
			err = write(s, tc.write)
			written := len(historyOf(t, s, nth(i))) > len(tc.before)
			if written != (tc.want == "") || !strings.Contains(fmt.Sprint(err), tc.want) {
				t.Errorf("written = %t, error %v, want %q", written, err, tc.want)
			}
		})
	}
}

func FuzzParseHistory(f *testing.F) {
	f.Add("5\t0\tc\tapi\tanna\t\t\twhy\tc\t\tlegacy\n9\t7\tu\t\t\t\t\t\tn\t1\t2\t~\t\t\n")
	f.Fuzz(func(t *testing.T, text string) {
		all, err := parseHistory(text, 0)
		if err == nil && len(all) < strings.Count(text, "\n") {
			t.Errorf("%d entries in %q", len(all), text)
		}
		for i := range all {
			if all[i].Describe() == "" {
				t.Errorf("no description of %+v", all[i])
			}
		}
	})
}
