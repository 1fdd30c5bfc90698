package console

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/cookiejar"
	"net/url"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/performance"
	"github.com/chromedp/chromedp"

	"github.com/speakops/sipedge/integration/internal/lab"
	"github.com/speakops/sipedge/integration/testenv"
	"github.com/speakops/sipedge/sipedge/admin"
)

// perSecond is how many calls SIPp places: ten thousand a minute.
const perSecond = 167

// portingLab has Anna, Bo, ten numbers and the file of a plan that ports them. No edge runs yet.
func portingLab(t *testing.T) (l *lab.Lab, d *demo, plan string) {
	t.Helper()
	d = &demo{tokens: map[string]string{"ops-anna": admin.NewToken(), "ops-bo": admin.NewToken()}, out: &output{}}
	l = lab.New(t,
		lab.Edit{Old: "  listen: \"127.0.0.1:8080\"\n", New: fmt.Sprintf("  listen: \"127.0.0.1:8080\"\n  tokens:\n    - { name: ops-anna, role: operator, hash: \"%s\" }\n    - { name: ops-bo, role: approver, hash: \"%s\" }\n",
			admin.Hash(d.tokens["ops-anna"]), admin.Hash(d.tokens["ops-bo"]))},
		lab.Edit{Old: "  prefix: lab\n", New: "  prefix: lab\n  writer: { username: default }\n"})
	numbers := filepath.Join(l.Dir, "port.csv")
	text := "public_number,number_type,porting_state,routing_authority,current_serving_provider,customer_assignment\n"
	for i := range 10 {
		text += fmt.Sprintf("+1202555016%d,local,foc_confirmed,legacy,northern,globex\n", i)
	}
	at := time.Now().Add(40 * time.Minute).UTC()
	wall := func(after time.Duration) string { return at.Add(after).Format("2006-01-02T15:04:05") }
	plan = filepath.Join(l.Dir, "order.yaml")
	for file, text := range map[string]string{numbers: text, plan: fmt.Sprintf(`zone: UTC
order:
  { id: o-1007, kind: port_in, number_type: local, numbers: [ "+12025550160 - +12025550169" ], scope: full,
    losing_provider: northern, gaining_provider: speakops, customer_assignment: globex,
    checklist: { e911: done, cnam: done, messaging: not_needed, directory: done, forwarding: done },
    account_validation: { state: validated }, loa: { version: "1", signed: "%sZ" }, foc: { version: "2", due: "%s" } }
cutover:
  { id: c-demo, purpose: port_in, mode: scheduled, window_open: "%s", window_close: "%s", at: "%s",
    rollback: { when: "calls fail on the new side", by: ops-bo, within: 4h } }
`, wall(-48*time.Hour), wall(0), wall(-time.Hour), wall(time.Hour), wall(0))} {
		if err := os.WriteFile(file, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	l.ImportFile(numbers)
	d.at = fmt.Sprintf("127.0.0.1:%d", l.Port("8080"))
	return l, d, plan
}

// busyEdge is one edge between SIPp callers and gateways, with a cutover of ten numbers that
// is armed. Anna may flip it at once.
func busyEdge(t *testing.T) (*lab.Lab, *demo) {
	t.Helper()
	l, d, plan := portingLab(t)
	d.pid = l.Serve("edge").PID()
	as := func(who string, args ...string) string {
		t.Helper()
		out, code := l.CutoverctlAs(d.tokens[who], args...)
		if code > 1 {
			t.Fatalf("cutoverctl %s: exit code %d\n%s", strings.Join(args, " "), code, out)
		}
		return out
	}
	as("ops-anna", "plan", plan)
	var lint admin.Lint
	if err := json.Unmarshal([]byte(as("ops-anna", "lint", "c-demo", "--json")), &lint); err != nil {
		t.Fatal(err)
	}
	var names []string
	for _, f := range lint.Findings {
		names = append(names, f.Name)
	}
	as("ops-anna", "lint", "c-demo", "--acknowledge", strings.Join(names, ","), "--because", "a bench")
	as("ops-anna", "rehearse", "c-demo")
	as("ops-bo", "approve", "c-demo", "--yes")
	as("ops-anna", "arm", "c-demo", "--yes")
	return l, d
}

// called lets SIPp call the numbers that change hands until the test ends.
func called(t *testing.T, l *lab.Lab) {
	t.Helper()
	var numbers []string
	for i := range 10 {
		numbers = append(numbers, fmt.Sprint("+1202555016", i))
	}
	call(t, l, perSecond, numbers...)
}

// call has SIPp call numbers at a rate per second until the test ends.
func call(t *testing.T, l *lab.Lab, rate int, numbers ...string) {
	t.Helper()
	calls := "SEQUENTIAL\n" // number; how long it is up in ms; who hangs up
	for _, n := range numbers {
		calls += n + ";200;caller\n"
	}
	file := filepath.Join(l.Dir, "calls.csv")
	if err := os.WriteFile(file, []byte(calls), 0o600); err != nil {
		t.Fatal(err)
	}
	for _, gateway := range []string{"legacy-a", "speakops-a"} {
		l.Gateway(gateway, "uas_fleet", 0, "-r", "1000", "-timeout", "10m")
	}
	l.CallAt("127.0.0.1", "uac_fleet", "-inf", file, "-key", "edge", "edge", "-r", strconv.Itoa(rate), "-timeout", "10m")
}

// since is how many calls the page counts since the flip.
const since = `Number((document.querySelector(".sentence").innerText.match(/^([\d,]+) calls? since the flip/) || ["", "0"])[1].replace(/,/g, ""))`

// watching counts frames and long tasks in the page until it is asked for them.
const watching = `(() => {
	const seen = window.seen = {frames: 0, late: 0, long: 0, drawn: 0};
	new PerformanceObserver((list) => { seen.long += list.getEntries().length }).observe({type: "longtask"});
	new MutationObserver(() => seen.drawn++).observe(document.querySelector("#top"), {subtree: true, childList: true, attributes: true});
	let was = performance.now();
	requestAnimationFrame(function frame(now) {
		seen.frames++;
		if (now - was > 100) seen.late++;
		was = now;
		requestAnimationFrame(frame);
	});
	return true;
})()`

// seen is what the page has counted.
type seen struct{ Frames, Late, Long, Drawn int }

// Ten thousand calls a minute go by, before the flip, at it and after it, and the page moves
// as it does without them.
func TestTenThousandCallsAMinute(t *testing.T) {
	calls := testenv.Count(t, "CONSOLE_CALLS", 500, 10_000)
	l, d := busyEdge(t)
	b := d.open(t, 1400)
	b.login(d.tokens["ops-anna"])
	b.shows("Armed on every edge")
	b.goTo("/console/cutovers/c-demo")
	called(t, l)
	b.until("calls are counted", `Number(document.querySelector("#sides td:last-child").innerText.replace(/,/g, "")) > 500`)
	if _, err := chromedp.Call(b.ctx, performance.Enable, performance.EnableParams{TimeDomain: performance.EnableTimeDomainThreadTicks}); err != nil {
		t.Fatal(err)
	}
	before := b.worked()
	evaluate[bool](b, watching)
	if out, code := l.CutoverctlAs(d.tokens["ops-anna"], "flip", "c-demo", "--yes"); code != 0 {
		t.Fatalf("it does not flip: exit code %d\n%s", code, out)
	}
	b.until("many calls have come since the flip", fmt.Sprintf("%s > %d", since, calls))
	s := evaluate[seen](b, "window.seen")
	after := b.worked()
	for name, is := range after {
		after[name] = (is - before[name]) / time.Duration(max(s.Drawn, 1))
	}
	t.Logf("%d frames, %d of them late; %d changes drawn, %d long tasks; CPU of the page for a change: %v", s.Frames, s.Late, s.Drawn, s.Long, after)
	if s.Drawn < 2 {
		t.Errorf("the picture was drawn %d times only", s.Drawn)
	}
	// A task is long from 50 ms on. Where other programs have the machine all are, so what counts is
	// the time that the page itself had.
	if after["TaskDuration"] > 50*time.Millisecond || 10*s.Late > s.Frames {
		t.Errorf("it stutters: a change takes %s, and %d of %d frames came late", after["TaskDuration"], s.Late, s.Frames)
	}
	if calls >= 5000 { // a few calls take too little to be measured
		d.costs(t, b)
	}
}

// worked is the time that the page's own thread has had for its tasks so far.
func (b *browser) worked() map[string]time.Duration {
	b.t.Helper()
	got, err := chromedp.Call(b.ctx, performance.GetMetrics, cdp.Empty{})
	if err != nil {
		b.t.Fatal(err)
	}
	all := map[string]time.Duration{}
	for _, m := range got.Metrics {
		switch m.Name {
		case "TaskDuration", "ScriptDuration", "LayoutDuration", "RecalcStyleDuration":
			all[m.Name] = time.Duration(m.Value * float64(time.Second))
		}
	}
	return all
}

// costs compares what a call costs without more screens and with ten of them, in turns.
func (d *demo) costs(t *testing.T, b *browser) {
	t.Helper()
	const rounds, each = 2, 400
	// more waits for so many calls; the page counts them twice a second, so it is asked right
	// after it has.
	more := func(calls int) int {
		t.Helper()
		b.until("more calls come", fmt.Sprintf("%s > %d", since, evaluate[int](b, since)+calls))
		return evaluate[int](b, since)
	}
	var cpu [2]time.Duration
	var placed [2]int
	for range rounds {
		for i, screens := range []int{0, 10} {
			leave := d.look(t, screens)
			had, was := more(0), d.cpu(t)
			placed[i] += more(each) - had
			cpu[i] += d.cpu(t) - was
			leave()
		}
	}
	none, ten := cpu[0]/time.Duration(placed[0]), cpu[1]/time.Duration(placed[1])
	t.Logf("a call costs %s of CPU, and with ten more screens %s: the edge alone", none, ten)
	if ten > none*5/4 {
		t.Errorf("with ten more screens a call costs %s, without them %s", ten, none)
	}
}

// look opens so many more screens on the cutover. Their news are read and thrown away.
func (d *demo) look(t *testing.T, screens int) (leave func()) {
	t.Helper()
	ctx, stop := context.WithCancel(t.Context())
	jar, err := cookiejar.New(nil)
	if err != nil {
		t.Fatal(err)
	}
	person := &http.Client{Jar: jar, Transport: &http.Transport{}}
	ask := func(method, path string, form url.Values) *http.Response {
		t.Helper()
		r, err := http.NewRequestWithContext(ctx, method, "http://"+d.at+path, strings.NewReader(form.Encode()))
		if err != nil {
			t.Fatal(err)
		}
		r.Header.Set("Content-Type", "application/x-www-form-urlencoded")
		w, err := person.Do(r)
		if err != nil {
			t.Fatal(err)
		}
		return w
	}
	var open sync.WaitGroup
	if screens > 0 {
		ask(http.MethodPost, "/console/login", url.Values{"token": {d.tokens["ops-anna"]}}).Body.Close()
	}
	for range screens {
		w := ask(http.MethodGet, "/console/cutovers/c-demo/live", nil)
		if kind := w.Header.Get("Content-Type"); kind != "text/event-stream" {
			t.Fatalf("a screen gets %s", kind)
		}
		open.Go(func() {
			defer w.Body.Close()
			_, _ = io.Copy(io.Discard, w.Body) // until it is closed
		})
	}
	return func() {
		stop()
		open.Wait()
		person.CloseIdleConnections()
	}
}

// cpu is what the program has used so far.
func (d *demo) cpu(t *testing.T) time.Duration {
	t.Helper()
	text, err := os.ReadFile(fmt.Sprintf("/proc/%d/stat", d.pid))
	if err != nil {
		t.Fatal(err)
	}
	_, after, _ := strings.Cut(string(text), ") ") // its name may have blanks
	fields := strings.Fields(after)
	ticks := 0
	for _, field := range fields[11:13] { // in user mode and in the kernel
		n, err := strconv.Atoi(field)
		if err != nil {
			t.Fatal(err)
		}
		ticks += n
	}
	return time.Duration(ticks) * 10 * time.Millisecond
}
