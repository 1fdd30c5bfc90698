package carrier

import (
	"crypto/hmac"
	"crypto/sha1"
	"encoding/base64"
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/cutover/portout"
)

// The responses in this file are written from the carriers' specifications, not by the simulator.

func twilioBody(status string, numbers ...string) string {
	for i := range numbers {
		numbers[i] = fmt.Sprintf(`{"phone_number":"+1202555010%d",%s}`, i, numbers[i])
	}
	return fmt.Sprintf(`{"port_in_request_status":%q,"order_cancellation_reason":%s,"phone_numbers":[%s]}`,
		status, map[bool]string{true: `"LOA not signed"`, false: "null"}[status == "Canceled"], strings.Join(numbers, ","))
}

func sinchBody(zone string, numbers ...string) string {
	for i := range numbers {
		numbers[i] = fmt.Sprintf(`{"phoneNumber":"+1202555010%d",%s}`, i, numbers[i])
	}
	return fmt.Sprintf(`{"id":77,"status":"CONFIRMED","desiredPortSchedule":{"desiredPortTime":"17:00:00","desiredPortTimeZone":%q},"phoneNumbers":[%s]}`, zone, strings.Join(numbers, ","))
}

func bandwidthBody(status, number, more string) string {
	return "<LnpOrderResponse><ProcessingStatus>" + status + "</ProcessingStatus><ListOfPhoneNumbers><PhoneNumber>" + number + "</PhoneNumber></ListOfPhoneNumbers>" + more + "</LnpOrderResponse>"
}

func telnyxBody(more string) string {
	return `{"data":{"id":"77","phone_numbers":[{"phone_number":"12025550100"}],` + more + `}}`
}

// describe imports a response and returns everything that an operator sees of it.
func describe(t *testing.T, kind, body string) string {
	t.Helper()
	s, p := newStory(kind), &Port{ID: "77"}
	if _, err := s.reader.Read(p, []byte(body)); err != nil {
		t.Fatal(err)
	}
	o := p.Order(Known{ID: "o-1", Losing: "north", Gaining: "new", Customer: "acme"})
	events, _ := Events(p, "", o, s.now)
	var lines []string
	for _, ev := range events {
		o, _, _ = o.Step(ev, s.now)
		text, _ := order.EncodeEvent(ev)
		lines = append(lines, string(text))
	}
	if plan, ok := Plan(&o, "anna", s.now, time.LoadLocation); ok {
		p.Widen(&plan, time.LoadLocation)
		const layout = "01-02T15:04"
		lines = append(lines, "window "+plan.WindowOpen.UTC.UTC().Format(layout)+" to "+plan.WindowClose.UTC.UTC().Format(layout))
	}
	return strings.Join(append(lines, fmt.Sprintf("= %s %s, account %s, binding %v, services %v, comments %v, flagged %v",
		o.NumberType, o.PortingState, o.Validation.State, p.Binding, p.Services, p.Comments, p.Unrecognized())), "\n")
}

func TestResponsesInDocumentedShapes(t *testing.T) {
	const pending, confirmed = `"port_in_phone_number_status":"Pending",`, `"status":"CONFIRMED","focDate":"2026-03-03T12:00:00Z"`
	for name, c := range map[string]struct {
		body string
		want []string
	}{
		"twilio/two dates": {twilioBody("In Progress", pending+`"port_date":"2026-03-06T17:00:00Z"`, pending+`"port_date":"2026-03-03T17:00:00Z"`),
			[]string{"window 03-03T08:00 to 03-07T07:59", "jeopardy", "from 2026-03-03 to 2026-03-06"}},
		"twilio/one without a date": {twilioBody("In Progress", pending+`"port_date":"2026-03-03T17:00:00Z"`, `"port_in_phone_number_status":"Submitted"`),
			[]string{"local jeopardy", "no FOC date yet for +12025550101"}},
		"twilio/midnight UTC": {twilioBody("In Progress", pending+`"port_date":"2026-03-03T00:00:00Z"`),
			[]string{`"local":"2026-03-03T00:00:00"`, "window 03-02T23:00 to 03-04T07:59"}},
		"twilio/invalid PIN": {twilioBody("Action Required", `"port_in_phone_number_status":"Rejected","rejection_reason":"INVALID_PIN","rejection_reason_code":22153`),
			[]string{"account failed", "22153: INVALID_PIN"}},
		"twilio/not portable": {twilioBody("In Review", `"port_in_phone_number_status":"In Review","portable":false,"not_portability_reason":"UNSUPPORTED"`),
			[]string{"rejected", "+12025550100: UNSUPPORTED"}},
		"twilio/placeholder reason": {twilioBody("pending", `"port_in_phone_number_status":"In Review","portable":true,"not_portability_reason":"string"`),
			[]string{"local validating", "comments [], flagged <nil>"}},
		"twilio/canceled":                 {twilioBody("Canceled", `"portable":true`), []string{"the order is Canceled: LOA not signed"}},
		"twilio/new number status":        {twilioBody("In Progress", `"port_in_phone_number_status":"Parked"`), []string{"local submitted", `unknown number status "Parked"`}},
		"twilio/reason with a new status": {twilioBody("In Progress", `"port_in_phone_number_status":"Parked","rejection_reason":"audit"`), []string{"local submitted", "+12025550100: audit"}},
		"twilio/new kind of date":         {twilioBody("In Progress", pending+`"port_date":"next week"`), []string{"local submitted", `unknown FOC date "next week"`}},

		"sinch/GMT":                      {sinchBody("GMT", confirmed), []string{"window 03-03T16:00 to 03-03T21:00", "binding &{[] 1 []}"}},
		"sinch/port time as focDate":     {sinchBody("US/Pacific", `"status":"CONFIRMED","focDate":"2026-07-03T00:00:00Z"`), []string{"window 07-02T23:00 to 07-03T04:00"}},
		"sinch/new zone":                 {sinchBody("US/Hawaii", confirmed), []string{"window 03-03T05:00 to 03-04T04:59", `unknown time zone "US/Hawaii"`}},
		"sinch/reason with a new status": {sinchBody("GMT", `"status":"HELD","focDate":"2026-03-03T12:00:00Z","rejectReason":"audit"`), []string{"local foc_confirmed", "+12025550100: audit"}},
		"sinch/excluded": {sinchBody("GMT", confirmed, `"status":"EXCLUDED","exclusionReason":"pending order at the losing carrier"`),
			[]string{"local foc_confirmed", "removed +12025550101: pending order at the losing carrier"}},
		"sinch/trunk and fax": {sinchBody("GMT", confirmed+`,"voiceConfiguration":{"type":"EST","trunkId":"T1"},"features":{"e911":{"streetNum":"12","streetInfo":"Main St","city":"Springfield"}}`,
			confirmed+`,"voiceConfiguration":{"type":"FAX","serviceId":"F1"}`), []string{"binding &{[T1] 1 []}", "e911 ordered only 1 of 2 numbers: 12 Main St Springfield"}},

		"bandwidth/midnight UTC": {bandwidthBody("FOC", "+12025550100", "<ActualFocDate>2026-03-03T00:00:00Z</ActualFocDate><SiteId>1</SiteId><PeerId>2</PeerId>"),
			[]string{"window 03-02T23:00 to 03-04T04:59", "binding &{[2] 0 []}"}},
		"bandwidth/offset": {bandwidthBody("FOC", "2025550100", "<ActualFocDate>2026-03-03T13:00:00-0500</ActualFocDate>"), []string{"window 03-03T17:00 to 03-03T22:00"}},
		"bandwidth/toll-free errors": {bandwidthBody("INVALID_TFNS", "+18005550100", "<TollFreeValidationErrors><ErrorList><Error><Code>7642</Code><Description>Spare.</Description>"+
			"<TelephoneNumbers><Tn>+18005550100</Tn></TelephoneNumbers></Error><Error><Code>7643</Code></Error></ErrorList></TollFreeValidationErrors>"),
			[]string{"account failed", "7642: Spare (+18005550100), 7643"}},
		"bandwidth/wireless": {bandwidthBody("SUBMITTED", "+12025550100", "<LosingCarrierIsWireless>true</LosingCarrierIsWireless>"), []string{"= mobile submitted"}},

		"telnyx/no connection": {telnyxBody(`"status":{"value":"submitted"},"phone_number_configuration":{"connection_id":null,"emergency_address_id":"e-1"}`),
			[]string{"binding &{[] 1 []}", "e911 ordered emergency address e-1"}},
		"telnyx/new status":    {telnyxBody(`"status":{"value":"asleep","details":[{"code":"X","description":"audit"}]}`), []string{"local draft", `unknown status "asleep"`, "X: audit"}},
		"telnyx/changed field": {telnyxBody(`"support_key":{"v":2},"added":1,"status":{"value":"submitted"}`), []string{"local submitted", `unknown object in field "data.support_key"`}},
	} {
		t.Run(name, func(t *testing.T) {
			kind, _, _ := strings.Cut(name, "/")
			got := describe(t, kind, c.body)
			for _, want := range c.want {
				if !strings.Contains(got, want) {
					t.Errorf("missing %q in\n%s", want, got)
				}
			}
		})
	}
}

func TestTelnyxJobShowsActivationRequest(t *testing.T) {
	r, since := newStory("telnyx").reader, at("2026-03-03T15:00:00Z")
	for job, want := range map[string]bool{
		`"status":"created","created_at":"2026-02-20T00:00:00Z","activate_at":"2026-03-03T15:00:30Z"`: true,
		`"status":"in-process","created_at":"2026-02-20T00:00:00Z"`:                                   true,
		`"status":"created","created_at":"2026-03-03T15:00:30Z","activate_at":"2026-03-04T02:00:00Z"`: false,
		`"status":"failed","activate_at":"2026-03-03T15:00:30Z"`:                                      false,
	} {
		if got, err := r.ReadJobs([]byte(`{"data":[{`+job+`}]}`), since, since.Add(time.Minute)); err != nil || got != want {
			t.Errorf("%s: %v, %v", job, got, err)
		}
	}
}

func TestPortOutWebhooks(t *testing.T) {
	telnyx, bandwidth := newStory("telnyx").reader, newStory("bandwidth").reader
	if telnyx.NamesPortOut([]byte(`{"data":{"event_type":"porting_order.status_changed","payload":{"customer_reference":"portout.7"}}}`)) {
		t.Error("a port-in event counts as a port-out")
	}
	for _, body := range []string{
		`{"orderType":"portouts","orderId":"7","status":"COMPLETE","completedPhoneNumbers":["+12025550100"]}`,
		`[{"data":{"orderType":"portouts","orderId":7,"status":"COMPLETE","completedTelephoneNumbers":[{"telephoneNumber":"2025550100"}]}}]`,
	} {
		if done := bandwidth.PortOutDone([]byte(body)); done == nil || done.ID != "7" || len(done.Numbers) != 1 {
			t.Errorf("%s: %+v", body, done)
		}
	}
	for _, number := range []string{"2025550100", "+12025550100"} {
		q := bandwidth.PortOutQuestion([]byte("<PortOutValidationRequest><Pin>1111</Pin><ZipCode>62025</ZipCode><TelephoneNumbers><TelephoneNumber>"+number+"</TelephoneNumber></TelephoneNumbers></PortOutValidationRequest>"), "key")
		q.OnFile.ZIP = "02154"
		want := "<AcceptableValues><ZipCode>02154</ZipCode><TelephoneNumbers><TelephoneNumber>" + number + "<"
		if reply := string(q.Reply(&portout.Answer{Reason: portout.ZIPWrong}, q.Numbers)); q.PIN != "1111" || q.Subscriber.ZIP != "62025" || !strings.Contains(reply, want) {
			t.Errorf("%+v: %s", q, reply)
		}
	}
}

func TestTwilioSignatureWithoutBodyHash(t *testing.T) {
	seal := Seal{Kind: "twilio", Key: "token", URL: "https://edge.example.net/hook"}
	for _, c := range []struct {
		mediaType, body, signed string
		ok                      bool
	}{
		{"application/json", "{}", seal.URL, true},
		{"application/x-www-form-urlencoded", "b=2&a=1", seal.URL + "a1b2", true},
		{"application/x-www-form-urlencoded", "b=3&a=1", seal.URL + "a1b2", false},
		{"application/json", "{}", seal.URL + "/other", false},
	} {
		mac := hmac.New(sha1.New, []byte(seal.Key))
		mac.Write([]byte(c.signed))
		header := http.Header{"Content-Type": {c.mediaType}, "X-Twilio-Signature": {base64.StdEncoding.EncodeToString(mac.Sum(nil))}}
		if err := seal.Check(&Call{Header: header.Get, Body: []byte(c.body)}, time.Time{}); (err == nil) != c.ok {
			t.Errorf("%+v: %v", c, err)
		}
	}
}
