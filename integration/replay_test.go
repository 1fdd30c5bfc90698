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
	"github.com/speakops/sipedge/sipedge/admin"
)

// replayed is what cutoverctl replay --json says, as far as this test asks.
type replayed struct {
	Calls     int     `json:"calls"`
	Elsewhere []moved `json:"elsewhere"`
	Today     []moved `json:"today"`
	Stay      []moved `json:"stay"`
	Planned   struct {
		Called int `json:"called"`
		Calls  int `json:"calls"`
	} `json:"planned"`
	Unread int `json:"unread_lines"`
}

type moved struct {
	Now struct {
		Side    string `json:"side"`
		Because string `json:"because"`
	} `json:"now"`
	Calls  int `json:"calls"`
	Latest []struct {
		Number string `json:"public_number"`
	} `json:"latest"`
}

func calls(all []moved) (n int) {
	for _, m := range all {
		n += m.Calls
	}
	return n
}

// A replay of the calls that an edge has carried foretells where they go once the cutover is
// over: SIPp then wants every call to be answered by the gateway that the replay named.
func TestAReplayForetellsTheNextCalls(t *testing.T) {
	t.Parallel()
	l := lab.New(t, lab.Edit{Old: "cutover: { init: auto }", New: "cutover: { init: auto, lead: 2s, guard: 900ms, require_second_person: false }"})
	for _, e := range stallTolerantRoutes {
		l.Edit(e.Old, e.New)
	}
	tokens := admitted(l, map[string]string{"anna": "operator"})
	l.Edit("  prefix: lab\n", "  prefix: lab\n  writer: { username: default, password: \"${SIPEDGE_LAB_KEY}\" }\n")
	const all, ordered, held = 60, 40, 5 // numbers; of the order; of these an operator keeps some on the old side
	number := func(i int) string { return fmt.Sprintf("+1202555%04d", i) }
	records := "public_number,number_type,porting_state,routing_authority,current_serving_provider,customer_assignment,override,override_until,override_reason,override_author\n"
	gateway := map[string]string{}
	for i := range all {
		side, override, customer := "foc_confirmed,legacy", ",,,", "cust-1"
		gateway[number(i)] = "legacy-a"
		switch {
		case i < held:
			override = "force_legacy," + time.Now().Add(time.Hour).UTC().Format(time.RFC3339) + ",a fax machine,ops-bo"
		case i >= all-10:
			side, gateway[number(i)] = "ported,speakops", "speakops-a"
		}
		if i >= ordered {
			customer = "cust-2"
		}
		records += fmt.Sprintf("%s,local,%s,north,%s,%s\n", number(i), side, customer, override)
	}
	write := func(name, text string) string {
		file := filepath.Join(l.Dir, name)
		must(t, os.WriteFile(file, []byte(text), 0o600))
		return file
	}
	l.ImportFile(write("some.csv", records))
	l.Serve("edge")
	l.Gateway("legacy-a", "uas_answered", 0, "-timeout", "300s")
	l.Gateway("speakops-a", "uas_answered", 0, "-timeout", "300s")
	ctl := func(want int, args ...string) string {
		t.Helper()
		out, code := l.CutoverctlAs(tokens["anna"], args...)
		if code != want {
			t.Fatalf("cutoverctl %s: %d, want %d\n%s", strings.Join(args, " "), code, want, out)
		}
		return out
	}
	const each = 25
	call := func(round string) {
		lines := "SEQUENTIAL\n"
		for i := range all {
			lines += number(i) + ";" + gateway[number(i)] + "\n"
		}
		l.CallAt("127.0.0.1", "uac_mixed", "-inf", write(round+".csv", lines), "-m", fmt.Sprint(all*each), "-r", "200", "-d", "10").Passed()
	}
	wall := func(after time.Duration) string { return time.Now().Add(after).UTC().Format("2006-01-02T15:04:05") }
	plan := write("plan.yaml", fmt.Sprintf(`zone: UTC
order: { id: o-7, kind: port_in, number_type: local, numbers: [ "%s - %s" ], scope: full, losing_provider: north, gaining_provider: speakops, customer_assignment: cust-1,
  account_validation: { state: validated }, loa: { version: "1", signed: "2020-01-01T00:00:00Z" }, foc: { version: "2", due: "%s" } }
cutover: { id: c-7, purpose: port_in, mode: manual, on_close: page, window_open: "%s", window_close: "%s" }
`, number(0), number(ordered-1), wall(time.Minute), wall(-time.Minute), wall(time.Hour)))
	replay := func(more ...string) (r replayed) {
		t.Helper()
		out := ctl(0, append([]string{"replay", "--edge-config", l.WriteConfig("edge"), "--plan", plan, "--limit", "10000", "--json"}, more...)...)
		must(t, json.Unmarshal([]byte(out), &r))
		return r
	}

	lab.Until(t, patience, "the overrides to begin", func() bool {
		var x admin.Explanation
		must(t, json.Unmarshal([]byte(ctl(0, "explain", number(0), "--json")), &x))
		return x.Because == "override_force_legacy"
	})
	call("before")
	lab.Until(t, patience, "the records of all calls", func() bool { return replay().Calls == all*each })
	foretold := replay()
	if calls(foretold.Today) > 0 || calls(foretold.Elsewhere) != (ordered-held)*each || calls(foretold.Stay) != held*each || foretold.Planned.Called != ordered || foretold.Unread > 0 {
		t.Fatalf("%+v", foretold)
	}
	for _, group := range append(foretold.Elsewhere, foretold.Stay...) {
		for _, c := range group.Latest {
			gateway[c.Number] = group.Now.Side + "-a"
		}
	}

	l.CutoverctlAs(tokens["anna"], "plan", plan)                  // its warnings are acknowledged below
	lab.Until(t, patience, "lint to find no error", func() bool { // the order's state reaches the number table a moment later
		var lint admin.Lint
		out, _ := l.CutoverctlAs(tokens["anna"], "lint", "c-7", "--json")
		must(t, json.Unmarshal([]byte(out), &lint))
		var names []string
		for _, f := range lint.Findings {
			names = append(names, f.Name)
		}
		out, code := l.CutoverctlAs(tokens["anna"], "lint", "c-7", "--acknowledge", strings.Join(names, ","), "--because", "a bench")
		if code != 0 {
			t.Logf("cutoverctl lint --acknowledge: exit code %d\n%s", code, out)
		}
		return code == 0
	})
	ctl(0, "arm", "c-7", "--yes")
	ctl(0, "flip", "c-7", "--yes")
	lab.Until(t, patience, "the flip", func() bool { return strings.Contains(ctl(0, "cutovers", "show", "c-7"), "flipped") })
	flipped := time.Now().UTC().Format(time.RFC3339Nano)
	call("after")
	lab.Until(t, patience, "the records of these calls", func() bool { return replay("--since", flipped).Calls == all*each })
	if later := replay("--since", flipped); calls(later.Today)+calls(later.Elsewhere) > 0 || calls(later.Stay) != held*each {
		t.Errorf("after the flip: %+v", later)
	}
}
