package batch

import (
	"context"
	"errors"
	"slices"

	"github.com/speakops/sipedge/cutover/internal/change"
	"github.com/speakops/sipedge/cutover/internal/orders"
	"github.com/speakops/sipedge/cutover/order"
)

// PlanSwitch stores a switch, and returns its cutover and how many numbers need no switch. It
// stores nothing if lint finds an error.
func (s *Service) PlanSwitch(ctx context.Context, who string, sw orders.Switch) (id string, skipped int, err error) {
	file, skipped, err := s.Plans.DraftSwitch(ctx, sw, s.InCutover)
	if err != nil {
		return "", 0, err
	}
	o, p, err := s.Plans.Submit(ctx, who, file, true)
	if err != nil {
		return "", 0, err
	}
	report, err := s.Lint(ctx, &o.Value.Order, &p.Value.Plan)
	if err != nil {
		return "", 0, err
	}
	var problems []error
	for _, f := range slices.DeleteFunc(report.Findings, func(f order.Finding) bool { return f.Severity != order.Error }) {
		problems = append(problems, errors.New(f.String()))
	}
	if problems != nil {
		return "", 0, &orders.Error{Code: change.Blocked, Message: "cannot move these numbers; nothing was changed", Details: errors.Join(problems...)}
	}
	_, _, err = s.Plans.Submit(ctx, who, file, false)
	return p.ID, skipped, err
}
