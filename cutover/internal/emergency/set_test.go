package emergency

import (
	"encoding/json"
	"math/rand/v2"
	"reflect"
	"testing"
	"time"

	"github.com/speakops/sipedge/routing"
)

var noon = time.Date(2026, 3, 3, 12, 0, 0, 0, time.UTC)

func sw(id string, to routing.RoutingAuthority, at, length time.Duration, numbers ...routing.PublicNumber) Switch {
	return Switch{ID: id, To: to, Numbers: numbers, At: noon.Add(at), Until: noon.Add(at + length)}
}

const (
	one, two, three routing.PublicNumber = 12025550001, 12025550002, 12025550003
)

var history = set{
	sw("first", routing.Legacy, 0, time.Hour, one, two, three),
	sw("first", routing.Legacy, time.Second, time.Hour, one, two, three), // stamped by another edge
	sw("end", routing.AuthorityNone, time.Minute, 0, one),
	sw("short", routing.SpeakOps, 2*time.Minute, time.Minute, two),
}

func TestTheLatestSwitchOfANumberApplies(t *testing.T) {
	s := history.merge(nil, noon)
	for after, want := range map[time.Duration]map[routing.PublicNumber]string{
		150 * time.Second: {two: "short", three: "first"},
		3 * time.Minute:   {three: "first"},
		time.Hour:         {},
	} {
		got := map[routing.PublicNumber]string{}
		for n, sw := range s.active(noon.Add(after)) {
			got[n] = sw.ID
		}
		if !reflect.DeepEqual(got, want) {
			t.Errorf("after %s: got %v, want %v", after, got, want)
		}
	}
	if left := s.merge(nil, noon.Add(retention+time.Hour)); len(left) != 0 {
		t.Errorf("%d switches outlive their retention", len(left))
	}
}

func TestSetsMergeInAnyOrder(t *testing.T) {
	want, random := history.merge(nil, noon), rand.New(rand.NewPCG(1, 2))
	for range 50 {
		var got set
		for _, i := range append(random.Perm(len(history)), random.IntN(len(history))) {
			var sent set
			text, err := json.Marshal(history[i : i+1])
			if err == nil {
				err = json.Unmarshal(text, &sent)
			}
			if err != nil {
				t.Fatal(err)
			}
			got = got.merge(sent, noon)
		}
		if !reflect.DeepEqual(got, want) || got.digest() != want.digest() || got[1:].digest() == want.digest() {
			t.Fatalf("got %+v, want %+v", got, want)
		}
	}
}
