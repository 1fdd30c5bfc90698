//go:build carrierspecs

package fetch

import (
	"maps"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/getkin/kin-openapi/openapi3"

	"github.com/speakops/sipedge/cutover/internal/carrier"
)

// orderOperations return a port-in order, or a page of its numbers.
var orderOperations = map[string][]string{
	"telnyx":    {"GET /porting_orders/{id}", "GET /porting_phone_numbers"},
	"bandwidth": {"GET /accounts/{accountId}/portins/{orderId}", "PUT /accounts/{accountId}/portins/{orderId}", "POST /accounts/{accountId}/portins"},
	"sinch":     {"GET /orders/portIns/{orderId}"},
	"twilio":    {"GET /v1/Porting/PortIn/{PortInRequestSid}"},
}

// checkKnownFields requires carrier.KnownFields to be exactly the names in the schemas and examples
// of an order, apart from those that are documented elsewhere.
func checkKnownFields(t *testing.T, kind string, doc *openapi3.T) {
	names := fieldNames{}
	for _, operation := range orderOperations[kind] {
		method, path, _ := strings.Cut(operation, " ")
		responses := doc.Paths.Value(path).GetOperation(method).Responses
		for _, status := range []int{http.StatusOK, http.StatusCreated} {
			if response := responses.Status(status); response != nil {
				names.addContent(response.Value.Content)
			}
		}
	}
	for _, name := range carrier.KnownFields(kind) {
		if !names[name] && documentedElsewhere[kind+" "+name] == "" {
			t.Errorf("known field %s is not in the file", name)
		}
		delete(names, name)
	}
	if len(names) > 0 {
		t.Errorf("add to knownFields: %s", slices.Sorted(maps.Keys(names)))
	}
	t.Logf("%d known fields", len(carrier.KnownFields(kind)))
}

type fieldNames map[string]bool

func (names fieldNames) addContent(content openapi3.Content) {
	for _, media := range content {
		if media.Schema != nil {
			names.addSchema(media.Schema.Value)
		}
		names.addExample(media.Example)
		for _, example := range media.Examples {
			names.addExample(example.Value.Value)
		}
	}
}

func (names fieldNames) addSchema(schema *openapi3.Schema) {
	for _, s := range variants([]*openapi3.Schema{schema}) {
		names.addExample(s.Example)
		for name, property := range s.Properties {
			names[name] = true
			names.addSchema(property.Value)
		}
	}
}

var startTag = regexp.MustCompile(`<([A-Za-z]\w*)`)

func (names fieldNames) addExample(v any) {
	switch v := v.(type) {
	case string:
		for _, m := range startTag.FindAllStringSubmatch(v, -1) {
			names[m[1]] = true
		}
	case []any:
		for _, item := range v {
			names.addExample(item)
		}
	case map[string]any:
		for name, value := range v {
			names[name] = true
			names.addExample(value)
		}
	}
}
