package console

import (
	"cmp"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/speakops/sipedge/sipedge/admin"
	"github.com/speakops/sipedge/sipedge/admin/brief"
)

// urgency ranks work. Lower values come first.
type urgency int

const (
	exception urgency = iota // the order is rejected, in jeopardy or in conflict
	problem                  // calls or numbers are at risk
	actionable
	waiting
	closed
)

// workItem is an order or a switch as the queue, the board and the order page present it.
type workItem struct {
	Order, Cutover string
	Who, Provider  string
	Count          int
	Status         bit    // Class is that of its tag
	Detail         string // why it has that status
	Tone           string // the class of Detail
	Step           step
	Actions        []string // the batch actions that apply

	urgency   urgency
	at        time.Time // the flip, FOC date or port-out deadline; zero if there is none
	zone      string
	fixed     bool // at is the time of a flip
	live      bool // it is flipped or held
	watchable bool // it is armed or flipped
	approval  bool // it awaits approval
	carrier   bool // it waits for a carrier
	isSwitch  bool
}

// step is the next thing to do for a workItem.
type step struct {
	Label, Href string
	Post        bool   // Href needs a POST
	form        string // the name of its orderForm, if it has one
}

// command is the parsed form of an admin.Next.
type command struct{ verb, target, argument string }

// commandOf parses "cutoverctl [orders] VERB [--order] TARGET ARGUMENT". next may be nil.
func commandOf(next *admin.Next) command {
	if next == nil {
		return command{}
	}
	words := slices.DeleteFunc(strings.Fields(next.Command), func(w string) bool { return strings.HasPrefix(w, "--") })
	words = append(words, "", "", "", "", "")[1:]
	if words[0] == "orders" {
		words = words[1:]
	}
	if words[0] == "approve" && words[2] == "rollback" {
		words[0] = "approve_rollback"
	}
	return command{words[0], words[1], words[2]}
}

// allows reports whether verb is among the next commands of a cutover.
func allows(c *admin.Cutover, verb string) bool {
	return slices.ContainsFunc(c.Next, func(n admin.Next) bool { return commandOf(&n).verb == verb })
}

var stateLabels = map[string]bit{
	"": {Text: "Draft"}, "foc_confirmed": {Text: "FOC confirmed", Class: "info"}, "loa_ready": {Text: "LOA ready"}, "roc_submitted": {Text: "ROC submitted"},
	"cpr_scheduled": {Text: "CPR scheduled", Class: "info"}, "cpr_active": {Text: "CPR active", Class: "good"}, "ported": {Text: "Ported", Class: "good"},
	"settled": {Text: "Settled", Class: "good"}, "cancel_pending": {Text: "Cancel pending", Class: "warn"}, "cancelled": {Text: "Canceled"},
	"snapback_pending": {Text: "Snapback pending", Class: "warn"}, "roc_reversed": {Text: "ROC reversed", Class: "warn"}, "port_out_pending": {Text: "Port-out pending", Class: "warn"},
	"rejected": {Text: "Rejected", Class: "bad"}, "roc_declined": {Text: "ROC declined", Class: "bad"}, "jeopardy": {Text: "Jeopardy", Class: "bad"}, "conflict": {Text: "Conflict", Class: "bad"},
}

// stateLabel returns the tag of a porting_state or of the kind of an exception.
func stateLabel(state string) bit {
	return cmp.Or(stateLabels[state], bit{Text: brief.Upper(brief.Plain(state))})
}

// providerName returns the display name of a provider.
func providerName(name string) string {
	if strings.EqualFold(name, "speakops") {
		return "SpeakOps"
	}
	return name
}

func isClosed(o *admin.Order) bool {
	return o.Cutover == "" && slices.Contains([]string{"settled", "cancelled", "snapped_back", "ported_out"}, o.PortingState)
}

// newWorkItem classifies an order and its current cutover, which may be nil.
func newWorkItem(o *admin.Order, c *admin.Cutover, edges []admin.FleetEdge, by admin.Person, now time.Time) workItem {
	w := workItem{Order: o.Order, Who: cmp.Or(o.CustomerAssignment, o.Order), Provider: providerName(o.LosingProvider), Count: o.Count,
		Status: stateLabel(o.PortingState), urgency: waiting, zone: o.Zone}
	if o.Due != nil {
		w.at = *o.Due
	}
	next := commandOf(o.Next)
	if c != nil {
		w.addCutover(c, o, edges)
		if next.verb == "" && len(c.Next) > 0 && c.Phase != "settled" {
			next = commandOf(&c.Next[0])
		}
	}
	if isClosed(o) && !portOutOpen(o) {
		w.urgency, w.Actions = closed, nil
		return w
	}
	if !w.addOrderStep(o, next) {
		w.addCutoverStep(c, next, by)
	}
	if portOutOpen(o) {
		w.addPortOut(o, now)
	}
	if n := len(o.Exceptions); n > 0 {
		e := &o.Exceptions[n-1]
		w.urgency, w.Status, w.Detail, w.Tone, w.carrier = exception, stateLabel(e.Kind), brief.Upper(e.Reason), "bad", false
	}
	if by.Role < admin.Operator {
		w.Step, w.Actions = step{}, nil
	}
	return w
}

// addCutover adds the time and the health of a cutover. A problem never replaces its status, so
// that armed and flipped cutovers remain distinct during an outage.
func (w *workItem) addCutover(c *admin.Cutover, o *admin.Order, edges []admin.FleetEdge) {
	sides := brief.SidesOf(c, o)
	w.Cutover, w.Count, w.zone, w.at = c.Cutover, c.Count, c.Zone, brief.FlipOf(c)
	if w.fixed = !w.at.IsZero(); !w.fixed {
		w.at = cmp.Or(*cmp.Or(c.At, o.Due, &time.Time{}), c.Open)
	}
	w.live = c.Phase == "flipped" || c.Held != nil
	if w.isSwitch = brief.IsSwitch(c); w.isSwitch {
		w.Order, w.Who, w.Provider = c.Order, cmp.Or(o.CustomerAssignment, c.Order), "Switch to "+strings.TrimPrefix(sides[1].Name, "the ")
	}
	if w.isSwitch || !slices.Contains([]string{"planned", "cancelled", "settled"}, c.Phase) || brief.AwaitsApproval(c) {
		w.Status = stateOf(c)
	}
	for _, action := range []string{"hold", "resume", "rollback"} {
		if allows(c, action) {
			w.Actions = append(w.Actions, action)
		}
	}
	switch c.Phase {
	case "planned", "armed":
		w.Actions = append(w.Actions, "reschedule")
	case "arming", "cancelling":
		w.Detail = "Waiting for all edges"
	case "rolled_back":
		w.Detail = "Calls go to " + sides[0].Name
	}
	if w.watchable = c.Phase == "armed" || c.Phase == "flipped"; w.watchable {
		if w.Detail, w.Tone = health(c, sides, edges); w.Tone == "bad" {
			w.urgency = problem
		}
	}
}

// health returns the most serious fact about an armed or flipped cutover, and its class.
func health(c *admin.Cutover, sides [2]side, edges []admin.FleetEdge) (text, tone string) {
	down, verdict := brief.DarkOf(edges, sides[1].Word) != "", brief.Verdict(c)
	notReady := len(brief.Live(edges)) - brief.Ready(edges)
	switch {
	case c.Held != nil:
		return "Held by " + c.Held.By, "warn"
	case brief.RollingBack(c):
		return "Returning to " + sides[0].Name, "warn"
	case down && c.Phase == "flipped":
		return "Calls are failing: " + sides[1].Name + " is down", "bad"
	case down:
		return "Calls will fail after the flip: " + sides[1].Name + " is down", "bad"
	case verdict.Class == "bad":
		return verdict.Text, "bad"
	case notReady > 0:
		return brief.Are(notReady, "edge") + " not ready", "bad"
	case verdict.Class == "warn":
		return verdict.Text, "warn"
	case c.Phase == "flipped" && c.FirstCall != nil && c.FirstCall.Failed != "":
		return "No call answered yet", "warn"
	case c.E911Open:
		return "E911 not confirmed", "warn"
	case c.Phase == "flipped":
		return "Calls go to " + sides[1].Name, ""
	case c.Mode == "on_evidence":
		return "Flips when the port is detected", ""
	case brief.FlipOf(c).IsZero():
		return "Waiting for a manual flip", ""
	}
	return "Armed on every edge", ""
}

// orderSteps maps the next command of an order to its label and explanation.
var orderSteps = map[string]struct {
	label, detail string
	carrier       bool
}{
	"loa":       {"Record LOA", "LOA not signed", false},
	"submit":    {"Mark submitted", "Ready to submit", false},
	"account":   {"Record validation", "Waiting for account validation", true},
	"foc":       {"Record FOC", "Waiting for the FOC date", true},
	"clear":     {"Resolve", "", false},
	"cancelled": {"Mark canceled", "Waiting for the carrier to confirm", true},
	"service":   {"Confirm E911", "E911 not confirmed", false},
	"advance":   {"Update status", "Waiting for the RespOrg", true},
}

// addOrderStep sets the next step if it concerns the order rather than its cutover.
func (w *workItem) addOrderStep(o *admin.Order, next command) bool {
	if next.verb == "show" && o.CarrierOrder != nil {
		w.Detail, w.carrier = "Synced from "+o.CarrierOrder.Carrier, true
		if o.CarrierOrder.Problem != "" {
			w.Detail, w.Tone, w.urgency = brief.Upper(o.CarrierOrder.Problem), "warn", actionable
		}
	}
	s, ok := orderSteps[next.verb]
	if !ok {
		return next.verb == "show"
	}
	w.Step, w.Detail, w.carrier = formStep(o.Order, next.verb, s.label), s.detail, s.carrier
	switch {
	case next.verb == "submit" && len(o.Exceptions) > 0:
		w.Step.Label = "Mark resubmitted"
	case next.verb == "account" && o.Validation == "failed":
		w.Detail, w.Tone, w.carrier = "Account validation failed", "bad", false
	}
	if !w.carrier {
		w.urgency = actionable
	}
	return true
}

func formStep(order, name, label string) step {
	return step{Label: label, Href: orderPath(order) + "/" + name, form: name}
}

func batchStep(action, cutover, label string) step {
	return step{Label: label, Href: batchPath(action) + "?cutover=" + url.QueryEscape(cutover)}
}

// addCutoverStep sets the next step toward the flip, or after it. c may be nil.
func (w *workItem) addCutoverStep(c *admin.Cutover, next command, by admin.Person) {
	act := func(s step, detail string, actions ...string) {
		w.Step, w.Detail, w.Actions, w.urgency = s, cmp.Or(w.Detail, detail), append(w.Actions, actions...), min(w.urgency, actionable)
	}
	if c == nil {
		c = &admin.Cutover{Cutover: next.target} // it is canceled, or not planned yet
	}
	w.Cutover = cmp.Or(w.Cutover, c.Cutover)
	switch {
	case next.verb == "port":
		w.Cutover, w.Actions = "", nil
		act(step{Label: "Request approval", Href: batchPath("request") + "?order=" + url.QueryEscape(w.Order), Post: true}, "Ready to plan", "request")
	case next.verb == "approve" && by.Role >= admin.Approver && by.Name != c.Author:
		w.approval = true
		act(step{Label: "Approve", Href: cutoverPath(c.Cutover) + "/approve"}, "Requested by "+cmp.Or(c.Requested, c.Author, "an operator"), "approve")
	case next.verb == "approve" && c.Requested != "":
		w.approval, w.Detail = true, "Requested by "+c.Requested
	case next.verb == "arm" && approved(c, "arm"):
		act(step{Label: "Arm", Href: cutoverPath(c.Cutover) + "/arm"}, "Approved", "arm")
	case next.verb == "arm": // the site needs no approval, so a request arms it
		act(batchStep("request", c.Cutover, "Arm"), "Not armed", "request")
	case next.verb == "request" || next.verb == "approve":
		w.approval = next.verb == "approve"
		act(batchStep("request", c.Cutover, "Request approval"), "Not armed", "request")
	case next.verb == "reschedule":
		w.Tone = "warn"
		act(batchStep("reschedule", c.Cutover, "Reschedule"), "Scheduled time has passed")
	case next.verb == "resume":
		act(batchStep("resume", c.Cutover, "Resume"), "")
	case w.urgency == problem && allows(c, "hold"):
		act(batchStep("hold", c.Cutover, "Hold"), "")
	case w.urgency == problem && allows(c, "rollback"):
		act(step{Label: "Roll back", Href: cutoverPath(c.Cutover) + "/rollback"}, "")
	case allows(c, "activated"):
		act(formStep(w.Order, "activated", "Record activation"), "")
	}
}

// workRow is a workItem with its times formatted for one viewer.
type workRow struct {
	workItem
	Href         string // of its order, or of the cutover of a switch
	When, Beside string
	Flip         int64 // Unix milliseconds; 0 unless a flip is scheduled
	Class        string
	Fallback     step // the link to show if there is no Step
}

func (w *workItem) row(clk clock) workRow {
	r := workRow{workItem: *w, Href: orderPath(w.Order)}
	r.Detail = clk.localize(r.Detail)
	if w.isSwitch {
		r.Href = cutoverPath(w.Cutover)
	}
	if r.Fallback = (step{Label: "Open", Href: r.Href}); w.watchable {
		r.Fallback = step{Label: "Watch", Href: cutoverPath(w.Cutover)}
	}
	if !w.at.IsZero() {
		r.When, r.Beside = clk.scheduled(w.at), clk.inOrderZone(w.at, w.zone)
	}
	if w.fixed {
		r.Flip = w.at.UnixMilli()
	}
	if w.urgency <= problem {
		r.Class = "urgent"
	}
	return r
}

// shiftMargin extends today past midnight, so that a night shift sees its next cutovers.
const shiftMargin = 6 * time.Hour

// today reports whether the item belongs on today's board.
func (w *workItem) today(clk clock) bool {
	return w.live || !w.at.IsZero() && (clk.daysTo(w.at) == 0 || w.at.Sub(clk.now).Abs() < shiftMargin)
}

// byUrgency orders exceptions first, then by date: upcoming work ascending, history descending.
func byUrgency(a, b *workItem) int {
	if a.urgency == closed && b.urgency == closed {
		return cmp.Or(b.at.Compare(a.at), cmp.Compare(a.Order, b.Order))
	}
	return cmp.Or(cmp.Compare(a.urgency, b.urgency), byDate(a, b), cmp.Compare(a.Order, b.Order))
}

// byDate orders items without a date last.
func byDate(a, b *workItem) int {
	if a.at.IsZero() || b.at.IsZero() {
		return b.at.Compare(a.at)
	}
	return a.at.Compare(b.at)
}

// currentCutover returns the cutover of an order that is live, or else being planned, or nil.
func currentCutover(o *admin.Order, of []*admin.Cutover) (current *admin.Cutover) {
	for _, c := range of {
		if c.Cutover == o.Cutover {
			return c
		}
		if current == nil || c.Phase == "planned" && current.Phase != "planned" {
			current = c
		}
	}
	return current
}

// workItems joins orders with their cutovers, and adds the switches, whose orders are not listed.
func workItems(orders []admin.Order, cutovers []admin.Cutover, edges []admin.FleetEdge, by admin.Person, now time.Time) []*workItem {
	items, byOrder := make([]*workItem, 0, len(orders)), map[string][]*admin.Cutover{}
	for i := range cutovers {
		c := &cutovers[i]
		if !brief.IsSwitch(c) {
			byOrder[c.Order] = append(byOrder[c.Order], c)
			continue
		}
		o := admin.Order{Order: c.Order}
		if c.Phase == "settled" || c.Phase == "cancelled" {
			o.PortingState = c.Phase
		}
		items = append(items, new(newWorkItem(&o, c, edges, by, now)))
	}
	for i := range orders {
		o := &orders[i]
		items = append(items, new(newWorkItem(o, currentCutover(o, byOrder[o.Order]), edges, by, now)))
	}
	return items
}

func rowsOf(items []*workItem, clk clock) []workRow {
	rows := make([]workRow, len(items))
	for i, w := range items {
		rows[i] = w.row(clk)
	}
	return rows
}
