package media

import (
	"bytes"
	"crypto/rand"
	"encoding/base64"
	"errors"
	"fmt"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/pion/srtp/v3"

	"github.com/speakops/sipedge/sipedge/media/quality"
	"github.com/speakops/sipedge/sipedge/message/token"
)

const cm80, gcm128 = "AES_CM_128_HMAC_SHA1_80", "AEAD_AES_128_GCM"

var srtpProfiles = map[string]srtp.ProtectionProfile{
	cm80:                      srtp.ProtectionProfileAes128CmHmacSha1_80,
	"AES_CM_128_HMAC_SHA1_32": srtp.ProtectionProfileAes128CmHmacSha1_32,
	"AES_256_CM_HMAC_SHA1_80": srtp.ProtectionProfileAes256CmHmacSha1_80,
	"AES_256_CM_HMAC_SHA1_32": srtp.ProtectionProfileAes256CmHmacSha1_32,
	gcm128:                    srtp.ProtectionProfileAeadAes128Gcm,
	"AEAD_AES_256_GCM":        srtp.ProtectionProfileAeadAes256Gcm,
}

// srtpPhone is a phone that supports one suite, or only plain RTP.
type srtpPhone struct {
	*phone
	suite, tag    string
	key, relayKey string // base64
	out, in       *srtp.Context
	to            uint16
	received      string // the last SDP
}

func newSRTPPhone(t testing.TB, suite string) *srtpPhone {
	p := &srtpPhone{phone: newPhone(t), suite: suite, tag: "7"}
	if suite != "" {
		p.rekey()
	}
	return p
}

func (p *srtpPhone) rekey() {
	keyLen, _ := srtpProfiles[p.suite].KeyLen()
	saltLen, _ := srtpProfiles[p.suite].SaltLen()
	master := make([]byte, keyLen+saltLen)
	rand.Read(master)
	p.key = base64.StdEncoding.EncodeToString(master)
	p.out = p.context(p.key)
}

func (p *srtpPhone) context(key string) *srtp.Context {
	p.t.Helper()
	master, _ := base64.StdEncoding.DecodeString(key)
	n, _ := srtpProfiles[p.suite].KeyLen()
	c, err := srtp.CreateContext(master[:n], master[n:], srtpProfiles[p.suite], srtp.SRTPReplayProtection(64), srtp.SRTCPReplayProtection(64))
	if err != nil {
		p.t.Fatal(err)
	}
	return c
}

// sdp multiplexes RTCP, so that a phone needs only one socket.
func (p *srtpPhone) sdp(extra ...string) string {
	text := p.phone.sdp(append(extra, "a=rtcp-mux")...)
	if p.suite == "" {
		return text
	}
	return strings.Replace(text, "RTP/AVP 0\r\n", fmt.Sprintf("RTP/SAVP 0\r\na=crypto:%s %s inline:%s\r\n", p.tag, p.suite, p.key), 1)
}

// read takes SDP from the relay, which must match the phone's protection.
func (p *srtpPhone) read(body []byte, err error) {
	p.t.Helper()
	if err != nil {
		p.t.Fatal(err)
	}
	p.received, p.to = string(body), portIn(p.t, body)
	if p.suite == "" {
		if strings.Contains(p.received, "crypto") || !strings.Contains(p.received, " RTP/AVP 0") {
			p.t.Fatalf("a plain phone received\n%s", body)
		}
		return
	}
	found := regexp.MustCompile(`(?s) RTP/SAVP 0.*a=crypto:(\d+) ` + p.suite + ` inline:(\S+)`).FindStringSubmatch(p.received)
	if found == nil {
		p.t.Fatalf("no key for %s in\n%s", p.suite, body)
	}
	if p.tag = found[1]; found[2] != p.relayKey {
		p.relayKey, p.in = found[2], p.context(found[2])
	}
}

func (p *srtpPhone) protect(b []byte) []byte {
	p.t.Helper()
	var err error
	switch {
	case p.out == nil:
	case quality.IsRTCP(b):
		b, err = p.out.EncryptRTCP(nil, b, nil)
	default:
		b, err = p.out.EncryptRTP(nil, b, nil)
	}
	if err != nil {
		p.t.Fatal(err)
	}
	return b
}

// expect waits for a packet that decrypts to want.
func (p *srtpPhone) expect(want []byte) {
	p.t.Helper()
	b := make([]byte, 2000)
	p.SetReadDeadline(time.Now().Add(10 * time.Second))
	n, err := p.Read(b)
	switch b = b[:n]; {
	case err != nil || p.in == nil:
	case quality.IsRTCP(b):
		b, err = p.in.DecryptRTCP(nil, b, nil)
	default:
		b, err = p.in.DecryptRTP(nil, b, nil)
	}
	if err != nil || !bytes.Equal(b, want) {
		p.t.Fatalf("received %q (%v), want %q", b, err, want)
	}
}

// bridgedCall is a session between two srtpPhones.
type bridgedCall struct {
	t      testing.TB
	s      *Session
	phones [2]*srtpPhone
	cseq   uint32
}

func newBridgedCall(t testing.TB, r *Relay, policy SRTPPolicy, callerSuite, calleeSuite string) *bridgedCall {
	t.Helper()
	a, b := sides()
	b.SRTP = policy
	s, err := r.Session(nil, a, b)
	if err != nil {
		t.Fatal(err)
	}
	return &bridgedCall{t: t, s: s, phones: [2]*srtpPhone{newSRTPPhone(t, callerSuite), newSRTPPhone(t, calleeSuite)}}
}

func (c *bridgedCall) negotiate(from quality.End, extra ...string) {
	c.t.Helper()
	c.cseq++
	offerer, answerer := c.phones[from], c.phones[from.Other()]
	tag := offerer.tag
	answerer.read(c.s.Offer(from, c.cseq, false, []byte(offerer.sdp(extra...)), nil))
	offerer.read(c.s.Answer(from.Other(), true, true, []byte(answerer.sdp()), nil))
	if offerer.tag != tag || strings.Count(offerer.received, "a=crypto") > 1 {
		c.t.Fatalf("an offer with tag %s was answered\n%s", tag, offerer.received)
	}
}

// exchange sends RTP and RTCP in both directions.
func (c *bridgedCall) exchange() {
	c.t.Helper()
	for end, from := range c.phones {
		for _, b := range [][]byte{from.packet("audio"), {0x81, 203, 0, 2, 0, 0, 0, 1, 3, 'b', 'y', 'e'}} {
			from.sends(from.protect(b), from.to)
			c.phones[1-end].expect(b)
		}
	}
}

func TestBridgeSuites(t *testing.T) {
	r := lab(t, nil)
	for suite := range srtpProfiles {
		for _, c := range []struct {
			policy         SRTPPolicy
			caller, callee string
		}{{SRTPNever, suite, ""}, {SRTPRequired, "", suite}, {SRTPRequired, suite, gcm128}} {
			if c.callee == "AES_256_CM_HMAC_SHA1_32" { // accepted, but not offered
				continue
			}
			t.Run(c.caller+" to "+c.callee, func(t *testing.T) {
				call := newBridgedCall(t, r, c.policy, c.caller, c.callee)
				for _, from := range []quality.End{caller, callee, caller} {
					call.negotiate(from)
					call.exchange()
					for end, p := range call.phones {
						if p.key != "" && strings.Contains(call.phones[1-end].received, p.key) {
							t.Errorf("the %v's key reached the other end", quality.End(end))
						}
					}
				}
				if got := call.s.Reports()[0]; !got.Secure || got.From[caller].Packets != 3 || got.From[callee].Bytes != 3*17 {
					t.Errorf("%+v", got)
				}
			})
		}
	}
}

func TestBridgeHoldAndRekey(t *testing.T) {
	c := newBridgedCall(t, lab(t, nil), SRTPNever, cm80, "")
	a, b := c.phones[caller], c.phones[callee]
	c.negotiate(caller)
	c.exchange()
	first := a.received
	c.negotiate(caller, "a=sendonly")
	c.negotiate(callee)
	c.exchange()
	if a.received != first {
		t.Errorf("hold changed the SDP from\n%sto\n%s", first, a.received)
	}

	late := a.packet("in flight")
	inFlight, oldKey := a.protect(late), a.relayKey
	a.rekey()
	c.negotiate(caller)
	if a.relayKey == oldKey || !strings.Contains(a.received, "o=- 1 2 ") {
		t.Errorf("the answer to a new key needs a new key and version:\n%s", a.received)
	}
	c.exchange()
	a.sends(inFlight, a.to)
	b.expect(late)

	a.rekey() // in an answer
	c.negotiate(callee)
	c.exchange()

	a.suite = gcm128
	a.rekey()
	c.negotiate(caller)
	c.exchange()

	// A refused offer changes nothing, and a retransmitted answer is the same as the first.
	refused := newSRTPPhone(t, cm80)
	if _, err := c.s.Offer(caller, 99, false, []byte(refused.sdp()), nil); err != nil {
		t.Fatal(err)
	}
	c.s.Refused(caller, 99)
	c.exchange()
	if again, _ := c.s.Rewrite(callee, []byte(b.sdp()), nil); string(again) != a.received {
		t.Errorf("the answer was\n%sand its retransmission is\n%s", a.received, again)
	}

	a.suite, a.out, a.in = "", nil, nil // the caller turns SRTP off
	c.negotiate(caller)
	c.exchange()
}

func TestBridgeSurvivesFax(t *testing.T) {
	c := newBridgedCall(t, lab(t, nil), SRTPNever, cm80, "")
	a, b := c.phones[caller], c.phones[callee]
	c.negotiate(caller)
	c.exchange()
	fax := strings.NewReplacer("m=audio", "m=image", "RTP/AVP 0", "udptl t38")
	_, offerErr := c.s.Offer(callee, 50, false, []byte(fax.Replace(b.phone.sdp())), nil)
	if _, err := c.s.Answer(caller, true, true, []byte(fax.Replace(a.phone.sdp())), nil); err != nil || offerErr != nil {
		t.Fatal(offerErr, err)
	}
	b.sends([]byte("\x00\x01fax"), b.to)
	a.hears("\x00\x01fax", a.to)
	c.negotiate(callee)
	c.exchange()
}

func TestUnauthenticatedPacketsDoNotLatch(t *testing.T) {
	r := lab(t, nil)
	c := newBridgedCall(t, r, SRTPNever, gcm128, "")
	c.negotiate(caller)
	a, b, other := c.phones[caller], c.phones[callee], newPhone(t)
	other.says("plain RTP from the caller's host", a.to)
	counted(t, "rejected", r.Counters.SRTPRejected.Load, 1)
	packet := b.packet("audio")
	b.sends(packet, b.to)
	a.expect(packet)
	b.deaf()
	other.deaf()
}

func TestBridgeNegotiation(t *testing.T) {
	const (
		key      = "|a=crypto:1 " + cm80 + " inline:BwcHBwcHBwcHBwcHBwcHBwcHBwcHBwcHBwcHBwcH"
		plain    = "RTP/AVP 0"
		optional = plain + key
		sdes     = "RTP/SAVP 0" + key
		f8       = "RTP/SAVP 0|a=crypto:1 F8_128_HMAC_SHA1_80 inline:BwcHBwcHBwcHBwcHBwcHBwcHBwcHBwcHBwcHBwcH"
		dtls     = "UDP/TLS/RTP/SAVP 0|a=fingerprint:sha-256 AB"
	)
	// summary is the profile of the m-line and the number of lines with key material.
	summary := func(body []byte) string {
		m := regexp.MustCompile(`m=audio (\d+) (\S+)`).FindSubmatch(body)
		text := fmt.Sprint(string(m[2]), " ", bytes.Count(body, []byte("a=crypto"))+bytes.Count(body, []byte("a=fingerprint")))
		if string(m[1]) == "0" {
			text += " rejected"
		}
		return text
	}
	r := lab(t, nil)
	for _, c := range []struct {
		name              string
		policy            SRTPPolicy
		from              quality.End
		tls               bool
		offer, answer     string
		offered, answered string // summaries
		err               error
	}{
		{"plain on both sides", SRTPNever, caller, false, plain, plain, "RTP/AVP 0", "RTP/AVP 0", nil},
		{"optional SRTP is accepted", SRTPNever, caller, false, optional, plain, "RTP/AVP 0", "RTP/AVP 1", nil},
		{"the first usable key is chosen", SRTPNever, caller, false, f8 + key, plain, "RTP/AVP 0", "RTP/SAVP 1", nil},
		{"no usable key", SRTPNever, caller, false, f8, "", "", "", errNoSuite},
		{"DTLS cannot be removed", SRTPNever, caller, false, dtls, "", "", "", errNoSuite},
		{"DTLS satisfies required", SRTPRequired, caller, false, dtls, dtls, "UDP/TLS/RTP/SAVP 1", "UDP/TLS/RTP/SAVP 1", nil},
		{"DTLS is answered in plain", SRTPRequired, caller, false, dtls, plain, "UDP/TLS/RTP/SAVP 1", "RTP/SAVP 0 rejected", errPlainRTP},
		{"required is answered in plain", SRTPRequired, caller, false, plain, plain, "RTP/SAVP 5", "RTP/AVP 0 rejected", errPlainRTP},
		{"required is answered with another suite", SRTPRequired, caller, false, plain, f8, "RTP/SAVP 5", "RTP/AVP 0 rejected", errNoSuite},
		{"never is answered with SRTP", SRTPNever, caller, false, sdes, sdes, "RTP/AVP 0", "RTP/SAVP 0 rejected", errEncrypted},
		{"required offers plain", SRTPRequired, callee, false, plain, "", "", "", errPlainRTP},
		{"never offers SRTP", SRTPNever, callee, false, sdes, "", "", "", errEncrypted},
		{"never offers optional SRTP", SRTPNever, callee, false, optional, plain, "RTP/AVP 0", "RTP/AVP 0", nil},
		{"delayed offer without TLS", SRTPRequired, callee, false, sdes, plain, "RTP/AVP 0", "RTP/SAVP 1", nil},
		{"delayed offer over TLS", SRTPNever, callee, true, plain, sdes, "RTP/SAVP 5", "RTP/AVP 0", nil},
		{"delayed offer over TLS is answered in plain", SRTPRequired, callee, true, sdes, plain, "RTP/SAVP 5", "RTP/SAVP 1", nil},
	} {
		t.Run(c.name, func(t *testing.T) {
			s := newBridgedCall(t, r, c.policy, "", "").s
			s.side[caller].TLS = c.tls
			body := func(media string) []byte {
				return []byte(strings.ReplaceAll("v=0|o=- 1 1 IN IP4 127.0.0.1|s=-|c=IN IP4 127.0.0.1|t=0 0|m=audio 4000 "+media+"|", "|", "\r\n"))
			}
			var offered, answered string
			out, err := s.Offer(c.from, 1, false, body(c.offer), nil)
			if err == nil {
				offered = summary(out)
				if again, _ := s.Rewrite(c.from, body(c.offer), nil); !bytes.Equal(again, out) {
					t.Errorf("the offer was\n%sand its retransmission is\n%s", out, again)
				}
				out, err = s.Answer(c.from.Other(), true, true, body(c.answer), nil)
				answered = summary(out)
			}
			if offered != c.offered || answered != c.answered || !errors.Is(err, c.err) || err != nil && !IsRefusal(err) {
				t.Errorf("offered %q, answered %q, %v; want %q, %q, %v", offered, answered, err, c.offered, c.answered, c.err)
			}
		})
	}
}

type ringSealer struct{ *token.Ring }

func newSealer(key byte) ringSealer {
	ring, _ := token.NewRing([32]byte{key})
	return ringSealer{ring}
}

func (r ringSealer) Seal(dst, plain []byte) []byte      { return r.SealText(dst, plain, nil) }
func (r ringSealer) Open(sealed []byte) ([]byte, error) { return r.OpenText(nil, sealed, nil) }

func TestBridgeSurvivesARestart(t *testing.T) {
	outdated := make(chan struct{}, 100)
	open := func(key byte) *Relay {
		return lab(t, func(o *Options) {
			o.First, o.Last, o.Sealer = 24400, 24499, newSealer(key)
			o.OnEvent = func(ev Event) {
				if ev.Kind == Outdated {
					outdated <- struct{}{}
				}
			}
		})
	}
	r := open(1)
	c := newBridgedCall(t, r, SRTPRequired, "AES_256_CM_HMAC_SHA1_80", "AEAD_AES_256_GCM")
	c.negotiate(caller)
	advance := func() {
		for range 5 { // past a rollover
			c.phones[caller].seq += 15000
			c.phones[callee].seq += 15000
			c.exchange()
		}
	}
	advance()
	<-outdated
	kept := c.s.Append(nil)
	r.Close()
	if kept[0] != keepVersionSealed || len(kept) > 550 {
		t.Errorf("version %d, %d bytes", kept[0], len(kept))
	}
	for _, p := range c.phones {
		for _, key := range []string{p.key, p.relayKey} {
			if raw, _ := base64.StdEncoding.DecodeString(key); bytes.Contains(kept, raw[:8]) || bytes.Contains(kept, []byte(key[:12])) {
				t.Error("a key is saved in the clear")
			}
		}
	}

	a, b := sides()
	if _, err := open(2).Restore(nil, a, b, kept); !errors.Is(err, errSealed) {
		t.Errorf("restoring with another key: %v", err)
	}
	var err error
	if c.s, err = open(1).Restore(nil, a, b, kept); err != nil {
		t.Fatal(err)
	}
	advance()
	before := c.phones[caller].received
	c.negotiate(callee)
	c.exchange()
	if after := c.phones[caller].received; after != before {
		t.Errorf("the caller's SDP changed from\n%sto\n%s", before, after)
	}
}

// A call without keys is saved in the format that earlier releases read, with its policy.
func TestPlainCallKeepsItsPolicy(t *testing.T) {
	options := func(o *Options) { o.First, o.Last, o.Sealer = 24500, 24599, newSealer(1) }
	r := lab(t, options)
	c := newBridgedCall(t, r, SRTPNever, "", "")
	c.negotiate(caller)
	kept := c.s.Append(nil)
	r.Close()
	a, b := sides()
	var err error
	if c.s, err = lab(t, options).Restore(nil, a, b, kept); err != nil || kept[0] != keepVersion {
		t.Fatalf("version %d: %v", kept[0], err)
	}
	c.exchange()
	c.phones[caller].suite = cm80
	c.phones[caller].rekey()
	c.negotiate(caller)
	c.exchange()
}
