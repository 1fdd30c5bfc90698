package integration

import (
	"bytes"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/google/go-containerregistry/pkg/v1/layout"
	"go.yaml.in/yaml/v3"

	"github.com/speakops/sipedge/integration/internal/lab"
	"github.com/speakops/sipedge/integration/testenv"
)

// container is an image unpacked into a folder. Its programs run with its files, user, variables
// and command, and with the network of this machine; no container engine is needed.
type container struct {
	root string
	v1.Config
}

func unpack(t *testing.T, dir string) container {
	t.Helper()
	index, err := layout.ImageIndexFromPath(dir)
	if err != nil {
		t.Fatal(err)
	}
	images, err := index.IndexManifest()
	if err != nil || len(images.Manifests) != 1 {
		t.Fatalf("%s has no single image: %v, %v", dir, images, err)
	}
	image, err := index.Image(images.Manifests[0].Digest)
	if err != nil {
		t.Fatal(err)
	}
	about, err := image.ConfigFile()
	if err != nil {
		t.Fatal(err)
	}
	layers, err := image.Layers()
	if err != nil {
		t.Fatal(err)
	}
	c := container{t.TempDir(), about.Config}
	for _, l := range layers {
		packed, err := l.Compressed()
		if err != nil {
			t.Fatal(err)
		}
		tar := exec.Command("tar", "-xzp", "--numeric-owner", "-C", c.root)
		tar.Stdin = packed
		if out, err := tar.CombinedOutput(); err != nil {
			t.Fatalf("tar: %v\n%s", err, out)
		}
		packed.Close()
	}
	if err := os.MkdirAll(c.at("proc"), 0o555); err != nil { // an engine makes it too
		t.Fatal(err)
	}
	return c
}

func (c container) at(path string) string { return filepath.Join(c.root, path) }

// command runs with these arguments in place of the image's own.
func (c container) command(env []string, args ...string) *exec.Cmd {
	user, group, _ := strings.Cut(c.User, ":")
	argv := []string{"--mount-proc", "--root=" + c.root, "--wd=" + c.WorkingDir, "--setgid=" + group, "--setuid=" + user}
	cmd := exec.Command("unshare", append(append(argv, c.Entrypoint...), args...)...)
	cmd.Env = append(c.Env, env...)
	cmd.SysProcAttr = testenv.DieWithParent()
	return cmd
}

// calls carries a call through two runs of the image's own command.
func (c container) calls(t *testing.T) {
	l := lab.New(t)
	l.Import()
	const key = "laboratory key of 32 bytes, fix."
	l.SetKey(key)
	text, err := os.ReadFile(l.WriteConfig("edge"))
	if err != nil {
		t.Fatal(err)
	}
	secrets := filepath.Join(lab.Root(), "integration", "sipp")
	inside := strings.NewReplacer(filepath.Join(l.Dir, "edge.data"), "/var/lib/sipedge", secrets, "/etc/sipedge").Replace(string(text))
	files := map[string][]byte{"edge.yaml": []byte(inside)}
	for _, name := range []string{"lab.crt", "lab.key"} {
		if files[name], err = os.ReadFile(filepath.Join(secrets, name)); err != nil {
			t.Fatal(err)
		}
	}
	for name, content := range files {
		if err := os.WriteFile(c.at("etc/sipedge/"+name), content, 0o644); err != nil {
			t.Fatal(err)
		}
	}
	// serve returns when the edge is ready. stop sends it SIGTERM and waits for its end.
	serve := func(more ...string) (stop func()) {
		var said bytes.Buffer
		edge := c.command([]string{"SIPEDGE_LAB_KEY=" + key}, append(c.Cmd, more...)...)
		edge.Stdout, edge.Stderr = &said, &said
		if err := edge.Start(); err != nil {
			t.Fatal(err)
		}
		ended := make(chan error, 1)
		go func() { ended <- edge.Wait() }()
		t.Cleanup(func() { _ = edge.Process.Kill() })
		lab.Until(t, patience, "the edge of the image to be ready", func() bool {
			select {
			case err := <-ended:
				t.Fatalf("it ended: %v\n%s", err, &said)
			default:
			}
			answer, err := http.Get(fmt.Sprintf("http://127.0.0.1:%d/readyz", l.Port("8080")))
			if err != nil {
				return false
			}
			answer.Body.Close()
			return answer.StatusCode == http.StatusOK
		})
		return func() {
			t.Helper()
			if err := edge.Process.Signal(syscall.SIGTERM); err != nil {
				t.Fatal(err)
			}
			select {
			case err := <-ended:
				if err != nil {
					t.Errorf("after SIGTERM: %v\n%s", err, &said)
				}
			case <-time.After(30 * time.Second):
				t.Fatalf("SIGTERM did not end it\n%s", &said)
			}
		}
	}
	stop := serve("--on-term=restart")
	caller, gateway := established(l, "8000")
	stop()
	if caller.Ended() {
		t.Error("the edge waited for the end of the call, which was to be left to the next run")
	}
	stop = serve()
	caller.Passed()
	gateway.Passed()
	stop()
}

// testImage runs what ./integration/package builds for containers.
func testImage(t *testing.T, dir string) {
	c := unpack(t, dir)
	if _, err := os.Stat(c.at("bin/sh")); err == nil || strings.HasPrefix(c.User, "0") {
		t.Errorf("the image has a shell, or runs as root: user %s", c.User)
	}
	if out, err := c.command(nil, "version").CombinedOutput(); err != nil || !strings.HasPrefix(string(out), "sipedge 1.0.0 ") {
		t.Errorf("version: %v\n%s", err, out)
	}
	c.calls(t)
	c.composed(t)
}

// composed follows the steps that compose.yaml begins with, as far as files go.
func (c container) composed(t *testing.T) {
	text, err := os.ReadFile(filepath.Join(lab.Root(), "configs", "deploy", "compose.yaml"))
	if err != nil {
		t.Fatal(err)
	}
	var file struct {
		Services map[string]struct{ Command, Volumes []string }
	}
	if err := yaml.Unmarshal(text, &file); err != nil {
		t.Fatal(err)
	}
	if err := os.Chown(c.at("etc/sipedge"), 65532, 65532); err != nil {
		t.Fatal(err)
	}
	if out, err := c.command(nil, "init", "/etc/sipedge/edge-1").CombinedOutput(); err != nil {
		t.Fatalf("init: %v\n%s", err, out)
	}
	if len(file.Services) != 2 {
		t.Errorf("%d services", len(file.Services))
	}
	for name, s := range file.Services {
		for _, arg := range s.Command {
			if _, err := os.Stat(c.at(arg)); err != nil && strings.HasPrefix(arg, "/") {
				t.Errorf("%s: %v", name, err)
			}
		}
	}
}
