package lookup

import "time"

const (
	// baselineAnswers and moveAnswers are how many consecutive answers establish a number's first
	// network and a change of it.
	baselineAnswers = 2
	moveAnswers     = 3
	// confirmPolls is the delay between those answers, in poll intervals.
	confirmPolls = 10
	// maxLag is how long a source may go on reporting a number's previous network.
	maxLag = 7 * day
)

// track is the stored history of one of our numbers.
type track struct {
	Owner Answer    `json:"owner,omitzero"` // the confirmed network, as last reported
	Since time.Time `json:"since,omitzero"` // when Owner was confirmed

	Candidate Answer    `json:"candidate,omitzero"` // another network, not confirmed yet
	Answers   int       `json:"answers,omitempty"`  // consecutive ones that named Candidate
	First     time.Time `json:"first,omitzero"`     // of those
}

// observe adds an answer and reports whether Candidate is now confirmed as a change of network. The
// caller must then call resolve.
func (t *track) observe(a *Answer) (changed bool) {
	switch {
	case t.Owner.exists() && t.Owner.sameNetwork(a):
		*t = track{Owner: merge(&t.Owner, a), Since: t.Since}
		return false
	case t.Answers > 0 && t.Candidate.sameNetwork(a):
		t.Candidate, t.Answers = merge(&t.Candidate, a), t.Answers+1
	default:
		t.Candidate, t.Answers, t.First = *a, 1, a.At
	}
	if a.LRN == 0 && a.At.Sub(t.First) < day {
		return false // a source that has lost its data reports every number as not ported
	}
	if !t.Owner.exists() {
		if t.Answers >= baselineAnswers {
			*t = track{Owner: t.Candidate, Since: a.At}
		}
		return false
	}
	return t.Answers >= moveAnswers
}

// merge returns the newer of two answers about one network, with the details that it lacks.
func merge(older, newer *Answer) Answer {
	if newer.SPID != "" || older.SPID == "" {
		return *newer
	}
	a := *older
	a.Source, a.At = newer.Source, newer.At
	return a
}

// followUp returns when to ask again about an unconfirmed network, or the zero time.
func (t *track) followUp(poll time.Duration) time.Time {
	switch {
	case t.Answers == 0:
		return time.Time{}
	case t.Candidate.LRN == 0:
		return t.Candidate.At.Add(day / 3)
	}
	return t.Candidate.At.Add(confirmPolls * poll)
}

// history is what orders and records show about a number whose network has changed.
type history struct {
	released bool      // an operator has agreed that it leaves
	ours     Provider  // the carrier that should serve it
	portedIn time.Time // its last activation here, if any
	before   Answer    // from before that port, if it was surveyed
}

// mayBeStale reports whether an answer may describe the number before a recent port-in.
func (h *history) mayBeStale(a *Answer) bool {
	switch {
	case a.At.After(h.portedIn.Add(maxLag)) || h.ours.serves(a):
		return false
	case !a.PortedAt.IsZero():
		return a.PortedAt.Before(h.portedIn.Add(-dateSlack))
	}
	return !h.before.exists() || h.before.sameNetwork(a)
}

// resolve ends a confirmed change and reports whether it is an unauthorized port-out.
func (t *track) resolve(h *history) (unauthorized bool) {
	from, to, since := t.Owner, t.Candidate, t.Since
	portedBefore := func(at time.Time) bool { return !to.PortedAt.IsZero() && to.PortedAt.Before(at) }
	expected := h.released || h.ours.serves(&to)
	if !expected && (h.mayBeStale(&to) || portedBefore(from.PortedAt) && portedBefore(since.Add(-dateSlack))) {
		*t = track{Owner: from, Since: since} // the source reports an earlier state
		return false
	}
	*t = track{Owner: to, Since: to.At}
	// The baseline was wrong if the port is much older, or stale if it predates our own port-in.
	wrong := portedBefore(since.Add(-maxLag))
	if from.LRN == 0 {
		from.At = since // later answers without an LRN may come from a source that has lost its data
	}
	stale := h.mayBeStale(&from) && !h.ours.excludes(&to)
	return !expected && !wrong && !stale
}
