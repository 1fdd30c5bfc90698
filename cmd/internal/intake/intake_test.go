package intake

import (
	"bytes"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/xuri/excelize/v2"

	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/routing/feed"
)

var now = time.Date(2026, 2, 25, 12, 0, 0, 0, time.UTC)

// read returns a line for each order of a spreadsheet as an edge parses it, or the first error.
func read(text string, base Flags, columns map[string]string) string {
	specs, _, err := ReadSheet(feed.RowReader{Country: "US", Columns: columns}, strings.NewReader(text), "s", &base)
	if err != nil {
		return err.Error()
	}
	var lines []string
	for i := range specs {
		lines = append(lines, summarize(&specs[i]))
	}
	return strings.Join(lines, "\n")
}

func summarize(s *Spec) string {
	file, err := s.File("US", now)
	if err != nil {
		return err.Error()
	}
	f, err := (&order.Defaults{AddCutover: file.AddCutover}).ParseFile([]byte(file.Text), time.LoadLocation)
	if err != nil {
		return err.Error()
	}
	o := f.Order
	parts := []any{o.ID, o.CustomerAssignment, o.LosingProvider, len(o.Numbers), o.Scope, o.BillingNumber, o.Validation.State, o.Checklist.Emergency}
	if o.LOA != nil {
		parts = append(parts, "loa", o.LOA.Version)
	}
	if o.FOC != nil {
		parts = append(parts, "foc", o.FOC.Version)
	}
	if f.Cutover != nil {
		parts = append(parts, "flip", f.Cutover.At.UTC.Format(time.RFC3339))
	}
	if f.Records != nil {
		parts = append(parts, f.Records.Destinations)
	}
	return strings.Join(strings.Fields(fmt.Sprintln(parts...)), " ")
}

const ports = `Phone Number,Acct #,BTN,Company,Current Carrier,FOC Date,LOA Date,Port Type,E911,Forward To
(202) 555-0101,77,202-555-0100,Acme,North,3/4/2026 10:00 AM,2/20/26,Full,yes,
(303) 555-0100,77,,Beta,South,TBD,,partial,,303-555-0177
(202) 555-0100,,202-555-0100,,,,,,pending,
(800) 555-0100,77,,Acme,north,2026-03-05 09:00,2/20/26,,n/a,
404-555-0100 - 404-555-0109,,,Gamma,North,,,,,
404-555-0120,,,gamma,north,,,,,
`

func TestReadSheet(t *testing.T) {
	chicago := Flags{Zone: "America/Chicago", Customer: "acme", Losing: "north"}
	with := func(edit func(*Flags)) Flags { f := chicago; edit(&f); return f }
	for name, c := range map[string]struct {
		text    string
		flags   Flags
		columns map[string]string
		want    string
	}{
		"grouping": {text: ports, flags: chicago, want: `port-12025550100 Acme North 2 full +12025550100 validated open loa 2026-02-20 foc 2026-03-04T16:00:00Z flip 2026-03-04T16:00:00Z
port-13035550100 Beta South 1 partial [{+13035550100 +13035550177 }]
port-18005550100 Acme north 1 full validated not_needed loa 2026-02-20 foc 2026-03-05T15:00:00Z flip 2026-03-05T15:00:00Z
port-14045550100 Gamma North 11 full`},
		"order IDs":  {text: "TN,PON\n2025550100,a\n8005550100,a\n8005550101,b\n", flags: chicago, want: "a acme north 1 full\na-tf acme north 1 full\nb acme north 1 full"},
		"plain list": {text: "+12025550100\n+18005550100\n", flags: chicago, want: "port-12025550100 acme north 1 full\nport-18005550100 acme north 1 full"},
		"JSON":       {text: `[{"number":"+12025550100","customer":"a"},{"number":"+12025550101","customer":"b"}]`, flags: chicago, want: "port-12025550100 a north 1 full\nport-12025550101 b north 1 full"},
		"map":        {text: "TN,Kunde,Company\n2025550100,x,y\n", flags: chicago, columns: map[string]string{"Kunde": "customer", "Company": ""}, want: "port-12025550100 x north 1 full"},
		"time of day": {text: "TN,FOC\n2025550100,4/3/2026\n", flags: with(func(f *Flags) { f.DateOrder, f.FOCTime, f.At = "dmy", "9am", "09:15" }),
			want: "port-12025550100 acme north 1 full validated foc 2026-03-04T15:00:00Z flip 2026-03-04T15:15:00Z"},

		"conflict":     {text: "TN,BTN,FOC\n2025550100,2025550100,3/4/2026\n2025550101,2025550100,3/5/2026\n", want: `s:3: foc_date: found "3/5/2026", expected "3/4/2026" as on line 2 of the same order; to create separate orders, add an Order ID column`},
		"rounded BTN":  {text: "TN,BTN\n2025550100,2.02556E+09\n", want: `s:2: btn: found "2.02556E+09"...`},
		"duplicate":    {text: "TN,Company\n2025550100,a\n2025550100,a\n", want: `s:3: "TN": found +12025550100, which is already on line 2...`},
		"two headings": {text: "TN,Company,Customer\n2025550100,a,b\n", want: `s:1: found columns "Company" and "Customer", which both mean customer...`},
		"no time":      {text: "TN,FOC\n2025550100,3/4/2026\n", flags: chicago, want: `FOC date: "3/4/2026" has no time of day...`},
		"no zone":      {text: "TN,FOC\n2025550100,3/4/2026 10:00\n", want: `FOC date: "3/4/2026 10:00" has no time zone...`},
		"day first":    {text: "TN,FOC\n2025550100,14/3/2026 10:00\n", flags: chicago, want: `FOC date: "14/3/2026 10:00", read with --date-order mdy...`},
		"LOA yes":      {text: "TN,LOA\n2025550100,yes\n", want: `LOA date: invalid date "yes"; use the form 2026-02-20...`},
		"future LOA":   {text: "TN,LOA\n2025550100,2026-02-27\n", want: `LOA date: "2026-02-27" is in the future`},
	} {
		got := read(c.text, c.flags, c.columns)
		if prefix, cut := strings.CutSuffix(c.want, "..."); got != c.want && (!cut || !strings.HasPrefix(got, prefix)) {
			t.Errorf("%s:\n%s\nwant\n%s", name, got, c.want)
		}
	}
}

// The default date formats of a workbook depend on the reader's locale, so --date-order must not
// apply to them.
func TestWorkbookDates(t *testing.T) {
	book := excelize.NewFile()
	defer book.Close()
	day, err := book.NewStyle(&excelize.Style{NumFmt: 14})
	if err != nil {
		t.Fatal(err)
	}
	moment, err := book.NewStyle(&excelize.Style{NumFmt: 22})
	var out bytes.Buffer
	for _, err := range []error{err,
		book.SetSheetRow("Sheet1", "A1", &[]any{"Phone Number", "LOA Date", "FOC Date"}),
		book.SetSheetRow("Sheet1", "A2", &[]any{2025550100, time.Date(2026, 2, 3, 0, 0, 0, 0, time.UTC), time.Date(2026, 3, 4, 10, 0, 0, 0, time.UTC)}),
		book.SetCellStyle("Sheet1", "B2", "B2", day), book.SetCellStyle("Sheet1", "C2", "C2", moment), book.Write(&out),
	} {
		if err != nil {
			t.Fatal(err)
		}
	}
	const want = "loa 2026-02-03 foc 2026-03-04T10:00:00Z"
	if got := read(out.String(), Flags{Zone: "UTC", DateOrder: "dmy", Customer: "acme", Losing: "north"}, nil); !strings.Contains(got, want) {
		t.Errorf("got %s, want %s", got, want)
	}
}

func TestAtAlonePlansACutover(t *testing.T) {
	s := Spec{Flags: Flags{Customer: "acme", Losing: "north", CutoverFlags: CutoverFlags{At: "22:00 America/Chicago"}}, Numbers: []string{"+12025550100"}}
	if got, want := summarize(&s), "port-12025550100 acme north 1 full flip 2026-02-26T04:00:00Z"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}

// Every number of a spreadsheet ends up in exactly one order.
func FuzzReadSheet(f *testing.F) {
	f.Add(ports)
	f.Add("TN;FOC;FOC Time;TZ;LOA\n2025550100;March 4, 2026;10 am;UTC;2026-02-20T10:00:00Z\n")
	f.Fuzz(func(t *testing.T, text string) {
		reader := feed.RowReader{Country: "US"}
		specs, _, err := ReadSheet(reader, strings.NewReader(text), "s", &Flags{})
		if err != nil {
			return
		}
		rows, _, _ := reader.List(strings.NewReader(text), "s", fieldOf)
		left := len(rows)
		for i := range specs {
			left -= len(specs[i].Numbers)
			_, _ = specs[i].File("US", now)
		}
		if left != 0 {
			t.Errorf("%d of %d rows are in no order", left, len(rows))
		}
	})
}

func TestWindowsWithSlashes(t *testing.T) {
	for window, want := range map[string][2]string{
		"2026-03-03T09:00/2026-03-03T11:00":                                 {"2026-03-03T09:00", "2026-03-03T11:00"},
		"3/14/2026 9:00 AM/3/14/2026 11:00 AM":                              {"3/14/2026 9:00 AM", "3/14/2026 11:00 AM"},
		"2026-03-03T09:00 America/Chicago/2026-03-03T11:00 America/Chicago": {"2026-03-03T09:00 America/Chicago", "2026-03-03T11:00 America/Chicago"},
		"noon/2026-03-03T11:00":                                             {"noon", "2026-03-03T11:00"},
	} {
		if open, shut, ok := splitWindow(window); !ok || open != want[0] || shut != want[1] {
			t.Errorf("%s: %q %q", window, open, shut)
		}
	}
}
