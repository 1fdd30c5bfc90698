package order

import (
	"testing"
	"time"
)

func TestLookupAsEvidence(t *testing.T) {
	calls := &Threshold{1, 1, Span(time.Hour)}
	for name, c := range map[string]struct {
		rules Rules
		after time.Duration // the window opens
		met   bool
	}{
		"instead of a webhook":          {Rules{Webhook: true}, 0, true},
		"instead of calls":              {Rules{NativeIngress: calls}, 0, true},
		"before the window":             {Rules{Webhook: true}, -time.Second, false},
		"all of webhook and rn":         {Rules{Need: NeedAll, Webhook: true, RoutingNumber: calls}, 0, true},
		"all of webhook and real calls": {Rules{Need: NeedAll, Webhook: true, NativeIngress: calls}, 0, false},
	} {
		p, numbers := evidencePlan(), goodOrder().Numbers
		p.Evidence = &c.rules
		_, v := Tally{}.Add(&p, numbers, Signal{Kind: PortabilityLookup, PublicNumber: numbers[0], At: p.WindowOpen.UTC.Add(c.after)})
		if v.Met != c.met {
			t.Errorf("%s: %+v", name, v)
		}
	}
}
