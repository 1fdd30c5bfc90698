package admin

import (
	"context"
	"net/http"
)

// PlanRemover deletes what was planned by mistake: orders and cutovers that never
// had any force. Errors of its methods: *Problem.
type PlanRemover interface {
	// DeleteOrder deletes an order and the cutovers planned for it. Number records
	// stay as they are.
	DeleteOrder(ctx context.Context, by Person, id, reason string) error
	DeleteCutover(ctx context.Context, by Person, id, reason string) error
}

// Deleting is a person's word that something was planned by mistake.
type Deleting struct {
	Reason  string `json:"reason" minLength:"1" maxLength:"256" doc:"The reason to record in the journal."`
	Confirm string `json:"confirm" doc:"The ID of the order or cutover, repeated to confirm the deletion."`
}

// Deleted says that it is gone.
type Deleted struct {
	Deleted string `json:"deleted"`
}

// PlansRemovedBy deletes what was planned by mistake.
func PlansRemovedBy(d PlanRemover) Resource {
	one := func(ctx context.Context, id string, in Deleting, remove func(context.Context, Person, string, string) error) (Deleted, error) {
		if in.Confirm != id {
			return Deleted{}, NewProblem(http.StatusUnprocessableEntity, "not_confirmed", "the deletion is not confirmed; set the \"confirm\" field to %.80q", id)
		}
		return Deleted{id}, remove(ctx, Asker(ctx), id, in.Reason)
	}
	return func(a *API) {
		handle(a, Op{ID: "delete-order", Method: http.MethodPost, Path: "/v1/orders/{order}/delete", Tag: "orders", Errors: []int{404, 409, 422, 503},
			Summary: "Delete an order created by mistake, along with its cutovers",
			Text:    "Only an order that has never changed routing can be deleted. Number records are not affected, and the journal keeps the order's history."},
			func(ctx context.Context, in *struct {
				OrderPath
				Body Deleting
			}) (Deleted, error) {
				return one(ctx, in.Order, in.Body, d.DeleteOrder)
			})
		handle(a, Op{ID: "delete-cutover", Method: http.MethodPost, Path: "/v1/cutovers/{cutover}/delete", Tag: "cutovers", Errors: []int{404, 409, 422, 503},
			Summary: "Delete a cutover that was planned by mistake", Text: "Only a cutover that has never changed routing can be deleted. Its order is not affected."},
			func(ctx context.Context, in *changing[Deleting]) (Deleted, error) {
				return one(ctx, in.Cutover, in.Body, d.DeleteCutover)
			})
	}
}
