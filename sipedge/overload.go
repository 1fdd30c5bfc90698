package sipedge

import (
	"bytes"
	"strconv"
	"time"

	"github.com/speakops/sipedge/ratelimit"
	"github.com/speakops/sipedge/sipedge/transport"
)

// waited notes how long a message has been in the kernel's socket buffer, which is the only
// queue before a call.
func (e *Edge) waited(d time.Duration, _ time.Time) { e.metrics.QueueDelay.Observe(d) }

// The edge is a server of RFC 7339 and RFC 7415: a peer that writes oc into its Via learns
// from every response how much less it should send.

// ocFor is how long a load report is valid, in milliseconds. Every response renews it.
const ocFor = "500"

var ocMark = []byte(";oc")

// listens says whether a Via offers overload control.
func listens(via []byte) bool {
	from, _, _ := ocParams(via, make([][2]int, 0, 4))
	return from >= 0
}

// feedback writes the state of this edge's load into the topmost Via of a response
// whose peer has offered to heed it (RFC 7339 section 5.5); b itself otherwise.
func (wr *wire) feedback(f transport.Flow, b []byte) []byte {
	if !bytes.Contains(b[:min(len(b), 1024)], ocMark) {
		return b
	}
	from, to := topVia(b)
	if from < 0 {
		return b
	}
	value := b[from:to]
	at, rate, params := ocParams(value, make([][2]int, 0, 4))
	if at < 0 {
		return b
	}
	out := append(wr.patched[:0], b[:from]...)
	last := 0
	for _, p := range params {
		out = append(out, value[last:p[0]]...)
		last = p[1]
	}
	out = append(out, value[last:]...)
	out = appendLoad(out, wr.shard.edge.queues.limiting(f), rate)
	out = append(out, b[to:]...)
	wr.patched = out
	return out
}

// appendLoad appends the four parameters: for the loss algorithm the percentage
// not to send, for the rate algorithm (RFC 7415) the requests per second this
// peer may send. A validity of 0 ends all control (section 5.6).
func appendLoad(b []byte, load *ratelimit.Overload, rate bool) []byte {
	value, algo, valid := int(load.Part()*100+0.5), "loss", ocFor
	if rate {
		value, algo = load.Share(), "rate"
	}
	if value == 0 {
		valid = "0"
	}
	now := time.Now()
	b = strconv.AppendInt(append(b, ";oc="...), int64(value), 10)
	b = append(append(append(b, `;oc-algo="`...), algo...), `";oc-validity=`...)
	b = append(append(b, valid...), ";oc-seq="...)
	b = strconv.AppendInt(b, now.Unix(), 10)
	ms := now.Nanosecond() / 1e6
	return append(b, '.', '0'+byte(ms/100), '0'+byte(ms/10%10), '0'+byte(ms%10))
}

// topVia is where the first value of the first Via of a response stands.
func topVia(b []byte) (from, to int) {
	for at := 0; at < len(b); {
		n := bytes.IndexByte(b[at:], '\n')
		if n <= 1 {
			return -1, -1
		}
		line := b[at : at+n+1]
		if name, _, ok := bytes.Cut(line[:min(len(line), 8)], []byte(":")); ok && (bytes.EqualFold(bytes.TrimSpace(name), []byte("via")) || bytes.EqualFold(bytes.TrimSpace(name), []byte("v"))) {
			start := at + len(name) + 1
			return start, start + valueLen(b[start:at+n])
		}
		at += n + 1
	}
	return -1, -1
}

// valueLen is the length of the first value of a list, without white space behind it.
func valueLen(b []byte) int {
	quoted, list := false, bytes.IndexByte(b, ',') >= 0
	for i := 0; list && i < len(b); i++ {
		switch {
		case b[i] == '\\' && quoted:
			i++
		case b[i] == '"':
			quoted = !quoted
		case b[i] == ',' && !quoted:
			return len(bytes.TrimRight(b[:i], " \t\r"))
		}
	}
	return len(bytes.TrimRight(b, " \t\r"))
}

// ocParams finds the parameters of overload control in a Via value: where oc
// stands (-1 for none), whether the rate algorithm is among the offered ones, and
// where each of them begins and ends, appended to room.
func ocParams(via []byte, room [][2]int) (at int, rate bool, params [][2]int) {
	at, params = -1, room
	if !bytes.Contains(via, ocMark) {
		return at, false, nil
	}
	quoted, begin := false, -1
	end := func(i int) {
		if begin < 0 {
			return
		}
		name, value, _ := bytes.Cut(via[begin+1:i], []byte("="))
		switch name = bytes.TrimSpace(name); {
		case bytes.EqualFold(name, []byte("oc")):
			at = begin
		case bytes.EqualFold(name, []byte("oc-algo")):
			for a := range bytes.SplitSeq(bytes.Trim(value, "\" \t"), []byte(",")) {
				rate = rate || bytes.EqualFold(bytes.TrimSpace(a), []byte("rate"))
			}
		case bytes.EqualFold(name, []byte("oc-validity")), bytes.EqualFold(name, []byte("oc-seq")):
		default:
			return
		}
		params = append(params, [2]int{begin, i})
	}
	for i := 0; i < len(via); i++ {
		switch c := via[i]; {
		case c == '\\' && quoted:
			i++
		case c == '"':
			quoted = !quoted
		case c == ';' && !quoted:
			end(i)
			begin = i
		}
	}
	end(len(via))
	return at, rate, params
}
