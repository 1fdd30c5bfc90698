package clock

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"
)

// Where /proc hides the boot id, as in a unit with ProcSubset=pid, file systems in
// memory tell one boot from another; a disk, which stays the same, tells nothing.
func TestBootIsKnownWithoutItsFile(t *testing.T) {
	file := filepath.Join(t.TempDir(), "boot_id")
	if err := os.WriteFile(file, []byte("a-boot\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	if id := bootOf(file, volatile); id != "a-boot" {
		t.Errorf("with the file: %q", id)
	}
	none := filepath.Join(t.TempDir(), "none")
	shm := bootOf(none, []string{"/dev/shm"})
	if !strings.HasPrefix(shm, "/dev/shm:") || strings.Contains(shm, ":0000000000000000") || shm != bootOf(none, []string{"/dev/shm"}) {
		t.Errorf("by a file system in memory: %q", shm)
	}
	if id := bootOf(none, []string{"/proc", "/nowhere"}); id != "" {
		t.Errorf("what is no file system in memory gave %q", id)
	}
}

// A machine that cannot tell one boot from another says what that costs, once, and
// keeps a clock that works.
func TestAClockThatWillForgetSaysSo(t *testing.T) {
	m := newBox()
	m.id = ""
	c, err := New(Options{Machine: m, Path: filepath.Join(t.TempDir(), "clock.json")})
	if err == nil || !strings.Contains(err.Error(), "ProcSubset=pid") || !strings.Contains(err.Error(), "restarts during a Redis outage") {
		t.Errorf("said: %v", err)
	}
	c.Hear(Reading{Store: storeStart, Epoch: "a", Settled: true}, c.Mark())
	if !c.Status().Known {
		t.Error("a reading was not taken")
	}
	if _, err := New(Options{Machine: m}); err != nil {
		t.Errorf("a clock that keeps nothing anyway: %v", err)
	}
}

// The boot clock never goes back within a boot, so a file that is ahead of it is of
// another one, even under an id that is the same.
func TestAFileFromAheadIsOfAnotherBoot(t *testing.T) {
	path := filepath.Join(t.TempDir(), "clock.json")
	m := newBox()
	m.pass(time.Hour)
	c := newClock(t, m, path)
	c.Hear(Reading{Store: storeStart, Epoch: "a", Settled: true}, c.Mark())
	if err := c.Save(); err != nil {
		t.Fatal(err)
	}
	m.boot, m.mono = time.Minute, time.Minute
	if s := newClock(t, m, path).Status(); s.Known {
		t.Errorf("resumed: %+v", s)
	}
}
