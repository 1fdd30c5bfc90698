package main

import (
	"net/netip"
	"slices"
	"strings"

	"github.com/speakops/sipedge/configs"
)

// testAlias is the source of test calls on a loopback listener, whose own address is usually also
// that of a local carrier. No packet from the network can have it.
var testAlias = netip.AddrFrom4([4]byte{127, 0, 0, 254})

// testSource returns the only source of the test trunk, which may force a side. That is the
// listener's own address, so that remote gateways can send audio to the test call, unless it is a
// loopback address or a carrier's.
func testSource(listen netip.Addr, carriers []netip.Addr) netip.Addr {
	if listen.Is4() && listen.IsLoopback() || slices.Contains(carriers, listen) {
		return testAlias
	}
	return listen
}

// TestSource returns the source of the test trunk of a first edge.
func (f first) TestSource() netip.Addr {
	var carriers []netip.Addr
	for _, source := range f.Trunk {
		source, _, _ = strings.Cut(source, "/")
		if at, err := netip.ParseAddrPort(source); err == nil {
			carriers = append(carriers, at.Addr())
		} else if addr, err := netip.ParseAddr(source); err == nil {
			carriers = append(carriers, addr)
		}
	}
	return testSource(f.Listen.Addr(), carriers)
}

// moveTestTrunk returns the old and new text that give the test trunk of a copied configuration the
// source for a new listen address. It returns nil if the trunk is no longer as init wrote it.
func moveTestTrunk(like *configs.Edge, listen netip.Addr) []string {
	var old []configs.Source
	var carriers []netip.Addr
	for _, t := range like.Trunks {
		if t.ID == like.Cutover.TestTrunk {
			old = t.Sources
			continue
		}
		for _, s := range t.Sources {
			carriers = append(carriers, s.Prefix.Addr())
		}
	}
	if len(old) != 1 {
		return nil
	}
	text := func(source netip.Addr) string {
		return "id: " + like.Cutover.TestTrunk + `, sources: [ "` + source.String() + `" ]`
	}
	return []string{text(old[0].Prefix.Addr()), text(testSource(listen, carriers))}
}
