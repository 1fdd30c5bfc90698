package runner

import (
	"bytes"
	"fmt"
	"path/filepath"

	"github.com/speakops/sipedge/cutover"
	"github.com/speakops/sipedge/cutover/internal/atomicfile"
)

// The pack holds a second copy of the short lists of settled cutovers, so that an edge opens one
// file when it starts instead of thousands. Each list is its ID on one line, its text, and an empty
// line. The pack is only a cache: a list that it lacks or that fails its hash is read from its file.
const (
	packFile     = "settled-lists.cache"
	maxPackedLen = 100 // numbers; a longer list costs more to parse than to open
	repackAfter  = 128 // lists that are not in the pack
)

// unpack loads the lists of floors from the pack.
func (p *storage) unpack(floors []cutover.Floor) {
	text, _ := atomicfile.Read(p.files, filepath.Join(p.dir, packFile)) // a cache may be missing
	packed := parsePack(text)
	p.mu.Lock()
	defer p.mu.Unlock()
	p.packed = map[cutover.ListID]bool{}
	for _, f := range floors {
		if l, ok := packed[f.List]; ok {
			p.lists[f.List], p.packed[f.List] = l, true
		}
	}
}

func parsePack(text []byte) map[cutover.ListID]cutover.List {
	lists := map[cutover.ListID]cutover.List{}
	for entry := range bytes.SplitAfterSeq(text, []byte("\n\n")) {
		id, numbers, _ := bytes.Cut(bytes.TrimSuffix(entry, []byte("\n")), []byte("\n"))
		if l, err := cutover.DecodeList(cutover.ListID(id), numbers); err == nil {
			lists[l.ID()] = l
		}
	}
	return lists
}

// repack rewrites the pack if it lacks the lists of too many floors.
func (p *storage) repack(floors []cutover.Floor) error {
	var short []cutover.List
	missing := 0
	for _, f := range floors {
		if l, ok := p.list(f.List); ok && l.Len() <= maxPackedLen {
			if short = append(short, l); !p.packed[f.List] {
				missing++
			}
		}
	}
	if missing < repackAfter {
		return nil
	}
	var text []byte
	p.packed = map[cutover.ListID]bool{} // also after a failure, which is then not repeated at once
	for _, l := range short {
		text, p.packed[l.ID()] = fmt.Appendf(text, "%s\n%s\n", l.ID(), l.Encode()), true
	}
	return atomicfile.Write(p.files, filepath.Join(p.dir, packFile), text)
}
