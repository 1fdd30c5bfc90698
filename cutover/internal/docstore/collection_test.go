package docstore

import (
	"errors"
	"strings"
	"sync"
	"testing"

	"github.com/speakops/sipedge/cutover/ledger"
)

func TestConcurrentUpdatesLoseNothing(t *testing.T) {
	f := newFleet(t)
	edges := []*edge{f.newEdge("a"), f.newEdge("b")}
	var wg sync.WaitGroup
	for i := range 20 {
		wg.Go(func() {
			_, err := edges[i%2].tasks.Update(t.Context(), "t", func(doc *Doc[task]) (ledger.Note, error) {
				doc.Value.Count++
				return ledger.Note{Kind: "counted"}, nil
			})
			if err != nil {
				t.Error(err)
			}
		})
	}
	wg.Wait()
	if doc, err := edges[0].tasks.Get(t.Context(), "t"); err != nil || doc.Value.Count != 20 || f.entries("counted") != 20 {
		t.Errorf("%+v, %d journal entries: %v", doc, f.entries("counted"), err)
	}
}

func TestUpdateWritesNothingAfterAnError(t *testing.T) {
	e, refused := newFleet(t).newEdge("a"), errors.New("refused")
	for editErr, want := range map[error]error{ErrUnchanged: nil, refused: refused} {
		doc, err := e.tasks.Update(t.Context(), "t", func(doc *Doc[task]) (ledger.Note, error) {
			doc.Value.Count++
			return ledger.Note{}, editErr
		})
		if !errors.Is(err, want) || doc.Value.Count != 0 || e.ids(e.tasks.All(t.Context())) != "" {
			t.Errorf("after %v: %+v, %v", editErr, doc, err)
		}
	}
}

func TestStaleWritesConflict(t *testing.T) {
	e := newFleet(t).newEdge("a")
	old, err := e.tasks.Put(t.Context(), Absent[task]("t"), ledger.Note{})
	must(t, err)
	e.put("t", task{Count: 2})
	_, createErr := e.tasks.Put(t.Context(), Absent[task]("t"), ledger.Note{})
	_, putErr := e.tasks.Put(t.Context(), old, ledger.Note{})
	for _, err := range []error{createErr, putErr, e.tasks.Delete(t.Context(), old, ledger.Note{})} {
		if !IsConflict(err) {
			t.Errorf("got %v, want a conflict", err)
		}
	}
}

func TestLargeDocumentsAreCompressed(t *testing.T) {
	f, text := newFleet(t), strings.Repeat("x", 2*ledger.MaxDocument)
	f.newEdge("a").put("t", task{Text: text})
	if doc, err := f.newEdge("b").tasks.Get(t.Context(), "t"); err != nil || doc.Value.Text != text {
		t.Errorf("read %d bytes: %v", len(doc.Value.Text), err)
	}
}

func TestPartsArePurgedByID(t *testing.T) {
	e := newFleet(t).newEdge("a")
	parts := Claim[task](e.Store, "parts", nil).PartOf("tasks")
	for _, id := range []string{"1", "2"} {
		_, err := parts.Put(t.Context(), Absent[task](id), ledger.Note{})
		must(t, err)
	}
	must(t, e.tasks.PurgeParts(t.Context(), "1"))
	if left := e.ids(parts.All(t.Context())); left != "2" {
		t.Errorf("parts %q are left", left)
	}
}

func TestAKindHasOneOwner(t *testing.T) {
	e := newFleet(t).newEdge("a")
	if _, ok := e.tasks.Reader().(*Collection[task]); ok {
		t.Error("a Reader converts to its Collection")
	}
	defer func() {
		if recover() == nil {
			t.Error("a kind was claimed twice")
		}
	}()
	Claim[task](e.Store, "tasks", nil)
}
