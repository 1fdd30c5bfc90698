package transport

import (
	"bytes"
	"net/netip"
	"slices"
	"testing"
	"time"

	"pgregory.net/rapid"
)

// Each peer must get what was sent to it, in order, when the kernel splits bundles at the size of
// their first datagram.
func TestBundlesSplitIntoTheirDatagrams(t *testing.T) {
	var p bundler // used again, as by a socket
	rapid.Check(t, func(t *rapid.T) {
		var text []byte
		var messages []outgoing
		sent, got := map[netip.AddrPort][][]byte{}, map[netip.AddrPort][][]byte{}
		for i := range rapid.IntRange(0, 12).Draw(t, "runs") {
			to := netip.AddrPortFrom(netip.IPv6Loopback(), rapid.Uint16Range(1, 3).Draw(t, "port"))
			size := rapid.SampledFrom([]int{0, 1, 300, 301, maxSegment, maxSegment + 1}).Draw(t, "size")
			for j := range rapid.SampledFrom([]int{1, 2, maxSegments + 1}).Draw(t, "count") {
				one := bytes.Repeat([]byte{byte(7*i + j)}, size)
				text, messages, sent[to] = append(text, one...), append(messages, outgoing{size, to}), append(sent[to], one)
			}
		}
		for _, b := range p.pack(text, messages, true) {
			size := len(b.datagrams[0])
			switch {
			case len(b.datagrams) == 1:
				got[b.to] = append(got[b.to], b.datagrams[0])
			case size > maxSegment || len(b.datagrams) > maxSegments:
				t.Fatalf("the kernel refuses %d datagrams of %d bytes", len(b.datagrams), size)
			default:
				got[b.to] = slices.AppendSeq(got[b.to], slices.Chunk(slices.Concat(b.datagrams...), size))
			}
		}
		for to, want := range sent {
			if !slices.EqualFunc(got[to], want, bytes.Equal) {
				t.Fatalf("%v gets other datagrams: %d, want %d", to, len(got[to]), len(want))
			}
		}
	})
}

func TestOnlyABusySocketBundles(t *testing.T) {
	var p bundler
	now := time.Now()
	// second sends for a second, and says of how many tenths the datagrams were bundled.
	second := func(datagrams int) (tenths int) {
		for range 10 {
			if p.pays(datagrams/10, now) {
				tenths++
			}
			now = now.Add(time.Second / 10)
		}
		return tenths
	}
	want := func(what string, got, want int) {
		t.Helper()
		if got != want {
			t.Errorf("%s: bundled for %d tenths of a second, want %d", what, got, want)
		}
	}
	want("below the rate", second(bundleFrom-10)+second(bundleFrom-10), 0)
	want("a flood begins", second(2*bundleFrom), 6)
	want("it goes on", second(bundleFrom), 10)
	now = now.Add(time.Hour)
	want("after a pause", second(10), 0)
	p.refused(now)
	want("the kernel has refused", second(2*bundleFrom)+second(2*bundleFrom), 0)
	now = now.Add(unbundledFor)
	want("later", second(2*bundleFrom), 6)
}
