package transport

import (
	"cmp"
	"crypto/tls"
	"crypto/x509"
	"net/netip"
	"slices"
	"strings"
)

// clientConfig returns the configuration of a connection to a target. Without a server name, the
// certificate must name the address.
func clientConfig(t *TLSTarget, to netip.AddrPort) *tls.Config {
	if t.Config.InsecureSkipVerify {
		return atLeast12(t.Config)
	}
	c := atLeast12(t.Config).Clone()
	c.ServerName = cmp.Or(c.ServerName, to.Addr().WithZone("").String())
	c.InsecureSkipVerify = true // crypto/tls knows no SIP identities; verifyServer replaces its check
	c.VerifyConnection = func(s tls.ConnectionState) error {
		if err := verifyServer(&s, c.RootCAs, c.ServerName, t.Alias); err != nil {
			return &tls.CertificateVerificationError{UnverifiedCertificates: s.PeerCertificates, Err: err}
		}
		if t.Config.VerifyConnection != nil {
			return t.Config.VerifyConnection(s)
		}
		return nil
	}
	return c
}

// verifyServer verifies a server's chain and checks that its certificate names the server, either as
// HTTPS does (DNS names, wildcards, addresses) or as RFC 5922 section 7.1 does (see names).
func verifyServer(s *tls.ConnectionState, roots *x509.CertPool, name, alias string) (err error) {
	leaf, intermediates := s.PeerCertificates[0], x509.NewCertPool()
	for _, c := range s.PeerCertificates[1:] {
		intermediates.AddCert(c)
	}
	if s.VerifiedChains, err = leaf.Verify(x509.VerifyOptions{Roots: roots, Intermediates: intermediates}); err != nil {
		return err
	}
	if alias != "" && leaf.VerifyHostname(alias) == nil ||
		slices.ContainsFunc(names(*s), func(n string) bool { return strings.EqualFold(n, name) || strings.EqualFold(n, alias) }) {
		return nil
	}
	return leaf.VerifyHostname(name)
}
