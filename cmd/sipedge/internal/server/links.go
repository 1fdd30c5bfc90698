package server

import (
	"context"
	"encoding/json"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/redis/go-redis/v9"

	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/sipedge/admin"
)

// linkStore keeps view links in one Redis hash, keyed by the hash of each secret.
type linkStore struct {
	rdb    redis.Cmdable
	key    string
	people order.Directory
}

// storedLink is a link with the fingerprint of its author's token.
type storedLink struct {
	admin.ViewLink
	Credential string `json:"credential,omitempty"`
}

// maxLinks limits the number of unexpired links.
const maxLinks = 100

// Links implements admin.LinkKeeper. It deletes expired links, and omits those whose author has
// lost access.
func (s linkStore) Links(ctx context.Context) (all []admin.ViewLink, err error) {
	stored, err := s.rdb.HGetAll(ctx, s.key).Result()
	if err != nil {
		return nil, s.unavailable(err)
	}
	policy := order.Policy{Directory: s.people}
	for hash, text := range stored {
		var l storedLink
		if json.Unmarshal([]byte(text), &l) != nil || !time.Now().Before(l.Until) {
			_ = s.rdb.HDel(ctx, s.key, hash).Err() // retried on the next read
			continue
		}
		if policy.Revoked(order.Person{Name: l.By, Role: order.Operator}, l.Credential) == "" {
			l.Hash = hash
			all = append(all, l.ViewLink)
		}
	}
	slices.SortFunc(all, func(a, b admin.ViewLink) int { return strings.Compare(a.ID, b.ID) })
	return all, nil
}

// KeepLink implements admin.LinkKeeper.
func (s linkStore) KeepLink(ctx context.Context, hash string, l admin.ViewLink) error {
	all, err := s.Links(ctx)
	if err != nil {
		return err
	}
	if len(all) >= maxLinks {
		return admin.NewProblem(http.StatusConflict, "too_many_links", "the limit of %d active links has been reached; revoke one first", len(all))
	}
	author, _ := s.people.Account(l.By)
	text, err := json.Marshal(storedLink{l, author.Credential})
	if err != nil {
		return err
	}
	return s.unavailable(s.rdb.HSet(ctx, s.key, hash, text).Err())
}

// WithdrawLink implements admin.LinkKeeper.
func (s linkStore) WithdrawLink(ctx context.Context, id string) error {
	all, err := s.Links(ctx)
	if err != nil {
		return err
	}
	for _, l := range all {
		if l.ID == id {
			return s.unavailable(s.rdb.HDel(ctx, s.key, l.Hash).Err())
		}
	}
	return nil
}

func (s linkStore) unavailable(err error) error {
	if err == nil {
		return nil
	}
	return admin.NewProblem(http.StatusServiceUnavailable, "store_away", "links are stored in Redis, which is not responding: %s", err)
}
