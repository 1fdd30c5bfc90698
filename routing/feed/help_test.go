package feed

import (
	"context"
	"testing"
	"time"

	"github.com/alicebob/miniredis/v2"
	inside "github.com/alicebob/miniredis/v2/server"
	"github.com/redis/go-redis/v9"
	"go.uber.org/goleak"

	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/routing/e164"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

const prefix = "speakops"

// small is a redis inside the test: quick, and enough for what the script says.
func small(t testing.TB) *redis.Client {
	t.Helper()
	m := miniredis.RunT(t)
	m.Server().SetPreHook(func(c *inside.Peer, cmd string, args ...string) bool {
		if cmd != "INFO" || len(args) != 1 || args[0] != "replication" {
			return false
		}
		c.WriteBulk("# Replication\r\nrole:master\r\nmaster_replid:0123\r\n")
		return true
	})
	return client(t, m.Addr())
}

func client(t testing.TB, addr string) *redis.Client {
	rdb := redis.NewClient(&redis.Options{Addr: addr, MaxRetries: 1, DialTimeout: time.Second})
	t.Cleanup(func() { _ = rdb.Close() })
	return rdb
}

func store(t testing.TB, rdb redis.UniversalClient) *Store {
	t.Helper()
	s, err := NewStore(rdb, prefix, StoreOptions{})
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// nth is one of many public numbers.
func nth(i int) routing.PublicNumber { return routing.PublicNumber(12025550000 + uint64(i)) }

func number(t testing.TB, s string) routing.PublicNumber {
	t.Helper()
	n, err := e164.Parse(s)
	if err != nil {
		t.Fatal(err)
	}
	return n
}

func legacy(n routing.PublicNumber) routing.Number {
	return routing.Number{PublicNumber: n, RoutingAuthority: routing.Legacy, PortingState: routing.Draft, CustomerAssignment: "acme"}
}

func put(t testing.TB, s *Store, n routing.Number) Result {
	t.Helper()
	r, err := s.Put(context.Background(), "", n, Any)
	if err != nil {
		t.Fatal(err)
	}
	return r
}

// fill writes count numbers.
func fill(t testing.TB, s *Store, from, count int) {
	t.Helper()
	rows := make([]Row, count)
	for i := range rows {
		rows[i] = Row{Line: i + 1, Number: nth(from + i), fields: pack([]string{fieldRoutingAuthority, "legacy", "customer_assignment", "acme"})}
	}
	sum, err := s.Import(context.Background(), rows, ImportOptions{})
	if err != nil || sum.Rows() != count || len(sum.Refused) > 0 {
		t.Fatalf("import: %v %+v", err, sum)
	}
}

// following starts a feed and stops it with the test.
func following(t testing.TB, rdb redis.UniversalClient, o Options) (*Feed, *routing.Table) {
	t.Helper()
	table := new(routing.Table)
	f, err := New(rdb, prefix, table, o)
	if err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithCancel(context.Background())
	done := make(chan error, 1)
	go func() { done <- f.Follow(ctx) }()
	t.Cleanup(func() {
		cancel()
		select {
		case err := <-done:
			if err != nil {
				t.Errorf("Follow: %v", err)
			}
		case <-time.After(20 * time.Second):
			t.Error("Follow does not end with its context")
		}
	})
	return f, table
}

func loaded(t testing.TB, f *Feed) {
	t.Helper()
	ctx, cancel := context.WithTimeout(context.Background(), 20*time.Second)
	defer cancel()
	if err := f.Wait(ctx); err != nil {
		t.Fatalf("not loaded: %v; %+v %v", err, f.Stats(), f.Faults())
	}
}

func eventually(t testing.TB, what string, ok func() bool) {
	t.Helper()
	for deadline := time.Now().Add(20 * time.Second); !ok(); time.Sleep(5 * time.Millisecond) {
		if time.Now().After(deadline) {
			t.Fatalf("never came true: %s", what)
		}
	}
}
