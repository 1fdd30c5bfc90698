package carriersim

import (
	"cmp"
	"encoding/json"
	"fmt"
	"net/http"
	"net/url"
	"strings"
	"time"
)

// telnyx answers as https://developers.telnyx.com/api-reference/porting-orders/retrieve-a-porting-order
// and .../list-all-porting-phone-numbers show it. An order lists its first 50 numbers.
func (c *Carrier) telnyx(w http.ResponseWriter, r *http.Request) {
	if strings.Contains(r.URL.Path, "/portouts/rejections/") {
		answer(w, map[string]any{"data": []any{
			map[string]any{"code": 1001, "description": "Other", "reason_required": true},
			map[string]any{"code": 1002, "description": "Invalid PIN", "reason_required": false},
		}})
		return
	}
	if strings.HasSuffix(r.URL.Path, "/portouts") {
		c.listPortOuts(w, r)
		return
	}
	if strings.HasSuffix(r.URL.Path, "/porting_phone_numbers") {
		query := r.URL.Query()
		o, _ := c.get(query.Get("filter[porting_order_id]"))
		part, at, pages := page(telnyxNumbers(&o), query.Get("page[number]"), query.Get("page[size]"))
		answer(w, map[string]any{"data": part, "meta": map[string]any{"total_pages": pages, "total_results": len(o.Numbers), "page_number": at, "page_size": len(part)}})
		return
	}
	if strings.HasSuffix(r.URL.Path, "/porting_orders") {
		c.telnyxList(w, r.URL.Query())
		return
	}
	_, id, _ := strings.Cut(r.URL.Path, "/porting_orders/")
	id, comments := strings.CutSuffix(id, "/comments")
	id, jobs := strings.CutSuffix(id, "/activation_jobs")
	o, ok := c.get(id)
	if !ok {
		w.WriteHeader(http.StatusNotFound)
		answer(w, map[string]any{"errors": []any{map[string]any{"code": "10005", "title": "Resource not found"}}})
		return
	}
	if jobs {
		answer(w, map[string]any{"data": []any{c.activationJob(&o)}, "meta": map[string]any{"total_pages": 1, "page_number": 1}})
		return
	}
	if comments {
		answer(w, map[string]any{"data": telnyxComments(&o), "meta": map[string]any{"total_pages": 1, "page_number": 1}})
		return
	}
	_, _ = w.Write(telnyxOrder(&o))
}

// telnyxList follows https://developers.telnyx.com/api-reference/porting-orders/list-all-porting-orders.
func (c *Carrier) telnyxList(w http.ResponseWriter, query url.Values) {
	all := []map[string]any{}
	parent := query.Get("filter[parent_support_key]")
	for _, o := range c.list() {
		if parent == "" || o.Parent == parent {
			all = append(all, map[string]any{"id": o.ID, "record_type": "porting_order", "parent_support_key": orNull(o.Parent),
				"status": map[string]any{"value": o.Status}, "webhook_url": orNull(c.webhookURL())})
		}
	}
	part, at, pages := page(all, query.Get("page[number]"), query.Get("page[size]"))
	answer(w, map[string]any{"data": part, "meta": map[string]any{"total_pages": pages, "page_number": at, "total_results": len(all)}})
}

func orNull(s string) any {
	if s == "" {
		return nil
	}
	return s
}

// activationJob follows https://developers.telnyx.com/docs/numbers/porting/on-demand-activations: the
// job is created with the FOC, set to the end of the window, and a request to activate moves activate_at.
func (c *Carrier) activationJob(o *Order) map[string]any {
	c.mu.Lock()
	defer c.mu.Unlock()
	end := o.Due.Add(14 * time.Hour).UTC()
	at, requested := c.jobs[o.ID]
	if !requested {
		at = end
	}
	return map[string]any{"id": "f1486bae-f067-460c-ad43-73a92848f902", "status": "created", "record_type": "porting_activation_job",
		"activation_type": map[bool]string{true: "on-demand", false: "scheduled"}[o.Waits], "created_at": "2026-02-01T10:07:15.527Z", "activate_at": at.UTC(),
		"activation_windows": []any{map[string]any{"start_at": o.Due.UTC(), "end_at": end}}}
}

// telnyxComments are as https://developers.telnyx.com/api-reference/porting-orders/list-all-comments-of-a-porting-order
// shows them.
func telnyxComments(o *Order) []map[string]any {
	all := []map[string]any{}
	for i, text := range o.Comments {
		all = append(all, map[string]any{"id": fmt.Sprintf("c0000000-0000-4000-8000-%012d", i), "body": text, "porting_order_id": o.ID, "user_type": "admin", "record_type": "porting_comment", "created_at": "2026-02-02T10:00:00Z"})
	}
	return all
}

func answer(w http.ResponseWriter, v any) { _, _ = w.Write(encoded(v)) }

func encoded(v any) []byte {
	text, err := json.Marshal(v)
	if err != nil {
		panic(err) // it is made of texts and numbers
	}
	return text
}

func telnyxOrder(o *Order) []byte {
	details := []any{}
	for _, f := range o.Faults {
		details = append(details, map[string]any{"code": f.Code, "description": f.Text})
	}
	numbers := telnyxNumbers(o)
	numbers = numbers[:min(len(numbers), 50)]
	connection := Connection
	if o.Unbound {
		connection = ""
	}
	kind := map[bool]string{true: "partial", false: "full"}[o.Partial]
	var due, parent any
	if !o.Due.IsZero() {
		due = o.Due.UTC().Format(time.RFC3339)
	}
	if o.Parent != "" {
		parent = o.Parent
	}
	created := o.Created
	if created.IsZero() {
		created = time.Date(2026, 2, 1, 10, 7, 15, 527e6, time.UTC)
	}
	data := map[string]any{
		"id": o.ID, "record_type": "porting_order", "customer_reference": o.Customer, "customer_group_reference": nil,
		"created_at": created.UTC().Format(time.RFC3339Nano), "updated_at": o.Updated.UTC().Format(time.RFC3339Nano),
		"status": map[string]any{"value": o.Status, "details": details}, "support_key": "sr_123abc", "parent_support_key": parent,
		"porting_phone_numbers_count": len(o.Numbers), "phone_numbers": numbers, "phone_number_type": "local",
		"old_service_provider_ocn": o.Losing, "documents": map[string]any{"loa": "64ffb720-04c7-455b-92d6-20fcca92e935", "invoice": nil},
		"messaging":                  map[string]any{"enable_messaging": o.Texts != "", "messaging_capable": true, "messaging_port_completed": o.Texts == "ported", "messaging_port_status": cmp.Or(o.Texts, "not_applicable")},
		"phone_number_configuration": map[string]any{"connection_id": orNull(connection), "emergency_address_id": orNull(o.E911)},
		"misc":                       map[string]any{"type": kind, "remaining_numbers_action": nil, "new_billing_phone_number": nil},
		"end_user":                   map[string]any{"admin": map[string]any{"entity_name": "Acme Inc", "billing_phone_number": o.Billing, "pin_passcode": "1234"}, "location": map[string]any{"country_code": "US"}},
		"activation_settings":        map[string]any{"fast_port_eligible": o.OnDemand, "activation_type": map[bool]string{true: "on-demand", false: "scheduled"}[o.Waits], "foc_datetime_requested": due, "foc_datetime_actual": due, "activation_status": nil},
	}
	if o.NewField != "" {
		data[o.NewField] = NewValue
	}
	return encoded(map[string]any{
		"data": data,
		"meta": map[string]any{"phone_numbers_url": "/v2/porting_phone_numbers?" + url.Values{"filter[porting_order_id]": {o.ID}}.Encode()},
	})
}

func telnyxNumbers(o *Order) []map[string]any {
	all := []map[string]any{}
	for _, n := range o.Numbers {
		all = append(all, map[string]any{"phone_number": strings.TrimPrefix(n.Number, "+"), "activation_status": cmp.Or(n.Status, "New"), "phone_number_type": "local",
			"porting_order_id": o.ID, "porting_order_status": o.Status, "portability_status": "confirmed", "record_type": "porting_phone_number"})
	}
	return all
}
