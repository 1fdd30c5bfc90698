package transport

import (
	"testing"
	"time"
)

func TestAListenerIsAsFarBehindAsItsSlowestSocket(t *testing.T) {
	var told time.Duration
	o := Options{Backlog: func(_ Flow, b Backlog) { told = b.Wait }}.withDefaults()
	siblings, start := new(slowest), time.Now()
	flooded, idle := &gauge{siblings: siblings}, &gauge{siblings: siblings}
	for _, step := range []struct {
		socket         *gauge
		at, wait, want time.Duration // milliseconds
	}{
		{idle, 0, 1, 1}, {flooded, 1, 80, 80}, {idle, 2, 1, 80},
		{flooded, 3, 40, 40}, {idle, 4, 1, 40},
		{idle, 50, 1, 1}, // the flooded one has had nothing more to read
	} {
		at := start.Add(step.at * time.Millisecond)
		step.socket.report(&o, Flow{}, at.Add(-step.wait*time.Millisecond).UnixNano(), at)
		if told != step.want*time.Millisecond {
			t.Errorf("at %d ms the wait is %v, want %d ms", step.at, told, step.want)
		}
	}
}

func TestUnknownSourcesCauseNoOverflow(t *testing.T) {
	var d drops
	now := time.Now()
	for i, step := range []struct {
		dropped   uint32
		strangers int
		want      bool
	}{
		{0, 0, false}, {5, 3, true}, {5, 0, false},
		{90, 500, false}, {200, 0, false}, // between two bursts
		{210, 0, true},
	} {
		now, d.strangers = now.Add(600*time.Millisecond), step.strangers
		if got := d.overflowed(step.dropped, now); got != step.want {
			t.Errorf("step %d, %+v: got %v", i, step, got)
		}
	}
}
