package runner

import (
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/speakops/sipedge/cutover"
	"github.com/speakops/sipedge/cutover/internal/delta"
	"github.com/speakops/sipedge/cutover/ledger/journal"
	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/sipedge/records"
)

func TestLargeScheduleInTheEdgeJournal(t *testing.T) {
	const live = delta.MinSchedule + 4
	s := startStore(t)
	numbers, table := some(t, live)
	edge := startMember(t, s, "edge-1", t.TempDir(), table, true)
	until(t, "a member", func() bool { ok, _ := edge.Serves(); return ok })
	journalSize := func() int64 {
		info, err := os.Stat(filepath.Join(edge.dir, "cutover.journal"))
		if err != nil {
			t.Fatal(err)
		}
		return info.Size()
	}
	at := time.Now().Add(time.Hour).Truncate(time.Second)
	var lastArming int64
	for i := range live {
		list, err := cutover.NewList([]routing.PublicNumber{numbers.At(i)})
		if err != nil {
			t.Fatal(err)
		}
		before := journalSize()
		if _, err := edge.Arm(within(t, 20*time.Second), "anna", cutover.ID(fmt.Sprint("c-", i)), list, routing.Legacy, at); err != nil {
			t.Fatal(err)
		}
		lastArming = journalSize() - before
	}
	if lastArming > 1000 {
		t.Errorf("one arming added %d bytes to the journal", lastArming)
	}
	if _, err := edge.Cancel(within(t, 20*time.Second), "anna", "c-3"); err != nil {
		t.Fatal(err)
	}
	if _, err := edge.Settle(within(t, 20*time.Second), "anna", "c-3"); err != nil {
		t.Fatal(err)
	}
	want, _ := edge.Pair().Committed.Encode()

	// A copy of the running edge's directory is what a crash leaves.
	crashed := t.TempDir()
	if err := os.CopyFS(filepath.Join(crashed, "lists"), os.DirFS(filepath.Join(edge.dir, "lists"))); err != nil {
		t.Fatal(err)
	}
	text, err := os.ReadFile(filepath.Join(edge.dir, "cutover.journal"))
	if err == nil {
		err = os.WriteFile(filepath.Join(crashed, "cutover.journal"), text, 0o600)
	}
	if err != nil {
		t.Fatal(err)
	}
	edge.stop()
	s.Kill()
	restarted := startMember(t, s, "edge-1", crashed, table, false)
	if got, _ := restarted.Pair().Committed.Encode(); string(got) != string(want) || restarted.Self() != edge.Self() {
		t.Errorf("after a crash %s has\n%s\nwant\n%s", restarted.Self(), got, want)
	}
	if id, ok := restarted.In(numbers.At(5)); id != "c-5" || !ok {
		t.Errorf("In = %q, %t", id, ok)
	}
	if id, ok := restarted.In(numbers.At(3)); ok {
		t.Errorf("a settled number is in %q", id)
	}
	restarted.stop()

	// After a clean stop, the decoder of earlier releases reads the journal.
	for _, dir := range []string{edge.dir, crashed} {
		j, _, err := journal.Open(dir, journal.Options{}, func(text []byte) error {
			_, err := cutover.DecodeEntry(text)
			return err
		})
		if err != nil {
			t.Fatal(err)
		}
		j.Close()
	}
}

func TestCompactionLimitsAreRelative(t *testing.T) {
	p, err := openStorage(t.TempDir(), records.Disk{}, slog.New(slog.DiscardHandler))
	if err != nil {
		t.Fatal(err)
	}
	defer p.close()
	if err := p.rewrite(cutover.Edge{Self: "edge-1~a", Floors: make([]cutover.Floor, cutover.MaxFloors)}); err != nil {
		t.Fatal(err)
	}
	if p.needsCompaction() {
		t.Error("a journal with many settled cutovers needs compaction right after one")
	}
	if err := p.Append(make([]byte, compactAfterBytes)); err != nil || !p.needsCompaction() {
		t.Errorf("no compaction after %d bytes: %v", compactAfterBytes, err)
	}
}

func TestLastLine(t *testing.T) {
	long := strings.Repeat("x", 300<<10)
	for _, c := range []struct{ before, line, torn string }{
		{}, {torn: "a"}, {torn: long}, {line: "a\n"}, {"a\n", "b\n", "c"}, {"a\n", long + "\n", ""}, {long + "\n", "b\n", long}, {"", long + "\n", "c"},
	} {
		text := c.before + c.line + c.torn
		line, end, err := lastLine(strings.NewReader(text), int64(len(text)))
		if err != nil || string(line) != c.line || int(end) != len(text)-len(c.torn) {
			t.Errorf("%.10q %.10q %.10q: got %.10q, end %d, %v", c.before, c.line, c.torn, line, end, err)
		}
	}
}
