package delta

import (
	"strings"
	"sync/atomic"

	"github.com/speakops/sipedge/cutover"
)

// Decoder decodes successive revisions, parsing only the cutovers whose text differs from the
// revision that it decoded last. The zero value is ready to use, also concurrently.
type Decoder struct {
	last atomic.Pointer[map[string]*cutover.Cutover] // by text, without separator
}

// Pieces of a canonical body. None of them can occur inside a valid name.
const (
	scheduleStart = `"schedule":[{"id":`
	separator     = `,{"id":`
	scheduleEnd   = `],"members":`
)

// Decode returns the same result as cutover.DecodeRevision.
func (d *Decoder) Decode(text string) (*cutover.Revision, error) {
	head, rest, _ := strings.Cut(text, scheduleStart)
	end := strings.LastIndex(rest, scheduleEnd)
	if end < 0 {
		return cutover.DecodeRevision([]byte(text))
	}
	cutovers := strings.Split(rest[:end], separator)
	r := d.decodeChanged(head, cutovers, rest[end:])
	if r == nil {
		var err error
		if r, err = cutover.DecodeRevision([]byte(text)); err != nil {
			return nil, err
		}
	}
	byText := make(map[string]*cutover.Cutover, len(cutovers))
	for i := range r.Schedule {
		byText[cutovers[i]] = &r.Schedule[i]
	}
	d.last.Store(&byText)
	return r, nil
}

// decodeChanged decodes a body made of only the unknown cutovers, and fills in the known ones.
// It returns nil if that does not yield a valid revision.
func (d *Decoder) decodeChanged(head string, cutovers []string, tail string) *cutover.Revision {
	last := d.last.Load()
	if last == nil {
		return nil
	}
	schedule := make([]cutover.Cutover, len(cutovers))
	var unknown []string
	var positions []int
	for i, text := range cutovers {
		// The first is always parsed, so that the shortened body has the same frame.
		if known := (*last)[text]; known != nil && i > 0 {
			schedule[i] = *known
		} else {
			unknown, positions = append(unknown, text), append(positions, i)
		}
	}
	r, err := cutover.DecodeRevision([]byte(head + scheduleStart + strings.Join(unknown, separator) + tail))
	if err != nil || len(r.Schedule) != len(unknown) {
		return nil
	}
	for i, position := range positions {
		schedule[position] = r.Schedule[i]
	}
	if r.Schedule = schedule; r.Validate() != nil {
		return nil
	}
	return r
}
