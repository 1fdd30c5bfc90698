package fleetapi

import (
	"context"
	"io"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/alicebob/miniredis/v2"
	"github.com/redis/go-redis/v9"
	"go.uber.org/goleak"

	"github.com/speakops/sipedge/integration/testenv"
	"github.com/speakops/sipedge/sipedge/admin"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

// own is the API of an edge that says who asked for what.
type own struct {
	edge string
	by   admin.Person
}

func (o own) RoundTrip(r *http.Request) (*http.Response, error) {
	text := o.edge + " hears " + o.by.Name + ", " + o.by.Role.String() + ", " + r.URL.RequestURI()
	return &http.Response{StatusCode: http.StatusOK, Header: http.Header{"Content-Type": {"text/plain"}}, Body: io.NopCloser(strings.NewReader(text))}, nil
}

func TestAnEdgeLooksAtAnother(t *testing.T) {
	store := miniredis.RunT(t)
	open := func(edge string) *Line {
		rdb := redis.NewClient(&redis.Options{Addr: store.Addr()})
		l := New(rdb, Options{Edge: edge, Prefix: "p", As: func(by admin.Person) http.RoundTripper { return own{edge, by} }})
		ctx, stop := context.WithCancel(context.Background())
		done := make(chan struct{})
		go func() { defer close(done); _ = l.Run(ctx) }()
		t.Cleanup(func() { stop(); <-done; _ = rdb.Close() })
		return l
	}
	one := open("edge-1")
	open("edge-2")
	ask := func(edge, method, path string) (string, error) {
		r, err := http.NewRequestWithContext(t.Context(), method, "http://127.0.0.1"+path, nil)
		if err != nil {
			t.Fatal(err)
		}
		w, err := one.As(edge, admin.Person{Name: "anna", Role: admin.Operator}).RoundTrip(r)
		if err != nil {
			return "", err
		}
		defer w.Body.Close()
		text, err := io.ReadAll(w.Body)
		return string(text), err
	}
	for _, edge := range []string{"edge-1", "edge-2"} {
		want := edge + " hears anna, operator, /v1/calls?failed=true"
		if got, err := ask(edge, http.MethodGet, "/v1/calls?failed=true"); got != want {
			t.Errorf("%q %v, want %q", got, err, want)
		}
	}

	// A request that is sent while the other edge is between two reads must not be lost.
	store.FlushAll()
	answered := make(chan error, 1)
	go func() {
		_, err := ask("edge-3", http.MethodGet, "/v1/status")
		answered <- err
	}()
	testenv.Until(t, time.Minute, "the request", func() bool { return store.Exists(one.asked()) })
	open("edge-3")
	if err := <-answered; err != nil {
		t.Errorf("request sent before the edge's first read: %v", err)
	}

	if _, err := ask("edge-2", http.MethodPost, "/v1/reload"); err == nil {
		t.Error("another edge was changed")
	}
}

func TestOnlyWhatShowsAnEdgeCanBeAsked(t *testing.T) {
	for path, want := range map[string]bool{
		"/v1/calls": true, "/v1/calls/abcdef/ladder": true, "/v1/status": true, "/v1/calls/live": false, "/v1/events": false, "/debug/pprof/": false, "/v1/statuses": false, "/console/": false,
	} {
		if askable(path) != want {
			t.Errorf("%s: %t", path, !want)
		}
	}
}
