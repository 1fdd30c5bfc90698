package carrier

import (
	"strings"

	"github.com/speakops/sipedge/routing"
)

// twilio: https://www.twilio.com/docs/phone-numbers/port-in/port-in-request-api
type twilio struct{}

func (twilio) place() (url, zone string) {
	return "https://numbers.twilio.com/v1", "America/Los_Angeles"
}
func (twilio) path(_ *Reader, id string) string { return "Porting/PortIn/" + id }

// states are those of the request. While it is in progress, and when it is completed, its
// numbers say more. "pending" appears only in Twilio's example.
func (twilio) states() map[string]State {
	return map[string]State{
		"pending": Checking, "in_review": Checking, "waiting_for_signature": Checking, "in_progress": Submitted, "action_required": Exception,
		"completed": Ported, "canceled": Cancelled, "expired": Cancelled,
	}
}

var twilioNumberStates = []string{"in_review", "waiting_for_signature", "in_progress", "submitted", "pending", "rejected", "completed", "canceled", "expired"}

type twilioOrder struct {
	Status       string `json:"port_in_request_status"`
	Cancellation string `json:"order_cancellation_reason"`
	Losing       struct {
		Customer string `json:"customer_name"`
		Billing  string `json:"account_telephone_number"`
	} `json:"losing_carrier_information"`
	Numbers []struct {
		Number      string `json:"phone_number"`
		Type        string `json:"number_type"`
		Status      string `json:"port_in_phone_number_status"`
		Date        string `json:"port_date"`
		Reject      string `json:"rejection_reason"`
		RejectCode  scalar `json:"rejection_reason_code"`
		Portable    *bool  `json:"portable"`
		NotPortable string `json:"not_portability_reason"`
	} `json:"phone_numbers"`
}

func (twilio) read(r *Reader, p *Port, body []byte) (string, error) {
	var o twilioOrder
	if err := p.decode(body, &o, func() bool { return len(o.Numbers) > 0 }); err != nil {
		return "", err
	}
	r.status(p, o.Status)
	p.Customer = clean(o.Losing.Customer)
	p.Billing, _ = international(o.Losing.Billing)
	counts := map[string]int{}
	var rejected, excluded, others numberReasons
	var dates focRange
	for _, n := range o.Numbers {
		number, err := international(n.Number)
		if err != nil {
			return "", err
		}
		status := p.numberStatus(n.Status, twilioNumberStates)
		counts[status]++
		if strings.EqualFold(n.Type, "mobile") {
			p.Type = routing.Mobile
		}
		one := Number{Number: number, Active: status == "completed", Out: status == "canceled" && p.State != Cancelled}
		p.Numbers = append(p.Numbers, one)
		dates.add(one, p.parseFOC(n.Date, r.Zone))
		if n.Portable != nil && *n.Portable {
			n.NotPortable = ""
		}
		reasons := []string{string(n.RejectCode), n.Reject, n.NotPortable}
		switch given := strings.Join(reasons, "") != ""; {
		case status == "canceled" && given:
			excluded.add(number, reasons...)
		case one.Out || one.Active:
		case status == "rejected", n.NotPortable != "", given && p.State == Exception:
			rejected.add(number, reasons...)
		case n.Reject != "":
			others.add(number, reasons...)
		}
	}
	if !dates.first.day.IsZero() {
		p.setDays(dates.first, dates.last) // Twilio does not promise the time
	}
	switch {
	case p.State == Ported && counts["completed"] == 0 && len(o.Numbers) > 0: // of a request whose numbers were all cancelled
		p.State = Cancelled
		for i := range p.Numbers {
			p.Numbers[i].Out = false
		}
	case (p.State == Submitted || stateKey(p.Status) == "pending") && !p.Due.IsZero() && counts["pending"]+counts["completed"] > 0:
		p.State = Confirmed
	}
	p.explain(Fault{Text: clean(o.Cancellation)})
	p.reject("", rejected)
	p.explainNumbers("removed ", excluded)
	p.explainNumbers("", others)
	p.checkRange(&dates)
	return "", nil
}
