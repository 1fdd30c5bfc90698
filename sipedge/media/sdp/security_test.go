package sdp

import "testing"

func TestSecurityIsReplaced(t *testing.T) {
	const head = "v=0\r\no=- 1 7 IN IP4 203.0.113.10\r\nc=IN IP4 203.0.113.10\r\n"
	const bumped = "v=0\r\no=- 1 9 IN IP4 203.0.113.10\r\nc=IN IP4 203.0.113.10\r\n"
	keyed := &Security{Secure: true, Crypto: []string{"1 A", "2 B"}}
	for _, c := range []struct {
		name, in, want string
		security       *Security
	}{
		{"added", "m=audio 20000 RTP/AVP 0\r\nb=AS:64\r\na=sendrecv\r\n", "m=audio 20000 RTP/SAVP 0\r\nb=AS:64\r\na=crypto:1 A\r\na=crypto:2 B\r\na=sendrecv\r\n", keyed},
		{"added after an unterminated line", "m=audio 20000 RTP/AVPF 0", "m=audio 20000 RTP/SAVPF 0\r\na=crypto:1 A\r\na=crypto:2 B\r\n", keyed},
		{"replaced", "m=audio 20000 RTP/SAVP 0\r\na=crypto:1 C\r\n\r\n", "m=audio 20000 RTP/SAVP 0\r\na=crypto:1 A\r\na=crypto:2 B\r\n\r\n", keyed},
		{"removed", "k=clear:x\r\na=key-mgmt:mikey x\r\nm=audio 20000 RTP/SAVP 0\r\nA=x\r\na=CRYPTO:1 C\r\na=fingerprint:x\r\na=acap:1 crypto:1 C\r\n", "m=audio 20000 RTP/AVP 0\r\nA=x\r\n", &Security{}},
		{"kept", "m=audio 20000 RTP/SAVP 0\r\na=crypto:1 C\r\n", "m=audio 20000 RTP/SAVP 0\r\na=crypto:1 C\r\n", nil},
	} {
		e := Edit{Addr: ours4, Media: []Place{{RTP: 20000, Security: c.security}}, StripKeys: true, VersionOffset: 2}
		if got := string(read(t, head+c.in).Append(nil, &e)); got != bumped+c.want {
			t.Errorf("%s:\n%q, want\n%q", c.name, got, bumped+c.want)
		}
	}
}
