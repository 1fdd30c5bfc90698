package admin

import (
	"reflect"

	"github.com/danielgtaylor/huma/v2"
)

// describeEvents writes into the document what tell-order takes. The order itself checks an
// event, and names every mistake.
func describeEvents(a *API) {
	body := a.huma.OpenAPI().Paths["/v1/orders/{order}/events"].Post.RequestBody.Content["application/json"]
	s := &huma.Schema{Description: "A port order event.", Discriminator: &huma.Discriminator{PropertyName: "event", Mapping: map[string]string{}}}
	for _, ev := range orderEvents {
		t := reflect.TypeOf(ev)
		ref := a.huma.OpenAPI().Components.Schemas.Schema(t, true, "")
		name, _ := t.FieldByName("Event")
		s.OneOf = append(s.OneOf, ref)
		s.Discriminator.Mapping[name.Tag.Get("enum")] = ref.Ref
	}
	body.Schema = s
}

// orderEvents describe what package order decodes.
var orderEvents = []any{eventAdvanced{}, eventAccountChecked{}, eventLOASigned{}, eventFOCReceived{}, eventExceptionRaised{}, eventExceptionCleared{},
	eventServiceChanged{}, eventCancelAsked{}, eventCancelWithdrawn{}, eventCancelConfirmed{}, eventActivationSeen{}, eventSnapbackAsked{}}

type (
	eventAdvanced struct {
		Event string `json:"event" enum:"advanced" doc:"The order moved to another porting_state."`
		To    string `json:"to" doc:"The new porting_state. For a state that results from an FOC, exception, cancellation or flip, send the corresponding event instead of this one." example:"submitted"`
	}
	eventAccountChecked struct {
		Event  string `json:"event" enum:"account_checked" doc:"The losing provider validated the name, address, account number and PIN against the CSR."`
		State  string `json:"state" enum:"not_started,pending,validated,failed"`
		Detail string `json:"detail,omitempty" doc:"The details of any mismatch."`
	}
	eventLOASigned struct {
		Event string         `json:"event" enum:"loa_signed" doc:"The customer signed the letter of authorization (LOA)."`
		LOA   eventSignature `json:"loa"`
	}
	eventSignature struct {
		Version string `json:"version,omitempty" doc:"The LOA version. Default: the time it was signed."`
		Signed  string `json:"signed" format:"date-time"`
		Signer  string `json:"signer,omitempty"`
	}
	eventFOCReceived struct {
		Event string          `json:"event" enum:"foc_received" doc:"A new or revised firm order commitment (FOC) was received. This cancels any cutover that was armed for the previous FOC."`
		FOC   eventCommitment `json:"foc"`
	}
	eventCommitment struct {
		Version string `json:"version,omitempty" doc:"The FOC version. Default: a value derived from the FOC's date and time."`
		Due     string `json:"due" doc:"The FOC date, as a local time and time zone." example:"2026-03-03 10:00 America/Chicago"`
		Until   string `json:"until,omitempty" doc:"The end of the FOC window."`
		Since   string `json:"received,omitempty" format:"date-time" doc:"When the FOC was received. Default: now."`
	}
	eventExceptionRaised struct {
		Event     string         `json:"event" enum:"exception_raised" doc:"An exception is blocking the port. This cancels any armed cutover."`
		Exception eventException `json:"exception"`
	}
	eventException struct {
		Kind   string `json:"kind" enum:"rejected,jeopardy,conflict" doc:"The exception type. rejected: the losing provider rejected the order. jeopardy: the FOC date is at risk. conflict: the port is disputed at the NPAC."`
		Side   string `json:"side,omitempty" enum:"losing,gaining" doc:"The provider that raised the exception."`
		Reason string `json:"reason" doc:"The problem and how to correct it."`
		Since  string `json:"since,omitempty" format:"date-time" doc:"When the exception was raised. Default: now."`
	}
	eventExceptionCleared struct {
		Event  string `json:"event" enum:"exception_cleared" doc:"A jeopardy or conflict was resolved. To clear a rejection, resubmit the order."`
		Kind   string `json:"kind" enum:"jeopardy,conflict"`
		Side   string `json:"side,omitempty" enum:"losing,gaining" doc:"The provider that cleared the exception. For the first six hours, only the losing provider can clear a conflict."`
		Reason string `json:"reason"`
	}
	eventCancelAsked struct {
		Event  string `json:"event" enum:"cancel_asked" doc:"Cancellation of the port was requested."`
		By     string `json:"by,omitempty" doc:"Who requested the cancellation. Default: the token's name."`
		Reason string `json:"reason"`
	}
	eventCancelWithdrawn struct {
		Event string `json:"event" enum:"cancel_withdrawn" doc:"The cancellation request was withdrawn."`
	}
	eventCancelConfirmed struct {
		Event string `json:"event" enum:"cancel_confirmed" doc:"The carriers confirmed the cancellation."`
	}
	eventActivationSeen struct {
		Event   string   `json:"event" enum:"activation_seen" doc:"Numbers were activated at the gaining provider."`
		Numbers []string `json:"numbers,omitempty" doc:"The activated numbers and ranges. Default: all numbers in the order." example:"+12025550100"`
	}
	eventServiceChanged struct {
		Event   string `json:"event" enum:"service_changed" doc:"The status of a checklist item changed. A port cannot settle until the \"e911\" item is set to \"done\" or \"not_needed\"."`
		Service string `json:"service" enum:"e911,cnam,messaging,directory,forwarding"`
		State   string `json:"state" enum:"open,done,not_needed"`
	}
	eventSnapbackAsked struct {
		Event  string `json:"event" enum:"snapback_asked" doc:"A snapback was requested. A snapback returns ported numbers to the losing provider."`
		By     string `json:"by,omitempty" doc:"Who requested the snapback. Default: the token's name."`
		Reason string `json:"reason"`
	}
)
