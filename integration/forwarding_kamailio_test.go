//go:build kamailio

package integration

import (
	_ "embed"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/speakops/sipedge/integration/internal/lab"
)

//go:embed testdata/termination.cfg
var terminationConfig string

// A SIPp caller reaches a SIPp line by its shadow number, through a Kamailio that enforces
// digest authentication and Diversion. The edge restarts during the call.
func TestShadowNumberThroughKamailio(t *testing.T) {
	for _, algorithm := range []string{"MD5", "SHA-256"} {
		t.Run(algorithm, func(t *testing.T) {
			l := lab.New(t, lab.Edit{Old: "\nroutes:\n", New: `
routes:
  - id: pstn
    authority: legacy
    target: shadow_did
    probe: { method: none }
    gateways:
      - { id: carrier, uri: "sip:127.0.0.1:5071", platform: telnyx-termination, auth: { username: edge, password: secret }, egress: { from_host: edge.example } }
`})
			startTermination(t, l.Port("5071"), l.GatewayPort("legacy-a"), algorithm)
			l.Import()
			if out, code := l.Run("numbers", "set", "--config", l.WriteConfig("edge"), "+12025550100", "legacy_route=pstn", "legacy_destination=+12025550177"); code != 0 {
				t.Fatal(out)
			}
			edge := l.Serve("edge")
			line := l.Gateway("legacy-a", "uas_answered", 1)
			call := l.Call("uac_answered", "+12025550100", "legacy-a", "-d", "8000")
			line.Has("\nACK sip:")
			edge.Signal(syscall.SIGUSR2)
			if code, ended := edge.Wait(patience); !ended || code != 0 {
				t.Fatalf("ended %t, exit code %d", ended, code)
			}
			l.Serve("edge")
			call.PassedWithin(patience)
			line.PassedWithin(patience)
		})
	}
}

func startTermination(t *testing.T, port, line int, algorithm string) {
	address, dir := fmt.Sprintf("127.0.0.1:%d", port), t.TempDir()
	file := filepath.Join(dir, "kamailio.cfg")
	config := strings.NewReplacer("ADDRESS", address, "LINE", fmt.Sprintf("127.0.0.1:%d", line), "ALGORITHM", algorithm).Replace(terminationConfig)
	if err := os.WriteFile(file, []byte(config), 0o644); err != nil {
		t.Fatal(err)
	}
	var output strings.Builder
	cmd := exec.Command("kamailio", "-f", file, "-DD", "-E", "-Y", dir)
	cmd.Stdout, cmd.Stderr, cmd.SysProcAttr = &output, &output, &syscall.SysProcAttr{Setpgid: true}
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		_ = syscall.Kill(-cmd.Process.Pid, syscall.SIGKILL)
		if _ = cmd.Wait(); t.Failed() {
			t.Log(output.String())
		}
	})
	lab.Until(t, 20*time.Second, "Kamailio to listen", func() bool {
		sockets, _ := os.ReadFile("/proc/net/udp") // binding the port to find out could take it from Kamailio
		return strings.Contains(string(sockets), fmt.Sprintf("0100007F:%04X", port))
	})
}
