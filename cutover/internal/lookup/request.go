package lookup

import (
	"context"
	"slices"

	"github.com/speakops/sipedge/cutover/internal/orders"
	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/routing"
)

// Numbers in one request and in one estimate.
const (
	maxRequested = 100
	maxEstimated = 10_000
)

// Report is the outcome of an operator's request.
type Report struct {
	Count   int // of the numbers that can be looked up
	Budgets []Budget
	Results []Result
}

// Budget is a source's consumption today.
type Budget struct {
	Source      string
	Used, Limit int
}

// Result is the portability data of one number beside its record.
type Result struct {
	Number          routing.PublicNumber
	Answer          Answer
	Err             error // why there is no answer
	Owner, Reseller string
	LRNBeforePort   routing.PublicNumber // from the survey of its open order, or 0
	Revision        uint64               // of its record; 0 without one
	Fields          []Field
}

// LookUp queries the named source, or the first that answers if name is empty. With estimate, it
// only counts. A source that fails is reported per number and is not an error.
func (s *Service) LookUp(ctx context.Context, name string, numbers order.Numbers, estimate bool) (r Report, err error) {
	set := *s.current.Load()
	set.sources = slices.DeleteFunc(slices.Clone(set.sources), func(src *source) bool { return name != "" && src.Name != name })
	limit := maxRequested
	if estimate {
		limit = maxEstimated
	}
	switch {
	case len(set.Sources) == 0:
		return r, orders.Errorf(NoSource, "no lookup source is configured; add one to lookups.sources (see cutoverctl manual lookups)")
	case len(set.sources) == 0:
		return r, orders.Errorf(NoSource, "lookups.sources has no source named %.80q", name)
	case len(numbers) == 0 || len(numbers) > limit:
		return r, orders.Errorf(orders.Invalid, "numbers: got %d, but a lookup accepts 1 to %d at a time", len(numbers), limit)
	}
	open, err := s.cfg.Orders.Open(ctx)
	if err != nil {
		return r, err
	}
	ask := s.asker(ctx, &set, urgentShare)
	for _, n := range numbers {
		result := Result{Number: n, Err: eligible(n)}
		if result.Err == nil {
			r.Count++
		}
		if result.Err == nil && !estimate {
			result.Answer, result.Err = ask(n, "")
			result.Owner, result.Reseller = set.Providers.owner(&result.Answer), set.Providers.reseller(&result.Answer)
		}
		if record, ok := s.cfg.Table.Get(n); ok && !estimate {
			result.Revision, result.Fields = record.Revision, set.Providers.compare(&record, &result.Answer)
		}
		if id, ok := orders.Holder(open, "", n); ok && !estimate {
			docs, err := s.surveys.Lookup(ctx, []string{string(id)})
			if err != nil {
				return r, err
			}
			result.LRNBeforePort = docs[0].Value.find(n).Answer.LRN
		}
		r.Results = append(r.Results, result)
	}
	for _, src := range set.sources {
		u, _, err := s.usage.get(ctx, src.Name)
		if err != nil {
			return r, err
		}
		r.Budgets = append(r.Budgets, Budget{src.Name, u.usedAt(s.now()), src.DailyBudget})
	}
	return r, nil
}
