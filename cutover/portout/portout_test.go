package portout

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/routing"
)

var (
	came = time.Date(2026, 3, 3, 16, 0, 0, 0, time.UTC)
	anna = order.Person{Name: "anna", Role: order.Operator}
	mia  = order.Person{Name: "mia", Role: order.Operator}
	bo   = order.Person{Name: "bo", Role: order.Approver}
	two  = order.Policy{SecondPerson: true, Life: 24 * time.Hour}
)

func asked(t *testing.T, carrier string) Request {
	t.Helper()
	until, ok := Patience(carrier, came)
	if !ok {
		t.Fatalf("nothing is known of %s", carrier)
	}
	r := Request{Carrier: carrier, Received: came, Until: until, Owed: true}
	if err := r.Check(); err != nil {
		t.Fatal(err)
	}
	return r
}

// Nobody answers: people hear of it when it comes, twice while there is time, and once after.
func TestReminders(t *testing.T) {
	r := asked(t, "telnyx")
	var heard []string
	for now := came; now.Before(came.Add(48 * time.Hour)); now = now.Add(time.Minute) {
		if due := r.Due(now); due != 0 {
			heard = append(heard, now.Sub(came).String())
			r.Reminded = due
		}
	}
	if want := []string{"0s", "12h0m0s", "21h0m0s", "24h0m0s"}; !slices.Equal(heard, want) {
		t.Errorf("heard after %v, want %v", heard, want)
	}
	r.Reminded = Arrived
	if due := r.Due(came.Add(22 * time.Hour)); due != LastCall {
		t.Errorf("no edge ran for 22 hours, and people hear %d", due)
	}
	r, err := r.Refuse(anna, PINWrong, "", came.Add(22*time.Hour))
	if err != nil || r.Due(came.Add(22*time.Hour)) == 0 {
		t.Errorf("the carrier does not have the answer, and nobody is reminded: %v", err)
	}
	if r = r.Told(came.Add(22*time.Hour), false); r.Due(came.Add(48*time.Hour)) != 0 {
		t.Error("people are reminded of what is answered")
	}
}

func TestWhatEachCarrierAccepts(t *testing.T) {
	for _, c := range []struct {
		carrier string
		why     Reason
		ok      bool
	}{
		{"bandwidth", PINWrong, true}, {"Bandwidth", NotAuthorized, false}, {"telnyx", NotAuthorized, true}, {"elsewhere", NotAuthorized, true},
		{"telnyx", "we want to keep it", false}, {"elsewhere", "", false},
	} {
		r := Request{Carrier: c.carrier}
		next, err := r.Refuse(anna, c.why, "", came)
		if (err == nil) != c.ok || (next.Answer != nil) != c.ok {
			t.Errorf("%s, %q: %v", c.carrier, c.why, err)
		}
		if err != nil && !strings.Contains(err.Error(), "pin_wrong") {
			t.Errorf("%s, %q: the refusal does not say what would be right: %v", c.carrier, c.why, err)
		}
	}
	for i := range carriers {
		for r := range carriers[i].Codes {
			if r.Text() == "" {
				t.Errorf("%s has a code for %q, which is no reason", carriers[i].Name, r)
			}
		}
	}
	if help := Help(); !strings.Contains(help, "not_authorized    the customer did not authorize the port (not accepted by bandwidth)") {
		t.Errorf("%s", help)
	}
}

// A release takes two people, one of them an approver; a refusal takes one.
func TestReleaseTakesTwo(t *testing.T) {
	for _, c := range []struct {
		name   string
		says   []order.Person
		policy order.Policy
		done   bool
	}{
		{"one", []order.Person{anna}, two, false},
		{"one, twice", []order.Person{bo, bo}, two, false},
		{"two operators", []order.Person{anna, mia}, two, false},
		{"an operator and an approver", []order.Person{anna, bo}, two, true},
		{"an approver and an operator", []order.Person{bo, anna}, two, true},
		{"one is enough", []order.Person{anna}, order.Policy{Life: time.Hour}, true},
	} {
		r := asked(t, "telnyx")
		for i, p := range c.says {
			r, _ = r.Release(p, "", came.Add(time.Duration(i)*time.Hour), c.policy)
		}
		if done := r.Answer != nil && r.Answer.Release; done != c.done {
			t.Errorf("%s: released=%v", c.name, done)
		}
	}
	r, _ := asked(t, "telnyx").Release(anna, "", came, two)
	if r, _ = r.Release(bo, "", came.Add(25*time.Hour), two); r.Answer != nil || r.Proposed.By != bo {
		t.Errorf("a word of yesterday counts: %+v", r)
	}
}

func TestOnlyOneAnswer(t *testing.T) {
	r, err := asked(t, "telnyx").Refuse(anna, PINWrong, "", came)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := r.Release(bo, "", came, order.Policy{}); err == nil || !strings.Contains(err.Error(), "anna already refused the request") {
		t.Errorf("released after a refusal: %v", err)
	}
	if r = r.NotTaken("PIN is right"); r.StateAt(came) != Open {
		t.Errorf("the carrier did not take it, and it is %s", r.StateAt(came))
	}
	if _, err := r.Release(bo, "", came, order.Policy{}); err != nil {
		t.Error(err)
	}
}

// The order's state follows the request, and nothing else.
func TestTheOrderFollows(t *testing.T) {
	goes := func(r Request, from routing.PortingState) string {
		path := from.String()
		for st := from; ; {
			ev, ok := r.Follow(st).(order.Advanced)
			if !ok {
				return path
			}
			st = ev.To
			path += " " + st.String()
		}
	}
	open := asked(t, "telnyx")
	refused, _ := open.Refuse(anna, PINWrong, "", came)
	told := refused.Told(came, false)
	done := told
	done.Owed = false
	for _, c := range []struct {
		name string
		r    Request
		from routing.PortingState
		want string
	}{
		{"a new number", open, routing.NoPort, " settled port_out_pending"},
		{"a request", open, routing.Settled, "settled port_out_pending"},
		{"not over yet", open, routing.Ported, "ported"},
		{"not told yet", refused, routing.PortOutPending, "port_out_pending"},
		{"refused", told, routing.PortOutPending, "port_out_pending settled"},
		{"refused before the state followed", told, routing.Settled, "settled"},
		{"long ago", done, routing.PortOutPending, "port_out_pending"},
	} {
		if got := goes(c.r, c.from); got != c.want {
			t.Errorf("%s: %q, want %q", c.name, got, c.want)
		}
	}
}

func TestCheck(t *testing.T) {
	good := asked(t, "telnyx")
	for want, change := range map[string]func(*Request){
		"carrier: missing":                        func(r *Request) { r.Carrier = "" },
		"request: \"a b\"":                        func(r *Request) { r.ID = "a b" },
		"until: the response deadline is missing": func(r *Request) { r.Until = order.Wall{} },
		"must be later than the time the request": func(r *Request) { r.Until.UTC = came },
		"more than 60 days after":                 func(r *Request) { r.Until.UTC = came.AddDate(1, 0, 0) },
	} {
		r := good
		change(&r)
		if err := r.Check(); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%v, want %s", err, want)
		}
	}
	if _, ok := Patience("elsewhere", came); ok {
		t.Error("the patience of an unknown carrier is known")
	}
}
