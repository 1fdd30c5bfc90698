package ledger

import (
	"cmp"
	"crypto/sha1" //nolint:gosec // the only hash that Redis scripts have; it detects accidents
	"fmt"
	"strings"

	"github.com/speakops/sipedge/cutover"
	"github.com/speakops/sipedge/cutover/internal/delta"
)

// proposalText is a revision as propose.lua receives it.
type proposalText struct {
	body, meta string
	// These are empty unless body and meta are abbreviated.
	changes, dropped string // the revision as a delta.Delta, for the journal and the edges
	checksum         string // of the full body and meta
}

// abbreviate replaces what next shares with prev, which Redis already has, by references. The script
// restores the full texts, because earlier releases read only those.
func (t *proposalText) abbreviate(prev, next *cutover.Revision) (proposalText, error) {
	d := delta.Between(prev, next)
	changes, err := d.Changes.Encode()
	body, prevErr := prev.Encode()
	return proposalText{
		body:    abbreviateList(string(body), t.body, `"schedule":[`, `],"members":`),
		meta:    abbreviateList(metaOf(nil, prev), t.meta, `"cutovers":[`, `],"guard":`),
		changes: string(changes), dropped: joined(d.Dropped),
		checksum: fmt.Sprintf("%x", sha1.Sum([]byte(t.body+t.meta))), //nolint:gosec // see the import
	}, cmp.Or(err, prevErr)
}

// abbreviateList compares the parts of prev and next between start and end. It returns next with
// their common prefix and suffix replaced by "\x01FROM,TO\x01": offsets in the part of prev.
func abbreviateList(prev, next, start, end string) string {
	_, old, _ := strings.Cut(prev, start)
	old, _, _ = strings.Cut(old, end)
	head, list, _ := strings.Cut(next, start)
	list, tail, _ := strings.Cut(list, end)
	front, back, most := 0, 0, min(len(old), len(list))
	for front < most && old[front] == list[front] {
		front++
	}
	for front+back < most && old[len(old)-1-back] == list[len(list)-1-back] {
		back++
	}
	ref := func(from, to int) string { return fmt.Sprintf("\x01%d,%d\x01", from, to) }
	return head + start + ref(0, front) + list[front:len(list)-back] + ref(len(old)-back, len(old)) + end + tail
}
