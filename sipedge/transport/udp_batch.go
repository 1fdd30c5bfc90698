package transport

import (
	"log/slog"
	"time"
)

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
	now := time.Now()
	join := s.kernel.splits && s.bundler.pays(len(messages), now)
	if join {
		s.explained.Do(s.explainBundles)
	}
	bundles := s.bundler.pack(bytes, messages, join)
	for len(bundles) > 0 {
		n := s.kernel.sendMany(bundles)
		if n == 0 {
			n = 1
			if s.sendApart(bundles[0]) && len(bundles[0].datagrams) > 1 {
				s.bundler.refused(now)
			}
		}
		bundles = bundles[n:]
	}
}

// explainBundles tells whoever captures packets on this host why messages seem to be missing.
func (s *socket) explainBundles() {
	s.l.o.Logf(int(slog.LevelInfo), "a busy listener now uses UDP segmentation offload, so packet captures on this host miss messages; to capture them all, run ethtool -K DEVICE tx-udp-segmentation off",
		"listener", s.l.o.Listeners[s.listener].Name)
}

// sendApart sends each datagram of a bundle by itself, so that one which fails says why. It is true
// when none has failed.
func (s *socket) sendApart(b bundle) (all bool) {
	all = true
	for _, datagram := range b.datagrams {
		if err := s.sendNow(datagram, b.to); err != nil {
			s.l.counters.SendErrors.Add(1)
			s.l.o.Unsent(s.flow(b.to), err)
			all = false
		}
	}
	return all
}
