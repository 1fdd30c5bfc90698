package lab

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"
)

// Kamailio runs Kamailio with a configuration until the test ends. It returns when the
// given UDP port of 127.0.0.1 is bound.
func Kamailio(t testing.TB, config string, port int) *Process {
	t.Helper()
	Need(t, "kamailio")
	dir := t.TempDir()
	file := filepath.Join(dir, "kamailio.cfg")
	if err := os.WriteFile(file, []byte(config), 0o644); err != nil {
		t.Fatal(err)
	}
	// setsid puts the workers in one process group, so that they can be killed together.
	p := start(t, "kamailio", dir, filepath.Join(dir, "kamailio.log"), nil, "setsid", "kamailio", "-f", file, "-DD", "-E", "-m", "64", "-Y", dir)
	t.Cleanup(func() {
		_ = syscall.Kill(-p.PID(), syscall.SIGKILL)
		if t.Failed() {
			t.Logf("kamailio:\n%s", p.Text())
		}
	})
	Until(t, 20*time.Second, "Kamailio to listen", func() bool {
		// Binding the port to find out could take it from Kamailio.
		return strings.Contains(readAll("/proc/net/udp"), fmt.Sprintf("0100007F:%04X", port))
	})
	return p
}
