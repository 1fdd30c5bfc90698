package console

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/heapprofiler"
	"github.com/chromedp/cdproto/memory"
	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/cdproto/runtime"
	"github.com/chromedp/chromedp"
)

// What can be seen of a cutover that is armed, until somebody flips it.
func TestAnArmedCutover(t *testing.T) {
	t.Parallel()
	d := startDemo(t, 2, time.Hour)
	t.Run("a page that stays open does not grow", func(t *testing.T) { staysOpen(t, d) })
	t.Run("every page", func(t *testing.T) { everyPage(t, d) })
	t.Run("a page without news says so", func(t *testing.T) { withoutNews(t, d) })
}

// When the new side dies, the page says so above all else, while the cutover itself is
// as it should be. How long that took is in the output of -v.
func TestADeadSideTurnsThePageRed(t *testing.T) {
	t.Parallel()
	d := startDemo(t, 1, 20*time.Second, "--dark", "10s")
	b := d.open(t, 1400)
	b.login(d.tokens["ops-anna"])
	b.click(".c-status a")
	b.shows("since the flip: ")
	evaluate[bool](b, `new MutationObserver(() => { if (!window.red && document.querySelector(".card.alarm")) window.red = Date.now() }).observe(document.querySelector("#top"), {subtree: true, childList: true, attributes: true})
		|| !document.querySelector(".card.alarm")`)
	d.prints(t, `SpeakOps is down`)
	dead := time.Now()
	b.shows("SpeakOps is down:")
	b.shows("Flipped")
	b.until("it was red", "!!window.red")
	t.Logf("red %d ms after the gateway died", evaluate[int64](b, "window.red")-dead.UnixMilli())
}

// hour plays an hour of news to an open page, each with a text that it has not had.
const hour = `(async () => {
	const parts = Object.values(window.last);
	for (let second = 0; second < 3600; second++) {
		for (const part of parts) {
			const data = JSON.stringify({id: part.id, html: part.html + "<p>" + second + "</p>"});
			window.stream.dispatchEvent(new MessageEvent("part", {data}));
		}
		window.stream.dispatchEvent(new MessageEvent("beat", {data: JSON.stringify({now: Date.now()})}));
		if (second % 100 === 0) await new Promise((done) => setTimeout(done));
	}
	for (const part of parts) window.stream.dispatchEvent(new MessageEvent("part", {data: JSON.stringify(part)}));
	return parts.length;
})()`

// A page that is open for a night needs no more memory in the end than at first.
func staysOpen(t *testing.T, d *demo) {
	b := d.open(t, 1400)
	b.login(d.tokens["ops-anna"])
	b.shows("Armed on every edge")
	remember := `const Source = EventSource; window.last = {}; window.EventSource = class extends Source { constructor(at) { super(at); window.stream = this;
		this.addEventListener("part", (e) => { const part = JSON.parse(e.data); if (e.isTrusted) window.last[part.id] = part }) } }; window.EventSource.CLOSED = Source.CLOSED;`
	if _, err := chromedp.Call(b.ctx, page.AddScriptToEvaluateOnNewDocument, page.AddScriptToEvaluateOnNewDocumentParams{Source: remember}); err != nil {
		t.Fatal(err)
	}
	b.goTo("/console/cutovers/c-demo")
	b.until("the page has its parts", `Object.keys(window.last).length >= 5`)
	size := func() (nodes int64, heap float64) {
		t.Helper()
		if _, err := chromedp.Call(b.ctx, heapprofiler.CollectGarbage, cdp.Empty{}); err != nil {
			t.Fatal(err)
		}
		n, err := chromedp.Call(b.ctx, memory.GetDOMCounters, cdp.Empty{})
		if err != nil {
			t.Fatal(err)
		}
		h, err := chromedp.Call(b.ctx, runtime.GetHeapUsage, cdp.Empty{})
		if err != nil {
			t.Fatal(err)
		}
		return n.Nodes, h.UsedSize
	}
	if n := evaluate[int](b, hour); n < 5 { // the first, in which a browser compiles and keeps what it needs
		t.Fatalf("only %d parts were played", n)
	}
	// A browser may collect some nodes later than it is asked to, so one larger page means nothing.
	// A leak makes it larger in every hour, by a node a second at least.
	nodes, heap := size()
	grown := []string{fmt.Sprintf("%d nodes and %.1f MB", nodes, heap/1e6)}
	for len(grown) < 6 {
		evaluate[int](b, hour)
		more, used := size()
		grown = append(grown, fmt.Sprintf("%d nodes and %.1f MB", more, used/1e6))
		if more <= nodes+1000 && used <= heap+250e3 {
			t.Logf("after each hour: %s", strings.Join(grown, ", "))
			return
		}
		nodes, heap = more, used
	}
	t.Errorf("it grows in every hour: %s", strings.Join(grown, ", "))
}
