package audit

import (
	"slices"

	"github.com/speakops/sipedge/routing"
)

// crossedForReplaces checks an INVITE with Replaces that was passed to the other side. The number
// must have flipped, and every gateway that was tried first must have answered 481.
func (a *Auditor) crossedForReplaces(d *Decision, c *CDR) {
	wrong := func(why string) {
		a.found("exception_unfounded", []string{d.Where, c.Where}, "call %s to %s was rerouted to %s with reason code \"replaces\", but %s", d.Call, d.Number, c.Authority, why)
	}
	switch {
	case d.Because != string(routing.Cut) && d.Because != string(routing.RolledBack):
		wrong("the number had not flipped")
	case c.ByToken:
		a.unproved("calls by replaces of which only another edge has a record")
	case slices.ContainsFunc(c.Attempts, func(at Attempt) bool { return slices.Contains(d.Gateways, at.Gateway) && at.Code != 481 }):
		wrong("a gateway on the " + d.Authority + " side did not respond with 481")
	}
}
