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
	By, At, What string
	Since        string // what has become of it
}

// used begins the reason of the API for an approval that did what it was for.
const used = "it was used by "

// agreements are the approvals of a cutover, the latest first. What a void one was for is not
// repeated where the plan has changed since.
func agreements(n *night, b *brief.Brief, clk clock) (all []agreement) {
	c := &n.Cutover
	for i := len(c.Approvals) - 1; i >= 0; i-- {
		a := &c.Approvals[i]
		x := agreement{By: a.By, At: clk.at(a.At)}
		numbers, done := brief.Counted(c.Count, "number"), strings.HasPrefix(a.Void, used)
		switch {
		case done && a.Action == "arm" && changedAfter(n.Past, a.At):
			x.What, done = "an earlier version of this plan", false
			x.Since = "The plan or its schedule changed after this approval. Arming the cutover again requires a new approval."
		case a.Void != "" && !done:
			x.What = map[string]string{"arm": "an earlier version of this plan", "rollback": "a rollback"}[a.Action]
			x.Since = "No longer valid: " + clk.localize(a.Void) + "."
		case a.Action == "rollback":
			x.What = "a rollback of " + numbers + " to " + b.Sides[0].Name
		default:
			x.What = "moving " + numbers + " from " + b.Sides[0].Name + " to " + b.Sides[1].Name
			if c.At != nil {
				x.What += " at " + clk.at(*c.At)
			} else {
				x.What += " between " + clk.at(c.Open) + " and " + clk.at(c.Close)
			}
		}
		if done {
			x.Since = map[string]string{
				"arm":      "This approval was used to arm the cutover. Arming the cutover again requires a new approval.",
				"rollback": "This approval was used for the rollback. Another rollback requires a new approval.",
			}[a.Action]
			if a.Action == "arm" && brief.OnSchedule(c.Phase) {
				x.Since = "This approval was used to arm the cutover."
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
