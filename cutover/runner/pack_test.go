package runner

import (
	"bytes"
	"log/slog"
	"os"
	"path/filepath"
	"testing"

	"github.com/speakops/sipedge/cutover"
	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/sipedge/records"
)

func TestSettledListsAreReadFromThePack(t *testing.T) {
	dir := t.TempDir()
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	var floors []cutover.Floor
	// start returns how many of the floors an edge has without opening their files.
	start := func() int {
		p, err := openStorage(dir, records.Disk{}, slog.New(slog.DiscardHandler))
		must(err)
		defer p.close()
		p.unpack(floors)
		unpacked := len(p.lists)
		_, err = cutover.CompileFloors(floors, p.list)
		must(err)
		must(p.repack(floors))
		return unpacked
	}
	start()
	for i := range repackAfter {
		l, err := cutover.NewList([]routing.PublicNumber{routing.PublicNumber(12025550100 + i)})
		must(err)
		must(os.WriteFile(filepath.Join(dir, "lists", string(l.ID())+".numbers"), l.Encode(), 0o600))
		floors = append(floors, cutover.Floor{List: l.ID(), Authority: routing.SpeakOps})
	}
	if first, second := start(), start(); first != 0 || second != repackAfter {
		t.Errorf("%d lists came from the pack at the first start, %d at the second", first, second)
	}
	text, err := os.ReadFile(filepath.Join(dir, packFile))
	must(err)
	must(os.WriteFile(filepath.Join(dir, packFile), bytes.Replace(text, []byte("12025550105"), []byte("12025559999"), 1), 0o600))
	if floors = floors[1:]; start() != repackAfter-2 {
		t.Errorf("%d lists came from a pack with one that is damaged and one that is not needed", start())
	}
}

func FuzzParsePack(f *testing.F) {
	l, _ := cutover.NewList([]routing.PublicNumber{12025550100, 12025550101})
	f.Add([]byte(string(l.ID()) + "\n" + string(l.Encode()) + "\n"))
	f.Fuzz(func(t *testing.T, text []byte) {
		for id, l := range parsePack(text) {
			if _, err := cutover.DecodeList(id, l.Encode()); err != nil {
				t.Error(err)
			}
		}
	})
}
