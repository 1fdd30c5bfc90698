// Package filter compiles the filter expressions of the admin API into predicates.
//
// An expression is one or more conditions joined by "|", any of which must hold. A condition is
// a field, an operator and a value:
//
//	phase=armed,flipped   equals one of the values; "phase=" matches an empty or absent field
//	phase!=settled        equals none of them
//	author~ann            contains the text, ignoring case
//	count>100, due<TIME   compares numbers or RFC 3339 times
//
// Fields have their JSON names, and "port_out.state" names a nested one. A condition on a list
// holds if it holds for any element; with "!=", if no element is equal.
package filter

import (
	"cmp"
	"fmt"
	"maps"
	"reflect"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"
)

var (
	conditionStart = regexp.MustCompile(`^([a-z0-9_.]+)(!=|[=~<>])`)
	alternative    = regexp.MustCompile(`\|[a-z0-9_.]+(!=|[=~<>])`)
	timeType       = reflect.TypeFor[time.Time]()
)

type predicate func(reflect.Value) bool

// Compile returns a predicate that reports whether an item satisfies every expression. T must be
// a struct.
func Compile[T any](expressions []string) (func(*T) bool, error) {
	all := make([][]predicate, len(expressions))
	for i, expression := range expressions {
		for _, text := range splitAlternatives(expression) {
			p, err := compileCondition(reflect.TypeFor[T](), text)
			if err != nil {
				return nil, fmt.Errorf("filter %.80q: %w", text, err)
			}
			all[i] = append(all[i], p)
		}
	}
	return func(item *T) bool {
		v := reflect.ValueOf(item)
		for _, alternatives := range all {
			if !slices.ContainsFunc(alternatives, func(p predicate) bool { return p(v) }) {
				return false
			}
		}
		return true
	}, nil
}

// splitAlternatives splits at each "|" that starts a condition, so values may contain others.
func splitAlternatives(expression string) (conditions []string) {
	start := 0
	for _, m := range alternative.FindAllStringIndex(expression, -1) {
		conditions, start = append(conditions, expression[start:m[0]]), m[0]+1
	}
	return append(conditions, expression[start:])
}

func compileCondition(t reflect.Type, text string) (predicate, error) {
	m := conditionStart.FindStringSubmatch(text)
	if m == nil {
		return nil, fmt.Errorf("expected FIELD=VALUE or a condition with !=, ~, < or >; valid fields: %s", fieldNames(t))
	}
	name, op, value := m[1], m[2], text[len(m[0]):]
	var path [][]int
	var field reflect.StructField
	for part := range strings.SplitSeq(name, ".") {
		var ok bool
		if field, ok = fields(t)[part]; !ok {
			return nil, fmt.Errorf("unknown field %q; valid fields: %s", part, cmp.Or(fieldNames(t), "none at this level"))
		}
		path, t = append(path, field.Index), elem(field.Type)
	}
	if t.Kind() == reflect.Struct && t != timeType {
		return nil, fmt.Errorf("%s is an object; specify one of its fields with dot notation: %s", name, fieldNames(t))
	}
	var test predicate
	var err error
	switch op {
	case "~":
		value = strings.ToLower(value)
		test = func(v reflect.Value) bool { return strings.Contains(strings.ToLower(format(v)), value) }
	case "<", ">":
		test, err = compileComparison(t, op, value)
	default:
		test, err = compileEquality(t, field.Tag.Get("enum"), value)
	}
	return func(item reflect.Value) bool { return anyValue(item, path, test) != (op == "!=") }, err
}

func compileEquality(t reflect.Type, enum, value string) (predicate, error) {
	want := map[string]bool{value: true} // a value such as "Acme, Inc." also matches as a whole
	for v := range strings.SplitSeq(value, ",") {
		switch {
		case v == "":
		case enum != "" && !slices.Contains(strings.Split(enum, ","), v):
			return nil, fmt.Errorf("%.40q is not one of %s", v, enum)
		case t.Kind() == reflect.Bool && v != "true" && v != "false":
			return nil, fmt.Errorf("%.40q is not true or false", v)
		}
		want[v] = true
	}
	return func(v reflect.Value) bool { return want[format(v)] }, nil
}

func compileComparison(t reflect.Type, op, value string) (predicate, error) {
	sign := map[string]int{"<": -1, ">": 1}[op]
	if t == timeType {
		bound, err := time.Parse(time.RFC3339Nano, value)
		if err != nil {
			return nil, fmt.Errorf("invalid time %.40q; use the form 2026-03-04T16:00:00Z", value)
		}
		return func(v reflect.Value) bool {
			return v.IsValid() && !v.IsZero() && v.Interface().(time.Time).Compare(bound) == sign
		}, nil
	}
	float := reflect.TypeFor[float64]()
	if !t.ConvertibleTo(float) {
		return nil, fmt.Errorf("the %s operator applies only to numeric and time fields", op)
	}
	bound, err := strconv.ParseFloat(value, 64)
	if err != nil {
		return nil, fmt.Errorf("%.40q is not a numeric value", value)
	}
	return func(v reflect.Value) bool { return v.IsValid() && cmp.Compare(v.Convert(float).Float(), bound) == sign }, nil
}

// anyValue reports whether test holds for a value at path below v. If a nil pointer or an empty
// list is in the way, test receives the zero Value.
func anyValue(v reflect.Value, path [][]int, test predicate) bool {
	switch {
	case !v.IsValid(), v.Kind() == reflect.Slice && v.Len() == 0:
		return test(reflect.Value{})
	case v.Kind() == reflect.Pointer:
		return anyValue(v.Elem(), path, test)
	case v.Kind() == reflect.Slice:
		for i := range v.Len() {
			if anyValue(v.Index(i), path, test) {
				return true
			}
		}
		return false
	case len(path) == 0:
		return test(v)
	}
	field, _ := v.FieldByIndexErr(path[0]) // the zero Value behind a nil embedded pointer
	return anyValue(field, path[1:], test)
}

// format returns a value as a filter writes it.
func format(v reflect.Value) string {
	switch {
	case !v.IsValid(), v.Type() == timeType && v.IsZero():
		return ""
	case v.Kind() == reflect.String:
		return v.String()
	case v.Type() == timeType:
		return v.Interface().(time.Time).UTC().Format(time.RFC3339Nano)
	}
	return fmt.Sprint(v.Interface())
}

// elem strips pointers and slices from t.
func elem(t reflect.Type) reflect.Type {
	for t.Kind() == reflect.Pointer || t.Kind() == reflect.Slice {
		t = t.Elem()
	}
	return t
}

// fields returns the fields of t by JSON name. A field that is hidden from JSON is left out.
func fields(t reflect.Type) map[string]reflect.StructField {
	if t.Kind() != reflect.Struct {
		return nil
	}
	all := map[string]reflect.StructField{}
	for _, f := range reflect.VisibleFields(t) {
		if name, _, _ := strings.Cut(f.Tag.Get("json"), ","); f.IsExported() && name != "" && name != "-" {
			all[name] = f
		}
	}
	return all
}

func fieldNames(t reflect.Type) string {
	return strings.Join(slices.Sorted(maps.Keys(fields(t))), ", ")
}
