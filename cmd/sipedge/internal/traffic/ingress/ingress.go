// Package ingress tracks which networks originate calls to numbers in a cutover, and which of
// them still route through the losing provider.
//
// Each edge counts its calls by originating network and path, and writes the counts to one
// Redis hash per cutover, so the volume depends on the networks and not on the call rate. Calls
// that may prove a port are reported as signals, at most once a minute per number and network.
package ingress

import (
	"cmp"
	"context"
	"crypto/rand"
	"encoding/json"
	"fmt"
	"log/slog"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/redis/go-redis/v9"

	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/sipedge"
	"github.com/speakops/sipedge/sipedge/admin"
)

// Options of a Watcher.
type Options struct {
	Edge string
	Key  string // in Redis; a cutover's name is added
	Log  *slog.Logger
	// Signal receives evidence of a port.
	Signal func(ctx context.Context, cutover string, s order.Signal) error
	// Live reports whether a cutover is still live; the state of others is dropped. If it is
	// nil, all are.
	Live func(cutover string) bool
}

// Paths that a call can take.
const (
	native         = "native"       // routed here directly by the originating network
	viaOldProvider = "old_provider" // the losing provider still answers for the number, and sends it on
	onNet          = "on_net"       // it may never have left the provider that brought it
	forwarded      = "forwarded"    // forwarded from another number
)

// Bounds of what is remembered and written.
const (
	maxPaths       = 512 // of this run, all cutovers together
	maxNamed       = 256 // ways of this run and one cutover; callers can make up networks
	maxOutside     = 4096
	maxCalls       = 20  // named, of each network and way
	maxWaiting     = 256 // signals
	maxSignals     = 4096
	retention      = 90 * 24 * time.Hour
	signalInterval = time.Minute
	writeInterval  = time.Second
	redisTimeout   = 2 * time.Second
)

// path holds the counts of one network and path, as seen by this process.
type path struct {
	Network string               `json:"network"`
	Way     string               `json:"way"`
	Trunk   string               `json:"trunk"`
	Calls   int                  `json:"calls"`
	First   time.Time            `json:"first"`
	Last    time.Time            `json:"last"`
	Latest  []admin.CallByTheWay `json:"latest"` // the oldest first
}

type pathKey struct{ cutover, network, path, trunk string }

// otherNetworks groups the networks beyond maxNamed. It cannot collide with a domain name.
const otherNetworks = "other"

// cutoverState holds the networks of one cutover.
type cutoverState struct {
	named   map[pathKey]struct{} // they have a field in Redis
	outside map[string]struct{}  // networks that have come by way of the old provider
	past    map[pathKey]sum      // totals of evicted paths
}

// sum is the count from which an evicted path resumes, because its Redis field is overwritten.
type sum struct {
	calls int
	first time.Time
}

type signalKey struct {
	cutover, network string
	number           routing.PublicNumber
}

type waiting struct {
	cutover string
	signal  order.Signal
}

// Watcher is safe for use by many goroutines.
type Watcher struct {
	rdb redis.Cmdable
	o   Options
	run string

	mu       sync.Mutex
	paths    map[pathKey]*path
	changed  map[pathKey]struct{}
	reported map[signalKey]time.Time
	cutovers map[string]*cutoverState // by cutover
	signals  chan waiting
}

// New returns a Watcher. It writes counts and reports signals once it runs.
func New(rdb redis.Cmdable, o Options) *Watcher {
	if o.Log == nil {
		o.Log = slog.New(slog.DiscardHandler)
	}
	if o.Live == nil {
		o.Live = func(string) bool { return true }
	}
	return &Watcher{
		rdb: rdb, o: o, run: rand.Text()[:10], paths: map[pathKey]*path{}, changed: map[pathKey]struct{}{},
		reported: map[signalKey]time.Time{}, cutovers: map[string]*cutoverState{}, signals: make(chan waiting, maxWaiting),
	}
}

// Add counts a call to a number in a cutover. number is its record.
func (w *Watcher) Add(cutover string, c *sipedge.CallOrigin, number *routing.Number, beforeFlip bool) {
	by := pathOf(c, number)
	w.mu.Lock()
	defer w.mu.Unlock()
	known := w.cutoverState(cutover)
	w.count(known.name(pathKey{cutover, c.Network, by, string(c.Trunk)}), c)
	key := signalKey{cutover, c.Network, c.To}
	if by == viaOldProvider && len(known.outside) < maxOutside {
		known.outside[c.Network] = struct{}{}
	}
	if !beforeFlip || c.Network == "" || by == viaOldProvider || by == forwarded {
		return
	}
	if at, ok := w.reported[key]; ok && c.At.Sub(at) < signalInterval {
		return
	}
	if len(w.reported) >= maxSignals {
		clear(w.reported) // a repeated signal is harmless
	}
	// A host of its own may also have a customer of the gaining provider, who reaches the
	// number before it is ported. Such a network is another one when it has come by way of the
	// old provider before.
	_, outside := known.outside[c.Network]
	s := order.Signal{Kind: order.NativeIngress, PublicNumber: c.To, Originator: c.Network, OnNet: by == onNet || !c.Signed && !outside, At: c.At, CallID: c.SIPCallID}
	if c.Dipped || c.LRN != 0 {
		s.Kind, s.LRN = order.RoutingNumber, c.LRN
	}
	select {
	case w.signals <- waiting{cutover, s}:
		w.reported[key] = c.At
	default: // Redis is slow; the next call from this network reports it
	}
}

// cutoverState returns the state of a cutover. Creating one drops those of ended cutovers.
func (w *Watcher) cutoverState(cutover string) *cutoverState {
	m := w.cutovers[cutover]
	if m == nil {
		maps.DeleteFunc(w.cutovers, func(id string, _ *cutoverState) bool { return !w.o.Live(id) })
		m = &cutoverState{named: map[pathKey]struct{}{}, outside: map[string]struct{}{}, past: map[pathKey]sum{}}
		w.cutovers[cutover] = m
	}
	return m
}

// name returns key, or the key for other networks if the cutover has too many.
func (m *cutoverState) name(key pathKey) pathKey {
	if _, ok := m.named[key]; ok || key.network == "" {
		return key
	}
	if len(m.named) >= maxNamed {
		key.network = otherNetworks
		return key
	}
	m.named[key] = struct{}{}
	return key
}

// pathOf classifies a call by comparing its trunk and network with the number's losing provider.
func pathOf(c *sipedge.CallOrigin, n *routing.Number) string {
	losing := string(n.LosingProvider)
	switch {
	case losing != "" && (sameProvider(string(c.Trunk), losing) || sameProvider(c.Provider, losing)):
		return viaOldProvider
	case c.Forwarded:
		return forwarded
	case c.Network == "" || sameProvider(c.Network, c.Provider) || sameProvider(c.Network, string(c.Trunk)):
		return onNet
	}
	return native
}

// Detour describes the indirect path of a call, or returns "" if it was routed here directly.
func Detour(c *sipedge.CallOrigin, n *routing.Number) string {
	switch pathOf(c, n) {
	case viaOldProvider:
		return "through the losing carrier, " + string(n.LosingProvider)
	case forwarded:
		return "forwarded from another number"
	}
	return ""
}

// sameProvider reports whether name, or its first domain label, is the provider's name.
func sameProvider(name, provider string) bool {
	first, _, _ := strings.Cut(name, ".")
	return provider != "" && (strings.EqualFold(name, provider) || strings.EqualFold(first, provider))
}

func (w *Watcher) count(key pathKey, c *sipedge.CallOrigin) {
	x := w.paths[key]
	if x == nil {
		if len(w.paths) >= maxPaths {
			w.evict()
		}
		x = &path{Network: key.network, Way: key.path, Trunk: key.trunk, First: c.At}
		if known := w.cutovers[key.cutover]; known != nil {
			if was, again := known.past[key]; again {
				x.Calls, x.First = was.calls, was.first
				delete(known.past, key)
			}
		}
		w.paths[key] = x
	}
	x.Calls++
	if c.At.After(x.Last) {
		x.Last = c.At
	}
	if len(x.Latest) == maxCalls {
		x.Latest = x.Latest[:copy(x.Latest, x.Latest[1:])]
	}
	x.Latest = append(x.Latest, admin.CallByTheWay{
		At: c.At, PublicNumber: c.To.String(), Caller: c.From.String(), SIPCallID: c.SIPCallID, Call: c.Call.String(), Edge: w.o.Edge,
	})
	w.changed[key] = struct{}{}
}

// evict drops the least recently used path from memory. Its counts stay in Redis.
func (w *Watcher) evict() {
	var oldest pathKey
	var last time.Time
	for key, x := range w.paths {
		if last.IsZero() || x.Last.Before(last) {
			oldest, last = key, x.Last
		}
	}
	if known := w.cutovers[oldest.cutover]; known != nil {
		known.past[oldest] = sum{w.paths[oldest].Calls, w.paths[oldest].First}
	}
	delete(w.paths, oldest)
	delete(w.changed, oldest)
}

// Run writes counts and reports signals until ctx ends.
func (w *Watcher) Run(ctx context.Context) error {
	done := make(chan struct{})
	go func() {
		defer close(done)
		w.reportSignals(ctx)
	}()
	defer func() { <-done }()
	tick := time.NewTicker(writeInterval)
	defer tick.Stop()
	was := false
	for {
		err := w.write(ctx)
		if failed := err != nil && ctx.Err() == nil; failed != was {
			if was = failed; failed {
				w.o.Log.Warn("cannot record ingress networks until Redis responds", "error", err)
			}
		}
		select {
		case <-tick.C:
		case <-ctx.Done():
			return nil
		}
	}
}

func (w *Watcher) reportSignals(ctx context.Context) {
	for {
		select {
		case <-ctx.Done():
			return
		case x := <-w.signals:
			if err := w.o.Signal(ctx, x.cutover, x.signal); err != nil && ctx.Err() == nil {
				w.o.Log.Warn("cannot save port evidence from a call", "cutover", x.cutover, "error", err)
			}
		}
	}
}

// write puts what has changed into Redis.
func (w *Watcher) write(ctx context.Context) error {
	w.mu.Lock() // the call path takes it, so encode after unlocking
	keys := w.changed
	paths := make(map[pathKey]path, len(keys))
	for key := range keys {
		x := *w.paths[key]
		x.Latest = slices.Clone(x.Latest)
		paths[key] = x
	}
	w.changed = map[pathKey]struct{}{}
	w.mu.Unlock()
	fields := map[string][]any{}
	for key, x := range paths {
		if text, err := json.Marshal(&x); err == nil {
			fields[key.cutover] = append(fields[key.cutover], strings.Join([]string{w.o.Edge, w.run, key.path, key.trunk, key.network}, "|"), text)
		}
	}
	if len(fields) == 0 {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, redisTimeout)
	defer cancel()
	_, err := w.rdb.Pipelined(ctx, func(p redis.Pipeliner) error {
		for cutover, all := range fields {
			p.HSet(ctx, w.o.Key+":"+cutover, all...)
			p.Expire(ctx, w.o.Key+":"+cutover, retention)
		}
		return nil
	})
	if err == nil {
		return nil
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	for key := range keys {
		if w.paths[key] != nil {
			w.changed[key] = struct{}{}
		}
	}
	return fmt.Errorf("%s: %w", w.o.Key, err)
}

// CutoverNetworks implements admin.NetworkReader.
func (w *Watcher) CutoverNetworks(ctx context.Context, cutover string) (admin.CutoverNetworks, error) {
	ctx, cancel := context.WithTimeout(ctx, redisTimeout)
	defer cancel()
	all, err := w.rdb.HGetAll(ctx, w.o.Key+":"+cutover).Result()
	if err != nil {
		return admin.CutoverNetworks{}, fmt.Errorf("%s: %w", w.o.Key, err)
	}
	var seen []path
	for _, text := range all {
		var x path
		if json.Unmarshal([]byte(text), &x) == nil {
			seen = append(seen, x)
		}
	}
	return admin.CutoverNetworks{Networks: merge(seen)}, nil
}

// merge sums the counts of all edges. Networks that still use the losing provider come first.
func merge(seen []path) []admin.Network {
	type key struct{ network, path, trunk string }
	all := map[key]*admin.Network{}
	for _, x := range seen {
		k := key{x.Network, x.Way, x.Trunk}
		n := all[k]
		if n == nil {
			n = &admin.Network{Network: x.Network, Way: x.Way, Trunk: x.Trunk, First: x.First}
			all[k] = n
		}
		n.Calls += x.Calls
		if x.First.Before(n.First) {
			n.First = x.First
		}
		if x.Last.After(n.Last) {
			n.Last = x.Last
		}
		n.Latest = append(n.Latest, x.Latest...)
	}
	out := make([]admin.Network, 0, len(all))
	for _, n := range all {
		slices.SortFunc(n.Latest, func(a, b admin.CallByTheWay) int { return cmp.Or(b.At.Compare(a.At), cmp.Compare(a.Call, b.Call)) })
		out = append(out, *n)
	}
	rank := map[string]int{viaOldProvider: 0, forwarded: 1, native: 2, onNet: 3}
	slices.SortFunc(out, func(a, b admin.Network) int {
		return cmp.Or(cmp.Compare(rank[a.Way], rank[b.Way]), cmp.Compare(b.Calls, a.Calls), cmp.Compare(a.Network, b.Network), cmp.Compare(a.Trunk, b.Trunk))
	})
	return out
}
