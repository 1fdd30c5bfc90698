package carriersim

import (
	"net/http"
	"slices"
	"strings"
	"time"
)

// PortOut is a request of another carrier for numbers, as Telnyx keeps it.
type PortOut struct {
	ID       string
	Status   string // pending, authorized, ported, rejected, rejected-pending, canceled
	Numbers  []string
	Gaining  string
	Inserted time.Time

	Name, ZIP     string // of the customer, as the gaining carrier submitted them
	RejectionCode int    // of the last rejection
}

// SetPortOut keeps a request, in place of the one with its ID.
func (c *Carrier) SetPortOut(p PortOut) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.portOuts = append(slices.DeleteFunc(c.portOuts, func(was PortOut) bool { return was.ID == p.ID }), p)
}

// PortOuts returns the requests as they stand.
func (c *Carrier) PortOuts() []PortOut {
	c.mu.Lock()
	defer c.mu.Unlock()
	return slices.Clone(c.portOuts)
}

// Listed is how often the carrier was asked for port-outs.
func (c *Carrier) Listed() int {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.listed
}

// listPortOuts answers as https://developers.telnyx.com/api-reference/number-portout/list-portout-requests
// shows it, the last one first.
func (c *Carrier) listPortOuts(w http.ResponseWriter, r *http.Request) {
	query := r.URL.Query()
	since, err := time.Parse(time.RFC3339, query.Get("filter[inserted_at][gte]"))
	if err != nil {
		http.Error(w, "filter[inserted_at][gte]", http.StatusBadRequest)
		return
	}
	all := []map[string]any{}
	c.mu.Lock()
	for _, p := range slices.Backward(c.portOuts) {
		if p.Inserted.Before(since) {
			continue
		}
		all = append(all, map[string]any{"id": p.ID, "record_type": "portout", "phone_numbers": p.Numbers, "carrier_name": p.Gaining, "current_carrier": "telnyx",
			"end_user_name": p.Name, "zip": p.ZIP, "pon": "00000000", "lsr": []string{"https://example.com/files/lsr.pdf"},
			"status": p.Status, "support_key": "PO_764725", "already_ported": false, "reason": nil, "inserted_at": p.Inserted.UTC().Format(time.RFC3339Nano)})
	}
	c.mu.Unlock()
	part, at, pages := page(all, query.Get("page[number]"), query.Get("page[size]"))
	answer(w, map[string]any{"data": part, "meta": map[string]any{"total_pages": pages, "total_results": len(all), "page_number": at, "page_size": len(part)}})
}

// answerPortOut is what PATCH /portouts/{id}/{status} does to a request that is kept.
func (c *Carrier) answerPortOut(path string, code int) {
	_, rest, _ := strings.Cut(path, "/portouts/")
	id, status, _ := strings.Cut(rest, "/")
	for i := range c.portOuts {
		if c.portOuts[i].ID == id {
			c.portOuts[i].Status, c.portOuts[i].RejectionCode = status, code
		}
	}
}
