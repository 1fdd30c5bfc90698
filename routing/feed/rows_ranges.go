package feed

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/speakops/sipedge/routing/e164"
	"github.com/speakops/sipedge/routing/internal/sheet"
)

// maxFromRanges limits how many numbers the ranges of one file expand to. Single
// numbers are limited by the size of the file.
const maxFromRanges = 2_000_000

// entry is the number or range of one row. Ranges are expanded only after the whole
// file has been counted and checked.
type entry struct {
	e164.Span
	line      int
	row       int32 // index in rowReader.rows, or -1 if the row is invalid
	extension bool
}

// count adds a row to the totals, and stops the read if they exceed a limit.
func (r *rowReader) count(line int, span e164.Span) {
	size := int(span.Last-span.First) + 1
	if r.total += size; size > 1 {
		r.fromRanges += size
	}
	switch limit := r.opts.MaxNumbers; {
	case limit > 0 && r.total > limit:
		r.stop = &sheet.Error{Line: line, Found: fmt.Sprintf("too many numbers: %d up to this line", r.total), Expected: fmt.Sprintf("at most %d; split the file", limit)}
	case r.fromRanges > maxFromRanges:
		r.stop = &sheet.Error{Line: line, Found: fmt.Sprintf("too many numbers: %d in ranges up to this line", r.fromRanges),
			Expected: fmt.Sprintf("at most %d numbers in ranges per file; split the file", maxFromRanges)}
	}
}

// checkDuplicates reports numbers that occur twice, and leaves r.entries sorted and
// disjoint. Extensions of one number are merged if their rows agree.
func (r *rowReader) checkDuplicates() {
	slices.SortFunc(r.entries, func(a, b entry) int { return cmp.Or(cmp.Compare(a.First, b.First), a.line-b.line) })
	disjoint := r.entries[:0]
	for _, e := range r.entries {
		if len(disjoint) == 0 || e.First > disjoint[len(disjoint)-1].Last {
			disjoint = append(disjoint, e)
			continue
		}
		previous, expected := &disjoint[len(disjoint)-1], "each number once; remove one of the rows"
		if (e.extension || previous.extension) && e.Span == previous.Span {
			if e.row < 0 || previous.row < 0 {
				continue // already reported
			}
			if r.rows[e.row].fields == r.rows[previous.row].fields {
				continue
			}
			expected = "the same fields for all extensions of a number; keep one of the rows"
		}
		r.wrong(max(e.line, previous.line), fieldPublicNumber, fmt.Sprintf("%s, which is already on line %d", e.First, min(e.line, previous.line)), expected)
		if e.Last > previous.Last {
			previous.Last, previous.line = e.Last, e.line
		}
	}
	r.entries = disjoint
}

// covers reports whether the rows include a whole span. It requires checkDuplicates.
func (r *rowReader) covers(span e164.Span) bool {
	i, _ := slices.BinarySearchFunc(r.entries, span.First, func(e entry, n e164.Number) int { return cmp.Compare(e.Last, n) })
	for ; i < len(r.entries) && r.entries[i].First <= span.First; i++ {
		if span.First = r.entries[i].Last + 1; span.First > span.Last {
			return true
		}
	}
	return false
}

// expand replaces the row of each range with one row per number, in file order.
func (r *rowReader) expand() {
	if r.fromRanges == 0 && len(r.entries) == len(r.rows) {
		return
	}
	slices.SortFunc(r.entries, func(a, b entry) int { return int(a.row - b.row) })
	rows := make([]Row, 0, r.total)
	for _, e := range r.entries {
		for row := r.rows[e.row]; row.Number <= e.Last; row.Number++ {
			rows = append(rows, row)
		}
	}
	r.rows = rows
}
