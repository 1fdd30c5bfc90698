package media

import (
	"bytes"
	"encoding/binary"
	"errors"

	"github.com/speakops/sipedge/sipedge/media/internal/sdes"
)

// Sealer encrypts the SRTP keys in a saved session.
type Sealer interface {
	// Seal appends the encrypted form of plain to dst.
	Seal(dst, plain []byte) []byte
	// Open reverses Seal.
	Open(sealed []byte) ([]byte, error)
}

var errSealed = errors.New("media: cannot decrypt the saved SRTP keys; the key that encrypted them is no longer in edge.token_keys")

// maxKeptKeyed limits the saved m-lines with keys. Each takes up to 400 bytes.
const maxKeptKeyed = 2

// The sealed part of a saved session is both ends' sdpVersion, then for each saved stream
// and each of its ends a savedProtection, followed by the Sender's and Receiver's state if
// the mode is keyed.
type savedProtection struct {
	Mode srtpMode
	Tag  uint32
}

func (st *stream) keyed() bool { return st.protect[0].mode.keyed() || st.protect[1].mode.keyed() }

// appendKeys appends the stream's SRTP state in the clear. The stream must be locked.
func (st *stream) appendKeys(dst []byte) []byte {
	for end := range st.protect {
		p := &st.protect[end]
		dst, _ = binary.Append(dst, binary.BigEndian, savedProtection{p.mode, p.local.tag}) // has a fixed size
		if p.mode.keyed() {
			dst = p.receiver.AppendState(p.local.sender.AppendState(dst))
		}
	}
	return dst
}

// readKeys reverses appendKeys. A nil reader means that the session has no sealed part.
func (st *stream) readKeys(from *bytes.Reader) (err error) {
	if from == nil {
		return nil
	}
	for end := range st.protect {
		var saved savedProtection
		if err := binary.Read(from, binary.BigEndian, &saved); err != nil {
			return err
		}
		p := &st.protect[end]
		if p.mode, p.local.tag = saved.Mode, saved.Tag; !p.mode.keyed() {
			continue
		}
		if p.local.sender, err = sdes.ReadSender(from); err != nil {
			return err
		}
		if p.receiver, err = sdes.ReadReceiver(from); err != nil {
			return err
		}
	}
	return nil
}

// appendSealed appends the sealed part, given the output of appendKeys for all saved streams.
func (s *Session) appendSealed(dst, keys []byte) []byte {
	plain, _ := binary.Append(nil, binary.BigEndian, [2]sdpVersion{s.side[0].version, s.side[1].version}) // has a fixed size
	sealed := s.relay.o.Sealer.Seal(nil, append(plain, keys...))
	return append(binary.BigEndian.AppendUint16(dst, uint16(len(sealed))), sealed...)
}

// openSealed reverses appendSealed and returns the input for readKeys.
func (r *Relay) openSealed(k *keptBytes, caller, callee *Side) (*bytes.Reader, error) {
	sealed := k.take(int(k.uint16()))
	if k.bad || r.o.Sealer == nil {
		return nil, ErrNotKept
	}
	plain, err := r.o.Sealer.Open(sealed)
	if err != nil {
		return nil, errSealed
	}
	keys := bytes.NewReader(plain)
	var versions [2]sdpVersion
	if binary.Read(keys, binary.BigEndian, &versions) != nil {
		return nil, ErrNotKept
	}
	caller.version, callee.version = versions[0], versions[1]
	return keys, nil
}
