//go:build carrierspecs

package fetch

import (
	"crypto/ed25519"
	"encoding/json"
	"io"
	"net/http"
	"time"

	"github.com/getkin/kin-openapi/openapi3"

	"github.com/speakops/sipedge/cutover/internal/carrier"
	"github.com/speakops/sipedge/cutover/portout"
	"github.com/speakops/sipedge/integration/carriersim"
)

// sinchEvent is the schema of Sinch's order webhook. No path refers to it.
const sinchEvent = "OrderWebhookStatusEvent"

// checkWebhooks validates the simulator's webhooks and our replies to a port-out question. Twilio's
// file does not describe its webhooks.
func (v *validator) checkWebhooks(id string) {
	count := 0
	check := func(what string, media *openapi3.MediaType, body []byte) {
		count++
		for _, problem := range v.checkBody(what, media, body) {
			v.t.Errorf("%.300s", problem)
		}
	}
	schema := func(name string) *openapi3.MediaType {
		return &openapi3.MediaType{Schema: v.doc.Components.Schemas[name]}
	}
	switch v.kind {
	case "telnyx":
		for name, portOut := range map[string]bool{"PortingEventStatusChangedEvent": false, "WebhookPortoutStatusChanged": true} {
			var envelope struct{ Data json.RawMessage }
			if err := json.Unmarshal(v.webhook(id, portOut), &envelope); err != nil {
				v.t.Fatal(err)
			}
			check(name, schema(name), envelope.Data)
		}
	case "sinch":
		check(sinchEvent, schema(sinchEvent), v.webhook(id, false))
	case "bandwidth":
		const xml, number = "application/xml", "+12025550100"
		notification := v.doc.Paths.Value("/callbacks/notificationCallbackApi").Post.RequestBody.Value.Content.Get(xml)
		check("port-in notification", notification, v.webhook(id, false))
		check("port-out notification", notification, []byte(carriersim.PortOutDone(id, number)))

		validation := v.doc.Paths.Value("/callbacks/portOutValidationCallbackApi").Post
		body := []byte(carriersim.PortOutQuestion("PON-1", "1111", number))
		check("question", validation.RequestBody.Value.Content.Get(xml), body)
		q := (&carrier.Reader{Kind: v.kind}).PortOutQuestion(body, "key")
		q.OnFile = portout.Account{Name: "Acme", ZIP: "02154", AccountNumber: "555"}
		for _, answer := range []portout.Answer{{Release: true}, {Reason: portout.PINWrong}} {
			check("reply", validation.Responses.Status(http.StatusOK).Value.Content.Get(xml), q.Reply(&answer, q.Numbers))
		}
	}
	v.t.Logf("%d webhook bodies", count)
}

// webhook returns the body of the simulator's webhook about an order.
func (v *validator) webhook(id string, portOut bool) []byte {
	hook := carriersim.Hook{Kind: v.kind, Private: ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize)), PortOut: portOut, PIN: "1234"}
	r, err := hook.Request("https://edge.example.net/hook", id, time.Now())
	if err != nil {
		v.t.Fatal(err)
	}
	body, _ := io.ReadAll(r.Body)
	return body
}

// checkTokenURL compares our token endpoint with the file's, if both exist.
func (v *validator) checkTokenURL() {
	ours := carrier.TokenURL(v.kind)
	for _, scheme := range v.doc.Components.SecuritySchemes {
		if flows := scheme.Value.Flows; ours != "" && flows != nil && flows.ClientCredentials != nil {
			if v.t.Log("token URL", ours); flows.ClientCredentials.TokenURL != ours {
				v.t.Errorf("the token URL in the file is %s", flows.ClientCredentials.TokenURL)
			}
		}
	}
}
