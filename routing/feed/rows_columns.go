package feed

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"github.com/speakops/sipedge/routing/e164"
	"github.com/speakops/sipedge/routing/internal/phonecell"
)

// People call their columns as they like. Columns that describe a number are known
// by their usual names; those that decide who may carry a call (routing_authority,
// porting_state, override and what belongs to it) are taken by their own names
// only. A name that may mean several columns is refused, and what means none is
// left out and named.

// synonyms are usual names, without blanks and signs.
var synonyms = map[string]string{
	"phonenumber": fieldPublicNumber, "phonenumbers": fieldPublicNumber, "phone": fieldPublicNumber, "telephonenumber": fieldPublicNumber, "telephone": fieldPublicNumber,
	"telephonenumbers": fieldPublicNumber, "tel": fieldPublicNumber, "number": fieldPublicNumber, "numbers": fieldPublicNumber, "did": fieldPublicNumber, "dids": fieldPublicNumber,
	"didnumber": fieldPublicNumber, "ddi": fieldPublicNumber, "tn": fieldPublicNumber, "tns": fieldPublicNumber, "e164": fieldPublicNumber, "msisdn": fieldPublicNumber,
	"fullnumber": fieldPublicNumber, "wtn": fieldPublicNumber, "didnumbers": fieldPublicNumber, "phonenumbere164": fieldPublicNumber,
	"endnumber": partLast, "endingnumber": partLast, "lastnumber": partLast, "tonumber": partLast, "rangeend": partLast,
	"endtn": partLast, "endingtn": partLast, "lasttn": partLast, "totn": partLast, "tnto": partLast,
	"areacode": partArea, "npa": partArea, "vorwahl": partArea,
	"ortsvorwahl": partArea, "ortsnetzkennzahl": partArea, "onkz": partArea, "stdcode": partArea, "citycode": partArea, "ndc": partArea, "prefisso": partArea, "netnummer": partArea,
	"nxx": partExchange, "rangesize": partSize, "rangelength": partSize,
	"durchwahlvon": partFirstSuffix, "durchwahlbis": partLastSuffix, "dwvon": partFirstSuffix, "dwbis": partLastSuffix,
	"lineuri": fieldPublicNumber, "onpremlineuri": fieldPublicNumber, "directorynumber": fieldPublicNumber, "phoneno": fieldPublicNumber,
	"portingtn": fieldPublicNumber, "rufnummer": fieldPublicNumber, "telefonnummer": fieldPublicNumber,
	"phonenumbertype": fieldNumberType, "tntype": fieldNumberType, "didtype": fieldNumberType,
	"losingcarrier": "losing_provider", "losingsp": "losing_provider", "losingserviceprovider": "losing_provider", "oldcarrier": "losing_provider", "oldprovider": "losing_provider",
	"oldserviceprovider": "losing_provider", "oldsp": "losing_provider", "donorcarrier": "losing_provider",
	"currentcarrier": fieldCurrentServing, "currentprovider": fieldCurrentServing, "currentserviceprovider": fieldCurrentServing, "servingcarrier": fieldCurrentServing,
	"customer": fieldCustomer, "customername": fieldCustomer, "customerid": fieldCustomer, "enduser": fieldCustomer, "endusername": fieldCustomer,
	"locationroutingnumber": fieldLRN, "underlyingprovider": "underlying_carrier",
}

// countryHeading matches the squashed headings of the country that a number is in,
// but not those of an address, such as Billing Country.
var countryHeading = regexp.MustCompile(`^((phone|number|did|iso)*country(iso|code|name|region|orregion|calling|dial|dialing|prefix|alpha|a|2|3|3166)*` +
	`|iso(2|3|code)?|(calling|dialing|dialling)code|land|l(ä|ae)nder(vorwahl|code|kennzahl)|landesvorwahl|pays|pa[ií]s)$`)

// beginnings are names of the column that has the first numbers of ranges.
var beginnings = []string{"startnumber", "startingnumber", "firstnumber", "fromnumber", "rangestart", "starttn", "startingtn", "firsttn", "fromtn", "tnfrom"}

// unclear names are refused with what they may mean.
var unclear = func() map[string]string {
	m := map[string]string{"authority": "the exact heading routing_authority, because this column controls routing"}
	for _, name := range []string{"carrier", "carriername", "provider", "providername", "serviceprovider", "telco", "operator", "sp"} {
		m[name] = "a more specific heading (losing_provider, current_serving_provider, underlying_carrier or original_assignee)"
	}
	return m
}()

// billing are the names of the number that an account is kept under. It is no
// field of a record, and orders have it.
var billing = []string{"btn", "billingtelephonenumber", "billingnumber", "accountbtn", "maintn"}

func squashed(name string) string {
	return strings.Map(func(r rune) rune {
		if unicode.IsLetter(r) || unicode.IsDigit(r) {
			return unicode.ToLower(r)
		}
		return -1
	}, name)
}

// known is every word that may stand above a column, by its squashed form.
var known = func() map[string]string {
	m := map[string]string{squashed(fieldPublicNumber): fieldPublicNumber, fieldRevision: fieldRevision}
	for i := range vocabulary {
		m[squashed(vocabulary[i].name)] = vocabulary[i].name
	}
	return m
}()

// namesNumbers says that a cell is the name of the column of numbers.
func (r *rowReader) namesNumbers(cell string) bool {
	if cell == "" || len(cell) > 60 {
		return false
	}
	word, _, _ := r.columnOf(cell)
	return word == fieldPublicNumber
}

// maxNames limits how many distinct JSON keys are remembered.
const maxNames = 1000

// meaning is the result of columnOf.
type meaning struct {
	word     string
	mapped   bool
	expected string
}

// columnOf is the word that the name of a column means: "" for none. An unclear
// name comes with what was expected in its place.
func (r *rowReader) columnOf(name string) (word string, mapped bool, expected string) {
	m, ok := r.meanings[name]
	if !ok {
		m.word, m.mapped, m.expected = r.lookUpColumn(name)
		if r.meanings == nil || len(r.meanings) == maxNames {
			r.meanings = map[string]meaning{}
		}
		r.meanings[name] = m
	}
	return m.word, m.mapped, m.expected
}

// isMapped reports whether --map names a column.
func (r *rowReader) isMapped(name string) bool {
	_, mapped, _ := r.columnOf(name)
	return mapped
}

// ignoresSilently reports whether phone numbers in a column that is not read need no
// warning: the operator excluded the column, or it is a record field such as lrn.
func (r *rowReader) ignoresSilently(name string) bool {
	word, mapped, _ := r.columnOf(name)
	return mapped || word == fieldRevision || named[word] != nil
}

// prefer chooses between two columns with the same meaning, by --map and then by a
// sample of their values. ok is false if the operator has to choose.
func (r *rowReader) prefer(word string, names [2]string, values [2][]string) (second, ok bool) {
	first := func(is func(string) bool) bool { return slices.ContainsFunc(values[0], is) }
	other := func(is func(string) bool) bool { return slices.ContainsFunc(values[1], is) }
	switch {
	case names[0] == names[1]:
		return false, false
	case word != fieldPublicNumber && word != partCountry:
		return false, false
	case r.isMapped(names[0]) != r.isMapped(names[1]):
		return r.isMapped(names[1]), true
	case word == partCountry:
		return !first(func(text string) bool { _, ok := phonecell.Country(text); return ok }), true
	case first(phonecell.Is) != other(phonecell.Is):
		return other(phonecell.Is), true // the other column is empty, or has extensions
	}
	// Exports often have each number in a national and an international format.
	for i := range values[0] {
		a, b := strings.TrimLeft(phonecell.Digits(values[0][i]), "0"), strings.TrimLeft(phonecell.Digits(values[1][i]), "0")
		if !strings.HasSuffix(a, b) && !strings.HasSuffix(b, a) || (a == "") != (b == "") {
			return false, false
		}
		second = second || len(b) > len(a)
	}
	return second, first(phonecell.Is)
}

func (r *rowReader) lookUpColumn(name string) (word string, mapped bool, expected string) {
	for theirs, ours := range r.opts.Columns {
		if squashed(theirs) == squashed(name) {
			return ours, true, ""
		}
	}
	if column(name) {
		return name, false, ""
	}
	key := squashed(name)
	if word = known[key]; word == "" {
		word = synonyms[key]
	}
	if slices.Contains(beginnings, key) {
		word = fieldPublicNumber
	}
	if countryHeading.MatchString(key) {
		word = partCountry
	}
	if word != "" {
		return word, false, ""
	}
	mapping := fmt.Sprintf("; add --map %q, replacing COLUMN with the intended column name (or with nothing, to ignore the column)", strings.TrimSpace(name)+"=COLUMN")
	if meanings := unclear[key]; meanings != "" {
		return "", false, meanings + mapping
	}
	for spelled, word := range known {
		if nearly(key, spelled) {
			return "", false, word + mapping
		}
	}
	return "", false, ""
}

// nearly says that two words differ in one place, by two letters at most.
func nearly(a, b string) bool {
	if len(a) < 6 || len(b) < 6 || a == "division" { // not a misspelled revision
		return false
	}
	same := 0
	for same < min(len(a), len(b)) && a[same] == b[same] {
		same++
	}
	end := 0
	for end < min(len(a), len(b))-same && a[len(a)-1-end] == b[len(b)-1-end] {
		end++
	}
	return max(len(a), len(b))-same-end <= 2
}

// head understands the names of the columns: "" is one that is left out.
func (r *rowReader) head(line int, names []string, sample [][]string) ([]string, bool) {
	redundant := r.redundant(names, sample)
	mistakes := len(r.errs.All)
	columns := make([]string, len(names))
	seen := map[string]string{}
	var read, out []string
	first := "" // the column of the first numbers of ranges
	for i, name := range names {
		word, mapped, expected := r.columnOf(name)
		before, twice := seen[word]
		switch {
		case strings.TrimSpace(name) == "":
			continue
		case r.extra.fieldOf(name) != "":
			r.extraHeading(line, name, seen)
			if field := r.extra.fieldOf(name); squashed(field) != squashed(name) {
				read = append(read, fmt.Sprintf("%q is %s", strings.TrimSpace(name), field))
			}
			continue
		case redundant[i], r.list && word != fieldPublicNumber && !isPart(word) && !slices.Contains(billing, squashed(name)):
			out = append(out, strings.TrimSpace(name))
			continue
		case expected != "":
			r.wrong(line, "", "column "+quoted(name), expected)
		case word == "" && r.list && slices.Contains(billing, squashed(name)):
			read = append(read, fmt.Sprintf("%q is billing_number", strings.TrimSpace(name)))
		case word == "":
			out = append(out, strings.TrimSpace(name))
		case twice && before == name:
			r.wrong(line, "", "column "+name+" twice", "each column once")
		case twice:
			r.wrong(line, "", fmt.Sprintf("columns %q and %q, which both mean %s", before, name, word), fmt.Sprintf("only one of them; to ignore one, add --map %q", name+"="))
		case mapped || squashed(word) != squashed(name):
			read = append(read, fmt.Sprintf("%q is %s", strings.TrimSpace(name), word))
		}
		if word != "" {
			seen[word], columns[i] = name, word
			if !mapped && slices.Contains(beginnings, squashed(name)) {
				first = strings.TrimSpace(name)
			}
		}
	}
	r.understood(line, read, out)
	if first != "" && seen[partLast] == "" && seen[partSize] == "" {
		r.wrong(line, "", "column "+quoted(first)+" without a range end", fmt.Sprintf("a column with the last number of each range (--map \"COLUMN=%s\") or its size (--map \"COLUMN=%s\"); if these are not ranges, add --map %q", partLast, partSize, first+"="+fieldPublicNumber))
	}
	for _, name := range []string{fieldPublicNumber, fieldRoutingAuthority} {
		if _, given := r.set(name); seen[name] == "" && !given && !r.list {
			expected := "this column in the header row"
			if name == fieldRoutingAuthority {
				expected += ", or one value for all rows: --set routing_authority=legacy"
			}
			r.wrong(line, "", "no column "+name, expected)
		}
	}
	for _, c := range r.opts.Set {
		if name, _, _ := strings.Cut(c, "="); seen[name] != "" {
			r.wrong(line, "", fmt.Sprintf("both column %q and --set %s", seen[name], c), "only one of them")
		}
	}
	return columns, len(r.errs.All) == mistakes
}

// redundant marks the columns to which another with the same meaning is preferred.
func (r *rowReader) redundant(names []string, sample [][]string) []bool {
	marked, best := make([]bool, len(names)), map[string]int{}
	for i, name := range names {
		word, _, _ := r.columnOf(name)
		j, seen := best[word]
		if !seen || word == "" {
			best[word] = i
		} else if second, ok := r.prefer(word, [2]string{names[j], name}, [2][]string{valuesOf(sample, j), valuesOf(sample, i)}); ok && second {
			marked[j], best[word] = true, i
		} else {
			marked[i] = ok
		}
	}
	return marked
}

// understood tells what was made of names that are not ours.
func (r *rowReader) understood(line int, read, out []string) {
	var parts []string
	if line > 1 && len(read)+len(out) == 0 {
		parts = append(parts, fmt.Sprintf("using line %d as the header row", line))
	}
	if len(read) > 0 {
		parts = append(parts, strings.Join(read, ", "))
	}
	if len(out) > 0 {
		parts = append(parts, "ignored: "+strings.Join(out, ", "))
	}
	if len(parts) > 0 {
		r.note("%s: %s", r.file, strings.Join(parts, "; "))
	}
}

// set is what --set says of a column.
func (r *rowReader) set(name string) (value string, given bool) {
	for _, c := range r.opts.Set {
		if field, value, ok := strings.Cut(c, "="); ok && field == name {
			return value, true
		}
	}
	return "", false
}

// check tells of options that mean nothing, before a file is read with them.
func (o *RowReader) check() (plan e164.Plan, err error) {
	if o.Country != "" {
		var ok bool
		if plan, ok = e164.PlanFor(o.Country); !ok {
			return plan, &OptionError{"country", fmt.Sprintf("%.20q is not a country code; use a two-letter code such as US or DE", o.Country)}
		}
	}
	var names []string
	for _, ours := range o.Columns {
		if ours != "" {
			names = append(names, ours)
		}
	}
	for _, c := range o.Set {
		name, _, ok := strings.Cut(c, "=")
		if !ok || name == fieldPublicNumber || isPart(name) {
			return plan, &OptionError{"set", fmt.Sprintf("%.80q is not in the form COLUMN=VALUE, such as routing_authority=legacy", c)}
		}
		names = append(names, name)
	}
	slices.Sort(names)
	for _, name := range names {
		if !column(name) && !isPart(name) {
			return plan, &OptionError{"map and --set", fmt.Sprintf("unknown column %.40q; valid columns are %s", name, columns())}
		}
	}
	return plan, nil
}

// OptionError says which option of a RowReader means nothing.
type OptionError struct{ Option, Problem string }

func (e *OptionError) Error() string { return "--" + e.Option + ": " + e.Problem }
