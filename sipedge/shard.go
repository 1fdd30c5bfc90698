package sipedge

import (
	"hash/maphash"
	"runtime/debug"
	"sync"
	"time"

	"github.com/speakops/sipedge/sipedge/call"
	"github.com/speakops/sipedge/sipedge/challenge"
	"github.com/speakops/sipedge/sipedge/gateway/locate"
	"github.com/speakops/sipedge/sipedge/internal/rewrite"
	"github.com/speakops/sipedge/sipedge/message"
	"github.com/speakops/sipedge/sipedge/records"
	"github.com/speakops/sipedge/sipedge/transport"
)

// shard owns the calls whose Call-ID hashes to it: their transactions, timers and dialogs.
// It is guarded by one mutex and has no goroutine: the socket reader that holds a message,
// or a timer, runs its code. So the only queue before a call is the kernel's socket buffer,
// messages keep their order, and none waits for a wake-up.
type shard struct {
	mu   sync.Mutex
	edge *Edge

	txs       transactions
	exchanges int // in-dialog transactions, re-INVITEs too
	dialogs   dialogTable
	media     anchors
	testlines testLines
	hops      nextHops
	names     hostNames
	wire      wire
	replies   responder
	inDialog  dialogRouter
	late      lateResponses
	rewrite   rewrite.Writer
	buffers   bufferPool
	ladder    callLadder
	reporter  reporter

	translator translator

	alarm   *time.Timer
	alarmAt call.Instant
	current transaction // in hand: what a panic costs

	// Buffers of the step in hand, reused from step to step.
	out      []byte
	lines    []byte
	users    []*challenge.User
	owners   []*trunk
	events   []call.Event
	effects  []call.Effect
	xeffects []call.Effect // of exchanges, which may begin inside a call's step
	spare    message.Message
	tries    []records.Attempt
}

func newShard(e *Edge, seed maphash.Seed) *shard {
	s := &shard{edge: e, alarmAt: call.Never}
	s.txs = newTransactions(s, seed)
	s.dialogs = dialogTable{shard: s, up: map[callID]*dialog{}, bySIP: map[uint64]*dialog{}, ended: newEndings(seed)}
	s.media = anchors{shard: s, calls: map[callID]*anchor{}, body: make([]byte, 0, bufferSize)}
	s.testlines = testLines{shard: s, calls: map[string]*lineCall{}}
	s.hops, s.wire, s.replies, s.inDialog, s.late = nextHops{shard: s}, wire{shard: s}, responder{s}, dialogRouter{s}, newLateResponses(s)
	s.names = hostNames{shard: s, cache: map[locate.Query]hostEntry{}, waiting: map[string][]waitingStep{}}
	s.reporter = reporter{edge: e, ladder: &s.ladder}
	s.alarm = time.AfterFunc(time.Hour, s.tick)
	s.alarm.Stop()
	return s
}

// finishStep ends what receive, tick or lost has begun, and unlocks the shard. It is
// deferred, so that a panic costs only the call in hand; it is counted and logged.
func (s *shard) finishStep(now call.Instant) {
	if p := recover(); p != nil {
		s.edge.alerts.panicked(p, debug.Stack())
		if tx := s.current; tx != nil {
			s.abandon(tx)
		}
	}
	s.current = nil
	s.testlines.serve(now)
	s.current = nil
	s.ladder.done()
	s.txs.completed.sweep(now)
	s.arm(now)
	s.mu.Unlock()
}

// abandon ends a transaction whose step has panicked.
func (s *shard) abandon(tx transaction) {
	if inv, ok := tx.(*invite); ok && !inv.dead && inv.call.State() == call.Proceeding {
		s.withoutPanic(func() { inv.failAfterPanic() })
	}
	s.withoutPanic(func() { s.txs.drop(tx) })
}

// withoutPanic runs do and logs its panic, so that what comes after it is done as well.
func (s *shard) withoutPanic(do func()) {
	defer func() {
		if p := recover(); p != nil {
			s.edge.alerts.panicked(p, debug.Stack())
		}
	}()
	do()
}

// failAfterPanic answers a call whose step has panicked with 500, and cancels its legs that
// ring.
func (inv *invite) failAfterPanic() {
	s := inv.shard
	for i := range inv.legs {
		if l := &inv.legs[i]; l.heard && l.code == 0 && l.sent != nil {
			l.cancel()
		}
	}
	m := inv.request
	tag := s.rewrite.Tag(s.border(), m)
	s.out = m.AppendReply(s.out[:0], 500, "Server Internal Error", tag[:], inv.source, nil)
	s.wire.respond(&inv.returnPath, s.out)
	if !inv.reinvite.on {
		inv.code, inv.refused, inv.word = 500, becausePanic, string(becausePanic)
		inv.failed(call.Refused, 0, s.edge.now())
	}
}

// receive handles one message; a socket reader calls it.
func (s *shard) receive(f transport.Flow, m *message.Message, now call.Instant) {
	s.mu.Lock()
	defer s.finishStep(now)
	if !s.names.queue(f, m) {
		s.dispatch(f, m, now)
	}
}

// dispatch handles one message. The shard is locked.
func (s *shard) dispatch(f transport.Flow, m *message.Message, now call.Instant) {
	s.ladder.arrived(f, m, now)
	if m.Request {
		s.edge.forceRPort(f, m)
		s.handleRequest(f, m, now)
	} else {
		s.handleResponse(f, m, now)
	}
}

// tick runs the timers that are due.
func (s *shard) tick() {
	now := s.edge.now()
	s.mu.Lock()
	defer s.finishStep(now)
	s.alarmAt = call.Never
	for tx := s.txs.timers.pop(now); tx != nil; tx = s.txs.timers.pop(now) {
		s.current = tx
		s.ladder.resume(tx.head().forCall, now)
		tx.expire(now)
	}
	s.current = nil
}

// arm sets the alarm for the earliest deadline. An alarm that rings early finds
// nothing due and is set again.
func (s *shard) arm(now call.Instant) {
	next := min(s.txs.timers.next(), s.txs.completed.overdue())
	if next == call.Never || next >= s.alarmAt {
		return
	}
	s.alarmAt = next
	s.alarm.Reset(time.Duration(max(next-now, 0)))
}

// lost tells every transaction that a flow is gone.
func (s *shard) lost(f transport.Flow, why error, now call.Instant) {
	s.mu.Lock()
	defer s.finishStep(now)
	for _, first := range s.txs.servers {
		for tx := first; tx != nil; {
			next := tx.head().next
			s.current = tx
			s.ladder.resume(tx.head().forCall, now)
			tx.broken(f, why, now)
			tx = next
		}
	}
}

// border is how messages leave by the configuration in force.
func (s *shard) border() *rewrite.Border { return &s.edge.topology.Load().border }

// callID names one call for CDRs and route tokens.
type callID = records.CallID

// busy says whether the shard has dialogs, when they count, or requests of others
// under way.
func (s *shard) busy(withDialogs bool) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	if withDialogs && len(s.dialogs.up) > 0 {
		return true
	}
	for _, tx := range s.txs.servers {
		for ; tx != nil; tx = tx.head().next {
			if x, ok := tx.(*exchange); ok && x.done == nil && !x.state.Answered() {
				return true
			}
		}
	}
	return false
}

// close stops the shard's alarm, and writes down whom the ports of its calls are
// locked to.
func (s *shard) close() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.alarm.Stop()
	for _, a := range s.media.calls {
		s.media.keep(a)
	}
}

// sink is the edge as its sockets see it.
type sink struct{ e *Edge }

// Receive implements transport.Sink.
func (k sink) Receive(f transport.Flow, m *message.Message, at time.Time) {
	k.e.shardOf(m.CallID).receive(f, m, call.Instant(at.Sub(k.e.epoch)))
}

// Refuse implements transport.Sink: a stateless refusal. An ACK is never
// answered, and neither is a response.
func (k sink) Refuse(f transport.Flow, m *message.Message, fault *message.Fault) {
	if !m.Request || m.Method == message.ACK || fault.Code == 0 {
		return
	}
	now, t := k.e.now(), k.e.topology.Load().trunkOf(f, k.e.namesOf(f))
	if !k.e.strangers.mayAnswer(t, f, k.e.wall(now)) {
		return
	}
	k.e.forceRPort(f, m)
	s := k.e.shardOf(m.CallID)
	s.mu.Lock()
	defer s.finishStep(now)
	s.ladder.arrived(f, m, now)
	k.e.alerts.refusal(t, refusedRequest, fault.Reason, f)
	s.replies.refuse(f, m, refusal{code: fault.Code, phrase: fault.Reason, because: becauseMalformed})
}

// Standing implements transport.Sink.
func (k sink) Standing(f transport.Flow, names []string) transport.Standing {
	standing := k.e.topology.Load().standing(f, names)
	if standing == transport.Stranger && k.e.named.has(f.Peer.Addr()) {
		return transport.Gateway
	}
	return standing
}

// Lost implements transport.Sink. Every shard is asked: any of them may have
// sent on that flow.
func (k sink) Lost(f transport.Flow, err error) {
	k.e.log.Debug("connection lost", "peer", f.Peer.String(), "error", err)
	k.e.queues.closed(f)
	now := k.e.now()
	for _, s := range k.e.shards {
		s.lost(f, err, now)
	}
}
