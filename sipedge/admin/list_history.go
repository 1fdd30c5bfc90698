package admin

import (
	"context"
	"net/http"
	"time"
)

// historyTimeout allows for the first full list after a start, which reads every finished item.
const historyTimeout = 2 * time.Minute

// historyQuery selects part of a list that keeps finished items.
type historyQuery struct {
	ListQuery
	Since time.Time `query:"since" doc:"Exclude items that finished before this time. This is faster than a filter because excluded items are not read."`
}

// recentOrders is an OrderDesk that can leave out the orders that finished before a time.
type recentOrders interface {
	OrdersSince(context.Context, time.Time) ([]Order, error)
}

// recentCutovers is a CutoverReader that can leave out the cutovers that finished before a time.
type recentCutovers interface {
	CutoversSince(context.Context, time.Time) ([]Cutover, error)
}

func ordersSince(d OrderDesk) func(context.Context, time.Time) ([]Order, error) {
	if recent, ok := d.(recentOrders); ok {
		return recent.OrdersSince
	}
	return func(ctx context.Context, _ time.Time) ([]Order, error) { return d.Orders(ctx) }
}

func cutoversSince(d CutoverReader) func(context.Context, time.Time) ([]Cutover, error) {
	if recent, ok := d.(recentCutovers); ok {
		return recent.CutoversSince
	}
	return func(ctx context.Context, _ time.Time) ([]Cutover, error) { return d.Cutovers(ctx) }
}

// historyOf is like listOf for a list with the parameter since.
func historyOf[T, Out any](a *API, op Op, items func(context.Context, time.Time) ([]T, error), key func(*T) string, respond func([]T, Paging) Out) {
	op.Method, op.Errors, op.Within = http.MethodGet, append(op.Errors, http.StatusUnprocessableEntity), historyTimeout
	handle(a, op, func(ctx context.Context, q *historyQuery) (out Out, err error) {
		all, err := items(ctx, q.Since)
		if err != nil {
			return out, err
		}
		page, paging, err := selectPage(all, &q.ListQuery, key)
		return respond(page, paging), err
	})
}
