package sipedge

import (
	"hash/maphash"
	"testing"

	"github.com/speakops/sipedge/sipedge/call"
)

// A flood of ending calls forgets the oldest, and takes no more memory.
func TestCompletedTransactionsAreBounded(t *testing.T) {
	ts := newCompletedTxs()
	key := func(i uint64) uint64 { return i * 0x9e3779b97f4a7c15 } // spread as hashes are
	for i := range uint64(maxCompleted + 1000) {
		ts.remember(key(i), completedTx{id: i}, 0)
	}
	if ts.len() != maxCompleted || len(ts.chunks) > maxCompleted/chunk+1 {
		t.Fatalf("%d entries in %d chunks", ts.len(), len(ts.chunks))
	}
	if _, old := ts.find(key(999), 999); old {
		t.Error("the oldest is still there")
	}
	if _, young := ts.find(key(1000), 1000); !young {
		t.Error("a younger one is gone")
	}
	if _, other := ts.find(key(1001), 7); other {
		t.Error("another transaction with the same key is taken for the one that is buried")
	}
}

func TestEndings(t *testing.T) {
	e := newEndings(maphash.MakeSeed())
	id := func(n int) (c callID) { c[0], c[1] = byte(n), byte(n>>8); return c }
	e.note(id(1), 0)
	if !e.lately(id(1), call.Instant(endingMemory)-1) || e.lately(id(1), call.Instant(endingMemory)) {
		t.Errorf("an ending is not remembered for %v", endingMemory)
	}
	e.note(id(2), call.Instant(endingMemory))
	if e.len() != 1 {
		t.Errorf("an old ending is not forgotten: %d are kept", e.len())
	}
	for n := range maxEndings + 10 {
		e.note(id(n), call.Instant(endingMemory))
	}
	if e.len() > maxEndings {
		t.Errorf("%d endings are kept, more than %d", e.len(), maxEndings)
	}
}
