package carriersim

import (
	"crypto/ed25519"
	"crypto/hmac"
	"crypto/sha1" // Twilio signs with it
	"crypto/sha256"
	"encoding/base64"
	"encoding/hex"
	"fmt"
	"net/http"
	"strconv"
	"strings"
	"time"
)

// Hook is how a simulated carrier signs its webhooks.
type Hook struct {
	Kind    string
	Private ed25519.PrivateKey // Telnyx
	Key     string             // the others
	User    string             // of basic authentication
	PortOut bool               // about numbers that leave (Telnyx)
	PIN     string             // that the gaining carrier submitted for a port-out
}

const eventID = "eef3340b-8903-4466-b445-89b697315a3a"

// Request is a webhook about an order, signed at an instant in the carrier's way.
// The bodies are cut down to what names the order. Sources:
//
//   - Telnyx signs "timestamp|body" with Ed25519, and may send events twice and out of order:
//     https://developers.telnyx.com/docs/development/api-fundamentals/webhooks
//   - Telnyx's porting_order.status_changed: https://developers.telnyx.com/docs/numbers/porting/port-in-notifications
//   - Telnyx's portout.status_changed: https://developers.telnyx.com/docs/numbers/porting/port-out-notifications
//   - Bandwidth's notification of an order: https://dev.bandwidth.com/docs/numbers/webhooks/orderWebhook
//   - Bandwidth signs the body with an HMAC: https://dev.bandwidth.com/docs/account/subscriptions-2
//   - Sinch sends ORDER_UPDATED to the configured URL, without a signature: https://developers.sinch.com/docs/numbers/api-reference/porting
//   - Twilio's PortInPhoneNumberCompleted: https://www.twilio.com/docs/phone-numbers/port-in/porting-webhooks
//   - Twilio signs the URL with HMAC-SHA1 under the auth token: https://www.twilio.com/docs/usage/webhooks/webhooks-security
//   - Twilio adds the hash of a JSON body as bodySHA256: client/request_validator.go of twilio-go v1.31.0
//
// Assumed, and not confirmed by a source:
//
//   - The name of Bandwidth's header, SHA-256 and base64 in it, and basic authentication in its place.
//   - The names of the fields in Twilio's body. An edge only looks for the order's number.
//   - Sinch turns user:password@ in the URL into basic authentication.
//   - A carrier of kind other sends Sinch's body with basic or bearer authentication.
func (h *Hook) Request(url, order string, at time.Time) (*http.Request, error) {
	body := fmt.Sprintf(`{"type":"ORDER_UPDATED","orderId":"%s"}`, order)
	switch {
	case h.Kind == "telnyx" && h.PortOut:
		body = fmt.Sprintf(`{"data":{"event_type":"portout.status_changed","id":"%s","payload":{"id":"%s","status":"pending","attempted_pin":%q},"record_type":"event"}}`, eventID, order, h.PIN)
	case h.Kind == "telnyx":
		body = fmt.Sprintf(`{"data":{"event_type":"porting_order.status_changed","id":"%s","payload":{"id":"%s","status":{"value":"submitted"}},"record_type":"event"}}`, eventID, order)
	case h.Kind == "bandwidth":
		body = fmt.Sprintf("<Notification><Status>FOC</Status><OrderType>portins</OrderType><OrderId>%s</OrderId></Notification>", order)
	case h.Kind == "twilio":
		body = fmt.Sprintf(`{"port_in_request_sid":"%s","status":"PortInPhoneNumberCompleted"}`, order)
		sum := sha256.Sum256([]byte(body))
		url += "?bodySHA256=" + hex.EncodeToString(sum[:])
	}
	r, err := http.NewRequest(http.MethodPost, url, strings.NewReader(body))
	if err != nil {
		return nil, err
	}
	switch {
	case h.Kind == "telnyx":
		stamp := strconv.FormatInt(at.Unix(), 10)
		r.Header.Set("telnyx-timestamp", stamp)
		r.Header.Set("telnyx-signature-ed25519", base64.StdEncoding.EncodeToString(ed25519.Sign(h.Private, []byte(stamp+"|"+body))))
	case h.Kind == "twilio":
		mac := hmac.New(sha1.New, []byte(h.Key))
		mac.Write([]byte(url))
		r.Header.Set("X-Twilio-Signature", base64.StdEncoding.EncodeToString(mac.Sum(nil)))
	case h.Kind == "bandwidth" && h.User == "":
		mac := hmac.New(sha256.New, []byte(h.Key))
		mac.Write([]byte(body))
		r.Header.Set("X-Bandwidth-Signature-SHA-256", base64.StdEncoding.EncodeToString(mac.Sum(nil)))
	case h.User != "":
		r.SetBasicAuth(h.User, h.Key)
	case h.Kind == "sinch":
		r.URL.RawQuery = "key=" + h.Key
	default:
		r.Header.Set("Authorization", "Bearer "+h.Key)
	}
	return r, nil
}
