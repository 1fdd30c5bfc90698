package sipedge

import (
	"bytes"
	"cmp"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"github.com/speakops/sipedge/configs"
	"github.com/speakops/sipedge/sipedge/transport"
)

// certificates are the listeners' TLS sides; a reload replaces them.
type certificates struct{ at []atomic.Pointer[tls.Config] }

func (c *certificates) load(cfg *configs.Edge) error {
	loaded := make([]*tls.Config, len(cfg.SIP.Listen))
	for i, l := range cfg.SIP.Listen {
		if protoNamed(l.Transport) != transport.TLS {
			continue
		}
		t, err := l.ServerConfig()
		if err != nil {
			return fmt.Errorf("listener %s: %w", l.Name, err)
		}
		if t.ClientAuth != tls.NoClientCert {
			ask(t)
		}
		loaded[i] = t
	}
	if c.at == nil {
		c.at = make([]atomic.Pointer[tls.Config], len(loaded))
	}
	for i, t := range loaded {
		if t != nil {
			c.at[i].Store(t)
		}
	}
	return nil
}

// ask makes a listener ask for a client certificate that ends no handshake: a trunk
// known by address may show one of any authority, and the transport judges it.
// Tickets are sealed with keys of this very Config. After a reload every client makes
// a full handshake, and chooses its certificate by the new client_ca.
func ask(t *tls.Config) {
	t.ClientAuth = tls.RequestClientCert
	t.WrapSession, t.UnwrapSession = t.EncryptTicket, t.DecryptTicket
}

// expiry yields how long all certificates of each listener are still valid.
func (c *certificates) expiry(e *Edge) func(yield func(string, time.Duration)) {
	return func(yield func(string, time.Duration)) {
		top := e.topology.Load()
		for i := range c.at {
			t := c.at[i].Load()
			if t == nil {
				continue
			}
			var left []time.Duration
			for _, pair := range t.Certificates {
				if leaf, err := x509.ParseCertificate(pair.Certificate[0]); err == nil {
					left = append(left, time.Until(leaf.NotAfter))
				}
			}
			if len(left) > 0 {
				yield(top.listeners[i].name, slices.Min(left))
			}
		}
	}
}

// doubted says what is wrong with a certificate that a client showed in vain, and
// which trunk it was for, nil where nobody can tell. The text is empty when no trunk
// needs the certificate: many clients show whatever they have.
func (top *topology) doubted(f transport.Flow, e *tls.CertificateVerificationError) (*trunk, string) {
	leaf := e.UnverifiedCertificates[0]
	_, verified := errors.AsType[x509.HostnameError](e.Err)
	i, named := top.meant(f, leaf, verified)
	if !named && top.standing(f, nil) != transport.Stranger {
		return nil, ""
	}
	var t *trunk
	var wants, flaw string
	if i >= 0 {
		t, wants = top.trunks[i], top.config.Trunks[i].TLSSubject
	}
	switch {
	case !verified:
		flaw = flawOf(leaf, e.Err)
	case t == nil:
		flaw = "does not match any trunk's tls_subject"
	case isFor(leaf, wants) && len(t.sources) > 0:
		flaw = "is valid, but " + f.Peer.String() + " is not in the trunk's sources"
	default:
		flaw = "was not issued for " + wants + ", the trunk's tls_subject"
	}
	return t, fmt.Sprintf("the client certificate %s (issued to %.60q by %.60q)", flaw, strings.Join(domainsIn(leaf), " "), nameOf(leaf.Issuer))
}

// meant is the index of the trunk that a certificate was shown for, -1 for none: one
// whose tls_subject it names, if only by a wildcard; else one of this address; else,
// for a verified certificate, the only one that is known by certificate here.
func (top *topology) meant(f transport.Flow, leaf *x509.Certificate, verified bool) (i int, named bool) {
	var here []int
	for i, t := range top.config.Trunks {
		if t.TLSSubject == "" || t.Listener != "" && t.Listener != top.listeners[f.Listener].name {
			continue
		}
		if isFor(leaf, t.TLSSubject) || leaf.VerifyHostname(t.TLSSubject) == nil {
			return i, true
		}
		here = append(here, i)
	}
	for _, i := range here {
		if top.config.Trunks[i].Admits(f.Peer.Addr()) {
			return i, false
		}
	}
	if verified && len(here) == 1 {
		return here[0], false
	}
	return -1, false
}

// flawOf says in words of the configuration why a certificate was not verified.
func flawOf(leaf *x509.Certificate, err error) string {
	const minute = "2006-01-02 15:04 UTC"
	if now := time.Now(); now.After(leaf.NotAfter) {
		return "expired on " + leaf.NotAfter.UTC().Format(minute)
	} else if now.Before(leaf.NotBefore) {
		return "is not valid before " + leaf.NotBefore.UTC().Format(minute)
	}
	_, unknown := errors.AsType[x509.UnknownAuthorityError](err)
	_, hint, _ := strings.Cut(err.Error(), "possibly because of ")
	switch {
	case !unknown:
		return "is not valid: " + err.Error()
	case bytes.Equal(leaf.RawIssuer, leaf.RawSubject):
		return "is self-signed and not in client_ca"
	case hint != "": // an authority of that name is there, and has expired or has another key
		return "could not be verified against client_ca: " + strings.TrimSuffix(hint, ")")
	}
	return "was issued by a CA that is not in client_ca, or its intermediate certificate is missing"
}

// domainsIn is what a certificate calls its owner, wildcards included.
func domainsIn(c *x509.Certificate) []string {
	list := slices.Clone(c.DNSNames)
	for _, u := range c.URIs {
		list = append(list, strings.TrimPrefix(u.String(), "sip:"))
	}
	if len(list) == 0 {
		list = append(list, nameOf(c.Subject))
	}
	return list
}

func isFor(c *x509.Certificate, domain string) bool {
	return slices.ContainsFunc(domainsIn(c), func(name string) bool { return strings.EqualFold(name, domain) })
}

func nameOf(n pkix.Name) string { return cmp.Or(n.CommonName, n.String()) }
