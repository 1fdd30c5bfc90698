package order

import (
	"encoding"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/routing/e164"
)

// decoder fills values from nodes by the json tags of their types. Unlike the
// library it goes on after a mistake and says where each one is.
type decoder struct {
	report report
	strict bool      // JSON: text where text belongs, and nothing else
	zones  Zones     // of instants that a file has as wall times; nil: it has none
	plan   e164.Plan // of numbers without a country code
	lines  map[string]int
}

func newDecoder(strict bool) *decoder {
	d := &decoder{report: newReport(), strict: strict, lines: map[string]int{}}
	d.report.line = d.line
	return d
}

// line is that of a path, or of the nearest thing around it.
func (d *decoder) line(path string) int {
	for path != "" {
		if line, ok := d.lines[path]; ok {
			return line
		}
		path = path[:max(0, strings.LastIndexAny(path, ".["))]
	}
	return d.lines[""]
}

func (d *decoder) fail(n *node, path, problem, remedy string) {
	d.report.at(n.line, path, problem, remedy)
}

func (d *decoder) value(n *node, path string, v reflect.Value) {
	if _, ok := d.lines[path]; !ok {
		d.lines[path] = n.line
	}
	if n.kind == nullNode {
		d.fail(n, path, "no value", "set a value or remove the key")
		return
	}
	switch p := v.Addr().Interface().(type) {
	case *Numbers:
		*p = d.numbers(n, path)
		return
	case *routing.PublicNumber:
		if d.text(n, path) && n.text != "" { // an empty one is written for none
			*p = d.number(n, path)
		}
		return
	case *Wall:
		if n.kind != mapNode {
			d.wall(n, path, p)
			return
		}
	case *time.Time:
		d.instant(n, path, p)
		return
	case encoding.TextUnmarshaler:
		if d.text(n, path) {
			text := n.text
			if _, ok := p.(*routing.NumberType); ok {
				text = routing.WordOf(text)
			}
			if err := p.UnmarshalText([]byte(text)); err != nil {
				problem, remedy, _ := strings.Cut(err.Error(), "; ")
				d.fail(n, path, quote(n.text)+": "+problem, remedy)
			}
		}
		return
	}
	switch v.Kind() {
	case reflect.Pointer:
		v.Set(reflect.New(v.Type().Elem()))
		d.value(n, path, v.Elem())
	case reflect.Struct:
		d.fields(n, path, v)
	case reflect.Slice:
		d.list(n, path, v)
	default:
		d.plain(n, path, v)
	}
}

// text says whether a node may stand for text.
func (d *decoder) text(n *node, path string) bool {
	switch {
	case n.kind == listNode || n.kind == mapNode:
		d.fail(n, path, "expected a single value, got "+n.kind.String(), "use a single value")
	case d.strict && n.kind != textNode:
		d.fail(n, path, quote(n.text)+" is not a string", "put it in quotes")
	default:
		return true
	}
	return false
}

func (d *decoder) plain(n *node, path string, v reflect.Value) {
	if v.Kind() == reflect.String {
		if !d.text(n, path) {
			return
		}
		v.SetString(n.text)
		switch w := v.Interface().(type) {
		case worded:
			v.SetString(routing.WordOf(n.text))
			if !known(w, v.String()) {
				d.fail(n, path, quote(n.text)+" is not a valid value", oneOf(w))
			}
		case routing.ProviderID, routing.CustomerID:
			if name, err := routing.ParseName(n.text); err == nil {
				v.SetString(name) // an error is told by check, with what else is wrong
			}
		}
		return
	}
	if n.kind != scalarNode {
		d.fail(n, path, "expected a number or a boolean, got "+n.kind.String(), "use a single value without quotes")
		return
	}
	switch v.Kind() {
	case reflect.Bool:
		text := strings.ToLower(n.text) // YAML has True and TRUE too
		if text != "true" && text != "false" {
			d.fail(n, path, quote(n.text)+" is not a boolean", "use true or false")
		}
		v.SetBool(text == "true")
	case reflect.Int:
		i, err := strconv.ParseInt(n.text, 10, 32)
		if err != nil {
			d.fail(n, path, quote(n.text)+" is not an integer", "use digits only")
		}
		v.SetInt(i)
	case reflect.Uint64:
		i, err := strconv.ParseUint(n.text, 10, 63)
		if err != nil {
			d.fail(n, path, quote(n.text)+" is not a non-negative integer", "use digits only")
		}
		v.SetUint(i)
	default:
		panic("order: no decoding for " + v.Type().String())
	}
}

// instant reads RFC 3339, as package time does but for its range, and in a file
// what people write.
func (d *decoder) instant(n *node, path string, into *time.Time) {
	if !d.text(n, path) {
		return
	}
	t, err := time.Parse(time.RFC3339Nano, n.text)
	if err != nil && d.zones != nil {
		if t, err = ParseInstant(n.text, d.zones); err != nil {
			e := err.(*WallError)
			d.fail(n, path, e.Problem, e.Remedy)
			return
		}
	}
	if err != nil || t.Year() < 2000 || t.Year() > 9000 {
		d.fail(n, path, quote(n.text)+" is not a valid timestamp", "use RFC 3339, such as 2026-03-03T16:00:00Z")
		return
	}
	*into = t.UTC()
}

func (d *decoder) wall(n *node, path string, into *Wall) {
	if !d.text(n, path) {
		return
	}
	w, err := ParseWall(n.text)
	if err != nil {
		e := err.(*WallError)
		d.fail(n, path, e.Problem, e.Remedy)
		return
	}
	*into = w
}

func (d *decoder) list(n *node, path string, v reflect.Value) {
	if n.kind != listNode {
		d.fail(n, path, "expected a list, got "+n.kind.String(), "use [ ... ]")
		return
	}
	v.Set(reflect.MakeSlice(v.Type(), len(n.items), len(n.items)))
	for i := range n.items {
		d.value(&n.items[i], path+"["+strconv.Itoa(i)+"]", v.Index(i))
	}
}

func (d *decoder) number(n *node, path string) routing.PublicNumber {
	span, err := d.plan.ReadText(n.text)
	switch {
	case err != nil:
		d.fail(n, path, quote(n.text)+" is "+problemOf(err), remedyOf(err))
	case span.First != span.Last:
		d.fail(n, path, quote(n.text)+" is a range", `use a single number, such as "+12025550100"`)
	}
	return span.First
}

// numbers reads a list of numbers and ranges, and brings it into order; a number
// given twice is a typing mistake until its author says otherwise.
func (d *decoder) numbers(n *node, path string) Numbers {
	if n.kind != listNode {
		d.fail(n, path, "expected a list of numbers, got "+n.kind.String(), `use the form [ "+12025550100", ... ]`)
		return nil
	}
	type item struct {
		number routing.PublicNumber
		at     int
	}
	all := make([]item, 0, len(n.items))
	for i := range n.items {
		c, at := &n.items[i], func() string { return path + "[" + strconv.Itoa(i) + "]" }
		if c.kind != textNode && (d.strict || c.kind != scalarNode) {
			d.fail(c, at(), "expected a phone number in quotes", `use the form "+12025550100"`)
			continue
		}
		span, err := d.plan.ReadText(c.text)
		switch {
		case err == nil && len(all)+int(span.Last-span.First) >= MaxNumbers:
			d.fail(c, at(), fmt.Sprintf("exceeds the limit of %d numbers per order", MaxNumbers), "split the numbers across several orders")
			return nil
		case errors.Is(err, e164.ErrRange):
			d.fail(c, at(), fmt.Sprintf("the range %s is reversed or has more than %d numbers", quote(c.text), MaxNumbers), "put the lower number first, or split the range into several orders")
		case err != nil:
			d.fail(c, at(), quote(c.text)+" is "+problemOf(err), remedyOf(err))
		default:
			for number := span.First; number <= span.Last; number++ {
				all = append(all, item{number, i})
			}
		}
	}
	slices.SortStableFunc(all, func(x, y item) int {
		switch {
		case x.number < y.number:
			return -1
		case x.number > y.number:
			return 1
		}
		return 0
	})
	list := make(Numbers, 0, len(all))
	for i, x := range all {
		if i > 0 && x.number == all[i-1].number {
			c := &n.items[x.at]
			d.fail(c, fmt.Sprintf("%s[%d]", path, x.at), x.number.String()+" is listed twice", "remove the duplicate, or check for a typo")
			continue
		}
		list = append(list, x.number)
	}
	return list
}

// problemOf says what a text is that is no number.
func problemOf(err error) string {
	if errors.Is(err, e164.ErrRounded) || errors.Is(err, e164.ErrWhichCountry) || errors.Is(err, e164.ErrEmergency) {
		return err.Error()
	}
	return "not a phone number or range"
}

func remedyOf(err error) string {
	switch {
	case errors.Is(err, e164.ErrRounded):
		return "format the spreadsheet column as text and copy it again"
	case errors.Is(err, e164.ErrWhichCountry):
		return `use the form "+12025550100", or add country: US at the top of the file`
	}
	return `use the form "+12025550100" or "+12025550100 - +12025550199"`
}

func (d *decoder) fields(n *node, path string, v reflect.Value) {
	if n.kind != mapNode {
		d.fail(n, path, "expected a mapping, got "+n.kind.String(), "valid keys: "+strings.Join(keysOf(v.Type()), ", "))
		return
	}
	given := map[string]int{}
	for i := range n.fields {
		f := &n.fields[i]
		at := join(path, f.key)
		if first, twice := given[f.key]; twice {
			d.report.at(f.line, at, "duplicate key, first set on line "+strconv.Itoa(first), "remove one of them")
			continue
		}
		given[f.key] = f.line
		into, ok := fieldOf(v, f.key)
		if !ok {
			d.report.at(f.line, bounded(at), "unknown key", "valid keys: "+strings.Join(keysOf(v.Type()), ", "))
			continue
		}
		d.lines[at] = f.line
		d.value(&f.value, at, into)
	}
}

// bounded keeps a path that strangers wrote fit for a terminal.
func bounded(path string) string {
	if q := quote(path); len(q) != len(path)+2 {
		return q
	}
	return path
}

// fieldOf finds a field by its key, those of embedded structs included.
func fieldOf(v reflect.Value, key string) (reflect.Value, bool) {
	for i := range v.NumField() {
		f := v.Type().Field(i)
		if f.Anonymous {
			if inner, ok := fieldOf(v.Field(i), key); ok {
				return inner, true
			}
		} else if keyOf(f) == key && key != "" {
			return v.Field(i), true
		}
	}
	return reflect.Value{}, false
}

func keysOf(t reflect.Type) []string {
	var keys []string
	for i := range t.NumField() {
		if f := t.Field(i); f.Anonymous {
			keys = append(keys, keysOf(f.Type)...)
		} else if key := keyOf(f); key != "" {
			keys = append(keys, key)
		}
	}
	return keys
}

func keyOf(f reflect.StructField) string {
	key, _, _ := strings.Cut(f.Tag.Get("json"), ",")
	if key == "-" {
		return ""
	}
	return key
}
