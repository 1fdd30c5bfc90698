package feed

import (
	"bytes"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"unicode/utf16"

	"github.com/xuri/excelize/v2"
	"pgregory.net/rapid"

	"github.com/speakops/sipedge/routing"
)

// said is rows as a test compares them: numbers with what is said of them.
func said(rows []Row) string {
	var b strings.Builder
	for i := range rows {
		fmt.Fprintf(&b, "%d %s %s\n", rows[i].Line, rows[i].Number, strings.Join(rows[i].fields.set(), " "))
	}
	return b.String()
}

const clean = "public_number,routing_authority,losing_provider\n+12025550110,legacy,northern\n+12025550111,legacy,AT&T\n"

func utf16le(text string, mark bool) string {
	var b []byte
	if mark {
		b = append(b, 0xff, 0xfe)
	}
	for _, u := range utf16.Encode([]rune(text)) {
		b = append(b, byte(u), byte(u>>8))
	}
	return string(b)
}

// The same list gives the same records, however it was saved.
func TestFormsOfOneList(t *testing.T) {
	const want = "routing_authority legacy losing_provider northern\n%s routing_authority legacy losing_provider AT&T\n"
	for name, c := range map[string]struct{ text, first, second string }{
		"clean":               {clean, "2 +12025550110 ", "3 +12025550111"},
		"UTF-16":              {utf16le(clean, true), "2 +12025550110 ", "3 +12025550111"},
		"UTF-16, not marked":  {utf16le(clean, false), "2 +12025550110 ", "3 +12025550111"},
		"semicolons":          {strings.ReplaceAll(clean, ",", ";"), "2 +12025550110 ", "3 +12025550111"},
		"tabs":                {strings.ReplaceAll(clean, ",", "\t"), "2 +12025550110 ", "3 +12025550111"},
		"bars, CRLF":          {strings.NewReplacer(",", "|", "\n", "\r\n").Replace(clean), "2 +12025550110 ", "3 +12025550111"},
		"carriage returns":    {strings.ReplaceAll(clean, "\n", "\r"), "2 +12025550110 ", "3 +12025550111"},
		"a title":             {"Numbers of \"Washington\", 2026-12-19,\n,,\n" + clean, "4 +12025550110 ", "5 +12025550111"},
		"Excel's hint":        {"sep=;\n" + strings.ReplaceAll(clean, ",", ";"), "3 +12025550110 ", "4 +12025550111"},
		"empty rows, columns": {strings.ReplaceAll(clean, "\n", ",,\n,,,,\n"), "3 +12025550110 ", "5 +12025550111"},
		"people's names":      {strings.Replace(clean, "public_number,routing_authority,losing_provider", "Phone Number,Routing Authority,Losing Carrier", 1), "2 +12025550110 ", "3 +12025550111"},
		"a mark, an order":    {"\ufeffDID,Losing SP,ROUTING_AUTHORITY\n12025550110,northern,Legacy\n'+1 202 555 0111,AT&T,legacy\n", "2 +12025550110 ", "3 +12025550111"},
		"JSON":                {"[\n {\"public_number\": 12025550110, \"routing_authority\": \"legacy\", \"losing_provider\": \"northern\"},\n {\"phone_number\": \"+12025550111\", \"routing_authority\": \"legacy\", \"losing_provider\": \"AT&T\", \"tags\": [1]}\n]", "2 +12025550110 ", "3 +12025550111"},
		"an API's answer":     {"{\"meta\": {\"total\": 2}, \"data\": [\n{\"public_number\": \"+12025550110\", \"routing_authority\": \"legacy\", \"losing_provider\": \"northern\"},\n{\"public_number\": \"+12025550111\", \"routing_authority\": \"legacy\", \"losing_provider\": \"AT&T\"}]}", "2 +12025550110 ", "3 +12025550111"},
	} {
		got, err := ReadRows(strings.NewReader(c.text), "list")
		text := strings.Replace(said(got), "losing_provider northern routing_authority legacy", "routing_authority legacy losing_provider northern", 1)
		text = strings.Replace(text, "losing_provider AT&T routing_authority legacy", "routing_authority legacy losing_provider AT&T", 1)
		if err != nil || text != c.first+fmt.Sprintf(want, c.second) {
			t.Errorf("%s: %v\n%s", name, err, text)
		}
	}
}

func workbook(t *testing.T, fill func(f *excelize.File)) []byte {
	t.Helper()
	f := excelize.NewFile()
	defer f.Close()
	fill(f)
	var b bytes.Buffer
	if err := f.Write(&b); err != nil {
		t.Fatal(err)
	}
	return b.Bytes()
}

// A workbook keeps the number that the sheet shows as 1.20256E+10, and the zeros of
// an account that it shows.
func TestWorkbooks(t *testing.T) {
	book := workbook(t, func(f *excelize.File) {
		narrow, _ := f.NewStyle(&excelize.Style{NumFmt: 11})
		custom := "00000"
		zeros, _ := f.NewStyle(&excelize.Style{CustomNumFmt: &custom})
		for cell, value := range map[string]any{
			"A1": "Ports of May", "A3": "Phone Number", "B3": "routing_authority", "C3": "Customer ID",
			"A4": 12025550110, "B4": "legacy", "C4": 42, "A6": "+12025550111", "B6": "legacy",
		} {
			if err := f.SetCellValue("Sheet1", cell, value); err != nil {
				t.Fatal(err)
			}
		}
		_ = f.SetCellStyle("Sheet1", "A4", "A4", narrow)
		_ = f.SetCellStyle("Sheet1", "C4", "C4", zeros)
		_ = f.SetRowVisible("Sheet1", 6, false)
	})
	file, err := new(RowReader).Read(bytes.NewReader(book), "ports.xlsx")
	want := "4 +12025550110 routing_authority legacy customer_assignment 00042\n6 +12025550111 routing_authority legacy customer_assignment \n"
	if got := said(file.Rows); err != nil || got != want || !slices.Contains(file.Notes, "ports.xlsx: warning: hidden rows were read like any other row (affected rows: 1)") {
		t.Errorf("%v %q\n%s", err, file.Notes, got)
	}
	two := workbook(t, func(f *excelize.File) {
		_, _ = f.NewSheet("Old")
		for _, sheet := range []string{"Sheet1", "Old"} {
			_ = f.SetSheetRow(sheet, "A1", &[]any{"public_number", "routing_authority"})
			_ = f.SetSheetRow(sheet, "A2", &[]any{"+12025550110", "legacy"})
		}
	})
	if _, err := ReadRows(bytes.NewReader(two), "x.xlsx"); err == nil || !strings.Contains(err.Error(), `found numbers in the sheets "Sheet1" and "Old", expected one sheet; select it with --sheet NAME`) {
		t.Error(err)
	}
	if file, err := (&RowReader{Sheet: "old"}).Read(bytes.NewReader(two), "x.xlsx"); err != nil || len(file.Rows) != 1 {
		t.Error(err)
	}
}

// What a file does not say is said once; what was understood is told.
func TestWhatAFileDoesNotSay(t *testing.T) {
	const portal = "phone_number,status,connection_name,phone_number_type\n(202) 555-0110,active,main,local\n"
	_, err := ReadRows(strings.NewReader(portal), "p.csv")
	if err == nil || !strings.Contains(err.Error(), "no column routing_authority, expected this column in the header row, or one value for all rows: --set routing_authority=legacy") {
		t.Error(err)
	}
	file, err := (&RowReader{Country: "us", Set: []string{"routing_authority=legacy"}}).Read(strings.NewReader(portal), "p.csv")
	if err != nil || said(file.Rows) != "2 +12025550110 number_type local routing_authority legacy\n" ||
		!slices.Equal(file.Notes, []string{`p.csv: "phone_number" is public_number, "phone_number_type" is number_type; ignored: status, connection_name`}) {
		t.Errorf("%v %q\n%s", err, file.Notes, said(file.Rows))
	}
	file, err = (&RowReader{Columns: map[string]string{"Main Line": "public_number", "Carrier": "losing_provider", "Phone": ""}, Set: []string{"routing_authority=legacy"}}).
		Read(strings.NewReader("Phone,Main Line,Carrier\nx,+12025550110,AT&T\n"), "p.csv")
	if err != nil || said(file.Rows) != "2 +12025550110 losing_provider AT&T routing_authority legacy\n" {
		t.Errorf("%v %q\n%s", err, file.Notes, said(file.Rows))
	}
	file, err = (&RowReader{Encoding: "windows-1252"}).Read(strings.NewReader("public_number,routing_authority,losing_provider\n+33123456789,legacy,T\xe9l\xe9com\n"), "p.csv")
	if err != nil || said(file.Rows) != "2 +33123456789 routing_authority legacy losing_provider Télécom\n" {
		t.Errorf("%v\n%s", err, said(file.Rows))
	}
	file, err = new(RowReader).Read(strings.NewReader("public_number,routing_authority,losing_provider\n+33123456789,legacy,TÃ©lÃ©com\n+33123456788,legacy,Äther\n"), "p.csv")
	if err != nil || len(file.Notes) != 1 || !strings.Contains(file.Notes[0], `did you mean "Télécom"`) {
		t.Errorf("%v %q", err, file.Notes)
	}
	for text, want := range map[string]string{
		"public_number,routing_authority,Carrier\n":                                                              `found column "Carrier", expected a more specific heading (losing_provider, `,
		"public_number,routing_authority,DID\n":                                                                  `found columns "public_number" and "DID", which both mean public_number`,
		"public_number,routing_authority,overide\n":                                                              `found column "overide", expected override; add --map`,
		"public_number,routing_authority,losing_provider\n+33123456789,none,T\xe9":                               `losing_provider: found "T\xe9", which is not UTF-8, expected UTF-8; if the text should read "Té", add --encoding windows-1252`,
		"{\"public_number\": \"+33123456789\", \"routing_authority\": \"none\", \"losing_provider\": \"T\xe9\"}": `which is not UTF-8, expected UTF-8; if the text should read`,
		"+12025550110\n+12025550111\n":                                                                           "found no column public_number, expected a header row with at least public_number",
		"Phone Number,routing_authority\n123,legacy\n":                                                           `p:2: "Phone Number": found "123", expected a dialable E.164 number`,
		"%PDF-1.7":                         "found a PDF, expected the original spreadsheet or CSV file",
		"\x00\x00\x00\x00\x00\x00\x00\x00": "found binary data",
		"<html><body>log in</body></html>": "found a web page or XML",
	} {
		if _, err := ReadRows(strings.NewReader(text), "p"); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: %v\nwant %s", text, err, want)
		}
	}
	var option *OptionError
	for _, r := range []RowReader{{Country: "USA"}, {Set: []string{"colour=red"}}, {Columns: map[string]string{"a": "b"}}, {Set: []string{"public_number=1"}}} {
		if _, err := r.Read(strings.NewReader(clean), "p"); !errors.As(err, &option) {
			t.Errorf("%+v: %v", r, err)
		}
	}
}

// A plus before a national number makes a number of another country.
func TestNumbersOfAnotherCountryAreNoticed(t *testing.T) {
	const head = "public_number,routing_authority\n"
	for text, want := range map[string]string{
		"+12025550110,legacy\n+2025550111,legacy\n":                        "n:3: warning: +2025550111 has country code 20; did you mean +12025550111?",
		"+2025550110,legacy\n+3125550111,legacy\n":                         "n:2: warning: +2025550110 has country code 20; did you mean +12025550110?",
		"+4533123456,legacy\n+4533123457,legacy\n+4533123458,legacy\n":     "",
		"+12025550110,legacy\n+442071838750,legacy\n+33123456789,none\n":   "",
		"+12025550000 - +12025550099,legacy\n+442071838750,legacy\n":       "n:3: warning: +442071838750 has country code 44, but nearly all other numbers have country code 1",
		"+442071838750,legacy\n+442071838751,legacy\n+2071838752,legacy\n": "n:4: warning: +2071838752 has country code 20; did you mean +442071838752?",
	} {
		file, err := new(RowReader).Read(strings.NewReader(head+text), "n")
		if got := strings.Join(file.Notes, "\n"); err != nil || want == "" && got != "" || !strings.HasPrefix(got, want) {
			t.Errorf("%q: %v %s", text, err, got)
		}
	}
}

// However the columns are ordered, separated and quoted, and whatever remarks stand
// between them, the same rows come out.
func TestOrderAndSeparatorsChangeNothing(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		rows := rapid.SliceOfNDistinct(rapid.IntRange(0, 999), 1, 8, rapid.ID[int]).Draw(t, "rows")
		columns := rapid.Permutation([]string{"public_number", "routing_authority", "customer_assignment", "Remarks"}).Draw(t, "columns")
		comma := rapid.SampledFrom([]string{",", ";", "\t", "|"}).Draw(t, "separator")
		end := rapid.SampledFrom([]string{"\n", "\r\n", "\r"}).Draw(t, "end")
		quote := rapid.SampledFrom([]string{"", `"`}).Draw(t, "quote")
		text, want := strings.Join(columns, comma)+end, map[routing.PublicNumber]string{}
		for _, n := range rows {
			number := routing.PublicNumber(12025550000 + n)
			customer := rapid.SampledFrom([]string{"acme", "AT&T", "Ünal; Söhne, Ltd"}).Draw(t, "customer")
			if quote == "" {
				customer = "acme"
			}
			want[number] = customer
			var cells []string
			for _, c := range columns {
				cells = append(cells, quote+map[string]string{"public_number": number.String(), "routing_authority": "legacy", "customer_assignment": customer, "Remarks": "x"}[c]+quote)
			}
			text += strings.Join(cells, comma) + end
		}
		got, err := ReadRows(strings.NewReader(text), "list.csv")
		if err != nil || len(got) != len(rows) {
			t.Fatalf("%q: %d rows, %v", text, len(got), err)
		}
		for i := range got {
			set := got[i].fields.set()
			at := slices.Index(set, "customer_assignment")
			if got[i].Number != routing.PublicNumber(12025550000+rows[i]) || got[i].Line != i+2 || set[at+1] != want[got[i].Number] {
				t.Fatalf("%q: %+v %q", text, got[i], set)
			}
		}
	})
}

func TestListsOfNumbers(t *testing.T) {
	for text, want := range map[string]string{
		"+12025550110\n+12025550111\n":                           "[+12025550110 +12025550111]",
		"Phone Number\n+12025550110\n":                           "[+12025550110]",
		"+12025550110 +12025550111\n\n+12025550112":              "[+12025550110 +12025550111 +12025550112]",
		"+12025550110; +12025550111\n":                           "[+12025550110 +12025550111]",
		"DID,Carrier,Provider\n2025550110,x,y\n":                 "[+12025550110]",
		"+12025550110, +12025550111\n":                           "[+12025550110 +12025550111]",
		"Numbers to port\n+12025550110\n":                        "[+12025550110]",
		"TN,To TN\n202-555-0110,202-555-0112\n202-555-0120,\n":   "[+12025550110 +12025550111 +12025550112 +12025550120]",
		"Start Number,End Number\n202-555-0110,0111\n":           "[+12025550110 +12025550111]",
		"Area Code,Number\n202,555-0110\n(202),202-555-0111\n":   "[+12025550110 +12025550111]",
		"Country Code,Number\nGB,020 7183 8750\n44,2071838751\n": "[+442071838750 +442071838751]",
		"+12025550110 - +12025550112\n":                          "[+12025550110 +12025550111 +12025550112]",
		"Ports\n\nTN,BTN,Notes\n2025550110,2025550100,\"a, b\"":  "[+12025550110] +12025550100",
		`["+12025550110"]`:                                       "[+12025550110]",
	} {
		all, btn, _, err := (&RowReader{Country: "US"}).Numbers(strings.NewReader(text), "list")
		got := fmt.Sprint(all)
		if btn != 0 {
			got += " " + btn.String()
		}
		if err != nil || got != want {
			t.Errorf("%q: %s %v, want %s", text, got, err, want)
		}
	}
	for text, want := range map[string]string{
		"2025550110,2025550199\n":                       "with no header row",
		"cid,extension\nx,2025550110\n":                 `--map "extension=public_number"`,
		"Country Code,Number\nAtlantis,020 7183 8750\n": `found "Atlantis 020 7183 8750"`,
		"Start Number,Finish\n2025550110,2025550119\n":  "the last number",
		"1-800-FLOWERS\n18005550110\n":                  `found "1-800-FLOWERS"`,
	} {
		if _, _, _, err := (&RowReader{Country: "US"}).Numbers(strings.NewReader(text), "list"); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: %v, want %s", text, err, want)
		}
	}
}

// What is written is read again, with text that a spreadsheet would run or an
// apostrophe of its own.
func TestWhatIsWrittenComesBack(t *testing.T) {
	n := routing.Number{PublicNumber: 12025550110, RoutingAuthority: routing.Legacy, PortingState: routing.Draft}
	for _, name := range []string{"n.csv", "n.tsv", "n.json", "n.jsonl", "n.XLSX"} {
		for _, text := range []string{`=HYPERLINK("http://127.0.0.1:9/x","Acme")`, "+Acme", "+12025550110", "-2+3", "@x", "'=x", "''+1", "'s Acme", "Acme, \"Ltd\""} {
			n.CustomerAssignment = routing.CustomerID(text)
			var b bytes.Buffer
			w, err := NewRowWriter(&b, name, false)
			if err == nil {
				err = errors.Join(w.Write(&n), w.Flush())
			}
			if err != nil {
				t.Fatal(err)
			}
			if name == "n.csv" && text[0] == '=' && !strings.Contains(b.String(), `"'=HYPERLINK`) {
				t.Errorf("a spreadsheet runs %s", b.String())
			}
			back, err := ReadRows(&b, name)
			if err != nil || len(back) != 1 || !strings.Contains(said(back), "customer_assignment "+text+" ") && !strings.HasSuffix(said(back), "customer_assignment "+text+"\n") {
				t.Errorf("%s: %s came back as %s %v", name, text, said(back), err)
			}
		}
	}
}

func TestDatesInFiles(t *testing.T) {
	const head = "public_number,routing_authority,override,override_until,override_reason,override_author\n+12025550110,legacy,block,"
	for _, text := range []string{"2099-03-03T10:00:00Z", "2099-03-03 10:00:00Z", "2099-03-03T10:00:00+0000", "2099-03-03 04:00 America/Chicago", "3/3/2099 10:00 AM UTC"} {
		got, err := ReadRows(strings.NewReader(head+text+",fraud,Anna\n"), "n.csv")
		if err != nil || !strings.Contains(said(got), "override_until 4076215200000000") {
			t.Errorf("%s: %s %v", text, said(got), err)
		}
	}
	for text, want := range map[string]string{
		"3/4/2099 10:00 UTC":  `found "3/4/2099 10:00 UTC", expected a timestamp such as 2026-03-01T10:00:00Z; use 2099-03-04T10:00:00 or 2099-04-03T10:00:00`,
		"46449.5":             "use 2027-03-03T12:00:00 or 2031-03-04T12:00:00",
		"2099-03-03 10:00":    "add an IANA time zone",
		"2099-07-03T10:00EST": "expected a timestamp",
		"soon":                "expected a timestamp",
	} {
		if _, err := ReadRows(strings.NewReader(head+text+",fraud,Anna\n"), "n.csv"); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v\nwant %s", text, err, want)
		}
	}
}

// Whatever a file holds, it ends in rows whose numbers can be dialled, or in mistakes.
func FuzzRowReader(f *testing.F) {
	for _, text := range []string{
		clean, "TN;To TN;Area Code;Country Code\n555-0110;0119;202;US\n", "[{\"public_number\": 12025550110, \"country_code\": \"1\"}]", "{\"data\": [{\"did\": \"+12025550110\"}]}", "{\"did\": \"+1\"}\n{",
		"Ports\n+12025550110; +12025550111\n", "public_number,routing_authority,override,override_from\n+12025550110,none,block,3/3/27 1:00 AM UTC\n",
	} {
		f.Add(text, "n.csv", true)
		f.Add(text, "n.jsonl", false)
	}
	f.Fuzz(func(t *testing.T, text, name string, list bool) {
		r := &RowReader{Country: "US", Set: []string{"legacy_route=x"}}
		if list {
			all, _, _, err := r.Numbers(strings.NewReader(text), name)
			for _, n := range all {
				if err == nil && n.Dialable() != nil {
					t.Fatalf("%q: %s", text, n)
				}
			}
			return
		}
		file, err := r.Read(strings.NewReader(text), name)
		for i := range file.Rows {
			if err != nil || file.Rows[i].Number.Dialable() != nil {
				t.Fatalf("%q: %s %v", text, file.Rows[i].Number, err)
			}
		}
	})
}
