package message

import (
	"bytes"
	"errors"
)

// NameAddr is a From, To, Contact, Route, Diversion, ... value.
type NameAddr struct {
	Display []byte // as written, with its quotes
	URI     []byte
	Params  []byte // behind the '>' (or behind the URI where there are no brackets, RFC 3261 20.10)
}

var (
	errQuote   = errors.New("quoted string is not closed")
	errBracket = errors.New("angle bracket is not closed")
	errNoURI   = errors.New("address has no URI")
	errTrail   = errors.New("text after the address is not a parameter")
)

// ParseNameAddr cuts one such value. A display name of characters that are no
// token passes, as it does nearly everywhere (RFC 4475 3.1.2.15).
func ParseNameAddr(b []byte) (a NameAddr, err error) {
	err = a.cut(trim(b))
	return a, err
}

func (a *NameAddr) cut(b []byte) error {
	for i := 0; i < len(b); i++ {
		switch b[i] {
		case '"':
			end := quoted(b, i)
			if end < 0 {
				return errQuote
			}
			i = end - 1
		case '<':
			return a.bracketed(b, i)
		case ';':
			return a.bare(b, i)
		}
	}
	return a.bare(b, len(b))
}

// bracketed cuts `display <uri> params` with the '<' at i.
func (a *NameAddr) bracketed(b []byte, i int) error {
	n := bytes.IndexByte(b[i:], '>')
	if n < 0 {
		return errBracket
	}
	a.Display, a.URI, a.Params = trim(b[:i]), trim(b[i+1:i+n]), trim(b[i+n+1:])
	if len(a.URI) == 0 {
		return errNoURI
	}
	if len(a.Params) > 0 && a.Params[0] != ';' {
		return errTrail
	}
	return nil
}

// bare cuts `uri params`: without brackets the first ';' belongs to the header.
func (a *NameAddr) bare(b []byte, i int) error {
	a.URI, a.Params = trim(b[:i]), trim(b[i:])
	if len(a.URI) == 0 || bytes.IndexByte(a.URI, '"') >= 0 {
		return errNoURI
	}
	return nil
}
