package carrier

import (
	"bytes"
	"encoding/json"
	"encoding/xml"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
)

const (
	maxUnknownFields = 20 // reported for one order
	maxFieldDepth    = 16
)

// KnownFields returns the field names that a kind of carrier documents for a port-in order.
func KnownFields(kind string) []string { return slices.Clone(knownFields[kind]) }

// noteUnknownFields adds the undocumented fields of a response to p.UnknownFields. A name is known
// at any depth. A field that is null, or is inside an unknown one, is not reported.
func (p *Port) noteUnknownFields(kind string, body []byte) {
	known := knownFields[kind]
	if known == nil { // the configuration describes only the fields that are read
		return
	}
	walkFields(body, func(f field) bool {
		if slices.Contains(known, f.name) {
			return true
		}
		if f.kind != "null" && len(p.UnknownFields) < maxUnknownFields && !slices.Contains(p.UnknownFields, f.path) {
			p.UnknownFields = append(p.UnknownFields, f.path)
		}
		return false
	})
	slices.Sort(p.UnknownFields)
}

// Structure returns the paths and types of the fields in a JSON or XML response, without values.
func Structure(body []byte) []string {
	all := map[string]bool{}
	walkFields(body, func(f field) bool {
		all[strings.TrimSuffix(f.path+": "+f.kind, ": ")] = true
		return true
	})
	return slices.Sorted(maps.Keys(all))
}

// field is a member of a JSON object or an XML element. It is safe to display.
type field struct {
	name, path string
	kind       string // the JSON type; empty in XML
}

var identifier, digitRun = regexp.MustCompile(`^[A-Za-z_][\w-]{0,63}$`), regexp.MustCompile(`\d{4}`)

// fieldName masks a name that may be data, such as a phone number or an email address.
func fieldName(name string) string {
	if !identifier.MatchString(name) || digitRun.MatchString(name) {
		return "*"
	}
	return name
}

// walkFields calls visit for each field of a document, and descends where visit returns true.
func walkFields(body []byte, visit func(field) bool) {
	var document any
	if json.Unmarshal(body, &document) == nil {
		walkJSON("", document, maxFieldDepth, visit)
		return
	}
	var open []string
	for d := xml.NewDecoder(bytes.NewReader(body)); ; {
		token, err := d.Token()
		if err != nil {
			return
		}
		switch token := token.(type) {
		case xml.StartElement:
			name := fieldName(token.Name.Local)
			if path := append(open, name); len(open) < maxFieldDepth && visit(field{name: name, path: strings.Join(path, "/")}) {
				open = path
			} else if d.Skip() != nil {
				return
			}
		case xml.EndElement:
			open = open[:len(open)-1]
		}
	}
}

func walkJSON(path string, v any, depth int, visit func(field) bool) {
	if depth == 0 {
		return
	}
	switch v := v.(type) {
	case []any:
		for _, item := range v {
			walkJSON(path+"[]", item, depth-1, visit)
		}
	case map[string]any:
		for _, key := range slices.Sorted(maps.Keys(v)) {
			f := field{name: fieldName(key), kind: jsonType(v[key])}
			if f.path = strings.TrimPrefix(path+"."+f.name, "."); visit(f) {
				walkJSON(f.path, v[key], depth-1, visit)
			}
		}
	}
}

func jsonType(v any) string {
	switch v.(type) {
	case nil:
		return "null"
	case []any:
		return "array"
	case map[string]any:
		return "object"
	case float64:
		return "number"
	}
	return fmt.Sprintf("%T", v)
}
