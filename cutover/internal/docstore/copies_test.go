package docstore

import (
	"bytes"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/speakops/sipedge/sipedge/records"
)

// file is a Disk.
type file string

func (f file) OpenDocuments() (records.File, error) { return records.Disk{}.Open(string(f)) }
func (f file) KeepDocuments(text []byte) error      { return os.WriteFile(string(f), text, 0o600) }

// newCopier returns a file and a function that makes one pass of its copier and returns its content.
func newCopier(e *edge) (file, func() []byte) {
	disk := file(filepath.Join(e.t.TempDir(), "documents.json"))
	w := e.Copier(disk, []string{"tasks"})
	return disk, func() []byte {
		e.t.Helper()
		must(e.t, w.Run(e.t.Context(), &Pass{}))
		text, err := os.ReadFile(string(disk))
		must(e.t, err)
		return text
	}
}

func TestTheCopyIsAppendedToAndRepaired(t *testing.T) {
	e := newFleet(t).newEdge("a")
	disk, pass := newCopier(e)
	e.put("kept", task{})
	e.put("deleted", task{})
	snapshot := pass()
	e.put("added", task{})
	must(t, e.tasks.Purge(t.Context(), "deleted"))
	appended := pass()
	if rest, ok := bytes.CutPrefix(appended, snapshot); !ok || bytes.Contains(rest, []byte("kept")) || !bytes.Equal(pass(), appended) {
		t.Errorf("the copy went from\n%sto\n%s", snapshot, appended)
	}
	must(t, disk.KeepDocuments(appended[:len(snapshot)+10])) // a crash tore the batch
	for _, text := range [][]byte{appended, pass()} {
		copies, err := ReadCopies(bytes.NewReader(text))
		if docs := copies.Documents["tasks"]; err != nil || len(docs) != 2 || docs["kept"].Revision == 0 || docs["added"].Revision == 0 {
			t.Errorf("%v in\n%s", err, text)
		}
	}
}

func TestTheCopyIsCompacted(t *testing.T) {
	e := newFleet(t).newEdge("a")
	_, pass := newCopier(e)
	const size = compressFrom - 100
	for i := range 2 * compactSlack / size {
		e.put("t", task{Count: i, Text: strings.Repeat("x", size)})
		if n := len(pass()); n > compactSlack+8*size {
			t.Fatalf("the copy of one document has %d bytes", n)
		}
	}
}

func FuzzReadCopies(f *testing.F) {
	f.Add(`{"generation":1,"documents":{"tasks":{"a":{"revision":1,"bytes":"e30="}}}}` + "\n" + `{"documents":{"tasks":{"a":{"revision":0}}}}`)
	f.Fuzz(func(t *testing.T, text string) {
		copies, _ := ReadCopies(strings.NewReader(text))
		for kind, docs := range copies.Documents {
			for id, doc := range docs {
				if doc.Revision == 0 {
					t.Errorf("%s/%s is deleted but present", kind, id)
				}
			}
		}
		lastCheckpoint(strings.NewReader(text), int64(len(text)))
	})
}
