package ledger

import (
	"fmt"
	"strings"
	"time"

	"github.com/speakops/sipedge/cutover"
)

// UnrecoveredError says that the store is not the one the chain was last
// recovered on: it was restarted, promoted or emptied. The edges bring the chain
// back by their reports; nothing is decided before.
type UnrecoveredError struct {
	Generation cutover.Generation // that the store remembers
	Changed    bool               // none was begun on this life of the server
}

func (e *UnrecoveredError) Error() string {
	if e.Changed {
		return "Redis was restarted, promoted or flushed, and no edge has started recovery; check that the edges can reach Redis"
	}
	return "Redis is recovering or not initialized; to see what it is waiting for: cutoverctl store status"
}

// EmptyError says that the store has no chain.
type EmptyError struct{}

func (*EmptyError) Error() string {
	return "Redis is not initialized. For a new installation: cutoverctl store init --reason \"initial setup\""
}

// ExistsError refuses to begin a chain beside one that is there, or to take one
// over that has live members.
type ExistsError struct {
	Committed cutover.RevisionID
	Number    uint64
	Reported  []cutover.MemberID // edges that know a chain, while the store itself has none
	Live      bool               // a member of it is not declared off
}

func (e *ExistsError) Error() string {
	if len(e.Reported) > 0 {
		return fmt.Sprintf("Redis lost its data, and the edges are restoring it (edges that have reported so far: %s); wait for the recovery to finish", list(e.Reported))
	}
	if e.Live {
		return fmt.Sprintf("Redis is already initialized, and revision %d (%s) still lists an edge as a fleet member; "+
			"start that edge, or first remove it: cutoverctl edges declare-off EDGE --reason REASON", e.Number, e.Committed)
	}
	if e.Number == 0 {
		return "Redis is already initialized; start an edge"
	}
	return fmt.Sprintf("Redis is already initialized, at revision %d (%s); new edges join when they start", e.Number, e.Committed)
}

// GenerationError says that the caller and the store speak of different
// generations.
type GenerationError struct{ Store, Caller cutover.Generation }

func (e *GenerationError) Error() string {
	if e.Caller.Above(e.Store) {
		return fmt.Sprintf("this Redis instance may be a former primary: its data (generation %s) is older than the fleet's (generation %s). "+
			"The edges ignore it until it is recovered. Check that redis.addresses points to the current primary", e.Store, e.Caller)
	}
	return fmt.Sprintf("Redis started a new recovery (generation %s) after this request was prepared (generation %s); try again", e.Store, e.Caller)
}

// PendingError says that another proposal is under way: one at a time.
type PendingError struct {
	Pending  cutover.RevisionID
	Proposer string
	Deadline time.Time
	Waiting  []cutover.MemberID // whose acknowledgement it lacks
}

func (e *PendingError) Error() string {
	return fmt.Sprintf("change %s by %.60s is in progress (deadline %s) and is waiting for %s; try again when it finishes",
		e.Pending, e.Proposer, clockTime(e.Deadline), list(e.Waiting))
}

// StaleError says that a proposal does not follow what is committed.
type StaleError struct {
	Asked, Committed cutover.RevisionID
	Number           uint64 // of Committed
}

func (e *StaleError) Error() string {
	return fmt.Sprintf("another change was committed first: the current revision is %d (%s), not %s; try again", e.Number, e.Committed, e.Asked)
}

// SoonError refuses a revision that differs too soon for every edge to hear of it.
type SoonError struct{ Differs, Earliest time.Time }

func (e *SoonError) Error() string {
	return fmt.Sprintf("%s does not leave enough time for every edge to acknowledge the change; choose %s or later, or flip now", clockTime(e.Differs), clockTime(e.Earliest))
}

// RoomError refuses a change "now" that would not come between the steps around it.
type RoomError struct {
	Earliest time.Time // now + lead
	After    time.Time // a step that must come before it; zero for none
	Before   time.Time // a step that must not come before it; zero for none
}

func (e *RoomError) Error() string {
	if !e.Before.IsZero() && !e.Earliest.Before(e.Before) {
		return fmt.Sprintf("too late to replace the flip at %[2]s: the change could not take effect before %[1]s. Wait for that flip, then retry if needed", clockTime(e.Earliest), clockTime(e.Before))
	}
	return fmt.Sprintf("the change would take effect at %s, but it must follow the flip at %s; wait for that flip", clockTime(e.Earliest), clockTime(e.After))
}

// UnsettledError refuses to drop a cutover whose last step is not behind.
type UnsettledError struct{ Behind time.Time }

func (e *UnsettledError) Error() string {
	return fmt.Sprintf("cannot remove a cutover from the schedule until after its last flip at %s; try again later", clockTime(e.Behind))
}

// MemberError says what is wrong with an edge in a step.
type MemberError struct {
	Edge    cutover.MemberID
	Problem string // removed, off, stranger, last
}

func (e *MemberError) Error() string {
	switch e.Problem {
	case "removed":
		return fmt.Sprintf("edge %s cannot be removed while it may still be routing calls; stop it, then run: cutoverctl edges declare-off EDGE --reason REASON", e.Edge)
	case "last":
		return fmt.Sprintf("edge %s is the last active edge; keep it running until another edge has joined. If you must stop it, keep its data directory", e.Edge)
	case "off":
		return fmt.Sprintf("edge %s was removed from the fleet and must rejoin with a new identity", e.Edge)
	}
	return fmt.Sprintf("edge %s cannot take part in this change because it has not joined the fleet", e.Edge)
}

// OverlapError refuses a number that is in another cutover.
type OverlapError struct {
	Cutover, Other cutover.ID
	Number         string // the first such number
	Count          int    // how many in the part of the list that was looked at
}

func (e *OverlapError) Error() string {
	more := ""
	if e.Count > 1 {
		more = fmt.Sprintf(" and at least %d more", e.Count-1)
	}
	return fmt.Sprintf("cutover %s: number %s%s is already in cutover %s; remove it from one of them, or settle the other cutover first", e.Cutover, e.Number, more, e.Other)
}

// ListError says what is wrong with a list of numbers.
type ListError struct {
	List    cutover.ListID
	Cutover cutover.ID // for which it is needed, if any
	Problem string
}

func (e *ListError) Error() string {
	if e.Cutover != "" {
		return fmt.Sprintf("cutover %s: list %.12s: %s", e.Cutover, e.List, e.Problem)
	}
	return fmt.Sprintf("list %.12s: %s", e.List, e.Problem)
}

// LateError says that an acknowledgement came at or after the deadline.
type LateError struct {
	ID       cutover.RevisionID
	Deadline time.Time
}

func (e *LateError) Error() string {
	return fmt.Sprintf("revision %s missed its deadline of %s and will be aborted; try again", e.ID, clockTime(e.Deadline))
}

// EarlyError refuses to abort as overdue what is not.
type EarlyError struct {
	ID       cutover.RevisionID
	Deadline time.Time
}

func (e *EarlyError) Error() string {
	return fmt.Sprintf("revision %s is pending until %s; before then, only an operator can abort it", e.ID, clockTime(e.Deadline))
}

// AbortedError says that a revision was aborted, with the reason as it was given.
type AbortedError struct {
	ID  cutover.RevisionID
	Why string
}

func (e *AbortedError) Error() string {
	return fmt.Sprintf("revision %s was aborted (%.200s); try again", e.ID, e.Why)
}

// CommittedError says that it is too late to abort.
type CommittedError struct{ ID cutover.RevisionID }

func (e *CommittedError) Error() string {
	return fmt.Sprintf("revision %s is already committed; cancel the cutover, move it to another time or roll it back instead", e.ID)
}

// UnknownError says that the store knows nothing of a revision. That proves
// nothing about it.
type UnknownError struct{ ID cutover.RevisionID }

func (e *UnknownError) Error() string {
	return fmt.Sprintf("Redis has no record of revision %s; check: cutoverctl store status", e.ID)
}

// ConflictError says that a document is not the one the writer had read.
type ConflictError struct {
	Kind, ID string
	Expected Expect
	Current  uint64 // 0 when there is none
}

func (e *ConflictError) Error() string {
	is := "it does not exist"
	if e.Current != 0 {
		is = fmt.Sprintf("it is at revision %d", e.Current)
	}
	return fmt.Sprintf("%s %.80s was changed by another request (expected %s, but %s); reload it and try again", e.Kind, e.ID, e.Expected, is)
}

// OperationError says that an operation id was used before for something else.
type OperationError struct{ Operation string }

func (e *OperationError) Error() string {
	return fmt.Sprintf("operation ID %.80q was already used for a different request; use a new ID", e.Operation)
}

// FullError says that a bound was hit.
type FullError struct {
	What string
	Most int
}

func (e *FullError) Error() string {
	return fmt.Sprintf("reached the limit of %d %s; check whether a client is creating too many", e.Most, e.What)
}

func clockTime(t time.Time) string {
	if t.IsZero() {
		return "never"
	}
	return t.UTC().Format("2006-01-02T15:04:05.000000Z")
}

func list[T ~string](all []T) string {
	if len(all) == 0 {
		return "none"
	}
	var names []string
	for i, s := range all {
		if i == 8 {
			names = append(names, fmt.Sprintf("and %d more", len(all)-i))
			break
		}
		names = append(names, string(s))
	}
	return strings.Join(names, ", ")
}
