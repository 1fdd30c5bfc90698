//go:build carrierspecs

package fetch

import (
	"bytes"
	"encoding/json"
	"encoding/xml"
	"flag"
	"fmt"
	"io"
	"maps"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/getkin/kin-openapi/openapi3"
	"github.com/getkin/kin-openapi/openapi3filter"
	"github.com/getkin/kin-openapi/routers"
	"go.yaml.in/yaml/v3"

	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/integration/carriersim"
)

var specDir = flag.String("specs", "", "directory with telnyx.yaml, bandwidth.yaml, sinch.yaml and twilio.yaml")

// documentedElsewhere are the fields and parameters that we use although the schemas omit them.
var documentedElsewhere = map[string]string{
	"telnyx activation_type":          "guide: On-demand activations",
	"telnyx rejection_code":           "guide: Port-out orders",
	"telnyx filter[porting_order_id]": "example of meta.phone_numbers_url",
	"bandwidth ActualFocDate":         "guide: Toll Free Automated Activation; example of a port-out order",
	"bandwidth ActualFOCDate":         "example of the order list",
	"bandwidth SubscriberName":        "guide: Portout Validation Webhook",
	"bandwidth PON":                   "example of the order list",
	"bandwidth Tn":                    "examples of the other rate center lists; the schema spells it TN",
}

// TestSpecs validates every kind of request that the client sends, and the simulator's response to
// it, against the carriers' OpenAPI files. Unlike plain OpenAPI validation, it also rejects fields
// and parameters that a file does not name.
func TestSpecs(t *testing.T) {
	const uuid = "f1486bae-f067-460c-ad43-73a92848f902"
	for kind, c := range map[string]struct {
		id, ours, theirs string   // the order; the prefix of our paths and of the file's
		states           []string // order status/number status; the last can be activated
	}{
		"telnyx":    {uuid, "/v2", "", []string{"draft/New", "exception/Conflict", "ported/Active", "cancelled/Cancelled", "foc-date-confirmed/Activate RDY"}},
		"bandwidth": {uuid, "/v2", "", []string{"SUBMITTED/", "EXCEPTION/", "COMPLETE/", "CANCELLED/", "FOC/activated"}},
		"sinch":     {"897867", "/v2/projects/20", "", []string{"PENDING/REJECTED", "COMPLETED/ACTIVATED", "CANCELED/CANCELED", "CONFIRMED/CONFIRMED"}},
		"twilio":    {"KW" + strings.Repeat("a", 32), "/v2", "/v1", []string{"Action Required/Rejected", "Completed/Completed", "In progress/Pending"}},
	} {
		t.Run(kind, func(t *testing.T) {
			doc, err := loadSpec(filepath.Join(*specDir, kind+".yaml"))
			if err != nil {
				t.Fatalf("%v; name the directory with -specs", err)
			}
			sim := carriersim.New(kind, "secret")
			v := &validator{t: t, kind: kind, doc: doc, next: sim, ours: c.ours, theirs: c.theirs, operations: map[string]int{}}
			api, ctx := client(t, kind, v), t.Context()
			must := func(_ any, err error) {
				t.Helper()
				if err != nil {
					t.Error(err)
				}
			}
			o := carriersim.Order{ID: c.id, Due: time.Now(), OnDemand: true, DefaultTime: true, Billing: "+12025550100", Losing: "North", Customer: "acme", Parent: "pr_1",
				E911: uuid, Texts: "pending", Comments: []string{"hello"}, Faults: []carriersim.Fault{{Code: map[bool]string{true: "OTHER", false: "7205"}[kind == "telnyx"], Text: "why"}}}
			for i, state := range c.states {
				status, ofNumber, _ := strings.Cut(state, "/")
				o.Status, o.Numbers, o.Unbound = status, nil, i == 0
				for n := range 60 { // more than Telnyx lists in an order
					o.Numbers = append(o.Numbers, carriersim.Number{Number: fmt.Sprintf("+120255501%02d", n), Status: ofNumber})
				}
				sim.Set(o)
				if p, err := api.Port(ctx, c.id); err != nil || len(p.UnknownFields) > 0 {
					t.Errorf("%s: %v, unknown fields %v", state, err, p.UnknownFields)
				}
			}
			checkKnownFields(t, kind, doc)
			sim.SetWebhook("https://edge.example.net/hook")
			sim.SetLine("+12025550101", carriersim.Line{Blocked: "no coverage", Serves: "North"})
			must(api.Orders(ctx))
			must(api.webhooks(ctx))
			must(api.Comments(ctx, c.id))
			must(api.Group(ctx, o.Parent))
			must(api.Check(ctx, order.Numbers{12025550100, 12025550101}))
			if p, _ := api.Port(ctx, c.id); api.Activates() {
				must(nil, api.Activate(ctx, c.id, p))
				must(api.Heard(ctx, c.id, time.Now()))
			}
			if api.ListsPortOuts() {
				sim.SetPortOut(carriersim.PortOut{ID: uuid, Status: "pending", Numbers: []string{"+12025550100"}, Inserted: time.Now()})
				must(api.PortOuts(ctx, time.Now().Add(-time.Hour)))
				must(nil, api.AnswerPortOut(ctx, uuid, "the PIN is wrong", false))
				must(nil, api.AnswerPortOut(ctx, uuid, "released", true))
			}
			if p, _ := api.Port(ctx, c.id); api.Activates() && kind != "sinch" { // its operations have no error responses
				sim.Decline("not yet allowed")
				if err := api.Activate(ctx, c.id, p); err == nil || !strings.Contains(err.Error(), "(Bad Request: not yet allowed)") && !strings.Contains(err.Error(), "(not yet allowed)") {
					t.Errorf("declined activation: %v", err)
				}
			}
			v.checkWebhooks(c.id)
			v.checkTokenURL()
			total := 0
			for _, n := range v.operations {
				total += n
			}
			t.Logf("%d exchanges, %d operations:\n%s", total, len(v.operations), strings.Join(slices.Sorted(maps.Keys(v.operations)), "\n"))
		})
	}
}

var portingPath = regexp.MustCompile(`(?i)/(port(ing|ins|outs|ability)[a-z_]*|lnpchecker|callbacks|subscriptions|configuration|number_lookup)(/|$)`)

// loadSpec loads the porting operations of a file and the components that they refer to. Other
// parts of Bandwidth's file are malformed.
func loadSpec(file string) (*openapi3.T, error) {
	text, err := os.ReadFile(file)
	if err != nil {
		return nil, err
	}
	var doc struct {
		OpenAPI    string
		Paths      map[string]any
		Components map[string]map[string]any
	}
	if err := yaml.Unmarshal(text, &doc); err != nil {
		return nil, err
	}
	maps.DeleteFunc(doc.Paths, func(path string, _ any) bool { return !portingPath.MatchString(path) })
	all, refs := doc.Components, regexp.MustCompile(`#/components/(\w+)/([\w.-]+)`)
	doc.Components = map[string]map[string]any{"securitySchemes": all["securitySchemes"]}
	var keep func(v any)
	keep = func(v any) {
		for _, m := range refs.FindAllStringSubmatch(fmt.Sprint(v), -1) {
			kind, name := m[1], m[2]
			if doc.Components[kind] == nil {
				doc.Components[kind] = map[string]any{}
			}
			if _, kept := doc.Components[kind][name]; !kept {
				doc.Components[kind][name] = all[kind][name]
				keep(all[kind][name])
			}
		}
	}
	keep(doc.Paths)
	if all["schemas"][sinchEvent] != nil {
		keep("#/components/schemas/" + sinchEvent)
	}
	if text, err = yaml.Marshal(doc); err != nil {
		return nil, err
	}
	return openapi3.NewLoader().LoadFromData(text)
}

// validator checks the exchanges that pass through it.
type validator struct {
	t                  *testing.T
	kind, ours, theirs string
	doc                *openapi3.T
	next               http.Handler
	operations         map[string]int
}

func (v *validator) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	body, _ := io.ReadAll(r.Body)
	r.Body = io.NopCloser(bytes.NewReader(body))
	response := httptest.NewRecorder()
	v.next.ServeHTTP(response, r)
	for _, problem := range slices.Compact(slices.Sorted(slices.Values(v.check(r, body, response)))) {
		v.t.Errorf("%s %s: %.300s", r.Method, r.URL.Path, problem)
	}
	w.WriteHeader(response.Code)
	_, _ = w.Write(response.Body.Bytes())
}

func (v *validator) check(r *http.Request, body []byte, response *httptest.ResponseRecorder) (problems []string) {
	route, params := v.route(r)
	if route == nil {
		return []string{"no such operation"}
	}
	v.operations[r.Method+" "+route.Path]++
	options := &openapi3filter.Options{ExcludeRequestBody: true, AuthenticationFunc: openapi3filter.NoopAuthenticationFunc}
	known := r.Clone(r.Context())
	query := r.URL.Query()
	for name := range query {
		if documentedElsewhere[v.kind+" "+name] != "" {
			query.Del(name)
		} else if !hasParameter(slices.Concat(route.PathItem.Parameters, route.Operation.Parameters), name) {
			problems = append(problems, "unknown parameter "+name)
		}
	}
	known.URL.RawQuery = query.Encode()
	if err := openapi3filter.ValidateRequest(r.Context(), &openapi3filter.RequestValidationInput{Request: known, PathParams: params, Route: route, Options: options}); err != nil {
		problems = append(problems, err.Error())
	}
	switch spec := route.Operation.RequestBody; {
	case spec == nil && len(body) > 0, spec != nil && spec.Value.Required && len(body) == 0:
		problems = append(problems, "the request body is unexpected or missing")
	case len(body) > 0:
		problems = append(problems, v.checkBody("request", spec.Value.Content.Get(r.Header.Get("Content-Type")), body)...)
	}
	spec := route.Operation.Responses.Status(response.Code)
	if spec == nil {
		return append(problems, fmt.Sprint("unknown status ", response.Code))
	}
	if response.Code >= 400 && len(spec.Value.Content) == 0 { // Telnyx lists only the status
		return problems
	}
	if spec.Value.Content.Get(r.Header.Get("Accept")) == nil {
		problems = append(problems, "no response of type "+r.Header.Get("Accept"))
	}
	return append(problems, v.checkBody("response", spec.Value.Content.Get(response.Header().Get("Content-Type")), response.Body.Bytes())...)
}

// route finds the operation with the fewest path parameters that matches a request.
func (v *validator) route(r *http.Request) (best *routers.Route, params map[string]string) {
	segments := strings.Split(v.theirs+strings.TrimPrefix(r.URL.Path, v.ours), "/")
	for template, item := range v.doc.Paths.Map() {
		found := map[string]string{}
		matches := slices.EqualFunc(strings.Split(template, "/"), segments, func(want, got string) bool {
			if strings.HasPrefix(want, "{") {
				found[strings.Trim(want, "{}")] = got
				return true
			}
			return want == got
		})
		if op := item.GetOperation(r.Method); matches && op != nil && (best == nil || len(found) < len(params)) {
			best, params = &routers.Route{Spec: v.doc, Path: template, PathItem: item, Method: r.Method, Operation: op}, found
		}
	}
	return best, params
}

// hasParameter looks up a query parameter such as filter[inserted_at][gte].
func hasParameter(all openapi3.Parameters, name string) bool {
	path := strings.Split(strings.ReplaceAll(name, "]", ""), "[")
	p := all.GetByInAndName("query", path[0])
	if p == nil {
		return false
	}
	schemas := []*openapi3.Schema{p.Schema.Value}
	for _, key := range path[1:] {
		schemas = children(schemas, key)
	}
	return len(schemas) > 0
}

// variants returns schemas together with their alternatives and array items.
func variants(schemas []*openapi3.Schema) (all []*openapi3.Schema) {
	for _, s := range schemas {
		all = append(all, s)
		for _, ref := range slices.Concat(s.AllOf, s.AnyOf, s.OneOf, openapi3.SchemaRefs{s.Items}) {
			if ref != nil {
				all = append(all, variants([]*openapi3.Schema{ref.Value})...)
			}
		}
	}
	return all
}

// children returns the schemas of a property.
func children(schemas []*openapi3.Schema, name string) (all []*openapi3.Schema) {
	for _, s := range variants(schemas) {
		if ref := s.Properties[name]; ref != nil {
			all = append(all, ref.Value)
		}
	}
	return all
}

func (v *validator) checkBody(what string, media *openapi3.MediaType, body []byte) []string {
	if media == nil {
		return []string{what + ": unknown media type"}
	}
	var schemas []*openapi3.Schema
	if media.Schema != nil {
		schemas = append(schemas, media.Schema.Value)
	}
	if v.kind == "bandwidth" {
		var root element
		if err := xml.Unmarshal(body, &root); err != nil {
			return []string{what + ": " + err.Error()}
		}
		return root.check(what, schemas, examplesOf(media))
	}
	var value any
	err := json.Unmarshal(body, &value)
	if err == nil {
		options := []openapi3.SchemaValidationOption{openapi3.EnableFormatValidation()}
		if strings.HasPrefix(v.doc.OpenAPI, "3.1") {
			options = append(options, openapi3.EnableJSONSchema2020())
		}
		err = media.Schema.Value.VisitJSON(value, options...)
	}
	if err != nil {
		return []string{what + ": " + err.Error()}
	}
	return v.unknownFields(what, schemas, value)
}

func (v *validator) unknownFields(path string, schemas []*openapi3.Schema, value any) (problems []string) {
	switch value := value.(type) {
	case []any:
		for _, item := range value {
			problems = append(problems, v.unknownFields(path, schemas, item)...)
		}
	case map[string]any:
		for name, field := range value {
			if known := children(schemas, name); len(known) > 0 {
				problems = append(problems, v.unknownFields(path+"."+name, known, field)...)
			} else if documentedElsewhere[v.kind+" "+name] == "" {
				problems = append(problems, "unknown field "+path+"."+name)
			}
		}
	}
	return problems
}

// element is an XML element. Bandwidth's schemas omit much that its examples show, and the examples
// do not validate against them. An element must therefore be in the schema or in an example, and
// its value must fit the schema if that has it.
type element struct {
	XMLName  xml.Name
	Text     string    `xml:",chardata"`
	Children []element `xml:",any"`
}

func examplesOf(media *openapi3.MediaType) (all []element) {
	for _, e := range media.Examples {
		var root element
		if text, _ := e.Value.Value.(string); xml.Unmarshal([]byte(strings.TrimSpace(text)), &root) == nil {
			all = append(all, root)
		}
	}
	return all
}

// check validates an element against the schemas of its parent and its peers in the examples.
func (e *element) check(path string, parents []*openapi3.Schema, peers []element) (problems []string) {
	path += "/" + e.XMLName.Local
	schemas := children(parents, e.XMLName.Local)
	peers = slices.DeleteFunc(slices.Clone(peers), func(p element) bool { return p.XMLName != e.XMLName })
	if len(schemas)+len(peers) == 0 && documentedElsewhere["bandwidth "+e.XMLName.Local] == "" {
		return []string{"unknown element " + path}
	}
	if text := strings.TrimSpace(e.Text); text != "" && len(schemas) > 0 {
		var typed any
		_ = json.Unmarshal([]byte(text), &typed) // a number or a Boolean
		fits := func(s *openapi3.Schema) bool {
			return s.VisitJSON(text, openapi3.EnableFormatValidation()) == nil || typed != nil && s.VisitJSON(typed) == nil
		}
		if !slices.ContainsFunc(schemas, fits) {
			problems = append(problems, fmt.Sprintf("invalid value %q in %s", text, path))
		}
	}
	var below []element
	for _, p := range peers {
		below = append(below, p.Children...)
	}
	if len(schemas) == 0 {
		schemas = parents // the schema leaves out the wrapper of an array item
	}
	for i := range e.Children {
		problems = append(problems, e.Children[i].check(path, schemas, below)...)
	}
	return problems
}
