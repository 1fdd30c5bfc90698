package media

import "github.com/speakops/sipedge/sipedge/media/quality"

// Attempt is what one gateway was offered, including its SRTP keys.
type Attempt struct {
	callee Side
	offers [2]offer
}

// Attempt returns the state that Resume needs to return to the current gateway.
func (s *Session) Attempt() Attempt { return Attempt{s.side[quality.Callee], s.offers} }

// Retarget replaces the callee before the next gateway is tried. The caller keeps its
// ports and keys. The gateway gets new keys with the next Offer, and new ports if it
// reaches the relay at another address.
func (s *Session) Retarget(callee Side) error {
	s.Resume(Attempt{callee: callee})
	s.side[quality.Callee].Addr = callee.Addr
	for _, st := range s.lines {
		if st == nil || st.side[quality.Callee].addr == callee.Addr {
			continue
		}
		if err := st.reserve(quality.Callee, callee.Addr); err != nil {
			return err
		}
	}
	return nil
}

// Resume returns to an earlier gateway, which has answered after the next one was tried.
// Ports that Retarget has replaced are not restored.
func (s *Session) Resume(a Attempt) {
	s.Retry()
	a.callee.Addr = s.side[quality.Callee].Addr
	s.side[quality.Callee], s.offers = a.callee, a.offers
	for _, st := range s.lines {
		if st != nil {
			st.mu.Lock()
			st.protect[quality.Callee] = protection{}
			st.mu.Unlock()
		}
	}
}
