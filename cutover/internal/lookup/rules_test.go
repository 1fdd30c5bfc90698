package lookup

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/speakops/sipedge/cutover"
	"github.com/speakops/sipedge/cutover/internal/change"
	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/routing"
)

var (
	start = date("2026-03-02")
	south = Provider{Name: "south", SPIDs: []string{"2222"}}
)

// answers are the letters of test scripts. The port goes from north to south; capitals have details.
var answers = map[rune]Answer{
	'N': {LRN: northLRN, SPID: "1111", Carrier: "NORTH TELECOM, LLC", PortedAt: date("2019-01-01")},
	'S': {LRN: southLRN, SPID: "2222", Carrier: "South", PortedAt: start},
	'T': {LRN: southLRN + 1, SPID: "2222", Carrier: "South", PortedAt: start.Add(day)}, // another switch
	'R': {LRN: southLRN, SPID: "2222", AltSPID: "4444", AltCarrier: "Southline", PortedAt: date("2019-01-01")},
	'W': {LRN: westLRN, SPID: "3333", Carrier: "West", PortedAt: start.Add(3 * day)},
	'n': {LRN: northLRN}, 's': {LRN: southLRN}, 'w': {LRN: westLRN},
	'0': {},
}

// script returns an askFunc that plays answers, with ! for a failure. Each shape has its own source.
func script(text string) askFunc {
	return func(routing.PublicNumber, string) (Answer, error) {
		letter := rune(text[0])
		if text = text[1:]; letter == '!' {
			return Answer{}, errors.New("down")
		}
		a := answers[letter]
		if a.Source, a.At = "sip", start; a.SPID != "" {
			a.Source = "http"
		}
		return a, nil
	}
}

func portIn(count int) *order.Order {
	o := &order.Order{Kind: order.PortIn, LosingProvider: "north", GainingProvider: "south"}
	for i := range count {
		o.Numbers = append(o.Numbers, number+routing.PublicNumber(i))
	}
	return o
}

var settings = Settings{Poll: 30 * time.Second, PerOrder: 100, Providers: Providers{south}}

func TestProof(t *testing.T) {
	for _, c := range []struct {
		name, before string // two answers for each number
		rounds       string
		proven       bool
	}{
		{"two answers", "NN", "N S S", true},
		{"one answer", "NN", "N S", false},
		{"flapping", "NN", "S N S N S", false},
		{"a failure in between", "NN", "S ! S", false},
		{"another carrier", "NN", "W W W", false},
		{"confirmed by LRN", "NN", "S s", true},
		{"a stale second source", "NN", "S n S n", false},
		{"an LRN that cannot be attributed", "NN", "s s s", false},
		{"never ported before", "00", "0 S S", true},
		{"a port older than the survey", "00", "R R R", false},
		{"between resellers", "RR", "S S S", false},
		{"a wrong first answer", "NR", "S S S", false},
		{"only the shape of the answer changes", "ss", "S S S", false},
		{"one of two numbers", "NNNN", "SN SN SN", false},
		{"both numbers", "NNNN", "N SN SS SS", true},
	} {
		o := portIn(len(c.before) / 2)
		s := (&survey{}).update(o, &settings, start, script(c.before))
		var p proof
		for round := range strings.FieldsSeq(c.rounds) {
			if probes := s.probes(o, &south); len(probes) > 0 && !p.proven {
				_ = p.round(probes, &south, start, settings.Poll, script(round))
			}
		}
		if p.proven != c.proven {
			t.Errorf("%s: proven is %t", c.name, p.proven)
		}
	}
}

func TestOnlyArmedCutoversArePolled(t *testing.T) {
	for name, edit := range map[string]func(*change.State){
		"armed":       nil,
		"manual":      func(st *change.State) { st.Plan().Mode = order.Manual },
		"window over": func(st *change.State) { st.Status.Now = start.Add(time.Second) },
		"rolled back": func(st *change.State) { st.OrderDoc.Value.RolledBack = map[cutover.ID]time.Time{"c-1": start} },
	} {
		var st change.State
		*st.Plan() = order.Plan{ID: "c-1", Mode: order.OnEvidence, Purpose: order.Arrive, WindowClose: order.Wall{UTC: start}}
		st.Order().Live = &order.Live{Cutover: "c-1", Phase: order.Armed}
		st.Status.Now, st.Status.Committed = start, &cutover.Revision{Schedule: []cutover.Cutover{st.Plan().Cutover("", 1)}}
		if edit != nil {
			edit(&st)
		}
		if got := awaitsProof(&st); got != (edit == nil) {
			t.Errorf("%s: polled is %t", name, got)
		}
	}
}

func TestTrack(t *testing.T) {
	justPorted := history{portedIn: start}
	for _, c := range []struct {
		name, script string // one answer every 4 hours
		history      history
		alerts       int
	}{
		{"a port-out", "SSSWWWWWW", history{}, 1},
		{"a port-out by LRN", "sswww", history{}, 1},
		{"a released port-out", "SSWWW", history{released: true}, 0},
		{"a move to our own carrier", "NNSSS", history{ours: south}, 0},
		{"a wrong first answer", "WSSSS", history{}, 0},
		{"flapping", "SSWWSWWSWW", history{}, 0},
		{"another switch of the carrier", "SSTTT", history{}, 0},
		{"sources of two shapes", "SssSsWwW", history{}, 1},
		{"a source without data for 20 hours", "ss000000s", history{}, 0},
		{"the same when the number is first checked", "00sss", history{}, 0},
		{"a snapback to the block holder", "ss0000000", history{}, 1},
		{"an older port", "SSNNNN", history{}, 0},
		{"an older port corrects the baseline", "wwNNN", history{}, 0},
		{"a source that catches up with our port", "NNSSS", justPorted, 0},
		{"a source that flaps after our port", "nnsssnnnsss", history{portedIn: start, before: Answer{LRN: northLRN, At: start}}, 0},
		{"a port-out right after our port", "SSWWW", justPorted, 1},
		{"the same by LRN", "sswww", history{portedIn: start, before: Answer{LRN: northLRN, At: start}}, 1},
		{"a port-out that a stale source shows first", "NNWWW", history{portedIn: start, ours: south}, 1},
	} {
		var tr track
		alerts, ask := 0, script(c.script)
		for i := range len(c.script) {
			a, _ := ask(number, "")
			if a.At = start.Add(time.Duration(i) * 4 * time.Hour); tr.observe(&a) && tr.resolve(&c.history) {
				alerts++
			}
		}
		if alerts != c.alerts {
			t.Errorf("%s: %d alerts, want %d", c.name, alerts, c.alerts)
		}
	}
}

func TestSurvey(t *testing.T) {
	o, plan, asked := portIn(1000), &order.Plan{}, 0
	from := func(letter string, at time.Time) askFunc {
		return func(n routing.PublicNumber, _ string) (Answer, error) {
			asked++
			a, err := script(letter)(n, "")
			a.At = at
			return a, err
		}
	}
	var s survey
	if f := s.facts(o, plan, &settings); !f.Pending {
		t.Errorf("before the survey: %+v", f)
	}
	s = s.update(o, &settings, start, from("!", start))
	s = s.update(o, &settings, start, from("!", start))
	if f := s.facts(o, plan, &settings); f.Pending || f.Numbers[0].Error != "down" || s.Next != start.Add(2*settings.Poll) {
		t.Errorf("after two failures: %+v, next at %s", f.Numbers[0], s.Next)
	}
	asked = 0
	s = s.update(o, &settings, start, from("N", start))
	s = s.update(o, &settings, start.Add(day), from("W", start))
	if f := s.facts(o, plan, &settings); asked != 105 || len(f.Numbers) != 100 || f.Numbers[99].Number != number+999 || f.Numbers[0].NotLosing || f.NoProof != "" {
		t.Errorf("%d lookups for %d numbers: %+v, %q", asked, len(f.Numbers), f.Numbers[0], f.NoProof)
	}
	if f := s.facts(o, plan, &Settings{PerOrder: 100}); !strings.Contains(f.NoProof, "no LRN or SPID for south") {
		t.Errorf("without providers: %q", f.NoProof)
	}
	s = s.update(o, &settings, s.Next, from("R", s.Next))
	if f := s.facts(o, plan, &settings); !f.Numbers[0].NotLosing || f.Numbers[0].Reseller != "Southline" || !strings.Contains(f.NoProof, "already on the network") {
		t.Errorf("a week later: %+v, %q", f.Numbers[0], f.NoProof)
	}
	o.Live = &order.Live{}
	if s = s.update(o, &settings, s.Next, from("W", s.Next)); s.find(number).Answer.LRN != southLRN {
		t.Errorf("the LRN from before the port was replaced: %+v", s.find(number))
	}
}

func TestCompare(t *testing.T) {
	for _, c := range []struct {
		answer rune
		record routing.Number
		want   string
	}{
		{'N', routing.Number{UnderlyingCarrier: "north"}, "lrn=+12025559000"},
		{'R', routing.Number{RoutingAuthority: routing.Legacy, LRN: "+12025558000"}, "underlying_carrier=south current_serving_provider=Southline"},
		{'R', routing.Number{RoutingAuthority: routing.SpeakOps, LRN: "+12025558000"}, "underlying_carrier=south"},
		{'0', routing.Number{LRN: "+12025558000", UnderlyingCarrier: "south"}, ""},
	} {
		var changes []string
		for _, f := range settings.Providers.compare(&c.record, new(answers[c.answer])) {
			if f.Differs {
				changes = append(changes, f.Name+"="+f.Lookup)
			}
		}
		if got := strings.Join(changes, " "); got != c.want {
			t.Errorf("%c: got %q, want %q", c.answer, got, c.want)
		}
	}
}

func TestUsage(t *testing.T) {
	var u usage
	var got []string
	reserve := func(limit share, now time.Time) {
		wait, err := u.reserve(&Source{Rate: 2, DailyBudget: 4}, limit, now)
		got = append(got, fmt.Sprint(wait, " ", err == nil))
	}
	for _, limit := range []share{routineShare, routineShare, routineShare, ordinaryShare, ordinaryShare, urgentShare, urgentShare} {
		reserve(limit, start)
	}
	reserve(routineShare, start.Add(day))
	if want := []string{"0s true", "500ms true", "0s false", "1s true", "0s false", "1.5s true", "0s false", "0s true"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestOnlyBusyNumbersGoQuiet(t *testing.T) {
	var a activity
	a.add(number+1, start)
	for range busyCalls {
		a.add(number, start)
		a.add(number+2, start.Add(time.Hour))
	}
	if got := a.expire(start); !slices.Equal(got, []routing.PublicNumber{number}) || len(a.numbers) != 1 {
		t.Errorf("quiet: %v; still counted: %v", got, a.numbers)
	}
}
