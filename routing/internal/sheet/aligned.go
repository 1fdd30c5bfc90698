package sheet

import (
	"bufio"
	"io"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"
)

var (
	spacedCell = regexp.MustCompile(`\S+( \S+)*`)
	dashes     = regexp.MustCompile(`[-=]+`)
)

// spaced reads cells that are separated by two or more spaces.
func spaced(in io.Reader, _ int) rowSource {
	l := &lines{in: bufio.NewReader(in)}
	return func() (int, []string, error) {
		text, err := l.next()
		return l.number, spacedCell.FindAllString(text, -1), err
	}
}

// aligned returns the layout of a table that a command-line tool has aligned with
// spaces, or nil. Columns start where the headings do, or the dashes below them.
func (f *Finder) aligned(text string) layout {
	all := strings.SplitN(text, "\n", look)
	for i, head := range all[:len(all)-1] {
		c := columns{starts: startsOf(spacedCell, head), gap: 2}
		if below := all[i+1]; strings.Trim(below, "-= \r") == "" && len(startsOf(dashes, below)) > 1 {
			c = columns{starts: startsOf(dashes, below), gap: 1}
		}
		if len(c.starts) < 2 {
			continue
		}
		if names, ok := c.split(head); ok && slices.ContainsFunc(names, f.Name) && !slices.ContainsFunc(names, f.Value) {
			c.head = i + 1
			return c.rows
		}
	}
	return nil
}

// startsOf returns the positions of the matches in a line, in runes.
func startsOf(pattern *regexp.Regexp, line string) (starts []int) {
	for _, match := range pattern.FindAllStringIndex(line, look) {
		starts = append(starts, utf8.RuneCountInString(line[:match[0]]))
	}
	return starts
}

// columns describes an aligned table.
type columns struct {
	starts []int
	gap    int // minimum number of spaces between cells
	head   int // line of the headings
}

func (c columns) rows(in io.Reader, _ int) rowSource {
	l := &lines{in: bufio.NewReader(in)}
	return func() (int, []string, error) {
		text, err := l.next()
		if whole := []string{text}; err != nil || l.number < c.head || isDecoration(whole) {
			return l.number, whole, err
		}
		cells, ok := c.split(text)
		if !ok {
			return l.number, nil, &Error{Line: l.number, Found: "a row that is not aligned with the headings", Expected: "space-aligned columns, CSV or tab-separated text", Row: true}
		}
		return l.number, cells, nil
	}
}

// split cuts a line at the column starts. If that would cut through a cell, as with
// right-aligned or overlong values, it cuts at the gaps, provided that they yield
// exactly one cell per column.
func (c columns) split(text string) ([]string, bool) {
	line, cells := []rune(strings.TrimRight(text, " \r")), make([]string, len(c.starts))
	for i := len(c.starts) - 1; i > 0; i-- {
		at := c.starts[i]
		if at >= len(line) {
			continue
		}
		if around := string(line[max(at-c.gap, 0):min(at+c.gap, len(line))]); !strings.Contains(around, "  "[:c.gap]) {
			cells = spacedCell.FindAllString(text, -1)
			return cells, len(cells) == len(c.starts)
		}
		cells[i], line = strings.TrimSpace(string(line[at:])), []rune(strings.TrimRight(string(line[:at]), " "))
	}
	cells[0] = strings.TrimSpace(string(line))
	return cells, true
}
