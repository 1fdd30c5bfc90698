package main

import "github.com/speakops/sipedge/sipedge/admin"

// selectorFlags pick cutovers or orders instead of naming them.
type selectorFlags struct {
	All      bool   `group:"Select instead of naming" help:"Select all that the command applies to."`
	Due      string `group:"Select instead of naming" placeholder:"DAY" help:"Select those due today, tomorrow or on a date such as 2026-03-03."`
	Customer string `group:"Select instead of naming" placeholder:"CUSTOMER" help:"Select those of a customer."`
	Losing   string `group:"Select instead of naming" placeholder:"PROVIDER" help:"Select those that leave a provider."`
}

func (f *selectorFlags) selector() admin.Selector { return admin.Selector(*f) }
