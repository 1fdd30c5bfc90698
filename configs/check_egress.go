package configs

import (
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/speakops/sipedge/routing"
)

var (
	placeholder      = regexp.MustCompile(`\{(number|destination|caller|customer)\}`)
	otherPlaceholder = regexp.MustCompile(`\{[A-Za-z_]+\}`)
	userPart         = regexp.MustCompile(`^([A-Za-z0-9_.!~*'()&=+$,;/-]|%[0-9A-Fa-f]{2})*$`)
)

const placeholders = "{number}, {destination}, {caller} and {customer}"

// userTemplate checks the user part of a URI, which may contain placeholders.
func (c *checker) userTemplate(path, user string) {
	if !userPart.MatchString(placeholder.ReplaceAllString(user, "")) {
		c.mistake(path, "has an invalid user part", "use only valid URI characters and the placeholders "+placeholders+"; put any password in the gateway's auth section")
	}
}

// addressing checks the keys that change how a gateway is addressed.
func (c *checker) addressing(path string, e Egress) {
	c.enum(under(path, "forwarding_header"), e.ForwardingHeader, "diversion", "history_info", "both", "none")
	if key := under(path, "to_uri"); e.ToURI != "" && e.ToURI != "request_uri" {
		user, server := (&Gateway{URI: e.ToURI}).SplitURI()
		if _, err := ParseHop(server); err != nil {
			c.mistake(key, c.show(key, e.ToURI)+" is not a SIP URI", `use the value "request_uri" or a URI such as "sip:{number}@example.com"`)
		} else {
			c.userTemplate(key, user)
		}
	}
	if key := under(path, "from_host"); e.FromHost != "" {
		if _, _, err := splitHostPort(e.FromHost); err != nil {
			c.mistake(key, c.show(key, e.FromHost)+" is not a valid host", "use a host name or IP address, such as example.com")
		}
	}
	for _, name := range slices.Sorted(maps.Keys(e.HeadersAdd)) {
		if unknown := otherPlaceholder.FindString(placeholder.ReplaceAllString(e.HeadersAdd[name], "")); unknown != "" {
			key := under(under(path, "headers_add"), name)
			c.warn(key, c.show(key, unknown)+" is not a placeholder and will be sent as is; valid placeholders are "+placeholders)
		}
	}
}

func (c *checker) gatewayAuth(path string, a *GatewayAuth) {
	if a == nil {
		return
	}
	if key := under(path, "username"); a.Username == "" {
		c.mistake(key, "is missing", "set it to the username that the gateway expects")
	} else if strings.ContainsFunc(a.Username, func(r rune) bool { return r < ' ' || r > '~' }) {
		c.mistake(key, "contains a character that is not allowed in a SIP header", "use printable ASCII")
	}
	if key := under(path, "password"); !c.given(key) {
		c.mistake(key, "is missing", `set it to "file:PATH" or "${NAME}"`)
	}
}

// destinations checks a route's allow list and reports whether it allows SIP URIs.
func (c *checker) destinations(path string, r *Route) (uris bool) {
	key := under(path, "destinations.allow")
	var policy routing.DestinationPolicy
	for i, entry := range r.Destinations.Allow {
		if err := policy.Allow(entry); err != nil {
			c.mistake(at(key, i), c.show(at(key, i), entry)+" "+err.Error(), `use entries such as 198.51.100.0/24, pbx.example.com or "+1415"`)
		}
	}
	switch templates := len(r.Gateways) - len(r.Servers()); {
	case templates > 1:
		c.mistake(under(path, "gateways"), "more than one gateway has uri "+DestinationURI, "keep only one")
	case templates == 1 && !policy.AllowsURIs():
		c.mistake(key, "lists no network or domain, so the gateway with uri "+DestinationURI+" is never used", "add the networks or domains of your customers' PBXs")
	case templates == 0 && policy.AllowsURIs() && r.DestinationTemplate().Auth != nil:
		c.warn(key, "if a SIP URI destination requests authentication, the edge responds with the credentials of gateway "+r.Gateways[0].ID+
			`; to prevent this, add a gateway with uri: "`+DestinationURI+`" that has its own credentials or no auth`)
	}
	return policy.AllowsURIs()
}
