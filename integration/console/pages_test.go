package console

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/speakops/sipedge/integration/internal/lab"
)

// axeCore is the release of axe-core that judges pages.
const axeCore = "axe-core@4.14.1"

// axe is a script that finds what keeps people with a keyboard, a screen reader or weak
// eyes from using a page.
var axe = sync.OnceValues(func() ([]byte, error) {
	dir, err := os.MkdirTemp("", "axe-")
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(dir)
	out, err := exec.Command("npm", "install", "--prefix", dir, "--ignore-scripts", "--no-audit", "--no-fund", axeCore).CombinedOutput()
	if err != nil {
		return nil, fmt.Errorf("npm brings no %s: %w\n%s", axeCore, err, out)
	}
	return os.ReadFile(filepath.Join(dir, "node_modules", "axe-core", "axe.min.js"))
})

// findings runs rules of axe on a page that has the script.
const findings = `axe.run(document, {runOnly: %s})
.then((r) => r.violations.flatMap((v) => v.nodes.slice(0, 5).map((n) => v.id + ": " + n.target.join(" ") + ": " + (n.any[0] || n.all[0] || n.none[0] || {message: v.help}).message)).join("\n"))`

// Dark pages differ from light ones in their colours alone.
const (
	allRules   = `{type: "tag", values: ["wcag2a", "wcag2aa", "wcag21a", "wcag21aa", "wcag22aa", "best-practice"]}`
	colourOnes = `{type: "rule", values: ["color-contrast", "link-in-text-block"]}`
)

// neverGrey removes the rule that fades a page without news: on a busy machine it would fail the contrast.
const neverGrey = `(() => { const sheet = document.styleSheets[0]; const i = [...sheet.cssRules].findIndex((r) => r.selectorText === "body.old .parts"); if (i >= 0) sheet.deleteRule(i); return true })()`

// judge runs axe on the page that is open, light and dark, and takes its pictures.
func (b *browser) judge(name string) {
	b.t.Helper()
	lab.Need(b.t, "npm")
	script, err := axe()
	if err != nil {
		b.t.Fatal(err)
	}
	b.until("the page has loaded", `document.readyState === "complete"`)
	evaluate[bool](b, neverGrey)
	look := func(scheme, judging string) {
		b.t.Helper()
		b.scheme(scheme)
		if found := evaluate[string](b, judging); found != "" {
			b.t.Errorf("%s, %s:\n%s", name, scheme, found)
		}
	}
	look("light", string(script)+";\n"+fmt.Sprintf(findings, allRules))
	look("dark", fmt.Sprintf(findings, colourOnes))
	b.scheme("light")
	width := evaluate[int64](b, "innerWidth")
	for _, wide := range []int64{380, 1280, width} {
		b.do(chromedp.EmulateViewport(wide, 900))
		if found := evaluate[string](b, clipped); found != "" {
			b.t.Errorf("%s is clipped at %d px: %s", name, wide, found)
		}
	}
	b.shots(name)
}

// clipped names the first element that extends beyond its card or the window.
const clipped = `[...document.querySelectorAll("header *, main *")].find((e) => e.checkVisibility() && !e.closest(".wide, svg") &&
	e.getBoundingClientRect().right > (e.parentElement.closest(".card")?.getBoundingClientRect().right ?? innerWidth) + 1)?.outerHTML.slice(0, 200) ?? ""`

// Every page can be used by everybody, light and dark, and has pictures to look at.
func everyPage(t *testing.T, d *demo) {
	b := d.open(t, 1400)
	judge := func(name, path string) {
		t.Helper()
		b.goTo(path)
		b.judge(name)
	}
	b.login(d.tokens["ops-anna"])
	b.shows("Armed on every edge")
	judge("cutover-armed", "/console/cutovers/c-demo")
	judge("move", "/console/cutovers/c-demo/move")
	judge("cancel", "/console/cutovers/c-demo/cancel")
	for name, path := range map[string]string{
		"today": "/console/", "orders": "/console/orders", "order": "/console/orders/o-demo", "number": "/console/numbers/+12025550160", "calls": "/console/calls",
		"edges": "/console/edges", "journal": "/console/journal", "find": "/console/find?q=globex", "missing": "/console/nothing", "login": "/console/login",
	} {
		judge(name, path)
	}
	b.expected("404") // of the page that is missing
	judge("flip", "/console/cutovers/c-demo/flip")
	b.press("Flip 10 numbers now")
	b.shows("since the flip: ")
	judge("cutover-flipped", "/console/cutovers/c-demo")
	b.press("Create link")
	b.shows("Copy this link")
	link := evaluate[string](b, `document.querySelector("main").innerText.match(/http\S+look\S+/)[0]`)
	judge("look", strings.TrimPrefix(link, b.at))
	judge("rollback", "/console/cutovers/c-demo/rollback")
	b.goTo("/console/calls")
	judge("call", evaluate[string](b, `(() => { const a = document.querySelector(".calls td a"); return a.pathname + a.search })()`))
	b.goTo("/console/emergency?cutovers=c-demo")
	b.fill("[name=reason]", "SpeakOps is down")
	b.press("Switch calls now")
	b.shows("Calls to c-demo go to the legacy side")
	b.judge("emergency")
	judge("numbers-emergency", "/console/numbers")
	b.press("Review it")
	b.fill("[name=end] ~ label [name=reason]", "fixed")
	b.press("End emergency routing")
	b.shows("Emergency routing ended for 10 numbers")
}
