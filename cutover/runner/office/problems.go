package office

import (
	"cmp"
	"context"
	"errors"
	"net/http"
	"regexp"
	"time"

	"github.com/speakops/sipedge/cutover/internal/carrier/fetch"
	"github.com/speakops/sipedge/cutover/internal/carriersync"
	"github.com/speakops/sipedge/cutover/internal/docstore"
	"github.com/speakops/sipedge/cutover/internal/orders"
	"github.com/speakops/sipedge/cutover/internal/portouts"
	"github.com/speakops/sipedge/cutover/ledger"
	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/routing/feed"
	"github.com/speakops/sipedge/sipedge/admin"
)

// statusOf maps the codes of domain errors to HTTP. The others are 409 Conflict.
var statusOf = map[orders.Code]int{
	orders.Invalid:             http.StatusUnprocessableEntity,
	orders.NoWriter:            http.StatusForbidden,
	orders.UnknownOrder:        http.StatusNotFound,
	orders.UnknownCutover:      http.StatusNotFound,
	portouts.UnknownRequest:    http.StatusNotFound,
	carriersync.UnknownCarrier: http.StatusNotFound,
}

// problemTypes maps the errors of lower layers to API problems. The first match wins.
var problemTypes = []struct {
	matches func(error) bool
	status  int
	because string
}{
	{is[*order.WallError], http.StatusUnprocessableEntity, "invalid"},
	{is[*order.Refused], http.StatusConflict, "refused"},
	{is[*order.Disapproved], http.StatusConflict, "not_approved"},
	{is[*order.OutsideWindow], http.StatusConflict, "outside_window"},
	{is[*feed.AwayError], http.StatusServiceUnavailable, "store_away"},
	{is[*ledger.UnrecoveredError], http.StatusServiceUnavailable, "store_unrecovered"},
	{is[*ledger.EmptyError], http.StatusConflict, "no_chain"},
	{is[*ledger.ExistsError], http.StatusConflict, "chain_exists"},
	{is[*ledger.PendingError], http.StatusConflict, "revision_pending"},
	{is[*ledger.ConflictError], http.StatusConflict, "conflict"},
	{is[*ledger.OverlapError], http.StatusConflict, "number_in_cutover"},
	{is[*docstore.UnreadableError], http.StatusInternalServerError, "document_unreadable"},
}

// ledgerPrefix matches the step that prefixes a ledger error. An API response does not need it.
var ledgerPrefix = regexp.MustCompile(`^while [A-Za-z0-9 _.]+: `)

func is[E error](err error) bool {
	_, ok := errors.AsType[E](err)
	return ok
}

// problem translates an error for the API. It returns an unknown error as it is.
func problem(err error) error {
	if err == nil {
		return nil
	}
	if p, ok := errors.AsType[*admin.Problem](err); ok {
		return p
	}
	if e, ok := errors.AsType[*orders.Error](err); ok {
		p := admin.NewProblem(cmp.Or(statusOf[e.Code], http.StatusConflict), string(e.Code), "%s", e.Message)
		if e.Details != nil {
			p = p.Listing(e.Details)
		}
		return p
	}
	if mistakes, ok := errors.AsType[order.Mistakes](err); ok {
		all := make([]error, len(mistakes))
		for i := range mistakes {
			all[i] = errors.New(mistakes[i].String())
		}
		return admin.NewProblem(http.StatusUnprocessableEntity, "invalid", "the document is invalid; fix the listed errors").Listing(errors.Join(all...))
	}
	if is[*carriersync.CarrierError](err) {
		return carrierProblem(err)
	}
	for _, t := range problemTypes {
		if t.matches(err) {
			return admin.NewProblem(t.status, t.because, "%s", ledgerPrefix.ReplaceAllString(err.Error(), ""))
		}
	}
	if errors.Is(err, docstore.ErrRestoring) {
		return admin.NewProblem(http.StatusServiceUnavailable, "store_unrecovered", "%s", docstore.ErrRestoring).RetryAfter(2 * time.Second)
	}
	if errors.Is(err, context.DeadlineExceeded) {
		return admin.NewProblem(http.StatusServiceUnavailable, "too_slow", "Redis did not respond in time; try again")
	}
	return err
}

func carrierProblem(err error) error {
	if later, ok := errors.AsType[*fetch.LaterError](err); ok {
		when := "later"
		if later.After > 0 {
			when = "in " + later.After.String()
		}
		return admin.NewProblem(http.StatusServiceUnavailable, "carrier_away", "%s; try again %s", err, when).RetryAfter(later.After)
	}
	if refused, ok := errors.AsType[*fetch.RefusedError](err); ok && (refused.Status == http.StatusNotFound || refused.Status == http.StatusGone) {
		return admin.NewProblem(http.StatusNotFound, "no_carrier_order", "%s", err)
	}
	return admin.NewProblem(http.StatusBadGateway, "carrier_answer", "%s", err)
}

// refusal is like problem for an error from the fleet, where an unknown error is a refusal.
func refusal(err error) error {
	if p := problem(err); is[*admin.Problem](p) {
		return p
	}
	return admin.NewProblem(http.StatusConflict, "refused", "%s", err)
}
