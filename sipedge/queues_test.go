package sipedge

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/speakops/sipedge/configs"
	"github.com/speakops/sipedge/sipedge/transport"
)

// overloaded are queues of which that of one flow has stood for the three seconds before end.
func overloaded(f transport.Flow, end time.Time) *queues {
	now := end.Add(-3 * time.Second)
	q := newQueues(withTrunks(2), now)
	for ; now.Before(end); now = now.Add(time.Millisecond) {
		q.began()
		q.backlog(f, transport.Backlog{At: now, Wait: 100 * time.Millisecond})
	}
	return q
}

func withTrunks(n int) *configs.Edge {
	c := &configs.Edge{Trunks: make([]configs.Trunk, n)}
	c.SIP.Listen, c.Limits.Overload.TargetQueueDelay = make([]configs.Listener, 2), 20*time.Millisecond
	return c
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
