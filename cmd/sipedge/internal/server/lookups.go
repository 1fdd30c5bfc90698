package server

import (
	"cmp"
	"net"
	"strconv"

	"github.com/speakops/sipedge/configs"
	"github.com/speakops/sipedge/cutover/runner/office"
	"github.com/speakops/sipedge/routing/e164"
)

// lookupsOf converts the lookups section, which must have been validated.
func lookupsOf(cfg *configs.Edge) office.Lookups {
	l := &cfg.Lookups
	out := office.Lookups{Poll: l.Poll, Recheck: l.Recheck, Quiet: l.Quiet, PerOrder: l.PerOrder}
	for i := range l.Sources {
		s := &l.Sources[i]
		source := office.LookupSource{Name: cmp.Or(s.Name, s.Type), Type: s.Type, URL: s.URL.Reveal(), Fields: s.Fields, Token: s.Token.Reveal(), From: s.From,
			User: s.Username, Password: s.Password.Reveal(), Rate: s.Rate, DailyBudget: s.DailyBudget, Timeout: s.Timeout}
		if hop, err := configs.ParseHop(s.URI); err == nil {
			source.Address, source.Transport = net.JoinHostPort(hop.Host, strconv.Itoa(int(hop.PortOrDefault()))), hop.Transport
		}
		out.Sources = append(out.Sources, source)
	}
	for _, p := range l.Providers {
		provider := office.LookupProvider{Name: p.Name, SPIDs: p.SPIDs}
		for _, text := range p.LRNs {
			if lrn, err := e164.Parse(text); err == nil {
				provider.LRNs = append(provider.LRNs, lrn)
			}
		}
		out.Providers = append(out.Providers, provider)
	}
	return out
}
