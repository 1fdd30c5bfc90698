package ledger

import (
	"strings"

	"github.com/speakops/sipedge/cutover"
)

// abortReason returns the text for an operator from the stored record of an abort, which is
// "NUMBER MICROSECONDS RIGHT WHO: REASON", or a number, a time and a note from a recovery.
func abortReason(record string) string {
	fields := strings.SplitN(record, " ", 3)
	if len(fields) < 3 {
		return record
	}
	head, reason, ok := strings.Cut(fields[2], ": ")
	if !ok {
		return "Redis was restarted or failed over before every edge had received the change"
	}
	switch right, who, _ := strings.Cut(head, " "); Right(right) {
	case Overdue:
		return reason
	case ByOperator:
		return who + " aborted it: " + reason
	default:
		return cutover.MemberID(who).Name() + " rejected it: " + reason
	}
}
