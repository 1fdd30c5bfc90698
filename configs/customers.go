package configs

import (
	"errors"
	"maps"
	"net"
	"net/mail"
	"net/netip"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"github.com/speakops/sipedge/cutover/order"
)

// Customers are told how their port orders stand.
type Customers struct {
	Webhook   Webhook           `yaml:"webhook"`   // receives the messages as JSON
	Templates map[string]string `yaml:"templates"` // files with words of one's own: sign, submitted, date, refused, done

	Company    string     `yaml:"company"` // the name that customers see; default: the order's gaining_provider
	SMTP       *SMTP      `yaml:"smtp"`    // nil: no email is sent
	StatusPage StatusPage `yaml:"status_page"`
}

// SMTP is the mail server that relays messages to customers.
type SMTP struct {
	Address  string    `yaml:"address"`  // host:port
	Security string    `yaml:"security"` // starttls (the default), tls, none
	Username string    `yaml:"username"`
	Password Secret    `yaml:"password"`
	From     string    `yaml:"from"`
	ReplyTo  string    `yaml:"reply_to"`
	TLS      ClientTLS `yaml:"tls"`
}

// StatusPage is the public page on which a customer follows one port.
type StatusPage struct {
	URL    string         `yaml:"url"`    // the base of links; empty: messages have no link
	Listen netip.AddrPort `yaml:"listen"` // unset: this edge does not serve the page
	TLS    *ServerTLS     `yaml:"tls"`    // nil: plain HTTP, behind a proxy
}

func (c *checker) customers() {
	all := c.edge.Customers
	const path = "customers"
	if all.Webhook.URL != "" {
		c.webhook(under(path, "webhook.url"), all.Webhook.URL)
	} else if len(all.Templates) > 0 && all.SMTP == nil {
		c.mistake(under(path, "webhook.url"), "is missing", "customers.templates requires a way to send messages, so set this key or customers.smtp, or remove the templates")
	}
	if strings.ContainsFunc(all.Company, unicode.IsControl) {
		c.mistake(under(path, "company"), "contains a control character", "use a single line of text")
	}
	if all.SMTP != nil {
		c.smtp(under(path, "smtp"), all.SMTP)
	}
	c.statusPage(under(path, "status_page"), &all.StatusPage)
	for _, kind := range slices.Sorted(maps.Keys(all.Templates)) {
		at := under(under(path, "templates"), kind)
		text, ok := c.readable(at, all.Templates[kind])
		if !ok {
			continue
		}
		_, err := order.NewLetters(map[order.MessageKind]string{order.MessageKind(kind): string(text)})
		var wrong order.Mistakes
		if errors.As(err, &wrong) {
			c.mistake(at, wrong[0].Problem, wrong[0].Remedy)
		}
	}
}

func (c *checker) smtp(path string, s *SMTP) {
	host, port, _ := net.SplitHostPort(s.Address)
	if key := under(path, "address"); s.Address == "" {
		c.mistake(key, "is missing", "set the mail server, such as smtp.example.com:587")
	} else if n, err := strconv.ParseUint(port, 10, 16); err != nil || n == 0 || host == "" || strings.ContainsAny(host, "/@ ") {
		c.mistake(key, c.show(key, s.Address)+" is not a host and port", "use the form smtp.example.com:587")
	}
	switch key := under(path, "security"); {
	case s.Security != "" && !c.enum(key, s.Security, "starttls", "tls", "none"):
	case s.Security == "none" && s.Username != "" && !isLocalhost(host):
		c.mistake(key, `"none" would send the password unencrypted`, "use starttls or tls")
	case s.Security != "tls" && port == "465":
		c.warn(key, "port 465 normally requires security: tls")
	}
	if (s.Username == "") != s.Password.IsZero() {
		c.mistake(path, "has incomplete credentials", "set both username and password, or neither")
	}
	if s.From == "" {
		c.mistake(under(path, "from"), "is missing", `set the sender, such as "SpeakOps <porting@example.com>"`)
	}
	c.emailAddress(under(path, "from"), s.From)
	c.emailAddress(under(path, "reply_to"), s.ReplyTo)
	c.clientTLS(under(path, "tls"), s.TLS)
}

func (c *checker) emailAddress(path, text string) {
	if _, err := mail.ParseAddress(text); err != nil && text != "" {
		c.mistake(path, c.show(path, text)+" is not an email address", `use porting@example.com or "SpeakOps <porting@example.com>"`)
	}
}

func (c *checker) statusPage(path string, p *StatusPage) {
	key := under(path, "url")
	switch u, err := url.Parse(p.URL); {
	case p.URL == "" && p.Listen.IsValid():
		c.mistake(key, "is missing", "set it to the public URL of the status page, such as https://port.example.com")
	case p.URL == "":
	case err != nil || u.Host == "" || u.Scheme != "https" && u.Scheme != "http" || u.User != nil || strings.ContainsAny(p.URL, "?# "):
		c.mistake(key, "is not a base URL", "use the form https://port.example.com, without credentials or a query")
	case u.Scheme == "http" && !isLocalhost(u.Hostname()):
		c.warn(key, "customers would open their status links over an unencrypted connection; use https://")
	case !p.Listen.IsValid():
		c.warn(key, "this edge does not serve the page; set customers.status_page.listen here or on another edge")
	}
	for _, other := range []struct {
		key string
		at  netip.AddrPort
	}{{"admin.listen", c.edge.Admin.Listen}, {"carriers.listen", c.edge.Carriers.Listen}} {
		a, b := p.Listen.Addr(), other.at.Addr()
		if p.Listen.Port() != 0 && p.Listen.Port() == other.at.Port() && (a == b || a.IsUnspecified() || b.IsUnspecified()) {
			c.mistake(under(path, "listen"), "conflicts with "+other.key, "give the status page its own port")
		}
	}
	if p.TLS != nil {
		c.pair(under(path, "tls"), p.TLS.Cert, p.TLS.Key)
		if p.TLS.Cert == "" {
			c.mistake(under(path, "tls.cert"), "is missing", "set both cert and key, or remove the tls section to serve plain HTTP behind a proxy")
		}
		c.authorities(under(path, "tls.client_ca"), p.TLS.ClientCA)
	}
}

func isLocalhost(host string) bool {
	addr, err := netip.ParseAddr(host)
	return strings.EqualFold(host, "localhost") || err == nil && addr.IsLoopback()
}

// files returns the file names that Load resolves against the configuration's directory.
func (c *Customers) files() (names []*string) {
	if s := c.SMTP; s != nil {
		names = append(names, &s.TLS.CA, &s.TLS.Cert)
	}
	if t := c.StatusPage.TLS; t != nil {
		names = append(names, &t.Cert, &t.ClientCA)
	}
	return names
}

func (c *checker) webhook(path, text string) {
	if u, err := url.Parse(text); err != nil || u.Host == "" || u.Scheme != "https" && u.Scheme != "http" {
		c.mistake(path, c.show(path, text)+" is not an HTTP URL", "use the form https://host/path")
	}
}
