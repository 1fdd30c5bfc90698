package carriersync

import (
	"bytes"
	"context"
	"io"
	"net/http"
	"sync"
	"time"

	"github.com/speakops/sipedge/cutover/internal/carrier"
	"github.com/speakops/sipedge/cutover/internal/docstore"
	"github.com/speakops/sipedge/cutover/ledger"
)

const (
	noticeKind     = "rings"
	maxWebhookBody = 256 << 10
	maxNotified    = 64 // queued on this edge; the poller finds the others in Redis
	fetchers       = 4
	fetchAttempts  = 5 // a poll that is in flight may predate the webhook
)

// notice records a carrier's last webhook about port-outs or an unknown order. Only its revision matters.
type notice struct {
	At time.Time `json:"at"`
}

// Webhooks serves POST /v1/carriers/{name}/webhook. A webhook about an order is only a trigger to
// fetch that order; its content is not trusted.
func (s *Service) Webhooks() http.Handler {
	mux := http.NewServeMux()
	mux.HandleFunc("POST /v1/carriers/{name}/webhook", func(w http.ResponseWriter, r *http.Request) {
		name := r.PathValue("name")
		account := s.cfg.Accounts.all()[name]
		if account == nil {
			http.Error(w, "not found", http.StatusNotFound)
			return
		}
		body, err := io.ReadAll(http.MaxBytesReader(w, r.Body, maxWebhookBody))
		if err != nil {
			http.Error(w, "the body is too long or incomplete", http.StatusRequestEntityTooLarge)
			return
		}
		err = account.Seal.Check(&carrier.Call{Header: r.Header.Get, Query: r.URL.RawQuery, Body: body}, s.now())
		challenge := account.Seal.Challenge()
		if err == nil || challenge == "" || r.Header.Get("Authorization") != "" { // otherwise the first step of Basic authentication
			s.log.Failure("webhook rejected", err, "carrier", name)
		}
		if err != nil {
			if challenge != "" {
				w.Header().Set("WWW-Authenticate", challenge)
			}
			http.Error(w, "invalid or expired signature", http.StatusUnauthorized)
			return
		}
		if q := account.PortOutQuestion(body, account.Seal.Key); q != nil {
			answered := s.cfg.PortOuts.AnswerQuestion(r.Context(), name, account.Seal.Kind, q, func(reply []byte) error {
				w.Header().Set("Content-Type", "application/xml")
				_, err := w.Write(reply)
				return err
			})
			if !answered {
				// The carrier takes any response but a refusal, even an error, as a release. Without a
				// response it asks again.
				panic(http.ErrAbortHandler)
			}
		} else if s.Notify(r.Context(), name, account, body) != nil {
			http.Error(w, "try again", http.StatusServiceUnavailable)
		} else if account.Seal.Kind != "bandwidth" { // Bandwidth records any status but 200 as a failure
			w.WriteHeader(http.StatusNoContent)
		}
	})
	return mux
}

// Notify handles the body of an authenticated webhook. It marks the port-outs, or every open order
// whose ID appears in the body, as due.
func (s *Service) Notify(ctx context.Context, name string, account *Account, body []byte) error {
	if account.NamesPortOut(body) {
		err := s.putNotice(ctx, name)
		if id, pin := account.AttemptedPIN(body); err == nil && pin != "" {
			err = s.cfg.PortOuts.ComparePIN(ctx, name, id, pin)
		}
		return err
	}
	if done := account.PortOutDone(body); done != nil {
		return s.cfg.PortOuts.Completed(ctx, name, account.Seal.Kind, done)
	}
	_, links, err := s.openLinks(ctx)
	known := false
	for _, link := range links {
		if link.Value.Carrier != name || !bytes.Contains(body, []byte(link.Value.ID)) {
			continue
		}
		known = true
		// The last poll may be dated by a clock that is ahead, but the webhook came after it.
		err := s.editLink(ctx, link.ID, func(l *Link) { l.Notified = later(s.now(), later(l.Polling, l.Polled).Add(time.Microsecond)) })
		if err != nil {
			return err
		}
		select {
		case s.notified <- link.ID:
		default:
		}
	}
	if err == nil && !known && account.autoImport {
		return s.putNotice(ctx, name)
	}
	return err
}

func (s *Service) putNotice(ctx context.Context, name string) error {
	_, err := s.notices.Put(ctx, docstore.Doc[notice]{ID: name, Revision: ledger.Any, Value: notice{s.now()}}, ledger.Note{})
	return err
}

// FetchNotified fetches the orders for which this edge receives webhooks, until ctx is done. That
// keeps a flip from waiting behind the poller, which handles whatever fails here.
func (s *Service) FetchNotified(ctx context.Context) {
	var wg sync.WaitGroup
	defer wg.Wait()
	for range fetchers {
		wg.Go(func() {
			for b := (backoffs{}); ; {
				select {
				case <-ctx.Done():
					return
				case id := <-s.notified:
					s.log.Failure("cannot fetch order after webhook", s.fetchAfterWebhook(ctx, id, b), "order", id)
				}
			}
		})
	}
}

func (s *Service) fetchAfterWebhook(ctx context.Context, id string, b backoffs) error {
	for range fetchAttempts {
		if err := s.pollOrder(ctx, id, b); err != nil {
			return err
		}
		link, err := s.links.Get(ctx, id)
		if err != nil || !link.Value.Notified.After(link.Value.Polled) || !docstore.Sleep(ctx, minPollGap) {
			return err
		}
	}
	return nil
}
