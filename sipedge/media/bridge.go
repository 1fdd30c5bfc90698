package media

import (
	"errors"
	"hash/crc32"
	"net/netip"

	"github.com/pion/rtp"

	"github.com/speakops/sipedge/sipedge/media/internal/sdes"
	"github.com/speakops/sipedge/sipedge/media/quality"
	"github.com/speakops/sipedge/sipedge/media/sdp"
)

// SRTPPolicy is whether media to and from the callee is encrypted. With any policy but
// SRTPPassthrough the relay terminates SDES on each side separately, and the caller gets
// the protection that it offered.
type SRTPPolicy uint8

// SRTP policies. The values are stored in dialog records.
const (
	SRTPPassthrough SRTPPolicy = iota // keys and packets pass unchanged
	SRTPRequired
	SRTPNever
)

var (
	errNoSuite   = errors.New("SDP has no usable SDES key; the edge supports AES-CM and AES-GCM suites and cannot convert DTLS-SRTP")
	errPlainRTP  = errors.New("SDP has plain RTP, but the gateway's egress.srtp is set to \"required\"")
	errEncrypted = errors.New("SDP has SRTP where plain RTP is expected; see the gateway's egress.srtp")
)

// srtpMode is how one end protects an m-line. The values are stored in dialog records.
type srtpMode uint8

const (
	modeUnknown   srtpMode = iota
	modePlain              // RTP/AVP
	modeOptional           // RTP/AVP with a crypto attribute (RFC 8643)
	modeMandatory          // RTP/SAVP with a crypto attribute
	modeEndToEnd           // SRTP that the relay cannot terminate, such as DTLS-SRTP
)

func (m srtpMode) keyed() bool { return m == modeOptional || m == modeMandatory }

// localKey is a key of the relay with the tag of its crypto attribute.
type localKey struct {
	tag    uint32
	sender *sdes.Sender // nil for plain RTP
}

// keyTerms is what an offer or answer settles for the end that wrote it.
type keyTerms struct {
	mode   srtpMode
	remote sdes.Key // valid if mode is keyed
	local  localKey

	// Of an offer only: what the other end is offered.
	onward  srtpMode
	offered []localKey
}

// protection is the SRTP state between the relay and one end of a stream.
type protection struct {
	mode     srtpMode
	local    localKey
	receiver *sdes.Receiver // nil for plain RTP
	remote   netip.AddrPort // the end's media address when the keys were agreed
}

// apply puts the result of an offer and answer into force. The stream must be locked.
func (p *protection) apply(t *terms) {
	if t.keys == nil {
		*p = protection{}
		return
	}
	p.mode, p.local = t.keys.mode, t.keys.local
	if !t.held {
		p.remote = t.rtp
	}
	if p.mode.keyed() {
		p.receiver = p.receiver.Rekey(t.keys.remote)
	} else {
		p.receiver = nil
	}
}

func (p *protection) decrypt(b []byte, rtcp bool, h *rtp.Header) ([]byte, error) {
	switch {
	case p.receiver == nil:
		return b, nil
	case rtcp:
		return p.receiver.RTCP(b)
	}
	return p.receiver.RTP(b, h)
}

func (p *protection) encrypt(b []byte, rtcp bool, h *rtp.Header) ([]byte, error) {
	switch s := p.local.sender; {
	case s == nil:
		return b, nil
	case rtcp:
		return s.RTCP(b)
	default:
		return s.RTP(b, h)
	}
}

// changed reports whether the packet counters should be saved again. The stream must be locked.
func (p *protection) changed() bool {
	if !p.mode.keyed() {
		return false
	}
	sent, received := p.local.sender.Changed(), p.receiver.Changed()
	return sent || received
}

func (s *Session) policy() SRTPPolicy { return s.side[quality.Callee].SRTP }

// protection returns the state in force for an end of m-line i.
func (s *Session) protection(end quality.End, i int) protection {
	if i >= len(s.lines) || s.lines[i] == nil {
		return protection{}
	}
	return s.lines[i].protect[end]
}

// modeFor returns the mode to offer to an end. A caller that has not sent SDP yet is
// offered SRTP only over TLS, so the relay never volunteers a key in the clear.
func (s *Session) modeFor(to quality.End, i int) srtpMode {
	switch caller := &s.side[quality.Caller]; {
	case to == quality.Callee && s.policy() == SRTPRequired:
		return modeMandatory
	case to == quality.Callee:
		return modePlain
	case s.protection(to, i).mode != modeUnknown:
		return s.protection(to, i).mode
	case caller.mode != modeUnknown:
		return caller.mode
	case caller.TLS:
		return modeMandatory
	}
	return modePlain
}

// readKeys returns the mode of an m-line and, if that is keyed, its first usable key. A
// key for the suite in force is preferred.
func readKeys(m *sdp.Media, current *sdes.Receiver) (mode srtpMode, tag uint32, key sdes.Key) {
	found := false
	for _, value := range m.Crypto {
		t, k, ok := sdes.Parse(value)
		if ok && (!found || current != nil && k.Suite == current.Key().Suite && key.Suite != k.Suite) {
			found, tag, key = true, t, k
		}
	}
	switch {
	case m.Secure && (!found || m.DTLS()):
		return modeEndToEnd, 0, sdes.Key{}
	case m.Secure:
		return modeMandatory, tag, key
	case found:
		return modeOptional, tag, key
	}
	return modePlain, 0, sdes.Key{}
}

// offerKeys negotiates m-line i of an offer. It returns nil if the relay takes no part.
func (s *Session) offerKeys(from quality.End, i int, m *sdp.Media) (*keyTerms, error) {
	if s.policy() == SRTPPassthrough || m.Carriage != sdp.RTP {
		return nil, nil
	}
	own, other := s.protection(from, i), s.protection(from.Other(), i)
	mode, tag, remote := readKeys(m, own.receiver)
	k := &keyTerms{mode: mode, remote: remote, onward: s.modeFor(from.Other(), i)}
	required := s.policy() == SRTPRequired
	switch {
	case from == quality.Caller:
	case required && mode == modePlain:
		return nil, errPlainRTP
	case !required && m.Secure:
		return nil, errEncrypted
	case !required:
		k.mode = modePlain
	}
	if k.mode == modeEndToEnd || k.onward == modeEndToEnd {
		if !required || !m.Secure || from == quality.Callee && k.onward == modePlain {
			return nil, errNoSuite
		}
		return &keyTerms{mode: modeEndToEnd, onward: modeEndToEnd}, nil
	}
	if k.mode.keyed() {
		// A new key or address may belong to a new receiver, which does not know the
		// rollover counter. It gets a new key too (RFC 4568 section 7.1.4).
		k.local = localKey{tag, own.local.sender}
		moved := !m.Held() && own.remote.IsValid() && own.remote != netip.AddrPortFrom(m.Addr, m.Port)
		if own.receiver == nil || own.receiver.Key() != remote || moved {
			k.local.sender = sdes.NewSender(remote.Suite)
		}
	}
	switch {
	case !k.onward.keyed():
	case other.local.sender != nil:
		k.offered = []localKey{other.local}
	default:
		for n, suite := range sdes.Offered {
			k.offered = append(k.offered, localKey{uint32(n + 1), sdes.NewSender(suite)})
		}
	}
	return k, nil
}

// answerKeys negotiates the answer to an m-line that offerKeys has accepted.
func answerKeys(offer *keyTerms, from quality.End, m *sdp.Media) (*keyTerms, error) {
	switch {
	case offer == nil:
		return nil, nil
	case offer.mode == modeEndToEnd && m.Secure:
		return offer, nil
	case len(offer.offered) == 0 && m.Secure:
		return nil, errEncrypted
	}
	for _, value := range m.Crypto {
		_, remote, ok := sdes.Parse(value)
		for _, local := range offer.offered {
			if ok && !m.DTLS() && local.sender.Key().Suite == remote.Suite {
				return &keyTerms{mode: offer.onward, remote: remote, local: local}, nil
			}
		}
	}
	switch {
	case m.Secure:
		return nil, errNoSuite
	case offer.mode == modeEndToEnd, from == quality.Callee && offer.onward != modePlain:
		return nil, errPlainRTP
	}
	return &keyTerms{mode: modePlain}, nil
}

// security describes a mode and the relay's keys in SDP. It returns nil, which leaves an
// m-line unchanged, for end-to-end encryption.
func security(mode srtpMode, keys ...localKey) *sdp.Security {
	if mode == modeEndToEnd {
		return nil
	}
	sec := &sdp.Security{Secure: mode == modeMandatory}
	for _, k := range keys {
		if k.sender != nil {
			sec.Crypto = append(sec.Crypto, k.sender.Key().Attribute(k.tag))
		}
	}
	return sec
}

// secure sets the protection of each m-line in a description from one end: as in the
// pending offer if there is one, otherwise as in force.
func (s *Session) secure(d *sdp.Description, from quality.End, pending *offer, e *sdp.Edit) {
	to := from.Other()
	e.StripKeys = true
	for i := range e.Media {
		place, m := &e.Media[i], &d.Media[i]
		p := s.protection(to, i)
		var offered *terms
		if pending != nil && i < len(pending.lines) {
			offered = &pending.lines[i]
		}
		switch {
		case m.Carriage != sdp.RTP:
			if place.Reject || !m.Secure {
				place.Security = new(sdp.Security)
			}
		case place.Reject && offered != nil && pending == &s.offers[to]:
			place.Security = &sdp.Security{Secure: offered.secure}
		case place.Reject:
			place.Security = &sdp.Security{Secure: s.modeFor(to, i) == modeMandatory}
		case offered != nil && offered.keys != nil && pending == &s.offers[to]:
			place.Security = security(offered.keys.mode, offered.keys.local)
		case offered != nil && offered.keys != nil:
			place.Security = security(offered.keys.onward, offered.keys.offered...)
		case p.mode != modeUnknown:
			place.Security = security(p.mode, p.local)
		default:
			place.Security = security(s.modeFor(to, i))
		}
		e.StripKeys = e.StripKeys && place.Security != nil
	}
}

// sdpVersion keeps the o= version truthful toward one end. The relay's keys can change
// while the other end's SDP does not, and a peer ignores SDP whose version is unchanged
// (RFC 3264 section 8).
type sdpVersion struct {
	Sent     bool
	Checksum uint32 // of the crypto attributes last sent
	Offset   uint32 // added to the other end's version
}

func (v *sdpVersion) update(places []sdp.Place) {
	var sum uint32
	for _, p := range places {
		if p.Security != nil {
			for _, line := range p.Security.Crypto {
				sum = crc32.Update(sum, crc32.IEEETable, []byte(line))
			}
		}
	}
	if v.Sent && sum != v.Checksum {
		v.Offset++
	}
	v.Sent, v.Checksum = true, sum
}
