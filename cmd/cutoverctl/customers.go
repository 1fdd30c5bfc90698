package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"

	"golang.org/x/term"

	"github.com/speakops/sipedge/sipedge/admin"
)

type customersCmd struct {
	Show customersShowCmd `cmd:"" help:"Show a customer's record."`
	Set  customersSetCmd  `cmd:"" help:"Update a customer's record. An empty value clears the field."`
}

type customersShowCmd struct {
	Customer string `arg:"" placeholder:"CUSTOMER" help:"Customer name (the customer_assignment field in number records)."`
}

// Run implements the command.
func (c *customersShowCmd) Run(ctx context.Context, d *desk) error {
	edge, err := d.edge()
	if err != nil {
		return err
	}
	account, err := edge.CustomerAccount(ctx, c.Customer)
	if err != nil {
		return err
	}
	return showCustomer(d, &account)
}

type customersSetCmd struct {
	Customer      string  `arg:"" placeholder:"CUSTOMER" help:"Customer name (the customer_assignment field in number records)."`
	Name          *string `placeholder:"NAME" help:"Name on the account."`
	ZIP           *string `name:"zip" placeholder:"ZIP" help:"ZIP or postal code of the service address."`
	AccountNumber *string `placeholder:"NUMBER" help:"Account number that you assigned to the customer."`
	PINStdin      bool    `name:"pin-stdin" help:"Read the port-out PIN from standard input."`
}

// Run implements the command.
func (c *customersSetCmd) Run(ctx context.Context, d *desk) error {
	change := admin.CustomerAccountChange{Name: c.Name, ZIP: c.ZIP, AccountNumber: c.AccountNumber}
	if c.PINStdin {
		pin, err := readPIN(d)
		if err != nil {
			return err
		}
		change.PIN = new(strings.TrimSpace(string(pin)))
	}
	if change == (admin.CustomerAccountChange{}) {
		return badUsage{errors.New("nothing to set; specify --name, --zip, --account-number or --pin-stdin")}
	}
	edge, err := d.edge()
	if err != nil {
		return err
	}
	account, err := edge.SetCustomerAccount(ctx, c.Customer, change)
	if err != nil {
		return err
	}
	return showCustomer(d, &account)
}

// readPIN reads standard input, without echo on a terminal.
func readPIN(d *desk) ([]byte, error) {
	if f, ok := d.In.(*os.File); ok && terminal(f) {
		fmt.Fprint(d.Err, "PIN: ")
		defer fmt.Fprintln(d.Err)
		return term.ReadPassword(int(f.Fd()))
	}
	return io.ReadAll(io.LimitReader(d.In, 1<<10))
}

func showCustomer(d *desk, a *admin.CustomerAccount) error {
	return d.show(a, func(p *paper) {
		const none = "(not on file)"
		pin := none
		if a.HasPIN {
			pin = "set"
		}
		p.pairs("customer", cell{a.Customer, bold}, "name", orElse(a.Name, none), "zip", orElse(a.ZIP, none), "account number", orElse(a.AccountNumber, none), "pin", pin)
	})
}

// drawReview prints what the gaining carrier submitted and how it compares with the customer's record.
func drawReview(p *paper, r *admin.PortOutReview) {
	if r == nil {
		return
	}
	var rows [][]any
	for _, f := range r.Fields {
		rows = append(rows, []any{f.Field, f.Sent, cell{f.Result, map[string]shade{"match": good, "mismatch": bad}[f.Result]}})
	}
	p.table([]string{"FIELD", "SUBMITTED", "RESULT"}, rows)
	if r.Customer == "" {
		p.line("%s", p.in(wary, "The request was not checked against a customer record, because the requested numbers do not all belong to the same customer (customer_assignment)."))
	} else if slices.ContainsFunc(r.Fields, func(f admin.PortOutField) bool { return f.Result == "not_on_file" }) {
		p.line("%s", p.in(faint, printable(fmt.Sprintf("To add the missing fields: cutoverctl customers set %q", r.Customer))))
	}
}
