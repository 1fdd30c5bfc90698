package runner

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/speakops/sipedge/cutover"
	"github.com/speakops/sipedge/cutover/internal/watch"
	"github.com/speakops/sipedge/routing"
)

// beatEvery is how often an edge tells the fleet of itself.
const beatEvery = time.Second

// Missing is the age from which a heartbeat counts as missing.
const Missing = 5 * beatEvery

// NeverComplete is the TableAge of an edge whose table was never complete.
const NeverComplete = 365 * 24 * time.Hour

// Beat is what one edge tells of itself.
type Beat struct {
	Edge       cutover.MemberID   `json:"edge"`
	At         time.Time          `json:"at"` // store time
	Serving    bool               `json:"serving"`
	Why        string             `json:"why,omitempty"` // not serving
	Generation cutover.Generation `json:"generation,omitzero"`
	Committed  cutover.RevisionID `json:"committed,omitempty"` // journaled here
	Number     uint64             `json:"revision,omitempty"`  // of Committed
	Prepared   cutover.RevisionID `json:"prepared,omitempty"`

	ClockError  time.Duration `json:"clock_error_ns"`
	ClockOffset time.Duration `json:"clock_offset_ns"` // store time minus the machine's
	ClockShown  time.Time     `json:"clock_shown"`     // by the store, when this edge last read its clock
	Trip        time.Duration `json:"round_trip_ns"`
	Fsync       time.Duration `json:"fsync_ns"`

	// Spread is how far the store had copied the revision that this edge's word
	// committed last; nil when another's did.
	Spread *Spread `json:"spread,omitempty"`

	// Indexes is true if the edge updates the document index when it writes a document.
	// Earlier releases do not, so the other edges scan for their writes.
	Indexes bool `json:"indexes_documents,omitempty"`
	// Destinations is true if the edge routes by legacy_destination and speakops_destination.
	Destinations bool `json:"destinations,omitempty"`
	// Standby is true while the edge takes calls without being a member, or may do so.
	Standby bool `json:"standby,omitempty"`
	// Unsynchronized is true if the edge's host has no synchronized clock.
	Unsynchronized bool `json:"unsynchronized,omitempty"`
	// Disk is Runner.DiskProblem.
	Disk string `json:"disk,omitempty"`

	// Peer is the URL at which other edges reach this one directly, and Reached is true if one
	// has recently.
	Peer    string `json:"peer,omitempty"`
	Reached bool   `json:"reached,omitempty"`
	// Unheard lists the members that this edge votes to remove.
	Unheard []cutover.MemberID `json:"unheard,omitempty"`
	// Stopping is true once the edge has departed: it may be declared off without being fenced.
	Stopping bool `json:"stopping,omitempty"`

	// From other rooms.
	Version  string           `json:"version,omitempty"`
	Admin    string           `json:"admin,omitempty"` // where its API listens
	Numbers  int              `json:"numbers"`
	TableAge time.Duration    `json:"table_age_ns"`
	Sides    map[string]int64 `json:"calls,omitempty"` // carried so far, by routing_authority
	Results  []SideCalls      `json:"results,omitempty"`
	Dialogs  int              `json:"dialogs,omitempty"`
	Held     int              `json:"held,omitempty"`
	Writer   bool             `json:"writer,omitempty"` // it may write number records

	// Rates are Sides per second, lately. Earlier releases tell none.
	Rates map[string]float64 `json:"calls_per_second,omitempty"`

	Routes map[routing.RouteID]RouteHealth `json:"routes,omitempty"`

	// Tests are this edge's test calls to the new side of cutovers that have flipped.
	Tests map[cutover.ID]watch.Edge `json:"tests,omitempty"`

	TestCarrier string `json:"test_carrier,omitempty"` // by which it can place others
}

// SideCalls is what became of the calls that a side got from one edge lately.
type SideCalls struct {
	Side     string `json:"routing_authority"`
	Answered int    `json:"answered"`
	Busy     int    `json:"busy"`
	Failed   int    `json:"failed"`
	Dark     string `json:"dark,omitempty"` // why no call gets through there
}

// RouteHealth is how many gateways of a route are alive to an edge. It has no
// names: a heartbeat stays short whatever the number of gateways.
type RouteHealth struct {
	Alive int `json:"alive"`
	Of    int `json:"of"`
}

// Spread is how many of the store's replicas had a revision when its commit was
// answered (WAIT).
type Spread struct {
	ID   cutover.RevisionID `json:"id"`
	Have int                `json:"have"`
	Of   int                `json:"of"` // connected
}

func (s *Spread) String() string { return fmt.Sprintf("%d of %d", s.Have, s.Of) }

// heartbeat tells the fleet of this edge.
type heartbeat struct {
	*state
	sending sync.Mutex // keeps heartbeats in order, and guards rates
	rates   callRates
}

// beats tells the fleet of this edge every second, and at once when what is in
// force changes: an operator is told "armed" by these.
func (h *heartbeat) beats(ctx context.Context) error {
	tick := time.NewTicker(beatEvery)
	defer tick.Stop()
	for {
		if err := h.tell(ctx); err != nil && ctx.Err() == nil {
			h.said.once(h.log, "heartbeat", err)
		} else {
			h.said.over(h.log, "heartbeat")
			h.gather(ctx)
		}
		select {
		case <-ctx.Done():
			return nil
		case <-tick.C:
		case <-h.beat:
		}
	}
}

// BeatSoon sends the next heartbeat without waiting for its second. It does not block.
func (h *heartbeat) BeatSoon() { nudge(h.beat) }

// BeatNow sends a heartbeat and waits until Redis has it.
func (h *heartbeat) BeatNow(ctx context.Context) error { return h.tell(ctx) }

func (h *heartbeat) tell(ctx context.Context) error {
	h.sending.Lock()
	defer h.sending.Unlock()
	b := h.Beat()
	b.Rates = h.rates.add(time.Now(), b.Sides)
	text, err := json.Marshal(b)
	if err != nil {
		return fmt.Errorf("heartbeat: %w", err)
	}
	ctx, cancel := context.WithTimeout(ctx, answerWithin)
	defer cancel()
	if err = h.opts.Chain.Beat(ctx, b.Edge, text); err == nil {
		h.lastBeat.Store(new(time.Now()))
	}
	return err
}

// Beat is what this edge would tell now.
func (h *heartbeat) Beat() Beat {
	c, pair := h.opts.Clock.Status(), h.Pair()
	b := Beat{
		Edge: h.Self(), At: h.opts.Clock.Now().Mid().UTC(), Generation: *h.promised.Load(), ClockError: c.Error, ClockOffset: c.Offset, ClockShown: c.Shown,
		Trip: h.pace.slowest(), Fsync: h.storage.fsync.slowest(), Indexes: true, Destinations: true,
		Standby: h.OnStandby(), Stopping: h.departing.Load(), Unsynchronized: !h.opts.Clock.Synchronized(), Disk: h.DiskProblem(),
	}
	b.Serving, b.Why = h.Serves()
	b.Spread = h.spread.Load()
	if pair.Committed != nil {
		b.Committed, b.Number = pair.Committed.ID, pair.Committed.Number
	}
	if pair.Prepared != nil {
		b.Prepared = pair.Prepared.ID
	}
	if h.opts.Tells != nil {
		h.opts.Tells(&b)
	}
	return b
}

// gather notes what the store has shown to every live edge, while that keeps this
// edge's clock from being sure: it was set, and whoever has not read it since goes
// by the old setting.
func (h *heartbeat) gather(ctx context.Context) {
	clock := h.opts.Clock.Status()
	if clock.Former == 0 {
		return
	}
	ctx, cancel := context.WithTimeout(ctx, answerWithin)
	defer cancel()
	beats, err := h.Fleet(ctx)
	if err != nil {
		h.said.once(h.log, "heartbeats", err)
		return
	}
	h.said.over(h.log, "heartbeats")
	least := clock.Shown
	for m := range h.others() {
		shown := time.Time{} // nobody has heard of it, or it has read nothing yet
		if i := slices.IndexFunc(beats, func(b Beat) bool { return b.Edge == m }); i >= 0 {
			shown = beats[i].ClockShown
		}
		if shown.Before(least) {
			least = shown
		}
	}
	h.everybody.Store(&least)
}

// others are the members of what is in force or prepared here, but for this edge
// and those that are off.
func (h *heartbeat) others() map[cutover.MemberID]bool {
	all := map[cutover.MemberID]bool{}
	pair, off := h.Pair(), h.View().Off
	for _, rev := range []*cutover.Revision{pair.Committed, pair.Prepared} {
		if rev == nil {
			continue
		}
		for _, m := range rev.Members {
			if m != h.Self() && !slices.Contains(off, m) {
				all[m] = true
			}
		}
	}
	return all
}

// Fleet reads every edge's last heartbeat.
func (s *state) Fleet(ctx context.Context) ([]Beat, error) {
	all, err := s.opts.Chain.Beats(ctx)
	if err != nil {
		return nil, err
	}
	out := make([]Beat, 0, len(all))
	for _, raw := range all {
		var b Beat
		if err := json.Unmarshal(raw.Bytes, &b); err != nil {
			b = Beat{Why: "unreadable heartbeat: " + err.Error()} // of another version
		}
		b.Edge, b.At = raw.Edge, raw.At
		out = append(out, b)
	}
	return out, nil
}
