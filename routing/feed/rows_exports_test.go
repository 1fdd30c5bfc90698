package feed

import (
	"archive/zip"
	"bytes"
	"compress/gzip"
	"encoding/json"
	"fmt"
	"io"
	"regexp"
	"runtime"
	"strings"
	"testing"

	"github.com/xuri/excelize/v2"
	"pgregory.net/rapid"

	"github.com/speakops/sipedge/routing"
)

// export is a file and what must become of it, in an import and in a plain list.
type export struct {
	name, country, text string
	columns             map[string]string

	numbers string // all that are read; empty if the file is refused
	fields  string // contained in the imported rows
	says    string // contained in the warnings or the error; empty if there must be none
}

func (e export) check(t *testing.T) {
	t.Helper()
	reader := &RowReader{Country: e.country, Columns: e.columns, Set: []string{"routing_authority=legacy"}}
	verify := func(mode string, numbers []routing.PublicNumber, notes []string, err error) {
		t.Helper()
		var says []string
		for _, note := range notes {
			if strings.Contains(note, "warning") {
				says = append(says, note)
			}
		}
		if err != nil {
			says = append(says, err.Error())
		}
		got, text := strings.Trim(fmt.Sprint(numbers), "[]"), strings.Join(says, "\n")
		if got != e.numbers || !strings.Contains(text, e.says) || e.says == "" && text != "" {
			t.Errorf("%s, %s:\n got %s\n     %s\nwant %s\n     %s", e.name, mode, got, text, e.numbers, e.says)
		}
	}
	file, err := reader.Read(strings.NewReader(e.text), "f")
	var numbers []routing.PublicNumber
	for _, row := range file.Rows {
		numbers = append(numbers, row.Number)
	}
	verify("import", numbers, file.Notes, err)
	if !strings.Contains(said(file.Rows), e.fields) {
		t.Errorf("%s: got\n%swant %q", e.name, said(file.Rows), e.fields)
	}
	if e.fields == "" {
		numbers, _, notes, err := reader.Numbers(strings.NewReader(e.text), "f")
		verify("list", numbers, notes, err)
	}
}

func checkExports(t *testing.T, exports []export) {
	t.Helper()
	for _, e := range exports {
		e.check(t)
	}
}

const (
	dc1 = "+12025550140"
	dc2 = dc1 + " +12025550141"
	dc3 = dc2 + " +12025550142"
)

func TestNumbersInParts(t *testing.T) {
	checkExports(t, []export{
		{name: "long subscriber numbers", country: "DE", text: "Vorwahl;Rufnummer\n089;123456789\n07531;8812345\n4921;123456\n089;089 7654321\n", numbers: "+4989123456789 +4975318812345 +494921123456 +49897654321"},
		{name: "subscriber starts like the area", country: "DE", text: "Vorwahl;Rufnummer\n0221;2212345\n", numbers: "+492212212345"},
		{name: "area code perhaps repeated", country: "DE", text: "Vorwahl;Rufnummer\n089;897654321\n", says: "the area code only once"},
		{name: "area code repeated", country: "GB", text: "STD Code,Number\n020,7946 0140\n020,2079460141\n", numbers: "+442079460140 +442079460141"},
		{name: "area code without a country", text: "Vorwahl;Rufnummer\n43;123456789\n", says: "--country"},
		{name: "area code under an unknown heading", country: "DE", text: "Netz;Rufnummer\n089;7654321\n", numbers: "+497654321", says: `--map "COLUMN=area_code"`},
		{name: "extensions", country: "DE", text: "Number\n12345\n", says: "may be an extension"},
		{name: "local number", country: "US", text: "Number\n615-5551\n", says: "a complete national number"},
		{name: "one digit too many", country: "US", text: "Number\n202-555-01401\n", numbers: "+20255501401", says: "is not a national number"},
		{name: "three parts", country: "US", text: "NPA,NXX,Number,State\n202,555,0140,DC\n615,555,0141,TN\n", numbers: dc1 + " +16155550141"},
		{name: "country", country: "US", text: "IsoCountryCode,DID\nUS,2025550140\nGB,2079460140\n,2025550141\n", numbers: dc1 + " +442079460140 +12025550141"},
		{name: "country names", text: "Country/Region,DID\nUnited Kingdom,2079460140\nUK,02079460141\nDeutschland,089 7654321\nUSA,2025550140\nEurope,+33123456789\n", numbers: "+442079460140 +442079460141 +49897654321 " + dc1 + " +33123456789"},
		{name: "two country columns", text: "Country,Country Code,DID\nBritannia,44,2079460140\n", numbers: "+442079460140"},
		{name: "country in JSON", country: "US", text: `[{"iso_country": "GB", "number": "2079460140"}]`, numbers: "+442079460140"},
		{name: "unknown country", country: "US", text: "Country,DID\nEMEA,2079460140\n", says: `to ignore the country column, add --map "Country="`},
		{name: "country under an unknown heading", country: "US", text: "Market,DID\nUS,2025550140\nGB,2079460140\n", numbers: dc1 + " +12079460140",
			says: `f:3: warning: column "Market" specifies a different country`},
		{name: "calling codes under an unknown heading", country: "US", text: "Intl,DID\n1,2025550140\n44,2079460140\n", numbers: dc1 + " +12079460140", says: `--map "Intl=country_code"`},
		{name: "country of an address", country: "US", text: "Service Country,DID\nGB,2079460140\n", numbers: "+12079460140", says: "specifies a different country"},
		{name: "Italian area codes", country: "IT", text: "Area Code,Number\n06,69821234\n2,12345678\n333,1234567\n", numbers: "+390669821234 +390212345678 +393331234567"},
		{name: "states are not countries", country: "US", text: "State,DID\nCA,2025550140\nDE,2025550141\n", numbers: dc2},
		{name: "trunk zero", text: "DID\n+49 089 7654321\n+44 020 7946 0140\n+39 06 6982 1234\n", numbers: "+49897654321 +442079460140 +390669821234"},
		{name: "trunk zero in E.164", text: "DID\n+490897654321\n", numbers: "+49897654321", says: "has a national dialing prefix after its country code"},
		{name: "trunk zero in a stored record", text: "DID,revision\n+490897654321,7\n", numbers: "+490897654321", fields: "legacy"},
	})
}

func TestRangesInColumns(t *testing.T) {
	checkExports(t, []export{
		{name: "end", country: "US", text: "DID,Thru\n202-555-0140,202-555-0142\n", numbers: dc1, says: `If this column contains the last number of each range, add --map "Thru=last_number"`},
		{name: "end, mapped", country: "US", text: "DID,Thru\n202-555-0140,202-555-0142\n", columns: map[string]string{"Thru": "last_number"}, numbers: dc3},
		{name: "last digits", country: "US", text: "DID,To\n202-555-0140,0142\n", numbers: dc1, says: `--map "To=last_number"`},
		{name: "quantity", country: "US", text: "DID,Qty\n202-555-0140,3\n", numbers: dc1, says: `--map "Qty=range_size"`},
		{name: "count", country: "US", text: "DID,Number of DIDs in block\n202-555-0140,100\n", numbers: dc1, says: "=range_size"},
		{name: "both ends", country: "US", text: "DID,Range\n202-555-0140,40-49\n", numbers: dc1, says: "If the value is a range"},
		{name: "one direct dial", country: "DE", text: "Rufnummer;Durchwahl\n089 76543;21\n", numbers: "+498976543", says: "first_suffix"},
		{name: "quantity of one", country: "US", text: "DID,Qty,Call Count\n202-555-0140,1,17\n", numbers: dc1},
		{name: "quantity in JSON", text: `[{"number": "+12025550140", "blockSize": 3}]`, numbers: dc1, says: `--map "blockSize=range_size"`},
		{name: "size", country: "US", text: "First Number,Range size\n202-555-0140,3\n", numbers: dc3},
		{name: "size and end disagree", country: "US", text: "TN,Last TN,Range size\n202-555-0140,0142,4\n", says: "agrees with the end of the range"},
		{name: "German last digits", country: "DE", text: "Vorwahl;Rufnummer;Range End\n089;7654320;21\n", numbers: "+49897654320 +49897654321"},
		{name: "direct dial", country: "DE", text: "Vorwahl;Rufnummer;Durchwahl von;Durchwahl bis\n089;76543-0;10;11\n", numbers: "+49897654310 +49897654311"},
		{name: "direct dial of two lengths", country: "DE", text: "Rufnummer;Durchwahl von;Durchwahl bis\n089 76543;10;299\n", says: "the same number of digits"},
		{name: "range or direct dial", country: "DE", text: "Rufnummer\n089 7654320-29\n", numbers: "+4989765432029", says: "if it is a range, write the first and last numbers"},
		{name: "overlap", text: "DID\n+12025550142\n+12025550140 - +12025550149\n", says: "f:3: \"DID\": found +12025550142, which is already on line 2"},
	})
}

func TestNumbersInIgnoredCells(t *testing.T) {
	checkExports(t, []export{
		{name: "no heading", country: "US", text: "DIDs,\n202-555-0140,303-555-0150\n202-555-0141,303-555-0151\n", numbers: dc2, says: "f:2: warning: column 2 (no heading) has 2 phone numbers that are ignored, such as +13035550150"},
		{name: "no heading, excluded", country: "US", text: "DIDs,\n202-555-0140,303-555-0150\n", columns: map[string]string{"column 2": ""}, numbers: dc1},
		{name: "remark", text: "DID,Notes\n+12025550140,also port (303) 555-0150 please\n", numbers: dc1, says: `column "Notes" has a phone number that is ignored: +13035550150`},
		{name: "local number", text: "DID,Fax\n+12025550140,555-0150\n", numbers: dc1, says: `is ignored: "555-0150"`},
		{name: "above the table", text: "Main line 303-555-0150\nDID\n+12025550140\n", numbers: dc1, says: "f:1: warning: the text above the table has a phone number"},
		{name: "beside a list", text: "+12025550140,fax is +13035550150\n", numbers: dc1, says: "+13035550150"},
		{name: "swallowed by quotes", text: "DID,Notes\n+12025550140,\"\n+12025550141,\"\n", numbers: dc1, says: "is ignored: +12025550141"},
		{name: "nested JSON", text: `[{"number": "+12025550140", "fax": {"lines": ["+13035550150"]}, "id": 1}]`, numbers: dc1, says: "+13035550150"},
		{name: "imported by another row", text: "DID,Forward\n+12025550140,(202) 555-0141\n+12025550141,202.555.0141\n", numbers: dc2},
		{name: "record fields", text: "DID,LRN\n+12025550140,+13035550000\n", numbers: dc1},
		{name: "not phone numbers", country: "DE", text: "DID,Created,Day,Id,Host,Price,Division\n+49897654321,2026-03-01 10:00:00,01.03.2026,2b24d246-1234-4567-8901-aa3456789012,192.168.100.200,12345.67,x\n", numbers: "+49897654321"},
		{name: "only in prose", country: "US", text: "Please port 202-555-0140 and 202-555-0141 on Monday\n", says: "only phone numbers that are embedded in other text"},
		{name: "two in a cell", country: "US", text: "DID\n\"202-555-0140, 202-555-0141\"\n", says: "put each number in its own row"},
	})
}

func TestPagedReplies(t *testing.T) {
	page := func(n int, rest string) string {
		return fmt.Sprintf("{\"data\": [{\"phone_number\": \"+1202555014%d\"}], %s}\n", n, rest)
	}
	checkExports(t, []export{
		{name: "Twilio", text: page(0, `"next_page_uri": "/2010-04-01/x?Page=1", "page": 0`), numbers: dc1, says: `"next_page_uri" points to a next page`},
		{name: "Telnyx", text: page(0, `"meta": {"total_pages": 3, "page_number": 1}`), numbers: dc1, says: "1 of 3 pages"},
		{name: "Vonage", text: page(0, `"count": 12`), numbers: dc1, says: "1 of 12 records"},
		{name: "Graph", text: page(0, `"@odata.nextLink": "x"`), numbers: dc1, says: "next page"},
		{name: "Spring", text: page(0, `"number": 0, "totalElements": 5`), numbers: dc1, says: "1 of 5 records"},
		{name: "last page", text: page(0, `"next": null, "previous": "x"`), numbers: dc1, says: "previous page"},
		{name: "only page", text: page(0, `"next_page_token": "", "has_more": false, "total_records": 1, "links": {"next": null}`), numbers: dc1},
		{name: "all pages", text: page(0, `"next": "x", "total": 2`) + page(1, `"next": null, "previous": "x", "total": 2`), numbers: dc2},
		{name: "nested", text: `{"result": {"errors": [], "numbers": ["+12025550140"]}, "links": [{"rel": "next"}]}`, numbers: dc1, says: "next page"},
		{name: "two lists", text: `{"active": [{"did": "+12025550140"}], "released": [{"did": "+12025550141"}]}`, says: `--map "released="`},
	})
}

func zipped(t *testing.T, namesAndTexts ...string) string {
	t.Helper()
	var b bytes.Buffer
	z := zip.NewWriter(&b)
	for i := 0; i < len(namesAndTexts); i += 2 {
		w, err := z.Create(namesAndTexts[i])
		if err != nil {
			t.Fatal(err)
		}
		_, _ = io.WriteString(w, namesAndTexts[i+1])
	}
	if err := z.Close(); err != nil {
		t.Fatal(err)
	}
	return b.String()
}

func TestOrdinaryExports(t *testing.T) {
	const list = "DID\r\n+12025550140\r\n+12025550141\r\n"
	var gz bytes.Buffer
	w := gzip.NewWriter(&gz)
	_, _ = io.WriteString(w, list)
	_ = w.Close()
	checkExports(t, []export{
		{name: "Teams types", text: "TelephoneNumber,NumberType\n+12025550140,OperatorConnect\n", numbers: dc1, fields: dc1 + " routing_authority legacy\n", says: `--map "NumberType="`},
		{name: "Zoom types", text: "Number,Number Type\n+12025550140,Toll\n+18005550140,Toll Free\n", numbers: dc1 + " +18005550140", fields: "number_type local"},
		{name: "extensions", text: "LineURI,User\ntel:+12025550140;ext=11,a\ntel:+12025550140;ext=12,b\n+1 202 555 0141 x7,c\n", numbers: dc2, says: "is ignored; only +12025550140 is used for routing (3 rows)"},
		{name: "extension and DID", country: "US", text: "Number,DID\n101,202-555-0140\n", numbers: dc1},
		{name: "two formats", text: "Number,E164\n(202) 555-0140,+12025550140\n", numbers: dc1},
		{name: "aligned", country: "US", text: "Id   Customer  Phone Number    Note\n1    Acme Inc  (202) 555-0140  a, b\n2              202-555-0141\n", numbers: dc2, fields: "customer_assignment Acme Inc routing"},
		{name: "PowerShell", text: "\r\nTelephoneNumber City\r\n--------------- ----\r\n+12025550140    Washington\r\n+12025550141\r\n", numbers: dc2},
		{name: "right-aligned", text: "Id        Number\n 1  +12025550140\n", numbers: dc1},
		{name: "misaligned", text: "Name  Number\nAcme Incorporated +12025550140\n", says: "not aligned with the headings"},
		{name: "aligned without headings", text: "+12025550140   Front desk\n+12025550141   Fax\n", numbers: dc2},
		{name: "psql", text: "     did      | name\n--------------+------\n +12025550140 | a\n(1 row)\n", numbers: dc1},
		{name: "quotes in TSV", text: "Customer\tDID\n\"Big\" Al\t+12025550140\n\"\t+12025550141\n5\" Nails\t+12025550142\n", numbers: dc3, fields: `customer_assignment "Big" Al`},
		{name: "line break in TSV", text: "Note\tDID\n\"a\nb \"\"c\"\"\"\t+12025550140\nx\t+12025550141\n", numbers: dc2, fields: "4 +12025550141"},
		{name: "code fence", text: "```csv\n" + list + "```\n", numbers: dc2},
		{name: "comment before JSON", text: "// export\n[{\"did\": \"+12025550140\"}]", says: "a comment or a Markdown code fence before the JSON"},
		{name: "repeated heading", text: list + "DID\r\n+12025550142\r\n", numbers: dc3},
		{name: "Ctrl-Z", text: list + "\x1a", numbers: dc2},
		{name: "Ctrl-Z in the middle", text: list + "\x1a\r\n+12025550142\r\n", says: `\x1a`},
		{name: "no-break space", text: "DID,Customer\n+12025550140,Acme\u00a0Inc\n", numbers: dc1, fields: "customer_assignment Acme Inc "},
		{name: "zip", text: zipped(t, "out/", "", "out/list.csv", list, "__MACOSX/out/._list.csv", "x"), numbers: dc2},
		{name: "zip of two", text: zipped(t, "a.csv", list, "b.csv", list), says: `a zip archive of 2 files ["a.csv" "b.csv"]`},
		{name: "gzip", text: gz.String(), numbers: dc2},
		{name: "truncated gzip", text: gz.String()[:gz.Len()-4], says: "cannot be unpacked"},
		{name: "HTML", text: "<html><style>td {}</style><table><tr><td>Logo</table><TABLE border=1><tr><th>Customer<th>Phone&nbsp;Number<tr><td rowspan=2>A &amp; B</td><td>+12025550140</td></tr><tr><td><s>+12025550141</s></table>",
			numbers: dc2, fields: "3 +12025550141 customer_assignment A & B", says: "f:3: warning: rows with strikethrough"},
		{name: "login page", text: "<html><table><tr><td>User<td>Password</table>", says: "login page"},
		{name: "XML spreadsheet", text: `<?xml version="1.0"?><Workbook><Table><Row><Cell>+12025550140</Cell></Row></Table></Workbook>`, says: "a web page or XML"},
		{name: "truncated HTML", text: "<table><tr><td>DID<tr><td>+12025550140", says: "truncated HTML table"},
	})
}

func TestAdviceNamesOnlyNumberColumns(t *testing.T) {
	for text, want := range map[string]string{
		"State,NPA,NXX,Effective\nTN,615,555,03/04/2019\n":                    "",
		"Name;Extension;Assigned\nAnna;7001234;20190304\n":                    "",
		"Name,Date Created\nAnna,2019030412\n":                                "",
		"Start,Extension,Direct\n2019-03-04 10:00,7001234,+49897654321\n":     "Direct",
		`[{"created": "2019-03-04", "ext": 7001234, "line": "+49897654321"}]`: "line",
	} {
		for _, country := range []string{"", "US", "DE"} {
			_, _, notes, err := (&RowReader{Country: country}).Numbers(strings.NewReader(text), "f")
			var got []string
			for _, m := range regexp.MustCompile(`"([^"]*)=public_number"`).FindAllStringSubmatch(fmt.Sprint(notes, err), -1) {
				got = append(got, m[1])
			}
			if err == nil || strings.Join(got, ",") != want {
				t.Errorf("%q in %q: %q %v, want advice for %q", text, country, notes, err, want)
			}
		}
	}
}

func TestWorkbookConventions(t *testing.T) {
	const s = "Sheet1"
	book := func(rows [][]any, edit func(f *excelize.File)) string {
		return string(workbook(t, func(f *excelize.File) {
			for i := range rows {
				_ = f.SetSheetRow(s, fmt.Sprint("A", i+1), &rows[i])
			}
			edit(f)
		}))
	}
	styled := func(style excelize.Style, values ...any) string {
		return book([][]any{{"DID"}, values[:1], values[1:]}, func(f *excelize.File) {
			id, _ := f.NewStyle(&style)
			_ = f.SetCellStyle(s, "A2", "A2", id)
		})
	}
	formatted := func(format string, value int) string { return styled(excelize.Style{CustomNumFmt: &format}, value) }
	one := [][]any{{"DID", "Other"}, {dc1}}
	checkExports(t, []export{
		{name: "merged", numbers: dc3, fields: "4 +12025550141 customer_assignment Acme routing_authority legacy\n5 +12025550142 customer_assignment  ",
			text: book([][]any{{"DID", "Customer"}, {dc1, "Acme"}, {}, {"+12025550141"}, {"+12025550142"}}, func(f *excelize.File) { _ = f.MergeCell(s, "B2", "B4") })},
		{name: "merged heading", numbers: dc1, says: "column 2 (no heading) has a phone number",
			text: book([][]any{{"DIDs"}, {dc1, "+13035550150"}}, func(f *excelize.File) { _ = f.MergeCell(s, "A1", "B1") })},
		{name: "struck through", text: styled(excelize.Style{Font: &excelize.Font{Strike: true}}, dc1, "+12025550141"), numbers: dc2,
			says: "f:2: warning: rows with strikethrough text were read like any other row (affected rows: 1)"},
		{name: "struck rich text", numbers: dc1, says: "strikethrough", text: book(one, func(f *excelize.File) {
			_ = f.SetCellRichText(s, "A2", []excelize.RichTextRun{{Text: dc1, Font: &excelize.Font{Strike: true}}})
		})},
		{name: "formula", text: book(one, func(f *excelize.File) { _ = f.SetCellFormula(s, "A3", "A2+1") }), says: `f:3: "DID": found a formula without a saved value`},
		{name: "formula in an ignored column", text: book(one, func(f *excelize.File) { _ = f.SetCellFormula(s, "B3", "A2+1") }), numbers: dc1, says: `column "Other" has a formula without a saved value`},
		{name: "cover sheet", numbers: dc1, says: `sheet "Cover" has a phone number that is ignored: +13035550150`, text: book(one, func(f *excelize.File) {
			_, _ = f.NewSheet("Cover")
			_ = f.SetSheetCol("Cover", "A1", &[]any{"2026-03-01", "303-555-0150"})
		})},
		{name: "quoted area code", country: "US", text: formatted(`"(202) "000\-0000`, 5550140), numbers: dc1},
		{name: "escaped area code", country: "US", text: formatted(`\(\2\0\2\)\ ###\-####`, 5550140), numbers: dc1},
		{name: "exchange in the format", text: formatted(`"+1 202 555 "0000`, 140), numbers: dc1},
		{name: "conditional area code", country: "US", text: formatted(`[<=9999999]"(303) "###\-####;\(###\)\ ###\-####`, 2025550140), numbers: dc1},
		{name: "conditional area code, short", country: "US", text: formatted(`[<=9999999]"(202) "###\-####;\(###\)\ ###\-####`, 5550140), numbers: dc1},
		{name: "German area code", country: "DE", text: formatted(`"089 / "General`, 7654321), numbers: "+49897654321"},
	})
}

func TestLimitsApplyBeforeExpansion(t *testing.T) {
	var ranges strings.Builder
	for exchange := 200; exchange < 900; exchange += 10 {
		fmt.Fprintf(&ranges, "+1202%d0000 - +1202%d9999\n", exchange, exchange+9)
	}
	for _, c := range []struct {
		text string
		max  int
		want string
	}{
		{ranges.String(), 0, "f:21: found too many numbers: 2100000 in ranges"},
		{ranges.String(), 100_000, "f:2: found too many numbers: 200000 up to this line, expected at most 100000"},
		{"DID\n" + strings.Repeat("1", 64<<20), 0, "f:2: found a line of more than 4 MiB"},
	} {
		var before, after runtime.MemStats
		runtime.ReadMemStats(&before)
		_, _, _, err := (&RowReader{MaxNumbers: c.max}).Numbers(strings.NewReader(c.text), "f")
		runtime.ReadMemStats(&after)
		if allocated := after.TotalAlloc - before.TotalAlloc; err == nil || !strings.Contains(err.Error(), c.want) || allocated > 64<<20 {
			t.Errorf("got %.200v after allocating %d bytes, want %s", err, allocated, c.want)
		}
	}
}

// Wherever a phone number is in a table, it is read, reported, or the file is refused.
func TestNoNumberVanishes(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		separator := rapid.SampledFrom([]string{",", ";", "\t", "|", "    "}).Draw(t, "separator")
		grid := [][]string{{"Report", "", ""}, rapid.Permutation([]string{"DID", "Notes", ""}).Draw(t, "headings"), nil, nil}
		for i := 2; i < len(grid); i++ {
			for _, heading := range grid[1] {
				grid[i] = append(grid[i], map[string]string{"DID": fmt.Sprint("+1202555014", i), "Notes": "x"}[heading])
			}
		}
		form := rapid.SampledFrom([]string{"+13035550150", "(303) 555-0150", "3035550150", "call 303.555.0150 first", "tel:+1-303-555-0150", "303\u2011555\u20110150 x12"}).Draw(t, "form")
		grid[rapid.IntRange(0, 3).Draw(t, "row")][rapid.IntRange(0, 2).Draw(t, "column")] = form
		var text strings.Builder
		for _, row := range grid {
			text.WriteString(strings.Join(row, separator) + "\n")
		}
		numbers, _, notes, err := (&RowReader{Country: "US"}).Numbers(strings.NewReader(text.String()), "f")
		if err == nil && !strings.Contains(fmt.Sprint(numbers, notes), "+13035550150") {
			t.Fatalf("%q: %v %q", text.String(), numbers, notes)
		}
	})
}

func TestExportFormatFollowsExtension(t *testing.T) {
	write := func(name string, count int) []byte {
		var b bytes.Buffer
		w, err := NewRowWriter(&b, name, false)
		for i := 0; i < count && err == nil; i++ {
			err = w.Write(&routing.Number{PublicNumber: nth(i), RoutingAuthority: routing.Legacy})
		}
		if err != nil || w.Flush() != nil {
			t.Fatal(name, err)
		}
		return b.Bytes()
	}
	for count := range 3 {
		var list []map[string]string
		if err := json.Unmarshal(write("x.json", count), &list); err != nil || len(list) != count {
			t.Errorf("%d records: %v, %v", count, list, err)
		}
	}
	if text := write("x.tsv", 1); !bytes.HasPrefix(text, []byte("public_number\tnumber_type\t")) {
		t.Errorf("x.tsv: %s", text)
	}
}
