package configs

import (
	"cmp"
	"fmt"
	"maps"
	"net/netip"
	"net/url"
	"slices"
	"strings"
	"time"
)

// Carriers are those whose port orders can be taken over, and followed.
type Carriers struct {
	Listen   netip.AddrPort `yaml:"listen"` // for their webhooks; none: orders are looked after by polls alone
	TLS      *ServerTLS     `yaml:"tls"`    // nil: plain HTTP, behind a proxy
	Poll     time.Duration  `yaml:"poll"`   // how often each order is looked after without a webhook
	Accounts []Carrier      `yaml:"accounts"`
}

// Carrier is how port orders are fetched from one carrier.
type Carrier struct {
	Name     string            `yaml:"name"`     // as people write it before an order's number: telnyx:ORDER
	Type     string            `yaml:"type"`     // which API it speaks; default: name
	URL      string            `yaml:"url"`      // of the API; default: the carrier's own
	Account  string            `yaml:"account"`  // the customer's number there, where paths of the API have one
	Username string            `yaml:"username"` // with password, or token alone
	Password Secret            `yaml:"password"`
	Token    Secret            `yaml:"token"`
	Provider string            `yaml:"provider"` // gaining_provider of its orders; default: name
	Portal   string            `yaml:"portal"`   // an order's page in its portal, with {id} for the order's number
	Zone     string            `yaml:"zone"`     // of its dates; default: that of its port desk
	States   map[string]string `yaml:"states"`   // its own words for the state of an order, and what they mean
	Path     string            `yaml:"path"`     // of type other: where an order is, with {id} for its number
	Fields   map[string]string `yaml:"fields"`   // of type other: where an answer has its status, numbers, date, ...
	Webhook  CarrierHook       `yaml:"webhook"`

	ClientID     string `yaml:"client_id"` // OAuth client credentials; they take precedence over token and password
	ClientSecret Secret `yaml:"client_secret"`
	TokenURL     string `yaml:"token_url"` // default: the carrier's own, unless url is set

	AutoImport  bool     `yaml:"auto_import"` // import new open orders automatically
	Connections []string `yaml:"connections"` // the carrier's IDs of the SIP connections that lead to the edges
}

// CarrierHook is how a carrier's webhooks prove that they are its own.
type CarrierHook struct {
	Key      Secret `yaml:"key"`      // telnyx: its public key; bandwidth: the HMAC secret; twilio: the auth token; else password or bearer token
	Username string `yaml:"username"` // of basic authentication
	URL      string `yaml:"url"`      // as twilio calls it, which it signs
}

// carrierTypes are the APIs that are known.
var carrierTypes = []string{"telnyx", "bandwidth", "sinch", "twilio", "other"}

// carrierStates are what an order's state at a carrier may mean.
var carrierStates = []string{"draft", "checking", "submitted", "exception", "confirmed", "ported", "cancel_pending", "cancelled"}

// carrierFields are what an answer of a carrier of type other may have.
var carrierFields = []string{"status", "numbers", "date", "reason", "updated", "losing", "customer"}

func (c *checker) carriers() {
	all := c.edge.Carriers
	c.positive("carriers.poll", all.Poll)
	if all.TLS != nil {
		c.pair("carriers.tls", all.TLS.Cert, all.TLS.Key)
		c.authorities("carriers.tls.client_ca", all.TLS.ClientCA)
	}
	names := map[string]int{}
	for i, a := range c.edge.Carriers.Accounts {
		path := at("carriers.accounts", i)
		c.id(under(path, "name"), a.Name)
		if first, twice := names[a.Name]; twice && a.Name != "" {
			c.mistake(under(path, "name"), fmt.Sprintf("%s is already used by the account on line %d", quote(a.Name), c.lineOf(at("carriers.accounts", first))), "give each account a unique name and set its type, such as type: "+carrierTypes[0])
		}
		names[a.Name] = i
		if kind := under(path, "type"); a.Type != "" {
			c.enum(kind, a.Type, carrierTypes...)
		} else if a.Name != "" && !slices.Contains(carrierTypes, a.Name) {
			c.mistake(kind, "is missing", "set it to one of "+strings.Join(carrierTypes, ", "))
		}
		c.carrierURL(under(path, "url"), a.URL)
		c.carrierPortal(under(path, "portal"), a.Portal)
		if a.Zone != "" {
			if _, err := time.LoadLocation(a.Zone); err != nil {
				c.mistake(under(path, "zone"), c.show(under(path, "zone"), a.Zone)+" is not a valid time zone", "use an IANA name such as America/Chicago")
			}
		}
		c.carrierCredentials(path, &a)
		c.carrierNeeds(path, &a)
		for _, word := range slices.Sorted(maps.Keys(a.States)) {
			c.enum(under(under(path, "states"), word), a.States[word], carrierStates...)
		}
	}
}

func (c *checker) carrierCredentials(path string, a *Carrier) {
	kind := cmp.Or(a.Type, a.Name)
	c.carrierURL(under(path, "token_url"), a.TokenURL)
	switch oauth := a.ClientID != "" || !a.ClientSecret.IsZero() || a.TokenURL != ""; {
	case oauth && (a.ClientID == "" || a.ClientSecret.IsZero()):
		c.mistake(path, "has incomplete OAuth credentials", "set both client_id and client_secret")
	case oauth && a.TokenURL == "" && (a.URL != "" || kind != "bandwidth" && kind != "sinch"):
		c.mistake(under(path, "token_url"), "is missing", "set it to the OAuth token endpoint (only Bandwidth and Sinch accounts that use the default API URL can omit it)")
	case oauth || !a.Token.IsZero():
	case a.Username == "" || a.Password.IsZero():
		c.mistake(path, "has no credentials", "set one of the following: token; username and password; or client_id and client_secret")
	case kind == "bandwidth" && a.URL == "":
		c.warn(under(path, "password"), "Bandwidth retired API passwords on 2026-12-02; use client_id and client_secret")
	}
}

func (c *checker) carrierURL(path, text string) {
	if text == "" {
		return
	}
	u, err := url.Parse(text)
	if err != nil || u.Host == "" || u.Scheme != "https" && u.Scheme != "http" {
		c.mistake(path, c.show(path, text)+" is not a valid URL", "use the form https://host/path")
		return
	}
	addr, err := netip.ParseAddr(u.Hostname())
	if u.Scheme == "http" && !strings.EqualFold(u.Hostname(), "localhost") && (err != nil || !addr.IsLoopback()) {
		c.mistake(path, "would send credentials unencrypted", "use an https:// URL")
	}
}

func (c *checker) carrierPortal(path, text string) {
	switch u, err := url.Parse(text); {
	case text == "":
	case err != nil || u.Host == "" || u.Scheme != "https" && u.Scheme != "http" || !strings.Contains(text, "{id}"):
		c.mistake(path, "is not a valid order URL", "use the form https://host/path, with {id} in place of the order ID")
	case u.User != nil:
		c.mistake(path, "contains credentials", "remove the credentials, because this link is shown to anyone who can view an order")
	}
}

// carrierNeeds is about what some types cannot be asked without.
func (c *checker) carrierNeeds(path string, a *Carrier) {
	kind := cmp.Or(a.Type, a.Name)
	if (kind == "bandwidth" || kind == "sinch") && a.Account == "" {
		c.mistake(under(path, "account"), "is missing", "set it to the account or project ID used in the carrier's API paths")
	}
	if kind == "twilio" && !a.Webhook.Key.IsZero() && a.Webhook.URL == "" {
		c.mistake(under(path, "webhook.url"), "is missing", "set it to the webhook URL configured at Twilio, so that the edge can verify signatures")
	}
	if kind != "other" {
		return
	}
	if a.AutoImport {
		c.mistake(under(path, "auto_import"), `is not supported for a carrier of type "other", because the edge cannot list its orders`, "remove it")
	}
	for _, needed := range [][2]string{{"url", a.URL}, {"path", a.Path}, {"fields.status", a.Fields["status"]}, {"fields.numbers", a.Fields["numbers"]}} {
		if needed[1] == "" {
			c.mistake(under(path, needed[0]), "is missing", `a carrier of type "other" requires these keys: url, path, states, fields.status, fields.numbers`)
		}
	}
	for _, name := range slices.Sorted(maps.Keys(a.Fields)) {
		c.enum(under(under(path, "fields"), name), name, carrierFields...)
	}
}
