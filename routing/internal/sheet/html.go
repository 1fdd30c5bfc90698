package sheet

import (
	"errors"
	"fmt"
	"io"
	"strconv"
	"strings"

	"golang.org/x/net/html"
)

// Limits of an HTML document, which is held in memory.
const (
	maxHTMLCells   = 20_000_000
	maxHTMLColumns = 1000
)

// html reads the tables of an HTML document, which portals often name .xls. Each
// table is a sheet, named "table 1" and so on, whose lines are its row numbers.
func (f *Finder) html(in io.Reader) (*Table, error) {
	d := &htmlDocument{finder: f}
	z := html.NewTokenizer(in)
	z.SetMaxBuf(maxLine)
	for previous := ""; z.Next() != html.ErrorToken; {
		switch token := z.Token(); token.Type {
		case html.TextToken:
			if previous != "style" && previous != "script" {
				d.text(token.Data)
			}
		case html.StartTagToken, html.SelfClosingTagToken:
			previous = token.Data
			d.startTag(token)
		case html.EndTagToken:
			previous = ""
			d.endTag(token.Data)
		}
		if d.cells > maxHTMLCells {
			return nil, unfit(fmt.Sprintf("HTML with more than %d cells", maxHTMLCells), saveAs)
		}
	}
	switch {
	case !errors.Is(z.Err(), io.EOF):
		return nil, z.Err()
	case len(d.open) > 0:
		return nil, unfit("a truncated HTML table", "the complete file; download it again")
	case !d.found:
		return nil, unfit("a web page or XML without an HTML table of numbers", saveAs+"; if your portal session expired, you may have downloaded the login page instead")
	}
	return f.choose(d.tables)
}

type htmlDocument struct {
	finder *Finder
	tables []*Table
	open   []*htmlTable // the innermost is last
	cells  int
	found  bool // some cell is a number or the heading of numbers
}

// htmlTable collects the rows of one table element.
type htmlTable struct {
	*Table
	rows    []row
	spans   map[int]merge // cells from earlier rows, by column
	inCell  bool
	text    strings.Builder
	rowspan int
	colspan int
	struck  bool
}

func (d *htmlDocument) text(text string) {
	if n := len(d.open); n > 0 && d.open[n-1].inCell {
		d.open[n-1].text.WriteString(text)
	} else if text = strings.TrimSpace(text); text != "" {
		d.finder.outside("the text around the table", 1, []string{text})
	}
}

func (d *htmlDocument) startTag(tag html.Token) {
	if tag.Data == "table" {
		t := &htmlTable{Table: &Table{Sheet: fmt.Sprint("table ", len(d.tables)+1), finder: d.finder, wide: true}, spans: map[int]merge{}}
		t.next = t.nextRow
		d.tables, d.open = append(d.tables, t.Table), append(d.open, t)
	}
	if len(d.open) == 0 {
		return
	}
	t := d.open[len(d.open)-1]
	switch tag.Data {
	case "tr":
		d.endRow(t)
		t.rows = append(t.rows, row{line: len(t.rows) + 1})
	case "td", "th":
		d.endCell(t)
		if len(t.rows) == 0 {
			t.rows = append(t.rows, row{line: 1})
		}
		t.inCell, t.rowspan, t.colspan = true, 1, 1
	case "br", "p", "div", "li":
		d.text(" ")
	case "s", "del", "strike":
		t.struck = true
	}
	for _, a := range tag.Attr {
		switch a.Key {
		case "rowspan":
			t.rowspan, _ = strconv.Atoi(a.Val)
		case "colspan":
			t.colspan, _ = strconv.Atoi(a.Val)
		case "style":
			t.struck = t.struck || strings.Contains(a.Val, "line-through")
		}
	}
}

func (d *htmlDocument) endTag(name string) {
	if len(d.open) == 0 {
		return
	}
	switch t := d.open[len(d.open)-1]; name {
	case "td", "th":
		d.endCell(t)
	case "table":
		d.endRow(t)
		d.open = d.open[:len(d.open)-1]
	}
}

func (d *htmlDocument) endCell(t *htmlTable) {
	if !t.inCell {
		return
	}
	r := d.continueSpans(t)
	text := strings.Join(strings.Fields(t.text.String()), " ")
	d.found = d.found || d.finder.Name(text) || d.finder.Value(text)
	for range min(max(t.colspan, 1), maxHTMLColumns) {
		if t.rowspan > 1 {
			t.spans[len(r.cells)] = merge{bottom: r.line + t.rowspan - 1, text: text}
		}
		r.cells, text = append(r.cells, text), ""
		d.cells++
	}
	t.inCell = false
	t.text.Reset()
}

// continueSpans appends the cells that extend from earlier rows to the current row.
func (d *htmlDocument) continueSpans(t *htmlTable) *row {
	r := &t.rows[len(t.rows)-1]
	for t.spans[len(r.cells)].bottom >= r.line {
		r.cells = append(r.cells, t.spans[len(r.cells)].text)
		d.cells++
	}
	return r
}

func (d *htmlDocument) endRow(t *htmlTable) {
	if d.endCell(t); len(t.rows) > 0 {
		if r := d.continueSpans(t); t.struck {
			t.Struck, t.struck = append(t.Struck, r.line), false
		}
	}
}

func (t *htmlTable) nextRow() (int, []string, error) {
	if len(t.rows) == 0 {
		return 0, nil, io.EOF
	}
	r := t.rows[0]
	t.rows = t.rows[1:]
	return r.line, r.cells, nil
}
