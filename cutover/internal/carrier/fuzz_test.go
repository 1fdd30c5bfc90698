package carrier

import (
	"encoding/json"
	"encoding/xml"
	"strings"
	"testing"
	"time"

	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/cutover/portout"
	"github.com/speakops/sipedge/integration/carriersim"
)

// FuzzRead gives every reader what a carrier may send. What is taken makes a valid order, or
// none, and the events from it come to rest: fetched again, it tells nothing.
func FuzzRead(f *testing.F) {
	kinds := Kinds()
	for i, kind := range kinds {
		s := newStory(kind)
		for word := range dialects[kind].states() {
			s.theirs.Status, s.theirs.Due = word, at("2026-03-03T17:00:00Z")
			s.theirs.Faults = []carriersim.Fault{{Code: "SV_CONFLICT", Text: "text"}}
			f.Add(uint8(i), carriersim.Answer(kind, &s.theirs))
		}
	}
	f.Add(uint8(0), []byte(`{"data":{"port_state":"rejected","numbers":[{"e164":12025550100}]}}`))
	f.Fuzz(func(t *testing.T, kind uint8, body []byte) {
		s := newStory(kinds[int(kind)%len(kinds)])
		p := &Port{ID: "77"}
		if more, err := s.reader.Read(p, body); err != nil || more != "" {
			return
		}
		o := p.Order(Known{ID: "o-1", Losing: "north", Gaining: "new", Customer: "acme"})
		if o.Check() != nil {
			return // such as numbers of two countries: an import refuses it
		}
		for round := range 2 {
			events, refused := Events(p, p.State, o, s.now)
			if refused != nil && p.State != Unknown {
				t.Fatalf("%+v: %v after %d events", p, refused, len(events))
			}
			if round == 1 && len(events) > 0 {
				t.Fatalf("%+v: told again: %+v", p, events)
			}
			for _, ev := range events {
				if o, _, _ = o.Step(ev, s.now); o.Check() != nil {
					t.Fatalf("%+v: %+v makes a broken order: %v", p, ev, o.Check())
				}
			}
		}
		if plan, ok := Plan(&o, "anna", s.now, time.LoadLocation); ok {
			if err := plan.Check(); err != nil {
				t.Fatalf("%+v: %v", plan, err)
			}
		}
	})
}

// FuzzAnswers gives what a carrier may send to those who ask about numbers, port-outs and
// groups. Nobody gets an answer about a number that was not asked for.
func FuzzAnswers(f *testing.F) {
	for _, seed := range []string{
		`{"data":[{"phone_number":"+12025550100","portable":true,"fast_portable":true,"not_portable_reason":""}]}`,
		`{"phoneNumbers":[{"phoneNumber":"+12025550100","portable":false,"carrier":"T","reason":"no"}]}`,
		`{"portable":true,"number_type":"MOBILE"}`,
		`{"data":[{"id":"r-1","status":"pending","phone_numbers":["+12025550100"],"inserted_at":"2026-03-03T17:00:00Z"}],"meta":{"total_pages":2,"page_number":1}}`,
		`[{"phoneNumberGroup":"g","phoneNumbers":[{"phoneNumber":"+12025550100"}]}]`,
		`{"orders":[{"id":77,"status":"PENDING"}],"page":1,"totalPages":2}`,
		`<LNPResponseWrapper><Links><next>?page=7</next></Links><lnpPortInfoForGivenStatus><OrderId>7</OrderId></lnpPortInfoForGivenStatus></LNPResponseWrapper>`,
		`<NumberPortabilityResponse><SupportedRateCenters><RateCenterGroup><TnList><Tn>2025550100</Tn></TnList></RateCenterGroup></SupportedRateCenters></NumberPortabilityResponse>`,
	} {
		f.Add([]byte(seed))
	}
	asked := order.Numbers{12025550100, 12025550101}
	f.Fuzz(func(t *testing.T, body []byte) {
		for _, kind := range Kinds() {
			r := newStory(kind).reader
			if r.ListsOrders() {
				orders, more, _ := r.ReadOrders(body)
				if more != "" && strings.Split(more, "?")[0] != strings.Split(r.FindOrders(), "?")[0] {
					t.Fatalf("%s: the list continues at %s", kind, more)
				}
				for _, o := range orders {
					if checkID(o.ID) != nil || o.State == "" {
						t.Fatalf("%s: %+v", kind, o)
					}
				}
			}
			all, todo := r.Check(asked)
			for len(todo) > 0 {
				next, err := todo[0].Then(body)
				if todo = todo[1:]; err == nil {
					todo = append(next, todo...)
				}
			}
			if len(all) != len(asked) {
				t.Fatalf("%s: %d answers", kind, len(all))
			}
		}
		r := newStory("telnyx").reader
		list, _, _ := r.ReadPortOuts(nil, "portouts", body)
		for _, p := range list {
			if len(p.Numbers) == 0 || checkID(p.ID) != nil || p.At == "" {
				t.Fatalf("%+v", p)
			}
		}
		port := &Port{Numbers: []Number{{Number: asked[0]}}}
		if sinchReady(body, port) == nil && !strings.ContainsAny(string(body), "5") {
			t.Fatal("a number is activated by no group")
		}
	})
}

// FuzzComments gives what a carrier may send as comments. An order takes those that are read.
func FuzzComments(f *testing.F) {
	f.Add("telnyx", []byte(`{"data":[{"id":"c1","body":"the PIN differs","user_type":"admin","created_at":"2026-02-02T10:00:00Z"},{"id":"c1","body":" "}]}`))
	f.Add("bandwidth", []byte("<Notes><Note><Id>\n 87037 </Id><UserId>jbm</UserId><Description>the PIN differs</Description><LastDateModifier>2026-02-02T10:00:00.000Z</LastDateModifier></Note><Note/></Notes>"))
	f.Add("sinch", []byte(`[{"note":"the PIN differs","createdTime":"2026-02-02T10:00:00.000Z","createdBy":"porting"},{}]`))
	f.Fuzz(func(t *testing.T, kind string, body []byte) {
		r := &Reader{Carrier: kind, Kind: kind}
		all, err := r.ReadComments(body)
		if kind == "sinch" {
			var notes []sinchNote
			err = json.Unmarshal(body, &notes)
			all = r.sinchNotes(notes)
		}
		if err != nil {
			return
		}
		if _, err := (order.Details{}).Add(order.Details{Comments: all}, "telnyx", at("2026-03-03T17:00:00Z")); err != nil {
			t.Fatal(err)
		}
	})
}

// FuzzPortOutQuestion gives what a carrier may ask about numbers that leave. A reply that it does
// not understand would let them go, so every refusal has one of its codes.
func FuzzPortOutQuestion(f *testing.F) {
	f.Add([]byte(carriersim.PortOutQuestion("PON 7 & more", "1111", "+12025550100", "+12025550101")), "pin_wrong")
	f.Add([]byte(`{"orderType":"portouts","orderId":"7","status":"COMPLETE","completedPhoneNumbers":["+12025550100"]}`), "")
	f.Add([]byte("<PortOutValidationRequest/>"), "not_authorized")
	f.Add([]byte("<Notification><OrderType>portouts</OrderType><Status>COMPLETE</Status></Notification>"), "")
	f.Fuzz(func(t *testing.T, body []byte, reason string) {
		r := &Reader{Carrier: "bandwidth", Kind: "bandwidth"}
		if done := r.PortOutDone(body); done != nil && checkID(done.ID) != nil {
			t.Fatalf("%+v", done)
		}
		q := r.PortOutQuestion(body, "key")
		if q == nil {
			return
		}
		if checkID(q.ID) != nil || strings.ContainsAny(q.Key, " \n") {
			t.Fatalf("%+v", q)
		}
		for _, release := range []bool{true, false} {
			var reply struct {
				Portable bool
				Codes    []string `xml:"Errors>Error>Code"`
			}
			text := q.Reply(&portout.Answer{Release: release, Reason: portout.Reason(reason), Text: reason}, q.Numbers)
			if err := xml.Unmarshal(text, &reply); err != nil || reply.Portable != release || (len(reply.Codes) == 1 && strings.HasPrefix(reply.Codes[0], "75")) == release {
				t.Fatalf("%s: %v", text, err)
			}
		}
	})
}
