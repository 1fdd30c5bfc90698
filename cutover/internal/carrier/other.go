package carrier

import (
	"encoding/json"
	"errors"
	"fmt"
	"strings"

	"github.com/speakops/sipedge/cutover/order"
)

// other is any carrier that answers in JSON. The configuration says where its fields are
// and what its words for states mean.
type other struct{}

func (other) place() (url, zone string) { return "", "UTC" }

func (other) path(r *Reader, id string) string {
	return strings.TrimLeft(strings.ReplaceAll(r.Path, "{id}", id), "/")
}

func (other) states() map[string]State { return nil }

// Fields are where the answers of an other carrier have what: keys with dots between them.
// A list on the way stands for each of its elements.
type Fields struct {
	Status, Numbers       string // these two are needed
	Date, Reason, Updated string
	Losing, Customer      string
}

func (other) read(r *Reader, p *Port, body []byte) (string, error) {
	var answer any
	if err := json.Unmarshal(body, &answer); err != nil {
		return "", err
	}
	one := func(path string) string {
		if all := find(answer, path); len(all) > 0 {
			return all[0]
		}
		return ""
	}
	status := one(r.Fields.Status)
	if status == "" {
		return "", fmt.Errorf("the response has no %q field", r.Fields.Status)
	}
	r.status(p, status)
	for _, text := range find(answer, r.Fields.Numbers) {
		n, err := international(text)
		if err != nil {
			return "", err
		}
		if p.Numbers = append(p.Numbers, Number{Number: n}); len(p.Numbers) > maxNumbers {
			return "", errors.New("the order has too many numbers")
		}
	}
	p.setFOC(p.parseFOC(one(r.Fields.Date), r.Zone))
	p.Updated, p.Losing, p.Customer = instant(one(r.Fields.Updated)), clean(one(r.Fields.Losing)), clean(one(r.Fields.Customer))
	if reason := clean(one(r.Fields.Reason)); reason != "" && p.State == Exception {
		p.Faults = append(p.Faults, Fault{Text: reason, Kind: order.Rejection})
	} else {
		p.explain(Fault{Text: reason})
	}
	return "", nil
}

// find is every text and number at a path.
func find(v any, path string) []string {
	switch v := v.(type) {
	case []any:
		var all []string
		for _, element := range v {
			all = append(all, find(element, path)...)
		}
		return all
	case map[string]any:
		key, rest, _ := strings.Cut(path, ".")
		if value, ok := v[key]; ok && key != "" {
			return find(value, rest)
		}
	case string:
		if path == "" {
			return []string{v}
		}
	case float64:
		if path == "" {
			return []string{strings.TrimSuffix(fmt.Sprintf("%.0f", v), ".")}
		}
	}
	return nil
}
