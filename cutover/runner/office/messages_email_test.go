package office

import (
	"errors"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/speakops/sipedge/cutover/internal/docstore"
	"github.com/speakops/sipedge/cutover/internal/email/emailtest"
	"github.com/speakops/sipedge/cutover/ledger"
	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/sipedge/admin"
)

// deliver makes one pass of each channel. Errors are recorded in the messages.
func (h *fixture) deliver() {
	for _, w := range h.orders.Messenger().Workers() {
		_ = w.Run(h.t.Context(), &docstore.Pass{})
	}
}

// withBothChannels returns a fixture whose order o-1 has no contact yet.
func withBothChannels(t *testing.T) (*fixture, *emailtest.Server, *mailer) {
	server, hook := emailtest.Start(t, "starttls"), &mailer{}
	to := httptest.NewServer(hook)
	t.Cleanup(to.Close)
	h := newFixture(t)
	h.startsAnew()
	h.must(h.SetMessages(Messages{URL: to.URL, Secret: []byte("between us"), SMTP: (*SMTP)(&server.Config), StatusURL: "https://port.example.com/"}))
	t.Cleanup(func() { _ = h.SetMessages(Messages{}) })
	return h, server, hook
}

func (h *fixture) setContact(address string) admin.Order {
	return h.adds(order.Details{Contact: &order.Contact{Address: address}})
}

func (h *fixture) wantMessages(want string) admin.Order {
	h.t.Helper()
	o, err := h.Order(h.t.Context(), "o-1")
	h.must(err)
	var all []string
	for _, m := range o.Messages {
		all = append(all, strings.TrimSpace(strings.Join([]string{m.Channel, m.Message, m.State, m.By}, " ")))
	}
	if got := strings.Join(all, ", "); got != want {
		h.t.Fatalf("messages:\n%s, want\n%s", got, want)
	}
	return o
}

func (h *fixture) wantProblem(because string, err error) {
	h.t.Helper()
	if p, ok := errors.AsType[*admin.Problem](err); !ok || p.Because != because {
		h.t.Errorf("got %v, want %s", err, because)
	}
}

func TestChannelsRetryIndependently(t *testing.T) {
	h, server, hook := withBothChannels(t)
	server.Reply("RCPT", 450)
	h.setContact("ann@example.com")
	h.deliver()
	h.wantMessages("email sign waiting, webhook sign taken")
	server.Reply("RCPT", 0)
	h.skew.Add(int64(time.Hour))
	h.deliver()
	h.wantMessages("email sign taken, webhook sign taken")

	hook.isAway(true)
	_, err := h.ResendMessage(t.Context(), anna, "o-1", admin.MessageResend{Message: "sign"})
	h.must(err)
	h.deliver()
	hook.isAway(false)
	h.skew.Add(int64(time.Hour))
	h.deliver()
	h.wantMessages("email sign taken, webhook sign taken, email sign taken anna, webhook sign taken anna")

	link, err := h.StatusLink(t.Context(), "o-1")
	h.must(err)
	emails := server.Received()
	if len(emails) != 2 || hook.heard() != "sign, sign" || hook.tried() != 3 {
		t.Fatalf("%d emails; webhooks: %s after %d attempts", len(emails), hook.heard(), hook.tried())
	}
	if !strings.HasPrefix(link.URL, "https://port.example.com/port/") || hook.got[0].Link != link.URL || !strings.Contains(emails[0].Text, link.URL) {
		t.Errorf("the link is %q; the webhook has %q; the email is %s", link.URL, hook.got[0].Link, emails[0].Text)
	}
	if emails[0].Header.Get("Message-ID") == emails[1].Header.Get("Message-ID") {
		t.Error("a mailbox would discard the resent email as a duplicate")
	}
}

func TestARejectedEmailWaitsForAnOperator(t *testing.T) {
	h, server, _ := withBothChannels(t)
	server.Reply("RCPT", 550)
	h.setContact("an@example.com")
	h.deliver()
	server.Reply("RCPT", 0)
	h.skew.Add(int64(time.Hour))
	h.deliver()
	if o := h.wantMessages("email sign failed, webhook sign taken"); len(o.Notices) != 1 || o.Notices[0].Name != "message_failed" || !strings.Contains(o.Notices[0].Text, "550") {
		t.Errorf("notices: %+v", o.Notices)
	}

	h.setContact("ann@example.com")
	preview, err := h.PreviewMessage(t.Context(), "o-1", "")
	h.must(err)
	_, err = h.ResendMessage(t.Context(), anna, "o-1", admin.MessageResend{Message: preview.Message, Channel: "email"})
	h.must(err)
	h.deliver()
	o := h.wantMessages("email sign failed, webhook sign taken, email sign taken anna")
	if got := server.Received()[0]; len(o.Notices) > 0 || got.Recipients[0] != "ann@example.com" || strings.ReplaceAll(got.Text, "\r\n", "\n") != preview.Text {
		t.Errorf("notices %+v; received %+v; the preview was %s", o.Notices, got, preview.Text)
	}
}

func TestOnlyTheCurrentMessageIsResentToAReachableContact(t *testing.T) {
	h, _, _ := withBothChannels(t)
	resend := func(message, channel string) error {
		_, err := h.ResendMessage(t.Context(), anna, "o-1", admin.MessageResend{Message: message, Channel: channel})
		return err
	}
	h.wantProblem("messages_off", resend("sign", ""))
	h.setContact("+12025550199")
	h.wantProblem("messages_off", resend("sign", "email"))
	h.wantProblem("no_message", resend("done", ""))
	_, err := h.PreviewMessage(t.Context(), "o-1", "date")
	h.wantProblem("no_message", err)
	_, err = h.PreviewMessage(t.Context(), "o-2", "")
	h.wantProblem("order_unknown", err)
	if p, err := h.PreviewMessage(t.Context(), "o-1", "done"); err != nil || p.Current || !strings.Contains(p.Subject, "complete") {
		t.Errorf("%+v, %v", p, err)
	}
	if l, err := h.StatusLink(t.Context(), "o-1"); err != nil || l.State != "none" {
		t.Errorf("after a preview the link is %+v, %v", l, err)
	}
	h.deliver()
	h.wantMessages("webhook sign taken")
}

func TestAStatusLinkOpensOneOrderUntilItEnds(t *testing.T) {
	h, _, hook := withBothChannels(t)
	pages := h.StatusPages()
	opens := func(url string) bool {
		w := httptest.NewRecorder()
		pages.ServeHTTP(w, httptest.NewRequest(http.MethodGet, url, nil))
		if w.Code != http.StatusOK && w.Code != http.StatusNotFound {
			t.Fatalf("%s: %d", url, w.Code)
		}
		return strings.Contains(w.Body.String(), "(202) 555-0009")
	}
	replace := func() string {
		l, err := h.ReplaceStatusLink(t.Context(), anna, "o-1")
		if h.must(err); l.By != "anna" || !opens(l.URL) {
			t.Fatalf("the new link does not work: %+v", l)
		}
		return l.URL
	}
	first, second := replace(), replace()
	withoutSecret := second[:strings.LastIndexByte(second, '.')+1]
	if opens(first) || opens(withoutSecret) || opens(second[:len(second)-1]) {
		t.Error("a replaced or incomplete link works")
	}

	_, err := h.RevokeStatusLink(t.Context(), anna, "o-1")
	h.must(err)
	h.setContact("ann@example.com")
	h.deliver()
	if opens(second) || opens(withoutSecret) || hook.got[0].Link != "" || strings.Contains(hook.got[0].Text, "/port/") {
		t.Errorf("a revoked link works, or is in %+v", hook.got[0])
	}

	third := replace()
	doc, err := h.db.orders.read(t.Context(), "o-1")
	h.must(err)
	doc.Value.Order.CustomerAssignment = "cust-2"
	_, err = h.db.orders.write(t.Context(), doc, doc.Value, ledger.Note{})
	if h.must(err); opens(third) {
		t.Error("the link shows another customer's order")
	}

	fourth := replace()
	h.must(h.DeleteOrder(t.Context(), anna, "o-1", "duplicate"))
	if opens(fourth) {
		t.Error("the link of a deleted order works")
	}
}
