package membership

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/speakops/sipedge/cutover"
	"github.com/speakops/sipedge/cutover/internal/docstore"
	"github.com/speakops/sipedge/cutover/internal/peer"
)

const pingMethod peer.Method[ping, pong] = "ping"

const (
	pingTimeout  = 2 * time.Second
	fenceTimeout = 8 * time.Second // covers a request to Redis that the fenced edge is still waiting for
	challengeTTL = 10 * time.Second
)

type ping struct {
	From     cutover.MemberID `json:"from"`
	To       cutover.MemberID `json:"to"`
	URL      string           `json:"url"`
	Revision uint64           `json:"revision"` // the sender's committed one
	// Challenge repeats that of a recent pong. A ping without it may be a replay, and has no effect.
	Challenge time.Duration `json:"challenge"`
	Fence     bool          `json:"fence,omitempty"`
}

type pong struct {
	Edge      cutover.MemberID `json:"edge"`
	Challenge time.Duration    `json:"challenge"`
	Removed   bool             `json:"removed,omitempty"`   // the fleet goes on without the sender
	Connected bool             `json:"connected,omitempty"` // its heartbeats reach Redis, so it refuses a fence
	Stopped   time.Time        `json:"stopped,omitzero"`    // it has journaled that it takes no calls
}

// Errors of Fence.
var (
	ErrUnreachable = errors.New("it is not reachable directly")
	ErrConnected   = errors.New("it is running and in contact with Redis")
)

// challenge is a monotonic time that is unlikely to recur in another process.
func (s *Service) challenge() time.Duration {
	return time.Duration(s.started.UnixNano()) + time.Since(s.started)
}

func (s *Service) servePing(_ context.Context, p *ping) (pong, error) {
	edge := s.cfg.Edge
	view, own := edge.View(), edge.Pair().Committed
	reply := pong{Edge: edge.Self(), Challenge: s.challenge(), Connected: edge.Connected(), Stopped: edge.Stopped(),
		Removed: slices.Contains(view.Off, p.From) || edge.Member() && own != nil && own.Number > p.Revision && !own.Has(p.From)}
	if age := reply.Challenge - p.Challenge; p.From == reply.Edge || age < 0 || age > challengeTTL {
		return reply, nil
	}
	s.directory.edit(p.From, func(e *entry) {
		if e.URL == "" { // it started while Redis was down
			e.URL = p.URL
		}
		e.contact, e.contacted = time.Now(), true
	})
	if p.To == reply.Edge {
		s.reached.Store(new(time.Now()))
		if p.Fence && !reply.Connected {
			edge.Fence()
		}
	}
	return reply, nil
}

// ping contacts one edge and records the result.
func (s *Service) ping(ctx context.Context, m cutover.MemberID, fence bool) (pong, error) {
	ctx, cancel := context.WithTimeout(ctx, pingTimeout)
	defer cancel()
	edge := s.cfg.Edge
	member, own := edge.Member(), edge.Pair().Committed
	request := ping{From: edge.Self(), To: m, URL: *s.url.Load(), Fence: fence}
	if own != nil {
		request.Revision = own.Number
	}
	var url string
	s.directory.edit(m, func(e *entry) { url, request.Challenge = e.URL, e.challenge })
	reply, err := pingMethod.Call(ctx, s.cfg.Network, url, &request)
	// Any edge of the fleet can report a removal, also one that has replaced m.
	if err == nil && reply.Removed && member && edge.Member() && request.From == edge.Self() && !edge.Connected() {
		edge.Fence()
	}
	if err == nil && reply.Edge != m {
		err = fmt.Errorf("the address %s belongs to a different edge (%s); set edge.peer_listen", url, reply.Edge)
	}
	s.directory.edit(m, func(e *entry) {
		if e.challenge, e.problem = reply.Challenge, err; err == nil {
			e.contact, e.contacted = time.Now(), true
		}
	})
	return reply, err
}

func (s *Service) pingAll(ctx context.Context) {
	var wg sync.WaitGroup
	for _, p := range s.Peers() {
		wg.Go(func() { _, _ = s.ping(ctx, p.Edge, false) }) // the directory keeps the error
	}
	wg.Wait()
}

// Fence makes an edge that has lost contact with Redis stop taking calls, and returns the store
// time from which it has taken none. After that it is safe to declare the edge off.
func (s *Service) Fence(ctx context.Context, m cutover.MemberID) (stopped time.Time, err error) {
	ctx, cancel := context.WithTimeout(ctx, fenceTimeout)
	defer cancel()
	for attempt := 0; ; attempt++ {
		reply, err := s.ping(ctx, m, true)
		switch {
		case err != nil && attempt == 0:
			return stopped, fmt.Errorf("%w: %w", ErrUnreachable, err)
		case err == nil && !reply.Stopped.IsZero():
			return reply.Stopped, nil
		case err == nil && reply.Connected:
			return stopped, ErrConnected
		case !docstore.Sleep(ctx, 100*time.Millisecond):
			return stopped, errors.New("it is running, and did not confirm that it has stopped taking calls")
		}
	}
}
