package replay

import (
	"bufio"
	"errors"
	"os"
	"path/filepath"
	"testing"

	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/sipedge/records"
)

// BenchmarkReplay reads a million decision records from a file in each operation, and decides them
// again with a plan for half of their numbers. The calls are those of many simulated weeks.
func BenchmarkReplay(b *testing.B) {
	const calls = 1_000_000
	f, err := os.Create(filepath.Join(b.TempDir(), "decisions.jsonl"))
	if err != nil {
		b.Fatal(err)
	}
	s, out, encoder := setup(b, running), bufio.NewWriter(f), records.Encoder{Edge: "edge-1"}
	var line []byte
	written, size := 0, 0
	for seed := uint64(0); written < calls; seed++ {
		newWeek(b, s, seed).calls(func(d *records.Decision) {
			if written < calls {
				line = encoder.AppendDecision(line[:0], d)
				_, _ = out.Write(line) // Flush returns the error
				written, size = written+1, size+len(line)
			}
		})
	}
	if err := errors.Join(out.Flush(), f.Close()); err != nil {
		b.Fatal(err)
	}
	plan := OfPlan(&order.Order{Kind: order.PortIn, Numbers: newWeek(b, s, 0).order}, nil)
	b.SetBytes(int64(size))
	for b.Loop() {
		got, err := Run(b.Context(), Options{Paths: []string{f.Name()}, Now: s, Change: plan, Keep: 3})
		if err != nil || got.Calls != calls || len(got.Elsewhere) == 0 {
			b.Fatalf("%d calls, %d groups go elsewhere: %v", got.Calls, len(got.Elsewhere), err)
		}
	}
}
