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
		{"Something is wrong", [][2]string{
			{"trouble", "calls fail, are silent, or do not come: where to look"},
			{"stuck", "when a cutover is stuck, and what leads on"},
			{"reasons", "every because: what it means, and what to do"},
			{"calls", "why a call went where it went: calls, ladders, explain"},
			{"backup", "backup, restore, and what to do after a loss"},
		}},
		{"Begin", [][2]string{
			{"first-call", "a first call and a cutover on this machine, and the way of a call"},
			{"edge", "a real edge: install, configure, check, start"},
			{"trunks", "let a carrier in, name the gateways, encrypt"},
			{"numbers", "import, export and compare number records: CSV, Excel, JSON"},
			{"daily", "switch a number with one command, run many ports at once, hold every flip"},
			{"history", "see who changed a number; overrides; changes that need a second person"},
			{"forwarding", "reach legacy lines and voice platforms: destinations, gateway passwords, presets, STIR/SHAKEN"},
			{"qa", "test calls with one command or with SIPp"},
			{"words", "the vocabulary"},
		}},
		{"Move numbers", [][2]string{
			{"cutovers", "move numbers at one instant: plan, approve, arm, flip, roll back, settle"},
			{"orders", "port orders: what to tell them, and when"},
			{"carriers", "whether a number can be taken over, and port orders that come from a carrier's API"},
			{"evidence", "calls that prove a port, carriers that are late, and last week's calls through tomorrow's plan"},
			{"lookups", "which network serves a number: LRN lookups, proof of a port, unauthorized port-outs"},
			{"leaving", "numbers that another carrier asks for: refuse or release them in time"},
			{"console", "cutovers, calls and numbers in a browser, also on a telephone"},
			{"cutoverctl", "tokens, people and commands"},
		}},
		{"Run edges", [][2]string{
			{"configuration", "every key with its default"},
			{"operate", "start, reload, drain, stop; signals, health, exit codes"},
			{"upgrade", "deb and rpm, and one edge after the other"},
			{"containers", "an image, Docker Compose, Kubernetes"},
			{"redis", "what Redis must keep, its users and rights"},
			{"security", "who may call, passwords, certificates, firewall, limits"},
			{"limits", "what is built in, and where the rest is set"},
			{"media", "RTP through the edge, ports, quality"},
			{"testlines", "numbers that the edge answers itself"},
			{"telemetry", "alerts and what to do; traces, dashboards, Homer"},
			{"metrics", "every metric, and what it counts"},
			{"records", "decision records, call detail records, audit"},
		}},
		{"Build on it", [][2]string{
			{"api", "the admin API for other programs"},
			{"performance", "how to measure, and what was measured"},
			{"architecture", "edges, Redis and cutovers in one picture"},
			{"code", "packages and tests"},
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
		return fmt.Errorf("no page of the manual is called %q or has that; manual without a word lists the pages", word)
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
	l.WriteString("\nmanual PAGE prints one; manual WORD... finds what the pages say about these words.\n")
	return l.String()
}

// places shows where a text is spoken of, "" when nowhere.
func (l *layout) places(text string) string {
	best, whole := Find(text)
	if len(best) == 0 {
		return ""
	}
	if !whole {
		l.WriteString("No place speaks of all that. The nearest:\n\n")
	}
	for _, p := range best {
		l.WriteString(l.bold(p.Page) + ": " + p.Heading + "\n")
		for _, line := range wrap(strings.Fields(p.Text), l.width-4) {
			l.WriteString("    " + line + "\n")
		}
	}
	return l.String()
}
