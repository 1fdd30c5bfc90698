package configs

import (
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"os"
	"path/filepath"
)

// Config is the client side of a TLS connection, 1.2 or newer. File names that
// are relative have been resolved by Load.
func (t ClientTLS) Config() (*tls.Config, error) {
	c := &tls.Config{MinVersion: tls.VersionTLS12, ServerName: t.ServerName, CipherSuites: cipherSuiteIDs(t.CipherSuites)}
	if t.CA != "" {
		pool, err := readPool(t.CA)
		if err != nil {
			return nil, err
		}
		c.RootCAs = pool
	}
	if t.Cert != "" {
		pair, err := readPair(t.Cert, t.Key)
		if err != nil {
			return nil, err
		}
		c.Certificates = []tls.Certificate{pair}
	}
	return c, nil
}

// ServerConfig is the listener's side of TLS, 1.2 or newer. With a client_ca a
// client may show a certificate, which then must be good. The edge itself is milder:
// it only asks for one, and a bad one counts as none.
func (l Listener) ServerConfig() (*tls.Config, error) {
	c, err := ServerTLS{Cert: l.Cert, Key: l.Key, ClientCA: l.ClientCA}.Config()
	if err != nil {
		return nil, err
	}
	if l.ClientCA != "" {
		c.ClientAuth = tls.VerifyClientCertIfGiven
	}
	c.CipherSuites = cipherSuiteIDs(l.CipherSuites)
	for _, more := range optional(l.Certificates) { // crypto/tls takes the first that fits the client, else cert
		pair, err := readPair(more.Cert, more.Key)
		if err != nil {
			return nil, err
		}
		c.Certificates = append(c.Certificates, pair)
	}
	return c, nil
}

// Config is the server side of TLS, 1.2 or newer. With a client_ca every client
// must show a certificate signed by it.
func (t ServerTLS) Config() (*tls.Config, error) {
	pair, err := readPair(t.Cert, t.Key)
	if err != nil {
		return nil, err
	}
	c := &tls.Config{MinVersion: tls.VersionTLS12, Certificates: []tls.Certificate{pair}}
	if t.ClientCA != "" {
		if c.ClientCAs, err = readPool(t.ClientCA); err != nil {
			return nil, err
		}
		c.ClientAuth = tls.RequireAndVerifyClientCert
	}
	return c, nil
}

func readPair(cert string, key Secret) (tls.Certificate, error) {
	data, err := os.ReadFile(cert)
	if err != nil {
		return tls.Certificate{}, err
	}
	pair, err := tls.X509KeyPair(data, []byte(key.Reveal()))
	if err != nil {
		return pair, fmt.Errorf("cannot load %s with its key: %w", cert, err)
	}
	return pair, nil
}

func readPool(file string) (*x509.CertPool, error) {
	data, err := os.ReadFile(file)
	if err != nil {
		return nil, err
	}
	pool := x509.NewCertPool()
	if !pool.AppendCertsFromPEM(data) {
		return nil, fmt.Errorf("%s contains no certificates", file)
	}
	return pool, nil
}

// resolve makes relative files and folders absolute, from dir on: the working
// folder may be another when they are opened.
func (e *Edge) resolve(dir string) {
	absolute := func(names ...*string) {
		for _, name := range names {
			if *name != "" && !filepath.IsAbs(*name) {
				*name = filepath.Join(dir, *name)
			}
		}
	}
	absolute(&e.Edge.DataDir)
	absolute(e.Customers.files()...)
	for i := range e.SIP.Listen {
		absolute(&e.SIP.Listen[i].Cert, &e.SIP.Listen[i].ClientCA)
		more := optional(e.SIP.Listen[i].Certificates)
		for j := range more {
			absolute(&more[j].Cert)
		}
	}
	if t := e.Redis.TLS; t != nil {
		absolute(&t.CA, &t.Cert)
	}
	if t := e.Admin.TLS; t != nil {
		absolute(&t.Cert, &t.ClientCA)
	}
	if t := e.Cutover.TestCarrier; t != nil {
		absolute(&t.TLS.CA, &t.TLS.Cert)
	}
	for i := range e.Trunks {
		absolute(&e.Trunks[i].TLS.CA, &e.Trunks[i].TLS.Cert)
	}
	for i := range e.Routes {
		for j := range e.Routes[i].Gateways {
			t := &e.Routes[i].Gateways[j].Egress.TLS
			absolute(&t.CA, &t.Cert)
		}
	}
}
