package egress

import (
	"cmp"
	"fmt"

	"github.com/speakops/sipedge/sipedge/message"
)

// nameForwarder adds the headers that tell a carrier which of its customer's numbers
// forwarded the call. Carriers require them before they accept a caller ID that the
// customer does not own.
func (g *Gateway) nameForwarder(m *message.Message, c *Call, number string, e *message.Edit) {
	target, _ := message.ParseURI(e.URI) // built by requestURI
	public := fmt.Sprintf("<sip:%s@%s>", number, cmp.Or(g.FromHost, bracketed(target.Host)))
	if g.Diversion {
		addDiversion(m, c, public, e)
	}
	if g.HistoryInfo {
		addHistoryInfo(m, c, public, e)
	}
	if c.Token != nil && m.Named(string(c.Token.Name)) == nil {
		e.Add = appendHeader(e.Add, string(c.Token.Name), c.Token.Value)
	}
}

// addDiversion puts the public number first, as the most recent diversion (RFC 5806). An
// inbound entry for the same number, which Twilio sends on every call, is dropped.
func addDiversion(m *message.Message, c *Call, public string, e *message.Edit) {
	e.Add = appendHeader(e.Add, "Diversion", []byte(public+";reason=unconditional;counter=1"))
	for i := range m.Headers {
		if m.Headers[i].Kind == message.KDiversion {
			e.Drop = append(e.Drop, i)
		}
	}
	for value := range m.Values(message.KDiversion) {
		if !c.names(value) {
			e.Add = appendHeader(e.Add, "Diversion", value)
		}
	}
}

// addHistoryInfo appends the retargeting to the inbound history (RFC 7044 section 10.3).
// Cause 302 is unconditional forwarding (RFC 4458).
func addHistoryInfo(m *message.Message, c *Call, public string, e *message.Edit) {
	index, listed := "", false
	for value := range m.Values(message.KHistoryInfo) {
		if i, ok := message.Param(paramsOf(value), "index"); ok {
			index, listed = string(i), c.names(value)
		}
	}
	if !listed {
		if index != "" {
			index += "."
		}
		index += "1"
		e.Add = appendHeader(e.Add, "History-Info", fmt.Appendf(nil, "%s;index=%s", public, index))
	}
	e.Add = appendHeader(e.Add, "History-Info", fmt.Appendf(nil, "<%s;cause=302>;index=%s.1;mp=%s", e.URI, index, index))
}

// names reports whether an address is that of the public number.
func (c *Call) names(address []byte) bool {
	a, _ := message.ParseNameAddr(address)
	u, _ := message.ParseURI(a.URI)
	dialed, err := c.Plan.Normalise(u.User)
	return err == nil && dialed.Number == c.Number
}
