package document

import (
	"strings"
	"testing"
)

func TestWhatIsNotOneDocument(t *testing.T) {
	for text, want := range map[string]struct {
		line    int
		problem string
		remedy  string
		first   bool // a document can be read all the same
	}{
		"a: 1\n":                  {first: true},
		"":                        {},
		"# nothing\n":             {},
		"a: 1\n---\nb: 2\n":       {2, "found a second YAML document", "keep one thing per file", true},
		"a: 1\n---\nb: [\n":       {4, "invalid YAML: did not find expected node content", "brackets", true},
		"a:\n\tb: 1\n":            {2, "invalid YAML: found character that cannot start any token", "spaces instead of tabs", false},
		"a: 1\nb: &\n":            {2, "invalid YAML: did not find expected alphabetic or numeric character", "quotes", false},
		"a: [1, 2\nb: 3\n":        {2, "invalid YAML: did not find expected ',' or ']'", "brackets", false},
		"a: 1\nb: \"never ends\n": {2, "invalid YAML: found unexpected end of stream", "quotes", false},
	} {
		root, got := Read([]byte(text), "thing")
		if got == nil {
			got = &Mistake{}
		}
		if (root != nil) != want.first || got.Line != want.line || got.Problem != want.problem || !strings.Contains(got.Remedy, want.remedy) {
			t.Errorf("%q: %+v, a document: %v", text, *got, root != nil)
		}
	}
}

func FuzzRead(f *testing.F) {
	for _, seed := range []string{"a: 1\n", "a: &x [*x]\n", "---\n---\n", "a:\n\t- b", "%YAML 1.2\n---\n", "\xff\xfe", "? [a]\n: b"} {
		f.Add([]byte(seed))
	}
	f.Fuzz(func(t *testing.T, text []byte) {
		if _, mistake := Read(text, "thing"); mistake != nil && (mistake.Problem == "" || mistake.Remedy == "" || mistake.Line < 0 || mistake.Line > len(text)+1) {
			t.Errorf("%+v", *mistake)
		}
	})
}
