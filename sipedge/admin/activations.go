package admin

import (
	"context"
	"net/http"
	"time"
)

// ActivationDesk has carriers activate numbers. Errors: *Problem.
type ActivationDesk interface {
	Activate(ctx context.Context, by Person, cutover string, in Activating) (Activation, error)
}

// Activating asks for an activation.
type Activating struct {
	At string `json:"at,omitempty" maxLength:"100" doc:"When to request the activation: an RFC 3339 timestamp, or a local time and time zone. Default: now." example:"2026-03-03 10:00 America/Chicago"`
}

// Activation is the wish that a carrier activates the numbers of a cutover.
type Activation struct {
	Cutover string     `json:"cutover"`
	Carrier string     `json:"carrier"`
	Order   string     `json:"order" doc:"The carrier's ID for the port order."`
	At      time.Time  `json:"at" doc:"The scheduled time for sending the activation request to the carrier."`
	Asked   *time.Time `json:"asked,omitempty" doc:"When the carrier accepted the request."`
	Proven  *time.Time `json:"proven,omitempty" doc:"When the carrier first reported a number as active. The cutover flips at that time."`
	Trouble string     `json:"trouble,omitempty" doc:"Why the numbers have not been activated. While they are not active, routing is unchanged."`
	Says    string     `json:"says" doc:"A human-readable summary."`
}

// ActivationsBy has carriers activate numbers.
func ActivationsBy(d ActivationDesk) Resource {
	return func(a *API) {
		handle(a, Op{ID: "activate-cutover", Method: http.MethodPost, Path: "/v1/cutovers/{cutover}/activate", Tag: "cutovers", Errors: []int{404, 409, 422, 503},
			Summary: "Ask the carrier to activate the numbers of an armed cutover",
			Text:    "Requires a cutover whose mode is \"on_evidence\" and an order imported from the carrier. The cutover flips automatically when the carrier reports a number as active. If the carrier declines or does not respond, routing is unchanged and operators are paged."},
			func(ctx context.Context, in *changing[Activating]) (Activation, error) {
				return d.Activate(ctx, Asker(ctx), in.Cutover, in.Body)
			})
	}
}
