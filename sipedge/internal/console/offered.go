package console

import (
	"slices"
	"strings"

	"github.com/speakops/sipedge/sipedge/admin"
	"github.com/speakops/sipedge/sipedge/admin/brief"
)

// offered says that an action leads on from where a cutover is. The API names the next commands;
// whatever stands before the next one, or is possible a little later, has a page too: it says
// what is missing.
func offered(c *admin.Cutover, action string) bool {
	next := map[string]bool{}
	for _, n := range c.Next {
		words := strings.Fields(n.Command)
		switch {
		case len(words) < 2:
		case words[1] == "approve" && strings.HasSuffix(n.Command, " rollback"):
			next["approve a rollback"] = true
		default:
			next[words[1]] = true
		}
	}
	arming := next["request"] || next["lint"] || next["rehearse"] || next["approve"] || next["arm"]
	switch action {
	case "acknowledge", "approve", "arm":
		return arming
	case "rehearse":
		return arming || next["move"]
	case "flip":
		return next["flip"] || next["move"] // its window may have yet to open
	}
	return next[action]
}

// nothingTo is the other half of "This cutover has flipped, so there is nothing to cancel."
var nothingTo = map[string]string{
	"acknowledge": "there are no warnings to accept", "approve": "there is nothing to approve", "approve a rollback": "there is nothing to approve", "arm": "there is nothing to arm",
	"rehearse": "there is nothing to rehearse", "flip": "there is nothing to flip", "move": "there is nothing to move", "cancel": "there is nothing to cancel", "rollback": "there is nothing to roll back",
}

// notOffered says why an action is none now.
func notOffered(c *admin.Cutover, action string) string {
	is := map[string]string{
		"planned": "This cutover is not armed", "arming": "This cutover is being armed", "armed": "This cutover is armed and has not flipped", "cancelling": "This cutover is being canceled",
		"cancelled": "This cutover was canceled", "flipped": "This cutover has flipped", "rolled_back": "This cutover was rolled back", "settled": "This cutover has settled",
	}[c.Phase]
	if timeOver(c) {
		is = "This cutover's scheduled time has passed"
	}
	if action == "approve a rollback" {
		for _, a := range c.Approvals {
			if a.Action == "rollback" && a.Void == "" {
				is = a.By + " has already approved a rollback"
			}
		}
	}
	return is + ", so " + nothingTo[action] + "."
}

// timeOver says that no flip of a plan can be armed any more.
func timeOver(c *admin.Cutover) bool {
	return c.Phase != "settled" && slices.ContainsFunc(c.Next, func(n admin.Next) bool {
		return strings.HasPrefix(n.Command, "cutoverctl reschedule ") || strings.HasPrefix(n.Command, "cutoverctl plan ") // the latter from earlier releases
	})
}

// idle is said where nobody can do anything.
func idle(c *admin.Cutover) string {
	switch {
	case timeOver(c):
		return "This cutover's scheduled time has passed. Reschedule it from the order page."
	case brief.RollingBack(c):
		return "The rollback takes effect within seconds."
	case c.Phase == "settled":
		return "This cutover is complete."
	}
	return "Waiting for all edges to confirm. This takes a few seconds."
}

// instead makes the page of an action that is none now: why, and what can be done.
func (p *askPage) instead(c *admin.Cutover, o *admin.Order, action string, by admin.Person, clk clock) {
	p.Lead, p.None = "", notOffered(c, action)
	p.Idle, p.Acts = idle(c), deeds(c, brief.SidesOf(c, o), by, clk)
}
