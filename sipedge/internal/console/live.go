package console

import (
	"bytes"
	"encoding/json"
	"fmt"
	"net/http"
	"sync"
	"time"
)

// Bounds of streams.
const (
	maxStreams  = 128
	streamWrite = 10 * time.Second // for one write to be taken
)

// part is one piece of a page that is sent again when it has changed.
type part struct{ ID, Template string }

// stamped is what the parts of a page are made from.
type stamped interface{ storeTime() time.Time }

// stream sends the parts of a page as they change, until the browser, the session or the
// edge ends it. next waits for something new and returns what the templates get.
func (c *Console) stream(v *visit, parts []part, next func(done <-chan struct{}) stamped) error {
	if c.streams.Add(1) > maxStreams {
		c.streams.Add(-1)
		v.w.Header().Set("Retry-After", "5")
		http.Error(v.w, "too many auto-updating console pages are open on this edge; close one, or use another edge", http.StatusServiceUnavailable)
		return nil
	}
	defer c.streams.Add(-1)

	done := make(chan struct{})
	over := make(chan struct{})
	defer close(over)
	var session <-chan struct{}
	if v.session != nil {
		session = v.session.over
	}
	go func() {
		defer close(done)
		select {
		case <-v.ctx().Done():
		case <-c.API.Stopping():
		case <-session:
		case <-over:
		}
	}()

	h := v.w.Header()
	h.Set("Content-Type", "text/event-stream")
	h.Set("X-Accel-Buffering", "no") // nginx would keep events to itself
	control := http.NewResponseController(v.w)
	sent := map[string]string{}
	for {
		data := next(done)
		if data == nil {
			return nil
		}
		var out bytes.Buffer
		for _, p := range parts {
			text, err := c.piece(p, data)
			if err != nil {
				c.Log.Error("console update failed", "part", p.ID, "error", err)
				return nil
			}
			if sent[p.ID] != text {
				sent[p.ID] = text
				out.WriteString(text)
			}
		}
		event(&out, "beat", map[string]int64{"now": data.storeTime().UnixMilli()})
		_ = control.SetWriteDeadline(time.Now().Add(streamWrite)) // a recorder of a test has none
		if _, err := v.w.Write(out.Bytes()); err != nil || control.Flush() != nil {
			return nil
		}
		if v.session != nil {
			if s, by := c.sessionOf(v.r); s != v.session || by != v.by {
				return nil // the browser asks again, and hears what it may now
			}
		}
	}
}

// alike is a page that many screens show at once.
type alike interface {
	// common keeps the parts that are the same for everybody; nil for a part that is not.
	common(template string) *drawn
}

// drawn is the events of the parts of a page, made for the first screen that needs them.
type drawn struct {
	mu    sync.Mutex
	parts map[part]string
}

// piece is the event that brings one part of a page.
func (c *Console) piece(p part, data stamped) (string, error) {
	if page, ok := data.(alike); ok {
		if d := page.common(p.Template); d != nil {
			d.mu.Lock()
			defer d.mu.Unlock()
			if text, ok := d.parts[p]; ok {
				return text, nil
			}
			text, err := c.draw(p, data)
			if d.parts == nil {
				d.parts = map[part]string{}
			}
			d.parts[p] = text
			return text, err
		}
	}
	return c.draw(p, data)
}

func (c *Console) draw(p part, data stamped) (string, error) {
	var html, out bytes.Buffer
	if err := c.pages.ExecuteTemplate(&html, p.Template, data); err != nil {
		return "", err
	}
	event(&out, "part", map[string]string{"id": p.ID, "html": html.String()})
	return out.String(), nil
}

func event(out *bytes.Buffer, kind string, data any) {
	fmt.Fprintf(out, "event: %s\ndata: ", kind)
	lines := json.NewEncoder(out)
	lines.SetEscapeHTML(false) // tags would be twice as long
	_ = lines.Encode(data)     // strings and numbers always are JSON; it ends the line
	out.WriteByte('\n')
}
