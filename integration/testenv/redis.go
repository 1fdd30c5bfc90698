package testenv

import (
	"cmp"
	"context"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
)

// patience bounds the wait for a server on a busy machine.
const patience = time.Minute

// Place is where a program runs. The zero Place is the loopback of the test.
type Place struct {
	Host   string   // its address as others see it
	Within []string // the prefix of a command that runs there, such as ip netns exec NAME
}

// Address returns the IP address of the place.
func (p Place) Address() string { return cmp.Or(p.Host, "127.0.0.1") }

// Redis is a redis-server. It persists nothing unless its arguments specify otherwise.
type Redis struct {
	*Process
	Port  int
	Args  []string // used by the next Start
	place Place
	dir   string
}

// NewRedis starts a server with additional arguments, and waits until it responds.
func NewRedis(t testing.TB, args ...string) *Redis {
	t.Helper()
	return NewRedisAt(t, Place{}, args...)
}

// NewRedisAt is NewRedis in another place.
func NewRedisAt(t testing.TB, at Place, args ...string) *Redis {
	t.Helper()
	r := &Redis{Port: Port(t), Args: args, place: at, dir: t.TempDir()}
	r.Start(t)
	return r
}

// Addr returns the address that it listens on.
func (r *Redis) Addr() string { return net.JoinHostPort(r.place.Address(), fmt.Sprint(r.Port)) }

// Start restarts the server after Kill, and waits until it has loaded its data.
func (r *Redis) Start(t testing.TB) {
	t.Helper()
	r.Launch(t)
	c := r.Client()
	defer c.Close()
	Until(t, patience, "redis-server to load its data", func() bool {
		err := c.Ping(context.Background()).Err()
		return err == nil || redis.HasErrorPrefix(err, "NOAUTH")
	})
}

// Launch is like Start, but returns as soon as the server accepts connections.
func (r *Redis) Launch(t testing.TB) {
	t.Helper()
	Need(t, "redis-server")
	r.Process = Start(t, "redis-server", r.dir, filepath.Join(r.dir, "redis.log"), nil, slices.Concat(r.place.Within, []string{
		"redis-server", "--bind", r.place.Address(), "--port", fmt.Sprint(r.Port), "--save", "", "--appendonly", "no", "--dir", r.dir}, r.Args)...)
	untilListening(t, r.Process, r.Addr())
}

func untilListening(t testing.TB, p *Process, addr string) {
	t.Helper()
	Until(t, patience, p.Name+" to listen", func() bool {
		if p.Ended() {
			t.Fatalf("%s ended:\n%s", p.Name, p.Text())
		}
		c, err := (&net.Dialer{Timeout: time.Second}).DialContext(context.Background(), "tcp", addr)
		return err == nil && c.Close() == nil
	})
}

// Client returns a new client, which the caller closes.
func (r *Redis) Client() *redis.Client {
	return redis.NewClient(&redis.Options{Addr: r.Addr(), DialTimeout: time.Second})
}

// Follow makes it a replica of master, and waits until it is synchronized.
func (r *Redis) Follow(t testing.TB, master *Redis) {
	t.Helper()
	c := r.Client()
	defer c.Close()
	if err := c.Do(context.Background(), "REPLICAOF", master.place.Address(), master.Port).Err(); err != nil {
		t.Fatal(err)
	}
	Until(t, patience, "the replica to synchronize", func() bool {
		return strings.Contains(c.Info(context.Background(), "replication").Val(), "master_link_status:up")
	})
}

// Sentinel starts a Sentinel that monitors master under the name "numbers", waits until it knows
// one replica, and returns its address.
func Sentinel(t testing.TB, master *Redis) (addr string) {
	t.Helper()
	return SentinelAt(t, Place{}, master)
}

// SentinelAt is Sentinel in another place.
func SentinelAt(t testing.TB, at Place, master *Redis) (addr string) {
	t.Helper()
	port, dir := Port(t), t.TempDir()
	conf := filepath.Join(dir, "sentinel.conf")
	text := fmt.Sprintf("port %d\nbind %s\ndir %s\nsentinel monitor numbers %s %d 1\n"+
		"sentinel down-after-milliseconds numbers 500\nsentinel failover-timeout numbers 4000\n", port, at.Address(), dir, master.place.Address(), master.Port)
	if err := os.WriteFile(conf, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	addr = net.JoinHostPort(at.Address(), fmt.Sprint(port))
	untilListening(t, Start(t, "redis-sentinel", dir, filepath.Join(dir, "sentinel.log"), nil, append(slices.Clone(at.Within), "redis-server", conf, "--sentinel")...), addr)
	c := redis.NewClient(&redis.Options{Addr: addr, DialTimeout: time.Second})
	defer c.Close()
	Until(t, patience, "Sentinel to find the replica", func() bool {
		return strings.Contains(c.Info(context.Background(), "sentinel").Val(), "slaves=1")
	})
	return addr
}
