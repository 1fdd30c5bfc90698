package lookup

import (
	"cmp"
	"errors"
	"slices"
	"strings"
	"time"
	"unicode"

	"github.com/speakops/sipedge/routing"
)

// Answer is what one source reported about a number. Sources differ in the fields that they fill:
// a SIP redirect server reports only the LRN.
type Answer struct {
	LRN        routing.PublicNumber `json:"lrn,omitzero"`   // 0 if the number is neither ported nor pooled
	SPID       string               `json:"spid,omitempty"` // of the network's owner
	Carrier    string               `json:"carrier,omitempty"`
	AltSPID    string               `json:"alt_spid,omitempty"` // of the reseller
	AltCarrier string               `json:"alt_carrier,omitempty"`
	PortedAt   time.Time            `json:"ported_at,omitzero"`
	Pooled     bool                 `json:"pooled,omitempty"` // the LRN is that of its block, not of a port
	Source     string               `json:"source"`
	At         time.Time            `json:"at"` // store time
}

func (a *Answer) exists() bool { return !a.At.IsZero() }

// Status returns how the number came to its switch. An LRN alone does not prove a port, because
// every number of a pooled block has one.
func (a *Answer) Status() string {
	switch {
	case !a.exists():
		return "unknown"
	case a.LRN == 0:
		return "not_ported"
	case a.Pooled:
		return "pooled"
	case a.PortedAt.IsZero():
		return "ported_or_pooled"
	}
	return "ported"
}

// sameNetwork reports whether two answers name the same network. The LRN decides only if nothing
// else does, because a carrier may move a number between its own switches.
func (a *Answer) sameNetwork(b *Answer) bool {
	if a.SPID != "" && b.SPID != "" {
		return a.SPID == b.SPID
	}
	return a.LRN == b.LRN || a.Carrier != "" && routing.SameName(a.Carrier, b.Carrier)
}

// describe returns the network for an operator, such as "North Telecom, SPID 1234, LRN +12025559000".
func (a *Answer) describe() string {
	var parts []string
	if a.Carrier != "" {
		parts = append(parts, a.Carrier)
	}
	if a.SPID != "" {
		parts = append(parts, "SPID "+a.SPID)
	}
	if a.LRN == 0 {
		return strings.Join(append(parts, "no LRN"), ", ")
	}
	return strings.Join(append(parts, "LRN "+a.LRN.String()), ", ")
}

// eligible returns why a number has no portability data, or nil.
func eligible(n routing.PublicNumber) error {
	switch {
	case n.CountryCode() != 1:
		return errors.New("only +1 numbers have an LRN")
	case n.TollFree():
		return errors.New("toll-free numbers have no LRN")
	}
	return nil
}

// Provider identifies a provider of orders and number records in portability data.
type Provider struct {
	Name  string
	SPIDs []string // its own, or its alternative SPIDs if it is a reseller
	LRNs  []routing.PublicNumber
}

// serves reports whether an answer names p.
func (p *Provider) serves(a *Answer) bool {
	return slices.Contains(p.SPIDs, a.SPID) || slices.Contains(p.SPIDs, a.AltSPID) || slices.Contains(p.LRNs, a.LRN)
}

// excludes reports whether an answer shows that p does not serve the number. An LRN cannot be
// compared with a SPID, so serves and excludes may both be false.
func (p *Provider) excludes(a *Answer) bool {
	return !p.serves(a) && (len(p.LRNs) > 0 || len(p.SPIDs) > 0 && (a.SPID != "" || a.LRN == 0))
}

// Providers are the configured providers.
type Providers []Provider

// named returns the provider with the given name. One that is not configured serves no number.
func (all Providers) named(name routing.ProviderID) Provider {
	for _, p := range all {
		if routing.SameName(p.Name, string(name)) {
			return p
		}
	}
	return Provider{Name: string(name)}
}

// nameOf returns the configured name for a SPID or LRN, or "".
func (all Providers) nameOf(a *Answer) string {
	for i := range all {
		if all[i].serves(a) {
			return all[i].Name
		}
	}
	return ""
}

// owner returns the name of the network's owner, or "" if the answer does not identify it.
func (all Providers) owner(a *Answer) string {
	if a.SPID == "" {
		return cmp.Or(all.nameOf(&Answer{LRN: a.LRN}), a.Carrier)
	}
	return cmp.Or(all.nameOf(&Answer{SPID: a.SPID}), a.Carrier, "SPID "+a.SPID)
}

// reseller returns the name of the reseller, or "" if the answer has none.
func (all Providers) reseller(a *Answer) string {
	if a.AltSPID == "" {
		return a.AltCarrier
	}
	return cmp.Or(all.nameOf(&Answer{SPID: a.AltSPID}), a.AltCarrier, "SPID "+a.AltSPID)
}

// contradicts reports whether an answer names neither the given provider nor a similar name.
func (all Providers) contradicts(name routing.ProviderID, a *Answer) bool {
	p := all.named(name)
	if p.serves(a) || similar(p.Name, a.Carrier) || similar(p.Name, a.AltCarrier) {
		return false
	}
	return a.Carrier != "" || all.nameOf(a) != "" || a.LRN != 0 && p.excludes(a)
}

// similar reports whether a typed name, such as "north", occurs in a legal one, such as
// "NORTH TELECOM, LLC - VA".
func similar(typed, legal string) bool {
	fold := func(s string) string {
		return strings.Join(strings.FieldsFunc(strings.ToLower(s), func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) }), "")
	}
	return fold(typed) != "" && strings.Contains(fold(legal), fold(typed))
}

// Field is a descriptive field of a number record beside the value that a lookup suggests.
type Field struct {
	Name, Record, Lookup string
	Differs              bool // the record should take Lookup, which is then not empty
}

// compare returns the descriptive fields of a record beside an answer.
func (all Providers) compare(r *routing.Number, a *Answer) []Field {
	field := func(name, record, lookup, legal string) Field {
		return Field{name, record, lookup, lookup != "" && !routing.SameName(record, lookup) && !similar(record, legal)}
	}
	lrn, assignee := a.LRN.String(), ""
	if a.LRN == 0 { // the number is still with the holder of its block
		lrn, assignee = "", all.owner(a)
	}
	serving := field("current_serving_provider", string(r.CurrentServingProvider), all.reseller(a), a.AltCarrier)
	if r.RoutingAuthority != routing.Legacy {
		serving.Differs = false // the cutover wrote it, and our own carrier may be a reseller
	}
	return []Field{
		field("lrn", r.LRN, lrn, ""),
		field("underlying_carrier", string(r.UnderlyingCarrier), all.owner(a), a.Carrier),
		serving,
		field("original_assignee", string(r.OriginalAssignee), assignee, a.Carrier),
	}
}
