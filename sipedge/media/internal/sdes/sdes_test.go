package sdes

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/pion/rtp"
	"github.com/pion/srtp/v3"
)

const inline = "inline:PS1uQCVeeCFCanVmcjkpPywjNWhcYD0mXXtxaVBR" // from RFC 4568

var attributes = map[string]bool{
	"1 AES_CM_128_HMAC_SHA1_80 " + inline:                                    true,
	"2  aes_cm_128_hmac_sha1_32 " + inline + "|2^20|1:4 WSH=64 -X":           true,
	"3 AES_CM_128_HMAC_SHA1_80 " + inline + "|2^31 KDR=0":                    true,
	"4 AEAD_AES_128_GCM inline:" + strings.Repeat("A", 38) + "==":            true,
	"5 AEAD_AES_128_GCM inline:" + strings.Repeat("A", 38):                   true,
	"1 AEAD_AES_128_GCM " + inline:                                           false,
	"1 F8_128_HMAC_SHA1_80 " + inline:                                        false,
	"1 AES_CM_128_HMAC_SHA1_80 " + inline + " UNENCRYPTED_SRTP":              false,
	"1 AES_CM_128_HMAC_SHA1_80 " + inline + " KDR=10":                        false,
	"1 AES_CM_128_HMAC_SHA1_80 " + inline + "|256:1":                         false,
	"1 AES_CM_128_HMAC_SHA1_80 " + inline + "|1:4;" + inline + "|2:4":        false,
	"x AES_CM_128_HMAC_SHA1_80 " + inline:                                    false,
	"1 AES_CM_128_HMAC_SHA1_80 uri:" + strings.TrimPrefix(inline, "inline:"): false,
	"1 AES_CM_128_HMAC_SHA1_80":                                              false,
}

func TestParse(t *testing.T) {
	for value, want := range attributes {
		if _, _, ok := Parse([]byte(value)); ok != want {
			t.Errorf("%s: usable = %v", value, ok)
		}
	}
	tag, k, _ := Parse([]byte("7 AES_CM_128_HMAC_SHA1_80 " + inline + "|2^20|258:4"))
	if tag != 7 || k.mki != "\x00\x00\x01\x02" || k.master[:4] != "=-n@" {
		t.Errorf("tag %d, MKI %q, key %q", tag, k.mki, k.master)
	}
	if text := fmt.Sprintf("%v %+v %#v %s %x", k, k, k, k, k); text != strings.TrimSpace(strings.Repeat("AES_CM_128_HMAC_SHA1_80 key ", 5)) {
		t.Errorf("a key prints as %s", text)
	}
}

// Every key that Parse accepts works, survives a restart, and withstands any packet.
func FuzzReceiver(f *testing.F) {
	for value := range attributes {
		f.Add([]byte(value), packet(1, 1))
	}
	f.Fuzz(func(t *testing.T, value, junk []byte) {
		_, _ = ReadSender(bytes.NewReader(junk))
		_, k, ok := Parse(value)
		if !ok {
			return
		}
		r, err := ReadReceiver(bytes.NewReader((*Receiver)(nil).Rekey(k).AppendState(nil)))
		if err != nil || r.Key() != k {
			t.Fatalf("restored: %v", err)
		}
		_, _ = r.RTP(junk, new(rtp.Header))
		_, _ = r.RTCP(junk)
		_, _ = (&Sender{key: k}).RTP(bytes.Clone(junk), new(rtp.Header))
		_, _ = (&Sender{key: k}).RTCP(bytes.Clone(junk))
		pass(t, &Sender{key: k}, r, 9, 9)
	})
}

func packet(ssrc uint32, seq uint16) []byte {
	b := binary.BigEndian.AppendUint16([]byte{0x80, 0}, seq)
	return append(binary.BigEndian.AppendUint32(append(b, 0, 0, 0, 0), ssrc), "audio"...)
}

func encrypt(t *testing.T, s *Sender, ssrc uint32, seq uint16) []byte {
	t.Helper()
	b, err := s.RTP(packet(ssrc, seq), new(rtp.Header))
	if err != nil {
		t.Fatalf("encrypting packet %d: %v", seq, err)
	}
	return b
}

func decrypt(t *testing.T, r *Receiver, b []byte) {
	t.Helper()
	if plain, err := r.RTP(b, new(rtp.Header)); err != nil || string(plain[12:]) != "audio" {
		t.Fatalf("decrypting packet %d: %q, %v", binary.BigEndian.Uint16(b[2:]), plain, err)
	}
}

func pass(t *testing.T, s *Sender, r *Receiver, ssrc uint32, seq uint16) {
	t.Helper()
	decrypt(t, r, encrypt(t, s, ssrc, seq))
}

func pair(suite Suite) (*Sender, *Receiver) {
	s := NewSender(suite)
	return s, (*Receiver)(nil).Rekey(s.Key())
}

// strictPeer is a receiver with pion's own rollover and replay logic.
func strictPeer(t *testing.T, k Key) *srtp.Context {
	t.Helper()
	peer, err := k.context(srtp.SRTPReplayProtection(64), srtp.SRTCPReplayProtection(64))
	if err != nil {
		t.Fatal(err)
	}
	return peer
}

func TestSenderNeverReusesAnIndex(t *testing.T) {
	s := NewSender(AES128CM80)
	peer := strictPeer(t, s.Key())
	// Reordering across a rollover, a jump back, a restart of the sequence, and a jump ahead.
	for _, seq := range []uint16{65533, 65534, 0, 65535, 1, 20000, 20001, 100, 101, 0, 1, 30000, 60000} {
		if _, err := peer.DecryptRTP(nil, encrypt(t, s, 1, seq), nil); err != nil {
			t.Fatalf("packet %d: %v", seq, err)
		}
		if _, err := s.RTP(packet(1, seq), new(rtp.Header)); !errors.Is(err, errReplayed) {
			t.Fatalf("packet %d again: %v", seq, err)
		}
	}
}

func TestReceiverRejectsReplaysAndForgeries(t *testing.T) {
	for suite := range suites {
		s, r := pair(Suite(suite))
		b := encrypt(t, s, 1, 5)
		forged := bytes.Clone(b)
		forged[13]++
		if _, err := r.RTP(forged, new(rtp.Header)); err == nil {
			t.Errorf("%v: a forged packet was accepted", Suite(suite))
		}
		decrypt(t, r, b)
		if _, err := r.RTP(b, new(rtp.Header)); !errors.Is(err, errReplayed) {
			t.Errorf("%v: replay: %v", Suite(suite), err)
		}
	}
}

func TestReceiverMissesTheFirstRollover(t *testing.T) {
	s, r := pair(AES128GCM)
	encrypt(t, s, 1, 65535)
	pass(t, s, r, 1, 0)
}

func TestRekey(t *testing.T) {
	old, r := pair(AES128GCM)
	var seq uint16
	for range 10 {
		seq += 20000
		pass(t, old, r, 1, seq)
	}
	inFlight, tooLate := encrypt(t, old, 1, seq+1), encrypt(t, old, 1, seq+2)
	next := NewSender(AES128CM80)
	next.sources = old.sources // a peer that keeps its rollover counter
	r = r.Rekey(next.Key())
	pass(t, next, r, 1, seq+3)
	decrypt(t, r, inFlight)
	for i := range uint16(rekeyOverlap) {
		pass(t, next, r, 1, seq+4+i)
	}
	if _, err := r.RTP(tooLate, new(rtp.Header)); err == nil {
		t.Error("the old key has not expired")
	}
}

// State that is saved only when Changed reports true is enough after a crash at any point.
func TestRestoreAfterCrash(t *testing.T) {
	s, r := pair(AES128CM80)
	peer := strictPeer(t, s.Key())
	var sender, receiver []byte
	var seq uint16
	for i := range 400 {
		if seq += 997; i == 200 {
			seq -= 5000 // renumbered from here on
		}
		b := encrypt(t, s, 1, seq)
		decrypt(t, r, b)
		report, _ := s.RTCP([]byte{0x80, 201, 0, 1, 0, 0, 0, 1})
		_, rtpErr := peer.DecryptRTP(nil, b, nil)
		if _, err := peer.DecryptRTCP(nil, report, nil); err != nil || rtpErr != nil {
			t.Fatalf("packet %d: RTP: %v, RTCP: %v", i, rtpErr, err)
		}
		if s.Changed() {
			sender = s.AppendState(nil)
		}
		if r.Changed() {
			receiver = r.AppendState(nil)
		}
		if i%29 == 28 {
			s, rtpErr = ReadSender(bytes.NewReader(sender))
			var err error
			if r, err = ReadReceiver(bytes.NewReader(receiver)); err != nil || rtpErr != nil {
				t.Fatal(err, rtpErr)
			}
		}
	}
}

func TestStateIsBounded(t *testing.T) {
	s, r := pair(AES128GCM)
	other := NewSender(AES128GCM)
	for ssrc := range uint32(maxSources) {
		_, _ = r.RTP(encrypt(t, other, maxSources+ssrc, 1), new(rtp.Header))
		pass(t, s, r, ssrc, 1)
	}
	if _, err := s.RTP(packet(maxSources, 1), new(rtp.Header)); !errors.Is(err, errTooManySources) {
		t.Errorf("one SSRC too many: %v", err)
	}
	pass(t, s, r, 0, 2)
}
