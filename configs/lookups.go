package configs

import (
	"cmp"
	"fmt"
	"maps"
	"net/netip"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/speakops/sipedge/routing/e164"
)

// Lookups configures queries for number portability data. Without sources, none is made.
type Lookups struct {
	Sources   []LookupSource   `yaml:"sources"` // in order of preference
	Providers []LookupProvider `yaml:"providers"`
	Poll      time.Duration    `yaml:"poll"`      // between lookups during the window of a cutover
	Recheck   time.Duration    `yaml:"recheck"`   // between lookups of each of our numbers; 0 turns rechecks off
	Quiet     time.Duration    `yaml:"quiet"`     // without a call, after which a busy number is rechecked; 0 for never
	PerOrder  int              `yaml:"per_order"` // how many numbers of an order are looked up before its port
}

// LookupSource is one vendor of portability data.
type LookupSource struct {
	Name string `yaml:"name"` // default: the type
	Type string `yaml:"type"` // http, telnyx or sip_redirect

	URL    Secret            `yaml:"url"`    // http: with {number} or {digits}; telnyx: replaces the base URL of the API
	Fields map[string]string `yaml:"fields"` // http: paths in the JSON response
	Token  Secret            `yaml:"token"`  // http and telnyx: a bearer token

	URI  string `yaml:"uri"`  // sip_redirect: the server
	From string `yaml:"from"` // sip_redirect: the caller ID

	Username string `yaml:"username"` // for HTTP basic or SIP digest authentication
	Password Secret `yaml:"password"`

	Rate        float64       `yaml:"rate"`         // lookups per second, for all edges together
	DailyBudget int           `yaml:"daily_budget"` // lookups per UTC day, for all edges together
	Timeout     time.Duration `yaml:"timeout"`
}

// LookupProvider identifies a provider of orders and number records in portability data.
type LookupProvider struct {
	Name  string   `yaml:"name"`
	SPIDs []string `yaml:"spids"`
	LRNs  []string `yaml:"lrns"`
}

var (
	lookupFields = []string{"lrn", "spid", "carrier", "alt_spid", "alt_carrier", "ported", "ported_at"}
	// lookupKeys are the keys that depend on the type of a source.
	lookupKeys = map[string][]string{
		"http":         {"url", "fields", "token", "username", "password"},
		"telnyx":       {"url", "token"},
		"sip_redirect": {"uri", "from", "username", "password"},
	}
	spidForm = regexp.MustCompile(`^[0-9A-Z]{4}$`)
)

func (c *checker) lookups() {
	l := &c.edge.Lookups
	c.durationBetween("lookups.poll", l.Poll, 100*time.Millisecond, time.Hour)
	c.between("lookups.per_order", l.PerOrder, 1, 1000)
	if l.Recheck != 0 {
		c.positive("lookups.recheck", l.Recheck)
	}
	if l.Quiet != 0 {
		c.durationBetween("lookups.quiet", l.Quiet, time.Second, 7*24*time.Hour)
	}
	names := map[string]bool{}
	for i := range l.Sources {
		path, s := at("lookups.sources", i), &l.Sources[i]
		if !c.enum(under(path, "type"), s.Type, slices.Sorted(maps.Keys(lookupKeys))...) {
			continue
		}
		name := cmp.Or(s.Name, s.Type)
		if c.id(under(path, "name"), name); names[name] {
			c.mistake(path, "another lookup source is already named "+quote(name), "give each source a unique name")
		}
		names[name] = true
		c.lookupSource(path, s)
	}
	clear(names)
	for i, p := range l.Providers {
		path, name := at("lookups.providers", i), strings.ToLower(p.Name)
		if name == "" || names[name] || len(p.SPIDs)+len(p.LRNs) == 0 {
			c.mistake(path, "requires a unique name and at least one SPID or LRN", `use the form { name: north, spids: [ "1234" ] }, where name matches the provider name in your orders`)
		}
		names[name] = true
		for j, spid := range p.SPIDs {
			if key := at(under(path, "spids"), j); !spidForm.MatchString(spid) || spid == "0000" {
				c.mistake(key, c.show(key, spid)+" is not a valid SPID", "use four characters, each a digit or an uppercase letter")
			}
		}
		for j, lrn := range p.LRNs {
			if n, err := e164.Parse(lrn); err != nil || n.CountryCode() != 1 {
				key := at(under(path, "lrns"), j)
				c.mistake(key, c.show(key, lrn)+" is not a valid LRN", `use E.164 format, such as "+12025559000"`)
			}
		}
	}
}

func (c *checker) durationBetween(path string, d, low, high time.Duration) {
	if d < low || d > high {
		c.mistake(path, fmt.Sprintf("%s is out of range", d), fmt.Sprintf("use a duration from %s to %s", low, high))
	}
}

func (c *checker) lookupSource(path string, s *LookupSource) {
	for _, key := range []string{"url", "fields", "token", "uri", "from", "username", "password"} {
		if c.given(under(path, key)) && !slices.Contains(lookupKeys[s.Type], key) {
			c.mistake(under(path, key), "does not apply to a lookup source of type "+quote(s.Type), "remove it")
		}
	}
	if !(s.Rate >= 0.1 && s.Rate <= 1000) {
		c.mistake(under(path, "rate"), fmt.Sprintf("%g is out of range", s.Rate), "use a rate from 0.1 to 1000 lookups per second")
	}
	c.between(under(path, "daily_budget"), s.DailyBudget, 1, 10_000_000)
	c.durationBetween(under(path, "timeout"), s.Timeout, time.Millisecond, 15*time.Second)
	if (s.Username == "") != s.Password.IsZero() && !c.reported(under(path, "password")) {
		c.mistake(path, "username and password must be set together", "set both or neither")
	}
	switch s.Type {
	case "sip_redirect":
		c.redirectServer(path, s)
	case "telnyx":
		if s.Token.IsZero() {
			c.mistake(under(path, "token"), "is missing", `set it to "file:PATH", where the file contains the API key`)
		}
		if !s.URL.IsZero() {
			c.lookupURL(under(path, "url"), s)
		}
	default:
		c.lookupURL(under(path, "url"), s)
		if s.Fields["lrn"] == "" {
			c.mistake(under(path, "fields.lrn"), "is missing", "set it to the path of the LRN in the JSON response, such as data.lrn")
		}
		for _, name := range slices.Sorted(maps.Keys(s.Fields)) {
			c.enum(under(under(path, "fields"), name), name, lookupFields...)
		}
	}
}

// lookupURL checks a URL without showing it, because it may contain a key.
func (c *checker) lookupURL(path string, s *LookupSource) {
	text := s.URL.Reveal()
	u, err := url.Parse(text)
	if err != nil || u.Host == "" || u.Scheme != "https" && u.Scheme != "http" {
		c.mistake(path, "is missing or not a valid URL", "use the form https://host/path")
		return
	}
	addr, _ := netip.ParseAddr(u.Hostname())
	switch hasNumber := strings.Contains(text, "{number}") || strings.Contains(text, "{digits}"); {
	case u.Scheme == "http" && !strings.EqualFold(u.Hostname(), "localhost") && !addr.IsLoopback():
		c.mistake(path, "is not encrypted", "use an https:// URL")
	case u.User != nil:
		c.mistake(path, "contains a username", "use the username and password keys instead")
	case s.Type == "http" && !hasNumber:
		c.mistake(path, "has no placeholder for the number", "add {number} for +12025550100, or {digits} for 12025550100")
	case s.Type == "telnyx" && (hasNumber || u.RawQuery != ""):
		c.mistake(path, "is not the base URL of the API", "use the form https://host/v2, or remove the key")
	case u.RawQuery == "": // no key to protect
		c.warnings = slices.DeleteFunc(c.warnings, func(w Warning) bool { return w.Path == c.display(path) })
	}
}

func (c *checker) redirectServer(path string, s *LookupSource) {
	uri := under(path, "uri")
	switch hop, err := ParseHop(s.URI); {
	case s.URI == "":
		c.mistake(uri, "is missing", `set it to a URI such as "sip:lrn.example.net"`)
	case err != nil:
		problem, remedy, _ := strings.Cut(err.Error(), "; ")
		c.mistake(uri, c.show(uri, s.URI)+" "+problem, remedy)
	case c.ownListener(hop) != "":
		c.mistake(uri, "points to this edge's own listener, so every lookup would place a real call to the number", "use the address of the redirect server")
	}
	if _, err := e164.Parse(s.From); s.From != "" && err != nil {
		c.mistake(under(path, "from"), c.show(under(path, "from"), s.From)+" is not an E.164 number", `use a number such as "+12025550199"`)
	}
}
