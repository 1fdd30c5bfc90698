package sheet

import (
	"errors"
	"fmt"
	"io"
	"strings"

	"github.com/xuri/excelize/v2"
)

// Writer writes a workbook with one sheet, in which every cell is text.
type Writer struct {
	to     io.Writer
	book   *excelize.File
	stream *excelize.StreamWriter
	rows   int
	cells  []any
}

// NewWriter begins a workbook. It is written to its end by Flush.
func NewWriter(to io.Writer) (*Writer, error) {
	w := &Writer{to: to, book: excelize.NewFile()}
	var err error
	w.stream, err = w.book.NewStreamWriter("Sheet1")
	return w, err
}

// Write adds a row.
func (w *Writer) Write(cells []string) error {
	if w.rows == excelize.TotalRows {
		return fmt.Errorf("an Excel sheet is limited to %d rows; export to .csv instead", excelize.TotalRows)
	}
	w.rows++
	w.cells = w.cells[:0]
	for _, c := range cells {
		if c == "" {
			w.cells = append(w.cells, nil)
		} else {
			w.cells = append(w.cells, c)
		}
	}
	return w.stream.SetRow(fmt.Sprintf("A%d", w.rows), w.cells)
}

// Flush writes the file. It is called once, at the end.
func (w *Writer) Flush() error {
	err := w.stream.Flush()
	if err == nil {
		_, err = w.book.WriteTo(w.to)
	}
	return errors.Join(err, w.book.Close())
}

// runs are signs with which a spreadsheet begins a formula.
const runs = "=+-@"

// Escape keeps a cell from being run as a formula when its sheet is opened as CSV: an
// apostrophe stands before it. Digits behind a sign are a number.
func Escape(cell string) string {
	bare := strings.TrimLeft(cell, "'")
	if bare == "" || strings.IndexByte(runs, bare[0]) < 0 || len(bare) == len(cell) && bare[0] != '=' && bare[0] != '@' && strings.Trim(bare[1:], "0123456789") == "" {
		return cell
	}
	return "'" + cell
}

// Unescape takes the apostrophe of Escape away again.
func Unescape(cell string) string {
	if cell == "" || cell[0] != '\'' {
		return cell
	}
	if bare := strings.TrimLeft(cell, "'"); bare == "" || strings.IndexByte(runs, bare[0]) < 0 {
		return cell
	}
	return cell[1:]
}
