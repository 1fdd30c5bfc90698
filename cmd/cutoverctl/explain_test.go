package main

import (
	"fmt"
	"io"
	"strings"
	"testing"

	"github.com/speakops/sipedge/sipedge/admin"
)

// A recorded call is asked about as it came, with what its trunk asked for; only another
// side by the same revision contradicts the record.
func TestRecordedDecisionsAreComparedByWhatWasKnown(t *testing.T) {
	for record, want := range map[string]struct{ otherwise, since bool }{
		`"routing_authority":"legacy","because":"before_cut","revision":7`:            {},
		`"routing_authority":"legacy","because":"port_pending","revision":3`:          {}, // the same side, before there was a cutover
		`"routing_authority":"speakops","because":"cut","revision":7`:                 {otherwise: true},
		`"routing_authority":"speakops","because":"port_active","revision":9`:         {otherwise: true, since: true},
		`"routing_authority":"none","because":"number_unknown"`:                       {otherwise: true},
		`"routing_authority":"speakops","because":"loop_guard","looped":true`:         {},
		`"routing_authority":"speakops","because":"number_limit","revision":7`:        {},
		`"routing_authority":"legacy","because":"override_force_legacy","revision":7`: {},
	} {
		all, err := readRecords(strings.NewReader(`{"kind":"decision","public_number":"+12025550143",`+record+`}`), "calls")
		if err != nil || len(all) != 1 {
			t.Fatal(record, err)
		}
		e := all[0].compare(admin.ExplanationOrProblem{Explanation: &admin.Explanation{Authority: "legacy", Because: "before_cut", Revision: 7}})
		if otherwise := e.Same != nil && !*e.Same; otherwise != want.otherwise || e.Since != want.since {
			t.Errorf("%s: otherwise %v, by another revision %v", record, otherwise, e.Since)
		}
	}
	all, err := readRecords(strings.NewReader(`{"kind":"decision","public_number":"+12025550143","because":"test_override","forced":"speakops","psap":true}`), "calls")
	if err != nil || all[0].Forced != "speakops" || !all[0].PSAP {
		t.Errorf("%+v %v", all, err)
	}
}

func TestCallTables(t *testing.T) {
	for text, want := range map[string]string{
		"\ufeffCalled;Trunk\r\n011 44 20 7946 0140;qa\r\n\x1a":  "011 44 20 7946 0140 on qa",
		"Calls\n\nPhone Number\ttrunk\n+44 020 7946 0140\tqa\n": "+442079460140 on qa",
		"2025550140\n":                          "2025550140 on ",
		"number,\n+12025550140,+12025550141\n":  `calls:2: column 2 has the value "+12025550141" but no heading`,
		"number\n" + strings.Repeat("1", 5000):  "calls:2: a number, trunk or caller is longer than",
		"number\n" + strings.Repeat("1", 8<<20): "calls:2: found a line of more than 4 MiB",
	} {
		all, err := readCallTable(strings.NewReader(text), "calls", io.Discard)
		got := fmt.Sprint(err)
		if len(all) == 1 {
			got = all[0].Number + " on " + all[0].Trunk
		}
		if !strings.HasPrefix(got, want) {
			t.Errorf("%.60q: got %.200s, want %s", text, got, want)
		}
	}
	if _, err := readRecords(strings.NewReader("\n"+strings.Repeat("1", 2*maxRecord)), "calls"); err == nil || !strings.Contains(err.Error(), "calls:2: the line is longer") {
		t.Error(err)
	}
}
