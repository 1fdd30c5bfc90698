package brief

import (
	"slices"
	"strings"
	"time"

	"github.com/speakops/sipedge/sipedge/admin"
)

// origin returns the side that holds a cutover's numbers before its flip.
func origin(c *admin.Cutover) string {
	if c.Purpose == "port_in" || c.Purpose == "switch_to_speakops" {
		return "legacy"
	}
	return "speakops"
}

// FlipOf returns the time of the latest flip, or of the one that is scheduled or planned. It is zero
// if that time is still open, or if the cutover is held.
func FlipOf(c *admin.Cutover) time.Time {
	if c.Held != nil {
		return time.Time{}
	}
	if c.Phase != "armed" || RollbackOf(c).IsZero() { // otherwise its flips are from an earlier arming
		for _, step := range slices.Backward(c.Steps) {
			if step.Authority != origin(c) {
				return step.At
			}
		}
	}
	if c.At != nil {
		return *c.At
	}
	return time.Time{}
}

// RollbackOf returns when the numbers return, or returned, to the old side after the latest flip. It
// is zero if no rollback is committed.
func RollbackOf(c *admin.Cutover) time.Time {
	if n := len(c.Steps); n > 1 && c.Steps[n-1].Authority == origin(c) {
		return c.Steps[n-1].At
	}
	return time.Time{}
}

// RollingBack reports whether a rollback is committed and has not taken effect yet.
func RollingBack(c *admin.Cutover) bool { return c.Phase == "flipped" && !RollbackOf(c).IsZero() }

// HasFlipped reports whether the time of FlipOf is that of a flip that happened.
func HasFlipped(c *admin.Cutover) bool {
	return c.Phase == "flipped" || c.Phase == "rolled_back" || c.Phase == "settled"
}

// settledBack reports whether a cutover was closed after a rollback, with its numbers on the old
// side. The holder proves nothing after a port-out, whose records may have been deleted.
func settledBack(c *admin.Cutover) bool {
	return c.Phase == "settled" && c.Holder == origin(c) && c.Purpose != "port_out"
}

// IsSwitch reports whether a cutover changes routing without a port.
func IsSwitch(c *admin.Cutover) bool { return strings.HasPrefix(c.Purpose, "switch_") }
