package main

import (
	"bytes"
	"context"
	"io"
	"net"
	"net/http"
	"net/netip"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"go.uber.org/goleak"

	"github.com/speakops/sipedge/cmd/sipedge/internal/demo"
	"github.com/speakops/sipedge/routing/e164"
	"github.com/speakops/sipedge/sipedge/testcall"
)

// screen is a terminal for tests: written by many, read while it grows.
type screen struct {
	mu sync.Mutex
	b  bytes.Buffer
}

func (s *screen) Write(p []byte) (int, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.b.Write(p)
}

func (s *screen) String() string {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.b.String()
}

// shows waits until the screen shows what is asked for, and gives its groups.
func (s *screen) shows(t *testing.T, pattern string) []string {
	t.Helper()
	re := regexp.MustCompile(pattern)
	for deadline := time.Now().Add(time.Minute); time.Now().Before(deadline); time.Sleep(10 * time.Millisecond) {
		if m := re.FindStringSubmatch(s.String()); m != nil {
			return m
		}
	}
	t.Fatalf("never shown: %s\n%s", pattern, s)
	return nil
}

// noLeaks checks at the end that the test leaves no goroutine and no folder.
func noLeaks(t *testing.T) {
	t.Helper()
	t.Setenv("TMPDIR", t.TempDir())
	before := goleak.IgnoreCurrent()
	t.Cleanup(func() {
		http.DefaultClient.CloseIdleConnections()
		// A pool that found nobody tries to dial once a second, and notices a second
		// later that it was closed.
		goleak.VerifyNone(t, before, goleak.IgnoreAnyFunction("github.com/redis/go-redis/v9/internal/pool.(*ConnPool).tryDial"))
		if left, _ := filepath.Glob(filepath.Join(os.TempDir(), "sipedge-dev-*")); left != nil {
			t.Errorf("left behind: %v", left)
		}
	})
}

// dev starts `sipedge dev` with one edge, and whatever args say; end is Ctrl-C, and
// gives the exit code.
func dev(t *testing.T, args ...string) (out *screen, edge netip.AddrPort, end func() int) {
	t.Helper()
	out = &screen{}
	ctx, stop := context.WithCancel(t.Context())
	code := make(chan int, 1)
	go func() {
		code <- run(ctx, append([]string{"dev", "--listen", "127.0.0.1:0", "--admin", "127.0.0.1:0", "--edges", "1", "--cutover", "0"}, args...), streams{out, out})
	}()
	end = sync.OnceValue(func() int {
		stop()
		select {
		case c := <-code:
			return c
		case <-time.After(time.Minute):
			t.Error("dev does not end")
			return -1
		}
	})
	t.Cleanup(func() { end() })
	edge = netip.MustParseAddrPort(out.shows(t, `sip:\+12025550100@(127\.0\.0\.1:\d+)`)[1])
	return out, edge, end
}

// slowJoin matches the warning of an edge that starts slowly on a busy machine.
var slowJoin = regexp.MustCompile(`(?m)^time=.*rejecting calls with 503 until this edge joins the fleet.*\n`)

func number(t *testing.T, s string) e164.Number {
	t.Helper()
	n, err := e164.Parse(s)
	if err != nil {
		t.Fatal(err)
	}
	return n
}

func place(ctx context.Context, t *testing.T, edge netip.AddrPort, to, override string, saw func(testcall.Rung)) (demo.Result, error) {
	t.Helper()
	return demo.Place(ctx, demo.Call{From: number(t, "+12025550199"), To: number(t, to), Via: edge, Override: override, Talk: 3 * time.Second, Saw: saw})
}

func TestDevCarriesEveryDemoCall(t *testing.T) {
	noLeaks(t)
	out, edge, end := dev(t, "--more")
	admin := out.shows(t, `http://(127\.0\.0\.1:\d+)/readyz`)[1]
	res, err := http.Get("http://" + admin + "/readyz")
	if err != nil {
		t.Fatal(err)
	}
	res.Body.Close()
	if res.StatusCode != http.StatusOK {
		t.Errorf("readyz: %d", res.StatusCode)
	}
	t.Run("calls", func(t *testing.T) {
		var calls sync.WaitGroup // not t.Parallel, which would place only as many calls as there are cores
		defer calls.Wait()
		for _, c := range []struct {
			to, override string
			code         int
			gateway      string
			line         string // that is printed of the decision
		}{
			{"+12025550100", "", 200, "legacy-a", `legacy +port_pending\n`},
			{"+12025550102", "", 200, "legacy-a", `legacy +port_pending\n`},
			{"+12025550120", "", 200, "speakops-a", `speakops +record\n`},
			{"+12025550120", "legacy", 200, "legacy-a", `legacy +test_override\n`},
			{"+12025550121", "", 200, "speakops-a", `speakops +port_active\n`},
			{"+18005550123", "", 200, "speakops-a", `speakops +record\n`},
			{"+12025550140", "", 486, "", `legacy +port_pending\n(?s:.*)ended\n +busy, sent 486 to the caller \(legacy-a returned 486\)`},
			{"+12025550142", "", 200, "legacy-b", `(?s:.*)ended\n +answered by legacy-b after `},
			{"+12025550150", "", 603, "", `refused +603 +override_block\n`},
			{"+12025550151", "", 200, "speakops-a", `speakops +override_force_speakops\n`},
			{"+12025550130", "", 404, "", `refused +404 +port_cancelled\n`},
			{"+12025559999", "", 404, "", `refused +404 +number_unknown\n`},
		} {
			calls.Go(func() {
				t.Run(c.to+c.override, func(t *testing.T) {
					r, err := place(t.Context(), t, edge, c.to, c.override, nil)
					if err != nil || r.Code != c.code || r.Gateway != c.gateway || r.Answered() != (r.Heard > 0) {
						t.Errorf("%+v, %v; want %d by %q\n%s", r, err, c.code, c.gateway, out)
					}
					out.shows(t, `\+12025550199 +-> \`+c.to+` +`+c.line)
				})
			})
		}
	})
	for _, explained := range []string{"port_pending\n          the number's port is not active yet; via legacy-a, then legacy-b\n", "\n          the number has no record\n"} {
		if strings.Count(out.String(), explained) != 1 {
			t.Errorf("not explained once: %q\n%s", explained, out)
		}
	}
	if code := end(); code != exitOK {
		t.Errorf("exit code %d\n%s", code, out)
	}
}

func TestDevCancel(t *testing.T) {
	noLeaks(t)
	out, edge, _ := dev(t)
	ctx, giveUp := context.WithCancel(t.Context())
	defer giveUp()
	var mu sync.Mutex
	var seen []string
	r, err := place(ctx, t, edge, "+12025550141", "", func(r testcall.Rung) {
		mu.Lock()
		if !slices.Contains(seen, r.What) { // UDP retransmits after a delay
			seen = append(seen, r.What)
		}
		mu.Unlock()
		if r.What == "180 Ringing" {
			giveUp()
		}
	})
	if err != nil || r.Code != 487 {
		t.Fatalf("%+v, %v\n%s", r, err, out)
	}
	mu.Lock()
	defer mu.Unlock()
	got := strings.Join(seen, ", ")
	for _, want := range []string{"INVITE +12025550141, 100 Trying, 180 Ringing, CANCEL, ", "200 OK (CANCEL)", "487 Request Terminated", "ACK"} {
		if !strings.Contains(got, want) {
			t.Errorf("the caller saw %s; want %s", got, want)
		}
	}
	out.shows(t, `ended\n +canceled, sent 487 to the caller`)
}

func TestDevHangsUpOnCtrlC(t *testing.T) {
	noLeaks(t)
	out, edge, end := dev(t)
	up, ended := make(chan struct{}), make(chan demo.Result, 1)
	var ack, bye sync.Once
	hungUp := make(chan struct{})
	go func() {
		r, _ := demo.Place(t.Context(), demo.Call{From: number(t, "+12025550199"), To: number(t, "+12025550120"), Via: edge, Talk: time.Minute, Saw: func(r testcall.Rung) {
			switch r.What {
			case "ACK":
				ack.Do(func() { close(up) })
			case "BYE":
				if !r.Out {
					bye.Do(func() { close(hungUp) })
				}
			}
		}})
		ended <- r
	}()
	<-up
	began := time.Now()
	if code := end(); code != exitOK || time.Since(began) >= 5*time.Second { // the demo's drain_timeout
		t.Errorf("exit code %d after %s\n%s", code, time.Since(began), out)
	}
	<-hungUp
	if r := <-ended; r.Code != 200 {
		t.Errorf("%+v", r)
	}
	out.shows(t, `ended\n +answered by speakops-a .*\shung\s+up\s+by\s+the\s+callee`)
}

// What a newcomer sees: two people arm an order of ten numbers, which three edges
// give to SpeakOps at one instant, under calls. What the edges have written proves
// it.
func TestDevShowsACutover(t *testing.T) {
	noLeaks(t)
	data := t.TempDir()
	out, _, end := dev(t, "--edges", "3", "--cutover", "6s", "--data", data, "--no-desk")
	letIn(t, out.shows(t, `export CUTOVERCTL_CONFIG=(\S+)`)[1])
	intro, _, _ := strings.Cut(slowJoin.ReplaceAllString(out.String(), ""), "Calls are shown below.")
	if n := strings.Count(intro, "\n") + 2; n > 15 { // with its last line and an empty one
		t.Errorf("%d lines before the first call:\n%s", n, intro)
	}
	for _, step := range []string{"planned    ops-anna created order o-demo to port 10 numbers", "rehearsed  90 routing checks passed", "approved   by ops-bo", "armed      all 3 edges",
		`dev-\d  \+12025550198 -> \+12025550\d+ +legacy +before_cut\n`, "now        10 numbers route to speakops",
		`dev-\d  \+12025550198 -> \+12025550\d+ +speakops +cut\n`, `flipped    last\s+call\s+on\s+legacy\s+\d+\s+ms\s+before\s+\(dev-\d\),\s+first\s+on\s+speakops\s+\d+\s+ms\s+after\s+\(dev-\d\)`} {
		out.shows(t, step)
	}
	of := out.shows(t, `;\s+(\d+)\s+calls,\s+(\d+)\s+failed`)
	placed, _ := strconv.Atoi(of[1])
	failed, _ := strconv.Atoi(of[2])
	if placed < 10 || failed*10 > placed { // a machine that is busy may let one ring too long
		t.Errorf("of %d calls %d failed\n%s", placed, failed, out)
	}
	if code := end(); code != exitOK {
		t.Errorf("exit code %d\n%s", code, out)
	}
	for line := range strings.Lines(out.String()) {
		if len(line) > 81 && !strings.HasPrefix(line, "time=") && !strings.Contains(line, os.TempDir()) {
			t.Errorf("wider than 80 columns: %s", line)
		}
	}
	code, says, errs := call(t, "audit", data)
	if code != exitOK || !strings.Contains(says, "1 flip;") || !strings.Contains(says, "(linearizability) verified for 10 numbers") || strings.Contains(says, "not verified") {
		t.Errorf("audit: %d\n%s%s", code, says, errs)
	}
}

// letIn checks that the edges admit whom the settings for cutoverctl name.
func letIn(t *testing.T, settings string) {
	t.Helper()
	info, err := os.Stat(settings)
	if err != nil || info.Mode().Perm() != 0o600 {
		t.Fatalf("%v %v; want a file for its owner alone", info, err)
	}
	text, err := os.ReadFile(settings)
	if err != nil {
		t.Fatal(err)
	}
	edges := regexp.MustCompile(`name: ([\w-]+), url: "(.+)", token: (\w+) }`).FindAllStringSubmatch(string(text), -1)
	if len(edges) != 4 {
		t.Errorf("want 3 edges, and one for the approver:\n%s", text)
	}
	for _, e := range edges {
		req, err := http.NewRequestWithContext(t.Context(), http.MethodGet, e[2]+"/v1/status", nil)
		if err != nil {
			t.Fatal(err)
		}
		req.Header.Set("Authorization", "Bearer "+e[3])
		res, err := http.DefaultClient.Do(req)
		if err != nil {
			t.Fatal(err)
		}
		status, _ := io.ReadAll(res.Body)
		res.Body.Close()
		if res.StatusCode != http.StatusOK || !strings.Contains(string(status), readVersion()) {
			t.Errorf("%s: %s, want its version in\n%s", e[1], res.Status, status)
		}
	}
}

func TestDevHintsFitHowItWasStarted(t *testing.T) {
	dir := t.TempDir() + string(filepath.Separator)
	if err := os.WriteFile(dir+"cutoverctl", nil, 0o755); err != nil {
		t.Fatal(err)
	}
	t.Setenv("PATH", dir)
	for _, c := range []struct{ executable, typed, sipedge, cutoverctl string }{
		{"/tmp/go-build123/b001/exe/sipedge", "/tmp/go-build123/b001/exe/sipedge", "go run ./cmd/sipedge", "go run ./cmd/cutoverctl"},
		{"/cache/ab/" + strings.Repeat("ab", 32) + "-d/sipedge", "sipedge", "go run ./cmd/sipedge", "go run ./cmd/cutoverctl"},
		{"/usr/local/bin/sipedge", "sipedge", "sipedge", "cutoverctl"},
		{dir + "sipedge", dir + "sipedge", dir + "sipedge", dir + "cutoverctl"},
		{"/my tools/sipedge", "/my tools/sipedge", "'/my tools/sipedge'", "cutoverctl"},
	} {
		if got := commandsLike(c.executable, c.typed); got.Sipedge != c.sipedge || got.Cutoverctl != c.cutoverctl {
			t.Errorf("%s as %s: %+v", c.executable, c.typed, got)
		}
	}
}

func TestDevPlacesACall(t *testing.T) {
	noLeaks(t)
	for _, c := range []struct {
		args []string
		code int
		out  string
		err  string
	}{
		{[]string{"--call", "+12025550100", "--talk", "200ms"}, exitOK,
			`(?s)caller -> edge     INVITE \+12025550100\n.*legacy via legacy-a, then legacy-b\n +port_pending: .*180 Ringing\n.*200 OK\n.*ACK\n.*BYE\n.*200 OK \(BYE\)\n.*answered by legacy-a; \d+ audio packets`, ""},
		{[]string{"--call", "+12025550100", "--talk", "0s", "--override", "speakops"}, exitOK, `(?s)speakops via speakops-a\n +test_override: .*answered by speakops-a; (no audio|\d\d? audio packets) received`, ""},
		{[]string{"--call", "+12025550140"}, exitFailed, `486 Busy Here`, "sipedge: +12025550140 was not answered: 486 Busy Here\n"},
		{[]string{"--call", "+12025559999", "--from", "+442079460100"}, exitFailed, `(?s)\+442079460100 calls .*this number has no record.*404 Not Found   Q\.850;cause=1;text="number_unknown"`,
			`404 Not Found; Reason: Q.850;cause=1;text="number_unknown"`},
	} {
		code, out, err := call(t, append([]string{"dev", "--listen", "127.0.0.1:0", "--admin", "127.0.0.1:0"}, c.args...)...)
		err = slowJoin.ReplaceAllString(err, "")
		if code != c.code || !regexp.MustCompile(c.out).MatchString(out) || !strings.Contains(err, c.err) || (c.err == "") != (err == "") || strings.Contains(out, "\x1b") {
			t.Errorf("%v: code %d\n%s%s", c.args, code, out, err)
		}
	}
}

func TestDevCallsThroughAnother(t *testing.T) {
	noLeaks(t)
	_, edge, _ := dev(t)
	code, out, err := call(t, "dev", "--via", edge.String(), "--call", "+12025550120", "--talk", "0s")
	if code != exitOK || err != "" || !strings.Contains(out, "answered by speakops-a") {
		t.Errorf("code %d\n%s%s", code, out, err)
	}
}

func TestDevKeepsRecords(t *testing.T) {
	noLeaks(t)
	dir := filepath.Join(t.TempDir(), "it's here")
	code, out, errs := call(t, "dev", "--listen", "127.0.0.1:0", "--admin", "127.0.0.1:0", "--data", dir, "--call", "+12025550150")
	if code != exitFailed {
		t.Fatalf("code %d\n%s%s", code, out, errs)
	}
	text, err := os.ReadFile(filepath.Join(dir, "records", "decisions.jsonl"))
	if err != nil || !bytes.Contains(text, []byte(`"override_block"`)) {
		t.Errorf("%s %v", text, err)
	}
}

func TestDevSaysWhatIsWrong(t *testing.T) {
	noLeaks(t)
	taken, err := net.ListenPacket("udp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer taken.Close()
	busy := taken.LocalAddr().String()
	web, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer web.Close()
	for _, c := range []struct {
		args []string
		code int
		err  string
	}{
		{[]string{"--listen", busy, "--admin", "127.0.0.1:0"}, exitFailed, busy + " (udp) is in use by another program; stop that program or use --listen 127.0.0.1:"},
		{[]string{"--listen", busy, "--admin", "127.0.0.1:0", "--call", "+12025550100"}, exitFailed, busy + " (udp) is in use; if another sipedge dev is running there, call through it with --via " + busy},
		{[]string{"--listen", "127.0.0.1:0", "--admin", web.Addr().String()}, exitFailed, "cannot listen on --admin " + web.Addr().String()},
		{[]string{"--listen", "0.0.0.0:5060"}, exitUsage, "--listen: 0.0.0.0 is a wildcard address; use a specific one, such as 127.0.0.1:5060"},
		{[]string{"--listen", "5060"}, exitUsage, "--listen"},
		{[]string{"--call", "0123"}, exitUsage, `--call: "0123" is not an E.164 number; start with + and the country code`},
		{[]string{"--call", "+12025550100", "--from", "me"}, exitUsage, `--from: "me" is not an E.164 number`},
		{[]string{"--call", "+12025550100", "--override", "none"}, exitUsage, "--override"},
		{[]string{"--call", "+12025550100", "--talk=-1s"}, exitUsage, "--talk: -1s is out of range"},
		{[]string{"--more", "--call", "+12025550100"}, exitUsage, "--more cannot be used with --call"},
		{[]string{"--override", "legacy"}, exitUsage, "--override requires --call NUMBER"},
		{[]string{"--edges", "9"}, exitUsage, "--edges: 9 is not between 1 and 5"},
		{[]string{"--cutover", "1s"}, exitUsage, "--cutover: 1s is out of range; use 5s to 1h, or 0 for no cutover"},
		{[]string{"--via", "127.0.0.1:5060"}, exitUsage, "--via requires --call NUMBER"},
	} {
		code, out, errs := call(t, append([]string{"dev"}, c.args...)...)
		if code != c.code || out != "" || !strings.Contains(errs, c.err) || strings.Count(errs, "\n") != 1 {
			t.Errorf("%v: code %d\n%s%s", c.args, code, out, errs)
		}
	}
}
