package console

import (
	"errors"
	"fmt"
	"time"

	"github.com/speakops/sipedge/sipedge/admin"
	"github.com/speakops/sipedge/sipedge/admin/brief"
	"github.com/speakops/sipedge/sipedge/admin/client"
)

// awayAfter is how old the last heartbeat of an edge is when it is not asked any more: each
// question to it would keep the page waiting.
const awayAfter = 10 * time.Second

// away says since when an edge is silent; "" for one that was heard lately.
func away(e *admin.FleetEdge, now time.Time) string {
	switch {
	case e.Heartbeat == nil:
		return brief.NameOf(e.Edge) + " has never sent a heartbeat"
	case now.Sub(*e.Heartbeat) < awayAfter:
		return ""
	}
	return brief.NameOf(e.Edge) + " has not responded for " + brief.SpanText(now.Sub(*e.Heartbeat))
}

// silence says of an edge that tells nothing of itself where it should be, and what to do.
// err is why, for one that was heard lately.
func silence(e *admin.FleetEdge, err error, now time.Time) string {
	where := ""
	if e.Admin != "" {
		where = " Its admin API listens on " + e.Admin + "."
	}
	if since := away(e, now); since != "" {
		return since + "." + where + " Check that sipedge is running there and can reach Redis. Until the edge responds, cutovers cannot be armed, canceled or rolled back. " +
			fmt.Sprintf("If it is permanently gone: cutoverctl edges declare-off %s --reason \"its host is gone\"", brief.NameOf(e.Edge))
	}
	var gone *client.Unreachable
	if errors.As(err, &gone) {
		return brief.NameOf(e.Edge) + " is sending heartbeats but did not return its status: " + reason(gone.Err) + "." + where
	}
	return err.Error()
}
