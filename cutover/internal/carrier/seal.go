package carrier

import (
	"crypto/ed25519"
	"crypto/hmac"
	"crypto/sha1" // #nosec G505 -- Twilio signs with it
	"crypto/sha256"
	"crypto/subtle"
	"encoding/base64"
	"encoding/hex"
	"errors"
	"maps"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"
)

// Seal is how a carrier's webhooks prove that they are its own.
type Seal struct {
	Kind string
	Key  string // Telnyx: its public key; Bandwidth: the HMAC secret; Twilio: the auth token; others: the password or bearer token
	User string // of basic authentication; "": a bearer token
	URL  string // as the carrier calls it; Twilio signs it
}

// Call is a webhook as it came.
type Call struct {
	Header func(name string) string
	Query  string
	Body   []byte
}

// tolerance is how old a signed webhook may be, and how far ahead its clock.
const tolerance = 5 * time.Minute

var errForged = errors.New("the webhook signature does not match the configured key; check the webhook settings in carriers.accounts against the carrier's portal")

// StaleError is a webhook that the carrier has signed, but not now.
type StaleError struct{ Age time.Duration } // below zero: it comes from the future

func (e *StaleError) Error() string {
	when := e.Age.Abs().Round(time.Minute).String() + " ago"
	if e.Age < 0 {
		when = "in " + e.Age.Abs().Round(time.Minute).String()
	}
	return "the webhook is dated " + when + ". Either it is a replay or the fleet's clock is wrong. Check the time with cutoverctl store status"
}

// Check refuses a webhook that is not the carrier's, or is stale.
func (s *Seal) Check(c *Call, now time.Time) error {
	if s.Key == "" {
		return errors.New("received a webhook, but no key is configured; set webhook.key for this carrier in carriers.accounts")
	}
	switch s.Kind {
	case "telnyx":
		return s.telnyx(c, now)
	case "twilio":
		return s.twilio(c)
	case "bandwidth":
		mac := hmac.New(sha256.New, []byte(s.Key)) // https://dev.bandwidth.com/docs/account/subscriptions-2
		mac.Write(c.Body)
		if err := equal(c.Header("X-Bandwidth-Signature-SHA-256"), base64.StdEncoding.EncodeToString(mac.Sum(nil))); err == nil || s.User == "" {
			return err
		}
	case "sinch": // its settings have only a URL, so the key may be part of that
		if query, _ := url.ParseQuery(c.Query); equal(query.Get("key"), s.Key) == nil {
			return nil
		}
	}
	want := "Bearer " + s.Key
	if s.User != "" {
		want = "Basic " + base64.StdEncoding.EncodeToString([]byte(s.User+":"+s.Key))
	}
	return equal(c.Header("Authorization"), want)
}

// Challenge returns the WWW-Authenticate header for a rejected webhook, or "" if the carrier does
// not use Basic authentication. Bandwidth sends credentials only after this challenge.
func (s *Seal) Challenge() string {
	if s.User == "" || s.Key == "" {
		return ""
	}
	return `Basic realm="sipedge"`
}

func equal(got, want string) error {
	if subtle.ConstantTimeCompare([]byte(got), []byte(want)) != 1 {
		return errForged
	}
	return nil
}

// telnyx: https://developers.telnyx.com/docs/development/api-fundamentals/webhooks
func (s *Seal) telnyx(c *Call, now time.Time) error {
	stamp := c.Header("telnyx-timestamp")
	seconds, err1 := strconv.ParseInt(stamp, 10, 64)
	key, err2 := base64.StdEncoding.DecodeString(s.Key)
	signature, err3 := base64.StdEncoding.DecodeString(c.Header("telnyx-signature-ed25519"))
	if err1 != nil || err2 != nil || err3 != nil || len(key) != ed25519.PublicKeySize || !ed25519.Verify(key, append([]byte(stamp+"|"), c.Body...), signature) {
		return errForged
	}
	if age := now.Sub(time.Unix(seconds, 0)); age > tolerance || age < -tolerance {
		return &StaleError{age}
	}
	return nil
}

// twilio verifies the signature of the URL, which covers a JSON body by its hash in the query and a
// form by its fields: https://www.twilio.com/docs/usage/webhooks/webhooks-security
// Twilio does not document which of the two it uses for porting. A signed URL without a hash is
// accepted too, because a webhook only triggers a fetch.
func (s *Seal) twilio(c *Call) error {
	query, err := url.ParseQuery(c.Query)
	if err != nil {
		return errForged
	}
	signed := s.URL
	if c.Query != "" {
		signed += "?" + c.Query
	}
	if query.Has("bodySHA256") {
		sum := sha256.Sum256(c.Body)
		if err := equal(strings.ToLower(query.Get("bodySHA256")), hex.EncodeToString(sum[:])); err != nil {
			return err
		}
	} else if strings.HasPrefix(c.Header("Content-Type"), "application/x-www-form-urlencoded") {
		form, _ := url.ParseQuery(string(c.Body))
		var fields strings.Builder
		for _, name := range slices.Sorted(maps.Keys(form)) {
			fields.WriteString(name + form.Get(name))
		}
		signed += fields.String()
	}
	mac := hmac.New(sha1.New, []byte(s.Key))
	mac.Write([]byte(signed))
	return equal(c.Header("X-Twilio-Signature"), base64.StdEncoding.EncodeToString(mac.Sum(nil)))
}
