package admin

import (
	"context"
	"net/http"
	"time"
)

// EvidenceDesk takes signs that a port has happened. Errors: *Problem.
type EvidenceDesk interface {
	Signal(ctx context.Context, by Person, cutover string, s Signal) (Evidence, error)
}

// Signal is one sign that a port has happened, or has not.
type Signal struct {
	Kind         string    `json:"kind" enum:"provider_webhook,routing_number,native_ingress"`
	PublicNumber string    `json:"public_number" minLength:"1" maxLength:"32" example:"+12025550143"`
	Originator   string    `json:"originator,omitempty" maxLength:"256" doc:"The network that originated the call. Required unless the \"kind\" field is \"provider_webhook\"."`
	LRN          string    `json:"lrn,omitempty" maxLength:"32" doc:"The call's routing number (rn) in E.164 format. Omit it if the LNP dip showed that the number is not ported."`
	Forwarded    bool      `json:"forwarded,omitempty" doc:"Whether the call was forwarded."`
	OnNet        bool      `json:"on_net,omitempty" doc:"Whether the call stayed within the gaining provider's network."`
	At           time.Time `json:"at,omitzero" doc:"When the evidence was observed. Default: now."`
	Call         string    `json:"call,omitempty" maxLength:"256" doc:"A reference for looking up the call."`
	Source       string    `json:"source,omitempty" maxLength:"128" doc:"The provider that reported the evidence."`
}

// Evidence is what a signal did.
type Evidence struct {
	Counts bool   `json:"counts" doc:"Whether the submission counts as evidence of the port."`
	Met    bool   `json:"met" doc:"Whether there is enough evidence to confirm the port. If so, an armed cutover flips as soon as all edges can apply the change."`
	Why    string `json:"why"`
}

// EvidenceBy takes signals for cutovers that flip on evidence.
func EvidenceBy(d EvidenceDesk) Resource {
	return func(a *API) {
		handle(a, Op{ID: "signal-cutover", Method: http.MethodPost, Path: "/v1/cutovers/{cutover}/signals", Tag: "cutovers", Errors: []int{404, 409, 422, 503},
			Summary: "Submit evidence of a port for a cutover whose mode is \"on_evidence\"",
			Text:    "Intended for provider webhooks and call monitoring tools. Give each sender its own token with the operator role. If a submission is not accepted, the response explains why.",
			Within:  30 * time.Second},
			func(ctx context.Context, in *changing[Signal]) (Evidence, error) {
				return d.Signal(ctx, Asker(ctx), in.Cutover, in.Body)
			})
	}
}
