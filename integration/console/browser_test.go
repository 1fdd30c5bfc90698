package console

import (
	"context"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/chromedp"

	"github.com/speakops/sipedge/integration/internal/lab"
)

func TestMain(m *testing.M) { lab.Main(m, chromium.close) }

// demo is a `sipedge dev` that runs.
type demo struct {
	at     string            // its console's host and port
	tokens map[string]string // by person
	out    *output
	run    *os.Process
	pid    int // of an edge that is no demo
}

// output is what a program prints.
type output struct {
	mu   sync.Mutex
	text strings.Builder
}

// Write implements io.Writer.
func (o *output) Write(p []byte) (int, error) {
	o.mu.Lock()
	defer o.mu.Unlock()
	return o.text.Write(p)
}

func (o *output) String() string {
	o.mu.Lock()
	defer o.mu.Unlock()
	return o.text.String()
}

// patience is how long a busy machine may take for a step.
const patience = 2 * time.Minute

// demos counts those that were started: each has an address of its own, so that none takes a
// port that another one has chosen and not opened yet.
var demos atomic.Int32

// startDemo starts a fleet whose cutover is armed, with calls to its numbers every few
// seconds. Its window opens an hour before the flip.
func startDemo(t *testing.T, edges int, ahead time.Duration, more ...string) *demo {
	t.Helper()
	lab.Need(t, "chromium")
	env, _, err := lab.Build() // lab.Main removes what it builds
	if err != nil {
		t.Fatal(err)
	}
	d := &demo{tokens: map[string]string{}, out: &output{}}
	_, program, _ := strings.Cut(env[0], "=")
	at := fmt.Sprintf("127.0.8.%d:0", demos.Add(1))
	cmd := exec.Command(program, append([]string{"dev", "--no-desk", "--listen", at, "--admin", at, "--edges", fmt.Sprint(edges), "--cutover", ahead.String()}, more...)...)
	cmd.Stdout, cmd.Stderr = d.out, d.out
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	d.run = cmd.Process
	t.Cleanup(func() {
		_ = cmd.Process.Signal(os.Interrupt)
		_ = cmd.Process.Signal(syscall.SIGCONT) // a test may have failed while it was stopped
		_ = cmd.Wait()
		if t.Failed() {
			t.Logf("sipedge dev:\n%s", d.out)
		}
	})
	link := d.prints(t, `http://(\S+)/console/login\?code=\S+`)
	d.at = link[1]
	settings, err := os.ReadFile(d.prints(t, `export CUTOVERCTL_CONFIG=(\S+)`)[1])
	if err != nil {
		t.Fatal(err)
	}
	for _, one := range regexp.MustCompile(`token: (\S+) } # (\S+)`).FindAllStringSubmatch(string(settings), -1) {
		d.tokens[one[2]] = one[1]
	}
	d.prints(t, `armed +(all \d+ edges|the edge) will flip`)
	return d
}

func (d *demo) prints(t *testing.T, pattern string) []string {
	t.Helper()
	re := regexp.MustCompile(pattern)
	for end := time.Now().Add(patience); time.Now().Before(end); time.Sleep(50 * time.Millisecond) {
		if found := re.FindStringSubmatch(d.out.String()); found != nil {
			return found
		}
	}
	t.Fatalf("sipedge dev does not print %s:\n%s", pattern, d.out)
	return nil
}

// chromium is the one process in which all people of this package have their windows.
var chromium process

type process struct {
	sync.Mutex
	ctx context.Context // nil before the first window
	end []func()
}

func (p *process) start(t *testing.T) context.Context {
	t.Helper()
	p.Lock()
	defer p.Unlock()
	if p.ctx != nil {
		return p.ctx
	}
	lab.Need(t, "chromium")
	options := []chromedp.ExecAllocatorOption{
		chromedp.ExecPath("chromium"), chromedp.Headless, chromedp.DisableGPU, chromedp.NoFirstRun, chromedp.NoDefaultBrowserCheck,
		chromedp.StartTimeout(patience),
		chromedp.Env("TZ=UTC"), // the console reads a form's times in the browser's zone
		chromedp.Flag("disable-quic", true), chromedp.Flag("disable-background-networking", true), chromedp.Flag("disable-component-update", true), chromedp.Flag("disable-sync", true),
	}
	if os.Getuid() == 0 {
		options = append(options, chromedp.NoSandbox)
	}
	ctx, stop := chromedp.NewExecAllocator(context.Background(), options...)
	ctx, leave := chromedp.NewContext(ctx)
	p.end = []func(){leave, stop}
	if err := chromedp.Do(ctx); err != nil { // the browser lives as long as the first context it is used with
		t.Fatal(err)
	}
	p.ctx = ctx
	return ctx
}

func (p *process) close() {
	p.Lock()
	defer p.Unlock()
	for _, end := range p.end {
		end()
	}
}

// browser is one person's, with cookies of its own.
type browser struct {
	t   *testing.T
	ctx context.Context
	at  string

	clicks int // by press, click, tick and fill

	mu   sync.Mutex
	said []string // by its console: errors, and what the policy of a page has stopped
}

// open opens a window as wide as a person's screen.
func (d *demo) open(t *testing.T, wide int64) *browser {
	t.Helper()
	ctx, leave := chromedp.NewContext(chromium.start(t), chromedp.WithNewBrowserContext())
	t.Cleanup(leave)
	if err := chromedp.Do(ctx); err != nil { // the window lives as long as the first context it is used with
		t.Fatal(err)
	}
	// Every person types at once, and a page hears of keys only while it has the focus.
	if _, err := chromedp.Call(ctx, emulation.SetFocusEmulationEnabled, emulation.SetFocusEmulationEnabledParams{Enabled: true}); err != nil {
		t.Fatal(err)
	}
	b := &browser{t: t, ctx: ctx, at: "http://" + d.at}
	b.do(chromedp.EmulateViewport(wide, 900))
	messages := chromedp.Console(ctx)
	go func() {
		for m, err := range messages {
			if err != nil {
				return
			}
			if strings.Contains(m.Text, "503 (Service Unavailable)") {
				continue // the store of a busy machine was slow: the page asks again
			}
			b.mu.Lock()
			b.said = append(b.said, string(m.Type)+": "+m.Text)
			b.mu.Unlock()
		}
	}()
	t.Cleanup(func() {
		b.mu.Lock()
		defer b.mu.Unlock()
		if len(b.said) > 0 {
			t.Errorf("the browser's console says:\n%s", strings.Join(b.said, "\n"))
		}
		if t.Failed() {
			t.Logf("the browser shows:\n%s", b.text())
		}
	})
	return b
}

// expected forgets what the browser's console says of a request that had to be refused.
func (b *browser) expected(text string) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.said = slices.DeleteFunc(b.said, func(line string) bool { return strings.Contains(line, text) })
}

func (b *browser) do(steps ...chromedp.Action[chromedp.Void]) {
	b.t.Helper()
	ctx, done := context.WithTimeout(b.ctx, patience)
	defer done()
	if err := chromedp.Do(ctx, steps...); err != nil {
		b.t.Fatalf("%v\n%s", err, b.text())
	}
}

func (b *browser) text() string {
	ctx, done := context.WithTimeout(b.ctx, 5*time.Second)
	defer done()
	text, err := chromedp.Run(ctx, chromedp.Evaluate[string]("document.body.innerText"))
	if err != nil {
		return err.Error()
	}
	return text
}

// goTo opens a page of the console.
func (b *browser) goTo(path string) { b.t.Helper(); b.do(chromedp.Navigate(b.at + path)) }

// login types a token.
func (b *browser) login(token string) {
	b.t.Helper()
	b.goTo("/console/login")
	b.do(chromedp.SendKeys(chromedp.CSS("input[name=token]"), token))
	b.press("Log in")
}

// press clicks what has this text, a button or a link that looks like one, and waits for the next
// page. Otherwise the next step could find its words on the page that is being left.
func (b *browser) press(text string) {
	b.t.Helper()
	b.follow(text, fmt.Sprintf(`[...document.querySelectorAll("main button, main a")].find(e => e.textContent.trim().startsWith(%q))`, text))
}

// click is like press for the first element that matches a selector.
func (b *browser) click(selector string) {
	b.t.Helper()
	b.follow(selector, fmt.Sprintf(`document.querySelector(%q)`, selector))
}

func (b *browser) follow(what, element string) {
	b.t.Helper()
	b.clicks++
	b.until("there is "+what, `(() => { const e = `+element+`; if (e) { window.pressed = true; e.click() } return !!e })()`)
	b.until(what+" leads to a page", `!window.pressed && document.readyState === "complete"`)
}

// tick clicks a checkbox.
func (b *browser) tick(selector string) {
	b.t.Helper()
	b.clicks++
	b.until("there is "+selector, fmt.Sprintf(`!document.querySelector(%q).click()`, selector))
}

// shows waits until the page has a text.
func (b *browser) shows(text string) {
	b.t.Helper()
	b.until("the page shows "+text, fmt.Sprintf(`document.querySelector("main").innerText.includes(%q)`, text))
}

// until waits for a condition in the page, which may be another one by then.
func (b *browser) until(what, script string) {
	b.t.Helper()
	for end := time.Now().Add(patience); time.Now().Before(end); time.Sleep(100 * time.Millisecond) {
		ctx, done := context.WithTimeout(b.ctx, 5*time.Second)
		ok, err := chromedp.Run(ctx, chromedp.Evaluate[bool](script))
		done()
		if err == nil && ok {
			return
		}
	}
	b.t.Fatalf("not within %s: %s\n%s", patience, what, b.text())
}

var shotsIn = flag.String("shots", "", "a folder for pictures of every page")

// shots writes how the page looks in light and dark at several widths, where -shots says so.
func (b *browser) shots(name string) {
	b.t.Helper()
	if *shotsIn == "" {
		return
	}
	evaluate[bool](b, neverGrey)
	defer b.do(chromedp.EmulateViewport(evaluate[int64](b, "innerWidth"), 900))
	for _, shot := range []struct {
		scheme string
		wide   int64
	}{{"dark", 1400}, {"dark", 380}, {"light", 380}, {"light", 800}, {"light", 1400}} {
		wide := shot.wide
		b.scheme(shot.scheme)
		b.do(chromedp.EmulateViewport(wide, 900))
		png, err := chromedp.Run(b.ctx, chromedp.FullScreenshot(100))
		if err != nil {
			b.t.Fatal(err)
		}
		if err := os.WriteFile(filepath.Join(*shotsIn, fmt.Sprintf("%s-%s-%d.png", name, shot.scheme, wide)), png, 0o600); err != nil {
			b.t.Fatal(err)
		}
	}
}

// scheme makes the browser one of a person who likes light or dark pages.
func (b *browser) scheme(name string) {
	b.t.Helper()
	if _, err := chromedp.Call(b.ctx, emulation.SetEmulatedMedia, emulation.SetEmulatedMediaParams{Features: []*emulation.MediaFeature{{Name: "prefers-color-scheme", Value: name}}}); err != nil {
		b.t.Fatal(err)
	}
}

// evaluate returns what a script in the page comes to.
func evaluate[T any](b *browser, script string) T {
	b.t.Helper()
	ctx, done := context.WithTimeout(b.ctx, patience)
	defer done()
	value, err := chromedp.Run(ctx, chromedp.Evaluate[T](script, chromedp.EvalAwaitPromise))
	if err != nil {
		b.t.Fatalf("%v\n%.300s", err, script)
	}
	return value
}
