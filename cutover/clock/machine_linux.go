package clock

import (
	"errors"
	"fmt"
	"os"
	"strings"
	"time"

	"golang.org/x/sys/unix"
)

// This is the machine the program runs on.
type This struct{}

// Read reads boot and monotonic clock around the wall clock.
func (This) Read() (boot, mono time.Duration, wall time.Time) {
	var b, m unix.Timespec
	// Neither call can fail: both clocks exist since Linux 2.6.39.
	_ = unix.ClockGettime(unix.CLOCK_BOOTTIME, &b)
	_ = unix.ClockGettime(unix.CLOCK_MONOTONIC, &m)
	return time.Duration(b.Nano()), time.Duration(m.Nano()), time.Now()
}

// bootID is the kernel's random id of this boot. A unit with ProcSubset=pid and some
// containers do not show it.
const bootID = "/proc/sys/kernel/random/boot_id"

// volatile are file systems in memory that live as long as the boot, or for less
// in a container.
var volatile = []string{"/dev/shm", "/run"}

// Boot is an id of this boot: the kernel's, or where that is hidden, those of the
// file systems in memory, which the kernel draws at random when it makes them.
func (This) Boot() string { return bootOf(bootID, volatile) }

func bootOf(file string, volatile []string) string {
	if id, err := os.ReadFile(file); err == nil && len(id) > 0 {
		return strings.TrimSpace(string(id))
	}
	var id strings.Builder
	for _, dir := range volatile {
		var fs unix.Statfs_t
		// An old kernel gives a tmpfs no id, and a disk keeps its own over a boot.
		if unix.Statfs(dir, &fs) == nil && fs.Type == unix.TMPFS_MAGIC && fs.Fsid != (unix.Fsid{}) {
			fmt.Fprintf(&id, "%s:%08x%08x;", dir, uint32(fs.Fsid.Val[0]), uint32(fs.Fsid.Val[1]))
		}
	}
	return id.String()
}

// Synchronised asks adjtimex(2).
func (This) Synchronised() bool {
	synchronised, err := disciplined()
	return synchronised && err == nil
}

func disciplined() (bool, error) {
	const timeError, unsynchronised = 5, 0x40 // TIME_ERROR, STA_UNSYNC
	var t unix.Timex
	state, err := unix.Adjtimex(&t)
	return state != timeError && t.Status&unsynchronised == 0, err
}

// Lacks says what this machine does not tell a program about its clocks, what that
// costs, and what to do; nil when nothing is missing.
func (m This) Lacks() error {
	var lacks []error
	if m.Boot() == "" {
		lacks = append(lacks, errForgets)
	}
	if synchronised, err := disciplined(); err != nil {
		lacks = append(lacks, fmt.Errorf("adjtimex(2) is not permitted (%w), so the system clock is treated as unsynchronized. "+
			"Clock uncertainty will grow twice as fast during a Redis outage. In the systemd unit, remove ProtectClock=yes and add SystemCallFilter=adjtimex", err))
	} else if !synchronised {
		lacks = append(lacks, errors.New("the system clock is not synchronized, so clock uncertainty grows twice as fast during a Redis outage; run chrony or systemd-timesyncd"))
	}
	return errors.Join(lacks...)
}

var errForgets = errors.New("cannot detect reboots: " + bootID + " is unreadable, and the fallback (a tmpfs ID from /dev/shm or /run) is unavailable. " +
	"If the edge restarts during a Redis outage, it will reject calls to numbers in a cutover. Make the file readable (in the systemd unit, remove ProcSubset=pid)")
