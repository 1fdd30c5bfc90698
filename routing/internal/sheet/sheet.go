// Package sheet finds the table in a file and returns its rows with their line
// numbers. It reads delimited and space-aligned text in any encoding, Excel workbooks
// and HTML, also from inside an archive. Titles, empty rows and rules are skipped.
package sheet

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// Form is what a file is, by its first bytes.
type Form uint8

const (
	Text Form = iota
	JSON
	Workbook
	HTML
)

// Error says what cannot be read. Line is 0 where the file as a whole is meant.
type Error struct {
	Line            int
	Found, Expected string
	Row             bool // only this row is wrong, and Next goes on behind it
}

// unfit refuses a whole file.
func unfit(found, expected string) *Error { return &Error{Found: found, Expected: expected} }

func (e *Error) Error() string { return e.Found + "; expected " + e.Expected }

// Finder knows a table by what stands in it.
type Finder struct {
	Name  func(cell string) bool // this names the column that every table has
	Value func(cell string) bool // this may stand below that name
	Sheet string                 // of a workbook; "" for the only one with a table

	// Outside, if set, receives every cell that is not part of the table: titles,
	// other sheets, and cells to the right of the last column. place describes where.
	Outside func(place string, line int, cell string)
}

func (f *Finder) outside(place string, line int, cells []string) {
	for _, c := range cells {
		if c != "" && f.Outside != nil {
			f.Outside(place, line, c)
		}
	}
}

// Unsaved is the text of a workbook cell whose formula has no saved value. No
// valid cell or record contains it.
const Unsaved = "\x00formula"

// Table is the rows below the names of its columns.
type Table struct {
	Head   []string   // nil: no line names the columns
	Line   int        // of the head
	Column int        // without a head: the first column of values
	Sheet  string     // of a workbook
	Sample [][]string // the first rows below the head, which Next also returns

	Hidden int   // rows so far that the sheet does not show
	Struck []int // lines so far with struck-through text

	finder *Finder
	book   io.Closer
	next   rowSource
	peeked []row
	wide   bool // rows may be shorter or longer than the head
}

// Close removes the temporary files of a large workbook.
func (t *Table) Close() {
	if t.book != nil {
		_ = t.book.Close()
	}
}

// rowSource returns the next row of a file, or io.EOF.
type rowSource func() (line int, cells []string, err error)

type row struct {
	line  int
	cells []string
}

// sample is how many bytes, and look how many rows, are searched for a table.
const (
	sample = 64 << 10
	look   = 100
)

// Next is a row that says something, with as many cells as the head; they are
// valid until the next call. The end is io.EOF.
func (t *Table) Next() (line int, cells []string, err error) {
	for {
		if len(t.peeked) > 0 {
			line, cells, t.peeked = t.peeked[0].line, t.peeked[0].cells, t.peeked[1:]
		} else if line, cells, err = t.next(); err != nil {
			return line, nil, err
		}
		if empty(cells) || isDecoration(cells) || slices.Equal(cells, t.Head) {
			continue
		}
		if t.Head == nil {
			return line, cells, nil
		}
		if len(cells) > len(t.Head) && (t.wide || empty(cells[len(t.Head):])) {
			t.finder.outside("the area to the right of the table", line, cells[len(t.Head):])
			cells = cells[:len(t.Head)]
		}
		for t.wide && len(cells) < len(t.Head) {
			cells = append(cells, "")
		}
		if len(cells) != len(t.Head) {
			found := fmt.Sprintf("%d columns", len(cells))
			if len(cells) == 1 {
				found = "1 column"
			}
			return line, nil, &Error{Line: line, Found: found, Expected: fmt.Sprintf("%d, as in the header row", len(t.Head)), Row: true}
		}
		return line, cells, nil
	}
}

func empty(cells []string) bool {
	for _, c := range cells {
		if c != "" && strings.TrimSpace(c) != "" {
			return false
		}
	}
	return true
}

// rowCount matches the footer that SQL clients print below a result.
var rowCount = regexp.MustCompile(`^(\(\d+ rows?( affected)?\)|\d+ rows? (in set|selected)[ .(\d]*(sec\))?)$`)

// isDecoration reports whether a row is a horizontal rule, a code fence or a row count.
func isDecoration(cells []string) bool {
	rule := false
	for _, c := range cells {
		if len(c) > 1 && c[0] == '+' && c[1]-'0' <= 9 {
			return false // nearly always
		}
		if strings.TrimLeft(c, "-=+|:` ") != "" {
			return strings.Contains(c, " row") && empty(cells[1:]) && rowCount.MatchString(strings.TrimSpace(c))
		}
		rule = rule || strings.Contains(c, "--") || strings.Contains(c, "==") || c == "```"
	}
	return rule
}

// evidence ranks how certainly some rows are the table.
type evidence int

const (
	nothing evidence = iota
	headOnly
	valuesOnly
	headAndValues
)

// location is where a table starts among the first rows of a file.
type location struct {
	evidence evidence
	head     int // index of the heading row, or -1
	column   int // of the first value, if there is no heading row
	width    int // of the heading row, or of the row with the first value
}

// find locates the table: the last row that names the number column before a value
// appears in that column, or else the first value. A name in a data row is not a
// heading: TN is also a state.
func (f *Finder) find(rows []row) location {
	named, first := location{head: -1}, location{head: -1}
	var columns []int // that the heading row names
	for i, r := range rows {
		value := slices.IndexFunc(r.cells, f.Value)
		below := func(is func(string) bool) bool {
			return slices.ContainsFunc(columns, func(c int) bool { return c < len(r.cells) && is(r.cells[c]) })
		}
		numeric := slices.ContainsFunc(r.cells, isNumeric)
		switch {
		case below(f.Value):
			named.evidence = headAndValues
			return named
		case value < 0 && slices.ContainsFunc(r.cells, f.Name) && (!numeric || named.evidence == nothing):
			named, columns = location{head: i, width: len(r.cells)}, nil
			if !numeric {
				named.evidence = headOnly
			}
			for c, name := range r.cells {
				if f.Name(name) {
					columns = append(columns, c)
				}
			}
		case named.evidence == headOnly && below(isNumeric):
			named.evidence = headAndValues // parts of numbers, or invalid ones
		case value >= 0 && first.evidence == nothing:
			first = location{valuesOnly, -1, value, len(r.cells)}
		}
	}
	if named.evidence != nothing {
		return named
	}
	return first
}

func isNumeric(cell string) bool {
	cell = strings.TrimLeft(cell, " +(")
	return cell == Unsaved || cell != "" && cell[0] >= '0' && cell[0] <= '9'
}

// firstRows reads the rows in which a table is searched for.
func firstRows(next rowSource) (rows []row, err error) {
	for len(rows) < look {
		line, cells, err := next()
		if errors.Is(err, io.EOF) {
			break
		}
		if err != nil {
			return rows, err
		}
		if !empty(cells) {
			rows = append(rows, row{line, slices.Clone(cells)})
		}
	}
	return rows, nil
}

// start sets the heading and the sample of a table from its first rows.
func (t *Table) start(rows []row, at location) {
	t.Column = at.column
	if at.head >= 0 {
		t.Head, t.Line = rows[at.head].cells, rows[at.head].line
		for _, r := range rows[:at.head] {
			t.finder.outside("the text above the table", r.line, r.cells)
		}
	}
	for _, r := range rows[at.head+1:] {
		if !isDecoration(r.cells) {
			t.Sample = append(t.Sample, r.cells)
		}
		for t.wide && t.Head != nil && len(t.Head) < len(r.cells) {
			t.Head = append(t.Head, "")
		}
	}
}

// Read finds the table of a file. The error is an *Error, or one of reading. A file
// without a table is all rows, with no head.
func Read(in *bufio.Reader, form Form, f Finder) (*Table, error) {
	switch form {
	case Workbook:
		return f.workbook(in)
	case HTML:
		return f.html(in)
	}
	return f.text(in)
}

// choose returns the one sheet that holds the table, and passes the cells of the
// others to Outside.
func (f *Finder) choose(sheets []*Table) (*Table, error) {
	if f.Sheet != "" {
		var names []string
		for _, t := range sheets {
			names = append(names, t.Sheet)
		}
		sheets = slices.DeleteFunc(sheets, func(t *Table) bool { return !strings.EqualFold(t.Sheet, f.Sheet) })
		if len(sheets) == 0 {
			return nil, unfit("no sheet "+strconv.Quote(f.Sheet), "one of "+strings.Join(names, ", "))
		}
	}
	var best *Table
	var at location
	var ties []string
	for _, t := range sheets {
		var err error
		if t.peeked, err = firstRows(t.next); err != nil {
			return nil, unreadableSheet(t.Sheet, err)
		}
		switch l := f.find(t.peeked); {
		case best == nil || l.evidence > at.evidence:
			best, at, ties = t, l, []string{strconv.Quote(t.Sheet)}
		case l.evidence == at.evidence && l.evidence >= valuesOnly:
			ties = append(ties, strconv.Quote(t.Sheet))
		}
	}
	switch {
	case best == nil:
		return nil, unfit("a workbook without sheets", saveAs)
	case len(ties) > 1:
		return nil, unfit("numbers in the sheets "+strings.Join(ties, " and "), "one sheet; select it with --sheet NAME")
	}
	for _, t := range sheets {
		for place := "sheet " + strconv.Quote(t.Sheet); t != best; {
			line, cells, err := t.Next()
			if errors.Is(err, io.EOF) {
				break
			}
			if err != nil {
				return nil, unreadableSheet(t.Sheet, err)
			}
			f.outside(place, line, cells)
		}
	}
	best.start(best.peeked, at)
	best.peeked = best.peeked[at.head+1:]
	return best, nil
}

func unreadableSheet(name string, err error) *Error {
	return unfit("sheet "+strconv.Quote(name)+", which cannot be read ("+err.Error()+")", saveAgain)
}
