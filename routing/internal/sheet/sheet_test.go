package sheet

import (
	"bytes"
	"encoding/csv"
	"errors"
	"fmt"
	"io"
	"reflect"
	"strings"
	"testing"

	"pgregory.net/rapid"
)

var finder = Finder{
	Name:  func(cell string) bool { return cell == "number" },
	Value: func(cell string) bool { return strings.HasPrefix(cell, "+") },
}

// read is everything a file holds, one line for each row.
func read(r io.Reader) (string, error) {
	in, form, err := Open(r, "")
	if err != nil {
		return "", err
	}
	t, err := Read(in, form, finder)
	if err != nil {
		return "", err
	}
	var b strings.Builder
	fmt.Fprintf(&b, "%d %q\n", t.Line, t.Head)
	for {
		line, cells, err := t.Next()
		if errors.Is(err, io.EOF) {
			return b.String(), nil
		}
		if err != nil {
			return b.String(), err
		}
		fmt.Fprintf(&b, "%d %q\n", line, cells)
	}
}

func TestTables(t *testing.T) {
	for text, want := range map[string]string{
		"number,b\n+1,x\n":                                 "1 [\"number\" \"b\"]\n2 [\"+1\" \"x\"]\n",
		"a title; and more\n\nnumber;b\n+1;x,":             "3 [\"number\" \"b\"]\n4 [\"+1\" \"x,\"]\n",
		"number\n\nnumber,b\n\n+1,\"x\r\ny\"":              "3 [\"number\" \"b\"]\n5 [\"+1\" \"x\\ny\"]\n",
		"number,b\n=\"+1\",=\"x, y\"\n+2,\"a,=\"\"z\"\"\"": "1 [\"number\" \"b\"]\n2 [\"+1\" \"x, y\"]\n3 [\"+2\" \"a,=\\\"z\\\"\"]\n",
		"+1,number\n+2,x\n":                                "0 []\n1 [\"+1\" \"number\"]\n2 [\"+2\" \"x\"]\n",
		"a,b\n":                                            "0 []\n1 [\"a\" \"b\"]\n",
		"":                                                 "0 []\n",
	} {
		if got, err := read(strings.NewReader(text)); err != nil || got != want {
			t.Errorf("%q: %v\n%s\nwant\n%s", text, err, got, want)
		}
	}
	for text, want := range map[string]Error{
		"number,b\n+1\n":       {2, "1 column", "2, as in the header row", true},
		"number,b\n+1,x,y\n":   {2, "3 columns", "2, as in the header row", true},
		"number,b\n+1,\"x\n":   {2, `invalid CSV at byte 7 (extraneous or missing " in quoted-field)`, "RFC 4180 CSV; the rest of the file was not read", false},
		"\xd0\xcf\x11\xe0\xa1": {0, "an old (.xls) or password-protected Excel workbook", `the sheet saved as .xlsx or as "CSV UTF-8"`, false},
		"PK\x03\x04broken":     {0, "a workbook that cannot be read (zip: not a valid zip file)", `a valid workbook; save it again, or save the sheet as "CSV UTF-8"`, false},
	} {
		var got *Error
		if _, err := read(strings.NewReader(text)); !errors.As(err, &got) || *got != want {
			t.Errorf("%q: %#v", text, err)
		}
	}
}

// Of a cell counts what its author sees, unless the sheet hides digits.
func TestNumbersInCells(t *testing.T) {
	for _, c := range []struct{ shown, value, want string }{
		{"12025550110", "12025550110", "12025550110"}, {"+4533123456", "+4533123456", "+4533123456"}, {"+4533123456", "4533123456", "+4533123456"},
		{"1.20E+10", "12025550110", "12025550110"}, {"1.2025550110000000E+10", "1.2025550110000000E+10", "12025550110"}, {"####", "12025550110", "12025550110"},
		{"12,025,550,110", "12025550110", "12025550110"}, {"(202) 555-0110", "2025550110", "2025550110"}, {"00042", "42", "00042"}, {"04533123456", "4533123456", "04533123456"}, {"x", "x", "x"},
	} {
		if got := meant(c.shown, c.value); got != c.want {
			t.Errorf("%q of %q: %q, want %q", c.shown, c.value, got, c.want)
		}
	}
}

// A clean table comes out as the library reads it, whatever its cells hold.
func TestCleanTablesAreReadAsTheLibraryDoes(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		width := rapid.IntRange(1, 5).Draw(t, "width")
		rows := [][]string{append([]string{"number"}, make([]string, width)...)}
		for i := range rapid.IntRange(0, 20).Draw(t, "rows") {
			row := []string{fmt.Sprintf("+%d", i)}
			for range width {
				row = append(row, rapid.StringMatching("[a-z ,;|=\"\n\t'é]{0,8}").Draw(t, "cell"))
			}
			rows = append(rows, row)
		}
		var text bytes.Buffer
		if err := csv.NewWriter(&text).WriteAll(rows); err != nil {
			t.Fatal(err)
		}
		in, form, err := Open(&text, "")
		if err != nil {
			t.Fatal(err)
		}
		table, err := Read(in, form, finder)
		if err != nil || !reflect.DeepEqual(table.Head, rows[0]) {
			t.Fatalf("%q %v", table.Head, err)
		}
		for _, want := range rows[1:] {
			if _, cells, err := table.Next(); err != nil || !reflect.DeepEqual(cells, want) {
				t.Fatalf("%q %v, want %q", cells, err, want)
			}
		}
		if _, _, err := table.Next(); !errors.Is(err, io.EOF) {
			t.Fatal(err)
		}
	})
}

func FuzzRead(f *testing.F) {
	for _, text := range []string{"number,b\n+1,x\n", "sep=;\nnumber;b\r\n+1;\"x", "\xff\xfen\x00u\x00m\x00", "\ufeffnumber\r+1\r", "PK\x03\x04", "{}", "a|b\n\n\n", "number\tb\n+1\t\"x\ny\"\x1a", "a  number\n-  ------\nx  +1\n", "<table><tr><td rowspan=2>number<td colspan=2><tr><td>+1</table>", "+1,+2"} {
		f.Add([]byte(text))
	}
	f.Fuzz(func(t *testing.T, text []byte) {
		in, form, err := Open(bytes.NewReader(text), "")
		if err != nil {
			return
		}
		table, err := Read(in, form, finder)
		if err != nil {
			return
		}
		for last := table.Line; ; {
			line, cells, err := table.Next()
			var row *Error
			if errors.As(err, &row) && row.Row {
				continue
			}
			if err != nil {
				return
			}
			if line <= last || empty(cells) || table.Head != nil && len(cells) != len(table.Head) {
				t.Fatalf("%d after %d: %q below %q", line, last, cells, table.Head)
			}
			last = line
		}
	})
}
