package demo

import (
	"fmt"
	"strings"
	"time"
)

// Introduction is what a newcomer reads first.
type Introduction struct {
	Sites    []Site
	Numbers  []Number // to dial
	Cutting  []Number // that change hands, nil for none
	Console  string   // a link to it
	In       time.Duration
	Kept     string // where records stay, "" when they go
	Commands Commands
	More     bool // list everything there is
}

// Commands are how the user runs the two programs in another terminal.
type Commands struct {
	Sipedge    string // such as "go run ./cmd/sipedge"
	Cutoverctl string
	Settings   string   // the file for CUTOVERCTL_CONFIG, quoted for a shell
	Unset      []string // variables of the user's shell that would override that file
}

// letIn are the lines that let cutoverctl in, in a terminal of its own.
func (c Commands) letIn() (lines []string) {
	if len(c.Unset) > 0 {
		lines = append(lines, "unset "+strings.Join(c.Unset, " "))
	}
	return append(lines, "export CUTOVERCTL_CONFIG="+c.Settings)
}

// rollBack are the commands that give the numbers back to legacy.
func (c Commands) rollBack() []string {
	return []string{
		c.Cutoverctl + " approve " + CutoverID + " --action rollback --edge " + Bo,
		c.Cutoverctl + " rollback " + CutoverID,
	}
}

// Introduce says what to dial, how to call without a phone, and how to watch the
// cutover. With More it also lists everything else there is.
func (b *Board) Introduce(i Introduction) string {
	var t strings.Builder
	line := func(format string, args ...any) { fmt.Fprintf(&t, format+"\n", args...) }
	at := i.Sites[0].Listen
	what := "a SIP edge"
	if len(i.Sites) > 1 {
		what = fmt.Sprintf("%d SIP edges", len(i.Sites))
	}
	line("%s: %s, with a simulated legacy provider and SpeakOps", b.Bold("sipedge dev"), what)
	line("\n%s", b.Bold("Dial with a softphone, no account needed:"))
	line("  sip:%s@%s  the legacy provider answers with a low tone", AnsweredByLegacy, at)
	line("  sip:%s@%s  SpeakOps answers with three rising notes", AnsweredBySpeakOps, at)
	dial := AnsweredByLegacy
	if i.Cutting != nil {
		dial = i.Cutting[0].PublicNumber
		line("  sip:%s@%s  moves from legacy to SpeakOps in %s", dial, at, short(i.In))
	}
	line("%s", b.Bold("Or call without a phone, in another terminal:"))
	line("  %s dev --via %s --call %s", i.Commands.Sipedge, at, dial)
	if i.Cutting != nil {
		line("%s", b.Bold("Watch the cutover in a browser (single-use link) or in a terminal:"))
		line("  %s", i.Console)
		for _, command := range append(i.Commands.letIn(), i.Commands.Cutoverctl+" status "+CutoverID+" --watch") {
			line("  %s", command)
		}
	} else {
		line("%s", b.Bold("Open the console in a browser:"))
		line("  %s", i.Console)
	}
	if i.More {
		t.WriteString("\n" + b.more(i))
	}
	hint := " Use --more to list all numbers."
	if i.More {
		hint = ""
	}
	line("\nCalls are shown below. Press Ctrl-C to stop.%s", hint)
	return t.String()
}

// short is a duration without its zeros: 1m, not 1m0s.
func short(d time.Duration) string {
	s := d.String()
	if strings.HasSuffix(s, "m0s") {
		s = strings.TrimSuffix(s, "0s")
	}
	if strings.HasSuffix(s, "h0m") {
		s = strings.TrimSuffix(s, "0m")
	}
	return s
}

// Preface says what is about to be dialled, and what the store knows of it.
func (b *Board) Preface(c Call, numbers []Number) string {
	known := "this number has no record"
	for _, n := range numbers {
		if n.PublicNumber == c.To.String() {
			known = fmt.Sprintf("routing_authority=%s porting_state=%s", n.RoutingAuthority, n.PortingState)
			for _, more := range [][2]string{
				{"override", n.Override}, {"current_serving_provider", n.CurrentServingProvider}, {"underlying_carrier", n.UnderlyingCarrier}, {"customer_assignment", n.CustomerAssignment},
			} {
				if more[1] != "" {
					known += " " + more[0] + "=" + more[1]
				}
			}
		}
	}
	if numbers == nil {
		known = "the number's record is stored on the running edge"
	}
	return fmt.Sprintf("%s\n%s\n", b.Bold(fmt.Sprintf("%s calls %s through the edge on %s", c.From, c.To, c.Via)), b.Dim(indent(known, 2)))
}

// Conclude is what came of a call, in one line.
func (b *Board) Conclude(r Result) string {
	who := r.Gateway
	if who == "" {
		who = "an unknown gateway"
	}
	heard := "no audio received"
	if r.Heard > 0 {
		heard = fmt.Sprintf("%d audio packets received", r.Heard)
	}
	return "\n" + b.paint(green, "answered") + fmt.Sprintf(" by %s; %s", who, heard)
}
