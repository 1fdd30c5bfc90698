package intake

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"

	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/routing/e164"
	"github.com/speakops/sipedge/routing/feed"
)

// ReadSheet reads a spreadsheet with a row per number and returns its orders, in the order of
// their first rows. base supplies the values that an order's rows lack. The error lists every bad
// row with its line; notes are returned with it.
func ReadSheet(reader feed.RowReader, in io.Reader, name string, base *Flags) (specs []Spec, notes []string, err error) {
	mapped := map[string]string{} // --map entries for our columns, which feed does not know
	reader.Columns, reader.MaxNumbers = maps.Clone(reader.Columns), order.MaxNumbers
	for heading, target := range reader.Columns {
		if field := fieldOf(feed.Heading(target)); field != "" {
			mapped[feed.Heading(heading)] = field
			delete(reader.Columns, heading)
		}
	}
	rows, notes, err := reader.List(in, name, func(heading string) string { return cmp.Or(mapped[heading], fieldOf(heading)) })
	if option, ok := errors.AsType[*feed.OptionError](err); ok && strings.HasPrefix(option.Option, "map") {
		err = fmt.Errorf("--map: unknown column; the valid columns for port orders are public_number, %s", strings.Join(slices.Compact(slices.Sorted(maps.Values(fields))), ", "))
	}
	if err != nil {
		return nil, notes, err
	}
	if len(rows) == 0 {
		return nil, notes, fmt.Errorf("%s: contains no phone numbers", name)
	}
	s := sheet{name: name}
	s.plan, _ = e164.PlanFor(reader.Country)
	for i := range rows {
		s.normalize(&rows[i])
	}
	for _, group := range groupRows(rows) {
		specs = append(specs, s.merge(group, base))
	}
	separateTollFree(specs)
	if len(s.errs.All) > 0 {
		slices.SortStableFunc(s.errs.All, func(a, b *feed.RowError) int { return a.Line - b.Line })
		return nil, notes, &s.errs
	}
	return specs, notes, nil
}

type sheet struct {
	name string
	plan e164.Plan
	errs feed.RowErrors
}

func (s *sheet) fail(line int, field, found, expected string) {
	s.errs.All = append(s.errs.All, &feed.RowError{File: s.name, Line: line, Column: field, Found: found, Expected: expected})
}

// normalize parses the cells of a row in place.
func (s *sheet) normalize(row *feed.ListRow) {
	for _, c := range columns {
		cell := row.Cells[c.field]
		if cell == "" || c.parse == nil {
			continue
		}
		value, err := c.parse(cell, s.plan)
		if err != nil {
			value = ""
			s.fail(row.Line, c.field, fmt.Sprintf("%.40q (%v)", cell, err), `a valid value; fix the cell, or ignore the column with --map "HEADING="`)
		}
		row.Cells[c.field] = value
	}
}

// groupKey identifies an order. Only the fields of the first rule that applies are set.
type groupKey struct {
	order, account, btn, customer, losing string
	tollFree                              bool
}

// groupRows groups rows by order ID, else account, else BTN, else customer and losing provider.
// Toll-free numbers form separate groups.
func groupRows(rows []feed.ListRow) (groups [][]feed.ListRow) {
	// Spreadsheets often give these on only one row of an account.
	inherit(rows, fieldLosing, fieldBTN)
	inherit(rows, fieldAccount, fieldBTN)
	inherit(rows, fieldLosing, fieldAccount)
	index := map[groupKey]int{}
	for _, row := range rows {
		key, cells := groupKey{tollFree: row.First.TollFree()}, row.Cells
		switch {
		case cells[fieldOrder] != "":
			key.order = cells[fieldOrder]
		case cells[fieldAccount] != "":
			key.account, key.losing = fold(cells[fieldAccount]), fold(cells[fieldLosing])
		case cells[fieldBTN] != "":
			key.btn = cells[fieldBTN]
		default:
			key.customer, key.losing = fold(cells[fieldCustomer]), fold(cells[fieldLosing])
		}
		if _, ok := index[key]; !ok {
			index[key], groups = len(groups), append(groups, nil)
		}
		groups[index[key]] = append(groups[index[key]], row)
	}
	return groups
}

func fold(name string) string { return strings.ToLower(strings.Join(strings.Fields(name), " ")) }

// inherit fills an empty field from the nearest row above, or else below, with the same key.
func inherit(rows []feed.ListRow, field, key string) {
	known := map[string]string{}
	for range 2 {
		for _, row := range rows {
			if k := fold(row.Cells[key]); k != "" {
				known[k] = cmp.Or(row.Cells[field], known[k])
				row.Cells[field] = known[k]
			}
		}
	}
}

// merge returns the order for a group of rows, which must agree on every value that they give.
func (s *sheet) merge(rows []feed.ListRow, base *Flags) Spec {
	spec := Spec{Flags: *base, Line: rows[0].Line}
	setOn := map[*string]int{} // the line that each value came from
	for _, row := range rows {
		spec.Numbers = append(spec.Numbers, row.String())
		for _, c := range columns {
			value := row.Cells[c.field]
			if value == "" || c.in == nil {
				continue
			}
			target := c.in(&spec)
			switch line, set := setOn[target]; {
			case !set:
				*target, setOn[target] = value, row.Line
			case routing.SameName(*target, value):
			case c.field == "e911": // it is per number; the order is done when all are
				if *target != string(order.Open) && value != string(order.NotNeeded) {
					*target = value
				}
			default:
				s.fail(row.Line, c.field, fmt.Sprintf("%.40q", value), fmt.Sprintf("%.40q as on line %d of the same order; to create separate orders, add an Order ID column", *target, line))
			}
		}
		d := order.Destinations{Legacy: routing.Destination(row.Cells[fieldLegacy]), SpeakOps: routing.Destination(row.Cells[fieldSpeakOps])}
		for d.Number = row.First; d.Number <= row.Last && d.Legacy+d.SpeakOps != ""; d.Number++ {
			spec.Destinations = append(spec.Destinations, d)
		}
	}
	if spec.tollFree = rows[0].First.TollFree(); spec.tollFree {
		spec.Type = routing.TollFree.String()
	}
	return spec
}

// separateTollFree adds "-tf" to the ID of a toll-free order that shares it with a local one.
func separateTollFree(specs []Spec) {
	local := map[string]bool{}
	for i := range specs {
		if s := &specs[i]; !s.tollFree && s.Order != "" {
			local[s.Order] = true
		}
	}
	for i := range specs {
		if s := &specs[i]; s.tollFree && local[s.Order] {
			s.Order += "-tf"
		}
	}
}
