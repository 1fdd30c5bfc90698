package lookup

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"sort"
	"time"

	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/routing"
)

const (
	day = 24 * time.Hour
	// maxProbes is how many numbers of an order must have moved to prove its port.
	maxProbes = 5
	// surveyLife is how long an answer about an order's number is used before it is refreshed.
	surveyLife = 7 * day
	// dateSlack allows for port dates without a time or zone, and for late reports of an activation.
	dateSlack = 2 * day
)

// askFunc looks up one number. It prefers any source to the one named by avoid, so that a
// confirmation is independent where possible.
type askFunc func(n routing.PublicNumber, avoid string) (Answer, error)

// survey is the stored portability data of an order's numbers from before the port.
type survey struct {
	Revision uint64    `json:"revision"` // of the order's document
	PerOrder int       `json:"per_order"`
	Entries  []entry   `json:"entries"` // ascending by number
	Failures int       `json:"failures,omitempty"`
	Next     time.Time `json:"next"` // when an entry is missing or old
}

type entry struct {
	Number routing.PublicNumber `json:"number"`
	Answer Answer               `json:"answer,omitzero"`
	// Confirmed reports that a second answer agreed. Only such an entry can prove the port.
	Confirmed bool   `json:"confirmed,omitempty"`
	Error     string `json:"error,omitempty"` // why there is no answer
}

// find returns the entry for n, which is empty if n was not surveyed.
func (s *survey) find(n routing.PublicNumber) entry {
	if i := sort.Search(len(s.Entries), func(i int) bool { return s.Entries[i].Number >= n }); i < len(s.Entries) && s.Entries[i].Number == n {
		return s.Entries[i]
	}
	return entry{Number: n}
}

// spread returns up to limit evenly spaced numbers, including the first and the last.
func spread(numbers order.Numbers, limit int) order.Numbers {
	if len(numbers) <= limit {
		return numbers
	}
	sample := make(order.Numbers, limit)
	for i := range sample {
		sample[i] = numbers[i*(len(numbers)-1)/max(1, limit-1)]
	}
	return sample
}

// awaitsPort reports whether an order brings numbers that have not moved yet.
func awaitsPort(o *order.Order) bool {
	return o.Kind == order.PortIn && o.NumberType != routing.TollFree && o.Activated.IsZero() &&
		!o.PortingState.ComesToUs() && o.PortingState != routing.Cancelled
}

// update returns the survey after looking up the numbers whose answers are missing or old. Close to
// the port it keeps old answers, because a new one might already show the gaining carrier.
func (s *survey) update(o *order.Order, set *Settings, now time.Time, ask askFunc) survey {
	frozen := o.Live != nil || o.FOC != nil && now.After(o.FOC.Due.UTC.Add(-day))
	next := survey{PerOrder: set.PerOrder, Next: now.Add(surveyLife)}
	sample := spread(o.Numbers, set.PerOrder)
	probes := spread(sample, maxProbes)
	for _, n := range sample {
		if eligible(n) != nil {
			continue
		}
		e := s.find(n)
		if !e.Answer.exists() || !frozen && (now.Sub(e.Answer.At) >= surveyLife-day || probes.Has(n) && !e.Confirmed) {
			fresh, err := lookUpEntry(n, probes.Has(n), ask)
			if err == nil {
				e = fresh
			} else {
				e.Error, next.Failures = err.Error(), s.Failures+1
				next.Next = now.Add(min(set.Poll<<min(s.Failures, 10), day))
			}
		}
		next.Entries = append(next.Entries, e)
	}
	return next
}

func lookUpEntry(n routing.PublicNumber, confirm bool, ask askFunc) (entry, error) {
	first, err := ask(n, "")
	if err != nil || !confirm {
		return entry{Number: n, Answer: first}, err
	}
	second, err := ask(n, first.Source)
	if err == nil && !first.sameNetwork(&second) {
		err = errors.New("two consecutive lookups returned different networks")
	}
	return entry{Number: n, Answer: first, Confirmed: true}, err
}

// gaining returns the carrier that a plan moves the numbers to.
func (all Providers) gaining(o *order.Order, p *order.Plan) Provider {
	g := all.named(o.GainingProvider)
	if p.Evidence != nil {
		g.LRNs = slices.Concat(g.LRNs, p.Evidence.LRNs)
	}
	return g
}

// probes returns the entries whose move to the gaining carrier would be visible.
func (s *survey) probes(o *order.Order, gaining *Provider) (probes []entry) {
	for i := range s.Entries {
		if e := &s.Entries[i]; e.Confirmed && o.Numbers.Has(e.Number) && gaining.excludes(&e.Answer) {
			probes = append(probes, *e)
		}
	}
	return probes
}

// facts returns what lint compares with an order and its plan.
func (s *survey) facts(o *order.Order, p *order.Plan, set *Settings) *order.Lookups {
	providers := set.Providers
	f, gaining := &order.Lookups{}, providers.gaining(o, p)
	for _, n := range spread(o.Numbers, set.PerOrder) {
		e := s.find(n)
		if !e.Answer.exists() && e.Error == "" {
			f.Pending = f.Pending || eligible(n) == nil
			continue
		}
		l := order.Lookup{Number: e.Number, Error: e.Error}
		if a := &e.Answer; a.exists() {
			l = order.Lookup{Number: e.Number, LRN: a.LRN, Owner: providers.owner(a), Reseller: providers.reseller(a), PortedAt: a.PortedAt,
				NotLosing: providers.contradicts(o.LosingProvider, a)}
			if l.NotLosing {
				l.Owner = cmp.Or(l.Owner, a.describe())
			}
			switch {
			case !e.Confirmed || f.NoProof != "":
			case gaining.serves(a):
				f.NoProof = fmt.Sprintf("the numbers are already on the network of %s, and a port between its resellers does not change the LRN or SPID", gaining.Name)
			default:
				f.NoProof = fmt.Sprintf("lookups.providers lists no LRN or SPID for %s to compare with the results from %s", gaining.Name, a.Source)
			}
		}
		f.Numbers = append(f.Numbers, l)
	}
	if len(s.probes(o, &gaining)) > 0 {
		f.NoProof = ""
	}
	return f
}
