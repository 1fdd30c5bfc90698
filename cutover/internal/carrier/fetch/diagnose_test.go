package fetch

import (
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/speakops/sipedge/integration/carriersim"
)

func TestDiagnose(t *testing.T) {
	const id = "897867"
	for _, c := range []struct {
		kind, key, status, number string
		want                      string
	}{
		{"twilio", "secret", "In progress", "+12025550100", "credentials ok, orders ok, order ok, webhook URL ok"},
		{"sinch", "secret", "PARKED", "+12025550100", "credentials ok, orders warning, order warning, webhook URL ok"},
		{"bandwidth", "secret", "FOC", "+12025550100", "credentials ok, orders ok, order warning, webhook URL ok"}, // without a date
		{"telnyx", "secret", "submitted", "n/a", "credentials ok, orders ok, order failed, port-outs ok, webhook URL ok"},
		{"telnyx", "another", "submitted", "+12025550100", "credentials failed"},
		{"other", "secret", "", "", "orders skipped"},
	} {
		sim := carriersim.New(c.kind, c.key)
		sim.Set(carriersim.Order{ID: id, Status: c.status, Numbers: []carriersim.Number{{Number: c.number}}})
		sim.SetWebhook("https://edge.example.net/v1/carriers/" + c.kind + "/webhook?key=hunter2")
		var got []string
		for _, s := range client(t, c.kind, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if r.Method != http.MethodGet {
				t.Errorf("%s %s", r.Method, r.URL)
			}
			sim.ServeHTTP(w, r)
		})).Diagnose(t.Context()) {
			got = append(got, s.Name+" "+s.Result)
			if public := fmt.Sprint(s.Summary, s.Fields); strings.Contains(public, id) || strings.Contains(public, "555") || strings.Contains(public+s.Private, "hunter2") {
				t.Errorf("%s reveals too much: %+v", c.kind, s)
			}
		}
		if strings.Join(got, ", ") != c.want {
			t.Errorf("%+v: %s", c, strings.Join(got, ", "))
		}
	}
}

func TestDiagnoseReportsUnknownFields(t *testing.T) {
	sim := carriersim.New("telnyx", "secret")
	sim.Set(carriersim.Order{ID: "77", Status: "submitted", NewField: "risk_hold", Numbers: []carriersim.Number{{Number: "+12025550100"}}})
	s := client(t, "telnyx", sim).Diagnose(t.Context())[2]
	if s.Result != Warning || !strings.HasSuffix(s.Summary, "unknown fields: data.risk_hold") || strings.Contains(fmt.Sprint(s), carriersim.NewValue) {
		t.Errorf("%+v", s)
	}
}
