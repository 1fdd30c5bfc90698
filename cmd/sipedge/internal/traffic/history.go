package traffic

import (
	"bufio"
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"io"
	"os"
	"path/filepath"
	"time"

	"github.com/speakops/sipedge/cmd/sipedge/internal/traffic/cutovercalls"
	"github.com/speakops/sipedge/cutover/runner/office"
	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/routing/e164"
	"github.com/speakops/sipedge/sipedge"
	"github.com/speakops/sipedge/sipedge/admin"
)

// History reads the outcomes of earlier calls from the edge's CDR files.
type History struct{ Dir string }

const (
	readPause       = 20 * time.Millisecond // between chunks, because calls use the same disk and CPUs
	readChunk       = 1 << 20
	maxCallDuration = 24 * time.Hour // a CDR is written when its call ends
)

// Count implements office.Options.Past.
func (h History) Count(ctx context.Context, want office.PastCalls) (admin.WatchedCalls, error) {
	names, err := filepath.Glob(filepath.Join(h.Dir, "cdr*.jsonl"))
	if err != nil {
		return admin.WatchedCalls{}, err
	}
	c := historyCounter{want: &want, attempts: map[attempt]time.Time{}}
	for _, name := range names {
		info, err := os.Stat(name)
		if errors.Is(err, os.ErrNotExist) || err == nil && !c.mayContain(info.ModTime()) {
			continue // rotated away, or too old
		}
		if err == nil {
			err = c.read(ctx, name)
		}
		if err != nil {
			return c.sum, err
		}
	}
	return c.sum, nil
}

type attempt struct{ caller, called string }

// historyCounter counts the calls in a set of time spans. As after a flip, a caller who redials
// counts once.
type historyCounter struct {
	want     *office.PastCalls
	attempts map[attempt]time.Time
	sum      admin.WatchedCalls
}

// mayContain reports whether a file last written at the given time can hold a wanted call.
func (c *historyCounter) mayContain(written time.Time) bool {
	for _, s := range c.want.Spans {
		if !written.Before(s.From) {
			return true
		}
	}
	return false
}

func (c *historyCounter) read(ctx context.Context, name string) error {
	f, err := os.Open(name)
	if errors.Is(err, os.ErrNotExist) {
		return nil
	}
	if err != nil {
		return err
	}
	defer f.Close()
	lines := bufio.NewReaderSize(f, readChunk)
	for read := 0; ; {
		line, err := lines.ReadSlice('\n')
		if errors.Is(err, bufio.ErrBufferFull) {
			continue // too long to be a CDR
		}
		if err != nil {
			if errors.Is(err, io.EOF) {
				return nil // a partial line is still being written
			}
			return err
		}
		if !c.countLine(line) {
			return nil
		}
		if read += len(line); read >= readChunk {
			read = 0
			select {
			case <-ctx.Done():
				return ctx.Err()
			case <-time.After(readPause):
			}
		}
	}
}

// countLine counts one CDR. It returns false if all following CDRs are too late.
func (c *historyCounter) countLine(line []byte) (more bool) {
	at, err := time.Parse(time.RFC3339Nano, stringField(line, `"invited":"`))
	if err != nil {
		return true
	}
	inside, later := false, true
	for _, s := range c.want.Spans {
		inside = inside || !at.Before(s.From) && at.Before(s.To)
		later = later && at.Sub(s.To) > maxCallDuration
	}
	n, err := e164.Parse(stringField(line, `"public_number":"`))
	if !inside || err != nil || !c.want.Has(n) {
		return !later
	}
	var r struct {
		Caller   string          `json:"caller"`
		Side     string          `json:"routing_authority"`
		Because  routing.Because `json:"because"`
		Outcome  string          `json:"outcome"`
		Ringing  string          `json:"ringing"`
		Duration float64         `json:"duration_ms"`
	}
	if json.Unmarshal(line, &r) != nil || r.Side != c.want.Side.String() || !routedByRecord(r.Because) && !routedByTimeline(r.Because) {
		return true
	}
	sum, kind := &c.sum, classify(&sipedge.CallResult{Outcome: r.Outcome, Rang: r.Ringing != ""})
	poor := &sum.Failed
	switch {
	case kind == cutovercalls.Busy:
		sum.Busy++
		return true
	case kind == cutovercalls.Answered:
		sum.Answered++
		if poor = &sum.Short; bytes.Contains(line, []byte(`"one_way":true`)) {
			poor = &sum.OneWay
		} else if r.Duration >= float64(shortCall/time.Millisecond) {
			return true
		}
	case kind != cutovercalls.Failed:
		return true
	}
	key := attempt{r.Caller, n.String()}
	previous, known := c.attempts[key]
	if len(c.attempts) >= maxAttempts {
		clear(c.attempts)
	}
	if c.attempts[key] = at; known && at.Sub(previous) < cutovercalls.RedialWindow {
		if kind == cutovercalls.Answered {
			sum.Answered--
		}
		return true
	}
	*poor++
	return true
}

// maxAttempts limits the number of unsuccessful attempts that are remembered.
const maxAttempts = 20_000

// routedByRecord reports whether a call followed the number's record.
func routedByRecord(b routing.Because) bool {
	switch b {
	case routing.Record, routing.PortPending, routing.PortActive, routing.PortSuspended, routing.PortCancelled, routing.SnappedBackTo:
		return true
	}
	return false
}

// stringField returns the text between name and the next quotation mark.
func stringField(line []byte, name string) string {
	_, after, _ := bytes.Cut(line, []byte(name))
	value, _, found := bytes.Cut(after, []byte{'"'})
	if !found {
		return ""
	}
	return string(value)
}
