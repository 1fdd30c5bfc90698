package carrier

import (
	"slices"
	"strings"
	"testing"
)

func TestUnknownFields(t *testing.T) {
	const submitted = `"status":{"value":"submitted"},`
	for name, c := range map[string]struct{ body, want string }{
		"telnyx/documented but unread": {telnyxBody(submitted + `"user_feedback":{"user_rating":5}`), ""},
		"telnyx/null":                  {telnyxBody(submitted + `"hold":null`), ""},
		"telnyx/outermost only":        {telnyxBody(submitted + `"hold":{"why":"fraud"},"misc":{"rush":false}`), "data.hold data.misc.rush"},
		"telnyx/data as a key":         {telnyxBody(submitted + `"misc":{"+12025550100":1,"pin_4711":1,"a@example.com":1}`), "data.misc.*"},
		"twilio/once for all numbers":  {twilioBody("In Progress", `"risk":1`, `"risk":2`), "phone_numbers[].risk"},
		"sinch/nested":                 {sinchBody("GMT", `"endUser":{"vip":true}`), "phoneNumbers[].endUser.vip"},
		"bandwidth/elements": {bandwidthBody("SUBMITTED", "+12025550100", "<Hold><Why>fraud</Why></Hold><Subscriber><Vip/><Name>A</Name></Subscriber><userId>u</userId>"),
			"LnpOrderResponse/Hold LnpOrderResponse/Subscriber/Vip"},
	} {
		kind, _, _ := strings.Cut(name, "/")
		var p Port
		if _, err := newStory(kind).reader.Read(&p, []byte(c.body)); err != nil || strings.Join(p.UnknownFields, " ") != c.want || p.State == Unknown {
			t.Errorf("%s: %q, state %s, %v; want %q", name, p.UnknownFields, p.State, err, c.want)
		}
	}
}

func FuzzFields(f *testing.F) {
	f.Add([]byte(`{"data":{"hold":[{"a\u001b":1}],"misc":{"+12025550100":null}}}`))
	f.Add([]byte(`<LnpOrderResponse><Hold><a/></Hold><Errors></Errors></LnpOrderResponse></x>`))
	f.Fuzz(func(t *testing.T, body []byte) {
		var p Port
		p.noteUnknownFields("telnyx", body)
		p.noteUnknownFields("bandwidth", body)
		for _, path := range slices.Concat(p.UnknownFields, Structure(body)) {
			if digitRun.MatchString(path) || strings.ContainsFunc(path, func(c rune) bool { return c < ' ' || c > '~' }) {
				t.Errorf("%q is not safe to display", path)
			}
		}
		if len(p.UnknownFields) > maxUnknownFields {
			t.Errorf("%d fields", len(p.UnknownFields))
		}
	})
}
