package sdes

import (
	"encoding/binary"

	"github.com/pion/rtp"
	"github.com/pion/srtp/v3"
)

// Sender encrypts packets with one key.
//
// Encrypting two packets with the same index would reveal both, and the receiver would
// drop the second as a replay. Plain RTP senders make no such promise, so a Sender drops
// duplicates and renumbers a stream whose sequence numbers jump backward.
type Sender struct {
	sources
	key         Key
	ctx         *srtp.Context // created on first use: most offered keys are never selected
	rtcpIndex   uint32        // shared by all SSRCs
	rtcpSources int
}

// NewSender returns a Sender with a random key.
func NewSender(s Suite) *Sender { return &Sender{key: NewKey(s)} }

// Key returns the Sender's key. It may be called concurrently with other methods.
func (s *Sender) Key() Key { return s.key }

func (s *Sender) init() (err error) {
	if s.ctx == nil {
		s.ctx, err = s.key.context()
	}
	return err
}

// RTP encrypts an RTP packet, in place if b has the capacity. h is scratch space.
func (s *Sender) RTP(b []byte, h *rtp.Header) ([]byte, error) {
	if len(b) < 12 {
		return nil, errShort
	}
	if err := s.init(); err != nil {
		return nil, err
	}
	seq, ssrc := binary.BigEndian.Uint16(b[2:]), binary.BigEndian.Uint32(b[8:])
	src := s.find(ssrc)
	if src == nil {
		if len(s.all) == maxSources {
			return nil, errTooManySources
		}
		src = s.add(&source{ssrc: ssrc, highest: int64(seq)})
	}
	index := src.index(seq + src.shift)
	if src.highest-index >= windowSize {
		index = src.highest + 1
		if src.restored {
			index += saveInterval + windowSize // past whatever was sent after the last save
		}
		src.shift, s.changed = uint16(index)-seq, true
	}
	if !src.unused(index) {
		return nil, errReplayed
	}
	s.use(src, index)
	binary.BigEndian.PutUint16(b[2:], uint16(index))
	s.ctx.SetROC(ssrc, uint32(index>>16))
	return s.ctx.EncryptRTP(b, b, h)
}

// RTCP encrypts a compound RTCP packet, in place if b has the capacity.
func (s *Sender) RTCP(b []byte) ([]byte, error) {
	if len(b) < 8 {
		return nil, errShort
	}
	if err := s.init(); err != nil {
		return nil, err
	}
	if s.rtcpIndex >= maxRTCPIndex {
		return nil, errReplayed
	}
	ssrc := binary.BigEndian.Uint32(b[4:])
	if _, known := s.ctx.Index(ssrc); !known {
		if s.rtcpSources == maxSources {
			return nil, errTooManySources
		}
		s.rtcpSources++
	}
	s.ctx.SetIndex(ssrc, s.rtcpIndex)
	s.rtcpIndex++
	s.changed = s.changed || s.rtcpIndex%saveInterval == 0
	return s.ctx.EncryptRTCP(b, b, nil)
}

const maxRTCPIndex = 1<<31 - 1
