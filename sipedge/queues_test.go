package sipedge

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/speakops/sipedge/configs"
	"github.com/speakops/sipedge/sipedge/transport"
)

// backlogs is the state of each flow's socket queue.
type backlogs map[transport.Flow]transport.Backlog

const backlogPeriod = 3 * time.Second

// report admits one call and reports each backlog every millisecond, for the backlogPeriod before end.
func (all backlogs) report(q *queues, end time.Time) {
	for now := end.Add(-backlogPeriod); now.Before(end); now = now.Add(time.Millisecond) {
		q.began()
		for f, b := range all {
			b.At = now
			q.backlog(f, b)
		}
	}
}

// overloaded returns queues in which the queue of f has been above its target delay for the backlogPeriod before end.
func overloaded(f transport.Flow, end time.Time) *queues {
	q := newQueues(withTrunks(2), end.Add(-backlogPeriod))
	backlogs{f: {Wait: 100 * time.Millisecond}}.report(q, end)
	return q
}

func withTrunks(n int) *configs.Edge {
	c := &configs.Edge{Trunks: make([]configs.Trunk, n)}
	c.SIP.Listen, c.Limits.Overload.TargetQueueDelay = make([]configs.Listener, 2), 20*time.Millisecond
	return c
}

func TestOnlyTheCongestedQueueShedsCalls(t *testing.T) {
	udp, tcp := transport.Flow{Listener: 1}, transport.Flow{Proto: transport.TCP, Conn: 7}
	delayed, overflowing := transport.Backlog{Wait: 100 * time.Millisecond}, transport.Backlog{Wait: time.Millisecond, Full: true}
	for name, all := range map[string]backlogs{
		"delayed listener":     {udp: delayed, tcp: {}, {}: {}},
		"delayed connection":   {udp: {}, tcp: delayed, {}: {}},
		"overflowing listener": {udp: overflowing, tcp: {}, {}: {}},
	} {
		t.Run(name, func(t *testing.T) {
			end := time.Now()
			q := newQueues(withTrunks(2), end.Add(-backlogPeriod))
			all.report(q, end)
			for f, b := range all {
				if got, want := q.limiting(f).Part(), b.Wait > 0; (got > 0) != want {
					t.Errorf("flow %+v sheds %v of its calls; want shedding: %v", f, got, want)
				}
			}
		})
	}
}

// A congested queue limits calls from other queues once a gateway's response has come through it.
func TestGatewayBacklogLimitsOtherTrunks(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		e := newBenchEdge(t, "")
		q, trunk := e.edge.queues, transport.Flow{Proto: transport.TCP, Conn: 7}
		time.Sleep(backlogPeriod)
		e.invite()
		backlogs{{}: {Wait: time.Second}, trunk: {}}.report(q, time.Now())
		if got := q.limiting(trunk).Part(); got != 0 {
			t.Errorf("before the gateway responds, the trunk sheds %v of its calls, want 0", got)
		}
		e.respond(180, "")
		e.wantLast("SIP/2.0 180")
		if got := q.limiting(trunk).Part(); got != 0.98 {
			t.Errorf("after the gateway responds, the trunk sheds %v of its calls, want 0.98", got)
		}
	})
}

// A gateway's connection limits all trunks only while messages still come through it.
func TestASilentQueueLimitsNobody(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		gateway, trunk := transport.Flow{Proto: transport.TCP, Listener: 1, Conn: 7}, transport.Flow{}
		q := overloaded(gateway, time.Now())
		q.gatewayResponded(gateway)
		for _, want := range []float64{0.98, 0} {
			if got, shown := q.limiting(trunk).Part(), q.mostShed(time.Now()); got != want || shown != want {
				t.Errorf("%v of the calls are refused and %v is shown, want %v", got, shown, want)
			}
			time.Sleep(2 * time.Second)
		}
		if q.closed(gateway); q.of(gateway) != q.calm {
			t.Error("a closed connection is remembered")
		}
	})
}

func TestTheRateIsDividedAmongTheConfiguredTrunks(t *testing.T) {
	q := overloaded(transport.Flow{}, time.Now())
	o := q.of(transport.Flow{})
	ofTwo := o.Share()
	q.configure(withTrunks(4))
	if ofTwo < 2 || ofTwo != int(o.Rate()/2) || o.Share() != ofTwo/2 {
		t.Errorf("of %.0f calls a second, one of two trunks gets %d and one of four %d", o.Rate(), ofTwo, o.Share())
	}
}
