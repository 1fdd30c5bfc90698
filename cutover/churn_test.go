package cutover

import (
	"testing"
	"time"

	"github.com/speakops/sipedge/routing"
)

func TestAFullDiskDoesNotLeaveARevisionPrepared(t *testing.T) {
	committed := &Revision{ID: "r1", Number: 1, Members: []MemberID{"a~1"}}
	next := &Revision{ID: "r2", Previous: "r1", Number: 2, Members: committed.Members}
	at := routing.Around(time.Unix(1e9, 0), time.Millisecond)
	for _, absent := range []bool{true, false} {
		e := Edge{Self: "a~1", Pair: Pair{Committed: committed}, checking: Inspect{committed, next}}
		e, _ = e.Step(Ready{next.ID}, at)
		e, effects := e.Step(JournalFailed{Seq: e.seq, Reason: "the disk is full", Absent: absent}, at)
		_, refuses := effects[len(effects)-1].(Refuse)
		// An entry that may be on the disk could be reported after a restart.
		if dropped := e.Pair.Prepared == nil && e.Idle(); !refuses || dropped != absent || !e.Serves() {
			t.Errorf("absent %t: %+v, %+v", absent, e.Pair, effects)
		}
	}
}

func TestRecoveryDoesNotWaitForRemovedMembers(t *testing.T) {
	old := &Revision{ID: "r1", Number: 1, Members: []MemberID{"a~1", "b~1", "gone~1"}}
	current := &Revision{ID: "r2", Previous: "r1", Number: 2, Members: []MemberID{"a~1", "b~1"}}
	b := Barrier{Committed: old, Reports: map[MemberID]Report{"a~1": {Member: "a~1", Committed: current}}}
	if _, blocked := b.Verdict(time.Unix(1e9, 0)); len(blocked) != 1 || blocked[0].Member != "b~1" {
		t.Errorf("without b: %v", blocked)
	}
	b.Reports["b~1"] = Report{Member: "b~1", Committed: current}
	if v, blocked := b.Verdict(time.Unix(1e9, 0)); len(blocked) > 0 || v.Base != current {
		t.Errorf("with every current member: %+v, %v", v, blocked)
	}
}
