// Package manual answers: where is it written? It holds the pages of the manual, which both
// programs print.
package manual

import (
	"embed"
	"fmt"
	"io"
	"os"
	"strings"

	"golang.org/x/term"
)

//go:embed *.md
var files embed.FS

// Page is one page of the manual, in one part of it.
type Page struct{ Part, Name, About string }

// Pages lists the manual in the order in which a new user needs it.
func Pages() (all []Page) {
	for _, part := range []struct {
		name  string
		pages [][2]string
	}{
		{"Get started", [][2]string{
			{"first-call", "Run the demo and watch a cutover"},
			{"edge", "Install, configure and start an edge"},
			{"trunks", "Connect carriers and gateways"},
			{"numbers", "Import, export and compare number records in CSV, Excel or JSON"},
			{"first-port", "Port your first number"},
			{"cutoverctl", "Set up tokens and profiles for the command-line client"},
			{"console", "Manage ports, calls and numbers in a browser"},
		}},
		{"How-to guides: porting", [][2]string{
			{"orders", "Create port orders and track the LOA, CSR, LSR, FOC date and E911"},
			{"customers", "Email customers about their ports and give them a status page"},
			{"carriers", "Check portability and import orders from a carrier's API"},
			{"cutovers", "Plan, approve, arm, flip, roll back and settle a cutover"},
			{"daily", "Move numbers without a port order, run batches and postpone flips"},
			{"partial-ports", "Port part of an account and handle the BTN"},
			{"toll-free", "Move toll-free numbers to a new RespOrg"},
			{"evidence", "Confirm a port from live calls, find stale routing and replay calls"},
			{"lookups", "Look up LRNs and SPIDs in NPAC data and detect unauthorized port-outs"},
			{"leaving", "Verify, reject or release port-out requests"},
		}},
		{"How-to guides: calls", [][2]string{
			{"forwarding", "Forward calls to phone lines, PBXs and voice platforms"},
			{"history", "Override a number's routing, see who changed it and approve changes"},
			{"media", "Relay RTP, handle NAT, bridge SRTP and measure audio quality"},
			{"fax", "Route fax numbers and T.38"},
			{"qa", "Place test calls with cutoverctl or SIPp"},
		}},
		{"How-to guides: operations", [][2]string{
			{"upgrade", "Install, upgrade and downgrade the deb or rpm package"},
			{"containers", "Run in Docker or Kubernetes"},
			{"operate", "Reload, restart, drain and stop an edge"},
			{"fleet", "Add, remove and replace edges, and handle edge failures"},
			{"redis", "Configure Redis and its users"},
			{"managed-redis", "Use ElastiCache or another managed Redis service"},
			{"security", "Authenticate trunks, renew certificates, and set limits and firewall rules"},
			{"telemetry", "Set up Prometheus, tracing and Homer, and respond to alerts"},
			{"backup", "Back up, restore and recover from data loss"},
		}},
		{"How-to guides: troubleshooting", [][2]string{
			{"emergency", "Reroute calls immediately, even while Redis is down"},
			{"trouble", "Fix failed calls, missing calls and audio problems"},
			{"stuck", "Fix a cutover that is not progressing"},
			{"calls", "Trace a call and explain its routing"},
		}},
		{"Reference", [][2]string{
			{"glossary", "Industry terms and sipedge terms"},
			{"configuration", "All configuration keys and their defaults"},
			{"words", "Number record fields"},
			{"findings", "Lint errors and warnings, and how to fix them"},
			{"reasons", "Reason codes for routed and rejected calls"},
			{"records", "Decision records, CDRs and audits"},
			{"metrics", "Prometheus metrics"},
			{"api", "The admin API"},
			{"testlines", "Built-in test lines"},
			{"limits", "Built-in limits"},
			{"performance", "Benchmark results and methods"},
		}},
		{"Concepts", [][2]string{
			{"architecture", "How edges, Redis and cutovers work together"},
			{"stir-shaken", "How the edge handles STIR/SHAKEN"},
			{"code", "How the code and tests are organized"},
		}},
	} {
		for _, p := range part.pages {
			all = append(all, Page{part.name, p[0], p[1]})
		}
	}
	return all
}

// Markdown is a page as it was written.
func Markdown(name string) ([]byte, error) {
	return files.ReadFile(strings.TrimSuffix(name, ".md") + ".md")
}

// Print writes a page, or with an empty name the list of pages. Words that name no page
// are looked up in all of them. On a terminal, lines are as long as it is wide.
func Print(out io.Writer, word string) error {
	l := layout{width: widest}
	if f, ok := out.(*os.File); ok && term.IsTerminal(int(f.Fd())) {
		l.colour = true
		if width, _, err := term.GetSize(int(f.Fd())); err == nil {
			l.width = min(max(width, 40), widest)
		}
	}
	text := ""
	if page, err := Markdown(word); word == "" {
		text = l.contents()
	} else if err == nil {
		text = l.page(page)
	} else if text = l.places(word); text == "" {
		return fmt.Errorf("no manual page matches %q; run the manual command without arguments to list the pages", word)
	}
	_, err := io.WriteString(out, text)
	return err
}

// widest is how long a line may be that people read.
const widest = 100

func (l *layout) contents() string {
	part := ""
	for _, p := range Pages() {
		if p.Part != part {
			if part != "" {
				l.WriteByte('\n')
			}
			part = p.Part
			l.WriteString(l.bold(part) + "\n")
		}
		fmt.Fprintf(l, "  %-14s %s\n", p.Name, p.About)
	}
	l.WriteString("\nUse \"manual PAGE\" to read a page, or \"manual WORD...\" to search all pages.\n")
	return l.String()
}

// places shows where a text is spoken of, "" when nowhere.
func (l *layout) places(text string) string {
	best, whole := Find(text)
	if len(best) == 0 {
		return ""
	}
	if !whole {
		l.WriteString("No result contains all of those words. Closest matches:\n\n")
	}
	for _, p := range best {
		l.WriteString(l.bold(p.Page) + ": " + p.Heading + "\n")
		for _, line := range wrap(strings.Fields(p.Text), l.width-4) {
			l.WriteString("    " + line + "\n")
		}
	}
	return l.String()
}
