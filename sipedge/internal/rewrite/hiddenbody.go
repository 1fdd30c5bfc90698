package rewrite

import (
	"bytes"
	"mime"
	"slices"
	"strconv"
	"strings"
)

// maxBodyDepth bounds the nesting of multipart bodies that is followed.
const maxBodyDepth = 8

var crlf = []byte("\r\n")

// body returns a body with the URIs in its text parts hidden. Binary, encoded and signed parts are
// returned byte for byte, and so is SDP, which the media relay rewrites.
func (h *hider) body(contentType, body []byte, depth int) []byte {
	kind, params, _ := mime.ParseMediaType(string(contentType))
	switch {
	case kind == "multipart/signed", kind == "multipart/encrypted":
	case strings.HasPrefix(kind, "multipart/"):
		if boundary := params["boundary"]; boundary != "" && depth < maxBodyDepth {
			return h.multipart(body, []byte("--"+boundary), depth)
		}
	case kind == "message/sipfrag", kind == "message/sip":
		return h.fragment(body)
	case strings.HasPrefix(kind, "text/"), strings.HasSuffix(kind, "xml"), strings.HasSuffix(kind, "json"), kind == "application/simple-message-summary":
		return h.append(nil, body, false)
	}
	return body
}

// multipart hides each part between two delimiters (RFC 2046 section 5.1.1).
func (h *hider) multipart(body, delimiter []byte, depth int) []byte {
	delimiter = slices.Concat(crlf, delimiter)
	parts := bytes.Split(slices.Concat(crlf, body), delimiter)
	for i := 1; i < len(parts)-1; i++ { // without the preamble and the epilogue
		parts[i] = h.part(parts[i], depth)
	}
	return bytes.Join(parts, delimiter)[len(crlf):]
}

// part hides the content of one part, which begins with the rest of its delimiter's line.
func (h *hider) part(part []byte, depth int) []byte {
	head, content, ok := bytes.Cut(part, []byte("\r\n\r\n"))
	if !ok {
		return part
	}
	lines, contentType, length := bytes.Split(head, crlf), []byte(nil), -1
	for i, line := range lines {
		name, value := cutHeader(line)
		switch name {
		case "content-type", "c":
			contentType = value
			for _, folded := range lines[i+1:] {
				if len(folded) == 0 || folded[0] != ' ' && folded[0] != '\t' {
					break
				}
				contentType = slices.Concat(contentType, folded)
			}
		case "content-length", "l":
			length = i
		case "content-encoding", "e":
			return part
		}
	}
	hidden := h.body(contentType, content, depth+1)
	if length >= 0 && len(hidden) != len(content) {
		lines[length] = strconv.AppendInt([]byte("Content-Length: "), int64(len(hidden)), 10)
	}
	return slices.Concat(bytes.Join(lines, crlf), crlf, crlf, hidden)
}

// fragment hides the headers of a SIP message in a body, such as the progress of a transfer
// (RFC 3420). Its Via, Record-Route and Warning lines name hosts without URIs, and are removed.
func (h *hider) fragment(body []byte) []byte {
	hidden, name := make([]byte, 0, len(body)), ""
	for line := range bytes.Lines(body) {
		if line[0] != ' ' && line[0] != '\t' {
			name, _ = cutHeader(line)
		}
		switch {
		case name == "via", name == "v", name == "record-route", name == "route", name == "warning":
		case strings.Contains(name, "authenticat"), strings.HasSuffix(name, "authorization"), name == "identity", name == "y":
			hidden = append(hidden, line...)
		default:
			hidden = h.append(hidden, line, true)
		}
	}
	return hidden
}

// cutHeader returns the name of a header line in lower case, and its value.
func cutHeader(line []byte) (name string, value []byte) {
	key, value, _ := bytes.Cut(line, []byte(":"))
	return strings.ToLower(string(bytes.TrimSpace(key))), bytes.TrimSpace(value)
}
