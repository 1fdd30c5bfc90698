package integration

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/speakops/sipedge/integration/internal/lab"
)

// Calls alone flip a cutover: nobody posts a signal, and two networks sign what they send.
func TestCallsFlipACutover(t *testing.T) {
	t.Parallel()
	l := lab.New(t, lab.Edit{Old: "cutover: { init: auto }", New: "cutover: { init: auto, lead: 2s, guard: 900ms, require_second_person: false }"})
	tokens := admitted(l, map[string]string{"viv": "viewer", "anna": "operator"})
	l.Edit("  prefix: lab\n", "  prefix: lab\n  writer: { username: default, password: \"${SIPEDGE_LAB_KEY}\" }\n")
	const number, unplanned = "+12025550000", "+12025550900"
	csv := filepath.Join(l.Dir, "one.csv")
	if err := os.WriteFile(csv, []byte("public_number,number_type,porting_state,routing_authority,current_serving_provider,customer_assignment\n"+number+",local,foc_confirmed,legacy,north,cust-1\n"+unplanned+",local,foc_confirmed,legacy,north,cust-2\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	l.ImportFile(csv)
	l.Serve("edge")
	ctl := func(want int, args ...string) string {
		t.Helper()
		out, code := l.CutoverctlAs(tokens["anna"], args...)
		if code != want {
			t.Fatalf("cutoverctl %s: %d, want %d\n%s", strings.Join(args, " "), code, want, out)
		}
		return out
	}
	wall := func(after time.Duration) string { return time.Now().Add(after).UTC().Format("2006-01-02T15:04:05") }
	plan := filepath.Join(l.Dir, "plan.yaml")
	text := fmt.Sprintf(`zone: UTC
order: { id: o-7, kind: port_in, number_type: local, numbers: [ "%s" ], scope: full, losing_provider: north, gaining_provider: speakops, customer_assignment: cust-1,
  account_validation: { state: validated }, loa: { version: "1", signed: "2020-01-01T00:00:00Z" }, foc: { version: "2", due: "%s" } }
cutover: { id: c-7, purpose: port_in, mode: on_evidence, window_open: "%s", window_close: "%s", on_close: page,
  evidence: { native_ingress: { originators: 2, numbers: 1, within: 10m } } }
`, number, wall(time.Minute), wall(-time.Minute), wall(time.Hour))
	if err := os.WriteFile(plan, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	l.CutoverctlAs(tokens["anna"], "plan", plan) // its warnings are acknowledged below
	var lint struct {
		Findings []struct{ Name, Severity string }
	}
	out, _ := l.CutoverctlAs(tokens["anna"], "lint", "c-7", "--json")
	if err := json.Unmarshal([]byte(out), &lint); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	var names []string
	for _, f := range lint.Findings {
		names = append(names, f.Name)
	}
	ctl(0, "lint", "c-7", "--acknowledge", strings.Join(names, ","), "--because", "a bench")
	ctl(0, "arm", "c-7", "--yes")
	caller := l.Peer("udp", "127.0.0.1", 0)
	callTo := func(number, network string) {
		caller.Send(caller.Request("INVITE", strings.TrimPrefix(number, "+"), "call-of-"+network+number, "Identity: a.b.c;info=<https://certs."+network+"/shaken.pem>;ppt=shaken\r\n"))
	}
	call := func(network string) { callTo(number, network) }
	caller.Send(caller.Request("INVITE", number[1:], "forged", "Identity: a.b.c;info=<https://certs.forged.example/shaken.pem>\r\nX-Twilio-VerStat: TN-Validation-Failed\r\n"))
	call("carrier-one.example")
	lab.Until(t, patience, "the first network to be seen", func() bool { return strings.Contains(ctl(0, "evidence", "c-7"), "carrier-one.example") })
	if out := ctl(0, "cutovers", "show", "c-7"); strings.Contains(out, "flipped") {
		t.Errorf("one network has flipped it\n%s", out)
	}
	call("carrier-two.example")
	lab.Until(t, patience, "the flip", func() bool { return strings.Contains(ctl(0, "cutovers", "show", "c-7"), "flipped") })
	if out := ctl(0, "evidence", "c-7"); strings.Count(out, "native") != 2 || strings.Contains(out, "forged.example") {
		t.Errorf("two networks came natively, and a call that failed verification is no evidence\n%s", out)
	}

	// Another number is ported that no order has, and a third one that nobody here knows.
	for _, number := range []string{unplanned, "+12025550001"} {
		callTo(number, "carrier-one.example")
		callTo(number, "carrier-two.example")
		lab.Until(t, patience, "somebody to be told of "+number, func() bool { return strings.Contains(ctl(0, "status"), "calls to "+number+" are arriving from") })
	}
	lab.Until(t, patience, "both numbers in the journal", func() bool { return strings.Count(ctl(0, "journal"), "ported_unplanned") >= 2 })
	if out := ctl(0, "journal"); strings.Count(out, "ported_unplanned") != 2 {
		t.Errorf("two numbers came unplanned\n%s", out)
	}
}
