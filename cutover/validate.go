package cutover

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/speakops/sipedge/cutover/internal/ident"
	"github.com/speakops/sipedge/routing"
)

// Bounds of a body. A script must hold it, and a person must be able to look
// through it.
const (
	MaxCutovers = 1000 // live at once
	MaxTurns    = 32   // of one cutover
	MaxMembers  = 64
)

// Instants of a schedule lie in these years, so that their microseconds stay
// whole in a script's numbers (below 2^53, until the year 2255).
var (
	earliest = time.Date(2000, 1, 1, 0, 0, 0, 0, time.UTC)
	latest   = time.Date(2200, 1, 1, 0, 0, 0, 0, time.UTC)
)

// Validate says what keeps r from being a body, by itself.
func (r *Revision) Validate() error {
	if !isHex(string(r.ID), 32) {
		return fmt.Errorf("revision %.40q: the ID must be 32 random hex digits", r.ID)
	}
	fail := func(format string, args ...any) error {
		return fmt.Errorf("revision %s: %s", r.ID, fmt.Sprintf(format, args...))
	}
	switch first := r.Previous == ""; {
	case r.Number == 0 || r.Number >= 1<<40:
		return fail("invalid revision number %d; revisions are numbered from 1", r.Number)
	case first != (r.Number == 1):
		return fail("invalid revision number %d with previous revision %q; revision 1 must have no previous revision, and all others must have one", r.Number, r.Previous)
	case !first && (!isHex(string(r.Previous), 32) || r.Previous == r.ID):
		return fail("invalid previous revision %.40q; use the ID of another revision", r.Previous)
	case len(r.Members) == 0 || len(r.Members) > MaxMembers:
		return fail("has %d members, but must have 1 to %d", len(r.Members), MaxMembers)
	case len(r.Schedule) > MaxCutovers:
		return fail("%d active cutovers exceed the limit of %d; settle the finished ones", len(r.Schedule), MaxCutovers)
	}
	for i, m := range r.Members {
		if err := m.Check(); err != nil {
			return fail("%v", err)
		}
		if i > 0 && m <= r.Members[i-1] {
			return fail("member %s: members must be sorted and unique", m)
		}
	}
	if err := r.Fleet.Check(); err != nil {
		return fail("%v", err)
	}
	for i := range r.Schedule {
		c := &r.Schedule[i]
		if err := c.check(); err != nil {
			return fail("%v", err)
		}
		if i > 0 && c.ID <= r.Schedule[i-1].ID {
			return fail("cutover %s: cutovers must be sorted by ID and unique", c.ID)
		}
	}
	return nil
}

// Check says what keeps m from being an identity.
func (m MemberID) Check() error {
	id, nonce, ok := strings.Cut(string(m), "~")
	if !ok || !ident.Valid(id) || !ident.Valid(nonce) {
		return fmt.Errorf("invalid member %.40q: expected EDGE~SUFFIX, made of letters, digits, dots, dashes and underscores", m)
	}
	return nil
}

// Check says what is wrong with the settings.
func (f *Fleet) Check() error {
	for what, d := range map[string]time.Duration{"guard": f.Guard, "lead": f.Lead, "prepare_timeout": f.PrepareTimeout} {
		if d <= 0 || d > time.Hour || d%time.Microsecond != 0 {
			return fmt.Errorf("fleet: invalid %s %s; use a whole number of microseconds, greater than 0 and at most 1h", what, d)
		}
	}
	if f.Lead < f.Guard {
		return fmt.Errorf("fleet: the lead time (%s) is shorter than the guard time (%s), so edges could never acknowledge a change in time", f.Lead, f.Guard)
	}
	return nil
}

func (c *Cutover) check() error {
	switch {
	case !ident.Valid(string(c.ID)):
		return fmt.Errorf("invalid cutover ID %.40q: use letters, digits, dots, dashes and underscores", c.ID)
	case !isHex(string(c.List), 64):
		return fmt.Errorf("cutover %s: list %.70q must be a SHA-256 hash in hex", c.ID, c.List)
	case c.Count < 1 || c.Count > MaxList:
		return fmt.Errorf("cutover %s: count %d must be between 1 and %d", c.ID, c.Count, MaxList)
	case c.First > routing.SpeakOps:
		return fmt.Errorf("cutover %s: the starting side (\"first\") is not a valid routing_authority", c.ID)
	case len(c.Turns) > MaxTurns:
		return fmt.Errorf("cutover %s: %d flips exceed the limit of %d; settle it and plan a new cutover", c.ID, len(c.Turns), MaxTurns)
	}
	holder := c.First
	for i, t := range c.Turns {
		floating := t.At.IsZero() && i == len(c.Turns)-1
		switch {
		case t.Authority > routing.SpeakOps || t.Authority == holder:
			return fmt.Errorf("cutover %s: flip %d does not change the side: the numbers are already routed to %s", c.ID, i+1, t.Authority)
		case floating:
		case t.At.Before(earliest) || !t.At.Before(latest) || t.At.Nanosecond()%1000 != 0:
			return fmt.Errorf("cutover %s: flip %d: invalid time %s; use whole microseconds and a year from 2000 to 2199", c.ID, i+1, t.At.UTC().Format(time.RFC3339Nano))
		case i > 0 && !t.At.After(c.Turns[i-1].At):
			return fmt.Errorf("cutover %s: flip %d must be later than flip %d", c.ID, i+1, i)
		}
		holder = t.Authority
	}
	return nil
}

// Follows checks rule 1: what next may change against prev, apart from the time. off says
// whether a member was declared off. prev is nil for the first revision of a chain.
func (next *Revision) Follows(prev *Revision, off func(MemberID) bool) error {
	fail := func(format string, args ...any) error {
		return fmt.Errorf("revision %s: %s", next.ID, fmt.Sprintf(format, args...))
	}
	if next.Previous != prev.id() || next.Number != prev.number()+1 {
		return fail("this revision (#%[2]d) is based on %[1]q, but the current revision is %[3]q (#%[4]d); retry from the current revision",
			next.Previous, next.Number, prev.id(), prev.number())
	}
	joined := false
	for _, m := range next.Members {
		if prev.Has(m) {
			continue
		}
		joined = true
		if off(m) {
			return fail("member %s was removed from the fleet and must rejoin with a new identity", m)
		}
	}
	if prev == nil {
		if len(next.Schedule) > 0 {
			return fail("the first revision cannot contain cutovers")
		}
		return nil
	}
	for _, m := range prev.Members {
		// An edge that is removed while it runs would go on answering by prev when next is
		// in force.
		if !next.Has(m) && !off(m) {
			return fail("member %s cannot be removed while it is active; stop it, then run: cutoverctl edges declare-off EDGE --reason REASON", m)
		}
	}
	// An edge that joins has not followed the earlier revisions. It can agree to one that
	// gives the same answers as prev at every instant.
	if joined && (next.Fleet != prev.Fleet || !slices.EqualFunc(next.Schedule, prev.Schedule, equal)) {
		return fail("a revision that adds an edge cannot change anything else")
	}
	for i := range next.Schedule {
		c := &next.Schedule[i]
		if was := prev.Cutover(c.ID); was != nil && (was.List != c.List || was.Count != c.Count || was.First != c.First) {
			return fail("the numbers and starting side of cutover %s cannot be changed; cancel it and plan a new one", c.ID)
		}
	}
	return nil
}

func equal(a, b Cutover) bool {
	return a.ID == b.ID && a.List == b.List && a.Count == b.Count && a.First == b.First && slices.EqualFunc(a.Turns, b.Turns, same)
}

func isHex(s string, n int) bool {
	return len(s) == n && strings.Trim(s, "0123456789abcdef") == ""
}
