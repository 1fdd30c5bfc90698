package filter

import (
	"strings"
	"testing"
	"time"
)

type note struct {
	Kind string `json:"kind" enum:"rejected,jeopardy"`
}

type named struct {
	ID string `json:"id"`
}

type item struct {
	named
	Customer string     `json:"customer,omitempty"`
	Count    int        `json:"count"`
	Ready    bool       `json:"ready,omitempty"`
	Due      *time.Time `json:"due,omitempty"`
	Notes    []note     `json:"notes,omitempty"`
	Last     *note      `json:"last,omitempty"`
	Tags     []string   `json:"tags"`
	Secret   string     `json:"-"`
}

var (
	due   = time.Date(2026, 3, 4, 16, 0, 0, 0, time.UTC)
	items = []item{
		{named: named{"a"}, Customer: "Acme, Inc.", Count: 5, Ready: true, Due: &due, Notes: []note{{"rejected"}, {"jeopardy"}}},
		{named: named{"b"}, Customer: "x|y", Count: 50, Last: &note{"rejected"}, Tags: []string{"p", "q"}},
		{named: named{"c"}},
	}
)

func TestCompile(t *testing.T) {
	for expressions, want := range map[string]string{
		"id=a,c": "ac", "id!=a,c": "b", "id=a|count>10": "ab", "id=a,b & count>10": "b", "id=": "",
		"customer=Acme, Inc.": "a", "customer~acme": "a", "customer=x|y": "b", "customer=": "c", "customer!=": "ab",
		"count=5": "a", "count<5": "c", "ready=true": "a", "ready=false": "bc",
		"due<2026-03-04T17:00:00Z": "a", "due>2026-03-04T17:00:00+02:00": "a", "due>2026-03-04T16:00:00Z": "", "due=": "bc", "due~2026-03-04": "a",
		"notes.kind=jeopardy": "a", "notes.kind!=rejected": "bc", "notes.kind!=": "a", "last.kind=rejected": "b", "last.kind!=,jeopardy": "b", "tags=q": "b",
	} {
		match, err := Compile[item](strings.Split(expressions, " & "))
		if err != nil {
			t.Errorf("%s: %v", expressions, err)
			continue
		}
		got := ""
		for i := range items {
			if match(&items[i]) {
				got += items[i].ID
			}
		}
		if got != want {
			t.Errorf("%s matches %q, want %q", expressions, got, want)
		}
	}
}

func TestCompileErrors(t *testing.T) {
	for expression, want := range map[string]string{
		"": "expected FIELD=VALUE", "acme": "expected FIELD=VALUE", "id=a|cnt=1": "valid fields: count, customer, due, id, last, notes, ready, tags",
		"secret=x": "unknown field", "id.x=1": "unknown field", "notes=x": "with dot notation: kind", "notes.kind=late": "not one of rejected,jeopardy",
		"ready=yes": "not true or false", "count>many": "not a numeric value", "due<monday": "invalid time", "id<b": "numeric and time fields",
	} {
		if _, err := Compile[item]([]string{expression}); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: got %v, want %q", expression, err, want)
		}
	}
}

// An expression is rejected, or evaluates on every item without a panic.
func FuzzCompile(f *testing.F) {
	for _, seed := range []string{"id=a,b|count>1", "due<2026-03-04T17:00:00Z", "notes.kind!=", "last.kind~r", "tags=p"} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, expression string) {
		if got := strings.Join(splitAlternatives(expression), "|"); got != expression {
			t.Fatalf("splitting changed %q to %q", expression, got)
		}
		if match, err := Compile[item]([]string{expression}); err == nil {
			for i := range items {
				match(&items[i])
			}
		}
	})
}
