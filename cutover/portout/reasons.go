package portout

import (
	"fmt"
	"slices"
	"strings"
	"time"
)

// Reason is why a request is refused. A carrier that is asked for a number may check only
// whether the request belongs to the customer; being sorry to lose one is no reason.
type Reason string

// The reasons, by what is wrong in the request.
const (
	AccountMissing Reason = "account_missing"
	AccountWrong   Reason = "account_wrong"
	PINMissing     Reason = "pin_missing"
	PINWrong       Reason = "pin_wrong"
	ZIPMissing     Reason = "zip_missing"
	ZIPWrong       Reason = "zip_wrong"
	NumberUnknown  Reason = "number_unknown"
	TooManyNumbers Reason = "too_many_numbers"
	NumberInactive Reason = "number_inactive"
	CustomerWrong  Reason = "customer_wrong"
	NotAuthorized  Reason = "not_authorized"
)

// means is every reason, in the order in which people read them.
var means = []struct {
	reason Reason
	text   string
}{
	{AccountMissing, "the account number is missing"},
	{AccountWrong, "the account number is wrong"},
	{PINMissing, "the PIN is missing"},
	{PINWrong, "the PIN is wrong"},
	{ZIPMissing, "the postal code is missing"},
	{ZIPWrong, "the postal code is wrong"},
	{NumberUnknown, "a number is not on this account"},
	{TooManyNumbers, "the request has too many numbers"},
	{NumberInactive, "a number is not in service"},
	{CustomerWrong, "the customer's name or address does not match"},
	{NotAuthorized, "the customer did not authorize the port"},
}

// Text is what is wrong, for people; "" for no reason of this package.
func (r Reason) Text() string {
	for _, m := range means {
		if m.reason == r {
			return m.text
		}
	}
	return ""
}

// Reasons are all there are.
func Reasons() []Reason {
	all := make([]Reason, len(means))
	for i, m := range means {
		all[i] = m.reason
	}
	return all
}

// Carrier is what a carrier does with requests for numbers that it serves for us.
type Carrier struct {
	Name string
	// Silence is how long after the request an answer counts; without one the numbers go.
	// Zero: the carrier has published none.
	Silence time.Duration
	// Codes are the reasons that it accepts, each with its own code or words. Nil: it takes a
	// sentence, so every reason will do.
	Codes map[Reason]string
}

// carriers as their public documentation has them.
var carriers = []Carrier{
	// developers.telnyx.com/docs/numbers/porting/port-out-quickstart: 24 to 48 hours. The
	// rejection is a sentence.
	{Name: "telnyx", Silence: 24 * time.Hour},
	// dev.bandwidth.com/docs/numbers/webhooks/portoutValidationWebhook: asked 8 times in 40
	// minutes, then taken for approved. The codes are those of the answer to that webhook.
	{Name: "bandwidth", Silence: 40 * time.Minute, Codes: map[Reason]string{
		AccountMissing: "7510", AccountWrong: "7511", PINMissing: "7512", PINWrong: "7513", ZIPMissing: "7514", ZIPWrong: "7515",
		NumberUnknown: "7516", TooManyNumbers: "7517", NumberInactive: "7518", CustomerWrong: "7519",
	}},
	// support.plivo.com, article 9410581859737: 24 hours, by ticket.
	{Name: "plivo", Silence: 24 * time.Hour},
}

// CarrierOf finds a carrier by its name. One that is not known takes every reason, and
// nothing is known of its patience.
func CarrierOf(name string) Carrier {
	for _, c := range carriers {
		if strings.EqualFold(c.Name, name) {
			return c
		}
	}
	return Carrier{Name: name}
}

// Accepts are the reasons with which the carrier takes a refusal.
func (c *Carrier) Accepts() []Reason {
	all := Reasons()
	if c.Codes == nil {
		return all
	}
	return slices.DeleteFunc(all, func(r Reason) bool { return c.Codes[r] == "" })
}

// Help is every reason, what it means and who does not take it: a line each, indented as text
// that keeps its lines.
func Help() string {
	var s strings.Builder
	for _, m := range means {
		fmt.Fprintf(&s, "    %-17s %s", m.reason, m.text)
		for i := range carriers {
			if c := &carriers[i]; !slices.Contains(c.Accepts(), m.reason) {
				fmt.Fprintf(&s, " (not accepted by %s)", c.Name)
			}
		}
		s.WriteString("\n")
	}
	return strings.TrimSuffix(s.String(), "\n")
}
