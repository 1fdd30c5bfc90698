package traffic

import (
	"bytes"
	"encoding/json"
	"strconv"
	"time"

	"github.com/speakops/sipedge/cmd/sipedge/internal/traffic/cutovercalls"
	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/routing/e164"
)

// shortCall is the duration below which an answered call counts as poor.
const shortCall = 5 * time.Second

// Append implements sipedge.Lines for CDRs. It counts the calls in a cutover that were short
// or had one-way audio, which is known only when they end.
func (t *Tracker) Append(line []byte) bool {
	if rev := t.opts.Timeline.Pair().Committed; rev == nil || len(rev.Schedule) == 0 {
		return true
	}
	if call, to, ok := parsePoorCall(line); ok {
		if id, ok := t.opts.Timeline.In(to); ok && !t.testCallPoor(&call) {
			call.Cutover = string(id)
			t.Calls.Add(&call)
		}
	}
	return true
}

// parsePoorCall decodes the CDR of a short or one-way call. It skips other CDRs without
// decoding them.
func parsePoorCall(line []byte) (call cutovercalls.Call, to e164.Number, ok bool) {
	what := cutovercalls.OneWay
	if !bytes.Contains(line, []byte(`"one_way":true`)) {
		if what = cutovercalls.Short; !isShort(line) {
			return call, 0, false
		}
	}
	var c struct {
		Call    string          `json:"call"`
		To      string          `json:"public_number"`
		Caller  string          `json:"caller"`
		Side    string          `json:"routing_authority"`
		Because routing.Because `json:"because"`
		Invited time.Time       `json:"invited"`
	}
	err := json.Unmarshal(line, &c)
	if err == nil {
		to, err = e164.Parse(c.To)
	}
	from, _ := e164.Parse(c.Caller) // withheld: 0
	return cutovercalls.Call{Call: c.Call, PublicNumber: c.To, Caller: from, Side: c.Side, At: c.Invited, What: what}, to, err == nil && routedByTimeline(c.Because)
}

// isShort reports whether a CDR is of an answered call shorter than shortCall.
func isShort(line []byte) bool {
	if !bytes.Contains(line, []byte(`"outcome":"answered"`)) {
		return false
	}
	_, after, found := bytes.Cut(line, []byte(`"duration_ms":`))
	end := bytes.IndexAny(after, ",}")
	if !found || end < 0 {
		return false
	}
	ms, err := strconv.ParseFloat(string(after[:end]), 64)
	return err == nil && ms < float64(shortCall/time.Millisecond)
}
