package carriersim

import (
	"encoding/json"
	"fmt"
	"net/http"
	"strings"
	"time"
)

// sinch follows the OpenAPI file of the Porting API 1.0.
func (c *Carrier) sinch(w http.ResponseWriter, r *http.Request) {
	_, id, _ := strings.Cut(r.URL.Path, "/orders/portIns/")
	switch of, groups := strings.CutSuffix(id, "/availableActivations"); {
	case strings.HasSuffix(r.URL.Path, "/configuration"):
		answer(w, map[string]any{"webhookUrl": c.webhookURL(), "defaultPortTime": "14:00:00", "defaultPortTimeZone": "US/Pacific"})
	case strings.HasSuffix(r.URL.Path, "/orders/portIns"):
		all := c.list()
		part, at, pages := page(all, r.URL.Query().Get("page"), r.URL.Query().Get("pageSize"))
		orders := []any{}
		for i := range part {
			orders = append(orders, map[string]any{"id": json.Number(part[i].ID), "status": part[i].Status, "phoneNumberQuantity": len(part[i].Numbers)})
		}
		answer(w, map[string]any{"orders": orders, "page": at, "totalPages": pages, "pageSize": len(part), "totalItems": len(all)})
	case groups:
		c.json(w, of, sinchGroups)
	default:
		c.json(w, id, sinchOrder)
	}
}

// sinchGroups puts each number of an on-demand order into a group of its own.
func sinchGroups(o *Order) []byte {
	groups := []any{}
	for i, n := range o.Numbers {
		if o.OnDemand {
			groups = append(groups, map[string]any{"phoneNumberGroup": fmt.Sprintf("GW North Grp%d", i+1), "focDate": o.Due.UTC().Format(time.DateOnly),
				"phoneNumbers": []any{map[string]any{"phoneNumber": n.Number}}})
		}
	}
	return encoded(groups)
}

// json writes an order, or that there is none.
func (c *Carrier) json(w http.ResponseWriter, id string, render func(*Order) []byte) {
	o, ok := c.get(id)
	if !ok {
		w.WriteHeader(http.StatusNotFound)
		answer(w, map[string]any{"message": "not found"})
		return
	}
	_, _ = w.Write(render(&o))
}

func sinchOrder(o *Order) []byte {
	numbers := []any{}
	for _, n := range o.Numbers {
		one := map[string]any{"phoneNumber": n.Number, "status": n.Status, "portOutInfo": map[string]any{"existingPortOutPin": "1234"},
			"endUser": map[string]any{"name": "Acme Corp", "streetNum": "123", "streetName": "Main", "city": "Anytown", "state": "NY", "zipCode": "12345"}}
		if !o.Due.IsZero() {
			one["focDate"] = o.Due.UTC().Format(time.RFC3339)
		}
		if n.Status == "REJECTED" {
			one["rejectReason"] = "PIN does not match"
		}
		if !o.Unbound {
			one["voiceConfiguration"] = map[string]any{"type": "EST", "trunkId": Connection}
		}
		if o.E911 != "" {
			one["features"] = map[string]any{"e911": map[string]any{"streetInfo": o.E911}}
		}
		numbers = append(numbers, one)
	}
	notes := []any{}
	for _, text := range o.Comments {
		notes = append(notes, map[string]any{"note": text, "createdTime": "2026-02-02T10:00:00.000Z", "createdBy": "porting"})
	}
	schedule := map[string]any{"desiredPortDate": "2026-03-03"}
	if !o.DefaultTime {
		schedule["desiredPortTime"], schedule["desiredPortTimeZone"] = "10:30:00", "US/Central"
	}
	return encoded(map[string]any{"id": json.Number(o.ID), "status": o.Status, "notes": notes, "customerOrderReference": o.Customer, "phoneNumbers": numbers,
		"onDemandActivation": o.OnDemand, "desiredPortSchedule": schedule})
}
