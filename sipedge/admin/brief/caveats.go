package brief

import (
	"cmp"

	"github.com/speakops/sipedge/sipedge/admin"
)

// Caveats returns what remains unproven about a cutover, whatever its phase suggests, as sentences.
func Caveats(c *admin.Cutover) (all []string) {
	if c.E911Open {
		all = append(all, "E911 is not confirmed: emergency calls may be dispatched to the address on file with the losing provider.")
	}
	if c.Untested != "" && !HasFlipped(c) {
		all = append(all, "In the rehearsal, "+c.Untested+".")
	}
	return all
}

// Passed returns "passed", qualified by the test calls that a rehearsal did not place.
func Passed(untested string) string {
	if untested == "" {
		return "passed"
	}
	return "passed, but " + untested
}

// readiness returns the verdict on an armed cutover.
func readiness(k *Known, b *Brief) Bit {
	var errors, warnings int
	for _, f := range k.Lint.Findings {
		switch {
		case f.Severity != "warning":
			errors++
		case f.Acknowledged == "":
			warnings++
		}
	}
	switch live := len(Live(k.Edges)); {
	case len(b.Alarms) > 0 || errors > 0 || live == 0 || Ready(k.Edges) < live:
		return Strong("bad", "Not safe to flip.")
	case k.Cutover.E911Open:
		return Strong("warn", "Armed, but E911 is not confirmed.")
	case warnings > 0:
		return Strong("warn", "Armed, with %s.", Counted(warnings, "new warning"))
	}
	return Strong("good", "Ready to flip.")
}

// WatchBit returns text, which describes c.Watch, in the class of its finding. A finding that is no
// longer updated is labeled as such, and is never good.
func WatchBit(c *admin.Cutover, text string) Bit {
	w := c.Watch
	class := cmp.Or(findingClasses[w.Finding], "soft")
	if w.Unsure {
		class = "warn"
	}
	if !w.Over && c.Phase == "flipped" {
		return Strong(class, "%s", Upper(text))
	}
	if class == "good" {
		class = "soft"
	}
	return Strong(class, "Last result before monitoring ended: %s", text)
}

var findingClasses = map[string]string{"works": "good", "worse": "bad", "one_edge": "bad", "broken": "bad", "not_everywhere": "warn"}

// AwaitsApproval reports whether a cutover was requested, and the approval that arms it is all that
// is missing.
func AwaitsApproval(c *admin.Cutover) bool {
	return c.Requested != "" && len(c.Next) > 0 && c.Next[0].Command == "cutoverctl approve "+c.Cutover
}

func awaitingApproval(c *admin.Cutover, sides [2]Side) []Bit {
	effect := "will arm the cutover"
	if c.Mode == "immediate" {
		effect = "will move " + Counted(c.Count, "number") + " to " + sides[1].Name + " within seconds"
	}
	return []Bit{Strong("warn", "Waiting for approval."), Say(" Requested by %s. Approval by a second person %s.", c.Requested, effect)}
}
