package sheet

import (
	"archive/zip"
	"bufio"
	"bytes"
	"cmp"
	"encoding/xml"
	"errors"
	"fmt"
	"io"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/xuri/excelize/v2"
	"golang.org/x/text/encoding/htmlindex"
)

// parts reads what the streaming API of excelize omits: merged ranges, formulas and
// the style of each cell. Its other API loads a whole sheet into memory.
type parts struct {
	files       map[string]*zip.File
	sheets      map[string]string // part names by sheet name
	struck      map[string]bool   // indexes of shared strings with struck-through text
	recalculate bool              // the writer saved placeholders instead of formula results
}

func partName(name string) string {
	return strings.ToLower(strings.TrimPrefix(strings.ReplaceAll(name, `\`, "/"), "/"))
}

func openParts(data []byte) (*parts, error) {
	z, err := zip.NewReader(bytes.NewReader(data), int64(len(data)))
	if err != nil {
		return nil, err
	}
	p := &parts{files: map[string]*zip.File{}, sheets: map[string]string{}, struck: map[string]bool{}}
	dir := "xl"
	for _, f := range z.File {
		name := partName(f.Name)
		if p.files[name] = f; path.Base(name) == "workbook.xml" {
			dir = path.Dir(name)
		}
	}
	targets := map[string]string{}
	err = p.elements(path.Join(dir, "_rels/workbook.xml.rels"), func(e xml.StartElement) {
		target := attr(e, "Target")
		if !path.IsAbs(target) {
			target = path.Join(dir, target)
		}
		targets[attr(e, "Id")] = partName(target)
	})
	if err != nil {
		return nil, err
	}
	err = p.elements(path.Join(dir, "workbook.xml"), func(e xml.StartElement) {
		switch e.Name.Local {
		case "sheet":
			p.sheets[attr(e, "name")] = targets[attr(e, "id")]
		case "calcPr":
			p.recalculate = isTrue(attr(e, "fullCalcOnLoad"))
		}
	})
	if shared := path.Join(dir, "sharedstrings.xml"); err == nil && p.files[shared] != nil {
		index := -1
		err = p.elements(shared, func(e xml.StartElement) {
			if e.Name.Local == "si" {
				index++
			} else if isStrike(e) {
				p.struck[strconv.Itoa(index)] = true
			}
		})
	}
	return p, err
}

// open returns the content of a part. The archive is in memory, so nothing needs
// to be closed.
func (p *parts) open(name string) (io.Reader, error) {
	if f := p.files[name]; f != nil {
		return f.Open()
	}
	return nil, fmt.Errorf("part %q is missing", name)
}

func (p *parts) decoder(name string) (*xml.Decoder, error) {
	r, err := p.open(name)
	if err != nil {
		return nil, err
	}
	d := xml.NewDecoder(r)
	d.CharsetReader = func(charset string, in io.Reader) (io.Reader, error) {
		e, err := htmlindex.Get(charset)
		if err != nil {
			return nil, err
		}
		return e.NewDecoder().Reader(in), nil
	}
	return d, nil
}

// elements calls visit for every start tag of a part.
func (p *parts) elements(name string, visit func(xml.StartElement)) error {
	d, err := p.decoder(name)
	for err == nil {
		var token xml.Token
		token, err = d.RawToken()
		if e, ok := token.(xml.StartElement); ok {
			visit(e)
		}
	}
	if errors.Is(err, io.EOF) {
		return nil
	}
	return err
}

func attr(e xml.StartElement, name string) string {
	for _, a := range e.Attr {
		if a.Name.Local == name {
			return a.Value
		}
	}
	return ""
}

func isTrue(value string) bool { return value == "1" || value == "true" }

func isStrike(e xml.StartElement) bool {
	return e.Name.Local == "strike" && isTrue(cmp.Or(attr(e, "val"), "1"))
}

var mergeTag = regexp.MustCompile(`<(?:\w+:)?mergeCell\s+ref=["'](\w+):(\w+)`)

// merges returns the cells of a sheet that span rows, sorted by their top row. They
// are stored after the rows, so the sheet is searched without parsing it.
func (p *parts) merges(sheet string) ([]merge, error) {
	r, err := p.open(p.sheets[sheet])
	if err != nil {
		return nil, err
	}
	var all []merge
	for in := bufio.NewReaderSize(r, sample); ; {
		tag, err := in.ReadSlice('>')
		if errors.Is(err, io.EOF) {
			slices.SortFunc(all, func(a, b merge) int { return a.top - b.top })
			return all, nil
		}
		if err != nil && !errors.Is(err, bufio.ErrBufferFull) {
			return nil, err
		}
		if !bytes.Contains(tag, []byte("mergeCell")) {
			continue
		}
		if ref := mergeTag.FindSubmatch(tag); ref != nil {
			column, top, err1 := excelize.CellNameToCoordinates(string(ref[1]))
			_, bottom, err2 := excelize.CellNameToCoordinates(string(ref[2]))
			if err1 == nil && err2 == nil && bottom > top {
				all = append(all, merge{top: top, bottom: bottom, column: column - 1})
			}
		}
	}
}

type storedRow struct {
	line   int
	hidden bool
	cells  []storedCell
}

type storedCell struct {
	column, style int
	value         string
	numeric       bool
	unsaved       bool // a formula without a result
	struck        bool // by rich text; the style can also strike a cell
}

// storedRows streams the rows of a sheet.
type storedRows struct {
	parts *parts
	xml   *xml.Decoder
	row   storedRow
}

func (p *parts) rows(sheet string) (*storedRows, error) {
	d, err := p.decoder(p.sheets[sheet])
	return &storedRows{parts: p, xml: d}, err
}

// next returns a row that is valid until the next call, or io.EOF.
func (s *storedRows) next() (*storedRow, error) {
	for column := 0; ; {
		token, err := s.xml.RawToken()
		if err != nil {
			return nil, err
		}
		switch e := token.(type) {
		case xml.StartElement:
			switch e.Name.Local {
			case "row":
				line, _ := strconv.Atoi(attr(e, "r"))
				s.row = storedRow{cmp.Or(line, s.row.line+1), isTrue(attr(e, "hidden")), s.row.cells[:0]}
			case "c":
				if column++; attr(e, "r") != "" {
					if column, _, err = excelize.CellNameToCoordinates(attr(e, "r")); err != nil {
						return nil, err
					}
				}
				c, err := s.cell(e)
				if err != nil {
					return nil, err
				}
				c.column = column - 1
				s.row.cells = append(s.row.cells, c)
			}
		case xml.EndElement:
			switch e.Name.Local {
			case "row":
				return &s.row, nil
			case "sheetData":
				return nil, io.EOF
			}
		}
	}
}

// cell reads the rest of the c element that start opens.
func (s *storedRows) cell(start xml.StartElement) (c storedCell, err error) {
	kind := attr(start, "t")
	c.numeric = kind == "" || kind == "n"
	c.style, _ = strconv.Atoi(cmp.Or(attr(start, "s"), "0"))
	var formula, saved, inValue bool
	for {
		token, err := s.xml.RawToken()
		if errors.Is(err, io.EOF) {
			return c, io.ErrUnexpectedEOF
		}
		if err != nil {
			return c, err
		}
		switch e := token.(type) {
		case xml.StartElement:
			inValue = e.Name.Local == "v"
			formula = formula || e.Name.Local == "f"
			saved = saved || inValue || e.Name.Local == "is"
			c.struck = c.struck || isStrike(e)
		case xml.CharData:
			if inValue {
				c.value += string(e)
			}
		case xml.EndElement:
			if inValue = false; e.Name.Local == "c" {
				placeholder := c.numeric && (c.value == "" || c.value == "0" && s.parts.recalculate)
				c.unsaved = formula && (!saved || placeholder)
				c.struck = c.struck || kind == "s" && s.parts.struck[c.value]
				return c, nil
			}
		}
	}
}
