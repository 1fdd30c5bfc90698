package lookup

import "time"

// proof is the state of polling for one port. The port is proven when two consecutive rounds show
// that every probe has moved to the gaining carrier.
type proof struct {
	first  []Answer // the previous round, if every probe had moved
	next   time.Time
	proven bool
}

// round polls once. It stops at the first probe that has not moved, so waiting costs one lookup per
// round. A confirmation follows after half an interval, which leaves the other half to commit the
// flip within two intervals of the change. probes must not be empty.
func (p *proof) round(probes []entry, gaining *Provider, now time.Time, poll time.Duration, ask askFunc) error {
	first, confirming := p.first, len(p.first) == len(probes)
	p.first, p.next = nil, now.Add(poll)
	answers := make([]Answer, len(probes))
	for i := range probes {
		var previous Answer
		if confirming {
			previous = first[i]
		}
		a, err := ask(probes[i].Number, previous.Source)
		if err != nil {
			return err
		}
		// A source without SPIDs can still confirm the LRN.
		if !moved(&probes[i].Answer, &a, gaining) && (previous.LRN == probes[i].Answer.LRN || a.LRN == 0 || a.LRN != previous.LRN) {
			return nil
		}
		answers[i] = a
	}
	p.first, p.proven, p.next = answers, confirming, now.Add(poll/2)
	return nil
}

// moved reports whether a number has gone to the gaining carrier since the answer before. Under the
// same LRN, a second source may only have more fields than the first.
func moved(before, a *Answer, gaining *Provider) bool {
	olderPort := !a.PortedAt.IsZero() && a.PortedAt.Before(before.At.Add(-dateSlack))
	return gaining.serves(a) && !olderPort && (a.LRN != before.LRN || a.Source == before.Source)
}
