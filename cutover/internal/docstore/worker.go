package docstore

import (
	"context"
	"encoding/json"
	"errors"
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
	return ctx.Err() == nil && p.lease.acquire(ctx)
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
		holder = &leaseHolder{store: s, name: w.Lease, released: s.topics.subscribe(s.leases.kind)}
		defer holder.release()
	}
	var background sync.WaitGroup
	defer background.Wait()
	wake := s.topics.subscribe(w.On...)
	spawn := func(f func()) {
		background.Go(func() {
			defer wake.raise()
			f()
		})
	}
	var due, deadline time.Time // of the next pass: in store time, and by the monotonic clock in case that is set back
	for wake.raise(); ctx.Err() == nil; {
		wait := s.cfg.Retry
		if !due.IsZero() {
			wait = min(wait, due.Sub(s.Now()), time.Until(deadline))
		}
		switch {
		case w.Enabled != nil && !w.Enabled():
			holder.release()
			wake.raise()
			Sleep(ctx, s.cfg.Retry)
		case !holder.acquire(ctx):
			wake.raise()
			Sleep(ctx, min(s.cfg.Retry, feedInterval))
		case wake.take() || wait <= 0:
			due = s.runPass(ctx, &w, &Pass{lease: holder, spawn: spawn})
			deadline = time.Now().Add(due.Sub(s.Now()))
			Sleep(ctx, max(w.Gap, minGap))
		default:
			select {
			case <-wake:
				wake.raise() // the pass follows once the lease is confirmed
			case <-time.After(wait):
			case <-ctx.Done():
			}
		}
	}
	return nil
}

// runPass runs w once and returns when its next pass is due, or the zero time.
func (s *Store) runPass(ctx context.Context, w *Worker, pass *Pass) time.Time {
	err := w.Run(ctx, pass)
	if ctx.Err() == nil && !notReady(err) {
		s.log.Failure("background job failed", err, "job", w.Name)
	}
	now := s.Now()
	if err != nil {
		pass.At(now.Add(s.cfg.Retry))
	}
	pass.mu.Lock()
	defer pass.mu.Unlock()
	if !pass.due.IsZero() && pass.due.Before(now) { // back off while a time stays overdue
		return now.Add(min(now.Sub(pass.due), s.cfg.Retry))
	}
	return pass.due
}

// lease is the stored form of a lease.
type lease struct {
	Owner string    `json:"owner"`
	Until time.Time `json:"until"` // store time
}

const leaseTTL = 10 * time.Second

// leaseHolder acquires and renews one lease. It contacts Redis only when a third of its own term
// has passed, when another edge's term ends, or when a lease is released. A nil leaseHolder
// always succeeds.
type leaseHolder struct {
	store    *Store
	name     string
	released signal

	mu      sync.Mutex
	held    bool
	recheck time.Time // by the local clock
}

func (h *leaseHolder) acquire(ctx context.Context) bool {
	if h == nil {
		return true
	}
	s := h.store
	if v := s.cfg.Edge.View(); v.Err != nil || !v.Recovered || v.Committed == nil {
		return false
	}
	h.mu.Lock()
	defer h.mu.Unlock()
	if released := h.released.take(); time.Now().Before(h.recheck) && (h.held || !released) {
		return h.held
	}
	h.held, h.recheck = false, time.Now().Add(s.cfg.Retry)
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
	return empty || recovering || errors.Is(err, ErrRestoring)
}
