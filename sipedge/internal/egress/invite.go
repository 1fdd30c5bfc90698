// Package egress adapts a call to what one gateway expects: the Request-URI, To and From,
// forwarding headers, and digest authentication.
//
// It works on messages that package rewrite has already written, as the last step before
// the wire, and undoes its changes on responses as the first step after it. The rest of the
// proxy therefore sees only the caller's From, To and CSeq. What is needed to translate a
// message travels inside it, sealed (see Dialog), so translation survives a restart and
// works on any edge with the same key. Calls that need none of this never enter the package.
package egress

import (
	"bytes"
	"slices"
	"strings"

	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/routing/e164"
	"github.com/speakops/sipedge/sipedge/internal/rewrite"
	"github.com/speakops/sipedge/sipedge/message"
)

// Gateway is how one gateway is addressed. It is immutable.
type Gateway struct {
	ID        uint32   // identifies it in a Dialog, on every edge
	Server    string   // host, port and parameters of the Request-URI
	User      Template // user part of the Request-URI; empty: the dialed number
	UserPhone bool     // the Request-URI always has user=phone
	Format    e164.Format
	ToURI     Template // "request_uri", a URI, or empty to leave To alone
	FromHost  string
	Headers   []Header // those with placeholders

	Diversion, HistoryInfo bool         // how a forwarded call names the public number
	Credentials            *Credentials // nil: challenges are not answered
}

// Header is a header that is added to the INVITE unless its value comes out empty.
type Header struct {
	Name  string
	Value Template
}

// IsPlain reports whether calls without a destination can bypass this package.
func (g *Gateway) IsPlain() bool {
	return g.User == "" && !g.UserPhone && g.ToURI == "" && g.FromHost == "" && len(g.Headers) == 0 && g.Credentials == nil
}

// Call holds the facts about a call that Gateway.Invite needs.
type Call struct {
	Plan        e164.Plan
	Number      e164.Number // the public number
	Caller      e164.Number // 0 if it is unknown, or withheld from this gateway
	Customer    routing.CustomerID
	Destination routing.Destination
	// RoutingNumber means that Destination is sent as rn (RFC 4694) instead of being dialed.
	RoutingNumber bool
	// Token is the carrier's forwarding token from the inbound INVITE, or nil.
	Token *message.Header
	Sips  bool
}

// forwarded reports whether another number is dialed instead of the public number.
func (c *Call) forwarded() bool { return c.Destination.Number() != 0 && !c.RoutingNumber }

// Invite appends the initial INVITE m, adapted to the gateway.
func (g *Gateway) Invite(dst []byte, b *rewrite.Border, m *message.Message, c *Call) []byte {
	format := func(n e164.Number) string { return string(c.Plan.AppendAs(nil, n, g.Format)) }
	number, caller := format(c.Number), "anonymous"
	if c.Caller != 0 {
		caller = format(c.Caller)
	}
	dialed := number
	uri, _ := c.Destination.URI() // zero unless the destination is a URI
	if c.forwarded() {
		dialed = format(c.Destination.Number())
	} else if uri.User != "" {
		dialed = uri.User
	}
	v := &values{number, dialed, caller, string(c.Customer)}

	e := message.Edit{MaxForwards: -1}
	original := Dialog{Gateway: g.ID, Authenticates: g.Credentials != nil, CSeq: m.CSeq}
	if c.Destination.IsURI() {
		e.URI = joinURI(c.Sips, []byte(dialed), uri.Server)
		if original.Host = uri.Host; uri.Addr.IsValid() {
			original.Host = uri.Addr.String()
		}
	} else {
		e.URI = g.requestURI(m, c, dialed, v)
	}
	if to := m.Value(message.KTo); g.ToURI != "" {
		e.To, original.Callee = slices.Concat([]byte("<"), g.toURI(e.URI, v), []byte(">"), paramsOf(to)), withoutParams(to)
	}
	if from := m.Value(message.KFrom); g.FromHost != "" {
		if e.From = withHost(from, g.FromHost); e.From != nil {
			original.Caller = withoutParams(from)
		}
	}
	for _, h := range g.Headers {
		if value := h.Value.append(nil, v); len(value) > 0 {
			e.Add = appendHeader(e.Add, h.Name, value)
		}
	}
	if c.forwarded() {
		g.nameForwarder(m, c, number, &e)
	}
	if original.Authenticates || original.Host != "" || e.From != nil || e.To != nil {
		sealed := original.seal(b, m.CallID)
		markVia(m, sealed, &e)
		if original.Caller != nil || original.Callee != nil {
			markRecordRoute(b, m, sealed, &e)
		}
	}
	return m.Append(dst, &e)
}

func (g *Gateway) requestURI(m *message.Message, c *Call, dialed string, v *values) []byte {
	user := []byte(dialed)
	value, _ := m.Target.Param("user")
	phone := g.UserPhone || g.User == "" && string(value) == "phone"
	switch {
	case g.User != "":
		user = g.User.append(nil, v)
	case c.Destination == "":
		user = bytes.Clone(m.Target.User) // with the trunk's rn and npdi, which describe the public number only
	}
	if c.RoutingNumber && c.Destination != "" {
		user, phone = append(append(user, ";npdi;rn="...), c.Destination...), true
	}
	uri := joinURI(c.Sips, user, g.Server)
	if phone {
		uri = append(uri, ";user=phone"...)
	}
	return uri
}

func joinURI(sips bool, user []byte, server string) []byte {
	uri := []byte("sip:")
	if sips {
		uri = []byte("sips:")
	}
	if len(user) > 0 {
		uri = append(append(uri, user...), '@')
	}
	return append(uri, server...)
}

// toURI returns the To URI. A copy of the Request-URI loses its port and transport, which
// To may not have (RFC 3261 section 19.1.1).
func (g *Gateway) toURI(requestURI []byte, v *values) []byte {
	if g.ToURI != "request_uri" {
		return bytes.Replace(g.ToURI.append(nil, v), []byte(":@"), []byte(":"), 1) // an empty user part
	}
	u, _ := message.ParseURI(requestURI) // built above
	user, _ := u.UserParts()
	to := joinURI(len(u.Scheme) == len("sips"), user, bracketed(u.Host))
	if _, ok := u.Param("user"); ok {
		to = append(to, ";user=phone"...)
	}
	return to
}

func bracketed(host []byte) string {
	if bytes.IndexByte(host, ':') >= 0 {
		return "[" + string(host) + "]"
	}
	return string(host)
}

// withHost returns an address with another host, or nil if it is anonymous (RFC 3323) or unreadable.
func withHost(address []byte, host string) []byte {
	a, err := message.ParseNameAddr(address)
	if err != nil {
		return nil
	}
	u, err := message.ParseURI(a.URI)
	if err != nil || strings.HasSuffix(strings.ToLower(string(u.Host)), ".invalid") {
		return nil
	}
	uri := joinURI(strings.EqualFold(string(u.Scheme), "sips"), u.User, host)
	if _, ok := u.Param("user"); ok || strings.EqualFold(string(u.Scheme), "tel") {
		uri = append(uri, ";user=phone"...)
	}
	return bytes.TrimSpace(slices.Concat(a.Display, []byte(" <"), uri, []byte(">"), a.Params))
}

func appendHeader(dst []byte, name string, value []byte) []byte {
	return append(append(append(append(dst, name...), ": "...), value...), "\r\n"...)
}
