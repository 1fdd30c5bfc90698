package order

import (
	"fmt"
	"slices"
	"time"

	"github.com/speakops/sipedge/routing"
)

// Rules say which signals prove that a port has happened.
type Rules struct {
	// Need is how many of the rules below must hold: "any" of them, which is what none says, or "all".
	Need Need `json:"need,omitempty"`
	// Webhook accepts the provider's own signed word.
	Webhook bool `json:"provider_webhook,omitempty"`
	// RoutingNumber accepts calls whose rn is one of LRNs. LRNs are E.164 numbers
	// of the switch that serves the numbers afterwards.
	RoutingNumber *Threshold             `json:"routing_number,omitempty"`
	LRNs          []routing.PublicNumber `json:"lrns,omitempty"`
	// NativeIngress accepts calls nobody forwarded, from outside the gaining
	// provider's own network, where a number may ring before it is ported.
	NativeIngress *Threshold `json:"native_ingress,omitempty"`
}

// Need is how many rules must hold.
type Need string

func (Need) words() []string { return []string{"any", "all"} }

const (
	NeedAny Need = "any"
	NeedAll Need = "all"
)

// Threshold is how much must be seen, and how close together.
type Threshold struct {
	Originators int  `json:"originators"` // distinct originating networks, 1 to 100
	Numbers     int  `json:"numbers"`     // distinct numbers of the order, 1 to 1000
	Within      Span `json:"within"`      // 1s to 24h
}

// Signal is one observation, made by an edge or a webhook.
type Signal struct {
	Kind         SignalKind           `json:"kind"`
	PublicNumber routing.PublicNumber `json:"public_number"`
	// Originator is the best key of the network the call came from: the signer of
	// its PASSporT, the host of its asserted identity, else the trunk.
	Originator string               `json:"originator,omitempty"`
	LRN        routing.PublicNumber `json:"lrn,omitzero"`        // rn as received; 0 when npdi came without rn: dipped, and not ported
	Forwarded  bool                 `json:"forwarded,omitempty"` // it went through somebody's forwarding
	OnNet      bool                 `json:"on_net,omitempty"`    // it never left the gaining provider
	At         time.Time            `json:"at,omitzero"`         // store time
	Edge       string               `json:"edge,omitempty"`      // who saw it
	CallID     string               `json:"call_id,omitempty"`   // where to look it up
	Source     string               `json:"source,omitempty"`    // of a webhook: which provider
	Seen       bool                 `json:"seen,omitempty"`      // an edge has seen the call itself, and nobody has judged it
}

// maxSightings bounds what a Tally remembers; the oldest are forgotten.
const maxSightings = 2048

// Tally is the evidence so far. The zero Tally has seen nothing. It is a value;
// Add returns the next one.
type Tally struct {
	Sightings []Sighting `json:"sightings,omitempty"` // ascending by At
	Stale     int        `json:"stale,omitempty"`     // signals that said the opposite
	Ignored   int        `json:"ignored,omitempty"`
	// Early are originators whose calls came natively before the window, as those of the
	// gaining provider's own customers do: what they send proves no port.
	Early []string `json:"early,omitempty"`
}

// maxEarly bounds Early. From so many on nothing that edges see proves a port any more.
const maxEarly = 256

// leastOriginators must agree where edges judge by calls alone.
const leastOriginators = 2

// Sighting is an accepted signal; one more of the same renews it.
type Sighting struct {
	Kind         SignalKind           `json:"kind"`
	PublicNumber routing.PublicNumber `json:"public_number"`
	Originator   string               `json:"originator"`
	At           time.Time            `json:"at,omitzero"`
	Seen         bool                 `json:"seen,omitempty"`
}

// Verdict is what a signal did.
type Verdict struct {
	Met    bool   `json:"met"`    // the port is proven: flip
	Counts bool   `json:"counts"` // this signal was accepted
	News   bool   `json:"-"`      // the first of its kind, number and originator
	Early  bool   `json:"-"`      // several networks bring calls before the window opens
	Why    string `json:"why"`    // for people
}

// Add counts one signal towards a plan's rules. A signal before the window, of a
// foreign number, forwarded or on-net is ignored; one that shows an originator
// still dipping to the old switch takes back what that originator said of the
// number.
//
// A call that an edge has seen with a routing number came natively too, and counts as both.
// The routing number is counted last: one of the old switch takes back the native call as well.
func (t Tally) Add(p *Plan, numbers Numbers, s Signal) (Tally, Verdict) {
	if !s.Seen || s.Kind != RoutingNumber {
		return t.add(p, numbers, s)
	}
	native := s
	native.Kind = NativeIngress
	next, v := t.add(p, numbers, native)
	if p.Evidence == nil || p.Evidence.RoutingNumber == nil || s.At.Before(p.WindowOpen.UTC) {
		return next, v
	}
	next.Ignored = t.Ignored // it is one call
	return next.add(p, numbers, s)
}

func (t Tally) add(p *Plan, numbers Numbers, s Signal) (Tally, Verdict) {
	if s.Seen && s.Kind == NativeIngress && numbers.Has(s.PublicNumber) && s.Originator != "" && !s.Forwarded && !s.OnNet {
		switch known := slices.Contains(t.Early, s.Originator); {
		case s.At.Before(p.WindowOpen.UTC):
			if !known && len(t.Early) < maxEarly {
				t.Early = append(slices.Clone(t.Early), s.Originator)
			}
			return t, Verdict{News: !known, Early: len(t.Early) >= leastOriginators, Why: "the call arrived directly (not forwarded) before the window opened"}
		case known || len(t.Early) == maxEarly:
			t.Ignored++
			return t, Verdict{Why: s.Originator + " was already sending calls directly before the window opened, so its calls are not evidence of the port"}
		}
	}
	if why := refusal(p, numbers, &s); why != "" {
		t.Ignored++
		return t, Verdict{Why: why}
	}
	if s.Kind == RoutingNumber && !slices.Contains(p.Evidence.LRNs, s.LRN) {
		t.Stale++
		t.Sightings = slices.DeleteFunc(slices.Clone(t.Sightings), func(x Sighting) bool {
			return x.Kind != ProviderWebhook && x.PublicNumber == s.PublicNumber && x.Originator == s.Originator
		})
		return t, Verdict{Why: s.Originator + " still routes " + s.PublicNumber.String() + " to the old carrier's switch"}
	}
	news := !slices.ContainsFunc(t.Sightings, func(x Sighting) bool {
		return x.Kind == s.Kind && x.PublicNumber == s.PublicNumber && x.Originator == s.Originator
	})
	t.Sightings = remember(t.Sightings, Sighting{s.Kind, s.PublicNumber, s.Originator, s.At, s.Seen})
	met, why := t.met(p.Evidence, t.Sightings[len(t.Sightings)-1].At)
	return t, Verdict{Met: met, Counts: true, News: news, Why: why}
}

func refusal(p *Plan, numbers Numbers, s *Signal) string {
	r := p.Evidence
	switch {
	case p.Mode != OnEvidence || r == nil:
		return "this cutover is not set to flip on evidence of the port"
	case s.At.Before(p.WindowOpen.UTC):
		return "the evidence was seen before the window opened"
	case s.At.After(p.WindowClose.UTC):
		return "the evidence was seen after the window closed"
	case !numbers.Has(s.PublicNumber):
		return s.PublicNumber.String() + " is not in the order"
	case s.Kind == ProviderWebhook && r.Webhook, s.Kind == PortabilityLookup:
		return ""
	case s.Kind == RoutingNumber && r.RoutingNumber != nil, s.Kind == NativeIngress && r.NativeIngress != nil:
	default:
		return fmt.Sprintf("this plan does not accept %s as evidence", s.Kind)
	}
	switch {
	case s.Originator == "":
		return "the originating network is unknown"
	case s.Kind == NativeIngress && s.Forwarded:
		return "the call was forwarded, so the old provider still serves the number"
	case s.Kind == NativeIngress && s.OnNet:
		return "the call originated on the gaining provider's network, which can deliver calls to a number before it is ported"
	}
	return ""
}

// remember puts a sighting in its place by time, instead of an older one of the
// same kind, number and originator.
func remember(all []Sighting, s Sighting) []Sighting {
	next := make([]Sighting, 0, len(all)+1)
	for _, x := range all {
		if x.Kind == s.Kind && x.PublicNumber == s.PublicNumber && x.Originator == s.Originator {
			if x.At.After(s.At) {
				s.At = x.At // edges report out of order
			}
			continue
		}
		next = append(next, x)
	}
	at, _ := slices.BinarySearchFunc(next, s, func(x, y Sighting) int { return x.At.Compare(y.At) })
	next = slices.Insert(next, at, s)
	return next[max(0, len(next)-maxSightings):]
}

// met holds the sightings against every rule the plan has, looking back from at.
func (t *Tally) met(r *Rules, at time.Time) (bool, string) {
	holds, rules, why := 0, 0, ""
	// Portability data is the record of a port, so it stands in for any rule. Only a plan that needs
	// all of its rules still waits for native calls.
	lookedUp := slices.ContainsFunc(t.Sightings, func(s Sighting) bool { return s.Kind == PortabilityLookup })
	if lookedUp {
		why = "lookup: the numbers have moved to the gaining carrier"
	}
	try := func(kind SignalKind, need Threshold) {
		rules++
		originators, numbers, seen := t.count(kind, at.Add(-need.Within.Duration()))
		if seen {
			need.Originators = max(need.Originators, leastOriginators)
		}
		if originators >= need.Originators && numbers >= need.Numbers || lookedUp && (kind != NativeIngress || r.Need != NeedAll) {
			holds++
		}
		if why != "" {
			why += ", "
		}
		why += fmt.Sprintf("%s: %d of %d numbers from %d of %d originators", kind, numbers, need.Numbers, originators, need.Originators)
	}
	if r.Webhook {
		try(ProviderWebhook, Threshold{Originators: 1, Numbers: 1, Within: Span(1 << 62)})
	}
	if r.RoutingNumber != nil {
		try(RoutingNumber, *r.RoutingNumber)
	}
	if r.NativeIngress != nil {
		try(NativeIngress, *r.NativeIngress)
	}
	return holds > 0 && (r.Need != NeedAll || holds == rules), why
}

// count is who was seen since, and whether edges have judged by any of it.
func (t *Tally) count(kind SignalKind, since time.Time) (originators, numbers int, seen bool) {
	from, to := map[string]bool{}, map[routing.PublicNumber]bool{}
	for _, s := range t.Sightings {
		if s.Kind == kind && !s.At.Before(since) {
			from[s.Originator], to[s.PublicNumber] = true, true
			seen = seen || s.Seen
		}
	}
	return len(from), len(to), seen
}
