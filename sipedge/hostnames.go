package sipedge

import (
	"context"
	"net/netip"
	"slices"
	"strings"
	"time"

	"github.com/speakops/sipedge/sipedge/call"
	"github.com/speakops/sipedge/sipedge/gateway/locate"
	"github.com/speakops/sipedge/sipedge/message"
	"github.com/speakops/sipedge/sipedge/transport"
)

// hostNames resolves the host names in the Contact and Record-Route headers of one shard's dialogs
// (RFC 3261 section 16.6 step 7). A shard must not block, so a message whose name is not cached waits
// for at most locate.CallWait, and later messages of its Call-ID wait behind it. Resolving grants
// nothing: an address that a name leads to is checked as if the URI had contained it.
type hostNames struct {
	shard   *shard
	cache   map[locate.Query]hostEntry
	waiting map[string][]waitingStep // by SIP Call-ID
}

// hostEntry is the result of a lookup; it has no servers if the lookup failed.
type hostEntry struct {
	servers []locate.Server
	expires call.Instant
}

// waitingStep is work of a call that runs after a lookup, or after the steps before it.
type waitingStep struct {
	query *locate.Query // nil: nothing is looked up first
	run   func(now call.Instant)
}

const (
	maxHostNames    = 4096            // cached names of one shard
	maxWaitingCalls = 1024            // beyond these, names are treated as unresolvable
	maxWaitingSteps = 64              // of one call; further messages are dropped
	minHostTTL      = 5 * time.Second // of an address
	failedHostTTL   = 30 * time.Second
)

// lookup returns the cached servers of the host name in u, none for an address. If u names no
// transport, the dialog's is kept. If the name must be resolved first, lookup returns a query for wait.
func (h *hostNames) lookup(u *message.URI, over transport.Proto) (servers []locate.Server, missing *locate.Query) {
	e := h.shard.edge
	if _, isAddr := message.ParseIP(u.Host); isAddr || e.parts.Locator == nil || over == transport.Inside {
		return nil, nil
	}
	q, err := locate.FromURI(u)
	if err != nil || strings.HasSuffix(q.Host, ".invalid") {
		return nil, nil
	}
	if !q.Named && !q.Secure {
		q.Proto = over
	}
	q.Named, q.Transient = true, true
	entry, ok := h.cache[q]
	if ok && e.now() < entry.expires || len(h.waiting) >= maxWaitingCalls {
		return entry.servers, nil
	}
	return nil, new(q)
}

// wait resolves a query and then runs a step, before the other waiting steps of its call.
func (h *hostNames) wait(sipCallID []byte, q *locate.Query, run func(now call.Instant)) {
	id := string(sipCallID)
	steps, running := h.waiting[id]
	h.waiting[id] = slices.Insert(steps, 0, waitingStep{q, run})
	if !running {
		h.shard.edge.background(func(ctx context.Context) {
			for step, ok := h.pop(id); ok; step, ok = h.pop(id) {
				h.runStep(ctx, step)
			}
		})
	}
}

// retry handles a message again after a query is resolved.
func (h *hostNames) retry(f transport.Flow, m *message.Message, q *locate.Query) {
	h.wait(m.CallID, q, h.replay(f, m))
}

// queue reports whether the message's call is waiting for a name; if so, the message waits too.
func (h *hostNames) queue(f transport.Flow, m *message.Message) bool {
	steps, ok := h.waiting[string(m.CallID)]
	if ok && len(steps) < maxWaitingSteps {
		h.waiting[string(m.CallID)] = append(steps, waitingStep{run: h.replay(f, m)})
	}
	return ok
}

func (h *hostNames) replay(f transport.Flow, m *message.Message) func(call.Instant) {
	kept := new(message.Message)
	m.CopyTo(kept)
	return func(now call.Instant) { h.shard.dispatch(f, kept, now) }
}

// pop takes the next step of a call. After the last one, the call no longer waits.
func (h *hostNames) pop(id string) (waitingStep, bool) {
	h.shard.mu.Lock()
	defer h.shard.mu.Unlock()
	steps := h.waiting[id]
	if len(steps) == 0 {
		delete(h.waiting, id)
		return waitingStep{}, false
	}
	h.waiting[id] = steps[1:]
	return steps[0], true
}

// runStep is called without the shard's lock.
func (h *hostNames) runStep(ctx context.Context, step waitingStep) {
	s := h.shard
	var answer locate.Answer
	var err error
	if step.query != nil {
		ctx, cancel := context.WithTimeout(ctx, locate.CallWait)
		answer, err = s.edge.parts.Locator.Refresh(ctx, *step.query)
		cancel()
	}
	now := s.edge.now()
	s.mu.Lock()
	defer s.finishStep(now)
	if step.query != nil {
		ttl := max(time.Until(answer.RefreshAt), minHostTTL)
		if err != nil {
			ttl = failedHostTTL
			s.edge.log.Debug("cannot resolve a host name in a dialog", "name", step.query.Host, "error", err)
		}
		if len(h.cache) >= maxHostNames {
			clear(h.cache)
		}
		h.cache[*step.query] = hostEntry{answer.Servers, now + call.Instant(ttl)}
	}
	step.run(now)
}

// pickServer returns an address of the servers that is allowed. It prefers the host that the peer
// is known at, because a name with several addresses does not say which one has the dialog.
func pickServer(servers []locate.Server, known netip.Addr, allowed func(netip.AddrPort, transport.Proto) bool) (at netip.AddrPort, proto transport.Proto, ok bool) {
	for _, s := range servers {
		for _, a := range s.Addrs {
			if (!ok || a.Addr() == known && at.Addr() != known) && allowed(a, s.Proto) {
				at, proto, ok = a, s.Proto, true
			}
		}
	}
	return at, proto, ok
}
