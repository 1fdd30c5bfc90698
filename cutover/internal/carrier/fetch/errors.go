package fetch

import (
	"bytes"
	"encoding/json"
	"encoding/xml"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/url"
	"time"

	"github.com/speakops/sipedge/cutover/internal/carrier"
)

// LaterError is a carrier that cannot answer now.
type LaterError struct {
	Carrier string
	After   time.Duration // it asks for this pause; 0: it does not say
	Err     error
}

func (e *LaterError) Error() string {
	return e.Carrier + " is temporarily unavailable: " + e.Err.Error()
}

// Unwrap is why.
func (e *LaterError) Unwrap() error { return e.Err }

// silent is why no answer came, or no whole one.
func (c *Client) silent(err error) error {
	var out *url.Error // its text has the whole address
	if errors.As(err, &out) {
		err = out.Err
	}
	var waited net.Error
	if errors.As(err, &waited) && waited.Timeout() {
		err = fmt.Errorf("no response within %s", answerWithin)
	} else if errors.Is(err, io.ErrUnexpectedEOF) {
		err = errors.New("the response was cut off")
	}
	return &LaterError{Carrier: c.account.Carrier, Err: err}
}

// RefusedError is an answer that asking again does not change.
type RefusedError struct {
	Carrier, ID string
	Status      int
	Why         string // the carrier's words
}

func (e *RefusedError) Error() string {
	what := "the request for port order " + e.ID
	switch e.ID {
	case "":
		what = "the request for port-outs"
	case orderList, webhookSettings:
		what = "the request for " + e.ID
	}
	if e.isOrder() && (e.Status == http.StatusNotFound || e.Status == http.StatusGone) {
		return fmt.Sprintf("%s has no port order %s; check the ID, and that the order belongs to the configured account", e.Carrier, e.ID)
	}
	return fmt.Sprintf("%s returned %s in response to %s", e.Carrier, refusal(e.Status, e.Why), what) + cure(e.Status, e.Why)
}

// Values of RefusedError.ID for requests that are not about one order.
const (
	orderList       = "the order list"
	webhookSettings = "the webhook settings"
)

// isOrder reports whether the request was about one order.
func (e *RefusedError) isOrder() bool {
	return e.ID != "" && e.ID != orderList && e.ID != webhookSettings
}

// DeclinedError is a change that a carrier will not make, however often it is asked.
type DeclinedError struct {
	Carrier string
	Status  int    // 0: it was not asked
	Why     string // the carrier's words
}

func (e *DeclinedError) Error() string {
	if e.Status == 0 {
		return e.Carrier + " declined the request: " + e.Why
	}
	return e.Carrier + " declined the request with " + refusal(e.Status, e.Why) + cure(e.Status, e.Why)
}

// refusal is a status with the carrier's words.
func refusal(status int, why string) string {
	text := fmt.Sprint(status, " ", http.StatusText(status))
	if why != "" {
		text += " (" + why + ")"
	}
	return text
}

// cure is what to do about a status. Whoever explains a refusal has understood the question.
func cure(status int, why string) string {
	switch {
	case status == http.StatusUnauthorized, status == http.StatusForbidden:
		return "; check the credentials in carriers.accounts and their permissions at the carrier"
	case status >= 300 && status < 400, why == "":
		return "; check that the URL in carriers.accounts points to the carrier's API"
	}
	return ""
}

// UnreadError is an answer that is not as the API of the carrier has it.
type UnreadError struct {
	Carrier string
	What    string // is wrong, and what to do
}

func (e *UnreadError) Error() string { return e.Carrier + " " + e.What }

// unread says what is wrong with an answer when err is that of a decoder.
func (c *Client) unread(body []byte, err error) error {
	var object *json.SyntaxError
	var typed *json.UnmarshalTypeError
	var tree *xml.SyntaxError
	var element xml.UnmarshalError
	wrong := func(what string) error { return &UnreadError{c.account.Carrier, what} }
	switch {
	case !errors.As(err, &object) && !errors.As(err, &typed) && !errors.As(err, &tree) && !errors.As(err, &element) && !errors.Is(err, io.EOF):
		return err
	case len(bytes.TrimSpace(body)) == 0:
		return wrong("returned an empty response; try again, and check that the URL in carriers.accounts points to the carrier's API")
	case carrier.IsPage(body):
		return wrong("returned a web page; check that the URL in carriers.accounts points to the carrier's API")
	case object != nil && object.Offset >= int64(len(body)), tree != nil && tree.Msg == "unexpected EOF":
		return wrong(fmt.Sprintf("returned a response that was cut off after %d bytes; try again", len(body)))
	}
	what := err.Error()
	if typed != nil { // its own text shows how this program is written
		what = fmt.Sprintf("unexpected %s at %q", typed.Value, typed.Field)
	}
	return wrong("returned an unexpected response (" + what + "); check the carrier's type and URL in carriers.accounts")
}
