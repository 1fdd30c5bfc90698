package feed

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/speakops/sipedge/routing/e164"
	"github.com/speakops/sipedge/routing/internal/phonecell"
	"github.com/speakops/sipedge/routing/internal/sheet"
)

// Every cell that is not imported passes through this file. Whatever its format, a
// phone number in it is reported unless some row imports the same number.

// maxWarnings limits the warnings of one kind that are listed individually.
const maxWarnings = 20

// warning is a problem that is reported once, with the line of its first occurrence.
type warning struct {
	kind, text  string
	line, count int
}

// warn counts a problem. text is called only for the first one of a kind.
func (r *rowReader) warn(kind string, line int, text func() string) {
	i := slices.IndexFunc(r.warnings, func(w warning) bool { return w.kind == kind })
	switch {
	case i >= 0:
		r.warnings[i].count++
	case len(r.warnings) < 5*maxWarnings:
		r.warnings = append(r.warnings, warning{kind, text(), line, 1})
	}
}

// region is a column, JSON key or other part of a file whose cells are not imported.
type region struct {
	place   string // for messages: column "Fax"
	heading string // for --map; empty if the region cannot be mapped
	mayEnd  bool   // the heading suggests the end or size of a range

	// The first phone number that no row imports, and how many there are.
	first overlooked
	count int

	// A column of countries matters if national numbers are read without it.
	notCountries bool // some value is not a country
	suspect      bool // the values are probably not states or counts that resemble countries
	foreignLine  int
}

// overlooked is a phone number in a cell that is not imported.
type overlooked struct {
	e164.Span // zero if the text is not a valid number
	text      string
	line      int
	own       e164.Number // the number of the same row
	region    *region
}

// Patterns of squashed headings.
var (
	// rangeHeading matches To, Qty, "Block size" and "Number of DIDs".
	rangeHeading = regexp.MustCompile(`^(number|no|tn|did|ddi|ext|extension|line|station|dw|durchwahl)*` +
		`(to|end|ending|last|final|finish|stop|high|thru|through|until|bis|ende|fin|hasta|size|length|count|amount|total)` +
		`(numbers?|no|tns?|dids?|ddis?|ext|extension|line|station|digits)*$` +
		`|(range|block|bereich)(s|size|length|end|to|count)?$|^(block|range)gr|qty|quantity|anzahl|menge|of(numbers|tns|dids|ddis|lines)|^(durchwahl(en)?|suffix)$`)
	placeHeading = regexp.MustCompile(`country|land|^cc$|prefix|region|market|location|territory`)
)

// Patterns of headings as they are written.
var (
	dateHeading      = regexp.MustCompile(`(?i)date|datum|time|created|updated|modified|expir|since|[_ ](at|on)$`)
	extensionHeading = regexp.MustCompile(`(?i)\bext|[_a-z]extension|durchwahl|nebenstelle`)
)

// region returns the region with a description, and creates it on first use.
func (r *rowReader) region(place, heading string) *region {
	const maxRegions = 1000
	if r.regions[place] == nil && len(r.regions) >= maxRegions {
		place, heading = "the rest of the file", ""
	}
	g := r.regions[place]
	if g == nil {
		if r.regions == nil {
			r.regions = map[string]*region{}
		}
		key := squashed(heading)
		g = &region{place: place, heading: heading, mayEnd: rangeHeading.MatchString(key), suspect: placeHeading.MatchString(key)}
		r.regions[place] = g
	}
	return g
}

// outsideCell is a cell outside the table. It is checked last, when the country of
// the file is known.
type outsideCell struct {
	region *region
	line   int
	text   string
}

func (r *rowReader) outside(place string, line int, text string) {
	if phonecell.HasDigits(text) || text == sheet.Unsaved {
		r.outsideCells = append(r.outsideCells, outsideCell{r.region(place, ""), line, text})
	}
}

// ignore checks a cell that is not imported. own is the number or range of its row,
// and national reports whether that was read under --country.
func (r *rowReader) ignore(g *region, line int, text string, own e164.Span, national bool) {
	if text = strings.TrimSpace(text); text == "" {
		return
	}
	if text == sheet.Unsaved {
		r.warn("formula in "+g.place, line, func() string {
			return g.place + " has a formula without a saved value; if the formula produces phone numbers, " + resaveWorkbook
		})
		return
	}
	if national && !g.notCountries {
		r.checkCountryColumn(g, line, text)
	}
	if own.First != 0 && own.First == own.Last && g.mayEnd {
		r.checkRangeColumn(g, line, text, own.First)
	}
	if !phonecell.HasDigits(text) || own.First != 0 && strings.HasSuffix(own.First.String(), strings.TrimLeft(phonecell.Digits(text), "0")) {
		return
	}
	plan := r.plan
	if plan.Code == 0 {
		plan = r.planNear(r.latest)
	}
	for found, span := range phonecell.Find(plan, text) {
		o := overlooked{span, found, line, own.First, g}
		switch {
		case span.First == 0:
			g.add(o)
		case span.First < own.First || span.Last > own.Last:
			o.text = "" // do not retain the row
			r.overlooked = append(r.overlooked, o)
		}
	}
}

func (g *region) add(o overlooked) {
	if g.count++; g.count == 1 || o.line < g.first.line {
		g.first = o
	}
}

// checkCountryColumn tracks whether a column names other countries than --country.
func (r *rowReader) checkCountryColumn(g *region, line int, text string) {
	plan, ok := phonecell.Country(text)
	switch {
	case !ok:
		g.notCountries = !strings.Contains(strings.ToLower(g.heading), "country")
	case plan.Country == r.plan.Country, text[0] == '+', plan.Code == r.plan.Code && plan.Country == "" && !g.mayEnd:
		g.suspect = true
	}
	if ok && plan.Code != r.plan.Code && g.foreignLine == 0 {
		g.foreignLine = line
	}
}

// rangeValue matches a count, the last digits of a number, or two such joined by a dash.
var rangeValue = regexp.MustCompile(`^(\d{1,6}|\d{1,3},000|\d{1,4} ?[-–] ?\d{1,4})(\.0)?$`)

// checkRangeColumn warns about a short number that may turn its row into a range.
func (r *rowReader) checkRangeColumn(g *region, line int, text string, own e164.Number) {
	sameEnd := len(text) >= 4 && strings.HasSuffix(own.String(), text) && !strings.HasSuffix(text, "000")
	if text == "0" || text == "1" || sameEnd || !rangeValue.MatchString(text) {
		return
	}
	r.partial = true
	r.warn("range in "+g.place, line, func() string {
		appended := ""
		if r.planNear(own).VariableLength() {
			appended = fmt.Sprintf(". If direct-dial digits are appended to the number, map their columns to %s and %s", partFirstSuffix, partLastSuffix)
		}
		advice := fmt.Sprintf(". If the value is the size of a range, add --map %q. If it is the last digits of a range, add --map %q", g.heading+"="+partSize, g.heading+"="+partLast)
		if strings.ContainsAny(text, "-–") {
			advice = ". If the value is a range, put the range in the number column"
		}
		return fmt.Sprintf("%s has the value %s, but only the single number %s is read%s%s. To ignore this column, add --map %q", g.place, quoted(text), own, appended, advice, g.heading+"=")
	})
}

// reportIgnored adds the warnings to the notes. It requires checkDuplicates.
func (r *rowReader) reportIgnored() {
	for _, c := range r.outsideCells {
		r.ignore(c.region, c.line, c.text, e164.Span{}, false)
	}
	r.overlooked = slices.DeleteFunc(r.overlooked, func(o overlooked) bool { return r.covers(o.Span) })
	for _, o := range r.overlooked {
		o.region.add(o)
	}
	var found []warning
	for _, g := range r.regions {
		if g.count > 0 {
			found = append(found, warning{line: g.first.line, text: g.describe()})
		}
		if !g.notCountries && g.suspect && g.foreignLine > 0 {
			found = append(found, warning{line: g.foreignLine, text: fmt.Sprintf("%s specifies a different country, but is ignored in favor of --country %s; to use the column, add --map %q",
				g.place, r.plan.Country, g.heading+"="+partCountry)})
		}
	}
	slices.SortFunc(found, func(a, b warning) int { return strings.Compare(a.text, b.text) })
	if more := len(found) - maxWarnings; more > 0 {
		found = append(found[:maxWarnings], warning{line: found[maxWarnings].line, text: fmt.Sprintf("%d more columns have phone numbers that are ignored", more)})
	}
	for _, w := range append(r.warnings, found...) {
		if w.count > 1 {
			w.text += fmt.Sprintf(" (%d rows)", w.count)
		}
		r.note("%s:%d: warning: %s", r.file, w.line, w.text)
	}
}

func (g *region) describe() string {
	o := g.first
	example := quoted(o.text)
	if o.First != 0 {
		example = o.String()
	}
	text := fmt.Sprintf("%s has %d phone numbers that are ignored, such as %s", g.place, g.count, example)
	if g.count == 1 {
		text = fmt.Sprintf("%s has a phone number that is ignored: %s", g.place, example)
	}
	switch {
	case g.heading == "":
		return text
	case o.own == 0 && mayBeNumberColumn(g.heading, example):
		text += fmt.Sprintf(". To use these numbers, add --map %q", g.heading+"="+fieldPublicNumber)
	case o.own != 0 && (g.mayEnd || o.First > o.own && o.First-o.own < e164.MaxSpan):
		text += fmt.Sprintf(". If this column contains the last number of each range, add --map %q; otherwise move its numbers to the number column", g.heading+"="+partLast)
	}
	return text + fmt.Sprintf(". To suppress this warning, add --map %q", g.heading+"=")
}

// mayBeNumberColumn reports whether advice may map a column with this phone number to
// public_number. An extension column qualifies only with numbers too long for
// extensions: Asterisk keeps DIDs under that heading.
func mayBeNumberColumn(heading, number string) bool {
	minComplete := 10 + strings.Count(number, "+") // a country code was added
	if extensionHeading.MatchString(heading) && len(phonecell.Digits(number)) < minComplete {
		return false
	}
	return !dateHeading.MatchString(heading)
}
