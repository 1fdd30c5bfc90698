package carrier

import (
	"cmp"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"encoding/xml"
	"maps"
	"slices"
	"strings"

	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/cutover/portout"
)

// Question is a call in which a carrier asks whether numbers may leave. The reply is the answer.
// Without a reply the carrier calls again for a while, and then lets the numbers go; so does any
// reply that it does not understand
// (https://dev.bandwidth.com/docs/numbers/webhooks/portoutValidationWebhook).
type Question struct {
	PortOut          // its ID is the same each time that the carrier repeats the question
	pon       string // the other carrier's name of its order
	tenDigits bool   // the request had no country codes, so the reply has none

	// OnFile is the customer's record. A refusal lists its values as the acceptable ones.
	OnFile portout.Account
}

// PortOutQuestion reads a webhook that is such a call, nil when it is another one. The key of
// the webhooks makes the ID, for a question holds the customer's PIN.
func (r *Reader) PortOutQuestion(body []byte, key string) *Question {
	if r.Kind != "bandwidth" {
		return nil
	}
	var ask struct {
		XMLName xml.Name `xml:"PortOutValidationRequest"`
		PON     string   `xml:"PON"`
		PIN     string   `xml:"Pin"`
		Account string   `xml:"AccountNumber"`
		ZIP     string   `xml:"ZipCode"`
		Name    string   `xml:"SubscriberName"`
		Numbers []string `xml:"TelephoneNumbers>TelephoneNumber"`
	}
	if xml.Unmarshal(body, &ask) != nil {
		return nil
	}
	mac := hmac.New(sha256.New, []byte(key))
	mac.Write(body)
	q := &Question{PortOut: PortOut{ID: hex.EncodeToString(mac.Sum(nil)[:8]), At: portout.Wanted, Calls: true}, pon: clean(ask.PON)}
	q.Key = strings.Map(func(c rune) rune {
		if c <= ' ' || c > '~' {
			return -1
		}
		return c
	}, q.pon)
	q.Key = q.Key[:min(len(q.Key), maxID)]
	q.Numbers, q.tenDigits = americans(ask.Numbers), !strings.Contains(strings.Join(ask.Numbers, ""), "+")
	q.Subscriber = portout.Subscriber{Name: clean(ask.Name), ZIP: clean(ask.ZIP), AccountNumber: clean(ask.Account), PON: q.pon}
	q.PIN = strings.TrimSpace(ask.PIN)
	return q
}

// americans are the numbers of a list, without what is none.
func americans(texts []string) (all order.Numbers) {
	for _, text := range texts {
		if n, err := american(text); err == nil {
			all = append(all, n)
		}
	}
	return order.Sorted(all)
}

// invalidRequest is Bandwidth's code for a refusal that none of its other codes says.
const invalidRequest = "7598"

// Reply is what the carrier is told. ours are the numbers of the question that are served here: a
// refusal that says nothing of what would be right may be taken for consent.
func (q *Question) Reply(a *portout.Answer, ours order.Numbers) []byte {
	type fault struct {
		Code        string
		Description string
	}
	var reply struct {
		XMLName  xml.Name `xml:"PortOutValidationResponse"`
		Portable bool
		PON      string   `xml:",omitempty"`
		Errors   []fault  `xml:"Errors>Error,omitempty"`
		Account  string   `xml:"AcceptableValues>AccountNumber,omitempty"`
		ZIP      string   `xml:"AcceptableValues>ZipCode,omitempty"`
		Name     string   `xml:"AcceptableValues>SubscriberName,omitempty"`
		Numbers  []string `xml:"AcceptableValues>TelephoneNumbers>TelephoneNumber,omitempty"`
	}
	reply.Portable, reply.PON = a.Release, q.pon
	if !a.Release {
		bandwidth := portout.CarrierOf("bandwidth")
		code := bandwidth.Codes[a.Reason]
		if code == "" {
			code = invalidRequest
		}
		reply.Errors = []fault{{code, clean(strings.Trim(a.Reason.Text()+": "+a.Text, ": "))}}
		reply.Account, reply.ZIP, reply.Name = q.OnFile.AccountNumber, q.OnFile.ZIP, q.OnFile.Name
		for _, n := range ours {
			reply.Numbers = append(reply.Numbers, bandwidthNumber(n, q.tenDigits))
		}
	}
	text, _ := xml.Marshal(reply) // made of texts
	return text
}

// PortOutDone reads a webhook that tells of numbers which are with the other carrier by now, nil
// when it is another one (https://dev.bandwidth.com/docs/numbers/webhooks/orderWebhook). No
// other answer of this API has the numbers. Subscriptions v1 send XML and v2 send JSON. The result
// has no numbers if none could be read.
func (r *Reader) PortOutDone(body []byte) *PortOut {
	if r.Kind != "bandwidth" {
		return nil
	}
	var told struct {
		XMLName xml.Name `xml:"Notification"`
		Type    string   `xml:"OrderType"`
		ID      string   `xml:"OrderId"`
		Status  string   `xml:"Status"`
		Numbers []string `xml:"CompletedTelephoneNumbers>TelephoneNumber"`
	}
	var event any
	if json.Unmarshal(body, &event) == nil {
		first := func(key string) string { return append(findKey(event, func(k string) bool { return k == key }), "")[0] }
		told.Type, told.ID, told.Status = first("ordertype"), first("orderid"), cmp.Or(first("status"), first("orderstatus"))
		told.Numbers = findKey(event, func(k string) bool { return strings.Contains(k, "phonenumber") })
	} else if xml.Unmarshal(body, &told) != nil {
		return nil
	}
	if stateKey(told.Type) != "portouts" || stateKey(told.Status) != "complete" {
		return nil
	}
	done := &PortOut{ID: strings.TrimSpace(told.ID), At: portout.Gone, Numbers: americans(told.Numbers)}
	if !idForm.MatchString(done.ID) {
		return nil
	}
	return done
}

// findKey returns the values, at any depth, whose lowercased key matches. Bandwidth's JSON
// notifications are not in its OpenAPI file, so their nesting is not relied on.
func findKey(v any, match func(key string) bool) (all []string) {
	switch v := v.(type) {
	case []any:
		for _, element := range v {
			all = append(all, findKey(element, match)...)
		}
	case map[string]any:
		for _, key := range slices.Sorted(maps.Keys(v)) {
			if match(strings.ToLower(key)) {
				all = append(all, find(v[key], "")...)
			}
			all = append(all, findKey(v[key], match)...)
		}
	}
	return all
}
