//go:build nightly && linux

package siege

import (
	"runtime"
	"testing"
	"time"

	"github.com/prometheus/procfs"
)

const (
	maxSteal  = 0.10 // the share of CPU time that a hypervisor may withhold during a valid measurement
	maxRounds = 6
)

// measure requires round to succeed. A failed round is repeated only if the hypervisor withheld more than
// maxSteal of the CPU time, because the result then cannot separate the attack from the host. It reports
// whether the successful round was disturbed in that way.
func measure(t *testing.T, round func() error) (disturbed bool) {
	t.Helper()
	for n := 1; ; n++ {
		start, before := time.Now(), stolenSeconds(t)
		err := round()
		steal := (stolenSeconds(t) - before) / time.Since(start).Seconds() / float64(runtime.NumCPU())
		if err == nil {
			return steal > maxSteal
		}
		if steal <= maxSteal || n == maxRounds {
			t.Fatalf("round %d, with %.0f%% CPU steal: %v", n, 100*steal, err)
		}
		t.Logf("repeating round %d because of %.0f%% CPU steal: %v", n, 100*steal, err)
	}
}

// stolenSeconds is the CPU time that the hypervisor has withheld from this machine since boot.
func stolenSeconds(t *testing.T) float64 {
	t.Helper()
	fs, err := procfs.NewDefaultFS()
	if err != nil {
		t.Fatal(err)
	}
	stat, err := fs.Stat()
	if err != nil {
		t.Fatal(err)
	}
	return stat.CPUTotal.Steal
}
