package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestReplay(t *testing.T) {
	dir := t.TempDir()
	file := func(name, text string) string {
		path := filepath.Join(dir, name)
		if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
		return path
	}
	records := file("decisions.jsonl", `{"schema":1,"kind":"decision","at":"2026-03-01T10:00:01.5Z","edge":"edge-1","call":"a1","trunk":"twilio","caller":"+13055550100","public_number":"+12025550143","routing_authority":"legacy","porting_state":"armed","because":"before_cut","route":"old"}
{"schema":1,"kind":"decision","at":"2026-03-01T10:00:02Z","edge":"edge-2","call":"a2","trunk":"twilio","public_number":"+12025550144","routing_authority":"speakops","because":"record","route":"new"}
{"schema":1,"kind":"decision","at":"2026-03-01T10:00:03Z","edge":"edge-2","call":"a3","trunk":"twilio","public_number":"+12025550143","routing_authority":"none","because":"number_limit"}
{"schema":1,"kind":"decision","at":"2026-03-0
`)
	order := file("order.yaml", `order: { id: o-7, kind: port_in, number_type: local, numbers: [ "+12025550143 - +12025550145" ], scope: full,
  losing_provider: north, gaining_provider: speakops, customer_assignment: acme }`)
	replay := func(want int, says string, args ...string) string {
		t.Helper()
		code, out, errs := call(t, append([]string{"replay"}, args...)...)
		if code != want || !strings.Contains(errs, says) {
			t.Errorf("%q: %d %s%s", args, code, out, errs)
		}
		return out
	}
	golden(t, "replay", replay(exitOK, "", dir, "--since", "2026-03-01T00:00:00Z", "--plan", order))
	golden(t, "replay-json", replay(exitOK, "", dir, "--since", "2026-03-01T00:00:00Z", "--plan", order, "--json"))
	golden(t, "replay-nothing", replay(exitOK, "", records, "--since", "2026-03-01T00:00:00Z"))
	if out := replay(exitOK, "", records, "--since", "2026-03-01T11:00:00Z"); !strings.Contains(out, "No calls were recorded") {
		t.Error(out)
	}
	replay(exitUsage, "--edge-config", "--plan", order)
	replay(exitUsage, "--edge-config", dir, "--new-config", "edge.yaml")
	replay(exitUsage, "lists no numbers", dir, "--plan", file("cutover.yaml", "cutover: { id: c, order: o, purpose: port_in, mode: manual, window_open: 2026-03-03T09:00 UTC, window_close: 2026-03-03T11:00 UTC, on_close: page }"))
	replay(exitUsage, "no such file", dir, "--plan", filepath.Join(dir, "missing"))
	replay(exitUsage, "--since", dir, "--since", "last week")
}
