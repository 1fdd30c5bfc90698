package token

import (
	"crypto/cipher"
	"encoding/binary"
)

const blockSize = 16

type block = [blockSize]byte

// mac is AES-CMAC (RFC 4493) under one key. It holds no state of a message, so
// it is safe for concurrent use.
type mac struct {
	aes    cipher.Block
	k1, k2 block // subkeys for a whole and for a padded last block
}

func newMAC(aes cipher.Block) mac {
	m := mac{aes: aes}
	aes.Encrypt(m.k1[:], m.k1[:])
	double(&m.k1)
	m.k2 = m.k1
	double(&m.k2)
	return m
}

// double multiplies by x in GF(2^128) (RFC 5297 2.3; the subkey step of RFC 4493 2.3),
// without a branch on the secret bit.
func double(b *block) {
	be := binary.BigEndian
	hi, lo := be.Uint64(b[:]), be.Uint64(b[8:])
	be.PutUint64(b[:], hi<<1|lo>>63)
	be.PutUint64(b[8:], lo<<1^(hi>>63)*0x87)
}

func xor(dst, src *block) {
	le := binary.LittleEndian
	le.PutUint64(dst[:], le.Uint64(dst[:])^le.Uint64(src[:]))
	le.PutUint64(dst[8:], le.Uint64(dst[8:])^le.Uint64(src[8:]))
}

// sum leaves the CMAC of msg in out. Out must live on the heap already, or it
// moves there.
func (m *mac) sum(out *block, msg []byte) {
	*out = block{}
	for len(msg) > blockSize {
		xor(out, (*block)(msg))
		m.aes.Encrypt(out[:], out[:])
		msg = msg[blockSize:]
	}
	var last block
	if copy(last[:], msg) == blockSize {
		xor(out, &m.k1)
	} else {
		last[len(msg)] = 0x80
		xor(out, &m.k2)
	}
	xor(out, &last)
	m.aes.Encrypt(out[:], out[:])
}
