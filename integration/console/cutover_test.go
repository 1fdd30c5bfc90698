// Package console answers: can two people take numbers over and back with nothing but
// browsers, while calls run?
package console

import (
	"flag"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"github.com/speakops/sipedge/integration/internal/lab"
)

// Anna works at a desk, and Bo approves on a telephone. The fleet, its callers and its
// gateways are those of `sipedge dev`.
func TestTwoPeopleCutOverAndBack(t *testing.T) {
	t.Parallel()
	d := startDemo(t, 3, time.Hour)
	anna, bo := d.open(t, 1400), d.open(t, 380)
	anna.login(d.tokens["ops-anna"])
	anna.shows("Armed on every edge")
	anna.press("Watch")
	anna.shows("Ready to flip.")

	// What the demo has armed is taken back first, to do it all by hand.
	anna.press("Cancel")
	anna.press("Cancel the flip of 10 numbers")
	anna.shows("The cutover was canceled.")
	anna.goTo("/console/cutovers/c-demo/rehearse")
	anna.press("Rehearse")
	anna.shows("The rehearsal passed")

	bo.login(d.tokens["ops-bo"])
	bo.goTo(cutoverPage)
	bo.press("Review and approve")
	bo.shows("+1 202 555 0160")
	if text := bo.text(); !strings.Contains(text, "northern") || !strings.Contains(text, "SpeakOps") {
		t.Errorf("what is approved does not say from where to where:\n%s", text)
	}
	bo.press("Approve")
	bo.shows("Approved.")

	// Anna's page has it without being loaded again.
	anna.press("Arm…")
	anna.press("Arm 10 numbers")
	anna.shows("Ready to flip.")
	if *update { // let calls to the old side fill the picture
		anna.until("the old side has had calls", `Date.now() - performance.timeOrigin > 100e3`)
	}
	anna.press("Flip now…")
	anna.press("Flip 10 numbers now")
	anna.shows("Flipped")
	anna.shows("since the flip: ")
	anna.shows("No calls went to northern.")
	bo.shows("Flipped")
	updateFlipImage(t, d)

	bo.press("Approve rollback")
	bo.shows("Your approval applies to exactly this plan.") // the page before has a button that begins with the same word
	bo.press("Approve")
	bo.shows("Approved.")
	anna.goTo("/console/cutovers/c-demo")
	anna.press("Roll back…")
	anna.press("Roll back 10 numbers")
	anna.shows("are back on northern")
	bo.shows("Rolled back")
}

var update = flag.Bool("update", false, "regenerate .github/flip.png")

// updateFlipImage writes the README's image of the live flip, if -update is set.
func updateFlipImage(t *testing.T, d *demo) {
	if !*update {
		return
	}
	b := d.open(t, 1100)
	b.login(d.tokens["ops-anna"])
	b.goTo(cutoverPage)
	b.until("the picture has calls after the flip", `Date.now() - document.querySelector(".countdown").dataset.flip > 70e3`)
	b.do(chromedp.EmulateViewport(1100, evaluate[int64](b, `Math.ceil(document.querySelector("#top").getBoundingClientRect().bottom) + 14`)))
	evaluate[bool](b, `!(document.documentElement.style.overflow = "hidden")`)
	png, err := chromedp.Run(b.ctx, chromedp.CaptureScreenshot())
	if err == nil {
		err = os.WriteFile(filepath.Join(lab.Root(), ".github", "flip.png"), png, 0o644)
	}
	if err != nil {
		t.Fatal(err)
	}
}

// A page that gets no news must not look as if all were well.
func withoutNews(t *testing.T, d *demo) {
	b := d.open(t, 800)
	b.login(d.tokens["ops-anna"])
	b.click(".c-status a")
	b.shows("Flipped")
	if err := d.run.Signal(syscall.SIGSTOP); err != nil {
		t.Fatal(err)
	}
	b.shows("No updates from this edge for")
	b.until("the page is grey", `getComputedStyle(document.querySelector("#top")).filter.includes("grayscale")`)
	if err := d.run.Signal(syscall.SIGCONT); err != nil {
		t.Fatal(err)
	}
	b.until("the page is as before", `document.querySelector("#stale").hidden && !document.body.classList.contains("old")`)
}
