package runner

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"

	"github.com/speakops/sipedge/cutover"
	"github.com/speakops/sipedge/cutover/internal/delta"
)

// deltaPrefix starts a journal entry that stores a prepared revision as its difference from
// the committed one. Compaction writes such a revision in full.
const deltaPrefix = `{"kind":"prepared_changes",`

// encodeEntry encodes e for a journal in which committed is the committed revision.
func encodeEntry(e *cutover.Entry, committed *cutover.Revision) ([]byte, error) {
	if e.Kind != cutover.KindPrepared || e.Base != nil || !delta.Worthwhile(committed, e.Revision) {
		return e.Encode()
	}
	text, err := json.Marshal(delta.Between(committed, e.Revision))
	if err != nil {
		return nil, err
	}
	return append([]byte(deltaPrefix), text[1:]...), nil
}

// entryDecoder decodes the entries of one journal, in order.
type entryDecoder struct {
	revisions map[cutover.RevisionID]*cutover.Revision
	sawDelta  bool
}

func (dec *entryDecoder) decode(text []byte) (e cutover.Entry, err error) {
	if bytes.HasPrefix(text, []byte(deltaPrefix)) {
		e, err = dec.decodeDelta(text)
	} else {
		e, err = cutover.DecodeEntry(text)
	}
	if dec.revisions == nil {
		dec.revisions = map[cutover.RevisionID]*cutover.Revision{}
	}
	for _, r := range []*cutover.Revision{e.Base, e.Revision} {
		if r != nil {
			dec.revisions[r.ID] = r
		}
	}
	return e, err
}

func (dec *entryDecoder) decodeDelta(text []byte) (cutover.Entry, error) {
	dec.sawDelta = true
	var d delta.Delta
	if err := json.Unmarshal(text, &d); err != nil {
		return cutover.Entry{}, fmt.Errorf("journal entry: %w", err)
	}
	if d.Changes == nil {
		return cutover.Entry{}, errors.New("journal entry prepared_changes: the \"changes\" field is missing")
	}
	r, err := d.Apply(dec.revisions[d.Changes.Previous])
	return cutover.Entry{Kind: cutover.KindPrepared, Revision: r}, err
}
