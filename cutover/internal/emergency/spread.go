package emergency

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/speakops/sipedge/cutover"
	"github.com/speakops/sipedge/cutover/internal/docstore"
	"github.com/speakops/sipedge/cutover/internal/membership"
	"github.com/speakops/sipedge/cutover/internal/peer"
	"github.com/speakops/sipedge/cutover/ledger"
	"github.com/speakops/sipedge/routing"
)

const exchangeMethod peer.Method[exchange, exchange] = "emergency"

const (
	exchangeTimeout  = 1500 * time.Millisecond
	exchangeInterval = time.Second

	kind       = "emergency" // of the document and of the journal entry
	documentID = "switches"
)

// exchange is both the request and the response. Switches are sent only if the digests differ.
type exchange struct {
	Edge     cutover.MemberID `json:"edge"`
	Digest   string           `json:"digest"`
	Switches set              `json:"switches,omitempty"`
	Problem  string           `json:"problem,omitempty"`
}

// Delivery is whether an edge has this edge's switches.
type Delivery struct {
	Edge    cutover.MemberID
	Reached bool
	Problem string // why it was not reached, or why it could not save them
}

func (s *Service) serveExchange(_ context.Context, x *exchange) (exchange, error) {
	known := s.current()
	if len(x.Switches) > 0 {
		known = s.merge(x.Switches)
	}
	reply := exchange{Edge: s.cfg.Edge.Self(), Digest: known.digest(), Problem: s.saveProblem()}
	if reply.Digest != x.Digest {
		reply.Switches = known
	}
	return reply, nil
}

// exchangeWith makes this edge and p have the same switches.
func (s *Service) exchangeWith(ctx context.Context, p membership.Peer) Delivery {
	request := exchange{Digest: s.current().digest()}
	for {
		reply, err := exchangeMethod.Call(ctx, s.cfg.Network, p.URL, &request)
		if err == nil && reply.Edge.Name() != p.Edge.Name() {
			err = fmt.Errorf("the address %s belongs to a different edge (%s); set edge.peer_listen", p.URL, reply.Edge.Name())
		}
		if err != nil {
			return Delivery{Edge: p.Edge, Problem: err.Error()}
		}
		known := s.current()
		if len(reply.Switches) > 0 {
			known = s.merge(reply.Switches)
		}
		if request.Switches != nil || known.digest() == reply.Digest {
			return Delivery{Edge: reply.Edge, Reached: true, Problem: reply.Problem}
		}
		request = exchange{Digest: known.digest(), Switches: append(set{}, known...)}
	}
}

// exchangeAll returns one Delivery for each other edge. It leaves out those that stopped cleanly
// and do not respond; they ask for the switches when they start.
func (s *Service) exchangeAll(ctx context.Context) (all []Delivery) {
	ctx, cancel := context.WithTimeout(ctx, exchangeTimeout)
	defer cancel()
	peers := s.cfg.Peers()
	results := make([]Delivery, len(peers))
	var wg sync.WaitGroup
	for i, p := range peers {
		wg.Go(func() { results[i] = s.exchangeWith(ctx, p) })
	}
	wg.Wait()
	for i, d := range results {
		name := d.Edge.Name()
		listed := name == s.cfg.Edge.Self().Name() || slices.ContainsFunc(all, func(o Delivery) bool { return o.Edge.Name() == name })
		if !listed && (d.Reached || !peers[i].Stopping) {
			all = append(all, d)
		}
	}
	return all
}

// Run asks the other edges for their switches, then keeps offering them this edge's, until ctx is
// done. While Redis is down it also sends the alerts.
func (s *Service) Run(ctx context.Context) {
	defer func() {
		s.mu.Lock()
		defer s.mu.Unlock()
		if s.expiry != nil {
			s.expiry.Stop()
		}
	}()
	var pages sync.WaitGroup
	defer pages.Wait()
	tick := time.NewTicker(exchangeInterval)
	defer tick.Stop()
	for s.exchangeAll(ctx); ; {
		select {
		case <-ctx.Done():
			return
		case sw := <-s.pages:
			pages.Go(func() { s.page(ctx, &sw) })
		case <-tick.C:
			if len(s.current()) > 0 {
				s.exchangeAll(ctx)
			}
		}
	}
}

// page posts the alert for a switch to the webhooks, unless it reaches the journal promptly.
func (s *Service) page(ctx context.Context, sw *Switch) {
	inRedis := func(context.Context) bool { return !s.unstored() }
	if !docstore.Poll(ctx, 2*time.Second, 100*time.Millisecond, inRedis) && ctx.Err() == nil {
		s.log.Failure("cannot send the alert for an emergency switch", s.cfg.Edge.Notify(ctx, "emergency/"+sw.ID, note(sw)))
	}
}

func (s *Service) unstored() bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.stored != s.set.digest()
}

// Workers returns the jobs that keep this edge's switches and those in Redis the same: one for
// changes in Redis, and one for changes here.
func (s *Service) Workers() []docstore.Worker {
	recovered := func() bool { v := s.cfg.Edge.View(); return v.Err == nil && v.Recovered }
	return []docstore.Worker{
		{Name: "read emergency switches", On: []string{kind}, Enabled: recovered, Run: s.sync},
		{Name: "record emergency switches", Enabled: func() bool { return s.unstored() && recovered() }, Run: func(ctx context.Context, pass *docstore.Pass) error {
			pass.At(time.Unix(1, 0)) // again whenever it is enabled
			return s.sync(ctx, pass)
		}},
	}
}

// sync merges with the document in Redis. A switch enters the journal in the same step in which it
// enters the document, and so exactly once.
func (s *Service) sync(ctx context.Context, _ *docstore.Pass) error {
	for {
		doc, err := s.shared.Get(ctx, documentID)
		if err != nil {
			return err
		}
		known := s.merge(doc.Value)
		i := slices.IndexFunc(known, func(sw Switch) bool { return doc.Value.find(sw.ID) == nil })
		if i < 0 {
			s.mu.Lock()
			defer s.mu.Unlock()
			s.stored = known.digest()
			return nil
		}
		n := note(&known[i])
		doc.Value = doc.Value.merge(known[i:i+1], time.Now())
		if _, err = s.shared.Put(ctx, doc, n); err == nil {
			err = s.journal.Page(ctx, "fleet", "emergency/"+known[i].ID, n)
		}
		if docstore.IgnoreConflict(err) != nil {
			return err
		}
	}
}

// note returns the journal entry of a switch. The audit reads it.
func note(sw *Switch) ledger.Note {
	text := fmt.Sprintf("emergency switch: calls to %s go to %s until %s: %s", count(len(sw.Numbers)), sw.To, sw.Until.Format(time.RFC3339), sw.Reason)
	if sw.To == routing.AuthorityNone {
		text = fmt.Sprintf("emergency switch ended for %s: %s", count(len(sw.Numbers)), sw.Reason)
	}
	n := ledger.Note{Kind: kind, Who: sw.By, Detail: docstore.Detail(docstore.Fields{
		"page": true, "text": text, "id": sw.ID, "to": sw.To, "cutovers": sw.Cutovers, "numbers": sw.Named, "from": sw.At, "until": sw.Until})}
	if len(sw.Cutovers) == 1 {
		n.Cutover = sw.Cutovers[0]
	}
	return n
}

func count(numbers int) string {
	if numbers == 1 {
		return "1 number"
	}
	return fmt.Sprint(numbers, " numbers")
}
