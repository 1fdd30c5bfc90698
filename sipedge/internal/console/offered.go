package console

import (
	"slices"
	"strings"
	"time"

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
	arming := next["lint"] || next["rehearse"] || next["approve"] || next["arm"]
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

// nothingTo is the other half of "It has flipped: there is nothing to cancel."
var nothingTo = map[string]string{
	"acknowledge": "no warning has to be accepted", "approve": "there is nothing to approve", "approve a rollback": "there is nothing to approve", "arm": "there is nothing to arm",
	"rehearse": "there is nothing to rehearse", "flip": "there is nothing to flip", "move": "there is nothing to move", "cancel": "there is nothing to cancel", "rollback": "there is nothing to roll back",
}

// notOffered says why an action is none now.
func notOffered(c *admin.Cutover, action string) string {
	is := map[string]string{
		"planned": "It is not armed", "arming": "The edges are deciding whether to arm it", "armed": "It is armed, and has not flipped", "cancelling": "The edges are deciding whether to cancel it",
		"cancelled": "It was cancelled", "flipped": "It has flipped", "rolled_back": "It was rolled back", "settled": "It is done, and the numbers stay where they are",
	}[c.Phase]
	if timeOver(c) {
		is = "Its time is behind"
	}
	if action == "approve a rollback" {
		for _, a := range c.Approvals {
			if a.Action == "rollback" && a.Void == "" {
				is = brief.Upper(a.By) + " has agreed to a rollback already"
			}
		}
	}
	return is + ": " + nothingTo[action] + "."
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
		return "Its time has passed. Set a new one: cutoverctl reschedule " + c.Cutover + " --at TIME"
	case brief.RollingBack(c):
		return "Nothing: the rollback takes effect within seconds."
	case c.Phase == "settled":
		return "Nothing: it is done."
	}
	return "Nothing: the edges are deciding, which takes seconds."
}

// instead makes the page of an action that is none now: why, and what can be done.
func (p *askPage) instead(c *admin.Cutover, o *admin.Order, action string, by admin.Person, now time.Time) {
	p.Lead, p.None = "", notOffered(c, action)
	p.Idle, p.Acts = idle(c), deeds(c, brief.SidesOf(c, o), by, brief.FlipOf(c), now, brief.ZoneOf(c.Zone))
}
