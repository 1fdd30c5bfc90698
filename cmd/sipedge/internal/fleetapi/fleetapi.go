// Package fleetapi answers: how does one edge look at another through its admin API,
// without its address or a token for it?
//
// Questions and answers go through Redis, as everything else that edges tell each other.
// Only what changes nothing can be asked. The edge that is asked holds the person in whose
// name it is to the same roles as at its own door.
package fleetapi

import (
	"bytes"
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"strings"
	"sync"
	"time"

	"github.com/redis/go-redis/v9"

	"github.com/speakops/sipedge/sipedge/admin"
)

// Options of a Line.
type Options struct {
	Edge string // the name of this one
	// Prefix of the keys in Redis.
	Prefix string
	// As asks this edge's own API in a person's name.
	As  func(admin.Person) http.RoundTripper
	Log *slog.Logger
}

// Line connects the APIs of a fleet. It is safe for use by many goroutines.
type Line struct {
	rdb  redis.UniversalClient
	o    Options
	busy chan struct{} // a place for each question that is being answered
}

// Bounds.
const (
	maxQuestions = 1000 // in the stream
	maxAnswer    = 4 << 20
	maxBusy      = 8
	answerLife   = 20 * time.Second
	askWithin    = 5 * time.Second
	listenFor    = 500 * time.Millisecond // a client of Redis does not end before
	afterFailure = 2 * time.Second
)

// question is a GET in somebody's name.
type question struct {
	ID   string    `json:"id"`
	Edge string    `json:"edge"`
	Path string    `json:"path"` // with its query
	Name string    `json:"name"`
	Role string    `json:"role"`
	At   time.Time `json:"at"`
}

type answer struct {
	Code int    `json:"code"`
	Kind string `json:"kind"`
	Body []byte `json:"body"`
}

// New makes a Line; questions of others are answered once it runs.
func New(rdb redis.UniversalClient, o Options) *Line {
	if o.Log == nil {
		o.Log = slog.New(slog.DiscardHandler)
	}
	return &Line{rdb: rdb, o: o, busy: make(chan struct{}, maxBusy)}
}

func (l *Line) asked() string             { return l.o.Prefix + ":questions" }
func (l *Line) answered(id string) string { return l.o.Prefix + ":answer:" + id }

// Run answers questions of other edges until ctx ends.
func (l *Line) Run(ctx context.Context) error {
	var answering sync.WaitGroup
	defer answering.Wait()
	failing := false
	// Start from the beginning: "$" would skip a request sent between two reads. take ignores expired ones.
	for after := "0"; ctx.Err() == nil; {
		got, err := l.rdb.XRead(ctx, &redis.XReadArgs{Streams: []string{l.asked(), after}, Count: maxBusy, Block: listenFor}).Result()
		if err != nil && !errors.Is(err, redis.Nil) {
			if ctx.Err() == nil && !failing {
				failing = true
				l.o.Log.Warn("cannot receive requests from other edges until Redis responds", "error", err)
			}
			select {
			case <-ctx.Done():
			case <-time.After(afterFailure):
			}
			continue
		}
		failing = false
		for _, s := range got {
			for _, m := range s.Messages {
				after = m.ID
				l.take(ctx, m.Values["question"], &answering)
			}
		}
	}
	return nil
}

// take answers one question beside others; when too many are being answered, it is
// dropped, and who asked hears nothing in time.
func (l *Line) take(ctx context.Context, text any, answering *sync.WaitGroup) {
	var q question
	s, _ := text.(string)
	if json.Unmarshal([]byte(s), &q) != nil || q.Edge != l.o.Edge || time.Since(q.At).Abs() > answerLife {
		return
	}
	select {
	case l.busy <- struct{}{}:
	default:
		return
	}
	answering.Go(func() {
		defer func() { <-l.busy }()
		ctx, done := context.WithTimeout(ctx, askWithin)
		defer done()
		a, err := l.reply(ctx, &q)
		if err != nil {
			l.o.Log.Warn("cannot respond to a request from another edge", "path", q.Path, "error", err)
			return
		}
		if text, err := json.Marshal(a); err == nil {
			_ = l.rdb.Set(ctx, l.answered(q.ID), text, answerLife).Err() // who asked gives up in time
		}
	})
}

func (l *Line) reply(ctx context.Context, q *question) (a answer, err error) {
	role, err := admin.ParseRole(q.Role)
	if err != nil {
		return a, err
	}
	r, err := http.NewRequestWithContext(ctx, http.MethodGet, "http://127.0.0.1"+q.Path, nil)
	if err != nil {
		return a, err
	}
	if !askable(r.URL.Path) {
		return a, fmt.Errorf("requests for %.80q cannot be forwarded between edges", q.Path)
	}
	w, err := l.o.As(admin.Person{Name: q.Name, Role: role}).RoundTrip(r)
	if err != nil {
		return a, err
	}
	defer w.Body.Close()
	a.Code, a.Kind = w.StatusCode, w.Header.Get("Content-Type")
	a.Body, err = io.ReadAll(io.LimitReader(w.Body, maxAnswer+1))
	if err == nil && len(a.Body) > maxAnswer {
		err = fmt.Errorf("the response is larger than %d bytes", maxAnswer)
	}
	return a, err
}

// askable are the resources of the API that show one edge and have an end.
func askable(path string) bool {
	for _, p := range []string{"/v1/status", "/v1/gateways", "/v1/trunks", "/v1/limits", "/v1/offenders", "/v1/explain", "/v1/numbers", "/v1/calls"} {
		if rest, ok := strings.CutPrefix(path, p); ok && (rest == "" || rest[0] == '/') {
			return path != "/v1/calls/live"
		}
	}
	return false
}

// As asks another edge in a person's name, in the way of http.Client.
func (l *Line) As(edge string, by admin.Person) http.RoundTripper {
	if edge == l.o.Edge {
		return l.o.As(by)
	}
	return asking{l, edge, by}
}

type asking struct {
	line *Line
	edge string
	by   admin.Person
}

// RoundTrip implements http.RoundTripper.
func (a asking) RoundTrip(r *http.Request) (*http.Response, error) {
	if r.Method != http.MethodGet {
		return nil, errors.New("only GET requests can be forwarded to another edge")
	}
	q := question{ID: rand.Text(), Edge: a.edge, Path: r.URL.RequestURI(), Name: a.by.Name, Role: a.by.Role.String(), At: time.Now()}
	text, err := json.Marshal(q)
	if err != nil {
		return nil, err
	}
	ctx, done := context.WithTimeout(r.Context(), askWithin)
	defer done()
	l := a.line
	if err := l.rdb.XAdd(ctx, &redis.XAddArgs{Stream: l.asked(), MaxLen: maxQuestions, Approx: true, Values: []any{"question", text}}).Err(); err != nil {
		return nil, fmt.Errorf("cannot send the request to %s: %w", a.edge, err)
	}
	for {
		got, err := l.rdb.GetDel(ctx, l.answered(q.ID)).Bytes()
		if err == nil {
			var back answer
			if err := json.Unmarshal(got, &back); err != nil {
				return nil, fmt.Errorf("%s sent an invalid response: %w", a.edge, err)
			}
			return &http.Response{
				Status: http.StatusText(back.Code), StatusCode: back.Code, Proto: "HTTP/1.1", ProtoMajor: 1, ProtoMinor: 1,
				Header: http.Header{"Content-Type": {back.Kind}}, Body: io.NopCloser(bytes.NewReader(back.Body)), ContentLength: int64(len(back.Body)), Request: r,
			}, nil
		}
		if !errors.Is(err, redis.Nil) && ctx.Err() == nil {
			return nil, fmt.Errorf("cannot read the response from %s: %w", a.edge, err)
		}
		select {
		case <-time.After(30 * time.Millisecond):
		case <-ctx.Done():
			return nil, fmt.Errorf("%s did not respond within %s; check that it is running", a.edge, askWithin)
		}
	}
}
