package email_test

import (
	"context"
	"errors"
	"mime"
	"net"
	"slices"
	"strings"
	"testing"

	"github.com/speakops/sipedge/cutover/internal/email"
	"github.com/speakops/sipedge/cutover/internal/email/emailtest"
)

var hello = email.Message{ID: "o-1/1", To: "zoe@example.com", Name: `Zoë "Z" Lee, DDS`, Subject: "Café numbers", Text: "Hello Zoë,\n.\nhttps://port.example.com/" + strings.Repeat("x", 90) + "\n"}

func send(ctx context.Context, t *testing.T, cfg email.Config, m email.Message) error {
	t.Helper()
	s, err := email.New(cfg)
	if err != nil {
		t.Fatal(err)
	}
	return s.Send(ctx, m)
}

func rejected(err error) bool {
	_, ok := errors.AsType[*email.RejectedError](err)
	return ok
}

func TestSend(t *testing.T) {
	for _, security := range []string{"starttls", "tls", "none"} {
		t.Run(security, func(t *testing.T) {
			server := emailtest.Start(t, security)
			cfg := server.Config
			cfg.ReplyTo = "help@example.com"
			for range 2 {
				if err := send(t.Context(), t, cfg, hello); err != nil {
					t.Fatal(err)
				}
			}
			all := server.Received()
			got := all[0]
			subject, _ := new(mime.WordDecoder).DecodeHeader(got.Header.Get("Subject"))
			to, err := got.Header.AddressList("To")
			if err != nil || to[0].Name != hello.Name || subject != hello.Subject || strings.ReplaceAll(got.Text, "\r\n", "\n") != hello.Text ||
				got.Encrypted != (security != "none") || !strings.Contains(got.Header.Get("Reply-To"), cfg.ReplyTo) || got.Header.Get("Date") == "" {
				t.Errorf("received %+v, %v", got, err)
			}
			if id := got.Header.Get("Message-ID"); !strings.HasSuffix(id, "@example.com>") || id != all[1].Header.Get("Message-ID") {
				t.Errorf("two attempts have the IDs %s and %s", id, all[1].Header.Get("Message-ID"))
			}
		})
	}
}

func TestOnlyRejectionsOfTheMessageArePermanent(t *testing.T) {
	for _, c := range []struct {
		command   string
		code      int
		permanent bool
	}{{"RCPT", 550, true}, {"DATA", 554, true}, {"RCPT", 450, false}, {"DATA", 451, false}, {"MAIL", 553, false}, {"RCPT", 530, false}} {
		server := emailtest.Start(t, "starttls")
		server.Reply(c.command, c.code)
		if err := send(t.Context(), t, server.Config, hello); err == nil || rejected(err) != c.permanent || !strings.Contains(err.Error(), "not accepted") || strings.Contains(err.Error(), hello.To) {
			t.Errorf("%+v: %v", c, err)
		}
	}
}

func TestConfigurationErrorsAreTemporary(t *testing.T) {
	for name, c := range map[string]struct {
		server string
		change func(*email.Config)
		want   string
	}{
		"wrong password":          {"starttls", func(c *email.Config) { c.Password = "wrong-horse" }, "535"},
		"no STARTTLS":             {"none", func(c *email.Config) { c.Security = "" }, "STARTTLS"},
		"unknown CA":              {"starttls", func(c *email.Config) { c.TLS = nil }, "certificate"},
		"unknown CA, TLS at once": {"tls", func(c *email.Config) { c.TLS = nil }, "certificate"},
	} {
		server := emailtest.Start(t, c.server)
		cfg := server.Config
		c.change(&cfg)
		err := send(t.Context(), t, cfg, hello)
		if err == nil || rejected(err) || !strings.Contains(err.Error(), c.want) || strings.Contains(err.Error(), "horse") || len(server.Received()) > 0 {
			t.Errorf("%s: %v", name, err)
		}
	}
}

func TestValuesCannotAddHeadersOrRecipients(t *testing.T) {
	server := emailtest.Start(t, "starttls")
	const extra = "\r\nBcc: other@example.com"
	if err := send(t.Context(), t, server.Config, email.Message{ID: extra, To: hello.To, Name: "Ann" + extra, Subject: "Hi" + extra, Text: extra}); err != nil {
		t.Fatal(err)
	}
	if got := server.Received()[0]; got.Header.Get("Bcc") != "" || !slices.Equal(got.Recipients, []string{hello.To}) || got.Header.Get("Subject") != "Hi Bcc: other@example.com" {
		t.Errorf("received %+v", got)
	}
	for _, to := range []string{hello.To + extra, hello.To + ", other@example.com", "Ann <ann@example.com>", "+12025550100"} {
		if err := send(t.Context(), t, server.Config, email.Message{To: to, Subject: "Hi", Text: "Hi"}); !rejected(err) {
			t.Errorf("to %q: %v", to, err)
		}
	}
}

func TestSendStopsWithItsContext(t *testing.T) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer l.Close()
	ctx, cancel := context.WithCancel(t.Context())
	go func() { // a server that never sends its greeting
		if conn, err := l.Accept(); err == nil {
			cancel()
			conn.Read(make([]byte, 1))
			conn.Close()
		}
	}()
	if err := send(ctx, t, email.Config{Address: l.Addr().String(), From: "porting@example.com"}, hello); err == nil || rejected(err) {
		t.Errorf("got %v", err)
	}
}
