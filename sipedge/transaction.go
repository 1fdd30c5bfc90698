package sipedge

import (
	"encoding/binary"
	"hash/maphash"
	"time"

	"github.com/speakops/sipedge/sipedge/call"
	"github.com/speakops/sipedge/sipedge/internal/rewrite"
	"github.com/speakops/sipedge/sipedge/message"
	"github.com/speakops/sipedge/sipedge/profile"
	"github.com/speakops/sipedge/sipedge/transport"
)

// transaction is what the timers of a shard drive: an invite, an exchange, and beside these
// SIP transactions a dialog, media without a dialog, and a call to a test line.
type transaction interface {
	head() *txHead
	// expire lets the transaction's timers run.
	expire(now call.Instant)
	// broken tells that a flow its requests left by is gone, and why.
	broken(f transport.Flow, why error, now call.Instant)
	// gone gives its places and buffers back.
	gone()
}

// txHead is what every transaction has: how it is found, when it is due, and
// where its responses go.
type txHead struct {
	shard   *shard
	forCall callID // the call it belongs to
	key     uint64 // what its request, ACK and CANCEL have in common
	txID    uint64 // branch and sent-by, which tell it from its neighbours under the key
	next    transaction
	due     call.Instant
	pos     int32 // in the heap, -1 when not
	dead    bool

	returnPath
	last []byte // the last response sent, to be sent again
}

// transactions are those of a shard: server transactions by what their messages have in
// common, client transactions by the branches of ours, timers, and what is left of those
// that are over.
type transactions struct {
	shard     *shard
	seed      maphash.Seed
	servers   map[uint64]transaction
	clients   map[uint64]client
	completed completedTxs
	timers    deadlines
	scratch   []byte
}

func newTransactions(s *shard, seed maphash.Seed) transactions {
	return transactions{shard: s, seed: seed, servers: map[uint64]transaction{}, clients: map[uint64]client{}, completed: newCompletedTxs()}
}

func (h *txHead) head() *txHead { return h }

// key hashes what a request has in common with the ACK and the CANCEL that
// belong to it and with its merged copies (RFC 3261 8.2.2.2): Call-ID, From tag
// and CSeq. Seeds are drawn at start, so that no peer can choose colliding calls.
func (ts *transactions) key(m *message.Message) uint64 {
	b := append(ts.scratch[:0], m.CallID...)
	b = append(append(b, 0), m.FromTag...)
	b = binary.LittleEndian.AppendUint32(append(b, 0), m.CSeq)
	switch m.Method {
	case message.INVITE, message.ACK, message.CANCEL:
		b = append(b, byte(rewrite.ClassInvite))
	default:
		b = append(append(b, byte(rewrite.ClassOther)), m.MethodName...)
	}
	ts.scratch = b[:0]
	return maphash.Bytes(ts.seed, b)
}

// id hashes what tells one transaction from another under the same key:
// branch and sent-by (section 17.2.3), or for a peer of RFC 2543 the whole Via.
func (ts *transactions) id(v *message.Via) uint64 {
	if len(v.Branch) <= len(rewrite.Cookie) || string(v.Branch[:len(rewrite.Cookie)]) != rewrite.Cookie {
		return maphash.Bytes(ts.seed, v.Value)
	}
	b := append(ts.scratch[:0], v.Branch...)
	b = append(append(b, 0), v.SentBy...)
	ts.scratch = b[:0]
	return maphash.Bytes(ts.seed, b)
}

// find is the transaction with this key and id, nil for none.
func (ts *transactions) find(key, id uint64) transaction {
	for tx := ts.servers[key]; tx != nil; tx = tx.head().next {
		if tx.head().txID == id {
			return tx
		}
	}
	return nil
}

// adopt adds a server transaction.
func (ts *transactions) adopt(tx transaction, key, id uint64, f transport.Flow) {
	h := tx.head()
	h.shard, h.key, h.txID, h.flow, h.pos, h.due = ts.shard, key, id, f, -1, call.Never
	h.next = ts.servers[key]
	ts.servers[key] = tx
}

// drop removes tx with its timers, branches and buffers.
func (ts *transactions) drop(tx transaction) {
	h := tx.head()
	if h.dead {
		return
	}
	h.dead = true
	ts.timers.remove(tx)
	if first := ts.servers[h.key]; first == tx {
		if h.next == nil {
			delete(ts.servers, h.key)
		} else {
			ts.servers[h.key] = h.next
		}
	} else {
		for t := first; t != nil; t = t.head().next {
			if t.head().next == tx {
				t.head().next = h.next
				break
			}
		}
	}
	h.next = nil
	ts.shard.buffers.free(h.last)
	h.last = nil
	tx.gone()
}

// client is one of our client transactions: where its responses belong.
type client struct {
	tx  transaction
	leg int
}

// completedTx is what stays in memory of a completed server transaction for the 32 s in which
// retransmissions may still come (RFC 3261 timers I and J, RFC 6026 timer L). They are
// absorbed, or answered with the same status again.
type completedTx struct {
	id       uint64
	code     uint16 // answer to a retransmission, 0 to absorb it
	answered bool   // an INVITE, with a 2xx: an ACK may be the callee's

	// Of a call that was refused before its decision: why, and its trunk's hash. The trunk is 0 otherwise.
	outcome profile.Outcome
	trunk   uint32
}

// maxCompleted bounds the completed transactions of a shard to some 40 MB. Beyond it the oldest
// is dropped early, and a retransmission to that one is taken for a new request.
const maxCompleted = 1 << 20

// completedTxs are found by the key of their transaction, which is a hash already.
type completedTxs struct{ ttlMap[uint64, completedTx] }

func newCompletedTxs() completedTxs {
	return completedTxs{newTTLMap[uint64, completedTx](maxCompleted, func(key uint64) uint64 { return key })}
}

func (t *completedTxs) remember(key uint64, b completedTx, now call.Instant) {
	t.put(key, b, now+call.Instant(call.Lifetime))
}

// overdue is when an alarm has to sweep. Every step of a shard does, so that a busy one needs no
// alarm; one that rang on time would wake a thread for nearly every transaction.
func (t *completedTxs) overdue() call.Instant {
	if t.len() == 0 {
		return call.Never
	}
	return t.next() + call.Instant(100*time.Millisecond)
}

// find returns a completed transaction by its key, if its id matches too.
func (t *completedTxs) find(key, id uint64) (completedTx, bool) {
	b, _, ok := t.get(key)
	return b, ok && b.id == id
}
