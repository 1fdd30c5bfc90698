package feed

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/routing/e164"
	"github.com/speakops/sipedge/routing/internal/sheet"
)

// Row is one number as a file gives it: the fields that were given, and no
// others. What a file leaves out stays as it is in the store.
type Row struct {
	Line   int // of the file, from 1
	Number routing.PublicNumber
	Expect Expect // from the column revision: write only over that one; Any without
	fields packed // as stored
}

// RowError is one mistake in a file of numbers.
type RowError struct {
	File            string
	Line            int    // from 1
	Column          string // word of the vocabulary; "" when the row as a whole is wrong
	Found, Expected string // for people; what was found is escaped and cut short

	called string // the column, in the file
}

func (e *RowError) Error() string {
	if e.Column == "" {
		return fmt.Sprintf("%s:%d: found %s, expected %s", e.File, e.Line, e.Found, e.Expected)
	}
	column := e.Column
	if e.called != "" {
		column = fmt.Sprintf("%q", e.called)
	}
	return fmt.Sprintf("%s:%d: %s: found %s, expected %s", e.File, e.Line, column, e.Found, e.Expected)
}

// RowErrors is every mistake of a file, in order, at most MaxRowErrors of them.
type RowErrors struct {
	All  []*RowError
	More int // mistakes beyond those
}

func (e *RowErrors) Error() string {
	shown := e.All[:min(len(e.All), maxShown)]
	lines := make([]string, 0, len(shown)+1)
	for _, r := range shown {
		lines = append(lines, r.Error())
	}
	if more := len(e.All) - len(shown) + e.More; more > 0 {
		lines = append(lines, fmt.Sprintf("and %d more", more))
	}
	return strings.Join(lines, "\n")
}

// MaxRowErrors bounds the mistakes of one file that are kept, and maxShown those
// that RowErrors.Error tells.
const (
	MaxRowErrors = 10_000
	maxShown     = 100
)

// ReadRows reads a whole file of numbers: a table whose head line names the columns
// (CSV with any separator, or an Excel workbook), or JSON. Columns are words of the
// vocabulary in any order, or the usual names of those that only describe a number;
// public_number and routing_authority are mandatory. A column revision holds the
// revision that was read: a record that has changed since is refused, not
// overwritten. An empty cell clears the field, except that an empty porting_state or
// override_from leaves it as it is.
//
// A mistake is a *RowErrors with all of them, and no rows. Other errors are of
// reading.
func ReadRows(r io.Reader, name string) ([]Row, error) {
	file, err := new(RowReader).Read(r, name)
	return file.Rows, err
}

// RowReader says what a file of numbers does not say itself. The zero RowReader is
// that of ReadRows.
type RowReader struct {
	Country  string            // of numbers without a country code, by its two letters
	Columns  map[string]string // what the file calls a column, and its word here; "" leaves it out
	Set      []string          // columns that the file does not have, for every row: routing_authority=legacy
	Encoding string            // of a text that does not mark it and is not UTF-8, such as windows-1252
	Sheet    string            // of a workbook that has several
	Now      time.Time         // overrides that began before are written as running ones; zero: as the file has them

	MaxNumbers int // refuses a file with more numbers before its ranges are expanded; 0 means no limit
}

// RowFile is what was read.
type RowFile struct {
	Rows  []Row
	Notes []string // what was understood that is not as the file has it, and what looks like a mistake

	// A number that is missing from Rows may still be meant. Notes has the details.
	Overlooked []e164.Span // phone numbers in cells that were not read
	Partial    bool        // the file lacks pages, or may have ranges that were read as single numbers
}

// Read reads a file as ReadRows does. The notes are there beside an error too.
func (o *RowReader) Read(in io.Reader, name string) (RowFile, error) {
	r, err := o.read(in, name, false)
	if err != nil {
		return RowFile{Notes: r.notes}, err
	}
	file := RowFile{Rows: r.rows, Notes: r.notes, Partial: r.partial}
	for _, o := range r.overlooked {
		file.Overlooked = append(file.Overlooked, o.Span)
	}
	return file, nil
}

// Numbers reads a list of numbers, alone or in a table whose other columns are left
// out. btn is the billing number that such a table names; 0 when there is none, or
// several.
func (o *RowReader) Numbers(in io.Reader, name string) (all []routing.PublicNumber, btn routing.PublicNumber, notes []string, err error) {
	r, err := o.read(in, name, true)
	for i := range r.rows {
		all = append(all, r.rows[i].Number)
	}
	return all, r.btn, r.notes, err
}

func (o *RowReader) read(in io.Reader, name string, list bool) (*rowReader, error) {
	return (&rowReader{file: name, opts: o, list: list}).read(in)
}

func (r *rowReader) read(in io.Reader) (*rowReader, error) {
	o, name := r.opts, r.file
	var err error
	if r.plan, err = o.check(); err != nil {
		return r, err
	}
	text, form, err := sheet.Open(in, o.Encoding)
	switch {
	case err != nil:
	case jsonLines(name), form == sheet.JSON:
		err = r.readJSON(text)
	default:
		err = r.readTable(text, form)
	}
	if r.stop != nil {
		err = r.stop
	}
	var wrong *sheet.Error
	if errors.As(err, &wrong) {
		r.wrong(max(wrong.Line, 1), "", wrong.Found, wrong.Expected)
	} else if err != nil {
		return r, fmt.Errorf("%s: %w", name, err)
	}
	r.checkDuplicates()
	r.reportIgnored()
	if r.added == 0 && len(r.errs.All) == 0 && len(r.overlooked) > 0 {
		r.wrong(r.overlooked[0].line, "", "only phone numbers that are embedded in other text", "CSV or tab-separated text with each number in its own cell, or one number per line")
	}
	if len(r.errs.All) == 0 {
		r.expand()
	}
	r.looksForeign()
	if r.spoilt > 1 {
		r.note("%s: warning: %d more values have the same encoding problem", name, r.spoilt-1)
	}
	if len(r.over) > 0 {
		r.note("%s:%d: ignoring an expired override (affected rows: %d)", name, r.over[0], len(r.over))
	}
	if len(r.errs.All) > 0 {
		r.rows = nil
		slices.SortStableFunc(r.errs.All, func(a, b *RowError) int { return a.Line - b.Line })
		return r, &r.errs
	}
	return r, nil
}

type rowReader struct {
	file  string
	opts  *RowReader
	plan  e164.Plan
	near  e164.Plan // cache of planNear
	list  bool      // only numbers are asked for
	exact bool      // numbers name stored records and are never corrected

	extra *extraColumns // nil unless List was called

	meanings map[string]meaning // cache of columnOf
	names    map[string]string  // what the file calls our columns, where that differs

	rows       []Row // one for each range until expand
	entries    []entry
	added      int // rows, valid or not
	total      int // numbers
	fromRanges int
	latest     e164.Number
	btn        routing.PublicNumber

	regions      map[string]*region
	ignoredKeys  map[string]*region
	outsideCells []outsideCell
	overlooked   []overlooked
	pages        pages
	partial      bool

	stop     *sheet.Error // ends the read
	errs     RowErrors
	notes    []string
	warnings []warning
	over     []int    // lines whose override has ended
	spoilt   int      // texts in the wrong encoding
	bare     int      // numbers without a plus that were read with their country code in front
	out      []string // keys of JSON that were left out
}

// nameOf returns what the file calls a column.
func (r *rowReader) nameOf(word string) string { return cmp.Or(r.names[word], word) }

func (r *rowReader) note(format string, args ...any) {
	r.notes = append(r.notes, fmt.Sprintf(format, args...))
}

func (r *rowReader) wrong(line int, column, found, expected string) {
	if len(r.errs.All) == MaxRowErrors {
		r.errs.More++
		return
	}
	r.errs.All = append(r.errs.All, &RowError{File: r.file, Line: line, Column: column, Found: found, Expected: expected, called: r.names[column]})
}

// cell is one named value of a row.
type cell struct{ name, value string }

// column says whether a file may have a column of that name.
func column(name string) bool {
	return name == fieldPublicNumber || name == fieldRevision || named[name] != nil
}

func columns() string {
	all := []string{fieldPublicNumber}
	for i := range vocabulary {
		all = append(all, vocabulary[i].name)
	}
	return strings.Join(append(all, fieldRevision), ", ")
}

// add checks a row, keeps it, and returns its number or range. All errors of the row
// are reported.
func (r *rowReader) add(line int, cells []cell) e164.Span {
	if r.stop != nil {
		return e164.Span{}
	}
	r.added++
	if i := slices.IndexFunc(cells, func(c cell) bool { return c.value == sheet.Unsaved }); i >= 0 {
		r.wrong(line, cells[i].name, foundUnsaved, expectedSaved)
		return e164.Span{}
	}
	row, set := Row{Line: line}, make([]string, 0, 2*len(cells))
	var n routing.Number
	var span e164.Span
	wrong, extension := false, false
	fail := func(column, found, expected string) {
		wrong = true
		r.wrong(line, column, found, expected)
	}
	for _, c := range cells {
		switch c.name {
		case fieldPublicNumber:
			span, extension = r.number(line, c, cells, fail)
			n.PublicNumber = span.First
			continue
		case fieldRevision:
			row.Expect = c.revision(fail)
			continue
		case fieldLRN, fieldLegacyDestination, fieldSpeakOpsDestination:
			if isPhoneNumber(c.name, c.value) {
				c.value = strictly(r.plan, c.value)
			}
		case fieldNumberType:
			var known bool
			if c.value, known = r.numberType(line, c.value); !known {
				continue
			}
		}
		f := named[c.name]
		if f == nil {
			continue // a part of the number
		}
		if !utf8.ValidString(c.value) {
			fail(c.name, quoted(c.value)+", which is not UTF-8", western(c.value))
			continue
		}
		r.garbled(line, c)
		c.value = plainSpaces(c.value)
		value, skip, err := c.stored(f)
		if err == nil {
			err = f.read(&n, value)
		}
		if err != nil {
			expected := expectedOf(f, err)
			if c.name == fieldNumberType && !r.exact {
				expected += `; to ignore the column, add --map "number_type="`
			}
			fail(c.name, foundOf(c.value, err), expected)
			continue
		}
		if !skip {
			set = append(set, c.name, value)
		}
	}
	has := func(name string) bool {
		return slices.ContainsFunc(cells, func(c cell) bool { return c.name == name })
	}
	if !has(fieldPublicNumber) {
		fail(fieldPublicNumber, "nothing", wantNumber)
	}
	if !has(fieldRoutingAuthority) && !r.list {
		fail(fieldRoutingAuthority, "nothing", named[fieldRoutingAuthority].want)
	}
	if !has(fieldOverride) && slices.ContainsFunc(cells, func(c cell) bool { return strings.HasPrefix(c.name, fieldOverride+"_") }) {
		fail(fieldOverride, "no value in a row with other override columns", named[fieldOverride].want)
	}
	if !wrong {
		contradictions(&n, fail)
	}
	if span.First == 0 {
		return span
	}
	e := entry{span, line, -1, extension}
	if !wrong {
		row.Number, row.fields = span.First, pack(r.running(line, &n.Override, set))
		e.row, r.rows = int32(len(r.rows)), append(r.rows, row)
	}
	r.entries, r.latest = append(r.entries, e), span.First
	r.count(line, span)
	return span
}

// strictly is a number in E.164; what is none stays, to be refused with its reason.
func strictly(plan e164.Plan, text string) string {
	if span, err := plan.ReadText(text); err == nil && span.First == span.Last {
		return span.First.String()
	}
	return text
}

// stored is a cell as the store keeps it; skip says that it asks for nothing.
func (c cell) stored(f *field) (value string, skip bool, err error) {
	if value, err = f.tidy(c.value); err != nil {
		return "", false, err
	}
	switch c.name {
	case fieldRoutingAuthority:
		if value == "" {
			return "", false, errMissing
		}
	case fieldPortingState:
		skip = value == ""
	case fieldOverride:
		if value == routing.OverrideNone.String() {
			value = ""
		}
	case fieldOverrideFrom, fieldOverrideUntil:
		if value == "" {
			return "", c.name == fieldOverrideFrom, nil
		}
		at, err := order.ParseInstant(value, time.LoadLocation)
		if err != nil {
			return "", false, err
		}
		if at.UnixMicro() <= 0 {
			return "", false, errNoInstant
		}
		var n routing.Number
		n.Override.Until = at
		value = named[fieldOverrideUntil].show(&n)
	}
	return value, skip, nil
}

// change is what the script is asked to do for a row.
func (row *Row) change(verb, operation string) *change {
	c := &change{verb: verb, number: row.Number, operation: operation, expect: row.Expect, set: row.fields.set()}
	c.state = c.value(fieldPortingState)
	if c.state == "" {
		// A number we have never heard of: on the legacy side a port begins, on
		// ours it is over.
		state := routing.Draft
		if c.value(fieldRoutingAuthority) == routing.SpeakOps.String() {
			state = routing.Settled
		}
		c.defaults = []string{fieldPortingState, state.String()}
	}
	return c
}
