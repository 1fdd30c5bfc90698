package portout

import (
	"testing"
	"time"

	"github.com/speakops/sipedge/cutover/order"
)

func TestReview(t *testing.T) {
	onFile := Account{Name: "Acme, Inc.", ZIP: "02154", AccountNumber: "A-777"}
	onFile.SetPIN("0123", []byte("0123456789abcdef"))
	for _, c := range []struct {
		onFile Account
		sent   Subscriber
		pin    string
		want   Match
	}{
		{onFile, Subscriber{Name: "ACME INC", ZIP: "02154-1234", AccountNumber: "a777"}, "0123", Matches},
		{onFile, Subscriber{Name: "Acme", ZIP: "02155", AccountNumber: "777"}, "123", Differs},
		{onFile, Subscriber{}, "", NotSent},
		{Account{}, Subscriber{Name: "Acme", ZIP: "02154", AccountNumber: "777"}, "0123", NotOnFile},
	} {
		got := c.onFile.Review(c.sent, c.pin)
		if got != (Review{"", c.sent, c.want, c.want, c.want, c.want}) {
			t.Errorf("%+v, want %s", got, c.want)
		}
		if kept, changed := onFile.Update(&got, false), onFile.Update(&got, true); kept.PIN != got.PIN || (changed.PIN == NotChecked) != (c.pin != "") {
			t.Errorf("%s: after an update %s, with a new PIN %s", got.PIN, kept.PIN, changed.PIN)
		}
	}
}

func TestOverruledRefusalReopens(t *testing.T) {
	open := asked(t, "telnyx")
	unsent, _ := open.Refuse(anna, PINWrong, "", came)
	released, _ := open.Release(anna, "", came, order.Policy{})
	refused, later := unsent.Told(came, false), came.Add(time.Minute)
	calls := refused
	calls.Calls = true
	for _, c := range []struct {
		name   string
		r      Request
		at     Standing
		listed time.Time
		want   bool
	}{
		{"pending again", refused, Wanted, later, true},
		{"under review", refused, Kept, later, false},
		{"listed before the refusal", refused, Wanted, came.Add(-time.Second), false},
		{"refusal not sent yet", unsent, Wanted, later, false},
		{"released", released.Told(came, false), Wanted, later, false},
		{"repeated webhook", calls, Wanted, later, false},
	} {
		next, reopened := c.r.Reopen(c.at, c.listed)
		if _, err := next.Refuse(anna, ZIPWrong, "", later); reopened != c.want || (err == nil) != c.want {
			t.Errorf("%s: reopened %v; a second refusal: %v", c.name, reopened, err)
		}
	}
}
