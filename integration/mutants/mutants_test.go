//go:build nightly

package mutants

import (
	"encoding/json"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/speakops/sipedge/integration/internal/checklist"
	"github.com/speakops/sipedge/integration/internal/lab"
)

// TestEveryRuleIsHeld takes the rules of the security checklist away one by one.
func TestEveryRuleIsHeld(t *testing.T) {
	var all []trial
	for _, b := range checklist.Breaks {
		all = append(all, trial{b.Topic + " " + b.What, []checklist.Edit{{File: b.File, Old: b.Old, New: b.New}}, b.Test})
	}
	play(t, all)
}

// TestProtocol takes the rules of the cutover protocol away one by one.
func TestProtocol(t *testing.T) { play(t, trials(checklist.Protocol)) }

// TestOneOfTwoIsEnough says why some rules are taken away together with another.
func TestOneOfTwoIsEnough(t *testing.T) {
	for _, one := range trials(checklist.Enough) {
		if out, err := one.run("-overlay", without(t, one.edits)); err != nil {
			t.Errorf("%s: red without one of two rules: %v\n%s", one.name, err, out)
		}
	}
}

// trials are the mutations with each of their tests.
func trials(mutations []checklist.Mutation) (all []trial) {
	for _, m := range mutations {
		for _, test := range m.Tests {
			all = append(all, trial{m.What, m.EditsFor(test), test})
		}
	}
	return all
}

// trial is a test that must be red with the edits, and green without them.
type trial struct {
	name  string
	edits []checklist.Edit
	test  string // folder:Test, or folder:Test/ for its subtest of that name
}

// play runs the tests on the source as it is, and then each without its rule. Where the
// source has changed so that a rule is not found any more, the checklist wants the new text.
func play(t *testing.T, trials []trial) {
	t.Run("whole", func(t *testing.T) {
		whole := map[string][]string{}
		for _, one := range trials {
			pkg, name, _ := strings.Cut(strings.TrimSuffix(one.test, "/"), ":")
			if !slices.Contains(whole[pkg], name) {
				whole[pkg] = append(whole[pkg], name)
			}
		}
		for _, pkg := range slices.Sorted(maps.Keys(whole)) {
			if out, err := run(pkg, "^("+strings.Join(whole[pkg], "|")+")$"); err != nil {
				t.Fatalf("with every rule in place %s is red: %v\n%s", pkg, err, out)
			}
		}
	})
	if t.Failed() {
		return
	}
	for _, one := range trials {
		t.Run(strings.ReplaceAll(one.name+" in "+one.test, "/", " "), func(t *testing.T) {
			t.Parallel() // most of them wait for clocks
			out, err := one.run("-overlay", without(t, one.edits))
			switch {
			case strings.Contains(out, "[build failed]") || strings.Contains(out, "[setup failed]"):
				t.Errorf("it does not build any more, which shows nothing:\n%s", out)
			case err == nil:
				t.Errorf("%s is green without the rule", one.test)
			case !strings.Contains(out, "--- FAIL") && !strings.Contains(out, "panic"):
				t.Errorf("it ended with %v, and not with a failed test:\n%s", err, out)
			default:
				t.Log(out[max(0, strings.Index(out, "--- FAIL")):])
			}
		})
	}
}

func (one *trial) run(flags ...string) (string, error) {
	pkg, test, _ := strings.Cut(one.test, ":")
	test, sub := strings.CutSuffix(test, "/")
	test = "^" + test + "$"
	if sub {
		test += "/^" + regexp.QuoteMeta(strings.ReplaceAll(one.name, " ", "_")) + "$"
	}
	return run(pkg, test, flags...)
}

// without writes the files without a rule, and the overlay that names them.
func without(t *testing.T, edits []checklist.Edit) (overlay string) {
	t.Helper()
	changed, err := checklist.Apply(lab.Root(), edits)
	if err != nil {
		t.Fatal(err)
	}
	dir, replace := t.TempDir(), map[string]string{}
	write := func(name, text string) string {
		name = filepath.Join(dir, name)
		if err := os.WriteFile(name, []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
		return name
	}
	for file, text := range changed {
		replace[filepath.Join(lab.Root(), filepath.FromSlash(file))] = write(strings.ReplaceAll(file, "/", "-"), text)
	}
	text, err := json.Marshal(map[string]any{"Replace": replace})
	if err != nil {
		t.Fatal(err)
	}
	return write("overlay.json", string(text))
}

// run runs one package's tests of some names.
func run(pkg, tests string, flags ...string) (string, error) {
	args := append([]string{"test", "-count=1", "-vet=off", "-timeout", "20m", "-run", tests}, flags...)
	cmd := exec.Command("go", append(args, "./"+pkg)...)
	cmd.Dir = lab.Root()
	cmd.Env = append([]string{"STORM_RULES=6"}, os.Environ()...) // the last value counts
	out, err := cmd.CombinedOutput()
	return string(out), err
}
