package office

import (
	"fmt"
	"strings"

	"github.com/speakops/sipedge/cutover"
	"github.com/speakops/sipedge/cutover/internal/change"
	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/sipedge/admin"
)

// e911Open reports whether a live cutover ports numbers in whose E911 address is not confirmed.
func e911Open(st *change.State) bool {
	task := st.Order().Checklist.Emergency
	return st.Live() != nil && st.Phase() != order.RolledBack && st.Plan().Purpose == order.Arrive && task != order.Done && task != order.NotNeeded
}

// untested names the edges that placed no test call in a rehearsal, with the reason of the first.
// It returns "" if all of them did.
func untested(r *order.Rehearsal) string {
	var edges []string
	var reason string
	for _, e := range r.Edges {
		if e.Uncalled == "" {
			continue
		}
		if edges = append(edges, cutover.MemberID(e.Edge).Name()); reason == "" {
			reason = e.Uncalled
		}
	}
	switch len(edges) {
	case 0:
		return ""
	case len(r.Edges):
		return "no test call was placed: " + reason
	}
	return strings.Join(edges, ", ") + " placed no test call: " + reason
}

// cancellation returns a notice if the event that turned before into after canceled an armed
// cutover.
func cancellation(before, after *order.Order) []admin.Notice {
	was, is := before.Live, after.Live
	if was == nil || was.Phase != order.Arming && was.Phase != order.Armed || is != nil && is.Phase != order.Cancelling {
		return nil
	}
	n := admin.Notice{Name: "cutover_canceled", Text: fmt.Sprintf("this change canceled the armed cutover %s; it will not flip", was.Cutover)}
	next := func(purpose, command string, args ...any) {
		n.Next = append(n.Next, admin.Next{Command: fmt.Sprintf(command, args...), For: purpose})
	}
	if is != nil {
		n.Name, n.Text = "cutover_canceling", fmt.Sprintf("the armed cutover %s is being canceled, but it can still flip until the edges confirm the cancellation", was.Cutover)
		next("see which edge has not responded", "cutoverctl status %s", was.Cutover)
	}
	switch {
	case after.Cancel != nil || after.PortingState == routing.CancelPending:
		next("once the carriers confirm the cancellation", "cutoverctl orders cancelled %s", after.ID)
		next("if the port should proceed; then approve and arm the cutover again", "cutoverctl orders uncancel %s", after.ID)
	case len(after.Exceptions) > 0 && after.Exceptions[0].Kind == order.Rejection:
		next("once the order is corrected", "cutoverctl orders submit %s", after.ID)
	case len(after.Exceptions) > 0:
		e, side := after.Exceptions[0], ""
		if e.Side != "" {
			side = " --side " + string(e.Side)
		}
		next("clear the exception, then approve and arm the cutover again", "cutoverctl orders clear %s %s%s --reason resolved", after.ID, e.Kind, side)
	case after.FOC != nil && after.FOC.Version != was.FOC:
		next("move the cutover to the new FOC date", "cutoverctl reschedule %s", was.Cutover)
	case after.Validation.State != order.Validated:
		next("once the account is validated; then approve and arm the cutover again", "cutoverctl orders account %s validated", after.ID)
	}
	return []admin.Notice{n}
}
