package membership

import (
	"log/slog"
	"testing"
	"testing/synctest"
	"time"

	"github.com/speakops/sipedge/cutover"
	"github.com/speakops/sipedge/cutover/internal/docstore"
	"github.com/speakops/sipedge/cutover/internal/peer"
	"github.com/speakops/sipedge/cutover/runner"
)

// target is the part of an Edge that a ping uses.
type target struct {
	Edge
	connected, fenced bool
}

func (*target) Self() cutover.MemberID          { return "c~1" }
func (*target) Member() bool                    { return true }
func (*target) View() runner.View               { return runner.View{} }
func (*target) Pair() cutover.Pair              { return cutover.Pair{} }
func (*target) Stopped() time.Time              { return time.Time{} }
func (*target) KeptFile(string) ([]byte, error) { return nil, nil }
func (e *target) Connected() bool               { return e.connected }
func (e *target) Fence()                        { e.fenced = true }

func TestOnlyAFreshFenceStopsAnEdgeWithoutRedis(t *testing.T) {
	for name, c := range map[string]struct {
		to        cutover.MemberID
		delay     time.Duration
		connected bool
		want      bool
	}{
		"a fence":                 {"c~1", time.Second, false, true},
		"a replayed fence":        {"c~1", time.Minute, false, false},
		"for an earlier identity": {"c~0", time.Second, false, false},
		"while Redis works":       {"c~1", time.Second, true, false},
	} {
		synctest.Test(t, func(t *testing.T) {
			edge := &target{connected: c.connected}
			s := New(Config{Edge: edge, Network: peer.New(nil), Log: docstore.NewLog(slog.New(slog.DiscardHandler))})
			first, _ := s.servePing(t.Context(), &ping{From: "a~1", To: c.to, Fence: true})
			if edge.fenced {
				t.Errorf("%s: fenced without a challenge", name)
			}
			time.Sleep(c.delay)
			if _, _ = s.servePing(t.Context(), &ping{From: "a~1", To: c.to, Fence: true, Challenge: first.Challenge}); edge.fenced != c.want {
				t.Errorf("%s: fenced is %t", name, edge.fenced)
			}
		})
	}
}
