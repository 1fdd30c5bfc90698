package docstore

import (
	"context"
	"encoding/json"
	"errors"
	"slices"
	"sync"
	"time"

	"github.com/speakops/sipedge/cutover/ledger"
)

// Worker is a background job. Its Run function is called when the worker starts or acquires its
// lease, when a topic in On changes, when a time that it asked for is due, and after a failure.
// In between, the worker costs only its lease.
type Worker struct {
	Name string // for logs
	// Lease names the lease that limits the job to one edge at a time; empty runs it on every
	// edge. Leases only avoid duplicate effort: the job must stay correct if two edges run it.
	// Edges of earlier releases compete for the same names.
	Lease string
	On    []string      // kinds of documents and other topics
	Gap   time.Duration // minimum delay between passes
	// Enabled reports whether the job is configured on this edge; nil means always.
	Enabled func() bool
	Run     func(context.Context, *Pass) error
}

// Pass is one run of a Worker. Its zero value is a pass without a lease.
type Pass struct {
	lease *leaseHolder
	spawn func(func())

	mu  sync.Mutex
	due time.Time
}

// At asks for another pass no later than the store time t. It ignores the zero time.
func (p *Pass) At(t time.Time) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if !t.IsZero() && (p.due.IsZero() || t.Before(p.due)) {
		p.due = t
	}
}

// Due reports whether t has been reached at now. If not, it asks for a pass at t.
func (p *Pass) Due(t, now time.Time) bool {
	if now.Before(t) {
		p.At(t)
		return false
	}
	return true
}

// Held renews the lease if necessary and reports whether this edge still holds it. A long pass
// calls it between steps.
func (p *Pass) Held(ctx context.Context) bool {
	return ctx.Err() == nil && (p.lease == nil || p.lease.acquire(ctx))
}

// Go runs f in the background, beyond the end of the pass. The worker makes another pass when f
// returns, and waits for f before it stops.
func (p *Pass) Go(f func()) { p.spawn(f) }

// minGap lets a burst of changes share one pass.
const minGap = 5 * time.Millisecond

// work runs one worker until ctx is done.
func (s *Store) work(ctx context.Context, w Worker) error {
	var holder *leaseHolder
	if w.Lease != "" {
		holder = &leaseHolder{store: s, name: w.Lease}
		defer holder.release()
	}
	var background sync.WaitGroup
	defer background.Wait()
	own := ":worker " + w.Name
	w.On = append(slices.Clip(w.On), own)
	spawn := func(f func()) {
		background.Go(func() {
			defer s.topics.publish(own)
			f()
		})
	}
	var (
		seen     uint64
		upToDate bool      // the last pass covered everything up to version seen
		due      time.Time // store time
		deadline time.Time // due by the monotonic clock, in case store time is set back
	)
	for ctx.Err() == nil {
		version, wait := s.topics.version(w.On...), s.cfg.Retry
		if w.Enabled != nil && !w.Enabled() {
			holder.release()
			upToDate = false
			Sleep(ctx, wait)
			continue
		}
		if holder != nil && !holder.acquire(ctx) {
			upToDate = false
			Sleep(ctx, min(wait, feedInterval))
			continue
		}
		if !due.IsZero() {
			wait = min(wait, due.Sub(s.Now()), time.Until(deadline))
		}
		if upToDate && version == seen && wait > 0 {
			s.topics.wait(ctx, seen, wait, w.On...)
			continue
		}
		pass := &Pass{lease: holder, spawn: spawn}
		err := w.Run(ctx, pass)
		if ctx.Err() == nil && !notReady(err) {
			s.log.Failure("background job failed", err, "job", w.Name)
		}
		if err != nil {
			pass.At(s.Now().Add(s.cfg.Retry))
		}
		pass.mu.Lock()
		seen, upToDate, due = version, true, pass.due
		pass.mu.Unlock()
		now := s.Now()
		if !due.IsZero() && due.Before(now) { // back off while a time stays overdue
			due = now.Add(min(now.Sub(due), s.cfg.Retry))
		}
		deadline = time.Now().Add(due.Sub(now))
		Sleep(ctx, max(w.Gap, minGap))
	}
	return nil
}

// lease is the stored form of a lease.
type lease struct {
	Owner string    `json:"owner"`
	Until time.Time `json:"until"` // store time
}

const leaseTTL = 10 * time.Second

// leaseHolder acquires and renews one lease. It contacts Redis only when a third of its own term
// has passed, when another edge's term ends, or when a lease is released.
type leaseHolder struct {
	store *Store
	name  string

	mu      sync.Mutex
	held    bool
	recheck time.Time // by the local clock
	version uint64    // of the leases topic at the last check
}

func (h *leaseHolder) acquire(ctx context.Context) bool {
	s := h.store
	if v := s.cfg.Edge.View(); v.Err != nil || !v.Recovered || v.Committed == nil {
		return false
	}
	h.mu.Lock()
	defer h.mu.Unlock()
	version := s.topics.version(s.leases.kind)
	if time.Now().Before(h.recheck) && (h.held || version == h.version) {
		return h.held
	}
	h.held, h.version, h.recheck = false, version, time.Now().Add(s.cfg.Retry)
	raw, exists, err := s.leases.docs.Read(ctx, h.name)
	if err != nil {
		return false
	}
	var current lease
	_ = json.Unmarshal(raw.Bytes, &current) // an unreadable lease is free
	self, now := string(s.cfg.Edge.Self()), s.Now()
	if current.Owner != self && now.Before(current.Until) {
		h.recheck = time.Now().Add(min(current.Until.Sub(now), leaseTTL))
		return false
	}
	change := ledger.Change{ID: h.name, Expect: ledger.Absent, Unindexed: true}
	if exists {
		change.Expect = ledger.Expect(raw.Revision)
	}
	if change.Bytes, err = encode(lease{self, now.Add(leaseTTL)}); err == nil {
		_, err = s.leases.docs.Write(ctx, change)
	}
	if h.held = err == nil; h.held {
		h.recheck = time.Now().Add(leaseTTL / 3)
	}
	return h.held
}

// release gives up the lease so that another edge need not wait for it to expire.
func (h *leaseHolder) release() {
	if h == nil {
		return
	}
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.recheck.IsZero() {
		return // never requested
	}
	h.held, h.recheck = false, time.Time{}
	ctx, cancel := context.WithTimeout(context.Background(), time.Second)
	defer cancel()
	if doc, err := h.store.leases.Get(ctx, h.name); err == nil && doc.Value.Owner == string(h.store.cfg.Edge.Self()) {
		_ = h.store.leases.Delete(ctx, doc, ledger.Note{}) // otherwise it expires
	}
}

// notReady reports whether err means that the store is not initialized or still recovering. Every
// job fails then, as it does briefly at a first start, and the runner already reports the cause.
func notReady(err error) bool {
	_, empty := errors.AsType[*ledger.EmptyError](err)
	_, recovering := errors.AsType[*ledger.UnrecoveredError](err)
	return empty || recovering
}
