package order

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/speakops/sipedge/routing"
)

func TestDefaults(t *testing.T) {
	foc := &FOC{Version: "v7", Due: wall("2026-03-03T10:00 America/Chicago")}
	stored := &Order{ID: "o/1", Kind: PortIn, Scope: Partial, LosingProvider: "south", GainingProvider: "telnyx", CustomerAssignment: "beta",
		Checklist: Checklist{Emergency: Done}, Standing: Standing{FOC: foc}}
	d := Defaults{Country: "US", AddCutover: true,
		Record: func(n routing.PublicNumber) (routing.Number, bool) {
			return routing.Number{NumberType: routing.Mobile, CustomerAssignment: routing.CustomerID(fmt.Sprint("c", uint64(n)%100/10)), CurrentServingProvider: "north"}, true
		},
		Order: func(id ID) *Order { return map[ID]*Order{"o/1": stored}[id] },
		Plan: func(id ID) *Plan {
			return map[ID]*Plan{"o/1": {ID: "c-7", Order: id, FOC: "v6", Purpose: Arrive, Mode: Manual, OnClose: FlipOnClose, WindowOpen: wall("2026-01-01T10:00 UTC")}}[id]
		},
		InOrder: func(n routing.PublicNumber) (ID, bool) { return "o/1", n == 12025550199 },
	}
	const due = `foc: { due: "2026-03-03 10:00" }`
	for text, want := range map[string]string{
		`order: { numbers: [ 202-555-0101, 202-555-0100 ], ` + due + ` }`:                  "port-12025550100 port_in mobile full north>speakops c0 e911= | port-12025550100 port_in scheduled 09:00<10:00<14:00 foc=2026-03-03T16:00:00Z",
		`order: { numbers: [ 800-555-0100 ] }`:                                             "port-18005550100 port_in toll_free full north>speakops c0 e911=",
		`order: { id: o/1, numbers: [ 202-555-0100 ], ` + due + ` }`:                       "o/1 port_in mobile partial south>telnyx beta e911=done | c-7 port_in manual 09:00<<14:00 foc=v7",
		`cutover: { order: o/1, at: "2026-03-03 22:00" }`:                                  " | o-1 port_in scheduled 10:00<22:00<02:00 foc=v7",
		`order: { numbers: [ 202-555-0100, 202-555-0110 ] }`:                               "customer_assignment: missing",
		`order: { numbers: [ 202-555-0198, 202-555-0199 ] }`:                               "+12025550199 is already in order o/1",
		`cutover: { order: o/1, purpose: snapback }`:                                       "at: missing",
		"cutover: { order: o/1 }\nrecords: { destinations: [ { number: 202-555-0100 } ] }": "not one of the numbers in this file's port order",
	} {
		f, err := d.ParseFile([]byte("zone: America/Chicago\n"+text), time.LoadLocation)
		var got string
		if o := f.Order; o != nil {
			got = fmt.Sprintf("%s %s %s %s %s>%s %s e911=%s", o.ID, o.Kind, o.NumberType, o.Scope, o.LosingProvider, o.GainingProvider, o.CustomerAssignment, o.Checklist.Emergency)
		}
		if p := f.Cutover; p != nil {
			clock := func(w Wall) string { return strings.TrimSuffix(w.Local[min(len(w.Local), 11):], ":00") }
			got += fmt.Sprintf(" | %s %s %s %s<%s<%s foc=%s", p.ID, p.Purpose, p.Mode, clock(p.WindowOpen), clock(p.At), clock(p.WindowClose), p.FOC)
		}
		if err == nil && got != want || err != nil && !strings.Contains(err.Error(), want) {
			t.Errorf("%s\n got %s, %v\nwant %s", text, got, err, want)
		}
	}
}
