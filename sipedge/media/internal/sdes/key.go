// Package sdes implements SRTP with keys that are exchanged in SDP (RFC 4568).
//
// It parses and writes crypto attributes, and wraps pion/srtp with the packet index
// bookkeeping that a relay needs: bounded state, no index used twice, and state that
// can be saved across a restart. A Sender or Receiver is not safe for concurrent use.
package sdes

import (
	"crypto/rand"
	"encoding/base64"
	"fmt"
	"math/big"
	"strconv"
	"strings"

	"github.com/pion/srtp/v3"
)

// Suite is a crypto suite. Its values are stored in dialog records; do not renumber them.
type Suite uint8

// The supported suites (RFC 4568, RFC 6188, RFC 7714).
const (
	AES128CM80 Suite = iota
	AES128CM32
	AES256CM80
	AES256CM32
	AES128GCM
	AES256GCM
)

var suites = [...]struct {
	name      string
	profile   srtp.ProtectionProfile
	key, salt int // lengths in bytes
}{
	AES128CM80: {"AES_CM_128_HMAC_SHA1_80", srtp.ProtectionProfileAes128CmHmacSha1_80, 16, 14},
	AES128CM32: {"AES_CM_128_HMAC_SHA1_32", srtp.ProtectionProfileAes128CmHmacSha1_32, 16, 14},
	AES256CM80: {"AES_256_CM_HMAC_SHA1_80", srtp.ProtectionProfileAes256CmHmacSha1_80, 32, 14},
	AES256CM32: {"AES_256_CM_HMAC_SHA1_32", srtp.ProtectionProfileAes256CmHmacSha1_32, 32, 14},
	AES128GCM:  {"AEAD_AES_128_GCM", srtp.ProtectionProfileAeadAes128Gcm, 16, 12},
	AES256GCM:  {"AEAD_AES_256_GCM", srtp.ProtectionProfileAeadAes256Gcm, 32, 12},
}

// Offered lists the suites of an initial offer. The mandatory suite is first because
// some gateways read only the first crypto attribute.
var Offered = [...]Suite{AES128CM80, AES128GCM, AES256GCM, AES256CM80, AES128CM32}

// String returns the suite's name in SDP.
func (s Suite) String() string { return suites[s].name }

func (s Suite) masterLen() int { return suites[s].key + suites[s].salt }

// Key is a master key and salt for one suite. Keys are comparable.
type Key struct {
	Suite  Suite
	master string // key, then salt
	mki    string // master key identifier as it appears in packets; empty if unused
}

// NewKey returns a random key.
func NewKey(s Suite) Key {
	b := make([]byte, s.masterLen())
	rand.Read(b)
	return Key{Suite: s, master: string(b)}
}

// Format implements fmt.Formatter so that no verb prints the key material.
func (k Key) Format(f fmt.State, _ rune) { fmt.Fprint(f, k.Suite.String(), " key") }

// Attribute returns the value of a crypto attribute for a key made by NewKey.
func (k Key) Attribute(tag uint32) string {
	return fmt.Sprintf("%d %s inline:%s", tag, k.Suite, base64.StdEncoding.EncodeToString([]byte(k.master)))
}

func (k Key) context(opts ...srtp.ContextOption) (*srtp.Context, error) {
	s := &suites[k.Suite]
	opts = append(opts, srtp.MasterKeyIndicator([]byte(k.mki)))
	return srtp.CreateContext([]byte(k.master[:s.key]), []byte(k.master[s.key:]), s.profile, opts...)
}

// Parse parses the value of a crypto attribute:
//
//	1 AES_CM_128_HMAC_SHA1_80 inline:KEY|2^31|1:4 WSH=64
//
// It reports false for an attribute that is malformed or asks for an unsupported feature:
// another suite, several keys, key derivation, or turning off encryption or authentication.
func Parse(value []byte) (tag uint32, k Key, ok bool) {
	fields := strings.Fields(string(value))
	if len(fields) < 3 {
		return 0, Key{}, false
	}
	n, err := strconv.ParseUint(fields[0], 10, 32)
	if err != nil {
		return 0, Key{}, false
	}
	for _, p := range fields[3:] {
		if p = strings.ToUpper(p); p[0] != '-' && p != "KDR=0" && !strings.HasPrefix(p, "WSH=") {
			return 0, Key{}, false
		}
	}
	for s := range suites {
		if strings.EqualFold(fields[1], suites[s].name) {
			k, ok = parseKey(Suite(s), fields[2])
			return uint32(n), k, ok
		}
	}
	return 0, Key{}, false
}

// parseKey parses "inline:KEY|lifetime|MKI:length". The lifetime is the sender's concern.
func parseKey(s Suite, text string) (Key, bool) {
	method, info, _ := strings.Cut(text, ":")
	params := strings.Split(info, "|")
	master, err := base64.RawStdEncoding.DecodeString(strings.TrimRight(params[0], "="))
	if !strings.EqualFold(method, "inline") || strings.Contains(info, ";") || len(params) > 3 || err != nil || len(master) != s.masterLen() {
		return Key{}, false
	}
	k := Key{Suite: s, master: string(master)}
	value, length, hasMKI := strings.Cut(params[len(params)-1], ":")
	if !hasMKI {
		return k, true
	}
	size, err := strconv.Atoi(length)
	if err != nil || size < 1 || size > maxMKI || len(value) > 3*maxMKI {
		return Key{}, false
	}
	id, ok := new(big.Int).SetString(value, 10)
	if !ok || id.Sign() < 0 || id.BitLen() > 8*size {
		return Key{}, false
	}
	k.mki = string(id.FillBytes(make([]byte, size)))
	return k, true
}

// maxMKI is the longest supported master key identifier, in bytes. Peers use 1 to 4.
const maxMKI = 32
