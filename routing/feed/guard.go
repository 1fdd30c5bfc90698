package feed

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/speakops/sipedge/routing"
)

// Guard supplies what a Store needs to enforce the two-person rule. put.lua applies it to the
// record as it is at the moment of the write.
type Guard interface {
	Rules(context.Context) (Rules, error)
	// Cutovers returns the live cutover of each number, "" for none, or UnknownCutover.
	Cutovers(context.Context, []routing.PublicNumber) ([]string, error)
}

// UnknownCutover is reported by a Guard that may not read the cutovers. A number is then protected
// while its porting_state is armed.
const UnknownCutover = "?"

// Rules limit what one person may do to number records.
type Rules struct {
	// SecondPerson requires approval to re-create a deleted number on the other side, and to change
	// a route or destination of a number in a live cutover.
	SecondPerson bool
	// OverrideMax is the longest override that needs no approval; 0 means no limit.
	OverrideMax time.Duration
	// Routes has the side of every configured route; nil if they are unknown.
	Routes map[routing.RouteID]routing.RoutingAuthority
}

// ApprovalError refuses a change that needs a second person.
type ApprovalError struct {
	Number  routing.PublicNumber
	Problem string
}

func (e *ApprovalError) Error() string {
	return fmt.Sprintf("%s: %s; request approval with cutoverctl numbers set --request", e.Number, e.Problem)
}

// InCutoverError refuses to delete a number that a live cutover moves.
type InCutoverError struct {
	Number  routing.PublicNumber
	Cutover string
}

func (e *InCutoverError) Error() string {
	return fmt.Sprintf("%s: cannot delete a number in %s; cancel the cutover, or wait until it has settled", e.Number, describeCutover(e.Cutover))
}

func describeCutover(id string) string {
	if id == UnknownCutover {
		return "an armed cutover"
	}
	return "live cutover " + id
}

// approvalProblem describes the script's refusal.
func approvalProblem(detail string) string {
	rule, value, _ := strings.Cut(detail, " ")
	switch rule {
	case "side":
		return fmt.Sprintf("the number was last assigned to the %s side, so assigning it to the other side requires a cutover or a second person's approval", value)
	case "path":
		return fmt.Sprintf("the number is in %s, so changing a route or destination requires a second person's approval", describeCutover(value))
	}
	limit, _ := time.ParseDuration(value + "us")
	return fmt.Sprintf("an override longer than cutover.override_max (%s) requires a second person's approval", limit)
}

// Unguarded returns a Store without the Guard, for writing back records that the edges already
// serve.
func (s *Store) Unguarded() *Store {
	unguarded := *s
	unguarded.opts.Guard = nil
	return &unguarded
}

func (s *Store) rules(ctx context.Context) (Rules, error) {
	if s.opts.Guard == nil {
		return Rules{}, nil
	}
	return s.opts.Guard.Rules(ctx)
}

// prepare sets the author and the rules of changes. Nil changes are skipped.
func (s *Store) prepare(ctx context.Context, changes ...*change) error {
	rules, err := s.rules(ctx)
	if err != nil {
		return err
	}
	author, batch := s.author(ctx), batchOf(ctx)
	flags := ""
	if author.Approver != "" {
		rules = Rules{}
	} else if rules.SecondPerson {
		flags += "s"
	}
	if batch == nil {
		flags += "j"
	}
	encoded, rulesArg := author.encode(), fmt.Sprintf("%s %d ", flags, rules.OverrideMax.Microseconds())
	var guarded []*change
	var numbers []routing.PublicNumber
	for _, c := range changes {
		if c == nil {
			continue
		}
		c.author, c.batch = encoded, batch
		if c.verb == "settle" { // the cutover was approved, and the journal has its steps
			continue
		}
		c.rules = rulesArg
		if c.verb == "delete" || c.verb == "bury" || rules.SecondPerson && c.setsPath() {
			guarded, numbers = append(guarded, c), append(numbers, c.number)
		}
	}
	if s.opts.Guard == nil || len(numbers) == 0 {
		return nil
	}
	cutovers, err := s.opts.Guard.Cutovers(ctx, numbers)
	for i, id := range cutovers {
		guarded[i].rules += id
	}
	return err
}

func (c *change) setsPath() bool {
	for i := 0; i < len(c.set); i += 2 {
		if slices.Contains(pathFields[:], c.set[i]) {
			return true
		}
	}
	return false
}

// checkRoutes returns the warnings about a row that names an unknown route, or one of the other
// side. Such a row is written, because its route may be configured later.
func (r *Rules) checkRoutes(row *Row) (warnings []Refusal) {
	var p path
	if r.Routes == nil || !p.apply(row) {
		return nil
	}
	for i, side := range [...]routing.RoutingAuthority{routing.Legacy, routing.SpeakOps} {
		actual, known := r.Routes[routing.RouteID(p[i])]
		if p[i] == "" || actual == side {
			continue
		}
		problem := "is not configured"
		if known {
			problem = "belongs to " + actual.String()
		}
		warnings = append(warnings, Refusal{row.Line, fmt.Errorf("%s: %s %s %s, so calls to %s will fail", row.Number, pathFields[i], quoted(p[i]), problem, side)})
	}
	return warnings
}

// CheckDelete returns the *InCutoverError with which Delete would refuse n, for a dry run.
func (s *Store) CheckDelete(ctx context.Context, n routing.PublicNumber) error {
	if s.opts.Guard == nil {
		return nil
	}
	cutovers, err := s.opts.Guard.Cutovers(ctx, []routing.PublicNumber{n})
	if err != nil || cutovers[0] == "" || cutovers[0] == UnknownCutover {
		return err
	}
	return &InCutoverError{n, cutovers[0]}
}
