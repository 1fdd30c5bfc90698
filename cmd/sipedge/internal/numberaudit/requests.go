package numberaudit

import (
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/speakops/sipedge/cutover/ledger"
	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/routing/feed"
	"github.com/speakops/sipedge/sipedge/admin"
)

const (
	requestKind = "number_requests" // by number
	requestLife = 24 * time.Hour
	maxRequests = 1000
)

// storedRequest is a request with the fingerprint of its author's token.
type storedRequest struct {
	admin.NumberRequest
	Credential string `json:"credential"`
}

// checkApproval returns why by may not approve r, or "".
func (r *storedRequest) checkApproval(by order.Person, policy order.Policy) string {
	if policy.SecondPerson && by.Is(r.By) {
		return fmt.Sprintf("%s requested this change, so a second person must approve it", r.By)
	}
	return policy.Revoked(order.Person{Name: r.By, Role: order.Operator}, r.Credential)
}

// Requests holds the changes that wait for a second person, one per number. It implements
// admin.NumberRequestStore.
type Requests struct {
	docs   *ledger.Documents
	policy func() order.Policy
	now    func() time.Time
}

// NewRequests returns the fleet's Requests. now returns store time.
func NewRequests(chain *ledger.Ledger, policy func() order.Policy, now func() time.Time) (*Requests, error) {
	docs, err := chain.Documents(requestKind)
	return &Requests{docs, policy, now}, err
}

// open returns the requests that have not expired, by number, and deletes the others.
func (s *Requests) open(ctx context.Context) (map[string]storedRequest, error) {
	docs, err := s.docs.All(ctx)
	all := map[string]storedRequest{}
	for _, doc := range docs {
		var r storedRequest
		if json.Unmarshal(doc.Bytes, &r) == nil && s.now().Before(r.Expires) {
			all[doc.ID] = r
		} else {
			_, _ = s.docs.Write(ctx, ledger.Change{ID: doc.ID, Expect: ledger.Expect(doc.Revision)}) // retried on the next read
		}
	}
	return all, unavailable(err)
}

// List implements admin.NumberRequestStore.
func (s *Requests) List(ctx context.Context) (list []admin.NumberRequest, err error) {
	all, err := s.open(ctx)
	for _, number := range slices.Sorted(maps.Keys(all)) {
		list = append(list, all[number].NumberRequest)
	}
	return list, err
}

// Add implements admin.NumberRequestStore.
func (s *Requests) Add(ctx context.Context, r admin.NumberRequest) (admin.NumberRequest, error) {
	all, err := s.open(ctx)
	if err != nil {
		return r, err
	}
	if len(all) >= maxRequests {
		return r, admin.NewProblem(http.StatusConflict, "too_many_requests_open", "too many change requests are waiting for approval (%d); approve or withdraw some first", len(all))
	}
	r.ID, r.Expires = rand.Text()[:10], s.now().Add(requestLife).UTC().Truncate(time.Second)
	text, err := json.Marshal(storedRequest{r, s.policy().Credential(r.By)})
	if err != nil {
		return r, err
	}
	_, err = s.docs.Write(ctx, ledger.Change{ID: r.PublicNumber, Bytes: text, Unindexed: true, Note: requestNote("number_change_requested", r.By, &r)})
	return r, unavailable(err)
}

// Approve implements admin.NumberRequestStore.
func (s *Requests) Approve(ctx context.Context, by admin.Person, number, id string, apply func(admin.NumberRequest) error) error {
	r, err := s.get(ctx, number)
	if err != nil {
		return err
	}
	if r.ID != id {
		return admin.NewProblem(http.StatusConflict, "conflict", "the request for %s has changed since you reviewed it; review it again", number)
	}
	if why := r.checkApproval(order.Person{Name: by.Name}, s.policy()); why != "" {
		return admin.NewProblem(http.StatusConflict, "disapproved", "%s", why)
	}
	if err := apply(r.NumberRequest); err != nil {
		return err
	}
	_, _ = s.docs.Write(ctx, ledger.Change{ID: number}) // if it stays, its revision keeps it from being applied again
	return nil
}

// Withdraw implements admin.NumberRequestStore.
func (s *Requests) Withdraw(ctx context.Context, by admin.Person, number string) (admin.NumberRequest, error) {
	r, err := s.get(ctx, number)
	if err == nil {
		_, err = s.docs.Write(ctx, ledger.Change{ID: number, Note: requestNote("number_change_withdrawn", by.Name, &r.NumberRequest)})
	}
	return r.NumberRequest, unavailable(err)
}

func (s *Requests) get(ctx context.Context, number string) (storedRequest, error) {
	all, err := s.open(ctx)
	r, ok := all[number]
	if err == nil && !ok {
		err = admin.NewProblem(http.StatusNotFound, "request_unknown", "no change to %s is waiting for approval; see cutoverctl numbers requests", number)
	}
	return r, err
}

func requestNote(kind, who string, r *admin.NumberRequest) ledger.Note {
	return note(kind, who, struct {
		Text string `json:"text"`
		*admin.NumberRequest
	}{r.PublicNumber + " " + strings.Join(r.Assignments(), ", ") + feed.Author{Reason: r.Reason}.Details(), r})
}

func unavailable(err error) error {
	if problem := new(admin.Problem); err == nil || errors.As(err, &problem) {
		return err
	}
	return admin.NewProblem(http.StatusServiceUnavailable, "store_away", "cannot access change requests in Redis: %s", err)
}
