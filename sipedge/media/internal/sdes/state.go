package sdes

import (
	"bytes"
	"encoding/binary"
	"errors"
	"io"
)

// ErrBadState means that saved state is truncated or invalid.
var ErrBadState = errors.New("sdes: invalid saved state")

// The saved state of a Sender or Receiver is a stateHeader, the master key, the MKI and
// the savedSources, oldest first. It contains the key in the clear.
type (
	stateHeader struct {
		Suite           Suite
		MKILen, Sources uint8
		RTCPIndex       uint32
	}
	savedSource struct {
		SSRC, ROC  uint32
		Seq, Shift uint16
	}
)

// AppendState appends the state that ReadSender needs. The caller must encrypt it.
func (s *Sender) AppendState(dst []byte) []byte {
	return appendState(dst, s.key, &s.sources, s.rtcpIndex)
}

// AppendState appends the state that ReadReceiver needs. The caller must encrypt it.
func (r *Receiver) AppendState(dst []byte) []byte { return appendState(dst, r.key, &r.sources, 0) }

// ReadSender restores a Sender. The state may date from before a crash, so the SRTCP
// index skips all values that may have been used since.
func ReadSender(from *bytes.Reader) (*Sender, error) {
	s := new(Sender)
	index, err := readState(from, &s.key, &s.sources)
	s.rtcpIndex, s.changed = min(index, maxRTCPIndex)+2*saveInterval, true
	return s, err
}

// ReadReceiver restores a Receiver.
func ReadReceiver(from *bytes.Reader) (*Receiver, error) {
	r := new(Receiver)
	_, err := readState(from, &r.key, &r.sources)
	return r, err
}

func appendState(dst []byte, k Key, ss *sources, rtcpIndex uint32) []byte {
	var saved []savedSource
	for _, s := range [...]*source{ss.recent[1], ss.recent[0]} {
		if s != nil {
			saved = append(saved, savedSource{s.ssrc, uint32(s.highest >> 16), uint16(s.highest), s.shift})
		}
	}
	// Append fails only for types without a fixed size.
	dst, _ = binary.Append(dst, binary.BigEndian, stateHeader{k.Suite, uint8(len(k.mki)), uint8(len(saved)), rtcpIndex})
	dst, _ = binary.Append(append(append(dst, k.master...), k.mki...), binary.BigEndian, saved)
	return dst
}

func readState(from *bytes.Reader, k *Key, ss *sources) (rtcpIndex uint32, err error) {
	var h stateHeader
	if binary.Read(from, binary.BigEndian, &h) != nil || int(h.Suite) >= len(suites) {
		return 0, ErrBadState
	}
	n := h.Suite.masterLen()
	secret, saved := make([]byte, n+int(h.MKILen)), make([]savedSource, h.Sources)
	if _, err := io.ReadFull(from, secret); err != nil || binary.Read(from, binary.BigEndian, saved) != nil {
		return 0, ErrBadState
	}
	*k = Key{Suite: h.Suite, master: string(secret[:n]), mki: string(secret[n:])}
	for _, s := range saved {
		src := ss.add(&source{ssrc: s.SSRC, highest: int64(s.ROC)<<16 | int64(s.Seq), seen: ^uint64(0), shift: s.Shift, restored: true})
		ss.recent = [2]*source{src, ss.recent[0]}
	}
	return h.RTCPIndex, nil
}
