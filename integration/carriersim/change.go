package carriersim

import (
	"encoding/json"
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
//   - Bandwidth activates toll-free numbers by activationStatus:
//     https://dev.bandwidth.com/docs/numbers/porting/port-ins/stand-alone-portins/tollFreeAutomationPortIn
//   - Sinch activates by POST activate with groupIds: skills/sinch-porting-api/SKILL.md of sinch/skills at 21872f59
//
// Assumed, and not confirmed by a source:
//
//   - An empty ActivationStatus asks Bandwidth to activate at once.
//   - Every carrier answers 202 to POST and 200 to other methods, with Telnyx's activation job as the body.
//   - Every carrier declines with 422 and Telnyx's error 10015, and answers 400 to a body that it cannot read.
//   - A second actions/activate makes a second job. Paths, dates and hours are not checked.
func (c *Carrier) change(w http.ResponseWriter, r *http.Request) {
	var body struct {
		Reason   string
		Groups   []string `json:"groupIds"`
		Settings struct {
			Type string `json:"activation_type"`
		} `json:"activation_settings"`
	}
	text, err := io.ReadAll(io.LimitReader(r.Body, 1<<16))
	if xml := c.Kind == "bandwidth"; err != nil || xml && string(text) != "<ActivationStatus></ActivationStatus>" || !xml && json.Unmarshal(text, &body) != nil {
		http.Error(w, "body", http.StatusBadRequest)
		return
	}
	c.mu.Lock()
	why := c.declines
	if why == "" && r.Method == http.MethodPatch {
		c.answerPortOut(r.URL.Path)
		_, id, _ := strings.Cut(r.URL.Path, "/porting_orders/")
		if o, ok := c.orders[id]; ok {
			o.Waits = body.Settings.Type == "on-demand"
			c.orders[id] = o
		}
	}
	if id, activates := strings.CutSuffix(r.URL.Path, "/actions/activate"); activates && why == "" {
		if c.jobs == nil {
			c.jobs = map[string][]time.Time{}
		}
		id = path.Base(id)
		c.jobs[id] = append(c.jobs[id], time.Now())
	}
	words := append([]string{r.Method, r.URL.Path, body.Reason, body.Settings.Type}, body.Groups...)
	c.changed = append(c.changed, strings.Join(strings.Fields(strings.Join(words, " ")), " "))
	c.mu.Unlock()
	if why != "" {
		w.WriteHeader(http.StatusUnprocessableEntity)
		answer(w, map[string]any{"errors": []any{map[string]any{"code": "10015", "title": "Bad Request", "detail": why}}})
		return
	}
	if r.Method == http.MethodPost {
		w.WriteHeader(http.StatusAccepted)
	}
	answer(w, map[string]any{"data": map[string]any{"id": "f1486bae-f067-460c-ad43-73a92848f902", "status": "created", "record_type": "porting_activation_job", "created_at": time.Now().UTC()}})
}
