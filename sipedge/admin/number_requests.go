package admin

import (
	"cmp"
	"context"
	"maps"
	"net/http"
	"slices"
	"strconv"
	"time"

	"github.com/speakops/sipedge/routing/feed"
)

// NumberRequestStore holds the changes that wait for a second person. Errors: *Problem.
type NumberRequestStore interface {
	List(context.Context) ([]NumberRequest, error)
	// Add sets ID and Expires, and replaces any other request for the number.
	Add(context.Context, NumberRequest) (NumberRequest, error)
	// Approve calls apply if by may approve the request, and removes it if that succeeds.
	Approve(ctx context.Context, by Person, number, id string, apply func(NumberRequest) error) error
	Withdraw(ctx context.Context, by Person, number string) (NumberRequest, error)
}

// NumberRequest is a change to a number's record that waits for a second person.
type NumberRequest struct {
	ID           string            `json:"id"`
	PublicNumber string            `json:"public_number"`
	Fields       map[string]string `json:"fields"`
	Reason       string            `json:"reason,omitempty"`
	By           string            `json:"by"`
	Revision     uint64            `json:"revision" doc:"The record's revision when the change was requested, or 0 if the record did not exist. Any later change to the record invalidates the request."`
	Expires      time.Time         `json:"expires"`
}

// Assignments returns the fields as sorted FIELD=VALUE strings.
func (r *NumberRequest) Assignments() (all []string) {
	for _, name := range slices.Sorted(maps.Keys(r.Fields)) {
		all = append(all, name+"="+r.Fields[name])
	}
	return all
}

// NumberRequestList is a page of open requests.
type NumberRequestList struct {
	Requests []NumberRequest `json:"requests" nullable:"false"`
	Paging
}

// RequestingChange asks a second person to approve a change.
type RequestingChange struct {
	Fields map[string]string `json:"fields" doc:"The fields to set, in the same format as in the set-number operation."`
	Reason string            `json:"reason,omitempty" maxLength:"256"`
}

// ApprovingRequest names the request that the approver has reviewed.
type ApprovingRequest struct {
	ID string `json:"id"`
}

type numberBody[T any] struct {
	NumberPath
	Body T
}

type numberRequests struct {
	numbers
	requests NumberRequestStore
}

// NumberRequestsIn serves changes to number records that need a second person. store is nil on an
// edge that writes none.
func NumberRequestsIn(requests NumberRequestStore, store NumberStore) Resource {
	s := &numberRequests{numbers{store: store}, requests}
	const path = "/v1/numbers/{number}/request"
	return func(a *API) {
		listOf(a, Op{ID: "list-number-requests", Path: "/v1/number-requests", Tag: "numbers", Errors: []int{503}, Summary: "List the changes to number records that are awaiting approval"},
			func(ctx context.Context) ([]NumberRequest, error) { return requests.List(ctx) },
			func(r *NumberRequest) string { return r.PublicNumber },
			func(page []NumberRequest, p Paging) NumberRequestList { return NumberRequestList{page, p} })
		handle(a, Op{ID: "request-number-change", Method: http.MethodPost, Path: path, Tag: "numbers", Errors: []int{409, 422, 503},
			Summary: "Request approval to change a number record when the set-number operation returns the error \"approval_required\""}, s.request)
		handle(a, Op{ID: "approve-number-change", Method: http.MethodPost, Path: path + "/approve", Tag: "numbers", Role: Approver, Errors: []int{404, 409, 412, 422, 503},
			Summary: "Approve and apply a change requested by another operator"}, s.approve)
		handle(a, Op{ID: "withdraw-number-change", Method: http.MethodDelete, Path: path, Tag: "numbers", Errors: []int{404, 503},
			Summary: "Withdraw or decline a change request"},
			func(ctx context.Context, in *NumberPath) (NumberRequest, error) {
				return requests.Withdraw(ctx, Asker(ctx), in.Number)
			})
	}
}

func (s *numberRequests) request(ctx context.Context, in *numberBody[RequestingChange]) (r NumberRequest, err error) {
	n, err := parseNumber(in.Number)
	if err = cmp.Or(err, s.writer()); err != nil {
		return r, err
	}
	record, found, err := s.store.Get(ctx, n)
	if err != nil {
		return r, storeProblem(err, false)
	}
	r = NumberRequest{PublicNumber: n.String(), Fields: in.Body.Fields, Reason: in.Body.Reason, By: Actor(ctx)}
	if found {
		r.Revision = record.Revision
	}
	if _, err := s.apply(ctx, &r, true); err != nil {
		return r, err
	}
	return s.requests.Add(ctx, r)
}

func (s *numberRequests) approve(ctx context.Context, in *numberBody[ApprovingRequest]) (out NumberOutcome, err error) {
	err = s.requests.Approve(ctx, Asker(ctx), in.Number, in.Body.ID, func(r NumberRequest) (err error) {
		out, err = s.apply(ctx, &r, false)
		return err
	})
	return out, err
}

// apply writes a request in the name of its author, with the caller as the approver.
func (s *numberRequests) apply(ctx context.Context, r *NumberRequest, dryRun bool) (NumberOutcome, error) {
	write := &numberWrite{NumberPath: NumberPath{r.PublicNumber}, None: "*", Body: NumberChange{Fields: r.Fields, DryRun: dryRun}}
	if r.Revision != 0 {
		write.Match, write.None = strconv.FormatUint(r.Revision, 10), ""
	}
	author := feed.Author{Who: r.By, Via: "api", Reason: cmp.Or(r.Reason, r.Fields["override_reason"]), Approver: Actor(ctx)}
	return s.setAs(ctx, author, write)
}
