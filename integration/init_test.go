package integration

import (
	"bytes"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/speakops/sipedge/integration/internal/lab"
	"github.com/speakops/sipedge/integration/testenv"
)

// newcomer types commands into a shell that has found the programs.
type newcomer struct {
	t    *testing.T
	path string
}

func (n newcomer) command(line string) (*exec.Cmd, *bytes.Buffer) {
	var out bytes.Buffer
	cmd := exec.Command("sh", "-c", line)
	cmd.Env = append(os.Environ(), "PATH="+n.path+":"+os.Getenv("PATH"))
	cmd.Stdout, cmd.Stderr = &out, &out
	cmd.SysProcAttr = testenv.DieWithParent()
	return cmd, &out
}

func (n newcomer) types(line string) string {
	n.t.Helper()
	cmd, out := n.command(line)
	if err := cmd.Run(); err != nil {
		n.t.Fatalf("%s: %v\n%s", line, err, out)
	}
	return out.String()
}

// leaves starts what stays in a terminal of its own; stop is Ctrl-C there.
func (n newcomer) leaves(line string) (stop func()) {
	n.t.Helper()
	cmd, out := n.command("exec " + line)
	if err := cmd.Start(); err != nil {
		n.t.Fatal(err)
	}
	stopped := false
	stop = func() {
		if stopped {
			return
		}
		stopped = true
		_ = cmd.Process.Signal(syscall.SIGINT)
		_ = cmd.Wait()
		if n.t.Failed() {
			n.t.Logf("%s\n%s", line, out)
		}
	}
	n.t.Cleanup(stop)
	return stop
}

// The commands that sipedge init prints bring up a first edge, and a second one beside
// it, with the users of a Redis that outlive its restart.
func TestCommandsOfInit(t *testing.T) {
	lab.Need(t, "sh", "redis-server")
	t.Parallel()
	bins, done, err := lab.Build()
	if err != nil {
		t.Fatal(err)
	}
	defer done()
	n := newcomer{t, t.TempDir()}
	for _, bin := range bins {
		_, at, _ := strings.Cut(bin, "=")
		if err := os.Symlink(at, filepath.Join(n.path, filepath.Base(at))); err != nil {
			t.Fatal(err)
		}
	}
	dir, admin := filepath.Join(t.TempDir(), "edge-1"), lab.FreePort(t)
	gateways, listen := lab.New(t), lab.FreePort(t)
	for _, id := range []string{"legacy-a", "speakops-a"} {
		gateways.Gateway(id, "uas_echo", 0, "-rtp_echo")
	}
	said := n.types(fmt.Sprintf("sipedge init %s --listen 127.0.0.1:%d --admin 127.0.0.1:%d --redis 127.0.0.1:%d --legacy sip:127.0.0.1:%d --speakops sip:127.0.0.1:%d",
		dir, listen, admin, lab.FreePort(t), gateways.GatewayPort("legacy-a"), gateways.GatewayPort("speakops-a")))
	n.types(fmt.Sprintf(`sed -i 's/gateways: \[/probe: { method: none }, &/' %s/edge.yaml`, dir)) // SIPp does not answer OPTIONS
	var next []string
	for line := range strings.Lines(said) {
		if command, ok := strings.CutPrefix(line, "  "); ok {
			next = append(next, strings.TrimSpace(command))
		}
	}
	if len(next) != 3 {
		t.Fatalf("these are no three commands:\n%s", said)
	}
	answers := func(path, want string) {
		t.Helper()
		lab.Until(t, time.Minute, path+" to say "+want, func() bool {
			answer, err := http.Get(fmt.Sprintf("http://127.0.0.1:%d%s", admin, path))
			if err != nil {
				return false
			}
			defer answer.Body.Close()
			text, _ := io.ReadAll(answer.Body)
			return strings.Contains(string(text), want)
		})
	}
	redis := n.leaves(next[0])
	n.leaves(next[1])
	answers("/readyz", "cutoverctl store init")
	n.types(next[2] + " --yes") // a person answers y
	answers("/readyz", `"ready":true`)
	n.types(fmt.Sprintf("sipedge numbers import --config %[1]s/edge.yaml %[1]s/numbers.csv", dir))

	redis()
	n.leaves(next[0])
	second := filepath.Join(filepath.Dir(dir), "edge-2")
	n.types(fmt.Sprintf("sipedge init %s --like %s --listen 127.0.0.1:%d --admin 127.0.0.1:%d", second, dir, lab.FreePort(t), lab.FreePort(t)))
	n.leaves("sipedge serve --config " + second + "/edge.yaml")
	lab.Until(t, time.Minute, "two edges that are ready", func() bool {
		cmd, out := n.command("CUTOVERCTL_CONFIG=" + dir + "/cutoverctl.yaml cutoverctl edges")
		return cmd.Run() == nil && strings.Count(out.String(), " ready ") == 2
	})
	if out := n.types("CUTOVERCTL_CONFIG=" + second + "/cutoverctl.yaml cutoverctl explain +12025550102"); !strings.Contains(out, "speakops") {
		t.Errorf("the second edge does not know the number:\n%s", out)
	}

	// Both edges place test calls to both sides, while the carrier at 127.0.0.1 cannot choose one.
	ctl := "CUTOVERCTL_CONFIG=" + dir + "/cutoverctl.yaml cutoverctl "
	if out := n.types(ctl + "plan " + dir + "/order.yaml; " + ctl + "rehearse c-1; true"); strings.Count(out, "legacy: ok") != 2 || strings.Count(out, "speakops: ok") != 2 {
		t.Errorf("the rehearsal placed no test calls:\n%s", out)
	}
	n.types(fmt.Sprintf("%stestcall +12025550100 --via 127.0.0.1:%d --override speakops --expect-side legacy --talk 1s", ctl, listen))
}
