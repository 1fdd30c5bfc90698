package media

import (
	"errors"
	"hash/maphash"
	"net/netip"
	"slices"
	"sync"

	"github.com/speakops/sipedge/sipedge/media/quality"
	"github.com/speakops/sipedge/sipedge/media/sdp"
)

// Side is one end of a session as the edge knows it.
type Side struct {
	Addr   netip.Addr // ours, as this end sees it until its own SDP names another family
	Policy sdp.Policy // what this end may ask for
	NAT    bool       // its addresses mean nothing: it is known by its first packet
	Hide   bool       // it must not see the other end's addresses anywhere

	Local      netip.Addr // one of Options.Extra, used instead of the relay's address of its family
	Peer       netip.Addr // where it signals from; behind NAT, its media may come from there at any time
	Asymmetric bool       // it receives on the port in its SDP, whichever port it sends from
	SRTP       SRTPPolicy // of the callee only
	TLS        bool       // of the caller only: it signals over TLS

	mode    srtpMode // as last agreed
	version sdpVersion
}

// Session is the media of one call. Its methods may be called by one goroutine
// at a time, the one that owns the call; packets pass beside it.
type Session struct {
	Owner any // of whoever made it

	relay *Relay
	side  [2]Side

	mu     sync.Mutex // of what the relay's own goroutine looks at
	lines  []*stream  // by m-line; nil for those that are not relayed
	up     bool
	idle   bool // told
	closed bool

	offers [2]offer
	agreed uint64 // hash of the last offer and answer put into force
}

// offer is the last offer of one end.
type offer struct {
	key      uint32 // CSeq of the request that brought it, or that it answers
	known    bool
	late     bool // it came in a response
	answered bool
	hash     uint64
	lines    []terms
}

// maxStreams bounds the m-lines of one call that are relayed; further ones are
// rejected. Real calls have one or two.
const maxStreams = 8

// Session makes a session without ports: they are reserved with the first offer.
func (r *Relay) Session(owner any, caller, callee Side) (*Session, error) {
	s := &Session{Owner: owner, relay: r, side: [2]Side{quality.Caller: caller, quality.Callee: callee}}
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.closed {
		return nil, ErrClosed
	}
	r.sessions[s] = struct{}{}
	return s, nil
}

// SetCallee changes what is known of the callee before it has answered: the next
// gateway may be of another family.
func (s *Session) SetCallee(callee Side) {
	if len(s.lines) > 0 {
		callee.Addr = s.side[quality.Callee].Addr // its ports are bound
	}
	s.side[quality.Callee] = callee
}

// refusals are the errors that lie in a description and not in the relay.
var refusals = [...]error{
	sdp.ErrTooLarge, sdp.ErrNotSDP, sdp.ErrBadMedia, sdp.ErrNoConnection,
	sdp.ErrName, sdp.ErrMulticast, sdp.ErrLoopback, sdp.ErrPrivate, sdp.ErrOwn, sdp.ErrPort,
	errNo4, errNo6, errFamilies, errNothing, ErrSilent,
	errNoSuite, errPlainRTP, errEncrypted,
}

// IsRefusal says whether an error lies in a description, and not in the relay or
// its host.
func IsRefusal(err error) bool {
	for _, r := range refusals {
		if errors.Is(err, r) {
			return true
		}
	}
	return false
}

// Silent says whether the last offer of an end has m-lines and none of them is in use.
// One without any is another matter: its media comes with a later offer (RFC 3725).
func (s *Session) Silent(from quality.End) bool {
	lines := s.offers[from].lines
	return len(lines) > 0 && !slices.ContainsFunc(lines, func(t terms) bool { return t.live })
}

// Offered says whether the last offer of an end was made with this key.
func (s *Session) Offered(from quality.End, key uint32) bool {
	o := &s.offers[from]
	return o.known && o.key == key
}

// Late says whether an end has made an offer in a response that nobody has
// answered yet.
func (s *Session) Late(from quality.End) bool {
	o := &s.offers[from]
	return o.known && o.late && !o.answered
}

var (
	books = sync.Pool{New: func() any { return new(sdp.Description) }}
	seed  = maphash.MakeSeed()
)

// Offer takes an offer of one end and appends it as the other one gets it. key
// is what its answer will be known by; late says that it came in a response.
// ErrNoPorts, or a refusal, means that the offer cannot be carried. An m-line that no
// relay can carry is rejected, as long as another one is left: of sound, if sound was
// offered.
func (s *Session) Offer(from quality.End, key uint32, late bool, body, dst []byte) ([]byte, error) {
	d := books.Get().(*sdp.Description)
	defer books.Put(d)
	if err := d.Read(body); err != nil {
		return dst, err
	}
	// In memory of its own: until this offer can be carried, the last one stands.
	o := offer{key: key, known: true, late: late, hash: maphash.Bytes(seed, body), lines: make([]terms, 0, len(d.Media))}
	places := make([]sdp.Place, len(d.Media))
	var wanted, carried [2]bool // any media, and sound
	why := errNothing
	was := &s.offers[from]
	repeated := was.known && was.key == key && was.hash == o.hash
	for i := range d.Media {
		m := &d.Media[i]
		if err := s.side[from].Policy.Judge(m); err != nil {
			return dst, err
		}
		t := termsOf(m)
		asked := m.Live() || m.Bundled // the latter on another line's port, which no relay has
		wanted = [2]bool{wanted[0] || asked, wanted[1] || asked && t.audio}
		t.live = m.Live() && m.Carriage != sdp.Unknown && i < maxStreams
		if t.live {
			var err error
			if t.ours, err = s.facing(from, m.Addr); err != nil {
				t.live, why = false, err
			}
		}
		if t.live && repeated && was.lines[i].live {
			t.keys = was.lines[i].keys
		} else if t.live {
			var err error
			if t.keys, err = s.offerKeys(from, i, m); err != nil {
				t.live, why = false, err
			}
		}
		if t.live {
			if err := s.ensure(i, from, t.ours); err != nil {
				s.trim()
				return dst, err
			}
		}
		carried = [2]bool{carried[0] || t.live, carried[1] || t.live && t.audio}
		places[i] = s.place(from.Other(), i, t.live)
		o.lines = append(o.lines, t)
	}
	if carried != wanted {
		s.trim()
		return dst, why
	}
	o.answered = repeated && was.answered
	s.offers[from] = o
	return s.edit(d, from, places, &s.offers[from], true, dst), nil
}

// facing is our address for an m-line of an end; an invalid one means that the line
// says nothing about it: it is on hold, or known by its first packet.
func (s *Session) facing(end quality.End, theirs netip.Addr) (netip.Addr, error) {
	if !theirs.IsValid() || theirs.IsUnspecified() {
		return netip.Addr{}, nil
	}
	ours, err := s.relay.reaching(theirs, s.side[end].Local)
	if err != nil && s.side[end].NAT {
		return netip.Addr{}, nil
	}
	return ours, err
}

// ensure makes the stream of m-line i, which an end offers that is to send to ours.
func (s *Session) ensure(i int, from quality.End, ours netip.Addr) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.closed {
		return ErrClosed
	}
	for len(s.lines) <= i {
		s.lines = append(s.lines, nil)
	}
	if s.lines[i] != nil {
		return nil
	}
	addrs := [2]netip.Addr{s.side[0].Addr, s.side[1].Addr}
	if ours.IsValid() {
		addrs[from] = ours
	}
	st, err := s.relay.newStream(addrs)
	if err != nil {
		return err
	}
	s.lines[i] = st
	return nil
}

// place is where an end is told to send m-line i to.
func (s *Session) place(end quality.End, i int, carried bool) sdp.Place {
	if !carried || i >= len(s.lines) || s.lines[i] == nil {
		return sdp.Place{Reject: true}
	}
	sd := &s.lines[i].side[end]
	return sdp.Place{Addr: sd.addr, RTP: sd.even, RTCP: sd.even + 1}
}

// edit appends a description as the other end gets it. The address of its first
// m-line in use stands for the session. pending is the offer that the description makes or
// answers, or nil. counts is false if the description changes nothing in the session.
func (s *Session) edit(d *sdp.Description, from quality.End, places []sdp.Place, pending *offer, counts bool, dst []byte) []byte {
	to := &s.side[from.Other()]
	e := sdp.Edit{Addr: to.Addr, Media: places, Hide: to.Hide}
	if i := slices.IndexFunc(places, func(p sdp.Place) bool { return !p.Reject }); i >= 0 {
		e.Addr = places[i].Addr
	}
	if s.policy() != SRTPPassthrough {
		s.secure(d, from, pending, &e)
		if counts {
			to.version.update(places)
		}
	}
	e.VersionOffset = to.version.Offset
	return d.Append(dst, &e)
}

// meet makes the ports of m-line i such that an answer can come into force: both
// ends send to an address of their own family. Whoever has offered may have changed
// to the other one; whoever answers has been told where to send to.
func (s *Session) meet(i int, from quality.End, theirs, offerers netip.Addr) error {
	if i >= len(s.lines) || s.lines[i] == nil {
		return nil
	}
	st := s.lines[i]
	if theirs.IsValid() && !theirs.IsUnspecified() && theirs.Is4() != st.side[from].addr.Is4() && !s.side[from].NAT {
		return errFamilies
	}
	if !offerers.IsValid() || offerers == st.side[from.Other()].addr {
		return nil
	}
	return st.reserve(from.Other(), offerers)
}

// Answer takes an answer of one end, puts what was agreed on into force, and
// appends the answer as the offerer gets it. An m-line that the policy refuses is
// appended as rejected, and the reason returned beside it. final says that no
// other answer to the same offer will come; up that the call is answered.
func (s *Session) Answer(from quality.End, final, up bool, body, dst []byte) ([]byte, error) {
	d := books.Get().(*sdp.Description)
	defer books.Put(d)
	if err := d.Read(body); err != nil {
		return dst, err
	}
	o := &s.offers[from.Other()]
	places := make([]sdp.Place, len(d.Media))
	answers := make([]terms, len(d.Media))
	var refused error
	for i := range d.Media {
		m := &d.Media[i]
		carried := m.Live() && m.Carriage != sdp.Unknown && (!o.known || i < len(o.lines) && o.lines[i].live)
		if err := s.side[from].Policy.Judge(m); err != nil {
			carried, refused = false, err
		}
		answers[i] = termsOf(m)
		if carried && o.known {
			var err error
			if answers[i].keys, err = answerKeys(o.lines[i].keys, from, m); err == nil {
				err = s.meet(i, from, m.Addr, o.lines[i].ours)
			}
			if err != nil {
				carried, refused = false, err
			}
		}
		places[i] = s.place(from.Other(), i, carried)
		answers[i].live = carried && !places[i].Reject
	}
	s.agree(from, answers, final, up, maphash.Bytes(seed, body))
	return s.edit(d, from, places, o, true, dst), refused
}

// agree puts terms into force, unless they already are.
func (s *Session) agree(from quality.End, answers []terms, final, up bool, hash uint64) {
	o := &s.offers[from.Other()]
	if !o.known {
		return
	}
	o.answered = true
	sum := o.hash*31 + hash
	if sum == s.agreed && up == s.up {
		return
	}
	s.agreed = sum
	s.mu.Lock()
	defer s.mu.Unlock()
	s.up, s.idle = s.up || up, false
	if i := slices.IndexFunc(o.lines, func(t terms) bool { return t.ours.IsValid() }); i >= 0 {
		s.side[from.Other()].Addr = o.lines[i].ours
	}
	for i, st := range slices.Backward(s.lines) { // so that the first m-line sets the caller's mode
		switch {
		case st == nil:
		case i < len(o.lines) && i < len(answers) && o.lines[i].live && answers[i].live:
			var t [2]terms
			t[from], t[from.Other()] = answers[i], o.lines[i]
			st.agree(t, &s.side, s.up)
			if k := t[quality.Caller].keys; k != nil {
				s.side[quality.Caller].mode = k.mode
			}
		case final:
			st.close()
			s.lines[i] = nil
		default:
			st.shut()
		}
	}
}

// Rewrite appends a description of one end as the other one gets it, without
// anything coming of it: an answer that was repeated, or of a second callee.
func (s *Session) Rewrite(from quality.End, body, dst []byte) ([]byte, error) {
	d := books.Get().(*sdp.Description)
	defer books.Put(d)
	if err := d.Read(body); err != nil {
		return dst, err
	}
	places := make([]sdp.Place, len(d.Media))
	for i := range d.Media {
		places[i] = s.place(from.Other(), i, d.Media[i].Live() && d.Media[i].Carriage != sdp.Unknown)
	}
	var pending *offer
	if o := &s.offers[from]; o.known && !o.answered {
		pending = o
	}
	return s.edit(d, from, places, pending, false, dst), nil
}

// Side is what is known of an end by now.
func (s *Session) Side(end quality.End) Side { return s.side[end] }

// Refused says that an offer of one end was refused: all stays as it was.
func (s *Session) Refused(from quality.End, key uint32) {
	if o := &s.offers[from]; o.known && o.key == key && !o.answered {
		*o = offer{lines: o.lines[:0]}
		s.trim()
	}
}

// trim closes streams that nobody has agreed on.
func (s *Session) trim() {
	s.mu.Lock()
	defer s.mu.Unlock()
	for i, st := range s.lines {
		if st != nil && !st.everAgreed() {
			st.close()
			s.lines[i] = nil
		}
	}
}

func (st *stream) everAgreed() bool {
	st.mu.Lock()
	defer st.mu.Unlock()
	return st.agreed
}

// Retry says that another gateway is tried: what the last one has answered
// counts no more, and nothing is relayed before the next answer.
func (s *Session) Retry() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.agreed = 0
	for _, st := range s.lines {
		if st != nil {
			st.shut()
		}
	}
}

// Up says that the call is answered.
func (s *Session) Up() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.up = true
	for _, st := range s.lines {
		if st != nil {
			st.rise()
		}
	}
}

// Close gives every port back. What Reports says stays.
func (s *Session) Close() {
	s.relay.mu.Lock()
	delete(s.relay.sessions, s)
	s.relay.mu.Unlock()
	s.mu.Lock()
	defer s.mu.Unlock()
	s.closed = true
	for _, st := range s.lines {
		if st != nil {
			st.close()
		}
	}
}
