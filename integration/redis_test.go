package integration

import (
	"bytes"
	"fmt"
	"io"
	"net"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/speakops/sipedge/integration/internal/lab"
)

// Without Redis and without anything remembered, the edge lives and says so: it
// sends callers elsewhere instead of guessing, and begins to serve by itself.
func TestRedisAwayAtStart(t *testing.T) {
	t.Parallel()
	l := lab.New(t)
	l.Redis.Kill()
	edge := l.Start("edge")
	lab.Until(t, patience, "/healthz", func() bool { code, _ := edge.Get("/healthz"); return code == 200 })
	if code, body := edge.Get("/readyz"); code != 503 {
		t.Errorf("/readyz without Redis: %d %s, want 503", code, body)
	}
	ping := l.Peer("udp", "127.0.0.1", 0)
	lab.Until(t, patience, "OPTIONS to be answered 503", func() bool { return ping.Ping() == 503 })
	l.Call("uac_retry_elsewhere", legacyNumber, "").Passed()
	edge.UntilLogged(l.Redis.Addr())

	l.Redis.Start(t)
	l.Import()
	edge.UntilReady()
	gateway := l.Gateway("legacy-a", "uas_answered", 1)
	l.Call("uac_answered", legacyNumber, "legacy-a").Passed()
	gateway.Passed()
}

// An edge that restarts while Redis is away goes on with the store time it kept, so it
// carries calls through a cutover; also where the kernel's boot id is hidden from it.
func TestStoreTimeOutlivesARestartWithoutRedis(t *testing.T) {
	t.Parallel()
	hidden := []string{"unshare", "--mount", "--map-root-user", "sh", "-c", `mount --bind "$0" /proc/sys && exec "$@"`, t.TempDir()}
	for what, before := range map[string][]string{"as it is": nil, "without /proc/sys": hidden} {
		t.Run(what, func(t *testing.T) {
			t.Parallel()
			l := lab.New(t)
			l.Import()
			edge := l.Start("edge", before...)
			edge.UntilReady()
			l.Redis.Kill()
			edge.Signal(syscall.SIGTERM)
			if code, ended := edge.Wait(patience); code != 0 || !ended {
				t.Fatalf("ended %v, exit code %d\n%s", ended, code, edge.Text())
			}
			edge = l.Start("edge", before...)
			edge.UntilReady()
			if off := edge.Metric("sipedge_clock_error_seconds"); off > 60 {
				t.Errorf("store time is known to %g s\n%s", off, edge.Text())
			}
		})
	}
}

// The call path never waits for Redis: calls go on without it, and what changes
// after its return is followed.
func TestRedisAwayMidRun(t *testing.T) {
	t.Parallel()
	l, edge := lab.Open(t)
	l.Redis.Kill()
	gateway := l.Gateway("legacy-a", "uas_answered", 3, "-timeout", "60s")
	for range 2 {
		if st := l.Call("uac_answered", legacyNumber, "legacy-a").Passed(); st.Retransmissions != 0 {
			t.Errorf("without Redis: %+v", st)
		}
	}
	l.Redis.Start(t)
	l.Import()
	l.ImportFile(numbersFile(t, l, "+12025550199,legacy"))
	untilFollowed(t, l, "+12025550199")
	l.Call("uac_answered", "+12025550199", "legacy-a").Passed()
	gateway.Passed()
	if code, body := edge.Get("/readyz"); code != 200 {
		t.Errorf("/readyz after Redis came back: %d %s", code, body)
	}
}

// outOfSync matches the log messages of an edge whose number table differs from Redis.
var outOfSync = regexp.MustCompile(`number table differs from Redis|partition checksum does not match|edges may have different versions`)

// The same program with redis.mode cluster: numbers are spread over three masters,
// loaded from all of them, and followed when they change.
func TestRedisCluster(t *testing.T) {
	t.Parallel()
	nodes := lab.RedisCluster(t)
	l := lab.New(t)
	l.Redis.Kill() // the other one, which would take everything
	l.Edit("  mode: standalone\n  addresses: [ \"127.0.0.1:6379\" ]\n", "  mode: cluster\n  addresses: [ \""+nodes[0].Addr()+"\" ]\n")
	l.Import()
	for _, n := range nodes {
		c := n.Client()
		defer c.Close()
		if keys := c.Keys(t.Context(), "lab:n:*:+*").Val(); len(keys) == 0 || len(keys) == 12 {
			t.Errorf("%s has %d of 12 numbers", n.Addr(), len(keys))
		}
	}
	edge := l.Serve("edge")
	gateway := l.Gateway("legacy-a", "uas_answered", 2)
	l.Call("uac_answered", legacyNumber, "legacy-a").Passed()
	l.ImportFile(numbersFile(t, l, "+12025550199,legacy"))
	untilFollowed(t, l, "+12025550199")
	l.Call("uac_answered", "+12025550199", "legacy-a").Passed()
	gateway.Passed()
	if text := edge.Text(); outOfSync.MatchString(text) || strings.Contains(text, "cannot ") {
		t.Errorf("the edge's log:\n%s", text)
	}
}

// The users that sipedge init writes do their work on a Redis Cluster too, where each
// of them also asks who has which slots. Every node has to be told of them.
func TestUsersOnACluster(t *testing.T) {
	t.Parallel()
	nodes := lab.RedisCluster(t)
	l := lab.New(t, asEdge)
	l.Redis.Kill() // the other one, which would take everything
	for _, node := range nodes {
		at := l.For(t)
		at.Redis = node
		shownUsers(t, at)
	}
	writer := func(name string) string {
		return "  writer: { username: " + name + ", password: " + passwordOf(name) + " }\n"
	}
	l.Edit("  mode: standalone\n  addresses: [ \"127.0.0.1:6379\" ]\n", "  mode: cluster\n  addresses: [ \""+nodes[0].Addr()+"\" ]\n"+writer("sipedge-importer"))
	l.Import()
	l.Edit(writer("sipedge-importer"), writer("sipedge-operator"))
	for _, args := range [][]string{{"set", legacyNumber, "customer_assignment=acme"}, {"list"}, {"get", legacyNumber}} {
		if out, code := l.Run(slices.Concat([]string{"numbers"}, args, []string{"--config", l.WriteConfig("edge")})...); code != 0 || !strings.Contains(out, strings.TrimPrefix(legacyNumber, "+")) {
			t.Errorf("%v: exit code %d\n%s", args, code, out)
		}
	}
	edge := l.Serve("edge")
	gateway := l.Gateway("legacy-a", "uas_answered", 1)
	l.Call("uac_answered", legacyNumber, "legacy-a").Passed()
	gateway.Passed()
	if text := edge.Text(); strings.Contains(text, "NOPERM") {
		t.Errorf("the edge was refused something:\n%s", text)
	}
}

// managed stands between a client and a real Redis as Redis Cloud and Redis Software
// answer: INFO is refused to scripts, and to nobody else. It puts AUTH in the place of
// INFO in the scripts that pass, which every Redis refuses there in the same words.
func managed(t *testing.T, redis string) (addr string) {
	t.Helper()
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	var running sync.WaitGroup
	t.Cleanup(running.Wait)
	t.Cleanup(func() { _ = listener.Close() })
	running.Go(func() {
		for {
			client, err := listener.Accept()
			if err != nil {
				return
			}
			server, err := net.Dial("tcp", redis)
			if err != nil {
				_ = client.Close()
				continue
			}
			running.Go(func() {
				_, _ = io.Copy(client, server)
				_ = client.Close()
			})
			running.Go(func() {
				defer server.Close()
				asked, refused := []byte("pcall('INFO'"), []byte("pcall('AUTH'")
				var waiting []byte
				for part := make([]byte, 64<<10); ; {
					n, err := client.Read(part)
					if err != nil {
						return
					}
					waiting = bytes.ReplaceAll(append(waiting, part[:n]...), asked, refused)
					keep := len(asked) - 1 // what may be the beginning of one waits for the rest
					for !bytes.HasSuffix(waiting, asked[:keep]) {
						keep--
					}
					if _, err := server.Write(waiting[:len(waiting)-keep]); err != nil {
						return
					}
					waiting = bytes.Clone(waiting[len(waiting)-keep:])
				}
			})
		}
	})
	return listener.Addr().String()
}

const atRedis = "  addresses: [ \"127.0.0.1:6379\" ]\n"

// A managed store that cannot tell which history it continues is named by the log and
// by /readyz, with what to do.
func TestManagedStoreIsNamed(t *testing.T) {
	t.Parallel()
	l := lab.New(t)
	l.Import()
	l.Edit(atRedis, fmt.Sprintf("  addresses: [ %q ]\n", managed(t, l.Redis.Addr())))
	edge := l.Start("edge")
	for _, says := range []string{"not allowed from script", "Redis Cloud and Redis Software do not allow INFO in scripts", "use a self-managed Redis or Valkey server"} {
		lab.Until(t, patience, "the log and /readyz to say: "+says, func() bool {
			code, body := edge.Get("/readyz")
			return code == 503 && strings.Contains(body, says) && strings.Contains(edge.Text(), says)
		})
	}
	edge.Signal(syscall.SIGTERM)
}

// sipedge check says what is wrong with the store that the configuration names, and
// what to do: with exit code 3 where it will not do, as a warning where it may yet.
func TestCheckLooksAtTheStore(t *testing.T) {
	t.Parallel()
	set := func(args ...any) func(*testing.T, *lab.Lab) {
		return func(t *testing.T, l *lab.Lab) {
			rdb := l.Redis.Client()
			defer rdb.Close()
			if err := rdb.Do(t.Context(), args...).Err(); err != nil {
				t.Fatal(err)
			}
		}
	}
	for what, c := range map[string]struct {
		server []string
		do     func(*testing.T, *lab.Lab)
		code   int
		says   string
	}{
		"good":         {do: func(*testing.T, *lab.Lab) {}, says: ": ok: 3 listeners"},
		"least rights": {do: func(t *testing.T, l *lab.Lab) { shownUsers(t, l); l.Edit(asEdge.Old, asEdge.New) }, says: ": ok: 3 listeners"},
		"away":         {do: func(_ *testing.T, l *lab.Lab) { l.Redis.Kill() }, says: "warning: redis at ADDR: connection refused; start redis-server"},
		"drops keys":   {do: set("CONFIG", "SET", "maxmemory-policy", "allkeys-lru"), says: "set it to noeviction"},
		"managed": {do: func(t *testing.T, l *lab.Lab) {
			l.Edit(atRedis, fmt.Sprintf("  addresses: [ %q ]\n", managed(t, l.Redis.Addr())))
		}, code: 3, says: "use a self-managed Redis or Valkey server (Redis Cloud and Redis Software do not allow INFO in scripts)"},
		"password":          {do: set("CONFIG", "SET", "requirepass", "x"), code: 3, says: "sipedge: redis at ADDR: authentication failed; check redis.username"},
		"missing right":     {do: set("ACL", "SETUSER", "default", "-evalsha"), code: 3, says: "'evalsha'"},
		"renamed command":   {server: []string{"--rename-command", "EVALSHA", ""}, do: func(*testing.T, *lab.Lab) {}, code: 3, says: "sipedge: redis at ADDR: a required command is unavailable"},
		"replica":           {do: set("REPLICAOF", "127.0.0.1", "1"), code: 3, says: "sipedge: redis at ADDR: the server is a replica of 127.0.0.1:1, so its data may be stale"},
		"node of a cluster": {server: []string{"--cluster-enabled", "yes", "--cluster-port", fmt.Sprint(lab.FreePort(t))}, do: func(*testing.T, *lab.Lab) {}, code: 3, says: "set redis.mode: cluster"},
		"no cluster":        {do: func(_ *testing.T, l *lab.Lab) { l.Edit("mode: standalone", "mode: cluster") }, code: 3, says: "set redis.mode to standalone or sentinel"},
		"writer": {do: func(_ *testing.T, l *lab.Lab) {
			l.Edit(atRedis, atRedis+"  writer: { username: nobody, password: nothing }\n")
		}, code: 3, says: "redis.writer: redis at ADDR: authentication failed"},
	} {
		t.Run(what, func(t *testing.T) {
			t.Parallel()
			l := lab.NewOn(t, lab.NewRedis(t, c.server...))
			c.do(t, l)
			out, code := l.Run("check", "--config", l.WriteConfig("edge"))
			if says := strings.ReplaceAll(c.says, "ADDR", l.Redis.Addr()); code != c.code || !strings.Contains(out, says) {
				t.Errorf("exit code %d, want %d and %q\n%s", code, c.code, says, out)
			}
		})
	}
}

// An override takes force three seconds after it was written, on every edge at
// the same instant.
const overrideLead = 3 * time.Second

// forceSpeakOps writes an override of legacyNumber and returns between which
// instants it takes force.
func forceSpeakOps(t *testing.T, l *lab.Lab) (earliest, latest time.Time) {
	t.Helper()
	earliest = time.Now().Add(overrideLead)
	until := time.Now().Add(time.Hour).UTC().Format(time.RFC3339)
	l.ImportFile(recordsFile(t, l, "public_number,routing_authority,override,override_until,override_reason,override_author",
		legacyNumber+",legacy,force_speakops,"+until+",a rehearsal,qa"))
	return earliest, time.Now().Add(overrideLead)
}

// A record that changes is followed by the next call, here an operator's
// override, and a dialog that stands is not moved by it.
func TestRecordsAreFollowed(t *testing.T) {
	t.Parallel()
	l, edge := lab.Open(t)
	caller, gateway := established(l, "5000")
	_, latest := forceSpeakOps(t, l)
	time.Sleep(time.Until(latest.Add(500 * time.Millisecond)))
	speakops := l.Gateway("speakops-a", "uas_answered", 1)
	l.Call("uac_answered", legacyNumber, "speakops-a").Passed()
	speakops.Passed()
	if d := edge.Decisions(2); d[len(d)-1].Authority != "speakops" || d[len(d)-1].Because != "override_force_speakops" {
		t.Errorf("decisions: %+v", d)
	}
	caller.Passed()
	gateway.Passed()
}

// Around the instant not one call is lost, and none goes back once one has gone
// over.
func TestCallsAcrossAnInstant(t *testing.T) {
	t.Parallel()
	l, edge := lab.Open(t, stallTolerantRoutes...)
	legacy, speakops := busyGateway(t, l.GatewayPort("legacy-a")), busyGateway(t, l.GatewayPort("speakops-a"))
	_, latest := forceSpeakOps(t, l)
	p := l.Peer("udp", "127.0.0.1", 0)
	var ids []string
	for last := false; !last; {
		last = time.Now().After(latest.Add(time.Second))
		id := lab.Serial()
		ids = append(ids, id)
		p.Send(p.Request("INVITE", legacyNumber, id, ""))
		time.Sleep(50 * time.Millisecond)
	}
	for _, id := range ids {
		code, answer := p.Final(id, patience)
		if code != 486 {
			t.Errorf("call %s: %d, want the gateway's 486", id, code)
		}
		p.Send(p.Ack(answer))
	}
	distinct := func(gateway *lab.Peer) int { // the edge retransmits an INVITE that is answered late
		return len(slices.Compact(slices.Sorted(slices.Values(gateway.Heard("INVITE sip:")))))
	}
	before, after := distinct(legacy), distinct(speakops)
	if before == 0 || after == 0 || before+after != len(ids) {
		t.Errorf("%d calls: %d went to legacy, %d to speakops", len(ids), before, after)
	}
	over := false
	for _, d := range edge.Decisions(len(ids)) {
		if over && d.Authority == "legacy" {
			t.Errorf("a call went to legacy after one had gone to speakops: %+v", d)
		}
		over = over || d.Authority == "speakops"
	}
}

// busyGateway answers every INVITE with 486.
func busyGateway(t *testing.T, port int) *lab.Peer {
	t.Helper()
	return lab.NewGateway(t, port, func(request string) string {
		if !strings.HasPrefix(request, "INVITE ") {
			return ""
		}
		return lab.Echo(request, "486 Busy Here")
	})
}

// untilFollowed waits until the edge routes a number that was just imported for the legacy side.
func untilFollowed(t *testing.T, l *lab.Lab, number string) {
	t.Helper()
	lab.Until(t, patience, number+" to be known", func() bool {
		out, _ := l.Cutoverctl("explain", number)
		return strings.Contains(out, "route legacy via=")
	})
}

// numbersFile writes records of the two mandatory columns.
func numbersFile(t *testing.T, l *lab.Lab, lines ...string) string {
	t.Helper()
	return recordsFile(t, l, append([]string{"public_number,routing_authority"}, lines...)...)
}

func recordsFile(t *testing.T, l *lab.Lab, lines ...string) string {
	t.Helper()
	file := filepath.Join(l.Dir, lab.Serial()+".csv")
	if err := os.WriteFile(file, []byte(strings.Join(lines, "\n")+"\n"), 0o644); err != nil {
		t.Fatal(err)
	}
	return file
}
