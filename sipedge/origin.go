package sipedge

import (
	"time"

	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/sipedge/internal/origin"
	"github.com/speakops/sipedge/sipedge/message"
	"github.com/speakops/sipedge/sipedge/profile"
	"github.com/speakops/sipedge/sipedge/records"
)

// CallOrigin is by which way a call came to a number that somebody follows.
type CallOrigin struct {
	Call      records.CallID
	SIPCallID string
	To, From  routing.PublicNumber // From is 0 if the caller withholds it
	Trunk     routing.TrunkID
	Provider  string // the trunk's profile
	// Network is the one it began in, "" when the call does not say.
	Network string
	// Signed says that a certificate names it, not only an asserted identity, in which the
	// provider's own customers may have a host too.
	Signed    bool
	Forwarded bool
	// LRN is the routing number that came with the call, and Dipped says that a portability
	// database was asked; of trunks with trust.routing_number.
	LRN    routing.PublicNumber
	Dipped bool
	At     time.Time // store time of the decision
}

// tellOrigin tells who follows the called number by which way the call came. Test trunks
// belong to no network, and a call that failed STIR/SHAKEN verification proves nothing.
func (inv *invite) tellOrigin(m *message.Message) {
	p, t := &inv.shard.edge.parts, inv.trunk
	if p.OnOrigin == nil || inv.asked.To == 0 || t.override || !p.Follows(inv.asked.To) || origin.VerificationFailed(inv.verstat) {
		return
	}
	o := origin.Of(m, inv.asked.To, t.Plan, t.identity, inv.source.Addr())
	c := CallOrigin{
		Call: inv.id, SIPCallID: string(m.CallID), To: inv.asked.To, From: inv.asked.From, Trunk: t.id, Provider: t.Profile.Name,
		Network: o.Network, Signed: o.Signed, Forwarded: o.Forwarded || inv.decision.Looped, At: inv.at.Mid(),
	}
	if secret := profile.SecretOf(m, false); secret.Withheld() {
		c.From = 0 // evidence is sent to other carriers
	}
	if t.RoutingNumber {
		d, _ := t.Profile.Called(m, t.Plan)
		c.LRN, c.Dipped = d.RN, d.NPDI
	}
	p.OnOrigin(c)
}
