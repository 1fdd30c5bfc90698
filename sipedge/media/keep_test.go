package media

import (
	"bytes"
	"encoding/hex"
	"testing"
)

// A session that the previous release saved is restored, stays in passthrough even if its
// gateway now has a policy, and is saved in the same bytes again.
func TestRestoreVersion1(t *testing.T) {
	// Written by 09cfe21: a caller behind NAT, locked to 127.0.0.2:41000.
	kept, _ := hex.DecodeString("0101067f0000010000067f000001000000010e601a0306c0a80105a00f067f00000228a00206c0a80105a10f" +
		"0001650100001f40601800067f00000188130000067f00000189130000")
	a, b := sides()
	b.SRTP = SRTPRequired
	s, err := lab(t, func(o *Options) { o.First, o.Last, o.Sealer = 24600, 24603, newSealer(1) }).Restore(nil, a, b, kept)
	if err != nil {
		t.Fatal(err)
	}
	if to := s.lines[0].side[caller].rtp.latch.target(); to.String() != "127.0.0.2:41000" || s.policy() != SRTPPassthrough {
		t.Errorf("packets go to %v, policy %v", to, s.policy())
	}
	if again := s.Append(nil); !bytes.Equal(again, kept) {
		t.Errorf("saved as\n%x, want\n%x", again, kept)
	}
}
