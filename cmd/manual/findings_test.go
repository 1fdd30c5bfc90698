package manual

import (
	"regexp"
	"strings"
	"testing"

	"github.com/speakops/sipedge/cutover/order"
)

var findingRow = regexp.MustCompile("(?m)^\\| `(\\w+)` \\|(.*)\\|(.*)\\|(.*)\\|$")

func TestFindingsPageMatchesLint(t *testing.T) {
	page, err := Markdown("findings")
	if err != nil {
		t.Fatal(err)
	}
	undocumented := map[string]order.Known{}
	for _, k := range order.Catalogue() {
		undocumented[k.Name] = k
	}
	plain := func(cell string) string { return strings.TrimSpace(strings.ReplaceAll(cell, "`", "")) }
	for _, row := range findingRow.FindAllStringSubmatch(string(page), -1) {
		got := order.Known{Name: row[1], Severity: order.Severity(plain(row[2])), Means: plain(row[3])}
		switch want, ok := undocumented[got.Name]; {
		case !ok:
			t.Errorf("%s is not a lint finding, or is listed twice", got.Name)
		case got != want:
			t.Errorf("the page has %q, want %q", got, want)
		case plain(row[4]) == "":
			t.Errorf("%s has no fix", got.Name)
		}
		delete(undocumented, got.Name)
	}
	for name := range undocumented {
		t.Errorf("findings.md has no entry for %s", name)
	}
}
