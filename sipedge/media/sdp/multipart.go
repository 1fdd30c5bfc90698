package sdp

import "bytes"

// part is the position of one part's content in a multipart body.
type part struct {
	from, to             int
	sdp                  bool
	lengthFrom, lengthTo int // the value of its Content-Length header; zero if it has none
}

// level is a multipart that encloses the current line.
type level struct {
	boundary string
	part     int // index of its open part, or -1
}

// partScanner lists the parts of nested multiparts in one pass (RFC 2046 section 5.1.1),
// so its cost does not depend on their depth.
type partScanner struct {
	body   []byte
	parts  []part
	levels []level
	depth  map[string]int // index in levels, by boundary
}

// scanParts returns the parts of a multipart body at all depths, in order of appearance.
func scanParts(body []byte, boundary string) []part {
	if boundary == "" {
		return nil
	}
	s := partScanner{body: body, depth: map[string]int{}}
	s.push(boundary)
	for at := 0; at < len(body); {
		line, end, _ := cutLine(body[at:])
		next := at + len(line) + len(end)
		if depth, offset, last, ok := s.delimiter(line); ok {
			s.closeParts(depth, beforeLineEnd(body, at+offset))
			if !last {
				next = s.openPart(next)
			}
		}
		at = next
	}
	s.closeParts(0, len(body)) // the closing delimiter may be missing
	return s.parts
}

func (s *partScanner) push(boundary string) {
	if _, taken := s.depth[boundary]; !taken {
		s.depth[boundary] = len(s.levels)
		s.levels = append(s.levels, level{boundary, -1})
	}
}

// delimiter reports whether a line is a delimiter, of which level, where in the line it
// starts, and whether it closes its multipart.
func (s *partScanner) delimiter(line []byte) (depth, offset int, last, ok bool) {
	line = bytes.TrimRight(line, " \t")
	trimmed, closing := bytes.CutSuffix(line, dashes)
	if bytes.HasPrefix(line, dashes) {
		if depth, ok = s.depth[string(line[2:])]; ok {
			return depth, 0, false, true
		}
		if closing && len(trimmed) > 2 {
			if depth, ok = s.depth[string(trimmed[2:])]; ok {
				return depth, 0, true, true
			}
		}
	}
	// Some senders omit the line break after binary content.
	depth = len(s.levels) - 1
	boundary := s.levels[depth].boundary
	offset = len(trimmed) - len(boundary) - 2
	ok = offset > 0 && bytes.HasPrefix(trimmed[offset:], dashes) && string(trimmed[offset+2:]) == boundary
	return depth, offset, closing, ok
}

var dashes = []byte("--")

// beforeLineEnd steps back over the line break that belongs to a delimiter.
func beforeLineEnd(body []byte, at int) int {
	if rest, ok := bytes.CutSuffix(body[:at], []byte("\n")); ok {
		return len(bytes.TrimSuffix(rest, []byte("\r")))
	}
	return at
}

// closeParts ends the open parts at depth and below, and leaves the multiparts below it.
func (s *partScanner) closeParts(depth, at int) {
	for i := depth; i < len(s.levels); i++ {
		l := &s.levels[i]
		if l.part >= 0 {
			p := &s.parts[l.part]
			p.to, l.part = max(p.from, at), -1
			p.sdp = p.sdp && p.to > p.from
		}
		if i > depth {
			delete(s.depth, l.boundary)
		}
	}
	s.levels = s.levels[:depth+1]
}

// openPart reads the headers of a part of the innermost multipart, and returns where its
// content starts.
func (s *partScanner) openPart(at int) int {
	var p part
	var contentType []byte
	typeFrom := -1 // start of the value while the Content-Type header may continue
	for at < len(s.body) {
		line, end, _ := cutLine(s.body[at:])
		if _, _, _, ok := s.delimiter(line); ok && bytes.HasPrefix(line, dashes) {
			break // a part without content
		}
		lineFrom, lineTo := at, at+len(line)
		if at = lineTo + len(end); len(line) == 0 {
			break
		}
		if line[0] != ' ' && line[0] != '\t' {
			name, value, _ := bytes.Cut(line, colon)
			typeFrom = -1
			switch trimmed := bytes.TrimSpace(name); {
			case is(trimmed, "Content-Type"), is(trimmed, "c"):
				typeFrom = lineTo - len(value)
			case is(trimmed, "Content-Length"):
				p.lengthTo = lineFrom + len(bytes.TrimRight(line, " \t"))
				p.lengthFrom = p.lengthTo - len(bytes.Trim(value, " \t"))
			}
		}
		if typeFrom >= 0 {
			contentType = s.body[typeFrom:lineTo]
		}
	}
	var boundary string
	p.from = at
	p.sdp, boundary = parseContentType(contentType)
	s.levels[len(s.levels)-1].part = len(s.parts)
	s.parts = append(s.parts, p)
	if boundary != "" {
		s.push(boundary)
	}
	return at
}
