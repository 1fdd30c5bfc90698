package configs

import (
	"crypto/tls"
	"net/netip"
	"slices"
	"strings"
)

// optional returns a list that may be absent.
func optional[T any](list *[]T) []T {
	if list == nil {
		return nil
	}
	return *list
}

// Proxied reports whether an address is a load balancer that sends the PROXY protocol to the listener.
func (l Listener) Proxied(from netip.Addr) bool {
	return slices.ContainsFunc(optional(l.ProxyProtocolFrom), func(s Source) bool { return s.Prefix.Contains(from) })
}

// allowedSuites returns the cipher suites that may be configured: those of TLS 1.2, without RC4 (RFC 7465).
func allowedSuites() []*tls.CipherSuite {
	return slices.DeleteFunc(append(tls.CipherSuites(), tls.InsecureCipherSuites()...), func(s *tls.CipherSuite) bool {
		return !slices.Contains(s.SupportedVersions, tls.VersionTLS12) || strings.Contains(s.Name, "RC4")
	})
}

// cipherSuiteIDs returns the IDs of the named suites, nil for no list.
func cipherSuiteIDs(names *[]string) (ids []uint16) {
	if names == nil {
		return nil
	}
	for _, s := range allowedSuites() {
		if slices.Contains(*names, s.Name) {
			ids = append(ids, s.ID)
		}
	}
	return ids
}

func (c *checker) cipherSuites(path string, names *[]string) {
	if names == nil {
		return
	}
	if len(*names) == 0 {
		c.mistake(path, "is empty", "list at least one cipher suite, or remove the key")
	}
	suites, known := allowedSuites(), []string(nil)
	for _, s := range suites {
		known = append(known, s.Name)
	}
	for i, name := range *names {
		switch p, n := at(path, i), slices.Index(known, name); {
		case n < 0:
			c.mistake(p, c.show(p, name)+" is not the IANA name of a supported TLS 1.2 cipher suite", suggest(name, known))
		case suites[n].Insecure:
			c.warn(p, name+" is weak; enable it only for a peer that supports nothing stronger")
		}
	}
}

// listenerOptions checks the lists of a listener.
func (c *checker) listenerOptions(path string, l Listener) {
	c.cipherSuites(under(path, "cipher_suites"), l.CipherSuites)
	for i, more := range optional(l.Certificates) {
		p := at(under(path, "certificates"), i)
		if more.Cert == "" && more.Key.IsZero() {
			c.mistake(p, "is empty", `use the form { cert: PATH, key: "file:PATH" }`)
		}
		c.pair(p, more.Cert, more.Key)
	}
	from := under(path, "proxy_protocol_from")
	if l.ProxyProtocolFrom != nil && l.Transport == "udp" {
		c.mistake(from, "only TCP and TLS listeners support the PROXY protocol", "remove it")
	}
	for i, s := range optional(l.ProxyProtocolFrom) {
		switch p := at(from, i); {
		case !s.Prefix.IsValid() || s.Port != 0:
			c.mistake(p, s.String()+" is not an IP address or CIDR block", "use the load balancer's addresses, without a port")
		case s.Prefix.Bits() == 0:
			c.mistake(p, s.String()+" lets any client spoof the address of any trunk", "list only the load balancers")
		case Wide(s.Prefix):
			c.warn(p, "every host in "+s.String()+" can spoof the address of any trunk")
		}
	}
}
