package main

import (
	"context"
	"errors"
	"fmt"
	"strconv"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/speakops/sipedge/integration/bench/site"
)

type overload struct {
	Share  float64       `default:"0.2" help:"Of one processor that the edge gets, so that callers on this machine can overload it."`
	Times  float64       `default:"2" help:"Calls that are wanted, as a multiple of the capacity."`
	For    time.Duration `default:"10s" help:"Length of the first look at the capacity."`
	Twice  time.Duration `default:"24s" help:"Length of each stretch beyond the capacity."`
	Ignore float64       `help:"Fail if less than this fraction of the capacity is answered when callers do not throttle."`
	Obey   float64       `help:"Fail if less than this fraction of the capacity is answered when callers follow RFC 7339 or 7415."`
	Trunk  string        `default:"udp" enum:"udp,apart,tcp,tls" help:"How calls come: udp to the listener of the gateways, apart to a UDP listener of their own, tcp or tls."`
	Buffer string        `help:"The edge's receive_buffer; 208KiB is what many hosts allow at most."`
	First  float64       `hidden:""` // has no effect, and is still accepted
}

// Run wants too many calls of an edge: by callers that ignore it, and by callers that heed what it
// says. A machine's speed changes from minute to minute by more than the bounds allow, so the
// capacity is measured at the same time, at a second edge.
func (o *overload) Run(ctx context.Context, b *bench) error {
	plain := site.Settings{Apart: o.Trunk == "apart"}
	secure, stream := o.Trunk == "tls", o.Trunk == "tcp" || o.Trunk == "tls"
	if stream {
		plain.Transport = o.Trunk
	}
	controlled := plain
	controlled.QueueDelay, controlled.Buffer = 20*time.Millisecond, o.Buffer
	flooded, stop, err := o.start(ctx, b.Site, site.Edge("edge", "too many calls", b.edge, controlled))
	if err != nil {
		return err
	}
	defer stop()
	twin, err := b.Twin(ctx)
	if err != nil {
		return err
	}
	defer twin.Close()
	reference, stopReference, err := o.start(ctx, twin, site.Edge("reference", "as many calls as it can carry", b.edge, plain))
	if err != nil {
		return err
	}
	defer stopReference()
	alike, capacity, err := face(ctx, flooded, reference, patient(site.Crowd{For: o.For, Settle: o.For / 3, TCP: stream, TLS: secure}))
	if err != nil {
		return err
	}
	fmt.Printf("capacity: %.0f calls answered a second with %.0f %% of a processor; under the same load the other edge answers %.0f %% of it\n",
		capacity, 100*o.Share, 100*alike.Goodput()/capacity)
	var short error
	for _, obey := range []string{"", "loss", "rate"} {
		var t site.Turnout
		crowd := site.Crowd{Rate: o.Times * capacity, For: o.Twice, Settle: o.Twice / 3, Follows: &site.Pace{Times: o.Times}, Obey: obey, TCP: stream, TLS: secure}
		if t, capacity, err = face(ctx, flooded, reference, crowd); err != nil {
			return err
		}
		short = errors.Join(short, o.judge(crowd, t, capacity))
	}
	return short
}

// start starts an edge with its share of a processor.
func (o *overload) start(ctx context.Context, at *site.Site, edge site.System) (r *site.Running, stop func(), err error) {
	if r, err = at.Start(ctx, edge); err != nil {
		return nil, nil, err
	}
	undo, err := r.Throttle(o.Share)
	if err != nil {
		r.Stop()
		return nil, nil, err
	}
	return r, func() { undo(); r.Stop() }, nil
}

// patient are callers with the messages of a crowd that place as many calls as an edge takes, and no more.
func patient(like site.Crowd) site.Crowd {
	like.Rate, like.Window = 50_000, 16
	like.Leads, like.Follows = like.Follows, nil
	return like
}

// face lets a crowd call one edge, and says how many calls a second the reference answered meanwhile.
func face(ctx context.Context, edge, reference *site.Running, crowd site.Crowd) (t site.Turnout, capacity float64, err error) {
	var beside errgroup.Group
	beside.Go(func() error {
		full, err := reference.Face(ctx, patient(crowd))
		if capacity = full.Goodput(); err == nil && (capacity == 0 || full.Lost+full.Refused > 0) {
			return fmt.Errorf("the capacity is not known: the reference answered %d calls, refused %d and lost %d", full.Answered, full.Refused, full.Lost)
		}
		return err
	})
	t, err = edge.Face(ctx, crowd)
	err = errors.Join(err, beside.Wait())
	return t, capacity, err
}

// judge prints what became of a crowd, and returns the bounds that were missed.
func (o *overload) judge(crowd site.Crowd, t site.Turnout, capacity float64) (short error) {
	got, want, who := t.Goodput()/capacity, o.Obey, "obey ("+crowd.Obey+")"
	if crowd.Obey == "" {
		want, who = o.Ignore, "ignore it"
	}
	fmt.Printf("%.1f times the capacity, callers that %-12s %.0f answered a second: %.0f %% of it; %d kept back, %d refused at %.2f datagrams each, %d lost, %d repeated, 180 p99 %.0f ms, Retry-After %s\n",
		float64(t.Wanted)/t.Seconds/capacity, who+":", t.Goodput(), 100*got, t.Kept, t.Refused, t.Frames(), t.Lost, t.Repeated, t.Ringing.P99, spread(t.RetryAfters))
	if got < want {
		short = fmt.Errorf("callers that %s: %.2f of the capacity, want %.2f", who, got, want)
	}
	if t.Lost > t.Wanted/100 {
		short = errors.Join(short, fmt.Errorf("callers that %s: %d of %d calls were neither answered nor refused, want 1 %% at most", who, t.Lost, t.Wanted))
	}
	if t.Frames() > 3.001 {
		short = errors.Join(short, fmt.Errorf("a refusal costs %.2f datagrams, want 3 at most", t.Frames()))
	}
	return short
}

// spread is the least and the most of the seconds that refused callers were told.
func spread(told map[string]int) string {
	least, most := 0, 0
	for text := range told {
		n, err := strconv.Atoi(text)
		if err != nil {
			return fmt.Sprintf("%q", text)
		}
		if least == 0 || n < least {
			least = n
		}
		most = max(most, n)
	}
	return fmt.Sprintf("%d to %d s", least, most)
}
