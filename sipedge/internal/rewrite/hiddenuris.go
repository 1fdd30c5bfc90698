package rewrite

import (
	"bytes"
	"net/url"
	"slices"
	"strings"

	"github.com/speakops/sipedge/sipedge/message"
)

// hider replaces inside hosts with this edge's address in the URIs of a message for a trunk with
// Hide. Such a URI then leads to the edge, which routes its number like any other. Text that is not
// a URI, and URIs of other hosts, are left alone.
type hider struct {
	ours   []byte // host, port and transport, as the trunk knows this edge
	inside func(host []byte) bool
}

// verbatim are the headers that hiding must not change: credentials and signatures, and those that
// identify the dialog or are rewritten elsewhere.
var verbatim = message.NewHeaderSet(
	"Authorization", "Proxy-Authorization", "WWW-Authenticate", "Proxy-Authenticate", "Authentication-Info", "Proxy-Authentication-Info",
	"Identity", "Identity-Info", "Via", "Route", "Record-Route", "Contact", "From", "To", "Call-ID", "Replaces", "Join", "Target-Dialog", "Content-Type")

var redress = message.NewHeaderSet("Reason", "Call-Info")

// hideURIs hides what no other rule covers of a message that leaves towards the trunk
// by listener out.
func (w *Writer) hideURIs(b *Border, t *Trunk, m *message.Message, out int, e *message.Edit, begun *RouteSet) {
	l := &b.Listeners[out]
	h := hider{ours: l.contact[1 : len(l.contact)-1], inside: b.insideOf(t, m, out, begun)}
	if from := m.Value(message.KFrom); m.Request {
		// Who answers may say so with a From of its own (RFC 4916).
		if hidden := h.append(nil, from, true); !bytes.Equal(hidden, from) {
			e.From = hidden
		}
	}
	for i := range m.Headers {
		v := &m.Headers[i]
		if verbatim.Has(v) || offersRedress(m) && redress.Has(v) || e.Strip.Has(v) {
			continue
		}
		value, _ := e.Value(m, i)
		if w.plain = h.append(w.plain[:0], value, true); !bytes.Equal(w.plain, value) {
			e.Replace = append(e.Replace, message.Replacement{Index: i, Value: bytes.Clone(w.plain)})
		}
	}
	body := m.Body
	if e.Body != nil {
		body = e.Body
	}
	if len(body) > 0 && !m.Has(message.KContentEncoding) {
		e.Body = h.body(m.Value(message.KContentType), body, 0)
	}
}

// insideOf returns the test for inside hosts in a message. Besides what the Border knows, these are
// the names by which the called side signals. Hosts that the trunk has named itself are never inside.
func (b *Border) insideOf(t *Trunk, m *message.Message, out int, begun *RouteSet) func(host []byte) bool {
	known := [][]byte{b.Listeners[out].Host, uriHost(m.Value(message.KTo))}
	signaling, _ := b.splitRoutes(m)
	if begun != nil {
		signaling = append(signaling, begun.Values...)
	}
	var named [][]byte
	for _, value := range slices.AppendSeq(signaling, m.Values(message.KContact)) {
		named = append(named, uriHost(value))
	}
	if m.Request {
		known = append(known, m.Target.Host)
		for value := range m.Values(message.KVia) {
			if v, err := message.ParseVia(value); err == nil {
				named = append(named, v.Host)
			}
		}
	} else {
		known = append(known, uriHost(m.Value(message.KFrom)))
	}
	return func(host []byte) bool {
		if len(host) == 0 || has(known, host) {
			return false
		}
		if ip, ok := message.ParseIP(host); ok {
			return has(named, host) || b.Internal(ip) && (t.Owns == nil || !t.Owns(ip))
		}
		host = bytes.TrimSuffix(host, []byte("."))
		name := strings.ToLower(string(host))
		return has(named, host) || isPrivateName(name) || b.InternalName != nil && b.InternalName(name)
	}
}

// isPrivateName reports whether a name cannot be in the public DNS.
func isPrivateName(name string) bool {
	dot := strings.LastIndexByte(name, '.')
	return dot < 0 || strings.HasSuffix(name, ".home.arpa") ||
		slices.Contains([]string{"local", "localdomain", "localhost", "internal", "intranet", "private", "corp", "home", "lan"}, name[dot+1:])
}

// uriHost returns the host in a name-addr, nil if there is none.
func uriHost(value []byte) []byte {
	u, _ := message.ParseURI(FirstURI(value))
	return u.Host
}

func has(hosts [][]byte, host []byte) bool {
	return slices.ContainsFunc(hosts, func(h []byte) bool { return bytes.EqualFold(h, host) })
}

// append appends text with the inside hosts of its URIs replaced.
func (h *hider) append(dst, text []byte, header bool) []byte {
	for {
		colon := bytes.IndexByte(text, ':')
		if colon < 0 {
			return append(dst, text...)
		}
		start := colon
		for start > 0 && isLetter(text[start-1]) {
			start--
		}
		scheme, rest := strings.ToLower(string(text[start:colon])), text[colon+1:]
		bracketed := header && start > 0 && text[start-1] == '<'
		dst, text = append(dst, text[:colon+1]...), rest
		switch {
		case scheme == "sip", scheme == "sips", scheme == "pres", scheme == "im":
			n := uriEnd(rest, bracketed)
			dst, text = h.appendSIP(dst, rest[:n]), rest[n:]
		case scheme != "" && bytes.HasPrefix(rest, []byte("//")):
			n := 2 + indexOrEnd(rest[2:], "/?#;,&<>\"' \t\r\n")
			dst, text = h.appendAuthority(append(dst, "//"...), rest[2:n]), rest[n:]
		}
	}
}

func isLetter(c byte) bool { return c|0x20 >= 'a' && c|0x20 <= 'z' }

func indexOrEnd(text []byte, chars string) int {
	if n := bytes.IndexAny(text, chars); n >= 0 {
		return n
	}
	return len(text)
}

// uriEnd returns the length of the URI that text begins with. Outside of angle brackets it also
// ends at a comma, at closing punctuation and at an XML entity other than &amp;.
func uriEnd(text []byte, bracketed bool) int {
	if bracketed {
		return indexOrEnd(text, ">")
	}
	text = text[:indexOrEnd(text, "<>\"' \t\r\n,)\\")]
	for _, entity := range []string{"&gt;", "&lt;", "&quot;", "&apos;"} {
		text, _, _ = bytes.Cut(text, []byte(entity))
	}
	return len(text)
}

// appendAuthority appends the user, host and port of a URL.
func (h *hider) appendAuthority(dst, authority []byte) []byte {
	u, err := url.Parse("//" + string(authority))
	if err != nil || !h.inside([]byte(u.Hostname())) {
		return append(dst, authority...)
	}
	return append(dst, h.ours[:bytes.LastIndexByte(h.ours, ':')]...)
}

// appendSIP appends what follows the scheme of a SIP URI, unchanged if it does not parse.
func (h *hider) appendSIP(dst, uri []byte) []byte {
	u, err := message.ParseURI(append([]byte("sip:"), uri...))
	if err != nil {
		return append(dst, uri...)
	}
	user := bytes.IndexByte(uri, '@') + 1
	hidden := h.inside(u.Host)
	if hidden {
		dst = append(append(dst, uri[:user]...), h.ours...)
	} else {
		dst = append(dst, uri[:user+indexOrEnd(uri[user:], ";?")]...)
	}
	for p := range bytes.SplitSeq(u.Params, []byte(";")) {
		name, value, _ := bytes.Cut(p, []byte("="))
		switch string(bytes.ToLower(name)) {
		case "":
			continue
		case "transport", "rport":
			if hidden {
				continue
			}
		case "maddr", "received":
			if hidden || h.inside(bytes.Trim(value, "[]")) {
				continue
			}
		}
		dst = append(append(dst, ';'), p...)
	}
	return h.appendHeaders(dst, u.Headers)
}

// appendHeaders appends the headers in a URI, except those with an inside URI in them. Replaces
// always stays: no other value would identify its dialog.
func (h *hider) appendHeaders(dst, headers []byte) []byte {
	mark := byte('?')
	for one := range bytes.SplitSeq(headers, []byte("&")) {
		name, value, _ := bytes.Cut(one, []byte("="))
		text, _ := url.PathUnescape(string(value))
		// Headers are not nested: that bounds the recursion.
		text = strings.ReplaceAll(text, "?", " ")
		if len(one) == 0 || !bytes.EqualFold(name, []byte("Replaces")) && string(h.append(nil, []byte(text), true)) != text {
			continue
		}
		dst = append(append(dst, mark), one...)
		mark = '&'
	}
	return dst
}
