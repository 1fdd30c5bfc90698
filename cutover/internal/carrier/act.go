package carrier

import (
	"bytes"
	"cmp"
	"encoding/json"
	"encoding/xml"
	"errors"
	"fmt"
	"net/url"
	"strings"
	"time"

	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/routing"
)

// Request is something that a carrier's API is asked, or told to do.
type Request struct {
	Method, Path string // relative to the address of the API
	Type         string // media type of Body; "": JSON
	Body         []byte
	// Then reads the answer, and makes the requests that follow from it. Nil: nobody reads it.
	Then     func(answer []byte) ([]Request, error)
	Optional bool // the others go on when this one has no answer
	// AlsoRead is an error status whose body is passed to Then.
	AlsoRead int
}

// jsonRequest is one with a body in JSON.
func jsonRequest(method, path string, body any) Request {
	text, _ := json.Marshal(body) // made of texts
	return Request{Method: method, Path: path, Body: text}
}

// activator is a dialect whose API activates numbers.
type activator interface {
	// hold has the carrier wait until it is asked, where it would go by its date otherwise.
	// The error says why it activates none of these numbers on demand.
	hold(id string, p *Port) ([]Request, error)
	// activate activates the numbers of an order now.
	activate(r *Reader, id string, p *Port) []Request
}

// Activates says whether numbers can be activated by this API.
func (r *Reader) Activates() bool {
	_, ok := dialects[r.Kind].(activator)
	return ok
}

// Hold has the carrier wait with the numbers of an order until it is asked to activate them.
// The error says why it would not activate them at that instant.
func (r *Reader) Hold(id string, p *Port, at time.Time) ([]Request, error) {
	a, ok := dialects[r.Kind].(activator)
	if err := checkID(id); err != nil || !ok {
		return nil, fmt.Errorf("%s cannot activate order %.80q through its API", r.Carrier, id)
	}
	there, from, till := at.In(r.Zone), 0, 24
	first := p.Due.UTC
	if p.Fast && !p.earliest.IsZero() {
		first = p.earliest
	}
	if due := first.In(r.Zone).Format(time.DateOnly); !p.Due.IsZero() && there.Format(time.DateOnly) < due {
		return nil, fmt.Errorf("%s cannot activate these numbers before %s; the requested time, %s, falls on %s in the carrier's time zone", r.Carrier, due, at.UTC().Format(time.RFC3339), there.Format(time.DateOnly))
	}
	if list := p.List(); len(list) > 0 {
		var known bool
		if from, till, known = order.ActivationHours(r.Kind, p.Type, list[0]); !known && r.Kind == "bandwidth" {
			from, till = 5, 22 // off-net ports start at 6, but an order does not show that it is one
		}
	}
	if there.Hour() < from || there.Hour() >= till {
		return nil, fmt.Errorf("%s activates numbers between %d:00 and %d:00 %s, but the requested time, %s, is %s in that time zone", r.Carrier, from, till, r.Zone, at.UTC().Format(time.RFC3339), there.Format("15:04"))
	}
	return a.hold(url.PathEscape(id), p)
}

// Activation has the numbers of an order activated now.
func (r *Reader) Activation(id string, p *Port) ([]Request, error) {
	a, ok := dialects[r.Kind].(activator)
	if err := checkID(id); err != nil || !ok {
		return nil, fmt.Errorf("%s cannot activate order %.80q through its API", r.Carrier, id)
	}
	first, err := a.hold(url.PathEscape(id), p)
	return append(first, a.activate(r, url.PathEscape(id), p)...), err
}

// Telnyx activates orders that are eligible for FastPort, once activation_type is on-demand:
// https://developers.telnyx.com/docs/numbers/porting/on-demand-activations
func (telnyx) hold(id string, p *Port) ([]Request, error) {
	switch {
	case !p.Fast:
		return nil, errors.New("the order is not eligible for FastPort, so Telnyx cannot activate its numbers before the FOC time")
	case p.Waits:
		return nil, nil
	}
	return []Request{jsonRequest("PATCH", "porting_orders/"+id, map[string]any{"activation_settings": map[string]string{"activation_type": "on-demand"}})}, nil
}

// https://developers.telnyx.com/api-reference/porting-orders/activate-every-number-in-a-porting-order-asynchronously
func (telnyx) activate(_ *Reader, id string, _ *Port) []Request {
	return []Request{{Method: "POST", Path: "porting_orders/" + id + "/actions/activate"}}
}

// jobLister is a dialect whose API lists the activations that it was asked for. Bandwidth does
// not: it refuses to activate what is active. Neither does Sinch, which lists what can be
// activated before it is asked.
type jobLister interface {
	jobs(id string) string
	readJobs(body []byte, since, now time.Time) (heard bool, err error)
}

// FindJobs is where the API lists the activations of an order that it was asked for, "" when it
// does not.
func (r *Reader) FindJobs(id string) string {
	if l, ok := dialects[r.Kind].(jobLister); ok && checkID(id) == nil {
		return l.jobs(url.PathEscape(id))
	}
	return ""
}

// ReadJobs says whether the carrier was asked to activate an order since an instant.
func (r *Reader) ReadJobs(body []byte, since, now time.Time) (heard bool, err error) {
	if l, ok := dialects[r.Kind].(jobLister); ok {
		return l.readJobs(body, since, now)
	}
	return false, nil
}

// https://developers.telnyx.com/api-reference/porting-orders/list-all-porting-activation-jobs
func (telnyx) jobs(id string) string {
	return "porting_orders/" + id + "/activation_jobs?page[size]=250"
}

// readJobs looks at activate_at. Telnyx creates the job with the FOC, set to the end of the
// activation window, and a request to activate moves it to the time of that request.
func (telnyx) readJobs(body []byte, since, now time.Time) (heard bool, err error) {
	var list struct {
		Data []struct {
			Status     string `json:"status"`
			Type       string `json:"activation_type"`
			Created    string `json:"created_at"`
			ActivateAt string `json:"activate_at"`
		} `json:"data"`
	}
	err = json.Unmarshal(body, &list)
	for _, job := range list.Data {
		switch at := instant(cmp.Or(job.ActivateAt, job.Created)); stateKey(job.Status) {
		case "in_process", "completed":
			heard = true
		case "created":
			heard = heard || job.Type != "scheduled" && !at.Before(since) && !at.After(now.Add(time.Minute)) // allows for clock skew
		}
	}
	return heard, err
}

// Bandwidth activates toll-free orders, and automated orders that were submitted with Triggered:
// https://dev.bandwidth.com/docs/numbers/porting/port-ins/stand-alone
func (bandwidth) hold(_ string, p *Port) ([]Request, error) {
	if p.Type != routing.TollFree && !p.Fast {
		return nil, errors.New("Bandwidth will activate this order only at its FOC time; " + //nolint:staticcheck // a proper noun
			"on-demand activation requires a toll-free order or an automated port that was submitted with the Triggered option")
	}
	return nil, nil
}

// activate sends a date in the past, which means "now" for both kinds of order.
func (bandwidth) activate(r *Reader, id string, _ *Port) []Request {
	const body = "<ActivationStatus><AutoActivationDate>2000-02-23T00:00:00Z</AutoActivationDate></ActivationStatus>"
	return []Request{{Method: "PUT", Path: bandwidth{}.path(r, id) + "/activationStatus", Type: "application/xml", Body: []byte(body)}}
}

// Sinch activates groups of numbers, of orders that were made for it:
// https://developers.sinch.com/docs/numbers/api-reference/porting/advanced-porting
func (sinch) hold(string, *Port) ([]Request, error) { return nil, nil }

func (sinch) activate(r *Reader, id string, p *Port) []Request {
	at := sinch{}.path(r, id)
	return []Request{{Method: "GET", Path: at + "/availableActivations", Then: func(answer []byte) ([]Request, error) {
		return []Request{{Method: "POST", Path: at + "/activate"}}, sinchReady(answer, p) // without a body: the whole order
	}}}
}

// sinchReady returns an error unless every inactive number is available for activation, because
// the cutover flips all numbers of the order.
func sinchReady(answer []byte, p *Port) error {
	var groups []struct {
		Numbers []struct {
			Number string `json:"phoneNumber"`
		} `json:"phoneNumbers"`
	}
	if err := json.Unmarshal(answer, &groups); err != nil {
		return err
	}
	available := map[routing.PublicNumber]bool{}
	for _, g := range groups {
		for _, one := range g.Numbers {
			if n, err := international(one.Number); err == nil {
				available[n] = true
			}
		}
	}
	for _, n := range p.numbers(func(n *Number) bool { return !n.Active }) {
		if !available[n] {
			return fmt.Errorf("%s cannot be activated yet, and the numbers in an order must all be activated together. Check that the order has onDemandActivation set and that its FOC date has arrived", n)
		}
	}
	return nil
}

func checkID(id string) error {
	if !idForm.MatchString(id) {
		return fmt.Errorf("%.80q is not a valid carrier order ID; enter it as the carrier shows it", id)
	}
	return nil
}

// Complaint is why an API did not do what it was asked, in its own words; "" when a web page
// came instead.
func Complaint(body []byte) string {
	if IsPage(body) {
		return ""
	}
	var answer struct {
		Errors  []struct{ Title, Detail string }
		Message string
		Details json.RawMessage // Sinch
	}
	if json.Unmarshal(body, &answer) != nil || len(answer.Errors) == 0 && answer.Message == "" {
		var tree struct {
			Status []string `xml:"ResponseStatus>Description"`
			Errors []string `xml:"Errors>Description"`
		}
		if xml.Unmarshal(body, &tree) == nil && len(tree.Status)+len(tree.Errors) > 0 { // Bandwidth
			return clean(strings.Join(append(tree.Status, tree.Errors...), "; "))
		}
		return clean(string(body))
	}
	all := []string{answer.Message}
	var details any
	if json.Unmarshal(answer.Details, &details) == nil {
		all = append(all, append(find(details, "fieldViolations.description"), find(details, "reason")...)...)
	}
	for _, e := range answer.Errors {
		all = append(all, strings.Trim(e.Title+": "+e.Detail, ": "))
	}
	return strings.Trim(clean(strings.Join(all, "; ")), "; ")
}

// IsPage says that an answer is a web page: nobody's API sends one.
func IsPage(body []byte) bool {
	start := strings.ToLower(string(bytes.TrimSpace(body[:min(len(body), 1000)])))
	return strings.HasPrefix(start, "<!doctype html") || strings.HasPrefix(start, "<html")
}
