package admin

import (
	"encoding/json"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/speakops/sipedge/cutover/order"
)

// Package order takes what the document says of an event, with every key; and the document
// has every event that people may tell.
func TestEventsAreAsTheDocumentSays(t *testing.T) {
	var described []string
	for _, ev := range orderEvents {
		v := reflect.New(reflect.TypeOf(ev)).Elem()
		fill(t, v)
		text, err := json.Marshal(v.Interface())
		if err != nil {
			t.Fatal(err)
		}
		taken, err := order.DecodeEvent(text, time.LoadLocation)
		if err != nil {
			t.Errorf("%s: %v", text, err)
			continue
		}
		described = append(described, order.EventName(taken))
	}
	_, err := order.DecodeEvent([]byte(`{"event":"none"}`), time.LoadLocation)
	_, all, _ := strings.Cut(err.Error(), "use one of: ")
	fleets := []string{"arm_started", "arm_failed", "arm_committed", "cutover_cancelled", "cancel_failed", "cutover_flipped", "cutover_rolled_back", "cutover_settled"}
	for _, name := range strings.Split(all, ", ") {
		if !slices.Contains(described, name) && !slices.Contains(fleets, name) {
			t.Errorf("the document says nothing of %q", name)
		}
	}
}

// fill gives every field of a description a value that it allows.
func fill(t *testing.T, v reflect.Value) {
	t.Helper()
	for i := range v.NumField() {
		f, tag := v.Field(i), v.Type().Field(i).Tag
		word, _, _ := strings.Cut(tag.Get("enum"), ",")
		switch {
		case f.Kind() == reflect.Struct:
			fill(t, f)
		case f.Kind() == reflect.Slice:
			f.Set(reflect.ValueOf([]string{tag.Get("example")}))
		case word != "":
			f.SetString(word)
		case tag.Get("format") != "":
			f.SetString("2026-02-20T00:00:00Z")
		case tag.Get("example") != "":
			f.SetString(tag.Get("example"))
		case v.Type().Field(i).Name == "Until":
			f.SetString("2026-03-03 12:00 America/Chicago")
		default:
			f.SetString("north")
		}
	}
}
