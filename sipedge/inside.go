package sipedge

import (
	"net/netip"
	"slices"
	"strings"

	"github.com/speakops/sipedge/configs"
)

// insideAddr reports whether trunks with hide must not see an address.
func (top *topology) insideAddr(a netip.Addr) bool {
	return isInternal(a) || carrierNAT.Contains(a) || top.set.Owns(a) ||
		slices.ContainsFunc(top.config.SIP.Inside, func(s configs.Source) bool { return s.Prefix.Contains(a) }) ||
		slices.ContainsFunc(top.listeners, func(l listener) bool { return l.shown.Addr() == a })
}

// insideName is insideAddr for a host name in lower case.
func (top *topology) insideName(name string) bool {
	return top.namesGateway([]byte(name), nil) ||
		slices.ContainsFunc(top.config.SIP.Inside, func(s configs.Source) bool {
			return s.Name != "" && (name == s.Name || strings.HasSuffix(name, "."+s.Name))
		})
}

// relaxHiding sets what a trunk with hide sees nevertheless: its own addresses, the Call-Info of a
// rejection, and the X- headers of BYE and REFER that its profile lets pass.
func (top *topology) relaxHiding(t *trunk) {
	without := func(name string) []string {
		return slices.DeleteFunc(slices.Clone(hiddenHeaders), func(h string) bool { return h == name })
	}
	t.StripByeRefer, t.StripRedress = t.Profile.UpstreamByeRefer(without("X-*")...), t.Profile.Upstream(without("Call-Info")...)
	t.Owns = func(a netip.Addr) bool {
		return !top.set.Owns(a) && slices.ContainsFunc(t.sources, func(p netip.Prefix) bool { return p.Contains(a) && !configs.Wide(p) })
	}
}
