package runner

import "time"

// ratesOver is the time that an edge averages its calls over.
const ratesOver = 10 * time.Second

// callRates makes calls per second of an edge's own counters. Whoever reads heartbeats can't: the
// one that it read last may be from before a flip.
type callRates struct{ samples []callCounts }

type callCounts struct {
	at    time.Time
	sides map[string]int64
}

// add takes the counters as they are now, and returns the rate of each side.
func (r *callRates) add(now time.Time, sides map[string]int64) map[string]float64 {
	r.samples = append(r.samples, callCounts{now, sides})
	for now.Sub(r.samples[0].at) > ratesOver {
		r.samples = r.samples[1:]
	}
	first, rates := r.samples[0], map[string]float64{}
	for side, n := range sides {
		rates[side] = float64(n-first.sides[side]) / max(now.Sub(first.at), beatEvery).Seconds()
	}
	return rates
}
