package membership

import (
	"bytes"
	"cmp"
	"encoding/json"
	"slices"
	"sync"
	"time"

	"github.com/speakops/sipedge/cutover"
	"github.com/speakops/sipedge/cutover/internal/docstore"
	"github.com/speakops/sipedge/cutover/runner"
)

// directoryFile keeps the addresses of the other edges for a start without Redis.
const directoryFile = "peers.json"

// Peer is another edge.
type Peer struct {
	Edge      cutover.MemberID `json:"edge"`
	URL       string           `json:"url"`
	Fenceable bool             `json:"fenceable,omitempty"` // it was reachable directly at its last heartbeat
	Stopping  bool             `json:"stopping,omitempty"`
}

// entry is a Peer and what this process has observed of it. Times are by the local clock, and
// start at when the entry was made.
type entry struct {
	Peer
	beat     time.Time // store time of its last heartbeat
	beatSeen time.Time
	votes    []cutover.MemberID

	contact   time.Time // when it was last heard directly
	contacted bool
	challenge time.Duration // from its last response to a ping
	problem   error         // of the last ping
}

// directory is the set of other edges. It is safe for concurrent use.
type directory struct {
	disk Edge
	log  *docstore.Log

	mu      sync.Mutex
	entries map[cutover.MemberID]*entry
	saved   []byte
}

func loadDirectory(disk Edge, log *docstore.Log) *directory {
	d := &directory{disk: disk, log: log, entries: map[cutover.MemberID]*entry{}, saved: []byte("null")}
	var peers []Peer
	text, err := disk.KeptFile(directoryFile)
	if err == nil && text != nil {
		d.saved, err = text, json.Unmarshal(text, &peers)
	}
	log.Failure("cannot read the addresses of other edges", err)
	for _, p := range peers {
		d.entry(p.Edge, time.Now()).Peer = p
	}
	return d
}

// entry returns the entry of an edge, which it creates if necessary. The caller holds d.mu.
func (d *directory) entry(m cutover.MemberID, now time.Time) *entry {
	if d.entries[m] == nil {
		d.entries[m] = &entry{Peer: Peer{Edge: m}, beatSeen: now, contact: now}
	}
	return d.entries[m]
}

// edit changes the entry of an edge.
func (d *directory) edit(m cutover.MemberID, change func(*entry)) {
	d.mu.Lock()
	defer d.mu.Unlock()
	change(d.entry(m, time.Now()))
}

// update applies the heartbeats. It keeps the awaited edges, and others while they are running.
func (d *directory) update(self cutover.MemberID, awaited, off []cutover.MemberID, beats []runner.Beat, storeNow, now time.Time) {
	d.mu.Lock()
	keep := map[cutover.MemberID]bool{}
	for i := range beats {
		b := &beats[i]
		running := storeNow.Sub(b.At) < runner.Missing && !slices.Contains(off, b.Edge)
		if b.Edge == self || !running && !slices.Contains(awaited, b.Edge) {
			continue
		}
		keep[b.Edge] = true
		if e := d.entry(b.Edge, now); !b.At.Equal(e.beat) {
			e.beat, e.beatSeen, e.votes = b.At, now, b.Unheard
			e.Peer = Peer{Edge: b.Edge, URL: b.Peer, Fenceable: b.Reached, Stopping: b.Stopping}
		}
	}
	for m, e := range d.entries {
		if !keep[m] && !slices.Contains(awaited, m) && (!e.contacted || now.Sub(e.contact) > runner.Missing) {
			delete(d.entries, m)
		}
	}
	d.mu.Unlock()

	text, err := json.Marshal(d.peers())
	if err == nil && !bytes.Equal(text, d.saved) {
		if err = d.disk.KeepFile(directoryFile, text); err == nil {
			d.saved = text
		}
	}
	d.log.Failure("cannot save the addresses of other edges", err)
}

// observe returns what is known about the awaited edges. own is this edge's committed revision.
func (d *directory) observe(awaited []cutover.MemberID, own *cutover.Revision, now time.Time) (all []observation) {
	d.mu.Lock()
	defer d.mu.Unlock()
	for _, m := range awaited {
		e := d.entry(m, now)
		all = append(all, observation{edge: m, member: own.Has(m), sinceBeat: now.Sub(e.beatSeen), sinceContact: now.Sub(e.contact),
			fenceable: e.Fenceable, stopping: e.Stopping, votes: e.votes})
	}
	return all
}

func (d *directory) lastBeat(m cutover.MemberID) (at time.Time) {
	d.edit(m, func(e *entry) { at = e.beat })
	return at
}

// peers returns all entries, sorted by edge.
func (d *directory) peers() (all []Peer) {
	d.mu.Lock()
	defer d.mu.Unlock()
	for _, e := range d.entries {
		all = append(all, e.Peer)
	}
	slices.SortFunc(all, func(a, b Peer) int { return cmp.Compare(a.Edge, b.Edge) })
	return all
}

// Peers returns the other edges that are running or that the fleet waits for, as of the last
// contact with Redis or with them.
func (s *Service) Peers() []Peer { return s.directory.peers() }

// Unreachable describes each edge that sends heartbeats but has not responded directly for a while.
func (s *Service) Unreachable() (problems []string) {
	d := s.directory
	d.mu.Lock()
	defer d.mu.Unlock()
	for _, e := range d.entries {
		if e.problem != nil && time.Since(e.beatSeen) < runner.Missing && !e.beat.IsZero() && time.Since(e.contact) > fenceAfter {
			problems = append(problems, e.Edge.Name()+": "+e.problem.Error())
		}
	}
	slices.Sort(problems)
	return problems
}
