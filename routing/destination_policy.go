package routing

import (
	"errors"
	"fmt"
	"net/netip"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/speakops/sipedge/routing/e164"
	"github.com/speakops/sipedge/routing/internal/tariff"
)

// DestinationPolicy limits the destinations that records may name on a route. Number
// records are easier to write than configuration, and a destination places calls at the
// operator's expense. The zero policy allows no URIs, and only non-premium numbers in the
// public number's country.
type DestinationPolicy struct {
	Networks []netip.Prefix
	Domains  []string // each includes its subdomains
	Prefixes []string // of E.164 numbers, with the plus sign
	Self     []string // this edge's listeners, as host:port
}

var prefixSyntax = regexp.MustCompile(`^\+[1-9][0-9]{0,14}$`)

// Allow adds one entry of a route's allow list: a CIDR network, an IP address, a domain or
// a number prefix. A trailing "*" on a prefix and a leading "*." on a domain are ignored.
func (p *DestinationPolicy) Allow(entry string) error {
	entry = strings.ToLower(entry)
	if network, err := netip.ParsePrefix(entry); err == nil {
		p.Networks = append(p.Networks, network.Masked())
	} else if addr, err := netip.ParseAddr(entry); err == nil {
		p.Networks = append(p.Networks, netip.PrefixFrom(addr, addr.BitLen()))
	} else if prefix := strings.TrimSuffix(entry, "*"); prefixSyntax.MatchString(prefix) {
		p.Prefixes = append(p.Prefixes, prefix)
	} else if domain := strings.TrimPrefix(entry, "*."); hostSyntax.MatchString(domain) {
		p.Domains = append(p.Domains, domain)
	} else {
		return errors.New("is not a network, a domain or a number prefix")
	}
	return nil
}

// AllowsURIs reports whether any SIP URI can pass the policy.
func (p *DestinationPolicy) AllowsURIs() bool { return len(p.Networks)+len(p.Domains) > 0 }

const notListed = "is not allowed by the route's destinations.allow"

// CheckAddr checks an address that the host of an allowed URI resolved to. A public address
// always passes. Any other must be in a listed network that is not public itself, so that a
// customer's DNS cannot point calls at the edge's own network.
func (p *DestinationPolicy) CheckAddr(at netip.AddrPort) error {
	addr := at.Addr().Unmap()
	switch {
	case slices.Contains(p.Self, netip.AddrPortFrom(addr, at.Port()).String()):
		return errors.New("points to this edge's own address")
	case addr.IsUnspecified() || addr.IsMulticast():
		return errors.New("is not a unicast address")
	case isPublic(addr):
		return nil
	}
	for _, network := range p.Networks {
		if network.Contains(addr) && !isPublic(network.Addr()) && !network.Addr().IsUnspecified() {
			return nil
		}
	}
	return errors.New("is an internal address and " + notListed)
}

var sharedAddressSpace = netip.MustParsePrefix("100.64.0.0/10") // RFC 6598

func isPublic(a netip.Addr) bool {
	return a.IsGlobalUnicast() && !a.IsPrivate() && !sharedAddressSpace.Contains(a)
}

func (p *DestinationPolicy) checkURI(public PublicNumber, d Destination) error {
	u, err := d.URI()
	if err != nil {
		return err
	}
	plan, _ := e164.PlanOfCode(strconv.Itoa(int(public.CountryCode())))
	if plan.Emergency([]byte(u.User)) || strings.EqualFold(u.User, "sos") {
		return errors.New("is an emergency number")
	}
	// The host may be a carrier, so a number in the user part gets the same scrutiny.
	if dialed, err := plan.Normalise([]byte(u.User)); err == nil && dialed.Number != public && dialed.Number.Dialable() == nil && !p.lists(dialed.Number) {
		if err := checkTariff(public, dialed.Number); err != nil {
			return err
		}
	}
	if u.Addr.IsValid() {
		if !slices.ContainsFunc(p.Networks, func(n netip.Prefix) bool { return n.Contains(u.Addr) }) {
			return errors.New(notListed + "; add its network to that list")
		}
		return p.CheckAddr(netip.AddrPortFrom(u.Addr, u.port()))
	}
	if slices.Contains(p.Self, u.Host+":"+strconv.Itoa(int(u.port()))) {
		return errors.New("points to this edge's own address")
	}
	if !slices.ContainsFunc(p.Domains, func(d string) bool { return u.Host == d || strings.HasSuffix(u.Host, "."+d) }) {
		return errors.New(notListed + "; add its domain to that list")
	}
	return nil
}

func (p *DestinationPolicy) checkNumber(public, n PublicNumber) error {
	if err := n.Dialable(); err != nil {
		return fmt.Errorf("cannot be dialed: %w", err)
	}
	switch {
	case p.lists(n):
		return nil
	case p.AllowsURIs() || len(p.Prefixes) > 0:
		return errors.New(notListed + "; add its prefix to that list")
	}
	return checkTariff(public, n)
}

// lists reports whether a prefix covers n. A bare country code does not cover premium-rate
// numbers.
func (p *DestinationPolicy) lists(n PublicNumber) bool {
	text, country := n.String(), "+"+strconv.Itoa(int(n.CountryCode()))
	return slices.ContainsFunc(p.Prefixes, func(prefix string) bool {
		return strings.HasPrefix(text, prefix) && (len(prefix) > len(country) || !tariff.Premium(n))
	})
}

func checkTariff(public, n PublicNumber) error {
	switch {
	case tariff.Premium(n):
		return errors.New("is a premium-rate number and " + notListed + "; add its prefix to that list")
	case !tariff.Domestic(public, n):
		return errors.New("is an international number; to allow it, add its prefix to the route's destinations.allow")
	}
	return nil
}

// maxHops bounds a chain of destinations that are themselves numbers of this edge.
const maxHops = 8

// ErrDestinationLoop means that calls sent to a destination would come back to the number.
var ErrDestinationLoop = errors.New("would loop calls back to the same public number")

// CheckDestination reports why r may not send calls for a public number to the destination
// of its side, or nil if it may. lookup returns the destinations of other numbers; a chain
// through either side of them counts as a loop, because a cutover may flip them at any time.
func (r *Route) CheckDestination(public PublicNumber, both Destinations, lookup func(PublicNumber) Destinations) error {
	d := both.Of(r.Authority)
	switch {
	case r.Builtin != "":
		return nil
	case both.Legacy == both.SpeakOps && (r.SharedGateway || d.IsURI()):
		return errors.New("must differ between the legacy and speakops sides; otherwise both sides would reach the same endpoint")
	case d == "":
		return nil
	case d.IsURI():
		return r.Destinations.checkURI(public, d)
	case len(r.Gateways) == 0:
		return errors.New("is a phone number, but the route has no gateway for dialing phone numbers")
	}
	if err := r.Destinations.checkNumber(public, d.Number()); err != nil {
		return err
	}
	if r.Target != RNPinned && leadsTo(public, d.Number(), lookup, maxHops) { // a routing number is not dialed
		return ErrDestinationLoop
	}
	return nil
}

// leadsTo reports whether dialing next reaches public, or is still going after hops steps.
func leadsTo(public, next PublicNumber, lookup func(PublicNumber) Destinations, hops int) bool {
	if next == 0 {
		return false
	}
	if next == public || hops == 0 {
		return true
	}
	d := lookup(next)
	return leadsTo(public, d.Legacy.Number(), lookup, hops-1) || leadsTo(public, d.SpeakOps.Number(), lookup, hops-1)
}
