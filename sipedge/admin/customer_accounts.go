package admin

import (
	"context"
	"net/http"
)

// CustomerAccounts stores the records that port-out requests are compared with. Errors: *Problem.
type CustomerAccounts interface {
	CustomerAccount(ctx context.Context, customer string) (CustomerAccount, error)
	SetCustomerAccount(ctx context.Context, by Person, customer string, in CustomerAccountChange) (CustomerAccount, error)
}

// CustomerAccount is what is on file for a customer.
type CustomerAccount struct {
	Customer      string `json:"customer_assignment" example:"cust-1"`
	Name          string `json:"name,omitempty" example:"Acme Inc"`
	ZIP           string `json:"zip,omitempty" example:"62025"`
	AccountNumber string `json:"account_number,omitempty" example:"777"`
	HasPIN        bool   `json:"has_pin" doc:"Whether a PIN is on file. The PIN itself is never returned."`
}

// CustomerAccountChange changes a CustomerAccount. An omitted field is kept and an empty one is cleared.
type CustomerAccountChange struct {
	Name          *string `json:"name,omitempty" maxLength:"93"`
	ZIP           *string `json:"zip,omitempty" maxLength:"15"`
	AccountNumber *string `json:"account_number,omitempty" maxLength:"25"`
	PIN           *string `json:"pin,omitempty" writeOnly:"true" doc:"The customer's port-out PIN, up to 64 bytes. Only a salted hash is stored."`
}

// PortOutReview is the data that the gaining carrier submitted, compared with the customer's record.
type PortOutReview struct {
	Customer string         `json:"customer_assignment,omitempty" doc:"The customer that owns the numbers. Omitted unless one customer owns them all. If omitted, the request is not compared with a record."`
	Fields   []PortOutField `json:"fields"`
}

// PortOutField is one value of a port-out request.
type PortOutField struct {
	Field  string `json:"field" enum:"name,zip,account_number,pin,authorized_name,address,requested_foc,pon,lsr"`
	Sent   string `json:"sent,omitempty" doc:"The value that the gaining carrier submitted. Always omitted for the PIN."`
	Result string `json:"result,omitempty" enum:"match,mismatch,not_sent,not_on_file,not_checked" doc:"Whether the submitted value matches the customer record. Applies only to the name, ZIP code, account number and PIN. The value \"not_checked\" means that the PIN on file changed after the request arrived."`
}

// CustomerPath names a customer.
type CustomerPath struct {
	Customer string `path:"customer" minLength:"1" maxLength:"256" doc:"The customer, as it appears in the customer_assignment field of number records."`
}

// CustomerAccountsIn serves the records that port-out requests are compared with.
func CustomerAccountsIn(c CustomerAccounts) Resource {
	const path = "/v1/customers/{customer}/account"
	return func(a *API) {
		handle(a, Op{ID: "get-customer-account", Method: http.MethodGet, Path: path, Tag: "orders", Errors: []int{422, 503}, Role: Operator,
			Summary: "Get the customer record used to validate port-out requests"},
			func(ctx context.Context, in *CustomerPath) (CustomerAccount, error) {
				return c.CustomerAccount(ctx, in.Customer)
			})
		handle(a, Op{ID: "set-customer-account", Method: http.MethodPatch, Path: path, Tag: "orders", Errors: []int{422, 503},
			Summary: "Set a customer's name, ZIP code, account number or port-out PIN"},
			func(ctx context.Context, in *struct {
				CustomerPath
				Body CustomerAccountChange
			}) (CustomerAccount, error) {
				return c.SetCustomerAccount(ctx, Asker(ctx), in.Customer, in.Body)
			})
	}
}
