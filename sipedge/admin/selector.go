package admin

import (
	"fmt"
	"time"

	"github.com/speakops/sipedge/routing"
)

// Selector picks cutovers or orders. An item must meet every condition that is set.
type Selector struct {
	All      bool   `json:"all,omitempty" doc:"Select all items."`
	Due      string `json:"due,omitempty" maxLength:"10" doc:"Select items that are due on this date: \"today\", \"tomorrow\" or YYYY-MM-DD. Each item's own time zone is used." example:"2026-03-03"`
	Customer string `json:"customer,omitempty" maxLength:"256"`
	Losing   string `json:"losing,omitempty" maxLength:"256" doc:"Select items with this losing provider."`
}

// Check returns an error if Due is not valid.
func (s Selector) Check() error {
	if _, err := time.Parse(time.DateOnly, s.day(time.Time{})); s.Due != "" && err != nil {
		return fmt.Errorf("due: invalid date %.40q; use \"today\", \"tomorrow\" or a date such as 2026-03-03", s.Due)
	}
	return nil
}

// day returns Due as a date, in the time zone of now.
func (s Selector) day(now time.Time) string {
	switch s.Due {
	case "today":
		return now.Format(time.DateOnly)
	case "tomorrow":
		return now.AddDate(0, 0, 1).Format(time.DateOnly)
	}
	return s.Due
}

// Matches reports whether an item is selected. due is zero if it has no date.
func (s Selector) Matches(customer, losing string, due time.Time, zone string, now time.Time) bool {
	if s.Customer != "" && !routing.SameName(s.Customer, customer) || s.Losing != "" && !routing.SameName(s.Losing, losing) {
		return false
	}
	if s.Due == "" {
		return true
	}
	in, err := time.LoadLocation(zone)
	if err != nil {
		in = time.UTC
	}
	return !due.IsZero() && due.In(in).Format(time.DateOnly) == s.day(now.In(in))
}
