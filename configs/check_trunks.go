package configs

import (
	"fmt"
	"net/netip"
	"slices"
	"strconv"
	"strings"

	"github.com/speakops/sipedge/routing/e164"
)

func (c *checker) trunks() {
	all := c.edge.Trunks
	if len(all) == 0 {
		c.mistake("trunks", "at least one trunk is required to receive calls", `add one, such as { id: qa, sources: [ "192.0.2.0/24" ] }`)
	}
	ids := map[string]int{}
	for i := range all {
		path := at("trunks", i)
		c.unique(under(path, "id"), "trunks", all[i].ID, ids, i)
		c.trunk(path, &all[i])
	}
	c.overlaps()
}

// unique checks an id's form and that no earlier element of the list has it.
func (c *checker) unique(path, list, id string, seen map[string]int, i int) {
	c.id(path, id)
	if first, twice := seen[id]; twice && id != "" {
		c.mistake(path, fmt.Sprintf("%s is already used on line %d", c.show(path, id), c.lineOf(at(list, first))), "use a unique ID")
		return
	}
	seen[id] = i
}

func (c *checker) trunk(path string, t *Trunk) {
	c.profileRef(under(path, "profile"), t.Profile)
	l := c.listenerRef(under(path, "listener"), t.Listener)
	c.identification(path, t, l)
	c.country(under(path, "default_country"), t.DefaultCountry)
	c.sharedSources(under(path, "trust"), t)
	p, _ := c.edge.Profile(t.Profile)
	if others := p.missing(t.Sources); others != "" {
		c.warn(under(path, "sources"), fmt.Sprintf("%s also sends calls from %s (as of %s); use provider:%s to allow all of its addresses", p.Name, others, p.SourcesAsOf, p.Name))
	}
	c.trunkLimits(under(path, "limits"), t.Limits)
	c.enum(under(path, "media"), t.Media, "direct", "anchor")
	if t.NAT && t.Media == "direct" {
		c.warn(under(path, "nat"), "can correct the addresses in SDP only if calls are anchored; set media: anchor on this trunk or on a route")
	}
	c.enum(under(path, "session_timer"), t.SessionTimer, "transparent", "insert")
	if t.Hide && t.Media == "direct" {
		c.mistake(under(path, "hide"), "cannot be combined with media: direct, because the addresses in SDP would reveal your topology",
			"set media: anchor or hide: false")
	}
}

// identification: a trunk must be told from every other sender by something.
func (c *checker) identification(path string, t *Trunk, l *Listener) {
	sources, subject := under(path, "sources"), under(path, "tls_subject")
	if len(t.Sources) == 0 && t.Digest != nil && !c.reported(sources) {
		c.mistake(sources, "is required, even with digest authentication",
			`add the allowed source addresses (a wide range such as "0.0.0.0/0" works only over TCP and TLS)`)
	}
	if len(t.Sources) == 0 && t.TLSSubject == "" && t.Digest == nil {
		c.mistake(sources, "the trunk has no source addresses or certificate name to identify its calls",
			`add sources: [ "192.0.2.0/24" ] or tls_subject: NAME`)
	}
	for i, s := range t.Sources {
		if s.Provider != "" {
			c.mistake(at(sources, i), fmt.Sprintf("no address list is available for provider %.40q", s.Provider), "enter the addresses from the provider's documentation, or use one of "+strings.Join(c.edge.listing(), ", "))
		}
		if t.Digest != nil && s.Prefix.IsValid() && Wide(s.Prefix) {
			c.wideDigest(at(sources, i), s, t, l)
		} else if s.Prefix.IsValid() && s.Prefix.Bits() == 0 {
			c.warn(at(sources, i), s.String()+" allows anyone on the internet to send calls on this trunk")
		}
	}
	if t.Digest != nil && (t.Digest.Username == "" || t.Digest.Password.IsZero()) && !c.reported(under(path, "digest.password")) {
		c.mistake(under(path, "digest"), "requires a username and a password", `set digest: { username: NAME, password: "file:PATH" }`)
	}
	c.clientTLS(under(path, "tls"), t.TLS)
	if t.TLSSubject == "" {
		return
	}
	if strings.ContainsAny(t.TLSSubject, "*@:/") {
		c.mistake(subject, strconv.Quote(t.TLSSubject)+" is not a SIP domain: wildcards, schemes and user parts are not allowed (RFC 5922 section 7.2)",
			"use the exact domain in the certificate, such as sbc.carrier.example")
	}
	switch {
	case l != nil && l.Transport != "tls":
		c.mistake(subject, "listener "+l.Name+" does not use TLS, so it cannot receive client certificates", "use a TLS listener with client_ca set")
	case l != nil && l.ClientCA == "":
		c.mistake(subject, "listener "+l.Name+" has no client_ca, so it does not request client certificates", "add client_ca to the listener")
	case l == nil && t.Listener == "" && !slices.ContainsFunc(c.edge.SIP.Listen, func(l Listener) bool { return l.Transport == "tls" && l.ClientCA != "" }):
		c.mistake(subject, "no TLS listener has client_ca set, so client certificates are never requested", "add client_ca to a TLS listener")
	}
}

// sharedSources: a carrier sends the calls of all its customers from the same
// addresses, and any of them may write what is believed here.
func (c *checker) sharedSources(path string, t *Trunk) {
	carrier := c.edge.carrier(t.Profile)
	if carrier == "" || len(t.Sources) == 0 || t.Digest != nil {
		return
	}
	for _, claim := range []struct {
		leaf     string
		believed bool
	}{{"test_override", t.Trust.TestOverride}, {"routing_number", t.Trust.RoutingNumber}} {
		if claim.believed {
			c.warn(under(path, claim.leaf), "other customers of "+carrier+" send calls from the same addresses and would be trusted too; add digest authentication, or set this key to false")
		}
	}
}

// missing names the addresses of the provider that a trunk does not admit, where it
// admits others of them: a call that comes from there gets no answer.
func (p *Profile) missing(from []Source) string {
	var missing []string
	for _, theirs := range p.Sources {
		if !slices.ContainsFunc(from, func(s Source) bool {
			return s.Prefix.Overlaps(theirs.Prefix) && s.Prefix.Bits() <= theirs.Prefix.Bits()
		}) {
			missing = append(missing, theirs.String())
		}
	}
	if len(missing) == len(p.Sources) {
		return ""
	}
	return strings.Join(missing, ", ")
}

// Wide says that a source is no address of anybody in particular, less than a /24
// or an IPv6 /48: who comes from there with a password must come by connection,
// since a datagram's source can be forged.
func Wide(p netip.Prefix) bool {
	if p.Addr().Unmap().Is4() {
		return p.Bits() < 24
	}
	return p.Bits() < 48
}

func (c *checker) wideDigest(path string, s Source, t *Trunk, l *Listener) {
	streams := func(l Listener) bool { return l.Transport == "tcp" || l.Transport == "tls" }
	if l != nil && !streams(*l) || l == nil && t.Listener == "" && !slices.ContainsFunc(c.edge.SIP.Listen, streams) {
		c.mistake(path, s.String()+" is too wide an address range for digest authentication over UDP, and this trunk has no TCP or TLS listener",
			"use a TCP or TLS listener, or narrow the range")
	}
}

func (c *checker) trunkLimits(path string, l TrunkLimits) {
	c.rate(under(path, "cps"), l.CPS)
	c.between(under(path, "burst"), l.Burst, 0, 1_000_000)
	c.between(under(path, "concurrent"), l.Concurrent, 0, 10_000_000)
	if l.Burst > 0 && l.CPS == 0 && !c.reported(under(path, "cps")) {
		c.mistake(under(path, "burst"), "has no effect without cps", "set cps, or remove the burst key")
	}
}

// overlaps finds trunks between which a sender's address cannot choose. A
// narrower source inside a wider one is fine: the narrower one wins.
func (c *checker) overlaps() {
	type claim struct{ trunk, source int }
	claims := map[Source][]claim{}
	for i, t := range c.edge.Trunks {
	sources:
		for j, s := range t.Sources {
			if !s.Prefix.IsValid() && s.Name == "" {
				continue
			}
			for _, other := range claims[s] {
				if o := &c.edge.Trunks[other.trunk]; o.meets(&t) {
					c.overlap(i, j, other.trunk)
					continue sources
				}
			}
			claims[s] = append(claims[s], claim{i, j})
		}
	}
}

func (c *checker) overlap(trunk, source, other int) {
	path, text := at(at("trunks", trunk)+".sources", source), c.edge.Trunks[trunk].Sources[source].String()
	if trunk == other {
		c.mistake(path, text+" is listed twice", "remove the duplicate")
		return
	}
	c.mistake(path, fmt.Sprintf("%s is also a source address of trunk %s (line %d) on the same listener", text, c.edge.Trunks[other].ID, c.lineOf(at("trunks", other))),
		"remove it from one trunk, or distinguish the trunks by port, listener or tls_subject")
}

// meets says that nothing tells the two apart for the same source. A trunk that
// names a listener or a certificate wins over one that does not.
func (t *Trunk) meets(o *Trunk) bool {
	if t.Digest != nil && o.Digest != nil && t.Digest.Username != o.Digest.Username && t.Digest.Realm == o.Digest.Realm {
		return false
	}
	return t.Listener == o.Listener && t.TLSSubject == o.TLSSubject
}

func (c *checker) country(path, code string) {
	if code == "" {
		return
	}
	if _, ok := e164.PlanFor(code); !ok {
		c.mistake(path, c.show(path, code)+" is not a supported country", "use a two-letter ISO 3166 code, such as US")
	}
}
