package carriersim

import (
	"encoding/json"
	"encoding/xml"
	"fmt"
	"html"
	"io"
	"net/http"
	"path"
	"slices"
	"strings"
	"time"
)

// Decline lets the carrier refuse every change from now on; "" ends that.
func (c *Carrier) Decline(why string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.declines = why
}

// Changed is what the carrier was asked to do: method, path and reason.
func (c *Carrier) Changed() []string {
	c.mu.Lock()
	defer c.mu.Unlock()
	return slices.Clone(c.changed)
}

// change accepts a request that changes something; no number is active yet when it answers. Sources:
//
//   - Telnyx waits for actions/activate when activation_type is on-demand:
//     https://developers.telnyx.com/docs/numbers/porting/on-demand-activations
//   - Telnyx answers with an activation job that begins as created: portingorderaction.go and
//     portingorderactivationjob.go of team-telnyx/telnyx-go at 3972505b
//   - Telnyx takes the answer to a port-out as PATCH /portouts/{id}/{status}:
//     https://developers.telnyx.com/docs/numbers/porting/port-out-quickstart
//   - Bandwidth activates by PUT activationStatus, at once if AutoActivationDate is in the past
//   - Sinch activates by POST activate, with phoneNumberGroups or without a body
//
// Assumed, and not confirmed by a source:
//
//   - Sinch declines as Telnyx does, with 422 and error 10015. Every carrier answers 400 to a body that it cannot read.
//   - A second actions/activate succeeds. Dates and hours are not checked.
func (c *Carrier) change(w http.ResponseWriter, r *http.Request) {
	var body struct {
		XMLName  xml.Name  `json:"-" xml:"ActivationStatus"`
		Date     time.Time `json:"-" xml:"AutoActivationDate"`
		Reason   string
		Code     int      `json:"rejection_code"`
		Groups   []string `json:"phoneNumberGroups"`
		Settings struct {
			Type string `json:"activation_type"`
		} `json:"activation_settings"`
	}
	var err error
	if in := io.LimitReader(r.Body, 1<<16); c.Kind == "bandwidth" {
		err = xml.NewDecoder(in).Decode(&body)
	} else if r.ContentLength != 0 {
		strict := json.NewDecoder(in)
		strict.DisallowUnknownFields()
		err = strict.Decode(&body)
	}
	if err != nil || c.Kind == "bandwidth" && body.Date.IsZero() || strings.HasSuffix(r.URL.Path, "/rejected-pending") && body.Code == 0 {
		http.Error(w, "body", http.StatusBadRequest)
		return
	}
	c.mu.Lock()
	why := c.declines
	if why == "" && r.Method == http.MethodPatch {
		c.answerPortOut(r.URL.Path, body.Code)
		_, id, _ := strings.Cut(r.URL.Path, "/porting_orders/")
		if o, ok := c.orders[id]; ok {
			o.Waits = body.Settings.Type == "on-demand"
			c.orders[id] = o
		}
	}
	id, activates := strings.CutSuffix(r.URL.Path, "/actions/activate")
	if id = path.Base(id); activates && why == "" {
		if c.jobs == nil {
			c.jobs = map[string]time.Time{}
		}
		c.jobs[id] = time.Now()
	}
	words := append([]string{r.Method, r.URL.Path, body.Reason, body.Settings.Type}, body.Groups...)
	c.changed = append(c.changed, strings.Join(strings.Fields(strings.Join(words, " ")), " "))
	c.mu.Unlock()
	switch o, isOrder := c.get(id); {
	case why != "" && c.Kind == "bandwidth":
		w.Header().Set("Content-Type", "application/xml")
		w.WriteHeader(http.StatusBadRequest)
		fmt.Fprintf(w, "<ActivationStatusResponse><ResponseStatus><ErrorCode>7342</ErrorCode><Description>%s</Description></ResponseStatus></ActivationStatusResponse>", html.EscapeString(why))
	case why != "":
		w.WriteHeader(http.StatusUnprocessableEntity)
		answer(w, map[string]any{"errors": []any{map[string]any{"code": "10015", "title": "Bad Request", "detail": why}}})
	case c.Kind == "bandwidth":
		w.Header().Set("Content-Type", "application/xml")
		fmt.Fprintf(w, "<ActivationStatusResponse><ActivationStatus><AutoActivationDate>%s</AutoActivationDate></ActivationStatus></ActivationStatusResponse>", body.Date.Format(time.RFC3339))
	case c.Kind == "sinch":
		answer(w, map[string]any{"phoneNumberGroups": []any{}})
	case activates:
		w.WriteHeader(http.StatusAccepted)
		answer(w, map[string]any{"data": c.activationJob(&o)})
	case isOrder:
		_, _ = w.Write(telnyxOrder(&o))
	default:
		answer(w, map[string]any{"data": map[string]any{"id": path.Base(path.Dir(r.URL.Path)), "record_type": "portout", "status": id}})
	}
}
