package admin

import (
	"context"
	"net/http"
)

// NumberHistorian knows what has happened to numbers. Errors: *Problem.
type NumberHistorian interface {
	NumberHistory(ctx context.Context, number string) (NumberHistory, error)
}

// NumberHistory is the orders that a number is or was in, and what happened to them.
type NumberHistory struct {
	Orders  []Order        `json:"orders" nullable:"false"`
	Entries []JournalEntry `json:"entries" nullable:"false" doc:"Up to 1,000 journal entries for the number's orders and their cutovers, oldest first."`
}

// NumberHistoryOf shows what has happened to a number.
func NumberHistoryOf(h NumberHistorian) Resource {
	return func(a *API) {
		handle(a, Op{ID: "get-number-history", Method: http.MethodGet, Path: "/v1/numbers/{number}/history", Tag: "numbers", Errors: []int{422, 503},
			Summary: "Get a number's current and past port orders and their journal entries"},
			func(ctx context.Context, in *NumberPath) (NumberHistory, error) {
				n, err := parseNumber(in.Number)
				if err != nil {
					return NumberHistory{}, err
				}
				x, err := h.NumberHistory(ctx, n.String())
				x.Orders, x.Entries = some(x.Orders), some(x.Entries)
				for i := range x.Entries {
					x.Entries[i].Fields = some(x.Entries[i].Fields)
				}
				return x, err
			})
	}
}
