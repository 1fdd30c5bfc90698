// Package webhook answers: how does a body reach a receiver that knows who has sent it?
package webhook

import (
	"bytes"
	"context"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"io"
	"net/http"
	"strconv"
	"time"
)

// Headers of a webhook. The signature is "t=UNIX,v1=HEX", the HMAC-SHA256 of the time, a full
// stop and the body; a receiver refuses an old time and an X-Sipedge-Delivery it has had.
const (
	SignatureHeader = "X-Sipedge-Signature"
	DeliveryHeader  = "X-Sipedge-Delivery"
)

// Receiver takes bodies by POST.
type Receiver struct {
	url    string
	secret []byte
	client *http.Client
}

// New is a receiver that has a time to answer; without a secret nothing is signed.
func New(url string, secret []byte, within time.Duration) *Receiver {
	return &Receiver{url, secret, &http.Client{Timeout: within,
		CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }}}
}

// Close gives its connections up.
func (r *Receiver) Close() { r.client.CloseIdleConnections() }

// Post sends a body under a name that a repetition has too. It is taken when the error is nil.
func (r *Receiver) Post(ctx context.Context, id string, body []byte) error {
	req, err := http.NewRequestWithContext(ctx, http.MethodPost, r.url, bytes.NewReader(body))
	if err != nil {
		return err
	}
	req.Header.Set("Content-Type", "application/json")
	req.Header.Set("User-Agent", "sipedge")
	req.Header.Set(DeliveryHeader, id)
	if len(r.secret) > 0 {
		req.Header.Set(SignatureHeader, Sign(r.secret, time.Now(), body))
	}
	resp, err := r.client.Do(req)
	if err != nil {
		return err
	}
	defer func() { _ = resp.Body.Close() }()
	_, _ = io.Copy(io.Discard, io.LimitReader(resp.Body, 64<<10))
	if resp.StatusCode/100 != 2 {
		return errors.New("the receiver returned " + resp.Status)
	}
	return nil
}

// Sign makes a webhook's signature at an instant.
func Sign(secret []byte, at time.Time, body []byte) string {
	t := strconv.FormatInt(at.Unix(), 10)
	mac := hmac.New(sha256.New, secret)
	mac.Write([]byte(t + "."))
	mac.Write(body)
	return "t=" + t + ",v1=" + hex.EncodeToString(mac.Sum(nil))
}
