package transport

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/asn1"
	"errors"
	"net/url"
	"slices"
	"strings"
	"time"
)

func (p *port) nameless() bool {
	if p.Nameless != nil {
		return p.Nameless()
	}
	return p.TLS.ClientAuth == tls.NoClientCert && p.TLS.GetConfigForClient == nil
}

// identity is what a client's certificate comes to.
type identity struct {
	shown []*x509.Certificate // as the client sent them, its own first
	why   error               // why it proves nothing
}

// doubt says what is wrong with the certificate: it proves nothing, or, when the
// peer is not known, nothing that matters here. It is nil where none was shown.
func (i identity) doubt(known bool) error {
	switch {
	case len(i.shown) == 0 || i.why == nil && known:
		return nil
	case i.why == nil:
		i.why = x509.HostnameError{Certificate: i.shown[0], Host: "the name of a trunk"}
	}
	return &tls.CertificateVerificationError{UnverifiedCertificates: i.shown, Err: i.why}
}

// handshake is bounded in time and ends early when the Layer closes.
func (l *Layer) handshake(c *conn, p *port) (identity, error) {
	used := p.TLS
	t := tls.Server(c.wire, p.TLS)
	t.SetDeadline(time.Now().Add(l.o.ReadTimeout))
	if err := t.HandshakeContext(context.WithValue(l.ctx, usedKey{}, &used)); err != nil {
		return identity{}, err
	}
	state := t.ConnectionState()
	if err := secure(state); err != nil {
		return identity{}, err
	}
	t.SetDeadline(time.Time{})
	why := verify(&state, used.ClientCAs)
	c.nc, c.into, c.names = t, t, names(state)
	return identity{state.PeerCertificates, why}, nil
}

// usedKey finds, in the context of a handshake, where to write down its Config.
type usedKey struct{}

// noted is c, or a copy that writes down which Config GetConfigForClient brought:
// its ClientCAs are those that the client was asked for.
func noted(c *tls.Config) *tls.Config {
	if c == nil || c.GetConfigForClient == nil {
		return c
	}
	choose := c.GetConfigForClient
	c = c.Clone()
	c.GetConfigForClient = func(hello *tls.ClientHelloInfo) (*tls.Config, error) {
		chosen, err := choose(hello)
		if used, ok := hello.Context().Value(usedKey{}).(**tls.Config); ok && chosen != nil {
			*used = chosen
		}
		return chosen, err
	}
	return c
}

// verify fills in the VerifiedChains of a client whose certificate crypto/tls only
// asked for, or says why there are none. It does so for resumed sessions too, whose
// certificate is that of the first handshake: what counts are the authorities and
// the date of today. Any extended key usage will do, because public authorities
// issue certificates for servers only.
func verify(s *tls.ConnectionState, authorities *x509.CertPool) error {
	if len(s.VerifiedChains) > 0 || len(s.PeerCertificates) == 0 {
		return nil
	}
	if authorities == nil { // x509 would take those of this machine
		return errors.New("transport: no CA is configured for client certificates")
	}
	between := x509.NewCertPool()
	for _, c := range s.PeerCertificates[1:] {
		between.AddCert(c)
	}
	var err error
	s.VerifiedChains, err = s.PeerCertificates[0].Verify(x509.VerifyOptions{
		Roots: authorities, Intermediates: between, KeyUsages: []x509.ExtKeyUsage{x509.ExtKeyUsageAny},
	})
	return err
}

// names are the SIP domains that a verified client certificate proves, as RFC 5922
// section 7.1 finds them: the hosts of sip URIs without a user and the DNS names of
// its subjectAltName; the common name only where there is no subjectAltName at all.
// A wildcard is nobody's identity (section 7.2), and neither is sip:somebody@domain,
// which any user of the domain may hold.
func names(s tls.ConnectionState) []string {
	if len(s.VerifiedChains) == 0 || len(s.PeerCertificates) == 0 {
		return nil
	}
	cert := s.PeerCertificates[0]
	var n []string
	add := func(domain string) {
		if domain != "" && !strings.Contains(domain, "*") && !slices.Contains(n, domain) {
			n = append(n, domain)
		}
	}
	for _, u := range cert.URIs {
		if u.Scheme == "sip" {
			add(sipDomain(u))
		}
	}
	for _, d := range cert.DNSNames {
		add(d)
	}
	if !slices.ContainsFunc(cert.Extensions, isAltName) {
		add(cert.Subject.CommonName)
	}
	return n
}

// sipDomain is the host of sip:host, "" when the URI names a user. net/url keeps
// what stands behind "sip:" as it is.
func sipDomain(u *url.URL) string {
	host, _, _ := strings.Cut(u.Opaque, ";")
	if strings.ContainsAny(host, "@:/?") {
		return ""
	}
	return host
}

// isAltName knows the subjectAltName extension, whatever kinds of names it has.
func isAltName(e pkix.Extension) bool { return e.Id.Equal(asn1.ObjectIdentifier{2, 5, 29, 17}) }
