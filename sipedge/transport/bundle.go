package transport

import (
	"net/netip"
	"slices"
	"time"
)

// bundle is datagrams to one peer that pass the kernel's network stack as one packet, and are split
// at its end or by the network card (UDP segmentation offload). The peer gets ordinary datagrams.
// The kernel splits at a fixed size, so all have the size of the first, but the last may be shorter.
type bundle struct {
	to        netip.AddrPort
	datagrams [][]byte
}

const (
	// maxSegment fits the smallest MTU of IPv6. The kernel does not fragment datagrams of a bundle.
	maxSegment = 1280 - 40 - 8
	// maxSegments is UDP_MAX_SEGMENTS of the oldest kernels that split.
	maxSegments = 64
	// bundleFrom is the datagrams a second from which a socket bundles, some 700 calls. A packet capture
	// on this host shows a bundle as one datagram, so a socket with less traffic sends none.
	bundleFrom = 5000
	// unbundledFor is how long a socket does without bundles after the kernel has refused one. The
	// kernel refuses bundles on a route with IPsec or a small MTU.
	unbundledFor = time.Minute
)

// takes says whether a datagram may follow those of the bundle. An empty one would vanish in it.
func (b *bundle) takes(datagram []byte) bool {
	n, size := len(b.datagrams), len(b.datagrams[0])
	return size <= maxSegment && n < maxSegments && len(b.datagrams[n-1]) == size && len(datagram) <= size && len(datagram) > 0
}

// bundler packs the outbox of one socket into bundles. The outbox's lock guards it.
type bundler struct {
	bundles []bundle

	second    time.Time // when the count began
	counted   int       // datagrams since then
	busy      bool      // the second before had bundleFrom or more
	notBefore time.Time // see unbundledFor
}

// pays counts datagrams that are about to leave, and says whether they are to be bundled.
func (p *bundler) pays(datagrams int, now time.Time) bool {
	if past := now.Sub(p.second); past >= time.Second {
		p.busy = float64(p.counted) >= bundleFrom*past.Seconds()
		p.second, p.counted = now, 0
	}
	p.counted += datagrams
	return (p.busy || p.counted >= bundleFrom) && !now.Before(p.notBefore)
}

// refused notes that the kernel did not take a bundle, and took its datagrams one by one.
func (p *bundler) refused(now time.Time) { p.notBefore = now.Add(unbundledFor) }

// pack makes bundles of messages whose bytes stand one behind the other. Without join, each message is alone in its bundle.
// A message only joins the latest bundle of its peer, so each peer gets its messages in their order.
// The result is valid until the next call.
func (p *bundler) pack(bytes []byte, messages []outgoing, join bool) []bundle {
	all := slices.Grow(p.bundles[:0], len(messages))
	for _, m := range messages {
		var into *bundle
		if join {
			into = latestTo(all, m.to)
		}
		if into == nil || !into.takes(bytes[:m.size]) {
			all = all[:len(all)+1]
			into = &all[len(all)-1]
			into.to, into.datagrams = m.to, into.datagrams[:0]
		}
		into.datagrams, bytes = append(into.datagrams, bytes[:m.size]), bytes[m.size:]
	}
	p.bundles = all
	return all
}

// latestTo is the last bundle for a peer, nil for none.
func latestTo(all []bundle, peer netip.AddrPort) *bundle {
	for i := len(all) - 1; i >= 0; i-- {
		if all[i].to == peer {
			return &all[i]
		}
	}
	return nil
}
