package carriersim

import (
	"net/http"
	"strconv"
	"strings"
	"time"
)

// twilio answers as https://www.twilio.com/docs/phone-numbers/port-in/port-in-request-api shows it.
func (c *Carrier) twilio(w http.ResponseWriter, r *http.Request) {
	_, id, _ := strings.Cut(r.URL.Path, "/Porting/PortIn/")
	switch {
	case strings.HasSuffix(r.URL.Path, "/Porting/Configuration/Webhook"):
		answer(w, map[string]any{"port_in_target_url": orNull(c.webhookURL()), "notifications_of": []string{}})
	case id == "PortInRequests":
		part, at, pages := page(c.list(), r.URL.Query().Get("Token"), r.URL.Query().Get("Size"))
		orders, next := []any{}, ""
		for i := range part {
			orders = append(orders, map[string]any{"port_in_request_sid": part[i].ID, "port_in_request_status": part[i].Status})
		}
		if at < pages {
			next = strconv.Itoa(at + 1)
		}
		answer(w, map[string]any{"port_in_requests": orders, "meta": map[string]any{"next_token": orNull(next), "previous_token": nil}})
	default:
		c.json(w, id, twilioOrder)
	}
}

func twilioOrder(o *Order) []byte {
	numbers := []any{}
	for _, n := range o.Numbers {
		one := map[string]any{"phone_number": n.Number, "number_type": "LOCAL", "port_in_phone_number_status": n.Status, "port_date": nil, "rejection_reason": nil, "portable": true}
		if !o.Due.IsZero() {
			one["port_date"] = o.Due.UTC().Format(time.RFC3339)
		}
		if strings.Contains(strings.ToLower(n.Status), "rejected") {
			one["rejection_reason"] = "Account number is wrong"
		}
		numbers = append(numbers, one)
	}
	return encoded(map[string]any{"port_in_request_sid": o.ID, "port_in_request_status": o.Status, "phone_numbers": numbers, "documents": []any{"RD1"},
		"losing_carrier_information": map[string]any{"customer_name": o.Customer, "account_telephone_number": "+12025550100", "account_number": "123",
			"authorized_representative": "John Smith", "authorized_representative_email": "signer@example.com"}})
}

// other answers like Kazoo (applications/crossbar/doc/port_requests.md of 2600hz/kazoo), as an
// example of a carrier that the configuration describes.
func (c *Carrier) other(w http.ResponseWriter, r *http.Request) {
	_, id, _ := strings.Cut(r.URL.Path, "/port_requests/")
	c.json(w, id, otherOrder)
}

func otherOrder(o *Order) []byte {
	numbers := []any{}
	for _, n := range o.Numbers {
		numbers = append(numbers, map[string]any{"e164": n.Number})
	}
	data := map[string]any{"id": o.ID, "port_state": o.Status, "numbers": numbers, "carrier": o.Losing, "name": o.Customer}
	if !o.Due.IsZero() {
		data["scheduled_date"] = o.Due.UTC().Format(time.RFC3339)
	}
	for _, f := range o.Faults {
		data["reason"] = map[string]any{"message": f.Text}
	}
	return encoded(map[string]any{"data": data, "status": "success"})
}
