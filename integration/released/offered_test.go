package released

import (
	"fmt"
	"os/exec"
	"regexp"
	"slices"
	"strings"
	"testing"

	"go.yaml.in/yaml/v3"

	"github.com/speakops/sipedge/configs"
	"github.com/speakops/sipedge/integration/internal/lab"
)

// Every command and flag is still there.
func TestCommands(t *testing.T) {
	t.Parallel()
	bins, done, err := lab.Build()
	if err != nil {
		t.Fatal(err)
	}
	defer done()
	eachRelease(t, func(t *testing.T, dir string) {
		for line := range strings.Lines(string(read(t, dir, "commands.txt"))) {
			command, flags, _ := strings.Cut(strings.TrimSpace(line), " --")
			now := flagsOf(t, bins, strings.Fields(command)...)
			for flag := range strings.SplitSeq(flags, " --") {
				if !slices.Contains(now, flag) {
					t.Errorf("%s has no --%s any more", command, flag)
				}
			}
		}
	})
}

var option = regexp.MustCompile(`(?m)^ {2,6}(?:-\w, )?--([\w-]+)`)

// help is what a command says of itself.
func help(t testing.TB, bins []string, command ...string) string {
	t.Helper()
	for _, bin := range bins {
		if at, ok := strings.CutPrefix(bin, strings.ToUpper(command[0])+"_BIN="); ok {
			out, err := exec.Command(at, append(command[1:len(command):len(command)], "--help")...).CombinedOutput()
			if err != nil {
				t.Errorf("%s --help: %v\n%s", strings.Join(command, " "), err, out)
			}
			return string(out)
		}
	}
	t.Fatalf("there is no %s", command[0])
	return ""
}

func flagsOf(t testing.TB, bins []string, command ...string) (flags []string) {
	t.Helper()
	for _, m := range option.FindAllStringSubmatch(help(t, bins, command...), -1) {
		flags = append(flags, m[1])
	}
	return flags
}

var absent = regexp.MustCompile(`cannot be read: |cannot read the secret: |environment variable .* is not set|has no credentials`)

// Every configuration key is still taken, with values that were good. The files and
// variables that they name are not there.
func TestConfigurationKeys(t *testing.T) {
	eachRelease(t, func(t *testing.T, dir string) {
		_, _, err := configs.Parse("every-key.yaml", read(t, dir, "every-key.yaml"),
			func(string) (string, bool) { return "", false }, func(name string) ([]byte, error) { return nil, fmt.Errorf("%s: no such file", name) })
		for line := range strings.Lines(fmt.Sprint(err)) {
			if !absent.MatchString(line) {
				t.Error(line)
			}
		}
	})
}

// Every route of the admin API is still there, with every field, parameter and answer.
func TestAdminAPI(t *testing.T) {
	document := func(t *testing.T, parts ...string) (doc any) {
		t.Helper()
		if err := yaml.Unmarshal(read(t, parts...), &doc); err != nil {
			t.Fatal(err)
		}
		return doc
	}
	eachRelease(t, func(t *testing.T, dir string) {
		for _, gone := range lacking("", document(t, dir, "openapi.yaml"), document(t, lab.Root(), "sipedge", "admin", "openapi.yaml")) {
			t.Error(gone)
		}
	})
}

// lacking is what a description of an API has and a later one lacks. Texts for people
// may change.
func lacking(at string, then, now any) (all []string) {
	switch then := then.(type) {
	case map[string]any:
		now, _ := now.(map[string]any)
		for name, value := range then {
			if !slices.Contains([]string{"description", "summary", "examples", "version"}, name) {
				all = append(all, lacking(at+"/"+name, value, now[name])...)
			}
		}
	case []any:
		now, _ := now.([]any)
		for _, value := range then {
			if !slices.ContainsFunc(now, func(n any) bool { return lacking("", value, n) == nil }) {
				all = append(all, fmt.Sprintf("%s: %v is gone", at, value))
			}
		}
	default:
		if then != now {
			all = append(all, fmt.Sprintf("%s was %v and is %v", at, then, now))
		}
	}
	return all
}

// Every metric still has its name; sipedge/observe compares that file with what an edge
// says.
func TestMetricNames(t *testing.T) {
	now := string(read(t, lab.Root(), "sipedge", "observe", "testdata", "metrics.txt"))
	eachRelease(t, func(t *testing.T, dir string) {
		for name := range strings.FieldsSeq(string(read(t, dir, "metrics.txt"))) {
			if !strings.Contains(now, "\n"+name+"{") && !strings.Contains(now, "\n"+name+" ") && !strings.HasPrefix(now, name) {
				t.Errorf("%s is gone", name)
			}
		}
	})
}
