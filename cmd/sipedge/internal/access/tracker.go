package access

import (
	"bytes"
	"context"
	"encoding/json"
	"strings"
	"sync"
	"time"

	"github.com/speakops/sipedge/cutover"
	"github.com/speakops/sipedge/cutover/ledger"
	"github.com/speakops/sipedge/cutover/order"
)

// documentKind holds the Settings of each edge, by edge ID.
const documentKind = "access"

// maxJournalText keeps a journal entry below the ledger's size limit.
const maxJournalText = 8 << 10

// verifyInterval bounds how long settings that were deleted by hand stay missing.
const verifyInterval = 10 * time.Second

// Tracker holds the current Settings of an edge. It is safe for concurrent use.
type Tracker struct {
	edge  string
	chain *ledger.Ledger
	docs  *ledger.Documents

	mu      sync.Mutex
	current *Settings
	pending []update // oldest first

	// Owned by Publish.
	published  *Settings
	generation cutover.Generation // of Redis when it last had the published settings
	verified   time.Time
}

type update struct {
	settings *Settings
	who      string
}

// NewTracker returns a Tracker for the settings with which an edge starts.
func NewTracker(chain *ledger.Ledger, edge string, initial *Settings) (*Tracker, error) {
	docs, err := chain.Documents(documentKind)
	return &Tracker{edge: edge, chain: chain, docs: docs, current: initial, pending: []update{{initial, "restart"}}}, err
}

// Current returns the settings in force. The caller must not modify them.
func (t *Tracker) Current() *Settings {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.current
}

// Account implements order.Directory.
func (t *Tracker) Account(name string) (order.Account, bool) { return t.Current().Account(name) }

// Policy returns the two-person rule in force.
func (t *Tracker) Policy() order.Policy {
	return order.Policy{SecondPerson: t.Current().SecondPerson, Directory: t}
}

// Set puts reloaded settings into force. The next successful Publish journals the change, so a
// reload works while Redis is down.
func (t *Tracker) Set(s *Settings, who string) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.current, t.pending = s, append(t.pending, update{s, who})
}

// Publish writes pending updates to Redis, and the current settings if Redis has lost them.
// generation is the current one; a restart or failover of Redis changes it. Calls must not overlap.
func (t *Tracker) Publish(ctx context.Context, generation cutover.Generation) error {
	t.mu.Lock()
	pending := t.pending
	t.mu.Unlock()
	if len(pending) == 0 {
		if generation == t.generation && time.Since(t.verified) < verifyInterval {
			return nil
		}
		err := t.write(ctx, update{settings: t.published})
		if err == nil {
			t.generation, t.verified = generation, time.Now()
		}
		return err
	}
	for _, u := range pending {
		if err := t.write(ctx, u); err != nil {
			return err
		}
		t.mu.Lock()
		t.published, t.pending = u.settings, t.pending[1:]
		t.mu.Unlock()
	}
	return nil
}

// write stores the settings and their journal entry in one transaction.
func (t *Tracker) write(ctx context.Context, u update) error {
	text, err := json.Marshal(u.settings)
	if err != nil {
		return err
	}
	doc, _, err := t.docs.Read(ctx, t.edge)
	if err != nil || bytes.Equal(doc.Bytes, text) {
		return err
	}
	old := t.published
	if stored := new(Settings); old == nil && json.Unmarshal(doc.Bytes, stored) == nil {
		old = stored // of the previous run
	}
	change := ledger.Change{ID: t.edge, Bytes: text, Unindexed: true}
	if old != nil {
		if changes := strings.Join(u.settings.changesSince(old), "; "); changes != "" {
			detail, _ := json.Marshal(map[string]string{"edge": t.edge, "text": changes[:min(len(changes), maxJournalText)]})
			change.Note = ledger.Note{Kind: "access_changed", Who: u.who, Detail: string(detail)}
		}
	}
	_, err = t.docs.Write(ctx, change)
	return err
}
