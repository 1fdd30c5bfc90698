package order

import (
	"fmt"
	"slices"
	"strings"

	"github.com/speakops/sipedge/routing"
)

// The commands that record what an order needs before it is armed.
func (o *Order) loaFix() string {
	return fmt.Sprintf("once the customer signs it, record it: cutoverctl orders loa %s", o.ID)
}

func (o *Order) accountFix() string {
	return fmt.Sprintf("once the name, address, account number and PIN match the CSR, run: cutoverctl orders account %s validated", o.ID)
}

func (o *Order) focFix() string {
	return fmt.Sprintf("once the losing provider confirms a date, record it: cutoverctl orders foc %s TIME", o.ID)
}

// exceptionFix returns how to resolve an open exception.
func (o *Order) exceptionFix(kind ExceptionKind) string {
	if kind == Rejection {
		return fmt.Sprintf("correct the order and resubmit it: cutoverctl orders submit %s", o.ID)
	}
	return fmt.Sprintf("once it is resolved, clear it: cutoverctl orders clear %s %s --reason TEXT", o.ID, kind)
}

// stateAdvice explains why the order's state or kind does not allow arming a cutover for p, and
// returns the next step. again is as in armStates.
func (o *Order) stateAdvice(p Purpose, again bool) (problem, fix string) {
	st := o.PortingState
	unsubmitted := []routing.PortingState{routing.NoPort, routing.Draft, routing.Validating, routing.LOAReady}
	problem = fmt.Sprintf("the order's state is %s, but a cutover with purpose \"%s\" can be armed only in state %s", orNone(st), p, strings.Join(spellings(o.armStates(p, again)), " or "))
	switch {
	case (p == Depart) != (o.Kind == PortOut):
		return fmt.Sprintf("the cutover's purpose (%s) does not match the order's kind (%s)", p, o.Kind), "correct the cutover's purpose"
	case len(o.Exceptions) > 0:
		return problem, o.exceptionFix(o.Exceptions[0].Kind)
	case p == Return && st.ComesToUs():
		return problem, fmt.Sprintf("request the snapback first: cutoverctl orders snapback %s --reason TEXT", o.ID)
	case p != Arrive || again:
	case slices.Contains(unsubmitted, st):
		if problem = "the order has not been submitted yet"; st == routing.Draft {
			problem = "the order is still a draft"
		}
		return problem, fmt.Sprintf("submit it and record its FOC date: cutoverctl orders submit %s", o.ID)
	case st == routing.Submitted:
		return "the order is still waiting for its FOC date", o.focFix()
	case st == routing.ROCSubmitted:
		return problem, fmt.Sprintf("once the losing RespOrg releases the numbers, run: cutoverctl orders advance %s released", o.ID)
	case st == routing.Released:
		return problem, fmt.Sprintf("once the toll-free routing record (CPR) is scheduled, run: cutoverctl orders advance %s cpr_scheduled", o.ID)
	}
	return problem, fmt.Sprintf("check the order: cutoverctl orders show %s", o.ID)
}

// prerequisite is a fact that an order must have before a step.
type prerequisite struct {
	missing bool
	name    string
	command string // of cutoverctl orders; %s is the order ID
}

// lacks names every missing prerequisite with the command that records it, or returns "".
func (o *Order) lacks(all ...prerequisite) string {
	var missing []string
	for _, p := range all {
		if p.missing {
			missing = append(missing, fmt.Sprintf("%s (cutoverctl orders "+p.command+")", p.name, o.ID))
		}
	}
	switch last := len(missing) - 1; last {
	case -1:
		return ""
	case 0:
		return "it still needs " + missing[0]
	default:
		return "it still needs " + strings.Join(missing[:last], ", ") + " and " + missing[last]
	}
}

// actions words events for "cannot ... order ID".
var actions = map[string]string{
	"edit": "edit", "advanced": "advance", "arm_started": "arm", "cancel_asked": "cancel", "snapback_asked": "snap back",
	"account_checked": "record the account validation of", "loa_signed": "record the LOA of", "foc_received": "record the FOC of",
	"exception_raised": "record an exception for", "exception_cleared": "clear an exception on",
	"cancel_withdrawn": "withdraw the cancellation of", "cancel_confirmed": "confirm the cancellation of",
	"activation_seen": "record the activation of", "service_changed": "update a service on", "cutover_settled": "settle",
}

// capitalize starts a sentence with s, unless its first word is an identifier such as edge-2.
func capitalize(s string) string {
	first, _, _ := strings.Cut(s, " ")
	if first == "" || strings.ContainsFunc(first, func(c rune) bool { return c < 'a' || c > 'z' }) {
		return s
	}
	return strings.ToUpper(s[:1]) + s[1:]
}
