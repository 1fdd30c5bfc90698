package order

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/speakops/sipedge/routing"
)

// notebook is what a customer hears while an order takes events.
type notebook struct {
	t    *testing.T
	o    Order
	made []Message
	now  time.Time
	away bool // whoever takes messages
}

func (b *notebook) told(ev Event) {
	b.t.Helper()
	b.now = b.now.Add(time.Hour)
	next, _, err := b.o.Step(ev, b.now)
	if err != nil {
		b.t.Fatal(err)
	}
	b.o = next
	b.asked()
}

func (b *notebook) asked() {
	b.t.Helper()
	b.made = b.o.Messages(b.made, b.now)
	if again := b.o.Messages(b.made, b.now); len(again) != len(b.made) {
		b.t.Fatalf("asked again: %v", again[len(b.made):])
	}
	for i := range b.made {
		if m := &b.made[i]; m.Waits() && !b.away {
			m.Taken = b.now
		}
	}
}

// list is every message in words: what it says, and what became of it.
func (b *notebook) list() string {
	var all []string
	for i := range b.made {
		m := &b.made[i]
		text := fmt.Sprintf("%d %s", m.Number, m.Kind)
		if !m.Due.IsZero() {
			text += " " + m.Due.UTC.Format("01-02")
		}
		if m.Dropped {
			text += " dropped"
		} else if m.Waits() {
			text += " waits"
		}
		all = append(all, text)
	}
	return strings.Join(all, ", ")
}

func (b *notebook) has(want string) {
	b.t.Helper()
	if got := b.list(); got != want {
		b.t.Errorf("the customer hears\n%s, not\n%s", got, want)
	}
}

func newPort(t *testing.T) *notebook {
	o := goodOrder()
	o.Standing = Standing{}
	b := &notebook{t: t, o: o, now: at("2026-03-01T15:00:00Z")}
	b.asked()
	return b
}

func date(day string) FOCReceived { return FOCReceived{FOC{Due: wall(day + "T10:00 America/Chicago")}} }

var (
	signed    = LOASigned{LOA{Version: "1", Signed: at("2026-02-20T00:00:00Z")}}
	sent      = Advanced{routing.Submitted}
	wrongPIN  = ExceptionRaised{Exception{Kind: Rejection, Reason: "correct the PIN"}}
	wrongName = ExceptionRaised{Exception{Kind: Rejection, Reason: "correct the name"}}
)

// Each message goes out once and in order; a refusal begins anew, and another date is news.
func TestWhatACustomerIsTold(t *testing.T) {
	b := newPort(t)
	b.told(signed)
	b.told(sent)
	b.told(AccountChecked{State: Validated})
	b.told(wrongPIN)
	b.told(wrongPIN)
	b.told(wrongName)
	b.told(sent)
	b.told(wrongName)
	b.told(sent)
	b.told(date("2026-03-10"))
	b.told(FOCReceived{FOC{Version: "2", Due: wall("2026-03-10T15:00 UTC")}})
	b.told(date("2026-03-11"))
	b.told(date("2026-03-10"))
	b.told(ExceptionRaised{Exception{Kind: JeopardyOf, Reason: "late"}})
	b.told(ExceptionCleared{Kind: JeopardyOf, Reason: "in time"})
	b.told(ArmStarted{"c-1", "r1", Arrive, b.o.FOC.Version})
	b.told(ArmCommitted{"r1"})
	b.told(CutoverFlipped{"r1", b.now})
	b.told(ActivationSeen{})
	const before = "1 sign, 2 submitted, 3 refused, 4 refused, 5 submitted, 6 refused, 7 submitted, 8 date 03-10, 9 date 03-11, 10 date 03-10"
	b.has(before) // a rollback would need the old provider
	b.told(CutoverSettled{})
	b.has(before + ", 11 done")
}

// What is not true any more when the receiver is back is not sent: another date takes the
// place of the old one, nobody is asked to sign twice, or to correct what was corrected.
func TestOvertakenMessagesAreDropped(t *testing.T) {
	b := newPort(t)
	b.made[0].Taken = time.Time{}
	b.away = true
	b.told(signed)
	b.told(sent)
	b.told(date("2026-03-10"))
	b.told(date("2026-03-11"))
	b.has("1 sign dropped, 2 submitted waits, 3 date 03-10 dropped, 4 date 03-11 waits")
	b.told(wrongPIN)
	b.told(sent)
	b.told(date("2026-03-11"))
	b.has("1 sign dropped, 2 submitted waits, 3 date 03-10 dropped, 4 date 03-11 dropped, 5 refused dropped, 6 date 03-11 waits")
	b.told(CancelAsked{"customer", "stays"})
	b.told(CancelConfirmed{})
	if strings.Contains(b.list(), "waits") {
		t.Errorf("a cancelled port still tells %s", b.list())
	}
	b.away = false
	b.told(Advanced{routing.Draft})
	b.told(sent)
	if got := b.list(); !strings.HasSuffix(got, "7 submitted") {
		t.Errorf("another try: %s", got)
	}
}

// A date that has come is no news, and is not sent once the numbers are here.
func TestADateIsNotToldAfterThePort(t *testing.T) {
	b := newPort(t)
	b.told(signed)
	b.told(sent)
	b.told(AccountChecked{State: Validated})
	b.away = true
	b.told(date("2026-03-10"))
	b.told(ArmStarted{"c-1", "r1", Arrive, b.o.FOC.Version})
	b.told(ArmCommitted{"r1"})
	b.has("1 sign, 2 submitted, 3 date 03-10 waits")
	b.told(CutoverFlipped{"r1", b.now})
	b.told(ActivationSeen{})
	b.told(CutoverSettled{})
	b.has("1 sign, 2 submitted, 3 date 03-10 dropped, 4 done waits")
	b.told(SnapbackAsked{"anna", "not authorised"}) // the customer still needs the old provider
	b.has("1 sign, 2 submitted, 3 date 03-10 dropped, 4 done dropped")
}

func TestOthersAreToldNothing(t *testing.T) {
	o := goodOrder()
	o.Kind, o.PortingState = PortOut, routing.PortOutPending
	if all := o.Messages(nil, dueWall.UTC); len(all) != 0 {
		t.Errorf("a number that leaves: %v", all)
	}
}

func TestLetters(t *testing.T) {
	l, err := NewLetters(map[MessageKind]string{DateIs: "Subject: {{.Order}}\r\n\r\n{{.Date}}"})
	if err != nil {
		t.Fatal(err)
	}
	o := goodOrder()
	d := Details{Contact: &Contact{"ann@example.com", "Ann Lee"}, Documents: []Link{{Name: "loa", URL: "https://sign.example.com/1"}}}
	for _, kind := range []MessageKind{PleaseSign, WasSubmitted, WasRefused, PortIsDone} {
		subject, text, err := l.Write(&Message{Kind: kind, Reason: "correct the PIN"}, &o, &d)
		if err != nil || subject == "" || !strings.HasPrefix(text, "Hello Ann Lee,\n") ||
			kind == PleaseSign != strings.Contains(text, "https://sign.example.com/1") || kind == WasRefused != strings.Contains(text, "correct the PIN") {
			t.Errorf("%s: %q %v\n%s", kind, subject, err, text)
		}
	}
	for until, want := range map[string]string{
		"":                                    "Tuesday, March 3, 2026, 12:00 AM Central Time",
		"2026-03-03T23:59:59 America/Chicago": "Tuesday, March 3, 2026",
		"2026-03-03T02:00 America/Chicago":    "Tuesday, March 3, 2026, 12:00 AM to 2:00 AM Central Time",
		"2026-03-04T02:00 America/Chicago":    "Tuesday, March 3, 2026, 12:00 AM to Wednesday, March 4, 2026, 2:00 AM Central Time",
	} {
		m := Message{Kind: DateIs, Due: wall("2026-03-03T00:00 America/Chicago")}
		if until != "" {
			m.Until = wall(until)
		}
		if subject, text, err := l.Write(&m, &o, &d); err != nil || subject != string(o.ID) || text != want+"\n" {
			t.Errorf("until %q: %q %q %v", until, subject, text, err)
		}
	}
	for _, wrong := range []string{"Hello", "Subject: x", "Subject: x\n\n{{.Address}}", "Subject: x\n\n{{", "Subject:\n\nx", `Subject: x{{printf "%99999d" 1}}`} {
		if _, err := NewLetters(map[MessageKind]string{DateIs: wrong}); err == nil {
			t.Errorf("%q is taken", wrong)
		}
	}
}

// A letter that nobody has named is known by the day, or the time, of its signature.
func TestALetterIsKnownByItsSignature(t *testing.T) {
	for signed, want := range map[string]string{"2026-02-20T00:00:00Z": "2026-02-20", "2026-02-20T10:30:00Z": "2026-02-20T10:30:00Z"} {
		o := goodOrder()
		o.LOA = nil
		next, _, err := o.Step(LOASigned{LOA{Signed: at(signed)}}, at("2026-03-01T15:00:00Z"))
		if err != nil || next.LOA.Version != want {
			t.Errorf("signed %s: %+v %v", signed, next.LOA, err)
		}
	}
}

func TestResend(t *testing.T) {
	b := newPort(t)
	b.told(signed)
	b.told(sent)
	b.told(wrongPIN)
	b.away = true
	b.made = b.o.Resend(b.made, "anna", b.now)
	b.made[3].Next = b.now.Add(time.Hour)
	b.made = b.o.Resend(b.made, "bo", b.now) // already queued
	b.asked()
	b.has("1 sign, 2 submitted, 3 refused, 4 refused waits")
	if m := b.made[3]; m.By != "bo" || !m.Next.IsZero() || m.Reason != "correct the PIN" {
		t.Errorf("resent %+v", m)
	}
	b.made[3].Failed = true
	b.asked() // a failed message is not queued again automatically
	b.has("1 sign, 2 submitted, 3 refused, 4 refused")
}

func TestEveryMessageHasTheLinkOnce(t *testing.T) {
	l, err := NewLetters(map[MessageKind]string{DateIs: "Subject: date\n\n{{.Date}}"})
	if err != nil {
		t.Fatal(err)
	}
	o, from := goodOrder(), Sender{Company: "Acme Voice", Link: "https://status.example.com/x"}
	for kind := range usualLetters {
		_, text, err := l.WriteFrom(from, &Message{Kind: kind, Due: dueWall}, &o, &Details{})
		if err != nil || strings.Count(text, from.Link) != 1 || kind != DateIs && (!strings.HasPrefix(text, "Hello,\n") || !strings.Contains(text, from.Company)) {
			t.Errorf("%s: %v\n%s", kind, err, text)
		}
	}
}

// Canceling the old account after a partial port would disconnect the numbers that stay.
func TestOnlyAFullPortInvitesCancellation(t *testing.T) {
	l, _ := NewLetters(nil)
	for _, scope := range []Scope{Full, Partial} {
		o := goodOrder()
		o.Scope = scope
		if _, text, err := l.Write(&Message{Kind: PortIsDone}, &o, &Details{}); err != nil || strings.Contains(text, "can now cancel") != (scope == Full) {
			t.Errorf("%s: %v\n%s", scope, err, text)
		}
	}
}
