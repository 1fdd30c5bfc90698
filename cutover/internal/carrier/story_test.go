package carrier

import (
	"errors"
	"flag"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"
	_ "time/tzdata" // the stories mean the same on a machine without zones

	"github.com/speakops/sipedge/cutover"
	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/integration/carriersim"
	"github.com/speakops/sipedge/routing"
)

var update = flag.Bool("update", false, "rewrite the answers in testdata/*.story")

func at(text string) time.Time {
	t, err := time.Parse(time.RFC3339, text)
	if err != nil {
		panic(err)
	}
	return t
}

// story is an order that follows a carrier's.
type story struct {
	reader Reader
	was    State
	theirs carriersim.Order
	ours   order.Order
	now    time.Time
	heard  map[string]bool // words for states
}

func newStory(kind string) *story {
	_, name := Place(kind)
	zone, err := time.LoadLocation(name)
	if err != nil {
		panic(err)
	}
	s := &story{reader: Reader{Carrier: kind, Kind: kind, Zone: zone, Zones: time.LoadLocation, Account: "20"}, now: at("2026-02-20T12:00:00Z"), heard: map[string]bool{}}
	s.theirs = carriersim.Order{ID: "77", Numbers: []carriersim.Number{{Number: "+12025550100"}, {Number: "+12025550101"}}, Losing: "North Telecom", Customer: "acme"}
	if kind == "other" {
		s.reader.Path = "port_requests/{id}"
		s.reader.Fields = Fields{Status: "data.port_state", Numbers: "data.numbers.e164", Date: "data.scheduled_date", Reason: "data.reason.message", Losing: "data.carrier", Customer: "data.name"}
		s.reader.States = map[string]State{"unconfirmed": Draft, "submitted": Submitted, "pending": Submitted, "scheduled": Confirmed, "rejected": Exception, "completed": Ported, "canceled": Cancelled}
	}
	return s
}

// fetch reads the carrier's order as it stands.
func (s *story) fetch() (*Port, error) {
	p := &Port{ID: s.theirs.ID}
	more, err := s.reader.Read(p, carriersim.Answer(s.reader.Kind, &s.theirs))
	if err == nil && more != "" {
		err = fmt.Errorf("a short answer continues at %s", more)
	}
	return p, err
}

// follow tells our order what the carrier says.
func (s *story) follow() ([]order.Event, error) {
	p, err := s.fetch()
	if err != nil {
		return nil, err
	}
	if s.ours.ID == "" {
		s.ours = p.Order(Known{ID: "o-1", Losing: "north", Gaining: "new", Customer: "acme"})
	}
	events, refused := Events(p, s.was, s.ours, s.now)
	for _, ev := range events {
		next, _, err := s.ours.Step(ev, s.now)
		if err != nil {
			return nil, err
		}
		s.ours = next
	}
	s.was = p.State
	return events, refused
}

// TestStories reads testdata/KIND.story, a carrier's order on its way. A line changes the
// carrier's order, or asks what ours is told, with the answer behind it:
//
//	new order                           another one, of which nobody here knows yet
//	is STATUS | KEY=VALUE | ... ->      due=, fault=CODE:TEXT, 0=STATUS (of the first number), partial, on_demand
//	tell {event} ->                     what people or the fleet tell our order meanwhile
//	now 2026-02-20T12:00:00Z
func TestStories(t *testing.T) {
	for _, kind := range Kinds() {
		t.Run(kind, func(t *testing.T) {
			file := filepath.Join("testdata", kind+".story")
			text, err := os.ReadFile(file)
			if err != nil {
				t.Fatal(err)
			}
			s := newStory(kind)
			var out strings.Builder
			for line := range strings.Lines(string(text)) {
				if line = strings.TrimSuffix(line, "\n"); strings.HasPrefix(line, "\t") {
					continue // an answer
				}
				answers, err := s.line(line)
				if err != nil {
					t.Fatalf("%s: %s: %v", file, line, err)
				}
				out.WriteString(line + "\n")
				for _, a := range answers {
					out.WriteString("\t" + a + "\n")
				}
			}
			for word := range dialects[kind].states() {
				if !s.heard[word] {
					t.Errorf("no story tells of %s", word)
				}
			}
			if *update {
				if err := os.WriteFile(file, []byte(out.String()), 0o644); err != nil {
					t.Fatal(err)
				}
			} else if out.String() != string(text) {
				t.Errorf("%s tells another story now:\n%s", file, out.String())
			}
		})
	}
}

func (s *story) line(line string) ([]string, error) {
	word, rest, _ := strings.Cut(line, " ")
	rest = strings.TrimSuffix(rest, " ->")
	switch word {
	case "", "#":
		return nil, nil
	case "new":
		fresh := newStory(s.reader.Kind)
		fresh.heard = s.heard
		*s = *fresh
		return nil, nil
	case "now":
		s.now = at(rest)
		return nil, nil
	case "tell":
		ev, err := order.DecodeEvent([]byte(rest), time.LoadLocation)
		if err != nil {
			return nil, err
		}
		next, _, err := s.ours.Step(ev, s.now)
		if s.ours = next; err != nil {
			return []string{"refused: " + err.Error()}, nil
		}
		return []string{s.standing()}, nil
	case "is":
		return s.changes(rest)
	}
	return nil, errors.New("neither a fact nor a question")
}

func (s *story) changes(text string) ([]string, error) {
	status, rest, _ := strings.Cut(text, " |")
	s.theirs.Status, s.theirs.Faults = status, nil
	s.heard[stateKey(status)] = true
	for _, set := range strings.Split(rest, "|") {
		key, value, _ := strings.Cut(strings.TrimSpace(set), "=")
		switch key {
		case "":
		case "due":
			s.theirs.Due = time.Time{}
			if value != "" {
				s.theirs.Due = at(value)
			}
		case "fault":
			code, text, _ := strings.Cut(value, ":")
			s.theirs.Faults = append(s.theirs.Faults, carriersim.Fault{Code: code, Text: text})
		case "partial":
			s.theirs.Partial = true
		case "on_demand":
			s.theirs.OnDemand = true
		case "0", "1": // a number
			s.theirs.Numbers[key[0]-'0'].Status = value
		default:
			return nil, fmt.Errorf("%q means nothing here", key)
		}
	}
	events, refused := s.follow()
	var lines []string
	for _, ev := range events {
		text, err := order.EncodeEvent(ev)
		if err != nil {
			return nil, err
		}
		lines = append(lines, string(text))
	}
	if refused != nil {
		lines = append(lines, "but: "+refused.Error())
	}
	if again, _ := s.follow(); len(again) > 0 {
		return nil, fmt.Errorf("fetched again, it tells %d events more", len(again))
	}
	return append(lines, s.standing()), nil
}

func (s *story) standing() string {
	o := &s.ours
	line := "= " + o.PortingState.String()
	if o.Validation.State != "" {
		line += ", account " + string(o.Validation.State)
	}
	if o.FOC != nil {
		line += ", due " + o.FOC.Due.String()
	}
	for _, e := range o.Exceptions {
		line += ", open " + string(e.Kind)
	}
	if o.Live != nil {
		line += ", cutover " + string(o.Live.Phase)
	}
	return line
}

// A cutover that nobody has named has a name with which it can be armed.
func TestCutoversOfCarriersCanBeArmed(t *testing.T) {
	for id, want := range map[order.ID]cutover.ID{"telnyx:f1486bae": "telnyx-f1486bae", "o-1007": "o-1007", "a/b@c~d+e.f_g": "a-b-c-d-e.f_g"} {
		if got := CutoverOf(id); got != want {
			t.Errorf("%s: %s", id, got)
		}
	}
	if name := OrderName("telnyx", "f1486bae-f067-460c-ad43-73a92848f902"); CutoverOf(order.ID(name)) != cutover.ID(name) {
		t.Errorf("%s becomes %s", name, CutoverOf(order.ID(name)))
	}
}

// A webhook only makes somebody fetch an order, so one that is doubled, late or lost means that a
// state is seen twice, or not at all. Whatever was seen on the way, an order stands as its carrier
// has it at last.
func TestStatesSeenTwiceOrNever(t *testing.T) {
	for _, kind := range Kinds() {
		words := map[State][]string{}
		states := maps.Clone(newStory(kind).reader.States)
		if states == nil {
			states = dialects[kind].states()
		}
		for _, word := range slices.Sorted(maps.Keys(states)) {
			words[states[word]] = append(words[states[word]], word)
		}
		for seed := range uint64(200) {
			r := rand.New(rand.NewPCG(seed, 0))
			road := []State{Draft, Checking, Submitted, Exception, Submitted, Confirmed, Ported}
			if seed%2 == 1 {
				road = append(road[:r.IntN(6)+1], Cancelling, Cancelled)
			}
			all, last := newStory(kind), newStory(kind)
			var seen []string
			for i, state := range road {
				if len(words[state]) == 0 {
					continue // this carrier has no word for it
				}
				word := words[state][r.IntN(len(words[state]))]
				for _, s := range []*story{all, last} {
					s.theirs.Status = word
					if state == Confirmed {
						s.theirs.Due = at("2026-03-03T17:00:00Z")
					}
				}
				times := r.IntN(3) // never, once or twice
				if i == len(road)-1 {
					times = 1
					if _, err := last.follow(); err != nil {
						t.Fatal(err)
					}
				}
				for range times {
					seen = append(seen, word)
					if _, err := all.follow(); err != nil {
						t.Fatalf("%s, seed %d: %s: %v", kind, seed, seen, err)
					}
				}
			}
			got, want := all.standing(), last.standing()
			if last.ours.PortingState == routing.Cancelled { // what was known of it before stays written
				got, _, _ = strings.Cut(got, ",")
				want, _, _ = strings.Cut(want, ",")
			}
			if got != want {
				t.Errorf("%s, seed %d: after %s it stands %s, and seen at last alone %s", kind, seed, seen, got, want)
			}
		}
	}
}

// Every state of a carrier is seen twice in any order, and then one that ends the port. No state is
// refused, none tells anything when it is repeated at once, and the order ends as if it had seen the
// last one alone. Answers that arrive after a newer one are dropped by package office.
func TestStatesDoubledAndShuffled(t *testing.T) {
	for _, kind := range []string{"telnyx", "bandwidth", "sinch", "twilio"} {
		t.Run(kind, func(t *testing.T) {
			states := dialects[kind].states()
			var open, final []string
			for _, word := range slices.Sorted(maps.Keys(states)) {
				switch states[word] {
				case Ported:
					final = append(final, word+" | due=2026-03-03T17:00:00Z | 0=completed | 1=completed")
				case Cancelled:
					final = append(final, word)
				case Confirmed:
					open = append(open, word+" | due=2026-03-03T17:00:00Z")
				default:
					open = append(open, word+" | due=")
				}
			}
			if kind == "twilio" { // only its numbers say that there is a date
				open = append(open, "in_progress | due=2026-03-03T17:00:00Z | 0=pending | 1=pending")
			}
			for seed := range 60 {
				road := slices.Concat(open, open)
				rand.New(rand.NewPCG(uint64(seed), 0)).Shuffle(len(road), func(i, j int) { road[i], road[j] = road[j], road[i] })
				last := final[seed%len(final)]
				if got, want := standingAfter(t, kind, append(road, last)...), standingAfter(t, kind, last); got != want {
					t.Fatalf("seed %d: after %q and %q it stands %s, want %s", seed, road, last, got, want)
				}
			}
		})
	}
}

// standingAfter is how a new order stands after changes, written as in a story.
func standingAfter(t *testing.T, kind string, road ...string) string {
	t.Helper()
	s := newStory(kind)
	for i, change := range road {
		lines, err := s.changes(change) // it fetches twice
		if err != nil || slices.ContainsFunc(lines, func(l string) bool { return strings.HasPrefix(l, "but: ") }) {
			t.Fatalf("after %q: %s %v", road[:i+1], lines, err)
		}
	}
	if s.ours.PortingState == routing.Cancelled { // what was known of it before stays written
		return "= cancelled"
	}
	return fmt.Sprint(s.standing(), ", activated ", !s.ours.Activated.IsZero())
}
