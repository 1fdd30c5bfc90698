//go:build linux

package manual

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/speakops/sipedge/integration/internal/lab"
)

// exception is a kind of command that this package does not run.
type exception struct {
	pattern string
	reason  string

	// file is another test that runs such commands, and text shows that it still does.
	file, text string
}

const cleanMachine = "integration/packaging/guest.sh"

var exceptions = []exception{
	{`^systemctl enable --now sipedge$`, "needs systemd", cleanMachine, "systemctl enable --now sipedge"},
	{`^systemctl kill -s SIGUSR2 sipedge$`, "needs systemd", cleanMachine, "systemctl kill -s SIGUSR2 sipedge"},
	{`^systemctl (restart|stop) sipedge$`, "needs systemd; a restart includes a stop", cleanMachine, "systemctl restart sipedge"},
	{`^apt-get install \./dist/sipedge_\*\.deb$`, "changes the host; the package is installed with dpkg", cleanMachine, "dpkg -i"},
	{`^(docker|podman) load$`, "needs a container engine", cleanMachine, "docker load"},
	{pattern: `^skopeo copy$`, reason: "needs a registry"},
	{pattern: `^kubectl (create secret generic sipedge |scale$)`, reason: "needs a cluster"},
	{`^helm install edge configs/deploy/chart `, "needs a cluster; an API server validates the rendered chart", "integration/chart_test.go", `"template", "edge"`},
	{`^\./integration/package dist$`, "takes minutes", "integration/package_test.go", "func TestPackages("},
	{`^go -C integration/testdata/collector run \.$`, "takes minutes to build", "integration/collector_test.go", `"collector"`},
	{`^go install \./cmd/sipedge \./cmd/cutoverctl$`, "the lab builds both programs", "integration/internal/lab/build.go", `"./cmd/"`},
	{pattern: `^(\./integration/(test|packaging/clean-machine)|([A-Z_]+=\S+ )*go test)\b`, reason: "is itself a test"},
	{pattern: `^(go run \./integration/)?bench\b`, reason: "is a benchmark, which needs an idle machine"},
	{pattern: `^go doc \./`, reason: "only prints comments"},
}

func exceptionFor(line string) *exception {
	for i, e := range exceptions {
		if regexp.MustCompile(e.pattern).MatchString(line) {
			return &exceptions[i]
		}
	}
	return nil
}

var (
	sourcePath = regexp.MustCompile(`(?:^| )(\./(?:cmd|cutover|integration|sipedge)\S*)`)
	testFilter = regexp.MustCompile(`-(?:run|bench) '?([A-Z][^' /]*)`)
	testFunc   = regexp.MustCompile(`(?m)^func ((?:Test|Benchmark)\w+)\(`)
)

// verify checks what it can without running a command: that the other test still covers it,
// and that the directories, tests and benchmarks that it names exist.
func (e *exception) verify(t *testing.T, line string) {
	if e.file != "" && !strings.Contains(read(t, filepath.Join(lab.Root(), e.file)), e.text) {
		t.Errorf("%s: %s no longer contains %q", line, e.file, e.text)
	}
	var tests []string
	for _, m := range sourcePath.FindAllStringSubmatch(line, -1) {
		path := filepath.Join(lab.Root(), m[1])
		if _, err := os.Stat(path); err != nil {
			t.Errorf("%s: %v", line, err)
		}
		files, _ := filepath.Glob(filepath.Join(path, "*_test.go")) // the pattern is valid
		for _, file := range files {
			for _, f := range testFunc.FindAllStringSubmatch(read(t, file), -1) {
				tests = append(tests, f[1])
			}
		}
	}
	for _, m := range testFilter.FindAllStringSubmatch(line, -1) {
		if !slices.ContainsFunc(tests, regexp.MustCompile(m[1]).MatchString) {
			t.Errorf("%s: no test matches %s", line, m[1])
		}
	}
}

func TestEveryExceptionIsUsed(t *testing.T) {
	used := map[*exception]bool{}
	for _, p := range readPages(t) {
		for _, c := range p.commands {
			used[exceptionFor(c.line)] = true
		}
	}
	for i, e := range exceptions {
		if !used[&exceptions[i]] {
			t.Errorf("no command matches %s", e.pattern)
		}
	}
}
