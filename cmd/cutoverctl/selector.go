package main

import "github.com/speakops/sipedge/sipedge/admin"

// selectorFlags pick cutovers or orders instead of naming them.
type selectorFlags struct {
	All      bool   `group:"Selection (instead of IDs)" help:"Select all eligible orders or cutovers."`
	Due      string `group:"Selection (instead of IDs)" placeholder:"DAY" help:"Select by due date: today, tomorrow or a date such as 2026-03-03."`
	Customer string `group:"Selection (instead of IDs)" placeholder:"CUSTOMER" help:"Select by customer."`
	Losing   string `group:"Selection (instead of IDs)" placeholder:"PROVIDER" help:"Select by losing provider."`
}

func (f *selectorFlags) selector() admin.Selector { return admin.Selector(*f) }
