//go:build linux && (amd64 || arm64)

package main

import (
	"bytes"
	"encoding/base64"
	"fmt"
	"net/netip"
	"regexp"

	"github.com/pion/srtp/v3"
)

// srtpMark ends the name of a relay that bridges SRTP callers to plain RTP callees.
const srtpMark = "-srtp"

// suite is the name of an SRTP crypto suite, or empty for plain RTP.
type suite string

var profiles = map[suite]srtp.ProtectionProfile{
	"AES_CM_128_HMAC_SHA1_80": srtp.ProtectionProfileAes128CmHmacSha1_80,
	"AEAD_AES_128_GCM":        srtp.ProtectionProfileAeadAes128Gcm,
	"AEAD_AES_256_GCM":        srtp.ProtectionProfileAeadAes256Gcm,
}

// callerKey returns the master key and salt that all callers use, in base64.
func (s suite) callerKey() string {
	key, _ := profiles[s].KeyLen()
	salt, _ := profiles[s].SaltLen()
	return base64.StdEncoding.EncodeToString(bytes.Repeat([]byte{7}, key+salt))
}

// offer returns a caller's SDP.
func (s suite) offer(at netip.AddrPort) []byte {
	if s == "" {
		return describe(at)
	}
	return fmt.Appendf(bytes.Replace(describe(at), []byte("RTP/AVP"), []byte("RTP/SAVP"), 1), "a=crypto:1 %s inline:%s\r\n", s, s.callerKey())
}

func (s suite) context(key string) (*srtp.Context, error) {
	master, err := base64.RawStdEncoding.DecodeString(string(bytes.TrimRight([]byte(key), "=")))
	n, _ := profiles[s].KeyLen()
	if err != nil || len(master) < n {
		return nil, fmt.Errorf("no key for %s: %q", s, key)
	}
	return srtp.CreateContext(master[:n], master[n:], profiles[s])
}

// protect makes a caller use SRTP. relayKey is the key in the relay's answer.
func (p *phone) protect(s suite, relayKey string) (err error) {
	if p.out, err = s.context(s.callerKey()); err == nil {
		p.in, err = s.context(relayKey)
	}
	return err
}

var inlineKey = regexp.MustCompile(`inline:([^|\s]+)`)

// keyIn returns the first key in a description, or "-" if there is none.
func keyIn(body []byte) string {
	if m := inlineKey.FindSubmatch(body); m != nil {
		return string(m[1])
	}
	return "-"
}
