package sheet

import (
	"bufio"
	"bytes"
	"encoding/csv"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
)

// maxLine limits a line of text, in bytes. The numbers of the largest order fit on one.
const maxLine = 4 << 20

// layout returns the rows of a text. Lines up to head are read leniently, because a
// title may contain any quotes.
type layout func(in io.Reader, head int) rowSource

// text reads a table with the layout that fits the start of the text best.
func (f *Finder) text(in *bufio.Reader) (*Table, error) {
	start, err := in.Peek(sample)
	if err != nil && !errors.Is(err, io.EOF) && !errors.Is(err, bufio.ErrBufferFull) {
		return nil, err
	}
	if i := bytes.LastIndexByte(start, '\n'); err == nil && i > 0 {
		start = start[:i+1] // omit the partial row
	}
	var best layout
	var rows []row
	var at location
	try := func(l layout) {
		r, _ := firstRows(l(bytes.NewReader(start), len(start))) // Next reports errors
		if found := f.find(r); best == nil || found.score(r) > at.score(rows) {
			best, rows, at = l, r, found
		}
	}
	for _, l := range []layout{strictCSV(','), strictCSV(';'), looseCSV("\t"), looseCSV("|")} {
		try(l)
	}
	if at.head < 0 {
		if l := f.aligned(string(start)); l != nil {
			try(l)
		}
	}
	if at.evidence == nothing {
		try(spaced)
	}
	t := &Table{finder: f}
	t.start(rows, at)
	t.next = best(&lineLimit{r: in}, t.Line)
	for line := 0; line < t.Line; {
		if line, _, err = t.next(); err != nil {
			return nil, err
		}
	}
	return t, nil
}

// score ranks layouts: a heading beats values alone, and more columns beat fewer.
func (l location) score(rows []row) int {
	switch {
	case l.head >= 0:
		return 2*sample + l.width
	case l.evidence != nothing:
		return sample + l.width
	case len(rows) > 0:
		return len(rows[len(rows)-1].cells)
	}
	return 0
}

// strictCSV reads RFC 4180.
func strictCSV(comma rune) layout {
	return func(in io.Reader, head int) rowSource {
		c := csv.NewReader(in)
		c.Comma, c.FieldsPerRecord, c.ReuseRecord, c.TrimLeadingSpace = comma, -1, true, true
		line := 0
		return func() (int, []string, error) {
			c.LazyQuotes = line < head
			cells, err := c.Read()
			if err != nil {
				return 0, nil, unreadable(err)
			}
			line, _ = c.FieldPos(0)
			return line, cells, nil
		}
	}
}

// unreadable turns an error of syntax into one with its line.
func unreadable(err error) error {
	var syntax *csv.ParseError
	if !errors.As(err, &syntax) {
		return err
	}
	return &Error{Line: syntax.Line, Found: fmt.Sprintf("invalid CSV at byte %d (%v)", syntax.Column, syntax.Err), Expected: "RFC 4180 CSV; the rest of the file was not read"}
}

// looseCSV reads text whose writer may or may not quote cells. A quote is literal
// unless it encloses a whole cell. The LazyQuotes of encoding/csv would instead
// join all rows up to the next quote.
func looseCSV(separator string) layout {
	return func(in io.Reader, _ int) rowSource {
		l := &lines{in: bufio.NewReader(in)}
		var cells []string
		return func() (int, []string, error) {
			text, err := l.next()
			line := l.number
			cells = cells[:0]
			for more := err == nil; more; {
				cell, rest, quoted := l.quotedCell(text, separator)
				if quoted {
					text, more = strings.CutPrefix(rest, separator)
				} else {
					cell, text, more = strings.Cut(text, separator)
				}
				cells = append(cells, cell)
			}
			return line, cells, err
		}
	}
}

// lines reads lines with lookahead.
type lines struct {
	in     *bufio.Reader
	number int // of the line that next returned
	ahead  []string
	err    error
}

func (l *lines) peek(i int) (string, bool) {
	for len(l.ahead) <= i && l.err == nil {
		var text string
		if text, l.err = l.in.ReadString('\n'); l.err == nil || text != "" && errors.Is(l.err, io.EOF) {
			l.ahead = append(l.ahead, strings.TrimRight(text, "\r\n"))
		}
	}
	if i >= len(l.ahead) {
		return "", false
	}
	return l.ahead[i], true
}

func (l *lines) next() (string, error) {
	text, ok := l.peek(0)
	if !ok {
		return "", l.err
	}
	l.skip(1)
	return text, nil
}

func (l *lines) skip(n int) {
	l.ahead = slices.Delete(l.ahead, 0, n)
	l.number += n
}

// quotedCell reads the quoted cell at the start of text. A cell may continue on
// later lines only if it contains no separator, so it cannot swallow a row.
func (l *lines) quotedCell(text, separator string) (cell, rest string, ok bool) {
	const maxCellLines = 100
	body, ok := strings.CutPrefix(text, `"`)
	for used := 0; ok && used < maxCellLines; used++ {
		if end := closingQuote(body); end >= 0 {
			cell, rest = body[:end], body[end+1:]
			if rest != "" && !strings.HasPrefix(rest, separator) || used > 0 && strings.Contains(cell, separator) {
				break
			}
			l.skip(used)
			return strings.ReplaceAll(cell, `""`, `"`), rest, true
		}
		if strings.Contains(body, separator) {
			break
		}
		text, ok = l.peek(used)
		body += "\n" + text
	}
	return "", "", false
}

// closingQuote returns the index of the first quote that is not doubled, or -1.
func closingQuote(s string) int {
	for i := 0; i < len(s); i++ {
		if s[i] == '"' {
			if i++; i == len(s) || s[i] != '"' {
				return i - 1
			}
		}
	}
	return -1
}

// lineLimit fails as soon as a line exceeds maxLine.
type lineLimit struct {
	r            io.Reader
	line, length int
}

func (l *lineLimit) Read(b []byte) (int, error) {
	if l.length > maxLine {
		return 0, &Error{Line: l.line + 1, Found: fmt.Sprintf("a line of more than %d MiB", maxLine>>20), Expected: "one row per line"}
	}
	n, err := l.r.Read(b)
	if i := bytes.LastIndexByte(b[:n], '\n'); i >= 0 {
		l.line += bytes.Count(b[:n], []byte{'\n'})
		l.length = n - i - 1
	} else {
		l.length += n
	}
	return n, err
}
