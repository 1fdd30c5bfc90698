package runner

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/speakops/sipedge/cutover"
	"github.com/speakops/sipedge/cutover/ledger"
	"github.com/speakops/sipedge/routing/feed"
)

// Change is what became of a revision a person asked for.
type Change struct {
	Revision *cutover.Revision
	Differs  time.Time // cutover.Never when it changes no answer
	// Confirmed are the members that have the commit in their journals, Missing
	// those that do not say so yet. Only when none is missing is the change
	// armed: from there on the store is no longer needed.
	Confirmed []cutover.MemberID
	Missing   []cutover.MemberID
	Spread    *Spread // nil when nobody has told
}

// Armed says that every live member has journaled the commit.
func (c *Change) Armed() bool { return len(c.Missing) == 0 }

// NotAcceptedError says that a revision was aborted, and by whose silence or word.
type NotAcceptedError struct {
	ID     cutover.RevisionID
	Why    string
	Silent []Silent // members that did not acknowledge
	// Interrupted is true if Redis failed or was replaced, so the same change may succeed now.
	Interrupted bool
}

// Silent is a member that a step waits for.
type Silent struct {
	Edge cutover.MemberID
	Last time.Time // its last heartbeat, by the store's clock; zero when there is none
	Why  string    // it is not serving, by its own last word
}

func (s Silent) String() string {
	last := "never seen"
	if !s.Last.IsZero() {
		last = "last seen " + s.Last.UTC().Format(time.RFC3339)
	}
	if s.Why != "" {
		last += ", " + s.Why
	}
	return fmt.Sprintf("%s (%s)", s.Edge, last)
}

func (e *NotAcceptedError) Error() string {
	text := "the change was not accepted, and routing is unchanged: " + e.Why
	if len(e.Silent) > 0 {
		text += fmt.Sprintf("; no response from %v. Start the edge, or if it is permanently stopped: %s", e.Silent, e.Silent[0].Edge.OffCommand())
	}
	return text
}

// UnconfirmedError says that nobody knows yet what became of a change.
type UnconfirmedError struct {
	ID  cutover.RevisionID
	Err error
}

func (e *UnconfirmedError) Error() string {
	return fmt.Sprintf("the outcome of change %s is not confirmed: %v. Calls that the change would reroute are rejected until the outcome is known. Check: cutoverctl store status", e.ID, e.Err)
}

func (e *UnconfirmedError) Unwrap() error { return e.Err }

// edit makes the revision that follows prev, with the lists of cutovers that
// begin in it.
type edit func(prev *cutover.Revision) (*cutover.Revision, []cutover.List, error)

// proposer puts revisions before the fleet and waits for its answer.
type proposer struct {
	*state
	// turn queues this edge's proposals in the order of their arrival. The fleet decides on one
	// revision at a time, so only the head of the queue competes with other edges.
	turn chan struct{}
}

func newProposer(s *state) *proposer { return &proposer{s, make(chan struct{}, 1)} }

type nameKey struct{}

// Named sets the ID of the revision that Begins, Turn, Cancel or Settle proposes with the returned
// context. New code passes the ID to Apply instead.
func Named(ctx context.Context, id cutover.RevisionID) context.Context {
	return context.WithValue(ctx, nameKey{}, id)
}

// namedIn returns the ID that Named put into ctx, or a new one.
func namedIn(ctx context.Context) cutover.RevisionID {
	if id, ok := ctx.Value(nameKey{}).(cutover.RevisionID); ok {
		return id
	}
	return NewRevisionID()
}

// change proposes the result of e as revision id, starts over if another revision comes first, and
// waits until it is armed or aborted. ctx bounds the wait.
func (p *proposer) change(ctx context.Context, id cutover.RevisionID, who, note string, e edit) (*Change, error) {
	asked, made, err := p.propose(ctx, id, who, note, e)
	if err != nil {
		return nil, err
	}
	p.poke()
	return p.outcome(ctx, asked, made)
}

// propose waits for its turn and makes the revision the pending one.
func (p *proposer) propose(ctx context.Context, id cutover.RevisionID, who, note string, e edit) (asked ledger.Proposal, made ledger.Proposed, err error) {
	select {
	case p.turn <- struct{}{}:
		defer func() { <-p.turn }()
	case <-ctx.Done():
		return asked, made, errors.New("timed out waiting for the fleet to finish earlier changes; check: cutoverctl store status")
	}
	for {
		s, err := p.ready(ctx)
		if feed.IsAway(err) || errors.Is(err, ctx.Err()) && err != nil {
			return asked, made, &NotAcceptedError{ID: id, Why: "it could not be sent to the edges: " + err.Error(), Interrupted: true}
		}
		if err != nil {
			return asked, made, err
		}
		next, lists, err := e(s.Committed)
		if err != nil {
			return asked, made, err
		}
		next.ID = id // a refused attempt leaves no trace of it
		asked = ledger.Proposal{Generation: s.Generation, Previous: s.Committed, Revision: next, Lists: append(lists, p.storage.listsOf(next)...), Who: who, Note: note}
		made, err = p.opts.Chain.Propose(ctx, asked)
		for feed.IsAway(err) && sleep(ctx, p.opts.Poll) == nil {
			made, err = p.opts.Chain.Propose(ctx, asked) // only the reply may be lost; a repeat gets the same one
		}
		switch {
		case is[*ledger.StaleError](err), is[*ledger.PendingError](err):
			continue // another edge came first
		case is[*ledger.GenerationError](err), is[*ledger.UnrecoveredError](err), is[*ledger.EmptyError](err), is[*ledger.AbortedError](err):
			return asked, ledger.Proposed{Revision: next}, nil // outcome finds out whether it survived
		case err != nil && (feed.IsAway(err) || ctx.Err() != nil):
			return asked, made, &UnconfirmedError{id, err}
		}
		return asked, made, err
	}
}

func is[E error](err error) bool {
	_, ok := errors.AsType[E](err)
	return ok
}

// ready waits until the store can take a proposal: it answers, is recovered and
// has nothing pending. When ctx ends first, the error says what it waited for.
func (p *proposer) ready(ctx context.Context) (ledger.Status, error) {
	for {
		s, err := p.opts.Chain.Status(ctx)
		switch {
		case err != nil:
		case s.Empty:
			err = errors.New("Redis is not initialized. For a new installation: cutoverctl store init --reason \"initial setup\"") //nolint:staticcheck // a proper noun
		case !s.Recovered:
			err = fmt.Errorf("cannot make changes until Redis has recovered: %w", s.Blocked)
		case s.Pending != nil:
			err = &ledger.PendingError{Pending: s.Pending.ID, Proposer: s.Proposer, Deadline: s.Deadline, Waiting: s.Waiting}
		case s.Committed == nil:
			err = errors.New("no edge has joined the fleet yet; start one and wait until it is ready")
		default:
			return s, nil
		}
		wait := p.opts.Poll
		if s.Recovered && s.Pending != nil {
			wait = busy
		}
		if sleep(ctx, wait) != nil {
			return s, err
		}
	}
}

// outcome waits until a proposal is committed and journaled everywhere, or is over.
func (p *proposer) outcome(ctx context.Context, asked ledger.Proposal, made ledger.Proposed) (*Change, error) {
	id := made.Revision.ID
	for {
		s, err := p.opts.Chain.Status(ctx, id)
		if ctx.Err() != nil {
			return nil, &UnconfirmedError{id, ctx.Err()}
		}
		switch {
		case err != nil: // the store may be back in a moment
		case slices.Contains(s.Aborted, id) && p.prepares(id):
			// The abort is not reported yet. A failover could lose it, and a recovery would then
			// commit the revision if every journal still had it prepared. That cannot happen any
			// more once the abort is in the journal of this edge.
		case slices.Contains(s.Aborted, id):
			return nil, p.rejected(ctx, asked, &s)
		case s.Committed == nil || s.Committed.Number < made.Revision.Number:
			// A recovery commits or aborts every revision that a member has prepared.
			if s.Recovered && s.Generation.Above(asked.Generation) && revisionID(s.Pending) != id {
				return nil, &NotAcceptedError{ID: id, Why: "Redis lost the change in a restart or failover", Interrupted: true}
			}
		case s.Committed.ID == id:
			made.Revision = s.Committed
			return p.confirmed(ctx, made, s.Off)
		case s.Committed.Number == made.Revision.Number:
			return nil, &NotAcceptedError{ID: id, Why: fmt.Sprintf("another change was committed first (revision %d, %s)", s.Committed.Number, s.Committed.ID), Interrupted: true}
		default:
			switch overtaken, err := p.overtaken(made.Revision, &s); {
			case err != nil:
				return nil, err
			case overtaken:
				return p.confirmed(ctx, made, s.Off)
			}
		}
		if err := sleep(ctx, busy); err != nil {
			return nil, &UnconfirmedError{id, err}
		}
	}
}

// overtaken says whether the revision in force came after a proposal. It need not have:
// a store that lost the proposal with its last writes may have gone on from the revision
// before, by another one. The error is that of a change that did not happen, or of one
// of which nobody can tell; false without one asks to wait.
func (p *proposer) overtaken(rev *cutover.Revision, s *ledger.Status) (bool, error) {
	switch was := p.lineage.at(rev.Number); {
	case was == rev.ID, s.Recovered && slices.Contains(s.Passed, rev.ID):
		return true, nil
	case was != "":
		return false, &NotAcceptedError{ID: rev.ID, Why: fmt.Sprintf("Redis lost its most recent writes, including this change, and another change was committed instead (revision %d, %s)", rev.Number, was), Interrupted: true}
	}
	// Other edges may have seen it, and no store need remember: this one is not told
	// more by waiting once it knows the revision in force.
	if own := p.Pair().Committed; own != nil && own.Number >= s.Committed.Number {
		return false, &UnconfirmedError{rev.ID, fmt.Errorf("the fleet is at revision %d, and neither Redis nor this edge has a record of revision %d", s.Committed.Number, rev.Number)}
	}
	return false, nil
}

// confirmed waits for the word of every live member that the commit is in its
// journal, at most until ctx ends.
func (p *proposer) confirmed(ctx context.Context, made ledger.Proposed, off []cutover.MemberID) (*Change, error) {
	c := &Change{Revision: made.Revision, Differs: made.Differs}
	for {
		c.Confirmed, c.Missing = nil, nil
		beats, err := p.Fleet(ctx)
		for _, m := range made.Revision.Members {
			i := slices.IndexFunc(beats, func(b Beat) bool { return b.Edge == m })
			if i >= 0 && beats[i].Spread != nil && beats[i].Spread.ID == made.Revision.ID {
				c.Spread = beats[i].Spread
			}
			switch {
			case i >= 0 && beats[i].Number >= made.Revision.Number:
				c.Confirmed = append(c.Confirmed, m)
			case !slices.Contains(off, m):
				c.Missing = append(c.Missing, m)
			}
		}
		if err == nil && c.Armed() {
			return c, nil
		}
		if err := sleep(ctx, busy); err != nil {
			return c, &UnconfirmedError{made.Revision.ID, fmt.Errorf("the change is committed, but these edges have not confirmed saving it: %v", c.Missing)}
		}
	}
}

// rejected words an abort: a member's reason, an operator's, or who was silent.
func (p *proposer) rejected(ctx context.Context, asked ledger.Proposal, s *ledger.Status) error {
	e := &NotAcceptedError{ID: asked.Revision.ID, Why: "aborted"}
	if e.Interrupted = s.Generation != asked.Generation; e.Interrupted {
		e.Why = "Redis was restarted or failed over before every edge had received the change"
	}
	var aborted *ledger.AbortedError
	if _, err := p.opts.Chain.Propose(ctx, asked); errors.As(err, &aborted) { // a repeat is told what became of the first
		e.Why = aborted.Why
	}
	beats, err := p.Fleet(ctx)
	if err != nil {
		return e
	}
	for _, m := range asked.Revision.Members {
		i := slices.IndexFunc(beats, func(b Beat) bool { return b.Edge == m })
		switch {
		case slices.Contains(s.Off, m):
		case i < 0:
			e.Silent = append(e.Silent, Silent{Edge: m})
		case s.Now.Sub(beats[i].At) > Missing:
			e.Silent = append(e.Silent, Silent{m, beats[i].At, beats[i].Why})
		}
	}
	return e
}

func sleep(ctx context.Context, d time.Duration) error {
	select {
	case <-ctx.Done():
		return ctx.Err()
	case <-time.After(d):
		return nil
	}
}

// lineage is what the last revisions in force were, by number, as far as this edge
// has seen them: a store that was recovered knows the last one only.
type lineage struct {
	mu  sync.Mutex
	ids map[uint64]cutover.RevisionID
}

// remembered bounds it: whoever waits for a revision does so for seconds.
const remembered = 256

// note takes the revision in force. It names the one before.
func (l *lineage) note(rev *cutover.Revision) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.ids[rev.Number] == rev.ID {
		return
	}
	if l.ids == nil {
		l.ids = map[uint64]cutover.RevisionID{}
	}
	l.ids[rev.Number] = rev.ID
	if rev.Previous != "" {
		l.ids[rev.Number-1] = rev.Previous
	}
	for n := range l.ids {
		if n+remembered < rev.Number {
			delete(l.ids, n)
		}
	}
}

// at is the revision of that number, "" when this edge has not seen it.
func (l *lineage) at(number uint64) cutover.RevisionID {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.ids[number]
}
