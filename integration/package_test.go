package integration

import (
	"bytes"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/speakops/sipedge/integration/internal/lab"
)

// TestPackages installs, upgrades and removes what ./integration/package builds, in a folder.
func TestPackages(t *testing.T) {
	lab.Need(t, "bash", "git", "rpm", "dpkg-deb", "tar", "unshare")
	t.Parallel()
	first, later, root := t.TempDir(), t.TempDir(), t.TempDir()
	build := func(into string) (deb, rpm string) {
		t.Helper()
		runIn(t, lab.Root(), []string{"VERSION=1.0.0"}, "nice", "-n", "19", "./integration/package", into)
		return only(t, into, "*.deb"), only(t, into, "*.rpm")
	}
	old, rpm := build(first)
	again, _ := build(later)
	a, _ := os.ReadFile(old)
	if b, _ := os.ReadFile(again); len(a) == 0 || !bytes.Equal(a, b) {
		t.Error("the same commit made two packages that differ")
	}
	image := only(t, first, "*.oci")
	a, _ = os.ReadFile(filepath.Join(image, "index.json"))
	if b, _ := os.ReadFile(filepath.Join(only(t, later, "*.oci"), "index.json")); len(a) == 0 || !bytes.Equal(a, b) {
		t.Errorf("the same commit made two images that differ:\n%s\n%s", a, b)
	}
	t.Run("image", func(t *testing.T) { testImage(t, image) })

	dpkg := func(args ...string) {
		t.Helper()
		runIn(t, "/", nil, "dpkg", append([]string{"--root=" + root, "--force-not-root", "--force-script-chrootless", "--force-depends"}, args...)...)
	}
	at := func(path string) string { return filepath.Join(root, path) }
	for _, dir := range []string{"var/lib/dpkg/updates", "var/lib/dpkg/info", "var/lib/sipedge"} {
		if err := os.MkdirAll(at(dir), 0o755); err != nil {
			t.Fatal(err)
		}
	}
	for path, text := range map[string]string{"var/lib/dpkg/status": "", "var/lib/sipedge/kept": "data"} {
		if err := os.WriteFile(at(path), []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	dpkg("-i", old)
	config := at("etc/sipedge/edge.yaml")
	shipped, err := os.ReadFile(config)
	if err != nil {
		t.Fatal(err)
	}
	checked := at("etc/sipedge/checked.yaml") // with a store that is away, whatever runs on this machine
	if err := os.WriteFile(checked, bytes.ReplaceAll(shipped, []byte(":6379"), []byte(":1")), 0o644); err != nil {
		t.Fatal(err)
	}
	if out := runIn(t, "/", nil, at("usr/bin/sipedge"), "check", "--config", checked); strings.Contains(out, "token_keys") {
		t.Errorf("calls would not outlive an upgrade:\n%s", out)
	}
	key, err := os.ReadFile(at("etc/sipedge/token.key"))
	must(t, err)
	if out := runIn(t, "/", nil, at("usr/bin/cutoverctl"), "manual", "first-call"); !strings.HasPrefix(out, "Quickstart") {
		t.Errorf("the manual begins with\n%.200s", out)
	}
	if out := runIn(t, "/", nil, at("usr/bin/sipedge"), "version"); !strings.HasPrefix(out, "sipedge 1.0.0 ") || !strings.Contains(out, "\ncommit ") {
		t.Errorf("the version is\n%s", out)
	}
	for _, program := range []string{"sipedge", "cutoverctl"} {
		for shell, file := range map[string]string{"bash": "usr/share/bash-completion/completions/" + program, "fish": "usr/share/fish/vendor_completions.d/" + program + ".fish"} {
			want := runIn(t, "/", nil, at("usr/bin/"+program), "completion", "-c", shell)
			got, err := os.ReadFile(at(file))
			if want = strings.ReplaceAll(want, root, ""); !strings.Contains(string(got), want) {
				t.Errorf("%s of the package has\n%s(%v), and the program says\n%s", file, got, err, want)
			}
		}
	}
	mine := "# mine\n"
	if err := os.WriteFile(config, []byte(mine), 0o644); err != nil {
		t.Fatal(err)
	}
	dpkg("--force-confold", "-i", again) // dpkg takes the steps of an upgrade for the same version too
	dpkg("-r", "sipedge")
	if text, err := os.ReadFile(config); string(text) != mine {
		t.Errorf("after an upgrade and a removal the configuration is %q, %v", text, err)
	}
	if now, err := os.ReadFile(at("etc/sipedge/token.key")); !bytes.Equal(now, key) {
		t.Errorf("the key of route tokens has changed: %v", err)
	}
	if _, err := os.Stat(at("var/lib/sipedge/kept")); err != nil {
		t.Errorf("data: %v", err)
	}
	if _, err := os.Stat(at("usr/bin/sipedge")); err == nil {
		t.Error("the program is still there")
	}

	files := strings.Fields(runIn(t, "/", nil, "rpm", "-qlp", rpm))
	for _, want := range []string{"/usr/bin/sipedge", "/usr/bin/cutoverctl", "/etc/sipedge/edge.yaml", "/usr/lib/systemd/system/sipedge.service"} {
		if !slices.Contains(files, want) {
			t.Errorf("the rpm lacks %s", want)
		}
	}
}

func only(t *testing.T, dir, pattern string) string {
	t.Helper()
	found, err := filepath.Glob(filepath.Join(dir, pattern))
	if err != nil || len(found) != 1 {
		t.Fatalf("%s in %s: %v, %v", pattern, dir, found, err)
	}
	return found[0]
}

// runIn runs a program that must succeed, and returns what it has printed.
func runIn(t *testing.T, dir string, env []string, program string, args ...string) string {
	t.Helper()
	lab.Need(t, program)
	cmd := exec.CommandContext(t.Context(), program, args...)
	cmd.Dir, cmd.Env = dir, append(os.Environ(), env...)
	out, err := cmd.CombinedOutput()
	if err != nil {
		t.Fatalf("%s %s: %v\n%s", program, strings.Join(args, " "), err, out)
	}
	return string(out)
}
