package audit

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"
)

// emergencySlack covers the clocks of two hosts, by which a switch is stamped and expires.
const emergencySlack = time.Minute

// emergencySwitch is the detail of a journal entry of kind emergency.
type emergencySwitch struct {
	To          string
	Cutovers    []string
	Numbers     []string
	From, Until time.Time
}

// learnException records the entries that explain calls outside the timeline.
func (c *chain) learnException(e *Entry) {
	switch e.get("kind") {
	case "emergency":
		var sw emergencySwitch
		if json.Unmarshal([]byte(e.get("detail")), &sw) == nil {
			c.emergencies = append(c.emergencies, sw)
		}
	case "declared_off":
		c.removals = append(c.removals, e)
	}
	c.end = e.at()
}

// emergency checks a call against the emergency switches in the journal. A switch enters the
// journal only when Redis is back, so one that is missing from a journal that ends early proves nothing.
func emergency(a *Auditor, d *Decision) (string, bool) {
	for _, sw := range a.chain.emergencies {
		covers := slices.Contains(sw.Numbers, d.Number) || slices.ContainsFunc(a.chain.lives[d.Number], func(l *life) bool { return slices.Contains(sw.Cutovers, l.cutover) })
		if covers && sw.To == d.Authority && d.At.After(sw.From.Add(-emergencySlack)) && d.At.Before(sw.Until.Add(emergencySlack)) {
			return "", true
		}
	}
	return "the journal has no record of emergency routing for this call", a.chain.end.After(d.At.Add(emergencySlack))
}

// removalNote explains a misrouted call by the removal of its edge, if there was one before it.
func (c *chain) removalNote(d *Decision) string {
	for _, e := range slices.Backward(c.removals) {
		if name, _, _ := strings.Cut(e.get("edge"), "~"); name == d.Edge && e.at().Before(d.Interval.Latest) {
			who, _, _ := strings.Cut(e.get("who"), "~")
			return fmt.Sprintf("; call %s was handled by %s, an edge that %s had removed from the fleet at %s (%s)", d.Call, d.Edge, who, e.at().Format(time.RFC3339), e.get("reason"))
		}
	}
	return ""
}
