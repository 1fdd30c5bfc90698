package media

import (
	"cmp"
	"net/netip"
	"strings"
	"testing"
	"time"
)

// latchScript drives a latch through time. Addresses are looked up in latchAddrs.
type latchScript struct {
	t   *testing.T
	l   latch
	now time.Duration
}

var latchAddrs = map[string]string{
	"old": "198.51.100.1:4000", "old-translated": "198.51.100.1:61000",
	"new": "198.51.100.1:5000", "other-server": "198.51.100.2:5000",
	"private": "192.168.1.5:4000", "private-2": "192.168.1.5:5000",
	"nat": "203.0.113.1:40000", "nat-2": "203.0.113.1:40002", "nat-forwarded": "203.0.113.1:4000",
	"far-nat": "203.0.113.50:40000", "far-nat-2": "203.0.113.50:40002", "unknown": "192.0.2.66:6666",
}

func (s *latchScript) sdp(name string) {
	s.l.set(netip.MustParseAddrPort(latchAddrs[name]), false, s.now, 5*time.Second)
}

func (s *latchScript) wait(d time.Duration) { s.now += d }

// send delivers one packet and reports whether it is relayed.
func (s *latchScript) send(name string, ssrc uint32) bool {
	s.now += 20 * time.Millisecond
	ok, _ := s.l.admit(netip.MustParseAddrPort(latchAddrs[name]), ssrc, s.now)
	return ok
}

func (s *latchScript) stream(d time.Duration, ssrc uint32, names ...string) {
	for end := s.now + d; s.now < end; {
		for _, name := range names {
			s.send(name, ssrc)
		}
	}
}

func (s *latchScript) relayed(name string, ssrc uint32) {
	s.t.Helper()
	if !s.send(name, ssrc) {
		s.t.Errorf("at %v: a packet from %s was dropped", s.now, name)
	}
}

func (s *latchScript) dropped(name string, ssrc uint32) {
	s.t.Helper()
	if s.send(name, ssrc) {
		s.t.Errorf("at %v: a packet from %s was relayed", s.now, name)
	}
}

func (s *latchScript) sendsTo(name string) {
	s.t.Helper()
	if got := s.l.target(); got.String() != cmp.Or(latchAddrs[name], "invalid AddrPort") {
		s.t.Errorf("at %v: packets go to %v, want %s", s.now, got, name)
	}
}

// The name of each case starts with the end's settings. It signals from the host of "nat".
func TestLatch(t *testing.T) {
	for name, play := range map[string]func(s *latchScript){
		"late packets do not undo a move": func(s *latchScript) {
			s.sdp("old")
			s.relayed("old", 1)
			s.sdp("new")
			s.stream(10*time.Second, 1, "old")
			s.sendsTo("new")
			s.relayed("new", 2)
			s.dropped("old", 1)
		},
		"the first packet of the old source is late": func(s *latchScript) {
			s.sdp("old")
			s.sdp("new")
			s.relayed("old", 1)
			s.sendsTo("new")
		},
		"a translated source that has not moved regains the lock": func(s *latchScript) {
			s.sdp("old")
			s.relayed("old-translated", 1)
			s.sdp("new")
			s.wait(2 * time.Second)
			s.relayed("old-translated", 1)
			s.sendsTo("new")
			s.stream(time.Second, 1, "old-translated")
			s.sendsTo("old-translated")
		},
		"the old host is unknown after a move": func(s *latchScript) {
			s.sdp("old")
			s.relayed("old", 1)
			s.sdp("other-server")
			s.dropped("old", 1)
			s.dropped("nat", 1)
		},
		"the port does not change without nat": func(s *latchScript) {
			s.sdp("old")
			s.relayed("old-translated", 1)
			s.wait(time.Second)
			s.dropped("new", 1)
		},
		"nat: late packets do not undo a move to a public address": func(s *latchScript) {
			s.sdp("private")
			s.relayed("nat", 1)
			s.sdp("other-server")
			s.relayed("nat", 1)
			s.sendsTo("other-server")
			s.relayed("other-server", 2)
			s.stream(10*time.Second, 1, "nat")
			s.sendsTo("other-server")
		},
		"nat: late packets do not undo a move behind another NAT": func(s *latchScript) {
			s.sdp("private")
			s.relayed("nat", 1)
			s.sdp("private-2")
			s.relayed("nat", 1)
			s.sendsTo("nat")
			s.relayed("far-nat", 2)
			s.dropped("nat", 1)
			s.wait(time.Minute)
			s.dropped("nat", 1)
			s.sendsTo("far-nat")
		},
		"nat: the signaling host may start at any time, an unknown one may not": func(s *latchScript) {
			s.sdp("private")
			s.wait(time.Minute)
			s.stream(time.Second, 6, "unknown")
			s.sendsTo("nowhere")
			s.relayed("nat", 1)
			s.sendsTo("nat")
		},
		"nat: the signaling host replaces an unknown source that came first": func(s *latchScript) {
			s.sdp("private")
			s.send("unknown", 6)
			s.wait(time.Minute)
			s.relayed("nat", 1)
			s.dropped("unknown", 6)
			s.sendsTo("nat")
		},
		"nat: a new mapping is followed": func(s *latchScript) {
			s.sdp("private")
			s.stream(time.Minute, 1, "far-nat")
			s.stream(rebindSilence, 1, "far-nat-2")
			s.sendsTo("far-nat-2")
			s.relayed("far-nat-2", 1)
		},
		"nat: a new host is followed after an offer": func(s *latchScript) {
			s.sdp("private")
			s.stream(time.Minute, 1, "nat")
			s.sdp("private")
			s.stream(rebindSilence, 1, "far-nat")
			s.sendsTo("far-nat")
		},
		"nat: no other source takes a stream that is flowing": func(s *latchScript) {
			s.sdp("private")
			s.relayed("nat", 1)
			s.sdp("private") // a session refresh
			s.dropped("unknown", 1)
			for range 200 {
				s.relayed("nat", 1)
				s.dropped("nat-2", 1)
				s.dropped("unknown", 1)
			}
		},
		"nat: no other stream takes a silent one": func(s *latchScript) {
			s.sdp("private")
			s.relayed("nat", 1)
			s.stream(10*time.Second, 1, "unknown")
			s.stream(10*time.Second, 6, "nat-2")
			s.sdp("private")
			s.stream(10*time.Second, 6, "unknown")
			s.sendsTo("nat")
		},
		"nat: a source that was only silent regains the lock": func(s *latchScript) {
			s.sdp("private")
			s.stream(10*time.Second, 1, "nat")
			s.stream(time.Second, 1, "nat-2")
			s.relayed("nat", 1)
			s.dropped("nat-2", 1)
			s.sendsTo("nat")
		},
		"nat: a source that has not moved regains the lock from an unknown one": func(s *latchScript) {
			s.sdp("private")
			s.relayed("far-nat", 1)
			s.sdp("private-2")
			s.stream(6*time.Second, 1, "unknown", "far-nat")
			s.sendsTo("far-nat")
			s.dropped("unknown", 1)
		},
		"asymmetric: packets go to the port in the SDP": func(s *latchScript) {
			s.sdp("old")
			s.relayed("old-translated", 1)
			s.sendsTo("old")
			s.dropped("unknown", 1)
			s.sdp("new")
			s.stream(10*time.Second, 1, "old-translated")
			s.relayed("old-translated", 1)
			s.sendsTo("new")
		},
		"nat, asymmetric: packets go to the source's host and the SDP's port": func(s *latchScript) {
			s.sdp("private")
			s.sendsTo("nowhere")
			s.relayed("nat", 1)
			s.sendsTo("nat-forwarded")
		},
	} {
		t.Run(name, func(t *testing.T) {
			play(&latchScript{t: t, now: time.Second, l: latch{
				nat: strings.HasPrefix(name, "nat"), asymmetric: strings.Contains(name, "asymmetric:"), peer: netip.MustParseAddr("203.0.113.1"),
			}})
		})
	}
}

// The kernel must not filter out a NAT's new mapping, or an asymmetric peer's packets.
func TestSocketsFollowTheLatch(t *testing.T) {
	r := lab(t, func(o *Options) { o.Window = time.Nanosecond })
	natted, asymmetric := sides()
	natted.NAT, asymmetric.Asymmetric = true, true
	s, err := r.Session(nil, natted, asymmetric)
	if err != nil {
		t.Fatal(err)
	}
	a, remapped, b, bSender := newPhone(t), newPhone(t), newPhone(t), newPhone(t)
	toA, toB := talk(t, s, a, b, true)
	a.says("1", toA)
	b.hears("1", toB)
	bSender.says("2", toB)
	a.hears("2", toA)
	counted(t, "relayed", func() uint64 {
		remapped.sends(a.packet("3"), toA)
		return r.Counters.Relayed.Load()
	}, 3)
	b.hears("3", toB)
	bSender.says("4", toB)
	remapped.hears("4", toA)
	bSender.deaf()
}
