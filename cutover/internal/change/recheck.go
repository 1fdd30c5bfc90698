package change

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"slices"

	"github.com/speakops/sipedge/cutover/order"
)

// Recheck returns the approvals of st, with Withdrawn set in those whose approver has lost access
// or whose numbers have other routes or destinations than when they were given.
func (s *Service) Recheck(st *State, approvals []order.Approval) []order.Approval {
	approvals, paths := slices.Clone(approvals), ""
	for i := range approvals {
		a := &approvals[i]
		a.Withdrawn = s.Rules().Revoked(a.By, a.Credential)
		if a.Withdrawn != "" || a.Paths == "" || !st.Status.Now.Before(a.Expires) || !a.At.After(st.OrderDoc.Value.Armed[st.ID()]) {
			continue
		}
		if paths == "" {
			paths = s.paths(st.Order().Numbers)
		}
		if a.Paths != paths {
			a.Withdrawn = "a route or destination changed for the cutover's numbers; for details: cutoverctl history NUMBER"
		}
	}
	return approvals
}

// paths returns a hash of the routes and destinations of the numbers.
func (s *Service) paths(numbers order.Numbers) string {
	hash := sha256.New()
	for _, n := range numbers {
		r, _ := s.cfg.Table.Get(n)
		if r.LegacyRoute != "" || r.SpeakOpsRoute != "" || r.LegacyDestination != "" || r.SpeakOpsDestination != "" {
			_, _ = fmt.Fprintf(hash, "%s %q %q %q %q\n", n, r.LegacyRoute, r.SpeakOpsRoute, r.LegacyDestination, r.SpeakOpsDestination) // a hash never fails
		}
	}
	return hex.EncodeToString(hash.Sum(nil)[:16])
}
