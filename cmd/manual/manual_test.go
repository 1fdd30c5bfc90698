package manual

import (
	"bytes"
	"flag"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/charmbracelet/x/ansi"
)

var update = flag.Bool("update", false, "write configuration.md again")

var link = regexp.MustCompile(`\]\(([^)#]+)[^)]*\)`)

func TestPagesAreListedAndLinked(t *testing.T) {
	names, err := fs.Glob(files, "*.md")
	if err != nil {
		t.Fatal(err)
	}
	readme, err := os.ReadFile("../../README.md")
	if err != nil {
		t.Fatal(err)
	}
	part := ""
	for _, p := range Pages() {
		row := fmt.Sprintf("| [%s](cmd/manual/%s.md) | %s |", p.Name, p.Name, p.About)
		if p.Part != part {
			part, row = p.Part, fmt.Sprintf("| **%s** | |\n%s", p.Part, row)
		}
		if !bytes.Contains(readme, []byte(row)) {
			t.Errorf("README.md lacks the row\n%s", row)
		}
		i := slices.Index(names, p.Name+".md")
		if i < 0 {
			t.Errorf("there is no page %s", p.Name)
			continue
		}
		names = slices.Delete(names, i, i+1)
	}
	if len(names) > 0 {
		t.Errorf("these pages are not listed: %s", names)
	}
}

func TestLinksLeadSomewhere(t *testing.T) {
	pages, err := filepath.Glob("*.md")
	if err != nil {
		t.Fatal(err)
	}
	for _, page := range append(pages, "../../README.md") {
		text, err := os.ReadFile(page)
		if err != nil {
			t.Fatal(err)
		}
		if !strings.HasPrefix(string(text), "# ") {
			t.Errorf("%s begins without a title", page)
		}
		for _, m := range link.FindAllStringSubmatch(string(text), -1) {
			if strings.Contains(m[1], "://") {
				continue
			}
			if _, err := os.Stat(filepath.Join(filepath.Dir(page), m[1])); err != nil {
				t.Errorf("%s links to %s: %v", page, m[1], err)
			}
		}
	}
}

func TestPrint(t *testing.T) {
	for _, c := range []struct{ word, want, fails string }{
		{"", "first-call", ""},
		{"trunks", "Connect trunks and gateways\n", ""},
		{"trunks.md", "Connect trunks and gateways\n", ""},
		{"Losing_Provider", "words: ", ""},
		{"blorgh", "", `no manual page matches "blorgh"`},
	} {
		var out strings.Builder
		err := Print(&out, c.word)
		if c.fails != "" {
			if err == nil || !strings.Contains(err.Error(), c.fails) {
				t.Errorf("%q: %v, want %q", c.word, err, c.fails)
			}
			continue
		}
		if err != nil || !strings.Contains(out.String(), c.want) {
			t.Errorf("%q: %v, and no %q in\n%s", c.word, err, c.want, out.String())
		}
	}
}

// People look with their own words, not with those of the page.
func TestPeopleFindThePage(t *testing.T) {
	for question, want := range map[string]string{
		"a carrier calls from a changed address": "trunks",
		"install service":                        "upgrade",
		"redis down":                             "redis",
		"spreadsheet":                            "numbers",
		"answered but silence":                   "trouble",
		"encrypt a trunk":                        "trunks",
		"how do I roll back a cutover":           "cutovers",
		"upgrade while calls are up":             "upgrade",
		"Redis is gone":                          "backup",
		"stop an edge without cutting calls":     "operate",
		"restart sigusr2":                        "operate",
		"renew certificate":                      "security",
		"nftables":                               "security",
		"import an order from telnyx":            "carriers",
		"a call of yesterday":                    "trouble",
		"gateways_failed alert":                  "telemetry",
		"who may approve":                        "cutovers",
		"grafana":                                "telemetry",
		"kubernetes":                             "containers",
	} {
		best, _ := Find(question)
		var pages []string
		for _, p := range best[:min(4, len(best))] {
			pages = append(pages, p.Page)
		}
		if !slices.Contains(pages, want) {
			t.Errorf("%q leads to %s, not to %s", question, pages, want)
		}
	}
}

// A command can be copied from a terminal: it breaks between its words alone, and no line is
// wider than the terminal.
func TestLayout(t *testing.T) {
	const source = "# Title\n\nRun `cutoverctl edges declare-off edge-2 --reason \"gone\"` and [read on](x.md).\n\n" +
		"| what | do |\n|---|---|\n| an edge that is silent | `cutoverctl edges declare-off edge-2 --reason \"its host is gone\"` |\n| b | c |\n\n" +
		"1. one\n2. two that is long enough to need a second line here\n\n```sh\nsipedge dev\n```\n"
	l := layout{width: 48}
	const want = `Title

  Run ` + "`cutoverctl edges declare-off edge-2" + `
  --reason "gone"` + "`" + ` and read on.

  what          do
  ---------------------------------------------
  an edge       ` + "`cutoverctl edges declare-off" + `
  that is       edge-2 --reason "its host is
  silent        gone"` + "`" + `

  b             c

  1. one
  2. two that is long enough to need a second
     line here

    sipedge dev
`
	if got := l.page([]byte(source)); got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
	for _, p := range Pages() {
		source, err := Markdown(p.Name)
		if err != nil {
			t.Fatal(err)
		}
		l := layout{width: 100, colour: true}
		code := false
		for line := range strings.Lines(l.page(source)) {
			code = strings.HasPrefix(line, "    ") // which is left as it is
			if wide := ansi.StringWidth(strings.TrimSuffix(line, "\n")); wide > 100 && !code {
				t.Errorf("%s: %d columns: %s", p.Name, wide, line)
			}
		}
	}
}

func TestEveryAlertIsExplained(t *testing.T) {
	rules, err := os.ReadFile("../../configs/dashboards/alerts.yaml")
	if err != nil {
		t.Fatal(err)
	}
	page, err := os.ReadFile("telemetry.md")
	if err != nil {
		t.Fatal(err)
	}
	alerts := regexp.MustCompile(`alert: (\w+)`).FindAllSubmatch(rules, -1)
	if len(alerts) == 0 {
		t.Fatal("alerts.yaml has no alert")
	}
	for _, alert := range alerts {
		if !bytes.Contains(page, fmt.Appendf(nil, "`%s`", alert[1])) {
			t.Errorf("telemetry.md does not explain %s", alert[1])
		}
	}
}

// The page has the example as it is. -update writes it again.
func TestConfigurationPage(t *testing.T) {
	example, err := os.ReadFile("../../configs/edge.example.yaml")
	if err != nil {
		t.Fatal(err)
	}
	page, err := os.ReadFile("configuration.md")
	if err != nil {
		t.Fatal(err)
	}
	const fence = "```yaml\n"
	intro, _, ok := strings.Cut(string(page), fence)
	if !ok {
		t.Fatal("configuration.md has no yaml block")
	}
	want := intro + fence + string(example) + "```\n"
	if *update {
		if err := os.WriteFile("configuration.md", []byte(want), 0o644); err != nil {
			t.Fatal(err)
		}
	} else if string(page) != want {
		t.Error("configs/edge.example.yaml has changed: go test ./cmd/manual -update takes it into configuration.md")
	}
}

var apiPath = regexp.MustCompile("`(/(?:v1/|healthz|readyz)[^` ]*)`")

// Paths that the pages name are those of the admin API.
func TestPathsAreThere(t *testing.T) {
	api, err := os.ReadFile("../../sipedge/admin/openapi.yaml")
	if err != nil {
		t.Fatal(err)
	}
	found := 0
	for _, p := range Pages() {
		text, err := files.ReadFile(p.Name + ".md")
		if err != nil {
			t.Fatal(err)
		}
		for _, m := range apiPath.FindAllStringSubmatch(string(text), -1) {
			if found++; !bytes.Contains(api, []byte("\n  "+m[1]+":\n")) {
				t.Errorf("%s.md: the API has no %s", p.Name, m[1])
			}
		}
	}
	if found < 15 {
		t.Errorf("only %d paths were found", found)
	}
}
