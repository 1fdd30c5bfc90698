package sheet

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"

	"github.com/xuri/excelize/v2"
)

// Bounds of a workbook, unpacked: one that is small on disk may be anything inside.
const (
	maxUnpacked = 2 << 30
	maxInMemory = 64 << 20 // of one sheet; a larger one goes through a temporary file
)

const saveAgain = "a valid workbook; save it again, or save the sheet as \"CSV UTF-8\""

func unreadableWorkbook(err error) *Error {
	return unfit("a workbook that cannot be read ("+err.Error()+")", saveAgain)
}

// workbook returns the one sheet that has a table.
func (f *Finder) workbook(in io.Reader) (t *Table, err error) {
	data, err := io.ReadAll(in)
	if err != nil {
		return nil, err
	}
	book, err := excelize.OpenReader(bytes.NewReader(data), excelize.Options{UnzipSizeLimit: maxUnpacked, UnzipXMLSizeLimit: maxInMemory,
		ShortDatePattern: "yyyy-mm-dd"})
	if err != nil {
		return nil, unreadableWorkbook(err)
	}
	defer func() {
		if err != nil {
			_ = book.Close()
		}
	}()
	parts, err := openParts(data)
	if err != nil {
		return nil, unreadableWorkbook(err)
	}
	var sheets []*Table
	for _, name := range book.GetSheetList() {
		t := &Table{Sheet: name, finder: f, book: book, wide: true}
		w := &worksheet{table: t, book: book, parts: parts, styles: map[int]style{}}
		t.next = w.next
		sheets = append(sheets, t)
	}
	if t, err = f.choose(sheets); err != nil {
		return nil, err
	}
	next := t.next
	t.next = func() (int, []string, error) {
		line, cells, err := next()
		if err != nil && !errors.Is(err, io.EOF) {
			err = unreadableSheet(t.Sheet, err)
		}
		return line, cells, err
	}
	return t, nil
}

// worksheet streams one sheet twice in step: through excelize for the displayed
// text, and as XML for the stored values, formulas and styles.
type worksheet struct {
	table  *Table
	book   *excelize.File
	parts  *parts
	styles map[int]style

	shown  *excelize.Rows
	stored *storedRows
	line   int // of shown
	merges merges
	done   bool
}

// style is the part of a cell style that affects the meaning of a cell.
type style struct {
	struck bool
	format string // custom number format
}

func (w *worksheet) style(id int) style {
	s, ok := w.styles[id]
	if !ok {
		if full, err := w.book.GetStyle(id); err == nil {
			s.struck = full.Font != nil && full.Font.Strike
			if full.CustomNumFmt != nil {
				s.format = *full.CustomNumFmt
			}
		}
		w.styles[id] = s
	}
	return s
}

func (w *worksheet) open() (err error) {
	if w.shown, err = w.book.Rows(w.table.Sheet); err != nil {
		return err
	}
	if w.merges.pending, err = w.parts.merges(w.table.Sheet); err != nil {
		return err
	}
	w.stored, err = w.parts.rows(w.table.Sheet)
	return err
}

func (w *worksheet) next() (line int, cells []string, err error) {
	if w.done {
		return w.line, nil, io.EOF
	}
	if w.shown == nil {
		if err := w.open(); err != nil {
			return 0, nil, err
		}
	}
	stored, err := w.stored.next()
	if err != nil {
		w.done = true
		return w.line, nil, err
	}
	if stored.line <= w.line {
		return w.line, nil, fmt.Errorf("row %d follows row %d", stored.line, w.line)
	}
	for ; w.line < stored.line; w.line++ {
		if !w.shown.Next() {
			return w.line, nil, cmp.Or(w.shown.Error(), io.ErrUnexpectedEOF)
		}
		if cells, err = w.shown.Columns(); err != nil {
			return w.line, nil, err
		}
	}
	struck := false
	for _, c := range stored.cells {
		if c.column >= len(cells) {
			continue
		}
		s, text := w.style(c.style), &cells[c.column]
		switch digits, formatted := formatDigits(s.format, c.value); {
		case c.unsaved:
			*text = Unsaved
		case c.numeric && formatted:
			*text = digits
		case c.numeric:
			*text = meant(*text, c.value)
		}
		struck = struck || *text != "" && (s.struck || c.struck)
	}
	if struck {
		w.table.Struck = append(w.table.Struck, w.line)
	}
	if stored.hidden && !empty(cells) {
		w.table.Hidden++
	}
	return w.line, w.merges.fill(w.line, cells), nil
}

// merge is a cell that spans several rows.
type merge struct {
	top, bottom, column int
	text                string
}

// merges repeats merged cells in all their rows.
type merges struct {
	pending []merge // sorted by top
	active  []merge
}

// fill must be called with ascending lines. An empty row stays empty.
func (m *merges) fill(line int, cells []string) []string {
	m.active = slices.DeleteFunc(m.active, func(a merge) bool { return a.bottom < line })
	if !empty(cells) {
		for _, a := range m.active {
			for len(cells) <= a.column {
				cells = append(cells, "")
			}
			cells[a.column] = a.text
		}
	}
	for ; len(m.pending) > 0 && m.pending[0].top <= line; m.pending = m.pending[1:] {
		if p := m.pending[0]; p.top == line && p.column < len(cells) {
			p.text = cells[p.column]
			m.active = append(m.active, p)
		}
	}
	return cells
}

// meant is what the author of a cell sees, or the number behind it where the sheet
// shows that as 1.20256E+10, as ######## or with signs between its digits.
func meant(shown, value string) string {
	f, err := strconv.ParseFloat(value, 64)
	if err != nil || f < 1e6 || f >= 1e15 || f != float64(int64(f)) || shown == value && !strings.ContainsAny(value, "eE") {
		return shown
	}
	whole := strconv.FormatInt(int64(f), 10)
	digits := strings.Map(func(r rune) rune {
		if r < '0' || r > '9' {
			return -1
		}
		return r
	}, shown)
	switch {
	case digits == whole && strings.HasPrefix(shown, "+"):
		return "+" + whole
	case digits == whole, strings.Trim(shown, "#") == "", strings.ContainsAny(shown, "eE"):
		return whole
	}
	return shown
}
