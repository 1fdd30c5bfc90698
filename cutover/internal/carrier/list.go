package carrier

import (
	"cmp"
	"encoding/json"
	"encoding/xml"
	"html"
	"net/url"
	"regexp"
	"strconv"
	"strings"
)

// Listed is an entry of a carrier's list of port orders.
type Listed struct {
	ID, Status string
	State      State
}

// Open reports whether the order is neither completed nor canceled.
func (l Listed) Open() bool { return l.State != Ported && l.State != Cancelled }

// lister is a dialect whose API lists port orders.
type lister interface {
	// listPath returns the path of a page. The first page has an empty cursor.
	listPath(r *Reader, cursor string) string
	// readList returns the orders of a page and the cursor of the next one, if any.
	readList(body []byte) (orders []Listed, next string, err error)
}

// ListsOrders reports whether this API lists port orders.
func (r *Reader) ListsOrders() bool {
	_, ok := dialects[r.Kind].(lister)
	return ok
}

// FindOrders returns the path of the first page of port orders. ListsOrders must be true.
func (r *Reader) FindOrders() string { return dialects[r.Kind].(lister).listPath(r, "") }

// DraftFilter returns the suffix that makes the path of a page list drafts, or "" if the list has
// them anyway.
func (r *Reader) DraftFilter() string {
	if r.Kind == "bandwidth" {
		return "&status=draft"
	}
	return ""
}

// ReadOrders parses a page of port orders and returns the path of the next one, if any.
func (r *Reader) ReadOrders(body []byte) (orders []Listed, more string, err error) {
	l := dialects[r.Kind].(lister)
	all, next, err := l.readList(body)
	for _, o := range all {
		if id := strings.TrimSpace(o.ID); checkID(id) == nil {
			orders = append(orders, Listed{id, clean(o.Status), r.stateOf(o.Status)})
		}
	}
	if next != "" {
		more = l.listPath(r, url.QueryEscape(next))
	}
	return orders, more, err
}

// nextPage returns the cursor that follows a numbered page.
func nextPage(page, pages int) string {
	if page >= pages {
		return ""
	}
	return strconv.Itoa(page + 1)
}

// Telnyx has no documented filter by status. It lists the newest orders first.
func (telnyx) listPath(_ *Reader, cursor string) string {
	return "porting_orders?" + url.Values{"include_phone_numbers": {"false"}, "page[size]": {"250"}, "page[number]": {cmp.Or(cursor, "1")}}.Encode()
}

func (telnyx) readList(body []byte) (orders []Listed, next string, err error) {
	var list struct {
		Data []struct {
			ID     string
			Status struct{ Value string }
		}
		Meta struct {
			Pages int `json:"total_pages"`
			Page  int `json:"page_number"`
		}
	}
	err = json.Unmarshal(body, &list)
	for _, o := range list.Data {
		orders = append(orders, Listed{ID: o.ID, Status: o.Status.Value})
	}
	return orders, nextPage(list.Meta.Page, list.Meta.Pages), err
}

// Bandwidth lists the orders of the last two years, without drafts.
func (bandwidth) listPath(r *Reader, cursor string) string {
	return "accounts/" + r.Account + "/portins?page=" + cmp.Or(cursor, "1") + "&size=300"
}

// bandwidthCursor extracts the page from a link, whose host and version may differ from the configured ones.
var bandwidthCursor = regexp.MustCompile(`[?&]page=([\w.-]+)`)

func (bandwidth) readList(body []byte) (orders []Listed, next string, err error) {
	if len(body) == 0 { // 204 No Content
		return nil, "", nil
	}
	var list struct {
		XMLName xml.Name `xml:"LNPResponseWrapper"`
		Next    string   `xml:"Links>next"`
		Orders  []struct {
			ID     string `xml:"OrderId"`
			Status string `xml:"ProcessingStatus"`
		} `xml:"lnpPortInfoForGivenStatus"`
	}
	err = xml.Unmarshal(body, &list)
	for _, o := range list.Orders {
		orders = append(orders, Listed{ID: o.ID, Status: o.Status})
	}
	if m := bandwidthCursor.FindStringSubmatch(html.UnescapeString(list.Next)); m != nil {
		next = m[1]
	}
	return orders, next, err
}

func (sinch) listPath(r *Reader, cursor string) string {
	path := "projects/" + r.Account + "/orders/portIns?pageSize=1000"
	if cursor != "" {
		path += "&page=" + cursor
	}
	return path
}

func (sinch) readList(body []byte) (orders []Listed, next string, err error) {
	var list struct {
		Orders []struct {
			ID     scalar
			Status string
		}
		Page, TotalPages int
	}
	err = json.Unmarshal(body, &list)
	for _, o := range list.Orders {
		orders = append(orders, Listed{ID: string(o.ID), Status: o.Status})
	}
	return orders, nextPage(list.Page, list.TotalPages), err
}

func (twilio) listPath(_ *Reader, cursor string) string {
	path := "Porting/PortIn/PortInRequests?Size=100"
	if cursor != "" {
		path += "&Token=" + cursor
	}
	return path
}

func (twilio) readList(body []byte) (orders []Listed, next string, err error) {
	var list struct {
		Orders []struct {
			ID     string `json:"port_in_request_sid"`
			Status string `json:"port_in_request_status"`
		} `json:"port_in_requests"`
		Meta struct {
			Next string `json:"next_token"`
		}
	}
	err = json.Unmarshal(body, &list)
	for _, o := range list.Orders {
		orders = append(orders, Listed{ID: o.ID, Status: o.Status})
	}
	return orders, list.Meta.Next, err
}
