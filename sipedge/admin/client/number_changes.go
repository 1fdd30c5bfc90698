package client

import (
	"context"
	"errors"
	"net/http"
	"net/url"

	"github.com/speakops/sipedge/sipedge/admin"
)

func numberPath(number string) string { return "/v1/numbers/" + url.PathEscape(number) }

// NumberChanges returns the history of a number's record, oldest first. An edge of an earlier
// release has none.
func (c *Client) NumberChanges(ctx context.Context, number string) ([]admin.RecordChange, error) {
	out := admin.RecordChanges{Changes: []admin.RecordChange{}}
	err := c.Get(ctx, numberPath(number)+"/changes", nil, &out)
	if p := new(admin.Problem); errors.As(err, &p) && p.Status == http.StatusNotFound {
		err = nil
	}
	return out.Changes, err
}

// DeleteNumberWithReason is DeleteNumber with a reason for the history, which may be empty.
func (c *Client) DeleteNumberWithReason(ctx context.Context, number string, revision uint64, reason string) (o admin.NumberOutcome, err error) {
	query := url.Values{}
	if reason != "" {
		query.Set("reason", reason)
	}
	return o, c.Do(ifMatch(ctx, revision), http.MethodDelete, numberPath(number), query, nil, &o)
}

// NumberRequests returns the changes that wait for approval.
func (c *Client) NumberRequests(ctx context.Context) (l admin.NumberRequestList, err error) {
	return l, c.Get(ctx, "/v1/number-requests", nil, &l)
}

// RequestNumberChange asks a second person to approve a change.
func (c *Client) RequestNumberChange(ctx context.Context, number string, change admin.RequestingChange) (r admin.NumberRequest, err error) {
	return r, c.post(ctx, numberPath(number)+"/request", change, &r)
}

// ApproveNumberChange approves and applies the request with that ID.
func (c *Client) ApproveNumberChange(ctx context.Context, number, id string) (o admin.NumberOutcome, err error) {
	return o, c.post(ctx, numberPath(number)+"/request/approve", admin.ApprovingRequest{ID: id}, &o)
}

// WithdrawNumberChange removes the request for a number.
func (c *Client) WithdrawNumberChange(ctx context.Context, number string) (r admin.NumberRequest, err error) {
	return r, c.Do(ctx, http.MethodDelete, numberPath(number)+"/request", nil, nil, &r)
}

// RestoreHistory restores a page of a backup's history.
func (c *Client) RestoreHistory(ctx context.Context, page map[string]string) (r admin.RestoredHistory, err error) {
	return r, c.post(ctx, "/v1/restore/history", admin.RestoringHistory{Numbers: page}, &r)
}
