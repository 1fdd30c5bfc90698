// Package mailbox runs a go-smtp server and lets a test read what customers receive.
package mailbox

import (
	"crypto/tls"
	"encoding/pem"
	"fmt"
	"io"
	"mime"
	"mime/quotedprintable"
	"net"
	"net/http/httptest"
	"net/mail"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/emersion/go-sasl"
	"github.com/emersion/go-smtp"
)

// Password is the one that the server requires.
const Password = "mailbox-secret"

// Message is a received email.
type Message struct {
	To, Subject, Text string
	Link              string // to the status page; empty if there is none
}

// Mailbox is an SMTP server that requires STARTTLS and a login.
type Mailbox struct {
	address, dir string

	mu     sync.Mutex
	unread []Message
}

// Start listens on a free port of ip until the test ends.
func Start(t *testing.T, ip string) *Mailbox {
	t.Helper()
	donor := httptest.NewTLSServer(nil) // for its certificate, which is valid for example.com
	donor.Close()
	l, err := net.Listen("tcp", net.JoinHostPort(ip, "0"))
	if err != nil {
		t.Fatal(err)
	}
	b := &Mailbox{address: l.Addr().String(), dir: t.TempDir()}
	server := smtp.NewServer(smtp.BackendFunc(func(*smtp.Conn) (smtp.Session, error) { return &session{box: b}, nil }))
	server.TLSConfig = &tls.Config{Certificates: donor.TLS.Certificates}
	go func() { _ = server.Serve(l) }()
	t.Cleanup(func() { _, _ = server.Close(), l.Close() })
	for name, data := range map[string][]byte{"ca.crt": pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: donor.Certificate().Raw}), "password": []byte(Password)} {
		if err := os.WriteFile(filepath.Join(b.dir, name), data, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	return b
}

// Config returns the value of customers.smtp, on one line.
func (b *Mailbox) Config() string {
	return fmt.Sprintf(`{ address: %q, username: edge, password: %q, from: "SpeakOps <porting@example.com>", tls: { ca: %q, server_name: example.com } }`,
		b.address, "file:"+filepath.Join(b.dir, "password"), filepath.Join(b.dir, "ca.crt"))
}

// Wait removes and returns the oldest message to an address whose subject contains the given text.
func (b *Mailbox) Wait(t *testing.T, to, subject string) Message {
	t.Helper()
	for deadline := time.Now().Add(time.Minute); time.Now().Before(deadline); time.Sleep(20 * time.Millisecond) {
		if m, ok := b.take(to, subject); ok {
			return m
		}
	}
	t.Fatalf("%s received no message about %q; unread: %+v", to, subject, b.Unread())
	return Message{}
}

// Unread returns the messages that Wait has not returned.
func (b *Mailbox) Unread() []Message {
	b.mu.Lock()
	defer b.mu.Unlock()
	return slices.Clone(b.unread)
}

func (b *Mailbox) take(to, subject string) (m Message, ok bool) {
	b.mu.Lock()
	defer b.mu.Unlock()
	i := slices.IndexFunc(b.unread, func(m Message) bool { return m.To == to && strings.Contains(m.Subject, subject) })
	if i >= 0 {
		m = b.unread[i]
		b.unread = slices.Delete(b.unread, i, i+1)
	}
	return m, i >= 0
}

type session struct {
	box      *Mailbox
	loggedIn bool
	to       string
}

func (s *session) AuthMechanisms() []string { return []string{sasl.Plain} }

func (s *session) Auth(string) (sasl.Server, error) {
	return sasl.NewPlainServer(func(_, _, password string) error {
		if s.loggedIn = password == Password; !s.loggedIn {
			return smtp.ErrAuthFailed
		}
		return nil
	}), nil
}

func (s *session) Mail(string, *smtp.MailOptions) error {
	if !s.loggedIn {
		return smtp.ErrAuthRequired
	}
	return nil
}

func (s *session) Rcpt(to string, _ *smtp.RcptOptions) error {
	s.to = to
	return nil
}

var statusLink = regexp.MustCompile(`https?://\S+/port/\S+`)

func (s *session) Data(r io.Reader) error {
	m, err := mail.ReadMessage(r)
	if err != nil {
		return err
	}
	subject, err := new(mime.WordDecoder).DecodeHeader(m.Header.Get("Subject"))
	if err != nil {
		return err
	}
	text, err := io.ReadAll(quotedprintable.NewReader(m.Body))
	if err != nil {
		return err
	}
	s.box.mu.Lock()
	defer s.box.mu.Unlock()
	s.box.unread = append(s.box.unread, Message{s.to, subject, strings.ReplaceAll(string(text), "\r\n", "\n"), string(statusLink.Find(text))})
	return nil
}

func (s *session) Reset()        {}
func (s *session) Logout() error { return nil }
