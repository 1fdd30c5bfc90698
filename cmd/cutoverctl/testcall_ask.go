package main

import (
	"context"
	"time"

	"github.com/speakops/sipedge/sipedge/observe/ladder"
	"github.com/speakops/sipedge/sipedge/testcall"
)

// asker fills in what the admin API knows of a call that the edge said nothing
// about.
type asker func(context.Context, *testcall.Report)

// asker is nil where nobody has given a token.
func (d *desk) asker() (asker, error) {
	s, err := d.settings()
	if err != nil {
		return nil, err
	}
	at := s.find(d.Edge)
	if d.Token == "" && at.Token == "" {
		return nil, nil
	}
	edge, err := d.ask(s, at)
	if err != nil {
		return nil, err
	}
	return func(ctx context.Context, r *testcall.Report) {
		one, err := recordedCall(ctx, edge.Calls, r)
		if err != nil {
			r.Problems = append(r.Problems, "cannot get the routing decision from the admin API: "+err.Error())
			return
		}
		if one != nil {
			r.Decision = &testcall.Decision{RoutingAuthority: one.RoutingAuthority, Because: one.Because, Route: one.Route, Gateway: one.Gateway, Call: one.Call, Said: "admin"}
		}
	}, nil
}

// askSlack is how far the clocks of the edge and of this host may lie apart.
const askSlack = 2 * time.Second

// nearest is the call that began closest to an instant. Calls of that caller go first: a call
// that went out through a carrier and came back has another Call-ID, and customers call the
// number too. A carrier may also withhold the caller.
func nearest(calls []ladder.Call, caller string, at time.Time) (found *ladder.Call) {
	ours := func(c *ladder.Call) bool { return caller != "" && c.Caller == caller }
	for i := range calls {
		c := &calls[i]
		if found == nil || ours(c) && !ours(found) || ours(c) == ours(found) && c.Begun.Sub(at).Abs() < found.Begun.Sub(at).Abs() {
			found = c
		}
	}
	return found
}
