package docstore

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/speakops/sipedge/cutover/ledger"
)

func TestRevisionIndexMatchesAScan(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	model := map[string]uint64{"o-1": 7, "o-2": 7}
	index := newRevisionIndex([]ledger.Document{{ID: "o-1", Revision: 3}, {ID: "o-2", Revision: 7}, {ID: "o-1", Revision: 7}})
	for step := range 2000 {
		id, revision := fmt.Sprint("o-", random.IntN(20)), random.Uint64N(10)
		if random.IntN(3) == 0 {
			delete(model, id)
			index.remove(id)
		} else {
			model[id] = revision
			index.set(id, revision)
		}
		first := random.Uint64N(11)
		var want []string
		for id, revision := range model {
			if revision >= first {
				want = append(want, id)
			}
		}
		got := index.appendSince(nil, first)
		slices.Sort(got)
		slices.Sort(want)
		if !slices.Equal(got, want) {
			t.Fatalf("step %d: since %d, got %v, want %v", step, first, got, want)
		}
	}
}
