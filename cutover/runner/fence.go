package runner

import "time"

// Fence makes this edge reject all new calls immediately, and ends its identity as Leave does.
// Unlike Leave, it needs no response from Redis, and the edge rejoins when Redis responds again.
func (s *state) Fence() {
	if !s.fenced.Swap(true) {
		s.log.Warn("cutover: fenced by the fleet; not taking calls until the edge has rejoined")
		s.poke()
	}
}

// Stopped returns the store time from which this identity has taken no calls. It is zero until
// that is in the journal, and so holds after a restart.
func (s *state) Stopped() time.Time {
	if t := s.stopped.Load(); t != nil {
		return *t
	}
	return time.Time{}
}

// Member reports whether the fleet waits for this edge, as far as the edge knows.
func (s *state) Member() bool {
	return s.serving.Load() && !s.fenced.Load() && !s.OnStandby()
}

// Connected reports whether this edge's heartbeats are reaching Redis.
func (s *state) Connected() bool {
	last := s.lastBeat.Load()
	return last != nil && time.Since(*last) < Missing/2
}
