package membership

import (
	"context"
	"errors"
	"time"

	"github.com/speakops/sipedge/cutover"
	"github.com/speakops/sipedge/cutover/internal/peer"
)

const (
	revisionsMethod peer.Method[revisionIDs, revisions] = "revisions"
	listMethod      peer.Method[cutover.ListID, []byte] = "list"
)

// copyInterval is the delay between copies on standby. Each is valid for nearly Fleet.Guard.
const copyInterval = 200 * time.Millisecond

// revisionIDs names the revisions that the caller already has.
type revisionIDs [2]cutover.RevisionID

// revisions is a member's cutover.Pair.
type revisions struct {
	Unchanged bool              `json:"unchanged,omitempty"` // it is the caller's
	Committed *cutover.Revision `json:"committed,omitempty"`
	Prepared  *cutover.Revision `json:"prepared,omitempty"`
}

func idsOf(p cutover.Pair) (ids revisionIDs) {
	for i, r := range []*cutover.Revision{p.Committed, p.Prepared} {
		if r != nil {
			ids[i] = r.ID
		}
	}
	return ids
}

func (s *Service) serveRevisions(_ context.Context, have *revisionIDs) (revisions, error) {
	pair := s.cfg.Edge.Pair()
	switch {
	case !s.cfg.Edge.Member() || pair.Committed == nil:
		return revisions{}, errors.New("it is not a member of the fleet")
	case idsOf(pair) == *have:
		return revisions{Unchanged: true}, nil
	}
	return revisions{Committed: pair.Committed, Prepared: pair.Prepared}, nil
}

func (s *Service) serveList(_ context.Context, id *cutover.ListID) ([]byte, error) {
	list, ok := s.cfg.Edge.List(*id)
	if !ok {
		return nil, errors.New("it does not have the requested number list")
	}
	return list.Encode(), nil
}

// source is the member that an edge on standby copies from.
type source struct {
	next int // index into Peers
	pair cutover.Pair
}

// copyFromMember renews the revisions of an edge on standby. It stays with one member for as long
// as that responds.
func (s *Service) copyFromMember(ctx context.Context) {
	if !s.cfg.Edge.OnStandby() {
		return
	}
	peers, from := s.Peers(), &s.source
	for range peers {
		if s.copyFrom(ctx, peers[from.next%len(peers)].URL) == nil {
			return
		}
		from.next++
	}
}

func (s *Service) copyFrom(ctx context.Context, url string) error {
	asked, from := time.Now(), &s.source
	bounded, cancel := context.WithTimeout(ctx, 2*copyInterval)
	defer cancel()
	reply, err := revisionsMethod.Call(bounded, s.cfg.Network, url, new(idsOf(from.pair)))
	if err != nil {
		return err
	}
	if !reply.Unchanged {
		from.pair = cutover.Pair{Committed: reply.Committed, Prepared: reply.Prepared}
	}
	return s.cfg.Edge.Copy(from.pair, asked, func(id cutover.ListID) (cutover.List, error) {
		ctx, cancel := context.WithTimeout(ctx, pingTimeout)
		defer cancel()
		text, err := listMethod.Call(ctx, s.cfg.Network, url, &id)
		if err != nil {
			return cutover.List{}, err
		}
		return cutover.DecodeList(id, text)
	})
}
