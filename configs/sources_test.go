package configs

import (
	"fmt"
	"strings"
	"testing"
)

// A trunk may name its provider instead of addresses; who names some of them is told of
// the others.
func TestSourcesOfAProvider(t *testing.T) {
	parse := func(trunk string) (*Edge, []Warning, error) {
		return newHost(t).parse("edge.yaml", `edge: { id: edge-1 }
sip: { listen: [ { transport: udp, address: "192.0.2.1:5060" } ] }
trunks: [ { id: a, profile: twilio, `+trunk+` } ]
routes: [ { id: r, authority: legacy, gateways: [ { id: g, uri: "sip:192.0.2.2" } ] } ]
defaults: { legacy: r }
`)
	}
	for trunk, want := range map[string]struct {
		sources int
		warns   string
	}{
		"sources: [ provider:twilio ]":                                {8, ""},
		`sources: [ provider:twilio, "192.0.2.0/24" ]`:                {9, ""},
		`sources: [ "54.172.60.0/30", "54.244.51.0/24" ]`:             {2, "edge.yaml:3: warning: trunks[a].sources: twilio also sends calls from 54.171.127.192/30, "},
		`sources: [ "192.0.2.0/24" ] # a carrier that speaks like it`: {1, ""},
	} {
		trunk, _, _ = strings.Cut(trunk, " #")
		edge, warnings, err := parse(trunk)
		if err != nil {
			t.Errorf("%s: %v", trunk, err)
			continue
		}
		if n := len(edge.Trunks[0].Sources); n != want.sources {
			t.Errorf("%s: %d sources, want %d", trunk, n, want.sources)
		}
		if text := fmt.Sprint(warnings); strings.Contains(text, "also sends calls from") != (want.warns != "") || !strings.Contains(text, want.warns) {
			t.Errorf("%s: %s", trunk, text)
		}
	}
	if _, _, err := parse("sources: [ provider:bandwidth ]"); err == nil || !strings.Contains(err.Error(), `no address list is available for provider "bandwidth"; enter the addresses from the provider's documentation, or use one of provider:plivo, provider:telnyx, provider:twilio, provider:vonage`) {
		t.Errorf("%v", err)
	}
}

// Each listed address is one provider's, so that an unknown caller is taken for no other.
func TestListedAddressesAreOneProviders(t *testing.T) {
	for _, name := range ShippedProfiles() {
		for _, s := range shipped()[name].Sources {
			if got := ShippedProfileOf(s.Prefix.Addr()); got != name {
				t.Errorf("%s is listed by %s and taken for %q", s, name, got)
			}
		}
	}
}
