package sdp

import (
	"bytes"
	"slices"
	"strconv"
	"strings"
)

// Find returns the position of the first description in a body: all of an application/sdp
// body, or a part of that type at any depth of a multipart body (RFC 5621), as carriers
// send it beside ISUP or a location. ok is false if there is none.
func Find(contentType, body []byte) (from, to int, ok bool) {
	isSDP, boundary := parseContentType(contentType)
	if isSDP {
		return 0, len(body), len(body) > 0
	}
	for _, p := range scanParts(body, boundary) {
		if p.sdp {
			return p.from, p.to, true
		}
	}
	return 0, 0, false
}

// Replace appends body to dst with every description in it replaced by what change
// appends; n counts the descriptions from 0. Content-Length headers of enclosing parts are
// corrected, and all other bytes are copied. If there is no description, found is false
// and nothing is appended.
func Replace(dst, contentType, body []byte, change func(n int, description, dst []byte) []byte) (out []byte, found bool) {
	isSDP, boundary := parseContentType(contentType)
	if isSDP && len(body) > 0 {
		return change(0, body, dst), true
	}
	type splice struct {
		from, to int
		text     []byte
	}
	parts := scanParts(body, boundary)
	var splices []splice
	for _, p := range parts {
		if p.sdp {
			splices = append(splices, splice{p.from, p.to, change(len(splices), body[p.from:p.to], nil)})
		}
	}
	if len(splices) == 0 {
		return dst, false
	}
	// Innermost parts first, because the number of digits in a length can change too.
	for _, p := range slices.Backward(parts) {
		if p.lengthTo == 0 {
			continue
		}
		growth := 0
		for _, s := range splices {
			if s.from >= p.from && s.to <= p.to {
				growth += len(s.text) - (s.to - s.from)
			}
		}
		if n, ok := number(body[p.lengthFrom:p.lengthTo]); ok && growth != 0 {
			splices = append(splices, splice{p.lengthFrom, p.lengthTo, strconv.AppendInt(nil, int64(max(0, n+growth)), 10)})
		}
	}
	slices.SortFunc(splices, func(a, b splice) int { return a.from - b.from })
	at := 0
	for _, s := range splices {
		dst, at = append(append(dst, body[at:s.from]...), s.text...), s.to
	}
	return append(dst, body[at:]...), true
}

// parseContentType reports whether a type is SDP, and returns its boundary if it is multipart.
func parseContentType(value []byte) (isSDP bool, boundary string) {
	media, params, _ := bytes.Cut(value, []byte(";"))
	media = bytes.TrimSpace(media)
	if len(media) > 10 && is(media[:10], "multipart/") {
		return false, boundaryOf(string(params))
	}
	return is(media, "application/sdp"), ""
}

// boundaryOf is the boundary parameter of a multipart type.
func boundaryOf(params string) string {
	for params != "" {
		var one string
		one, params = cutParam(params)
		name, value, _ := strings.Cut(one, "=")
		if !strings.EqualFold(strings.TrimSpace(name), "boundary") {
			continue
		}
		value = strings.TrimSpace(value)
		if len(value) > 1 && value[0] == '"' && value[len(value)-1] == '"' {
			value = value[1 : len(value)-1]
		}
		if len(value) > 70 { // RFC 2046 section 5.1.1
			return ""
		}
		return value
	}
	return ""
}

// cutParam cuts at the next semicolon outside of quotes.
func cutParam(s string) (one, rest string) {
	quoted := false
	for i := range len(s) {
		switch {
		case s[i] == '"':
			quoted = !quoted
		case s[i] == ';' && !quoted:
			return s[:i], s[i+1:]
		}
	}
	return s, ""
}
