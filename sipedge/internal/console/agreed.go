package console

import (
	"encoding/json"
	"slices"
	"strings"
	"time"

	"github.com/speakops/sipedge/sipedge/admin"
	"github.com/speakops/sipedge/sipedge/admin/brief"
)

// agreement is what one person has approved.
type agreement struct {
	By, What string
	Since    string // what has become of it
}

// used begins the reason of the API for an approval that did what it was for.
const used = "it was used by "

// agreements are the approvals of a cutover, the latest first. What a void one was for is not
// repeated where the plan has changed since.
func agreements(n *night, b *brief.Brief) (all []agreement) {
	c, now := &n.Cutover, n.now()
	for i := len(c.Approvals) - 1; i >= 0; i-- {
		a := &c.Approvals[i]
		x := agreement{By: a.By, What: "agreed at " + brief.Dayed(a.At.Truncate(time.Second), now, b.Zone) + " to "}
		numbers, done := brief.Counted(c.Count, "number"), strings.HasPrefix(a.Void, used)
		switch {
		case done && a.Action == "arm" && changedAfter(n.Past, a.At):
			x.What, done = x.What+"the plan as it was then", false
			x.Since = "Since then somebody has edited it or asked for a new time for the flip. Arming again needs a new approval."
		case a.Void != "" && !done:
			x.What += map[string]string{"arm": "an earlier version of this plan", "rollback": "a rollback"}[a.Action]
			x.Since = "It does not count: " + a.Void + "."
		case a.Action == "rollback":
			x.What += "a rollback: " + numbers + " return to " + b.Sides[0].Name + " when somebody says so"
		default:
			x.What += "this: " + numbers + " go from " + b.Sides[0].Name + " to " + b.Sides[1].Name
			if c.At != nil {
				x.What += " at " + brief.Dayed(*c.At, now, b.Zone) + " " + brief.PlaceOf(b.Zone)
			} else {
				x.What += " between " + brief.Dayed(c.Open, now, b.Zone) + " and " + brief.Dayed(c.Close, now, b.Zone) + " " + brief.PlaceOf(b.Zone)
			}
		}
		if done {
			x.Since = map[string]string{"arm": "Used to arm it. Arming again needs a new approval.", "rollback": "Used to roll it back. Another rollback needs a new approval."}[a.Action]
			if a.Action == "arm" && brief.OnSchedule(c.Phase) {
				x.Since = "Used to arm this flip; it still holds. Arming again needs a new one."
			}
		}
		all = append(all, x)
	}
	return all
}

// changedAfter says that the journal has an edit of the plan, or a request for another time, after
// an instant. The API calls every approval from before the arming used, whatever it was for.
func changedAfter(past []admin.JournalEntry, at time.Time) bool {
	return slices.ContainsFunc(past, func(e admin.JournalEntry) bool {
		return e.At.After(at) && (e.Kind == "planned" || e.Kind == "asked" && slices.Contains([]string{"move", "flip"}, brief.ActionOf(&e)))
	})
}

// armedWithApproval says that an approval was used up by arming.
func armedWithApproval(c *admin.Cutover) bool {
	return slices.ContainsFunc(c.Approvals, func(a admin.Approval) bool { return a.Action == "arm" && strings.HasPrefix(a.Void, used) })
}

// maxListed is how many numbers a page lists.
const maxListed = 200

// numbersOf are those of an order, for people.
func numbersOf(o *admin.Order) (some []string, more int) {
	var document struct {
		Numbers []string `json:"numbers"`
	}
	if json.Unmarshal(o.Document, &document) != nil {
		return nil, 0 // an order of a list has no document
	}
	for _, n := range document.Numbers[:min(len(document.Numbers), maxListed)] {
		some = append(some, brief.Phone(n))
	}
	return some, len(document.Numbers) - len(some)
}
