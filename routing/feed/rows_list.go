package feed

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/speakops/sipedge/routing/e164"
	"github.com/speakops/sipedge/routing/internal/sheet"
)

// ListRow is a number or range with the other cells of its row.
type ListRow struct {
	e164.Span
	Line  int
	Cells map[string]string // by field; empty cells are omitted
}

// List is like Numbers, with the same checks, but returns rows in file order and also reads the
// columns for which fieldOf returns a name. fieldOf receives headings in lower case, with letters
// and digits only. Columns of o take precedence.
func (o *RowReader) List(in io.Reader, name string, fieldOf func(heading string) string) (rows []ListRow, notes []string, err error) {
	extra := &extraColumns{cells: map[e164.Number]map[string]string{}}
	r := &rowReader{file: name, opts: o, list: true, extra: extra}
	extra.field = func(heading string) string {
		if r.isMapped(heading) {
			return ""
		}
		return fieldOf(squashed(heading))
	}
	if _, err := r.read(in); err != nil {
		return nil, r.notes, err
	}
	for _, e := range r.entries {
		rows = append(rows, ListRow{e.Span, e.line, extra.cells[e.First]})
	}
	slices.SortStableFunc(rows, func(a, b ListRow) int { return cmp.Compare(a.Line, b.Line) })
	return rows, r.notes, nil
}

// Heading returns a column heading in the form in which List passes it to fieldOf.
func Heading(name string) string { return squashed(name) }

// extraColumns collects the columns that the caller of List asked for.
type extraColumns struct {
	field func(heading string) string
	cells map[e164.Number]map[string]string // by the first number of the row
}

// fieldOf returns the field that a column holds, or "". x may be nil.
func (x *extraColumns) fieldOf(heading string) string {
	if x == nil {
		return ""
	}
	return x.field(heading)
}

// extraHeading adds a heading to seen, and reports a second one for the same field.
func (r *rowReader) extraHeading(line int, name string, seen map[string]string) {
	field := r.extra.fieldOf(name)
	if before, twice := seen[field]; twice {
		r.wrong(line, "", fmt.Sprintf("columns %q and %q, which both mean %s", before, name, field), fmt.Sprintf("only one of them; to ignore one, add --map %q", name+"="))
	}
	seen[field] = name
}

// extraCell stores a cell of the row that has the numbers own, if the caller asked for its column.
func (r *rowReader) extraCell(line int, own e164.Span, heading, value string) {
	field := r.extra.fieldOf(heading)
	switch {
	case field == "" || own.First == 0:
		return
	case value == sheet.Unsaved:
		r.wrong(line, heading, foundUnsaved, expectedSaved)
		return
	case !utf8.ValidString(value):
		r.wrong(line, heading, quoted(value)+", which is not UTF-8", western(value))
		return
	}
	r.garbled(line, cell{heading, value})
	if value = strings.TrimSpace(plainSpaces(value)); value == "" {
		return
	}
	cells := r.extra.cells[own.First]
	if cells == nil {
		cells = map[string]string{}
		r.extra.cells[own.First] = cells
	}
	if before := cells[field]; before != "" && before != value {
		r.wrong(line, heading, quoted(value)+" after "+quoted(before), "one value per number")
	}
	cells[field] = value
}
