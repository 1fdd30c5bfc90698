package sipedge

import (
	"strconv"
	"time"

	"github.com/speakops/sipedge/sipedge/observe/ladder"
	"github.com/speakops/sipedge/sipedge/records"
)

// noteMedia puts how the ends of a call were heard at the foot of its ladder. Calls whose
// media goes around the edge, or that had none, have no such line.
func noteMedia(tape *ladder.Tape, call callID, at time.Duration, media []records.Stream) {
	for i := range media {
		s := &media[i]
		if !s.Audio || s.Caller.Packets+s.Callee.Packets == 0 {
			continue
		}
		text := appendHeard([]byte("media: from the caller "), &s.Caller)
		tape.Note(call, at, appendHeard(append(text, "; from the callee "...), &s.Callee))
	}
}

// appendHeard says how one end was heard: what was lost, how unsteady it came, and what
// people would think of it.
func appendHeard(b []byte, h *records.Heard) []byte {
	if h.Packets == 0 {
		return append(b, "nothing"...)
	}
	b = append(strconv.AppendUint(b, h.Packets, 10), " packets"...)
	if h.Expected > 0 {
		b = append(strconv.AppendFloat(append(b, ", "...), 100*float64(h.Lost)/float64(h.Expected), 'f', 1, 64), "% lost"...)
	}
	b = append(strconv.AppendFloat(append(b, ", jitter "...), float64(h.MeanJitter)/float64(time.Millisecond), 'f', 1, 64), " ms"...)
	if h.RoundTrip > 0 {
		b = append(strconv.AppendInt(append(b, ", round trip "...), h.RoundTrip.Milliseconds(), 10), " ms"...)
	}
	if h.MOS > 0 {
		b = strconv.AppendFloat(append(b, ", MOS "...), h.MOS, 'f', 1, 64)
	}
	if h.Missed {
		b = append(b, ", one-way audio (this party was silent while the other was sending)"...)
	}
	return b
}
