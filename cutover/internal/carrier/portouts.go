package carrier

import (
	"cmp"
	"encoding/json"
	"fmt"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/cutover/portout"
)

// PortOut is a request of another carrier for numbers, as the carrier has it that serves them.
type PortOut struct {
	ID, Key  string
	At       portout.Standing
	Numbers  order.Numbers
	Gaining  string
	Received time.Time
	Calls    bool // the carrier calls for the answer

	Listed     time.Time          // when the list was requested; zero for a webhook
	Status     string             // the carrier's own, if At is portout.Unknown
	Subscriber portout.Subscriber // as the gaining carrier submitted it
	PIN        string             `json:"-"` // never stored, shown or logged
}

// ListsPortOuts says whether this API lists requests for numbers that leave.
func (r *Reader) ListsPortOuts() bool { return r.Kind == "telnyx" }

// NamesPortOut says whether a webhook is about such a request.
func (r *Reader) NamesPortOut(body []byte) bool {
	var event any
	if !r.ListsPortOuts() || json.Unmarshal(body, &event) != nil {
		return false
	}
	types := append(find(event, "data.event_type"), find(event, "event_type")...)
	return len(types) > 0 && strings.HasPrefix(types[0], "portout.")
}

// AttemptedPIN returns the PIN that the gaining carrier submitted for an open request, or "". Telnyx
// reports it only in the webhook portout.status_changed.
func (r *Reader) AttemptedPIN(body []byte) (id, pin string) {
	var event any
	if !r.NamesPortOut(body) || json.Unmarshal(body, &event) != nil {
		return "", ""
	}
	payload := func(key string) string {
		return append(append(find(event, "data.payload."+key), find(event, "payload."+key)...), "")[0]
	}
	if telnyxPortOuts[stateKey(payload("status"))] != portout.Wanted {
		return "", ""
	}
	return payload("id"), strings.TrimSpace(payload("attempted_pin"))
}

// FindPortOuts is where the API lists the requests that came since an instant:
// https://developers.telnyx.com/api-reference/number-portout/list-portout-requests
func (r *Reader) FindPortOuts(since time.Time) (string, error) {
	return page("portouts?"+url.Values{"filter[inserted_at][gte]": {since.UTC().Format(time.RFC3339)}}.Encode(), 1)
}

// telnyxPortOuts are the states of a request there.
var telnyxPortOuts = map[string]portout.Standing{
	"pending": portout.Wanted, "authorized": portout.Going, "ported": portout.Gone,
	"rejected": portout.Kept, "rejected_pending": portout.Kept, "canceled": portout.Kept, "cancelled": portout.Kept,
}

// ReadPortOuts adds an answer of the API to a list, and returns where the one is that
// continues it. at is where the answer came from. A request without a number in international
// form is left out.
func (r *Reader) ReadPortOuts(all []PortOut, at string, body []byte) (_ []PortOut, more string, err error) {
	var list struct {
		Data []struct {
			ID       string   `json:"id"`
			Key      string   `json:"support_key"`
			Status   string   `json:"status"`
			Numbers  []string `json:"phone_numbers"`
			Gaining  string   `json:"carrier_name"`
			Inserted string   `json:"inserted_at"`
			Created  string   `json:"created_at"`

			Name       string   `json:"end_user_name"`
			Authorized string   `json:"authorized_name"`
			Street     string   `json:"service_address"`
			City       string   `json:"city"`
			State      string   `json:"state"`
			ZIP        scalar   `json:"zip"`
			Requested  string   `json:"requested_foc_date"`
			PON        scalar   `json:"pon"`
			LSR        []string `json:"lsr"`
		} `json:"data"`
		Meta struct {
			Pages int `json:"total_pages"`
			Page  int `json:"page_number"`
		} `json:"meta"`
	}
	// One odd field must not hide every request.
	if err := new(Port).decode(body, &list, func() bool { return len(list.Data) > 0 }); err != nil {
		return all, "", err
	}
	for i := range list.Data {
		d := &list.Data[i]
		one := PortOut{ID: d.ID, Key: clean(d.Key), At: cmp.Or(telnyxPortOuts[stateKey(d.Status)], portout.Unknown), Status: clean(d.Status),
			Gaining: clean(d.Gaining), Received: instant(d.Inserted)}
		one.Subscriber = portout.Subscriber{Name: clean(d.Name), AuthorizedName: clean(d.Authorized), Address: clean(d.Street + " " + d.City + " " + d.State),
			ZIP: clean(string(d.ZIP)), RequestedFOC: clean(d.Requested), PON: clean(string(d.PON)), LSR: cleanTo(strings.Join(d.LSR, " "), 2000)}
		if one.Received.IsZero() {
			one.Received = instant(d.Created)
		}
		for _, text := range d.Numbers {
			if n, err := international(text); err == nil {
				one.Numbers = append(one.Numbers, n)
			}
		}
		if one.Numbers = order.Sorted(one.Numbers); idForm.MatchString(d.ID) && len(one.Numbers) > 0 && len(one.Numbers) <= maxNumbers {
			all = append(all, one)
		}
	}
	if list.Meta.Page >= list.Meta.Pages {
		return all, "", nil
	}
	more, err = page(at, list.Meta.Page+1)
	return all, more, err
}

// AnswersPortOuts reports whether this API accepts answers to port-out requests.
func (r *Reader) AnswersPortOuts() bool { return r.Kind == "telnyx" }

// FindRejectionCodes returns the path of the rejection codes that are eligible for a port-out.
func (r *Reader) FindRejectionCodes(id string) (string, error) {
	if !r.AnswersPortOuts() || checkID(id) != nil {
		return "", fmt.Errorf("the %s API does not support answering port-out request %.80q", r.Carrier, id)
	}
	return "portouts/rejections/" + id, nil
}

// PortOutAnswer returns the request that releases or rejects a port-out. FindRejectionCodes must
// have accepted id; codes is the response from that path, or nil.
// https://developers.telnyx.com/api-reference/number-portout/update-status
func (r *Reader) PortOutAnswer(id, reason string, release bool, codes []byte) Request {
	if release {
		return jsonRequest("PATCH", "portouts/"+id+"/authorized", map[string]any{"reason": reason})
	}
	return jsonRequest("PATCH", "portouts/"+id+"/rejected-pending", map[string]any{"reason": reason, "rejection_code": rejectionCode(reason, codes)})
}

// otherRejection is Telnyx's code for a rejection that is explained in text.
const otherRejection = 1001

// rejectionTerms identify the code for a reason, because Telnyx publishes no list of its codes.
var rejectionTerms = map[portout.Reason][]string{
	portout.PINMissing: {"pin"}, portout.PINWrong: {"pin"},
	portout.AccountMissing: {"account_number"}, portout.AccountWrong: {"account_number"},
	portout.ZIPMissing: {"zip", "postal"}, portout.ZIPWrong: {"zip", "postal"},
}

// rejectionCode selects the eligible code for a reason that begins with the text of a portout.Reason.
func rejectionCode(reason string, codes []byte) int {
	var eligible struct {
		Data []struct {
			Code        int
			Description string
		}
	}
	_ = json.Unmarshal(codes, &eligible) // without the list, "Other" applies
	for known, terms := range rejectionTerms {
		for _, c := range eligible.Data {
			named := func(term string) bool { return strings.Contains("_"+stateKey(c.Description)+"_", "_"+term+"_") }
			if strings.HasPrefix(reason, known.Text()) && slices.ContainsFunc(terms, named) {
				return c.Code
			}
		}
	}
	return otherRejection
}
