package docstore

import (
	"context"
	"fmt"
	"log/slog"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"go.uber.org/goleak"

	"github.com/speakops/sipedge/cutover"
	"github.com/speakops/sipedge/cutover/ledger"
	"github.com/speakops/sipedge/cutover/runner"
	"github.com/speakops/sipedge/integration/testenv"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

const keyPrefix = "test:chain:{chain}:"

// task is the document of these tests.
type task struct {
	Count int    `json:"count"`
	Done  bool   `json:"done"`
	Text  string `json:"text,omitempty"`
}

// fleet is a redis-server with an initialized chain.
type fleet struct {
	t     *testing.T
	rdb   *redis.Client
	chain *ledger.Ledger
}

func newFleet(t *testing.T) *fleet {
	f := &fleet{t: t, rdb: testenv.NewRedis(t).Client()}
	t.Cleanup(func() { _ = f.rdb.Close() })
	var err error
	f.chain, err = ledger.New(f.rdb, "test", ledger.Options{})
	must(t, err)
	_, _, err = f.chain.Init(t.Context(), 1, "test")
	must(t, err)
	return f
}

// writeUnindexed writes a hash field directly, as an earlier release or an operator would.
func (f *fleet) writeUnindexed(id string, written time.Time, text string) {
	must(f.t, f.rdb.HSet(f.t.Context(), keyPrefix+"doc:tasks", id, fmt.Sprintf("%d\n%s", written.UnixMicro(), text)).Err())
}

// entries counts the journal entries of a kind.
func (f *fleet) entries(kind string) (n int) {
	all, err := f.chain.Entries(f.t.Context(), "", 1000)
	must(f.t, err)
	for i := range all {
		if all[i].Kind() == kind {
			n++
		}
	}
	return n
}

// edge is one Store with its own connection. It implements Edge and redis.Hook.
type edge struct {
	*Store
	t     *testing.T
	name  string
	tasks *Collection[task]

	oldPeer atomic.Bool                        // an edge of a release without the index is running
	after   atomic.Pointer[func(string) error] // sees each command with its reply, and can fail it
}

func (f *fleet) newEdge(name string) *edge {
	e := &edge{t: f.t, name: name}
	rdb := redis.NewClient(f.rdb.Options())
	rdb.AddHook(e)
	f.t.Cleanup(func() { _ = rdb.Close() })
	chain, err := ledger.New(rdb, "test", ledger.Options{})
	must(f.t, err)
	e.Store = New(Config{Ledger: chain, Edge: e, Now: time.Now, Log: slog.New(slog.DiscardHandler), Retry: 10 * time.Millisecond})
	e.tasks = Claim(e.Store, "tasks", func(t *task) bool { return t.Done })
	return e
}

func (e *edge) Self() cutover.MemberID { return cutover.MemberID(e.name) }

func (e *edge) View() (v runner.View) {
	v.Recovered, v.Committed = true, &cutover.Revision{ID: "r-1"}
	return v
}

func (e *edge) Fleet(context.Context) ([]runner.Beat, error) {
	return []runner.Beat{{At: time.Now(), Indexes: !e.oldPeer.Load()}}, nil
}

func (e *edge) DialHook(next redis.DialHook) redis.DialHook { return next }

func (e *edge) ProcessPipelineHook(next redis.ProcessPipelineHook) redis.ProcessPipelineHook {
	return next
}

func (e *edge) ProcessHook(next redis.ProcessHook) redis.ProcessHook {
	return func(ctx context.Context, cmd redis.Cmder) error {
		err := next(ctx, cmd)
		if after := e.after.Load(); err == nil && after != nil {
			return (*after)(cmd.String())
		}
		return err
	}
}

// onCommand calls f after each Redis command whose arguments or reply contain text.
func (e *edge) onCommand(text string, f func() error) {
	e.after.Store(new(func(cmd string) error {
		if !strings.Contains(cmd, text) {
			return nil
		}
		return f()
	}))
}

// run runs the store until the test ends or stop is called.
func (e *edge) run(workers ...Worker) (stop func()) {
	ctx, cancel := context.WithCancel(context.Background())
	done := make(chan error)
	go func() { done <- e.Run(ctx, workers...) }()
	stop = sync.OnceFunc(func() {
		cancel()
		must(e.t, <-done)
	})
	e.t.Cleanup(stop)
	return stop
}

func (e *edge) put(id string, value task) {
	e.t.Helper()
	_, err := e.tasks.Put(e.t.Context(), Doc[task]{ID: id, Revision: ledger.Any, Value: value}, ledger.Note{})
	must(e.t, err)
}

// ids returns the IDs in the result of a read, joined by spaces.
func (e *edge) ids(docs []Doc[task], err error) string {
	e.t.Helper()
	must(e.t, err)
	return strings.Join(IDs(docs), " ")
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func eventually(t *testing.T, what string, ok func() bool) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	for !ok() {
		if !Sleep(ctx, 2*time.Millisecond) {
			t.Fatalf("timed out waiting for %s", what)
		}
	}
}
