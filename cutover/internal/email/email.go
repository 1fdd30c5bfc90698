// Package email submits plain-text messages to an SMTP server.
package email

import (
	"cmp"
	"context"
	"crypto/sha256"
	"crypto/tls"
	"errors"
	"fmt"
	"net"
	"net/mail"
	"strconv"
	"strings"
	"time"

	gomail "github.com/wneessen/go-mail"
)

// timeout limits one delivery attempt. A server may scan a message before it accepts it, and giving
// up during that time causes a duplicate.
const timeout = 45 * time.Second

// Config describes a mail server and the sender.
type Config struct {
	Address  string      // host:port
	Security string      // starttls (the default), tls or none
	TLS      *tls.Config // nil: the system's roots
	Username string      // empty: no authentication
	Password string
	From     string
	ReplyTo  string // optional
}

// Message is one email.
type Message struct {
	ID            string // the same for each attempt, so that a mailbox can discard a duplicate
	To, Name      string
	Subject, Text string
}

// RejectedError reports that the recipient or the message was rejected permanently. Any other error
// from Send can go away, with time or with a corrected configuration.
type RejectedError struct{ Err error }

func (e *RejectedError) Error() string { return e.Err.Error() }
func (e *RejectedError) Unwrap() error { return e.Err }

// ValidAddress reports whether s is exactly one email address, without a display name.
func ValidAddress(s string) bool {
	a, err := mail.ParseAddress(s)
	return err == nil && a.Address == s
}

// Sender sends each message over a new connection. It is safe for concurrent use.
type Sender struct {
	cfg    Config
	host   string
	port   int
	domain string // of the sender
}

// New returns a Sender. It does not contact the server.
func New(cfg Config) (*Sender, error) {
	host, portText, _ := net.SplitHostPort(cfg.Address)
	port, err := strconv.Atoi(portText)
	if err != nil {
		return nil, fmt.Errorf("mail server %q must be in host:port format", cfg.Address)
	}
	from, err := mail.ParseAddress(cfg.From)
	if err != nil {
		return nil, fmt.Errorf("sender %q: %w", cfg.From, err)
	}
	cfg.TLS = cmp.Or(cfg.TLS, new(tls.Config)).Clone()
	cfg.TLS.ServerName = cmp.Or(cfg.TLS.ServerName, host)
	return &Sender{cfg, host, port, from.Address[strings.LastIndexByte(from.Address, '@')+1:]}, nil
}

// Send returns nil once the server has accepted m.
func (s *Sender) Send(ctx context.Context, m Message) error {
	msg, err := s.compose(m)
	if err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	client, err := gomail.NewClient(s.host, s.options(ctx)...)
	if err != nil {
		return err
	}
	err = client.DialAndSendWithContext(ctx, msg)
	switch {
	case msg.IsDelivered(): // even if QUIT failed
		return nil
	case ctx.Err() != nil:
		return fmt.Errorf("mail server %s did not respond in time", s.cfg.Address)
	}
	e, ok := errors.AsType[*gomail.SendError](err)
	if !ok {
		return err
	}
	// The error is logged and journaled, so it must not contain the customer's address.
	text, _, _ := strings.Cut(e.Error(), ", affected ")
	err = errors.New(strings.ReplaceAll(text, m.To, "recipient"))
	// A 5xx response to the login or to MAIL FROM, and a 530 at any point, is about this edge's
	// configuration rather than the message.
	const authRequired = 530
	if e.ErrorCode() >= 500 && e.ErrorCode() != authRequired && (e.Reason == gomail.ErrSMTPRcptTo || e.Reason == gomail.ErrSMTPDataClose) {
		return &RejectedError{err}
	}
	return err
}

func (s *Sender) compose(m Message) (*gomail.Msg, error) {
	if !ValidAddress(m.To) {
		return nil, &RejectedError{errors.New("the recipient is not an email address")}
	}
	msg := gomail.NewMsg(gomail.WithNoDefaultUserAgent())
	msg.ToMailAddress(&mail.Address{Name: oneLine(m.Name), Address: m.To})
	msg.Subject(oneLine(m.Subject))
	msg.SetMessageIDWithValue(fmt.Sprintf("%.16x@%s", sha256.Sum256([]byte(m.ID)), s.domain))
	msg.SetGenHeader("Auto-Submitted", "auto-generated") // RFC 3834: no out-of-office replies
	msg.SetBodyString(gomail.TypeTextPlain, m.Text)
	if s.cfg.ReplyTo != "" {
		if err := msg.ReplyTo(s.cfg.ReplyTo); err != nil {
			return nil, err
		}
	}
	return msg, msg.From(s.cfg.From)
}

// oneLine keeps a header value from starting another header.
func oneLine(s string) string { return strings.Join(strings.Fields(s), " ") }

// options configures a client whose connection is closed when ctx ends. The library itself uses a
// context only to dial.
func (s *Sender) options(ctx context.Context) []gomail.Option {
	dial := func(dialCtx context.Context, network, _ string) (net.Conn, error) {
		conn, err := new(net.Dialer).DialContext(dialCtx, network, s.cfg.Address)
		if err != nil {
			return nil, err
		}
		context.AfterFunc(ctx, func() { _ = conn.Close() })
		if s.cfg.Security == "tls" {
			return tls.Client(conn, s.cfg.TLS), nil
		}
		return conn, nil
	}
	startTLS := gomail.TLSMandatory
	if s.cfg.Security == "tls" || s.cfg.Security == "none" {
		startTLS = gomail.NoTLS
	}
	all := []gomail.Option{gomail.WithPort(s.port), gomail.WithDialContextFunc(dial), gomail.WithTimeout(timeout),
		gomail.WithTLSPolicy(startTLS), gomail.WithTLSConfig(s.cfg.TLS)}
	if s.cfg.Username == "" {
		return all
	}
	return append(all, gomail.WithUsername(s.cfg.Username), gomail.WithPassword(s.cfg.Password),
		gomail.WithOpportunisticSMTPAuth(gomail.SMTPAuthPlain, gomail.SMTPAuthLogin))
}
