package main

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestSettingsThatCannotBeRead(t *testing.T) {
	name := filepath.Join(t.TempDir(), "cutoverctl.yaml")
	for text, want := range map[string]string{
		"default: a\nedges:\n\t- { name: a }\n":                           "line 3: invalid YAML: found character that cannot start any token; indent with spaces",
		"edges: [ { name: a }\nx: 1\n":                                    "line 2: invalid YAML: did not find expected ',' or ']'; check this line",
		"edges:\n  - { name: a, url: \"http://127.0.0.1\", tokn: x }\n":   "line 2: unknown key tokn",
		"edges:\n  - { name: a, url: \"http://127.0.0.1\" }\n---\nx: 1\n": "", // what follows was never read
		"": "",
	} {
		if err := os.WriteFile(name, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
		_, err := readSettings(name)
		if want == "" {
			if err != nil {
				t.Errorf("%q: %v", text, err)
			}
			continue
		}
		if !errors.As(err, new(badUsage)) || !strings.Contains(err.Error(), want) || !strings.HasPrefix(err.Error(), name) {
			t.Errorf("%q: %v, want %s", text, err, want)
		}
	}
}
