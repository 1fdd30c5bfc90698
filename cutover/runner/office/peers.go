package office

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"strings"
	"time"

	"github.com/speakops/sipedge/cutover"
	"github.com/speakops/sipedge/cutover/internal/membership"
	"github.com/speakops/sipedge/sipedge/admin"
)

// Peering configures the direct contact between edges.
type Peering struct {
	URL  string     // at which other edges reach PeerHandler
	Keys [][32]byte // the site keys; the first seals
	// Remove makes this edge fence and remove edges that send no heartbeats.
	Remove bool
	// MaxEmergency shortens the limit of an emergency switch (24 h).
	MaxEmergency time.Duration
}

// SetPeering replaces the settings for the direct contact between edges. Until it is called, this
// edge has none.
func (f Office) SetPeering(p Peering) {
	f.peering.Store(&p)
	f.members.Configure(p.URL, p.Remove)
}

// PeerHandler serves the requests of other edges. It authenticates them by the site key.
func (f Office) PeerHandler() http.Handler { return f.network }

// Depart prepares the fleet for the end of this process, which must take no more calls: the edge
// leaves, unless restart is true. It returns why the edge stays a member instead.
func (f Office) Depart(ctx context.Context, restart bool) error { return f.members.Stop(ctx, restart) }

// Degraded returns the conditions of the fleet that need an operator's attention.
func (f Office) Degraded() (all []admin.Reason) {
	for _, sw := range f.emergency.Active() {
		all = append(all, admin.Reason{Because: "emergency", Detail: fmt.Sprintf("an emergency switch set by %s is routing calls to %s until %s: %s",
			sw.By, sw.To, sw.Until.Format(time.RFC3339), sw.Reason)})
	}
	if problem := f.opts.Runner.DiskProblem(); problem != "" {
		all = append(all, admin.Reason{Because: "disk_full", Detail: problem})
	}
	if f.opts.Runner.OnStandby() {
		all = append(all, admin.Reason{Because: "standby", Detail: "this edge restarted and has not rejoined the fleet; it is routing calls using another edge's copy of the cutover schedule"})
	}
	if problems := f.members.Unreachable(); f.members.Removes() && len(problems) > 0 {
		all = append(all, admin.Reason{Because: "peer_unreachable", Detail: "these edges are running but cannot be reached directly, " +
			"so the fleet cannot automatically stop them from taking calls or remove them: " + strings.Join(problems, "; ")})
	}
	return all
}

// fence stops an edge that is still running before it is declared off, and returns since when it
// has taken no calls. For an edge that cannot be reached, the operator's statement stands.
func (f Office) fence(ctx context.Context, edge cutover.MemberID, stated time.Time) (time.Time, error) {
	stopped, err := f.members.Fence(ctx, edge)
	switch {
	case errors.Is(err, membership.ErrUnreachable):
		return stated, nil
	case err != nil:
		return stated, admin.NewProblem(http.StatusConflict, "edge_alive", "cannot remove %s from the fleet: %s. Stop it first", edge.Name(), err)
	}
	return stopped, nil
}
