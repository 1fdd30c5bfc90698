package sdes

import "errors"

// maxSources limits the SSRCs per key. State cannot be evicted without risking that a
// packet index is used or accepted twice.
const maxSources = 1024

// saveInterval is the number of packets after which saved state counts as outdated. It
// keeps a saved index close enough to the real one to infer the rollover counter.
const saveInterval = 1 << 14

// windowSize is the width of the replay window, in packets.
const windowSize = 64

var (
	errReplayed       = errors.New("sdes: packet index was already used")
	errTooManySources = errors.New("sdes: too many SSRCs for one key")
	errShort          = errors.New("sdes: packet is too short")
)

// source tracks the packet indexes of one SSRC (RFC 3711 section 3.3).
type source struct {
	ssrc     uint32
	highest  int64  // rollover counter and sequence number
	seen     uint64 // bit n is set if index highest-n was used
	shift    uint16 // added to sequence numbers by a Sender
	restored bool   // highest was loaded from saved state and may lag
}

// index returns the packet index nearest to the highest one. It may be negative.
func (s *source) index(seq uint16) int64 {
	return s.highest + int64(int16(seq-uint16(s.highest)))
}

// unused reports whether an index is known not to have been used.
func (s *source) unused(index int64) bool {
	age := s.highest - index
	return age < 0 || index >= 0 && age < windowSize && s.seen>>age&1 == 0
}

// sources is the SSRCs that have used one key.
type sources struct {
	all     map[uint32]*source
	recent  [2]*source // most recently used first; only these are saved
	changed bool
}

func (ss *sources) find(ssrc uint32) *source {
	if s := ss.recent[0]; s != nil && s.ssrc == ssrc {
		return s
	}
	return ss.all[ssrc]
}

func (ss *sources) add(s *source) *source {
	if ss.all == nil {
		ss.all = map[uint32]*source{}
	}
	ss.all[s.ssrc] = s
	return s
}

// use records an index for which s.unused is true.
func (ss *sources) use(s *source, index int64) {
	if s != ss.recent[0] {
		ss.changed = ss.changed || s != ss.recent[1]
		ss.recent = [2]*source{s, ss.recent[0]}
	}
	if index > s.highest {
		ss.changed = ss.changed || index/saveInterval != s.highest/saveInterval
		s.seen <<= index - s.highest
		s.highest = index
	}
	s.seen |= 1 << (s.highest - index)
	s.restored = false
}

// Changed reports whether the state should be saved again, and resets that condition.
func (ss *sources) Changed() bool {
	changed := ss.changed
	ss.changed = false
	return changed
}
