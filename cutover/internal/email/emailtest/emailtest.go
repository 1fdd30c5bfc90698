// Package emailtest runs a go-smtp server for tests.
package emailtest

import (
	"crypto/tls"
	"crypto/x509"
	"io"
	"log"
	"mime/quotedprintable"
	"net"
	"net/http/httptest"
	"net/mail"
	"slices"
	"sync"
	"testing"

	"github.com/emersion/go-sasl"
	"github.com/emersion/go-smtp"

	"github.com/speakops/sipedge/cutover/internal/email"
)

// Received is a message that the server accepted.
type Received struct {
	Recipients []string // of the envelope
	Header     mail.Header
	Text       string
	Encrypted  bool
}

// Server is an SMTP server that requires a login.
type Server struct {
	Config email.Config // of a client that the server accepts

	mu       sync.Mutex
	replies  map[string]int
	received []Received
}

// Start runs a server until the test ends. security is starttls, tls or none.
func Start(t *testing.T, security string) *Server {
	t.Helper()
	donor := httptest.NewTLSServer(nil) // for its certificate, which is valid for 127.0.0.1
	donor.Close()
	roots := x509.NewCertPool()
	roots.AddCert(donor.Certificate())
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	s := &Server{replies: map[string]int{}, Config: email.Config{Address: l.Addr().String(), Security: security, TLS: &tls.Config{RootCAs: roots},
		Username: "edge", Password: "correct-horse", From: "SpeakOps <porting@example.com>"}}
	server := smtp.NewServer(smtp.BackendFunc(func(c *smtp.Conn) (smtp.Session, error) { return &session{server: s, conn: c}, nil }))
	server.ErrorLog = log.New(io.Discard, "", 0)
	switch certificates := (&tls.Config{Certificates: donor.TLS.Certificates}); security {
	case "starttls":
		server.TLSConfig = certificates
	case "tls":
		l = tls.NewListener(l, certificates)
	default:
		server.AllowInsecureAuth = true
	}
	go func() { _ = server.Serve(l) }()
	t.Cleanup(func() { _, _ = server.Close(), l.Close() })
	return s
}

// Reply makes MAIL, RCPT or DATA fail with a code, or succeed again if the code is 0.
func (s *Server) Reply(command string, code int) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.replies[command] = code
}

// Received returns the accepted messages in order.
func (s *Server) Received() []Received {
	s.mu.Lock()
	defer s.mu.Unlock()
	return slices.Clone(s.received)
}

type session struct {
	server     *Server
	conn       *smtp.Conn
	loggedIn   bool
	recipients []string
}

func (c *session) reply(command string) error {
	c.server.mu.Lock()
	defer c.server.mu.Unlock()
	if code := c.server.replies[command]; code != 0 {
		return &smtp.SMTPError{Code: code, Message: "not accepted"}
	}
	return nil
}

func (c *session) AuthMechanisms() []string { return []string{sasl.Plain} }

func (c *session) Auth(string) (sasl.Server, error) {
	return sasl.NewPlainServer(func(_, username, password string) error {
		if c.loggedIn = username == c.server.Config.Username && password == c.server.Config.Password; !c.loggedIn {
			return smtp.ErrAuthFailed
		}
		return nil
	}), nil
}

func (c *session) Mail(string, *smtp.MailOptions) error {
	if !c.loggedIn {
		return smtp.ErrAuthRequired
	}
	return c.reply("MAIL")
}

func (c *session) Rcpt(to string, _ *smtp.RcptOptions) error {
	c.recipients = append(c.recipients, to)
	return c.reply("RCPT")
}

func (c *session) Data(r io.Reader) error {
	m, err := mail.ReadMessage(r)
	if err != nil {
		return err
	}
	text, err := io.ReadAll(quotedprintable.NewReader(m.Body))
	if err != nil {
		return err
	}
	if err := c.reply("DATA"); err != nil {
		return err
	}
	_, encrypted := c.conn.TLSConnectionState()
	c.server.mu.Lock()
	defer c.server.mu.Unlock()
	c.server.received = append(c.server.received, Received{c.recipients, m.Header, string(text), encrypted})
	return nil
}

func (c *session) Reset()        { c.recipients = nil }
func (c *session) Logout() error { return nil }
