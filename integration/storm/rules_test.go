package storm

import (
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/speakops/sipedge/integration/testenv"
)

// with is a squall that is changed some more.
func with(change func(*Weather)) func(*dice) Weather {
	return func(d *dice) Weather {
		w := squall(d)
		change(&w)
		return w
	}
}

// trial is an evening that goes wrong where a rule is not kept.
type trial struct {
	name    string
	breaks  breaks
	weather func(*dice) Weather // nil: a squall
	seed    uint64              // that shows it; the search begins there
	want    string              // in what goes wrong: the promise that the rule keeps; "" for any
	quick   bool                // every run plays it
}

// decisive are evenings in which a rule of the packages under test decides. Package
// integration/mutants takes the rule of that name away and wants TestOneRuleDecides to
// be red.
var decisive = []trial{
	{name: "rule 1: edges that still run are removed", breaks: breaks{any: true, evict: true}},
	{name: "rule 1: a number is in two cutovers", breaks: breaks{any: true}, seed: 2},
	{name: "rule 1: an id is used twice", breaks: breaks{any: true, counts: true}, seed: 13},
	{name: "rule 2: a cutover is dropped before it is over", weather: storied("hasty settling"), want: "drops", quick: true},
	{name: "rule 2: a step that is behind is changed", weather: storied("a past that changes"), want: "P1", quick: true},
	{name: "rule 3: acknowledgements count after the deadline", weather: storied("within the guard"), want: "late"},
	{name: "rule 3: all but one acknowledgement commit", breaks: breaks{any: true}, seed: 2},
	{name: "rule 3: a joiner's acknowledgement is enough", breaks: breaks{any: true}, weather: with(func(w *Weather) { w.Later = 2 })},
	{name: "rule 4: nobody aborts what is overdue", breaks: breaks{any: true}, weather: storied("overdue"), want: "is pending"},
	{name: "rule 4: what is committed is aborted", breaks: breaks{any: true}, weather: storied("committed, aborted"), want: "P1", quick: true},
	{name: "rule 5: declaring off commits after the deadline", weather: storied("off too late"), want: "P1"},
	{name: "rule 6: a new generation works at once", breaks: breaks{any: true}},
	{name: "rule 7: no barrier", breaks: breaks{any: true}},
	{name: "rule 7: the barrier lacks one member", breaks: breaks{any: true}, seed: 10},
	{name: "rule 7: an off member's journal is lost: commit", weather: storied("the lost witness did not"), want: "P1"},
	{name: "rule 7: an off member's journal is lost: abort", weather: storied("the lost witness knew"), seed: 2, want: "P1"},
	{name: "rule 7: aborted ids are neither kept nor reported", weather: storied("an abort forgotten"), want: "told", quick: true},
	{name: "rule 8: no guard at all", weather: storied("a late answer"), want: "P1"},
	{name: "rule 8: the store's guard alone", weather: storied("a late answer, and another store"), want: "P1"},
	{name: "rule 8: acknowledged before it is journaled", weather: storied("crash after the answer"), want: "P1", quick: true},
	{name: "rule 8: prepared without a journal", breaks: breaks{any: true}, weather: with(func(w *Weather) { w.Aimed["crash"] = 0.4 })},
	{name: "rule 8: a second prepare replaces the first", breaks: breaks{any: true}},
	{name: "rule 10: an outcome is acted on before it is kept", weather: storied("acted too soon"), want: "P1"},
	{name: "rule 10: an unknown id is taken as aborted", weather: storied("an old answer"), want: "P1"},
	{name: "rule 10: a prepare is dropped when it is late", weather: storied("a late outcome"), want: "P1"},
	{name: "rule 10: whatever is committed is adopted", breaks: breaks{any: true}},
	{name: "rule 11: lower generations are believed", breaks: breaks{any: true}, seed: 4},
	{name: "rule 12: serving before a revision contains the edge", breaks: breaks{any: true}, weather: with(func(w *Weather) { w.Later = 2 })},
	{name: "rule 13: a restart forgets the departure", weather: storied("on standby"), want: "P1"},
	{name: "rule 13: a copy never expires", weather: storied("on standby"), want: "P1"},
	{name: "rule 14: a fence is confirmed before it is journaled", weather: storied("fenced"), want: "P1"},
	{name: "clock: edges without NTP follow a jump", weather: storied("a clock jump without NTP"), want: "jump"},
	{name: "clock: the old clock is forgotten at once", weather: storied("two clocks"), want: "P2", quick: true},
	{name: "clock: a store that was left behind is asked for the time", weather: storied("a zombie's clock"), want: "P1", quick: true},
	{name: "clock: what it was before it was set is forgotten at once", weather: storied("a clock that was set back"), want: "P2"},
}

// TestOneRuleDecides plays one evening of the quick ones; STORM_RULES=N plays N of each.
func TestOneRuleDecides(t *testing.T) {
	evenings := testenv.Count(t, "STORM_RULES", 0, 6)
	var figures Figures
	for _, one := range decisive {
		if evenings == 0 && !one.quick {
			continue
		}
		t.Run(one.name, func(t *testing.T) {
			for try := range uint64(max(evenings, 1)) {
				if fault := one.play(t, try, &figures, nil); fault != "" {
					t.Errorf("seed %d: %s", one.first()+try, fault)
					return
				}
			}
		})
	}
}

// mistakes are made by the operators, machines and decisions of the evening itself.
var mistakes = []trial{
	{name: "rule 5: what runs is declared off", breaks: breaks{any: true, lie: true}, seed: 2},
	{name: "rule 8: lists are not forced to the disk", breaks: breaks{any: true, lists: true}, weather: storied("crash with a list"), want: "identity", quick: true},
	{name: "rule 9: a clock without error", breaks: breaks{any: true, point: true}, quick: true},
	{name: "rule 9: the prepared revision is not looked at", breaks: breaks{any: true, old: true}, seed: 7, quick: true},
	{name: "rule 9: the prepared revision is believed", breaks: breaks{any: true, new: true}, seed: 2},
	{name: "rule 9: the revisions are looked at before the clock", breaks: breaks{any: true, order: true}, weather: storied("slow decisions"), want: "P1", quick: true},
	{name: "rule 12: calls are taken before a revision contains the edge", breaks: breaks{any: true, always: true}},
	{name: "clock: another boot has the same id", breaks: breaks{any: true, boots: true}, weather: storied("another boot"), want: "P1", quick: true},
	{name: "clock: clocks drift further than is assumed", breaks: breaks{any: true, drift: 1}, weather: storied("a long silence"), want: "P"},
}

// TestMistakesAreSeen makes the mistakes one by one and wants an evening to go wrong by
// each. Every run plays those that show quickly, from a seed that is known to show it;
// STORM_RULES=N plays up to N seeds of each, and each that goes wrong once more without
// the mistake. STORM_RULE=NAME plays those only whose name has that in it, and tells all
// of it with -v.
func TestMistakesAreSeen(t *testing.T) {
	most, only := testenv.Count(t, "STORM_RULES", 0, 6), os.Getenv("STORM_RULE")
	for _, one := range mistakes {
		if most == 0 && !one.quick || !strings.Contains(one.name, only) {
			continue
		}
		t.Run(one.name, func(t *testing.T) { one.search(t, most, only != "") })
	}
}

func (one *trial) search(t *testing.T, most int, tell bool) {
	const few = 6 // the known seed, and some more in case that the evening has changed
	evenings := uint64(most)
	if most == 0 {
		evenings = few
	}
	var log func(string, ...any)
	if tell {
		log = t.Logf
	}
	var figures Figures
	for try := range evenings {
		began, seed := time.Now(), one.first()+try
		fault := one.play(t, try, &figures, log)
		if fault == "" {
			continue
		}
		if most > 0 { // it is the mistake that shows, not something else
			if wrong, _ := Evening(t, seed, one.sky(), breaks{}, &figures, nil); len(wrong) > 0 {
				t.Errorf("seed %d goes wrong without the mistake: %s", seed, wrong[0])
				continue
			}
		}
		t.Logf("%s: red at seed %d, the %dth (%v): %.300s", one.name, seed, try+1, time.Since(began).Round(time.Millisecond), fault)
		return
	}
	t.Errorf("nobody notices in %d evenings; %s", evenings, figures.String())
}

// play is one evening, and what went wrong in it as wanted, "" when nothing did.
func (one *trial) play(t *testing.T, try uint64, figures *Figures, log func(string, ...any)) string {
	faults, _ := Evening(t, one.first()+try, one.sky(), one.breaks, figures, log)
	i := slices.IndexFunc(faults, func(f string) bool { return strings.Contains(f, one.want) && !strings.HasPrefix(f, untold) })
	switch {
	case i >= 0:
		return faults[i]
	case len(faults) > 0:
		t.Logf("seed %d: %.300s", one.first()+try, faults[0])
	}
	return ""
}

func (one *trial) first() uint64 { return max(one.seed, 1) }

func (one *trial) sky() func(*dice) Weather {
	if one.weather == nil {
		return squall
	}
	return one.weather
}
