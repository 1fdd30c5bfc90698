//go:build linux

package fleet

import (
	"context"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/speakops/sipedge/integration/fleet/judge"
	"github.com/speakops/sipedge/integration/testenv"
)

// ordinary is the seed of every day: Redis dies at the instant of a flip. Others are
// for long runs, in which what they find can be looked into.
const ordinary = 16

// Ten orders of five numbers flip, move, are cancelled and rolled back by two
// people while 150 calls a second come in and the nemesis goes through its list.
// Nobody may carry a call it does not hold, no call may come to both sides, none
// that is up may be lost.
func TestANemesisFindsNothing(t *testing.T) {
	testenv.Parallel(t)
	seed := uint64(testenv.Count(t, "FLEET_SEED", ordinary, int(time.Now().Unix())))
	lasts := testenv.Duration(t, "FLEET_TIME", 10*time.Second, 4*time.Minute)
	for i := range uint64(testenv.Count(t, "FLEET_ROUNDS", 1, 5)) {
		t.Run(fmt.Sprint(seed+i), func(t *testing.T) { haunted(t, seed+i, lasts) })
	}
}

// haunted is one round: a new town, and everything that befalls it.
func haunted(t *testing.T, seed uint64, lasts time.Duration) {
	t.Logf("FLEET_SEED=%d draws this again", seed)
	w := openTown(t, 50, 10)
	longest := min(lasts/4, 30*time.Second)
	w.load(150, lasts+10*time.Minute, w.mix(longest))
	d := &desk{w: w, anna: person{w, anna}, bo: person{w, bo}, done: map[string]int{}}
	befell := map[string]int{}
	defer func() { // also after a timeout, which the operators' errors explain
		logCounts(t, "faults", befell)
		logCounts(t, "commands", d.done)
	}()
	ctx, stop := context.WithCancel(t.Context())
	var shifts sync.WaitGroup
	defer shifts.Wait()
	defer stop()
	for i := range w.orders {
		shifts.Go(func() { d.work(ctx, i, rand.New(rand.NewPCG(seed, uint64(i+1)))) })
	}
	n := &nemesis{w, d, rand.New(rand.NewPCG(seed, 0))}
	n.until("something to be agreed on", func() bool { return d.agreed() > 0 })
	for end, list := time.Now().Add(lasts), []fault(nil); time.Now().Before(end); {
		if len(list) == 0 {
			list = chosen(t)
			n.r.Shuffle(len(list), func(i, j int) { list[i], list[j] = list[j], list[i] })
		}
		n.befalls(list[0])
		befell[list[0].name]++
		list = list[1:]
	}
	// A busy machine agrees late: what was agreed on shall be seen to happen.
	n.until("a call on the new side", func() bool {
		time.Sleep(200 * time.Millisecond)
		return len(w.delivered(w.gateways["speakops"].Log, "speakops")) > 0
	})
	stop()
	shifts.Wait()
	w.hangUp()
	w.evidenceIn()
	v := judge.Judge(w.evidence())
	report(t, &v)
	for i, x := range v.Violations {
		if i == 20 {
			t.Errorf("and %d more", len(v.Violations)-i)
			break
		}
		t.Error(x)
	}
	if v.Turns == 0 || v.Delivered["legacy"] == 0 || v.Delivered["speakops"] == 0 || v.Beyond > 0 {
		t.Errorf("that proves nothing: %+v", v)
	}
}

// chosen are the faults of FLEET_ONLY, all of them without it.
func chosen(t *testing.T) []fault {
	t.Helper()
	only := os.Getenv("FLEET_ONLY")
	list := slices.DeleteFunc(slices.Clone(faults), func(f fault) bool { return !strings.Contains(f.name, only) })
	if len(list) == 0 {
		t.Fatalf("FLEET_ONLY=%q names no fault; they stand in nemesis_test.go", only)
	}
	return list
}

func logCounts(t *testing.T, heading string, counts map[string]int) {
	t.Helper()
	for _, k := range slices.Sorted(maps.Keys(counts)) {
		t.Logf("%s: %d %s", heading, counts[k], k)
	}
}

func report(t *testing.T, v *judge.Verdict) {
	t.Helper()
	logCounts(t, "delivered to", v.Delivered)
	logCounts(t, "rejected because of", v.Refused)
	logCounts(t, "revisions aborted", v.Aborted)
	logCounts(t, "unanswered for an accepted reason", v.Excused)
	t.Logf("%d calls, %d answered, %d of them ended by a BYE and %d by one whose answer was lost; %d decisions, %d held (the longest %s); %d revisions committed, and %d more missing from the journal after failovers; %d steps happened; porcupine took %d reads and writes",
		v.Calls, v.Answered, v.Ended, v.Unanswered, v.Decisions, v.Held, v.LongestHold, v.Revisions, v.Lost, v.Turns, v.Checked)
}

// evidenceIn waits until the edges' copies of the journal have what the store has,
// and their records are on the disk.
func (w *town) evidenceIn() {
	w.t.Helper()
	last := func() (n int) {
		e := w.evidence()
		return len(e.Decisions) + len(e.Entries)
	}
	was, since := last(), time.Now()
	w.until("the records to come to rest", func() bool {
		time.Sleep(200 * time.Millisecond)
		if now := last(); now != was {
			was, since = now, time.Now()
		}
		return time.Since(since) > 2500*time.Millisecond // the journal is copied every second
	})
}
