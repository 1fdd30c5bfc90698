package order

import (
	"bytes"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/speakops/sipedge/cutover"
	"github.com/speakops/sipedge/routing"
)

// Every mistake at once, each with its path, and in YAML its line.
func TestMistakes(t *testing.T) {
	files, err := filepath.Glob("testdata/*.wrong.yaml")
	if err != nil || len(files) < 5 {
		t.Fatal(files, err)
	}
	for _, file := range files {
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		_, err = ParseFile(text, time.LoadLocation)
		if err == nil {
			t.Errorf("%s is taken", file)
			continue
		}
		golden := strings.TrimSuffix(file, ".yaml") + ".txt"
		if *update {
			if err := os.WriteFile(golden, []byte(err.Error()+"\n"), 0o644); err != nil {
				t.Fatal(err)
			}
		}
		if want, _ := os.ReadFile(golden); err.Error()+"\n" != string(want) {
			t.Errorf("%s:\n%v\nwant\n%s", file, err, want)
		}
	}
}

func TestFileIsRead(t *testing.T) {
	text, err := os.ReadFile("testdata/plan.yaml")
	if err != nil {
		t.Fatal(err)
	}
	f, err := ParseFile(text, time.LoadLocation)
	if err != nil {
		t.Fatal(err)
	}
	o, p := f.Order, f.Cutover
	if len(o.Numbers) != 102 || o.Numbers[0] != 12025550100 || o.Numbers[101] != 12025550290 || o.NumberType != routing.Local || o.LOA == nil {
		t.Errorf("%+v", o)
	}
	if p.Order != "o-2026-114" || p.FOC != "v2" || p.Mode != OnEvidence || p.OnClose != FlipOnClose || p.Rollback.Within.Duration() != 4*time.Hour {
		t.Errorf("%+v", p)
	}
	if want := at("2026-03-03T16:00:00Z"); !p.WindowOpen.UTC.Equal(want) || p.WindowOpen.Zone != "America/Chicago" {
		t.Error(p.WindowOpen)
	}
	if e := p.Evidence; e.Need != NeedAny || e.NativeIngress == nil || e.NativeIngress.Originators != 2 || e.LRNs[0] != 12025550000 {
		t.Errorf("%+v", e)
	}
	// The stored form needs no zone.
	stored, err := Encode(o)
	if err != nil {
		t.Fatal(err)
	}
	if back, err := DecodeOrder(stored, nil); err != nil || !back.FOC.Due.Same(o.FOC.Due) {
		t.Error(err, back.FOC)
	}
	p.Author = "anna"
	stored, _ = Encode(p)
	if back, err := DecodePlan(stored, nil); err != nil || !back.WindowClose.Same(p.WindowClose) {
		t.Error(err)
	}
}

func TestJSONIsStrict(t *testing.T) {
	for text, want := range map[string][]string{
		``:        {"is empty"},
		`{`:       {"line 1: invalid JSON: unexpected end of input"},
		`{} {}`:   {"unexpected data after the document"},
		`[]`:      {"expected a mapping, got a list"},
		`{"a":1}`: {"a: unknown key; valid keys: id, kind,"},
		`{"id":1,"kind":"port","numbers":["+1202555010","(202) 555-0100",12025550101,"+12025550105 - +12025550102"],"revision":"x",
			"loa":{"version":"1","signed":"yesterday"},"foc":{"due":"2026-03-08T02:30 America/Chicago"},"live":null}`: {
			`line 1: id: "1" is not a string; put it in quotes`, `line 1: kind: "port" is not a valid value; use one of: port_in, port_out`,
			`line 1: numbers[1]: "(202) 555-0100" is a national number with no country specified`, `line 1: numbers[2]: expected a phone number in quotes`,
			`line 1: numbers[3]: the range "+12025550105 - +12025550102" is reversed`, `line 1: revision: expected a number or a boolean`,
			`line 2: loa.signed: "yesterday" is not a valid timestamp`, `line 2: foc.due: clocks in America/Chicago skip`, `line 2: live: no value`,
		},
		`{"id":"o","id":"o"}`:                         {"id: duplicate key, first set on line 1"},
		`{"porting_state":"flying"}`:                  {`porting_state: "flying": porting_state "flying" is not one of`},
		`{"numbers":["+12025550100","+12025550100"]}`: {"numbers[1]: +12025550100 is listed twice"},
		strings.Repeat(`[`, 40):                       {"too deep"},
	} {
		_, err := DecodeOrder([]byte(text), time.LoadLocation)
		for _, w := range want {
			if err == nil || !strings.Contains(err.Error(), w) {
				t.Errorf("%s\n%v\nwant %s", text, err, w)
			}
		}
	}
	if _, err := DecodeOrder(bytes.Repeat([]byte(" "), maxDocument+1), nil); err == nil || !strings.Contains(err.Error(), "larger than") {
		t.Error(err)
	}
	many := []byte(`{"id":1` + strings.Repeat(`,"x":1`, 500) + `}`)
	if err := func() error { _, err := DecodeOrder(many, nil); return err }(); len(err.(Mistakes)) != maxMistakes+1 {
		t.Error(len(err.(Mistakes)))
	}
}

func TestBounds(t *testing.T) {
	long := strings.Repeat("x", maxText+1)
	for want, spoil := range map[string]func(*Order, *Plan){
		"numbers: 100001 numbers": func(o *Order, p *Plan) { o.Numbers = span(12020000000, MaxNumbers+1) },
		"numbers: empty":          func(o *Order, p *Plan) { o.Numbers = nil },
		"numbers[1]: the list is not in ascending sequence: +12025550100 follows +12025550101": func(o *Order, p *Plan) { o.Numbers = Numbers{12025550101, 12025550100} },
		"numbers[0]: 7 is not an E.164 number":                                                 func(o *Order, p *Plan) { o.Numbers = Numbers{7} },
		"numbers: 6 of the 6 numbers do not match":                                             func(o *Order, p *Plan) { o.Numbers = span(18005550100, 6) },
		"note: 1001 bytes exceed":                                                              func(o *Order, p *Plan) { o.Note = long },
		"id: 65 characters exceed":                                                             func(o *Order, p *Plan) { o.ID = ID(long[:65]) },
		`losing_provider: "a\ab" contains an unprintable character`:                            func(o *Order, p *Plan) { o.LosingProvider = "a\ab" },
		`losing_provider: "#N/A" is a spreadsheet error value`:                                 func(o *Order, p *Plan) { o.LosingProvider = "#N/A" },
		"gaining_provider: north is also the losing provider":                                  func(o *Order, p *Plan) { o.GainingProvider = o.LosingProvider },
		"number_type: missing":                                                                 func(o *Order, p *Plan) { o.NumberType = 0 },
		"new_billing_number: a new BTN does not apply to a full port":                          func(o *Order, p *Plan) { o.NewBillingNumber = 12025550190 },
		"new_billing_number: +12025550101 is being ported by this order":                       func(o *Order, p *Plan) { o.Scope, o.NewBillingNumber = Partial, 12025550101 },
		"checklist.e911: \"perhaps\" is not a valid value":                                     func(o *Order, p *Plan) { o.Checklist.Emergency = "perhaps" },
		"foc.until: must be later than the FOC time":                                           func(o *Order, p *Plan) { o.FOC = &FOC{Version: "v1", Due: o.FOC.Due, Until: o.FOC.Due} },
		"exceptions[1].kind: duplicate": func(o *Order, p *Plan) {
			e := Exception{Kind: JeopardyOf, Reason: "x"}
			o.Exceptions = []Exception{e, e}
		},
		"porting_state: no cutover is armed": func(o *Order, p *Plan) { o.PortingState = routing.Armed },
		"porting_state: cannot be jeopardy while a cutover is armed": func(o *Order, p *Plan) {
			o.PortingState, o.Live = routing.Jeopardy, &Live{Cutover: "c", Purpose: Arrive, Phase: Armed, Revision: "r"}
		},
		"live.before: must be a cutover that has flipped": func(o *Order, p *Plan) {
			o.Live = &Live{Cutover: "c", Purpose: Arrive, Phase: Flipped, Revision: "r", Before: &Live{}}
		},
		`id: "telnyx:77" contains ":", which is not allowed`: func(o *Order, p *Plan) { p.ID = "telnyx:77" },
		`id: "o 7" contains " "`:                             func(o *Order, p *Plan) { p.ID = "o 7" },
		"window_close: ":                                     func(o *Order, p *Plan) { p.WindowClose = p.WindowOpen },
		"window_close: the window is 339h":                   func(o *Order, p *Plan) { p.WindowClose.UTC = p.WindowOpen.UTC.Add(339 * time.Hour) },
		"at: missing":                                        func(o *Order, p *Plan) { p.At = Wall{} },
		"at: 2026":                                           func(o *Order, p *Plan) { p.At.UTC = p.WindowClose.UTC.Add(1) },
		"on_close: not allowed":                              func(o *Order, p *Plan) { p.OnClose = FlipOnClose },
		"evidence: not allowed":                              func(o *Order, p *Plan) { p.Evidence = &Rules{} },
		"evidence: missing":                                  func(o *Order, p *Plan) { p.Mode = OnEvidence },
		"evidence: no signals are listed":                    func(o *Order, p *Plan) { *p = evidencePlan(); p.Evidence = &Rules{Need: NeedAny} },
		"evidence.lrns: missing":                             func(o *Order, p *Plan) { *p = evidencePlan(); p.Evidence.LRNs = nil },
		"evidence.native_ingress: cannot be used as evidence of a snapback": func(o *Order, p *Plan) { *p = evidencePlan(); p.Purpose = Return },
		"evidence.native_ingress.originators: 0":                            func(o *Order, p *Plan) { *p = evidencePlan(); p.Evidence.NativeIngress = &Threshold{0, 1, Span(1e9)} },
		"evidence.native_ingress.within: 48h0m0s": func(o *Order, p *Plan) {
			*p = evidencePlan()
			p.Evidence.NativeIngress = &Threshold{1, 1, Span(48e9 * 3600)}
		},
		"rollback.within: -1s":                                  func(o *Order, p *Plan) { p.Rollback.Within = Span(-1e9) },
		"acknowledged[0].warning: edge_missing is a lint error": func(o *Order, p *Plan) { p.Acknowledged = []Ack{{"edge_missing", "a", "b"}} },
		"acknowledged[0].warning: \"x\" is not a lint finding":  func(o *Order, p *Plan) { p.Acknowledged = []Ack{{"x", "a", "b"}} },
		"acknowledged[0].because: missing":                      func(o *Order, p *Plan) { p.Acknowledged = []Ack{{"no_replica", "a", ""}} },
	} {
		o, p := goodOrder(), goodPlan()
		if o.Check() != nil || p.Check() != nil {
			t.Fatal(o.Check(), p.Check())
		}
		spoil(&o, &p)
		text := ""
		for _, err := range []error{o.Check(), p.Check()} {
			if err != nil {
				text += err.Error() + "\n"
			}
		}
		if !strings.Contains(text, want) {
			t.Errorf("%s: %q", want, text)
		}
	}
}

// Plans that an earlier release took are still to be read, and lint says what is wrong with them.
func TestStoredPlansKeepTheirNames(t *testing.T) {
	o, p, f := goodOrder(), goodPlan(), goodFacts()
	p.ID = "a:b/c@d~e+f"
	text, err := Encode(&p)
	if err != nil {
		t.Fatal(err)
	}
	read, err := DecodePlan(text, nil)
	if err != nil || read.ID != p.ID {
		t.Fatalf("%s: %v", read.ID, err)
	}
	f.Record = func(routing.PublicNumber) (routing.Number, bool) { return routing.Number{}, false }
	f.InCutover = func(routing.PublicNumber) (cutover.ID, bool) { return "", false }
	f.InOrder = func(routing.PublicNumber) (ID, bool) { return "", false }
	i := slices.IndexFunc(Lint(&o, &read, &f).Findings, func(x Finding) bool { return x.Name == "document_invalid" && x.Where == "id" })
	if i < 0 {
		t.Error("lint has nothing to say about a name that the fleet does not take")
	}
	if _, err := ParseFile([]byte("cutover: "+string(text)), time.LoadLocation); err == nil || !strings.Contains(err.Error(), `cutover.id: "a:b/c@d~e+f" contains ":"`) {
		t.Errorf("entered anew: %v", err)
	}
}

func span(from routing.PublicNumber, count int) Numbers {
	l := make(Numbers, count)
	for i := range l {
		l[i] = from + routing.PublicNumber(i)
	}
	return l
}

// bigOrder is as large as they come, every record of it in a map.
func bigOrder() (Order, Plan, Facts) {
	o, p, f := goodOrder(), goodPlan(), goodFacts()
	o.Numbers = span(12025000000, MaxNumbers)
	o.BillingNumber = o.Numbers[0]
	f.Record = func(n routing.PublicNumber) (routing.Number, bool) {
		return routing.Number{PublicNumber: n, NumberType: routing.Local, PortingState: routing.FOCConfirmed, RoutingAuthority: routing.Legacy,
			LosingProvider: "north", CustomerAssignment: "acme"}, true
	}
	f.InCutover = func(routing.PublicNumber) (cutover.ID, bool) { return "", false }
	f.InOrder = func(routing.PublicNumber) (ID, bool) { return "", false }
	for _, n := range o.Numbers {
		r, _ := f.Record(n)
		f.Customer = append(f.Customer, r)
	}
	return o, p, f
}

func TestTheLargestOrder(t *testing.T) {
	o, p, f := bigOrder()
	if found := Lint(&o, &p, &f).Findings; len(found) > 0 {
		t.Fatal(found)
	}
	text, err := Encode(&o)
	if err != nil || len(text) > maxDocument {
		t.Fatal(len(text), err)
	}
	if back, err := DecodeOrder(text, nil); err != nil || len(back.Numbers) != MaxNumbers {
		t.Fatal(err)
	}
	f.Record = func(routing.PublicNumber) (routing.Number, bool) { return routing.Number{}, false }
	found := Lint(&o, &p, &f).Findings
	if len(found) != 1 || found[0].Count != MaxNumbers || len(found[0].Numbers) != examples {
		t.Fatal(found)
	}
}

func BenchmarkLint100000(b *testing.B) {
	o, p, f := bigOrder()
	for b.Loop() {
		Lint(&o, &p, &f)
	}
}

func BenchmarkDigest100000(b *testing.B) {
	o, p, _ := bigOrder()
	for b.Loop() {
		ToArm(&o, &p).Digest()
	}
}

func BenchmarkDecode100000(b *testing.B) {
	o, _, _ := bigOrder()
	text, _ := Encode(&o)
	for b.Loop() {
		if _, err := DecodeOrder(text, nil); err != nil {
			b.Fatal(err)
		}
	}
}

// Letters are no place: taken for one, EST in July is an hour late.
func TestAbbreviationsAreNoZones(t *testing.T) {
	for text, want := range map[string]string{
		"2027-07-01T10:00 EST": `"EST" is an ambiguous time zone abbreviation; use America/New_York (2027-07-01T14:00:00Z) or Etc/GMT+5 (2027-07-01T15:00:00Z)`,
		"2027-07-01T10:00 MST": "use America/Denver (2027-07-01T16:00:00Z) or Etc/GMT+7 (2027-07-01T17:00:00Z)",
		"2027-01-07T10:00 est": "use America/New_York (2027-01-07T15:00:00Z) or Etc/GMT+5 (2027-01-07T15:00:00Z)",
		"2027-07-01T10:00 CT":  "use America/Chicago (2027-07-01T15:00:00Z)",
		"2027-07-01T10:00 GMT": "use Europe/London (2027-07-01T09:00:00Z) or UTC (2027-07-01T10:00:00Z)",
	} {
		w, err := ParseWall(text)
		if err != nil {
			t.Fatal(err)
		}
		if w, err = w.Resolve(time.LoadLocation); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v, %v\nwant %s", text, w, err, want)
		}
	}
	for text, want := range map[string]string{"2027-01-07T10:00 GMT": "2027-01-07T10:00:00Z", "2027-07-01T10:00 UTC": "2027-07-01T10:00:00Z", "2027-07-01T10:00 America/New_York": "2027-07-01T14:00:00Z"} {
		w, _ := ParseWall(text)
		if w, err := w.Resolve(time.LoadLocation); err != nil || w.UTC.Format(time.RFC3339) != want {
			t.Errorf("%s: %v, %v", text, w, err)
		}
	}
}

// Orders and records have the same names, and a blank or a capital letter makes
// no other one: a sibling that is forgotten is cut off by a full port.
func TestNamesOfRecordsStandInOrders(t *testing.T) {
	o, p, f := goodOrder(), goodPlan(), goodFacts()
	o.Scope, o.LosingProvider, o.CustomerAssignment = Full, "AT&T", "Acme Inc"
	if err := o.Check(); err != nil {
		t.Fatal(err)
	}
	f.Customer = []routing.Number{{PublicNumber: 13125550101, RoutingAuthority: routing.Legacy, LosingProvider: "at&t ", CustomerAssignment: "ACME Inc"}}
	found := Lint(&o, &p, &f).Findings
	if !slices.ContainsFunc(found, func(x Finding) bool {
		return x.Name == "siblings_left_behind" && slices.Contains(x.Numbers, 13125550101)
	}) {
		t.Errorf("%+v", found)
	}
	file, err := ParseFile([]byte(`order: { id: o, kind: Port In, number_type: TFN, numbers: [ "+18005550110" ], scope: " Full", losing_provider: " AT&T ", gaining_provider: telnyx, customer_assignment: "Acme Inc" }`), nil)
	if err != nil || file.Order.LosingProvider != "AT&T" || file.Order.Kind != PortIn || file.Order.NumberType != routing.TollFree || file.Order.Scope != Full {
		t.Errorf("%+v %v", file.Order, err)
	}
}

// What looks right on the screen is right.
func TestYAMLAsPeopleCopyIt(t *testing.T) {
	file, err := ParseFile([]byte("cutover:\n\u00a0 id:\u00a0c-1\n  evidence: { provider_webhook: TRUE }\n"), nil)
	if file.Cutover == nil || file.Cutover.ID != "c-1" || file.Cutover.Evidence == nil || !file.Cutover.Evidence.Webhook {
		t.Errorf("%+v %v", file.Cutover, err)
	}
}

// An order says once of which country its numbers are. In JSON a slash may be
// escaped, which YAML does not know.
func TestNumbersOfAnOrderAsPeopleWriteThem(t *testing.T) {
	const rest = `kind: port_in, number_type: local, scope: full, losing_provider: north, gaining_provider: telnyx, customer_assignment: acme }`
	want := Numbers{12025550110, 12025550111, 12025550112}
	for _, text := range []string{
		`country: us` + "\n" + `order: { id: o, billing_number: 202-555-0110, numbers: [ (202) 555-0110, "202-555-0111 - 202-555-0112" ], ` + rest,
		`order: { id: o, billing_number: "tel:+12025550110", numbers: [ 12025550110, "+1 202 555 0111", "+12025550112" ], ` + rest,
		`{"order":{"id":"o","billing_number":"+12025550110","new_billing_number":"","numbers":["+12025550110-12"],"kind":"port_in","number_type":"local","scope":"full","losing_provider":"north","gaining_provider":"telnyx","customer_assignment":"acme","note":"https:\/\/port.example\/1"}}`,
	} {
		file, err := ParseFile([]byte(text), nil)
		if err != nil || !slices.Equal(file.Order.Numbers, want) || file.Order.BillingNumber != 12025550110 {
			t.Errorf("%s\n%v %+v", text, err, file.Order)
		}
	}
	for text, want := range map[string]string{
		`order: { id: o, numbers: [ 1.20256E+10 ], ` + rest:                                                   "last digits were rounded or hidden by a spreadsheet; format the spreadsheet column as text",
		`order: { id: o, numbers: [ "+12022000000 - +12022099999", "+12025550110", "+12025550111" ], ` + rest: `order.numbers[1]: exceeds the limit of 100000 numbers per order; split the numbers across several orders`,
		`order: { id: o, billing_number: "+12025550110-12", numbers: [ 1 ], ` + rest:                          `order.billing_number: "+12025550110-12" is a range; use a single number`,
		`order: { id: o, numbers: [ (202) 555-0110 ], ` + rest:                                                `use the form "+12025550100", or add country: US at the top of the file`,
		"country: Texas\norder: { id: o, numbers: [ 1 ], " + rest:                                             `line 1: country: "Texas" is not a country code; use a two-letter code such as US or DE`,
	} {
		if _, err := ParseFile([]byte(text), nil); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s\n%v\nwant %s", text, err, want)
		}
	}
}

// A date that has one reading is taken as people write it; of any other all
// readings are told.
func TestDatesAsPeopleWriteThem(t *testing.T) {
	for _, text := range []string{
		"2027-03-14 10:00 America/Chicago", "2027-03-14 10:00:00 AM America/Chicago", "2027/03/14 10:00 America/Chicago", "3/14/2027 10:00 AM America/Chicago", "14.03.2027 10:00 America/Chicago",
		"Mar 14, 2027 10am America/Chicago", "Sunday, March 14th, 2027 at 10:00 a.m. America/Chicago", "14-Mar-2027 10:00 -0500 America/Chicago", "2027-03-14T10:00:00-0500 America/Chicago",
		"3/14/27 10:00 America/Chicago", "2027-03-14T15:00:00Z", "Sun, 14 Mar 2027 15:00:00 +0000", "2027-03-14 15:00:00Z", "3/14/2027 3:00 PM UTC", "2027-03-14 15:00:00.000+00", "2027-03-14 10:00:00 -0500",
	} {
		if at, err := ParseInstant(text, time.LoadLocation); err != nil || at.Format(time.RFC3339) != "2027-03-14T15:00:00Z" {
			t.Errorf("%s: %v, %v", text, at, err)
		}
	}
	for text, want := range map[string]string{
		"3/4/2027 10:00 UTC":            `"3/4/2027 10:00" is ambiguous; use 2027-03-04T10:00:00 or 2027-04-03T10:00:00`,
		"03-Apr-99 10:00 UTC":           "use 2099-04-03T10:00:00 or 1999-04-03T10:00:00",
		"46449.5":                       "use 2027-03-03T12:00:00 or 2031-03-04T12:00:00",
		"Thu, 14 Mar 2027 10:00 UTC":    `"Thu, 14 Mar 2027 10:00" is a Sunday`,
		"2027-03-14 10:00":              "has no time zone",
		"3/14/2027":                     "is not a valid date and time",
		"3/14/2027 13:00 PM UTC":        "is not a valid date and time",
		"2/30/2027 10:00 UTC":           "is not a valid date and time",
		"March 14 10:00 UTC":            "is not a valid date and time",
		"2027-03-14 10 America/Chicago": "is not a valid date and time",
	} {
		if at, err := ParseInstant(text, time.LoadLocation); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v, %v\nwant %s", text, at, err, want)
		}
	}
	file, err := ParseFile([]byte(`order: { loa: { version: "1", signed: 3/14/2027 10:00 AM America/Chicago } }`), time.LoadLocation)
	if file.Order == nil || file.Order.LOA == nil || file.Order.LOA.Signed.Format(time.RFC3339) != "2027-03-14T15:00:00Z" {
		t.Errorf("%+v %v", file.Order, err)
	}
}
