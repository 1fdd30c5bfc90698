package configs

import (
	"fmt"
	"strings"

	"github.com/speakops/sipedge/routing/e164"
)

// TestCarrier is by whom test calls go out that are to come back by the public number.
type TestCarrier struct {
	Name     string    `yaml:"name"` // as people read it; default: the host of uri
	URI      string    `yaml:"uri"`
	Username string    `yaml:"username"` // of the account or trunk there, with password; none: it knows this host by its address
	Password Secret    `yaml:"password"`
	Callers  []string  `yaml:"callers"` // numbers of that account, which calls show
	TLS      ClientTLS `yaml:"tls"`
}

// Title is what people call the carrier.
func (t *TestCarrier) Title() string {
	if t.Name != "" {
		return t.Name
	}
	hop, _ := ParseHop(t.URI)
	return hop.Host
}

// maxTestCallers bounds the numbers of a TestCarrier.
const maxTestCallers = 100

func (c *checker) testCarrier() {
	const path = "cutover.test_carrier"
	t := c.edge.Cutover.TestCarrier
	if t == nil {
		return
	}
	if t.Name != "" {
		c.id(under(path, "name"), t.Name)
	}
	uri := under(path, "uri")
	switch hop, err := ParseHop(t.URI); {
	case t.URI == "":
		c.mistake(uri, "is missing", `set it to the carrier's termination URI, such as "sip:sip.carrier.example"`)
	case err != nil:
		problem, remedy, _ := strings.Cut(err.Error(), "; ")
		c.mistake(uri, c.show(uri, t.URI)+" "+problem, remedy)
	default:
		if own := c.ownListener(hop); own != "" {
			c.mistake(uri, "points to this edge's own listener "+quote(own)+", so test calls would bypass the carrier", "use the carrier's address")
		}
		if tls := under(path, "tls"); c.given(tls) {
			if hop.Transport != "tls" {
				c.mistake(tls, "applies only to TLS, but the carrier's uri uses another transport", "remove the tls section, or add ;transport=tls to the uri")
			}
			c.clientTLS(tls, t.TLS)
		}
	}
	if (t.Username == "") != t.Password.IsZero() && !c.reported(under(path, "password")) {
		c.mistake(path, "username and password must be set together", `set both username: NAME and password: "file:PATH", or neither`)
	}
	callers := under(path, "callers")
	if n := len(t.Callers); n == 0 || n > maxTestCallers {
		c.mistake(callers, fmt.Sprintf("has %d caller IDs", n), fmt.Sprintf("list 1 to %d numbers that the account owns (the edge recognizes its own test calls by these caller IDs)", maxTestCallers))
	}
	for i, text := range t.Callers {
		if p := at(callers, i); !strings.HasPrefix(text, "+") {
			c.mistake(p, c.show(p, text)+" has no country code", "use E.164 format, such as +12025550199")
		} else if _, err := e164.Parse(text); err != nil {
			c.mistake(p, c.show(p, text)+" is not a valid phone number", "use E.164 format, such as +12025550199")
		}
	}
}
