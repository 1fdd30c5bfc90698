package console

import (
	"errors"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/speakops/sipedge/sipedge/admin"
	"github.com/speakops/sipedge/sipedge/admin/client"
)

func TestASilentEdgeIsNamedWithWhereAndSinceWhen(t *testing.T) {
	now := time.Date(2026, 12, 18, 16, 2, 3, 0, time.UTC)
	old, fresh := now.Add(-2*time.Minute), now.Add(-time.Second)
	e := admin.FleetEdge{Edge: "edge-2~y", Heartbeat: &old, Admin: "192.0.2.7:8080"}
	if got, want := silence(&e, nil, now), "edge-2 has not responded for 2 min. Its admin API listens on 192.0.2.7:8080. Check that sipedge is running"; !strings.HasPrefix(got, want) {
		t.Errorf("got  %s\nwant %s...", got, want)
	}
	e.Heartbeat = &fresh
	err := &client.Unreachable{Edge: "http://127.0.0.1", Err: errors.New("the store is away")}
	if got, want := silence(&e, err, now), "edge-2 is sending heartbeats but did not return its status: the store is away. Its admin API listens on 192.0.2.7:8080."; got != want {
		t.Errorf("got  %s\nwant %s", got, want)
	}
}

// A question to an edge that is gone takes seconds, and there are several on a page.
func TestASilentEdgeIsNotAsked(t *testing.T) {
	d, old := newDesk(), time.Now().Add(-time.Minute)
	d.edges = append(d.edges, admin.FleetEdge{Edge: "edge-2~y", Member: true, Heartbeat: &old})
	open, tokens, _, _ := served(t, d, func(o *Options) {
		here := o.At
		o.At = func(edge string, by admin.Person) http.RoundTripper {
			if edge == "edge-2" {
				t.Error("edge-2 is asked")
			}
			return here(edge, by)
		}
	})
	b := open()
	b.login(tokens["anna"])
	for path, want := range map[string]string{"/console/edges": "edge-2 has not responded for", "/console/calls": "Calls from edge-2 are not shown: edge-2 has not responded for"} {
		if _, body, _ := b.get(path); !strings.Contains(body, want) || strings.Contains(body, "http://127.0.0.1") {
			t.Errorf("%s: %.3000s", path, body)
		}
	}
}
