package transport

import "time"

// carefulFor is how long a socket sends each datagram by itself after one has failed. The sender
// of a datagram in a batch gets no error, as if the network had lost it. Its retransmission comes
// within T2 = 4 s and must get one, so that the call goes on to the next gateway (RFC 3261
// section 16.9).
const carefulFor = 5 * time.Second

// gathers implements outlet.
func (s *socket) gathers() bool {
	failed := s.failed.Load()
	return failed == nil || time.Since(*failed) > carefulFor
}

// sendAll implements outlet. A datagram that fails does not hold back those behind it.
func (s *socket) sendAll(bytes []byte, messages []outgoing) {
	for len(messages) > 0 {
		n := s.kernel.sendMany(bytes, messages)
		if n == 0 { // send the first one alone, to get its error
			n = 1
			m := &messages[0]
			if err := s.sendNow(bytes[:m.size], m.to, m.local); err != nil {
				s.l.counters.SendErrors.Add(1)
				s.l.o.Unsent(s.flow(m.to, m.local), err)
			}
		}
		for _, m := range messages[:n] {
			bytes = bytes[m.size:]
		}
		messages = messages[n:]
	}
}
