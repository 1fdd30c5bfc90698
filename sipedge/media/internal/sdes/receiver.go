package sdes

import (
	"encoding/binary"
	"slices"

	"github.com/pion/rtp"
	"github.com/pion/srtp/v3"
)

// Receiver authenticates and decrypts the packets of one peer, and rejects replays.
type Receiver struct {
	sources
	key   Key
	ctx   *srtp.Context
	plain []byte

	// SSRCs for which ctx has state: by a guessed rollover counter, and by RTCP.
	guessed, rtcpSources int

	// previous holds the key before the last rekey, for packets that were in flight.
	previous *Receiver
	accepted int // RTP packets since the last rekey
}

// rekeyOverlap is the number of packets under a new key after which the old key expires.
const rekeyOverlap = 50

// Rekey returns the Receiver for a key that the peer has announced: r itself if the key
// is unchanged. r may be nil.
func (r *Receiver) Rekey(k Key) *Receiver {
	if r == nil {
		return &Receiver{key: k}
	}
	if r.key == k {
		return r
	}
	next := r.previous
	if next == nil || next.key != k {
		next = &Receiver{key: k}
	}
	r.previous, next.previous, next.accepted = nil, r, 0
	return next
}

// Key returns the current key. It may be called concurrently with other methods.
func (r *Receiver) Key() Key { return r.key }

// prepare makes r ready for a packet of n bytes. Decryption is not done in place because
// a failed attempt may destroy its output. The spare capacity lets a Sender work in place.
func (r *Receiver) prepare(n int) (err error) {
	r.plain = slices.Grow(r.plain[:0], n+32)
	if r.ctx == nil {
		r.ctx, err = r.key.context(srtp.SRTCPReplayProtection(windowSize))
	}
	return err
}

// RTP decrypts an SRTP packet. The result is valid until the next call. h is scratch space.
func (r *Receiver) RTP(b []byte, h *rtp.Header) ([]byte, error) {
	if len(b) < 12 {
		return nil, errShort
	}
	plain, err := r.decryptRTP(b, h)
	switch {
	case r.previous == nil:
	case err != nil:
		return r.previous.decryptRTP(b, h)
	default:
		if r.accepted++; r.accepted == rekeyOverlap {
			r.previous = nil
		}
	}
	return plain, err
}

func (r *Receiver) decryptRTP(b []byte, h *rtp.Header) (plain []byte, err error) {
	if err := r.prepare(len(b)); err != nil {
		return nil, err
	}
	seq, ssrc := binary.BigEndian.Uint16(b[2:]), binary.BigEndian.Uint32(b[8:])
	if src := r.find(ssrc); src != nil {
		index := src.index(seq)
		if !src.unused(index) {
			return nil, errReplayed
		}
		r.ctx.SetROC(ssrc, uint32(index>>16))
		if plain, err = r.ctx.DecryptRTP(r.plain, b, h); err == nil {
			r.use(src, index)
		}
		return plain, err
	}
	if len(r.all) == maxSources {
		return nil, errTooManySources
	}
	// A new SSRC starts with rollover counter 0, but it may have wrapped before its first
	// packet arrived, and some peers keep counting across a rekey.
	guesses := []uint32{0, 1}
	if r.previous != nil {
		if old := r.previous.find(ssrc); old != nil && old.index(seq)>>16 > 1 {
			guesses = append(guesses, uint32(old.index(seq)>>16))
		}
	}
	for _, roc := range guesses {
		if _, known := r.ctx.ROC(ssrc); known {
			r.ctx.SetROC(ssrc, roc)
		} else if roc != 0 {
			if r.guessed == maxSources {
				break
			}
			r.guessed++
			r.ctx.SetROC(ssrc, roc)
		}
		if plain, err = r.ctx.DecryptRTP(r.plain, b, h); err == nil {
			index := int64(roc)<<16 | int64(seq)
			r.use(r.add(&source{ssrc: ssrc, highest: index}), index)
			break
		}
	}
	return plain, err
}

// RTCP decrypts an SRTCP packet. The result is valid until the next call.
func (r *Receiver) RTCP(b []byte) ([]byte, error) {
	if len(b) < 8 {
		return nil, errShort
	}
	plain, err := r.decryptRTCP(b)
	if err != nil && r.previous != nil {
		return r.previous.decryptRTCP(b)
	}
	return plain, err
}

func (r *Receiver) decryptRTCP(b []byte) ([]byte, error) {
	if err := r.prepare(len(b)); err != nil {
		return nil, err
	}
	_, known := r.ctx.Index(binary.BigEndian.Uint32(b[4:]))
	if !known && r.rtcpSources == maxSources {
		return nil, errTooManySources
	}
	plain, err := r.ctx.DecryptRTCP(r.plain, b, nil)
	if err == nil && !known {
		r.rtcpSources++
	}
	return plain, err
}
