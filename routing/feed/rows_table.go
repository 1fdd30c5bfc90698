package feed

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"unicode"

	"github.com/speakops/sipedge/routing/e164"
	"github.com/speakops/sipedge/routing/internal/phonecell"
	"github.com/speakops/sipedge/routing/internal/sheet"
)

const resaveWorkbook = "open the workbook in a spreadsheet program and save it again"

// readTable reads text, workbooks and HTML.
func (r *rowReader) readTable(in *bufio.Reader, form sheet.Form) error {
	if _, err := in.Peek(1); errors.Is(err, io.EOF) {
		expected := "a header row with column names: " + columns()
		if r.list {
			expected = "one number per line"
		}
		r.wrong(1, "", "an empty file", expected)
		return nil
	}
	t, err := sheet.Read(in, form, sheet.Finder{Name: r.namesNumbers, Value: phonecell.Is, Sheet: r.opts.Sheet, Outside: r.outside})
	if err != nil {
		return err
	}
	defer t.Close()
	defer r.noteMarkedRows(t)
	if t.Head == nil {
		return r.headless(t)
	}
	names := make([]string, len(t.Head))
	for i, name := range t.Head {
		if names[i] = strings.TrimSpace(name); names[i] == "" && r.isMapped(unnamed(i)) {
			names[i] = unnamed(i)
		}
	}
	columns, ok := r.head(t.Line, names, t.Sample)
	if !ok {
		return nil
	}
	r.callThem(columns, names)
	btn, number := -1, slices.Index(columns, fieldPublicNumber)
	if r.list && r.extra == nil {
		btn = slices.IndexFunc(names, func(name string) bool { return slices.Contains(billing, squashed(name)) && !r.isMapped(name) })
	}
	ignored := make([]*region, len(names))
	for i, name := range names {
		switch {
		case columns[i] != "" || i == btn || r.extra.fieldOf(name) != "" || r.ignoresSilently(name):
		case name == "":
			ignored[i] = r.region(unnamed(i)+" (no heading)", unnamed(i))
			ignored[i].mayEnd = i > number
		default:
			ignored[i] = r.region("column "+quoted(name), name)
			r.outside("the header row", t.Line, name)
		}
	}
	cells := make([]cell, 0, len(columns)+len(r.opts.Set))
	var wrong *sheet.Error
	for r.stop == nil {
		line, record, err := t.Next()
		if err != nil {
			if !errors.As(err, &wrong) || !wrong.Row {
				return ended(err)
			}
			r.wrong(line, "", wrong.Found, wrong.Expected)
			continue
		}
		cells = cells[:0]
		for i, value := range record {
			if columns[i] != "" {
				cells = append(cells, cell{columns[i], sheet.Unescape(value)})
			}
		}
		var own e164.Span
		if !onlyFormulas(record, columns) {
			own = r.add(line, r.withSet(cells))
		}
		for i, name := range names {
			r.extraCell(line, own, name, sheet.Unescape(record[i]))
		}
		for i, g := range ignored {
			if g != nil {
				r.ignore(g, line, record[i], own, r.isNational(cells))
			}
		}
		if btn >= 0 {
			r.billed(line, cell{t.Head[btn], record[btn]})
		}
	}
	return nil
}

// unnamed returns the name by which --map refers to a column without a heading.
func unnamed(index int) string { return fmt.Sprint("column ", index+1) }

// onlyFormulas reports whether a row is empty except for unsaved formulas in ignored
// columns, like the unused rows of a template.
func onlyFormulas(record, columns []string) bool {
	for i, value := range record {
		if value != "" && (value != sheet.Unsaved || columns[i] != "") {
			return false
		}
	}
	return true
}

// isNational reports whether the number of a row depends on --country.
func (r *rowReader) isNational(row []cell) bool {
	return r.plan.Code != 0 && !slices.ContainsFunc(row, func(c cell) bool {
		return c.name == partCountry || c.name == fieldPublicNumber && phonecell.IsGlobal(c.value)
	})
}

func (r *rowReader) noteMarkedRows(t *sheet.Table) {
	if t.Hidden > 0 {
		r.note("%s: warning: hidden rows were read like any other row (affected rows: %d)", r.file, t.Hidden)
	}
	if len(t.Struck) > 0 {
		r.note("%s:%d: warning: rows with strikethrough text were read like any other row (affected rows: %d)", r.file, t.Struck[0], len(t.Struck))
	}
}

// billed notes the number that an account is kept under: one for a list.
func (r *rowReader) billed(line int, c cell) {
	if strings.TrimSpace(c.value) == "" {
		return
	}
	span, _ := r.number(line, c, nil, func(column, found, expected string) { r.wrong(line, column, found, expected) })
	switch {
	case r.btn == 0:
		r.btn = span.First
	case span.First != 0 && span.First != r.btn:
		r.wrong(line, c.name, fmt.Sprintf("%s, but an earlier row has %s", span.First, r.btn), "one BTN per order; create a separate order for each account")
	}
}

// callThem remembers what the file calls our columns, for messages.
func (r *rowReader) callThem(columns, names []string) {
	for i, word := range columns {
		if word != "" && names[i] != word {
			if r.names == nil {
				r.names = map[string]string{}
			}
			r.names[word] = names[i]
		}
	}
}

// withSet adds what --set says of every row.
func (r *rowReader) withSet(cells []cell) []cell {
	if r.list {
		return cells
	}
	for _, c := range r.opts.Set {
		name, value, _ := strings.Cut(c, "=")
		cells = append(cells, cell{name, value})
	}
	return cells
}

// headless reads a list of numbers that no line names, below a title if it has one.
// Only a plus tells a second number of a line from anything else with many digits.
func (r *rowReader) headless(t *sheet.Table) error {
	_, given := r.set(fieldRoutingAuthority)
	left := false
	for above := true; r.stop == nil; {
		line, record, err := t.Next()
		switch {
		case err != nil && (r.list || given || !errors.Is(err, io.EOF)):
			return ended(err)
		case above && title(record) != "":
			r.note("%s: ignored: %s", r.file, quotedIfLong(title(record)))
			r.outside("the text above the table", line, title(record))
			continue
		case above && isHeading(record):
			r.unknownHeading(line, record, t.Sample)
			return nil
		case !r.list && !given:
			r.wrong(max(line, 1), "", "no column "+fieldPublicNumber, "a header row with at least public_number and routing_authority; for a plain list of numbers, add --set routing_authority=legacy")
			return nil
		}
		above = false
		for i, text := range record {
			switch {
			case i == t.Column:
			case phonecell.Is(text) && strings.HasPrefix(strings.TrimSpace(text), "+"):
			case phonecell.Is(text):
				r.wrong(line, "", quoted(text)+" next to a number, with no header row", "a header row such as public_number,account")
				return nil
			default:
				if !left && strings.TrimSpace(text) != "" {
					left = true
					r.note("%s:%d: a value was ignored because its column has no heading: %s", r.file, line, quoted(text))
				}
				r.outside("the text next to the numbers", line, text)
				continue
			}
			for _, one := range listed(text) {
				r.add(line, r.withSet([]cell{{fieldPublicNumber, one}}))
			}
		}
	}
	return nil
}

func quotedIfLong(text string) string {
	const long = 200
	if len(text) > long {
		return quoted(text)
	}
	return text
}

// isHeading reports whether a row has text, and no cell that is a phone number.
func isHeading(record []string) bool {
	return slices.ContainsFunc(record, isText) && !slices.ContainsFunc(record, func(c string) bool { return phonecell.Is(c) || c == sheet.Unsaved })
}

// unknownHeading refuses a table in which no heading names the number column. It
// suggests only columns that hold complete phone numbers.
func (r *rowReader) unknownHeading(line int, names []string, sample [][]string) {
	var advice []string
	found := ""
	for i, name := range names {
		if name = strings.TrimSpace(name); name == "" {
			continue
		}
		values := valuesOf(sample, i)
		if j := slices.IndexFunc(values, r.isCompleteNumber); j >= 0 && mayBeNumberColumn(name, phonecell.Digits(values[j])) {
			advice = append(advice, fmt.Sprintf("--map %q", name+"="+fieldPublicNumber))
			found += ", " + quoted(name)
		}
	}
	if len(advice) == 0 {
		r.wrong(line, "", "no column with complete phone numbers", "a column such as Phone Number, with one number or range in each row")
		return
	}
	r.wrong(line, "", "phone numbers under the unrecognized heading"+found[1:], "a heading such as Phone Number, or "+strings.Join(advice, " or "))
}

// isCompleteNumber reports whether a cell is a valid number, or could be with --country.
func (r *rowReader) isCompleteNumber(cell string) bool {
	if !phonecell.Is(cell) {
		return false
	}
	cell, _ = phonecell.CutExtension(cell)
	span, err := r.plan.ReadText(cell)
	if errors.Is(err, e164.ErrWhichCountry) {
		return len(phonecell.Digits(cell)) >= 8
	}
	return errors.Is(err, e164.ErrRounded) || err == nil && span.First.Dialable() == nil
}

// valuesOf returns one column of a sample.
func valuesOf(sample [][]string, column int) []string {
	values := make([]string, len(sample))
	for i, row := range sample {
		if column < len(row) {
			values[i] = row[column]
		}
	}
	return values
}

// ended is nil for the end of a file.
func ended(err error) error {
	if errors.Is(err, io.EOF) {
		return nil
	}
	return err
}

// isText tells words from numbers, also from 1-800-FLOWERS.
func isText(cell string) bool {
	return strings.IndexFunc(strings.TrimSpace(cell), unicode.IsLetter) == 0 && !phonecell.Is(cell)
}

// title is the text of a line that holds nothing else.
func title(record []string) (only string) {
	for _, text := range record {
		text = strings.TrimSpace(text)
		switch {
		case text == "":
		case only != "" || !isText(text):
			return ""
		default:
			only = text
		}
	}
	return only
}

// listed parts numbers that stand behind one another, with blanks or signs between them.
func listed(text string) []string {
	if strings.Count(text, "+") < 2 {
		return []string{text}
	}
	all := strings.FieldsFunc(text, func(r rune) bool { return unicode.IsSpace(r) || r == ';' || r == ',' })
	for _, one := range all {
		if _, err := e164.Parse(one); err != nil {
			return []string{text}
		}
	}
	return all
}

// Cells reads a table whose columns are not record fields, and calls each for every
// row. names are the headings, in which that of the number column is replaced by
// public_number; a plain list of numbers has only that column. Both slices are valid
// until each returns. An error of each is returned unchanged.
func (o *RowReader) Cells(in io.Reader, name string, each func(line int, names, cells []string) error) (notes []string, err error) {
	r := &rowReader{file: name, opts: o}
	located := func(err error) error {
		var wrong *sheet.Error
		if errors.As(err, &wrong) {
			return &RowError{File: name, Line: max(wrong.Line, 1), Found: wrong.Found, Expected: wrong.Expected}
		}
		return fmt.Errorf("%s: %w", name, err)
	}
	text, form, err := sheet.Open(in, o.Encoding)
	if err != nil {
		return nil, located(err)
	}
	if form == sheet.JSON {
		return nil, located(&sheet.Error{Found: "JSON", Expected: "a table, or JSON Lines in a file named .jsonl"})
	}
	t, err := sheet.Read(text, form, sheet.Finder{Name: r.namesNumbers, Value: phonecell.Is, Sheet: o.Sheet, Outside: r.outside})
	if err != nil {
		return nil, located(err)
	}
	defer t.Close()
	names := []string{fieldPublicNumber}
	if t.Head != nil {
		names = slices.Clone(t.Head)
	}
	if i := slices.IndexFunc(t.Head, r.namesNumbers); i >= 0 {
		names[i] = fieldPublicNumber
	}
	for {
		line, cells, err := t.Next()
		switch {
		case errors.Is(err, io.EOF):
			r.noteMarkedRows(t)
			r.reportIgnored()
			return r.notes, nil
		case err != nil:
			return nil, located(err)
		case len(cells) != len(names):
			return nil, located(&sheet.Error{Line: line, Found: "multiple columns, but none labeled as the phone number", Expected: "a header row that includes a number column"})
		case slices.Contains(cells, sheet.Unsaved):
			return nil, located(&sheet.Error{Line: line, Found: foundUnsaved, Expected: expectedSaved})
		}
		if err := each(line, names, cells); err != nil {
			return nil, err
		}
	}
}
