// Command cutoverctl answers: who holds which number, why, and from when? It
// asks the edges' admin API, shows what it learns, and asks for changes.
//
// Exit codes: 0 all went well; 1 the edge refused, or something failed; 2 the
// command line or the configuration is wrong; 3 an edge gives no answer; 4 the
// token may not do this; 5 somebody else was faster, or it is not the time; 6 a
// test call went where it should and sounded otherwise.
package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/signal"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"time"

	"github.com/alecthomas/kong"
	kongcompletion "github.com/jotaen/kong-completion"

	"github.com/speakops/sipedge/cutover"
	"github.com/speakops/sipedge/sipedge/admin"
	"github.com/speakops/sipedge/sipedge/admin/client"
)

const (
	exitOK = iota
	exitFailed
	exitUsage
	exitUnreachable
	exitForbidden
	exitConflict
)

// commands is the command line; each command lives in the file of its name.
type commands struct {
	globals

	Status   statusCmd   `cmd:"" help:"Show the status of an edge or a cutover. Add --watch for a live dashboard."`
	Edges    edgesCmd    `cmd:"" help:"List, replace or permanently remove edges."`
	Trunks   trunksCmd   `cmd:"" help:"List inbound trunks and their usage."`
	Limits   limitsCmd   `cmd:"" help:"Show call limits, current usage and unknown sources on this edge."`
	Gateways gatewaysCmd `cmd:"" help:"List outbound gateways and their health."`
	History  historyCmd  `cmd:"" help:"Show a number's change history and port orders."`
	Explain  explainCmd  `cmd:"" help:"Explain how a call would be routed and why."`
	Numbers  numbersCmd  `cmd:"" help:"View and edit number records."`
	Lookup   lookupCmd   `cmd:"" help:"Look up the LRN, carrier and last port date of numbers."`
	Override overrideCmd `cmd:"" help:"Temporarily reroute or block calls to a number."`
	LogLevel logLevelCmd `cmd:"" help:"Show or set the edge's log level."`
	Calls    callsCmd    `cmd:"" help:"List recent calls with their routing and outcome."`
	Ladder   ladderCmd   `cmd:"" help:"Show the SIP ladder diagram and routing decisions for a call."`
	Testcall testcallCmd `cmd:"" help:"Place a test call and report its routing, timing and audio quality."`
	Reload   reloadCmd   `cmd:"" help:"Reload the edge's configuration."`

	Portable   portableCmd   `cmd:"" group:"Cutovers" help:"Check with carriers whether numbers are portable."`
	Carriers   carriersCmd   `cmd:"" group:"Cutovers" help:"Verify the configured carrier accounts."`
	Customers  customersCmd  `cmd:"" group:"Cutovers" help:"Manage the customer records used to validate port-out requests."`
	Port       portCmd       `cmd:"" group:"Cutovers" help:"Port numbers in one step: plan, rehearse and request approval."`
	Plan       planCmd       `cmd:"" group:"Cutovers" help:"Create or update a port order and its cutover, and lint them."`
	Orders     ordersCmd     `cmd:"" group:"Cutovers" help:"List port orders and record their progress."`
	Cutovers   cutoversCmd   `cmd:"" group:"Cutovers" help:"List, show or delete cutovers."`
	Replay     replayCmd     `cmd:"" group:"Cutovers" help:"Replay recorded calls to preview the effect of a plan or configuration change."`
	Evidence   evidenceCmd   `cmd:"" group:"Cutovers" help:"Show which networks still route calls through the losing provider."`
	Lint       lintCmd       `cmd:"" group:"Cutovers" help:"Check a cutover for errors and warnings that block arming."`
	Rehearse   rehearseCmd   `cmd:"" group:"Cutovers" help:"Rehearse cutovers on every edge, with test calls to legacy and SpeakOps."`
	Switch     switchCmd     `cmd:"" group:"Cutovers" help:"Move numbers to SpeakOps or the legacy provider without a port order."`
	Request    requestCmd    `cmd:"" group:"Cutovers" help:"Lint and rehearse cutovers, then request approval to arm them."`
	Approve    approveCmd    `cmd:"" group:"Cutovers" help:"Approve another operator's cutovers, and arm them if arming was requested."`
	Arm        armCmd        `cmd:"" group:"Cutovers" help:"Arm approved cutovers so that they flip as planned."`
	Move       moveCmd       `cmd:"" group:"Cutovers" help:"Change the flip time of armed cutovers within their existing window."`
	Reschedule rescheduleCmd `cmd:"" group:"Cutovers" help:"Set a new time and window for cutovers, and request approval again."`
	Hold       holdCmd       `cmd:"" group:"Cutovers" help:"Postpone the flips of armed cutovers. Approvals stay valid."`
	Resume     resumeCmd     `cmd:"" group:"Cutovers" help:"Resume cutovers that were postponed with the hold command (default: all)."`
	Cancel     cancelCmd     `cmd:"" group:"Cutovers" help:"Cancel armed cutovers."`
	Activate   activateCmd   `cmd:"" group:"Cutovers" help:"Ask the carrier to activate a cutover's numbers. The cutover flips on activation."`
	Flip       flipCmd       `cmd:"" group:"Cutovers" help:"Flip armed cutovers now."`
	Rollback   rollbackCmd   `cmd:"" group:"Cutovers" help:"Undo a flip and route calls as they were before it. Requires approval."`
	Emergency  emergencyCmd  `cmd:"" group:"Cutovers" help:"Route calls to legacy or SpeakOps immediately, even while Redis or an edge is down."`
	Store      storeCmd      `cmd:"" group:"Cutovers" help:"Show or initialize the cutover state in Redis."`
	Journal    journalCmd    `cmd:"" group:"Cutovers" help:"List, verify or export the audit journal."`
	Notes      notesCmd      `cmd:"" group:"Cutovers" help:"Add a note to a cutover, or list its notes."`
	Links      linksCmd      `cmd:"" group:"Cutovers" help:"Manage read-only links for viewing a cutover without a token."`
	Backup     backupCmd     `cmd:"" group:"Cutovers" help:"Back up numbers, orders, cutovers and the journal to a file."`
	Restore    restoreCmd    `cmd:"" group:"Cutovers" help:"Restore from a backup after data loss in Redis and on the edges."`

	Manual     manualCmd                 `cmd:"" help:"Print, search or list manual pages."`
	Completion kongcompletion.Completion `cmd:"" help:"Set up tab completion for bash, zsh or fish."`
	Version    versionCmd                `cmd:"" help:"Print the version and supported backup formats."`
}

func newCommands() *commands { return &commands{Orders: ordersCmd{Plugins: eventPlugins()}} }

const description = `Manage number porting, cutovers and call routing on sipedge edges.

Select an edge with --edge or CUTOVERCTL_EDGE, as https://host:port or by its name in the configuration file
(--config, CUTOVERCTL_CONFIG, or cutoverctl.yaml in your user configuration directory):

  default: edge-1
  edges:
    - { name: edge-1, url: "https://10.0.0.1:8080", token: "file:edge-token", ca: admin-ca.crt }
    - { name: edge-2, url: "https://10.0.0.2:8080", token: "$${EDGE_TOKEN}" }

The default edge is http://127.0.0.1:8080. You can also set the token in CUTOVERCTL_TOKEN. Create a token with "sipedge token".

Exit codes:

  0  success
  1  request rejected or operation failed
  2  invalid command line or configuration
  3  edge unreachable
  4  authentication failed or permission denied
  5  conflict or wrong state
  6  test call failed an audio check`

// streams are where a command reads and writes; tests put buffers here.
type streams struct {
	In       io.Reader
	Out, Err io.Writer
}

func main() {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	code := run(ctx, os.Args[1:], streams{os.Stdin, os.Stdout, os.Stderr})
	stop()
	os.Exit(code)
}

// helpValues stand in the help of flags.
var helpValues = kong.Vars{"sip_port": "5060", "sips_port": "5061", "most_calls": strconv.Itoa(maxSeries), "running_config": runningConfig, "refusals": strings.Join(refusals(), ", ")}

// exit is how kong's own flags (--help) leave through run.
type exit int

func run(ctx context.Context, args []string, s streams) (code int) {
	defer func() {
		if r := recover(); r != nil {
			e, ok := r.(exit)
			if !ok {
				panic(r)
			}
			code = int(e)
		}
	}()
	c := newCommands()
	parser, err := kong.New(c,
		kong.Name("cutoverctl"), kong.Description(description),
		kong.Writers(s.Out, s.Err), kong.Exit(func(code int) { panic(exit(code)) }),
		kong.ConfigureHelp(kong.HelpOptions{Compact: true}),
		helpValues,
		kong.BindTo(ctx, (*context.Context)(nil)), kong.Bind(s),
	)
	if err != nil {
		panic(err) // the struct above is wrong
	}
	kongcompletion.Register(parser)
	if len(args) == 0 {
		_, _ = parser.Parse([]string{"--help"}) // leaves through exit
	}
	if args[0] == "help" {
		args = slices.Concat(args[1:], []string{"--help"})
	}
	command, err := parser.Parse(args)
	if err != nil {
		fmt.Fprintf(s.Err, "cutoverctl: %v; see %s --help\n", err, asked(err))
		return exitUsage
	}
	desk := &desk{globals: c.globals, streams: s}
	defer desk.close()
	err = command.Run(desk)
	return report(err, s.Err, desk.zone)
}

// asked is the command whose help is about a mistake on the command line.
func asked(err error) string {
	var parse *kong.ParseError
	if errors.As(err, &parse) {
		for _, at := range slices.Backward(parse.Context.Path) {
			if at.Command != nil {
				return at.Command.FullPath()
			}
		}
	}
	return "cutoverctl"
}

// badUsage wraps a mistake in the command line or the configuration.
type badUsage struct{ error }

func (b badUsage) Unwrap() error { return b.error }

// silent ends with a code when everything has been said.
type silent int

func (s silent) Error() string { return fmt.Sprintf("exit code %d", int(s)) }

func report(err error, to io.Writer, zone *time.Location) int {
	var quiet silent
	switch {
	case err == nil:
		return exitOK
	case errors.As(err, &quiet):
		return int(quiet)
	}
	people := &paper{out: to, names: cutover.ShortNames(err.Error()), zone: zone}
	people.line("cutoverctl: %s", people.in(plain, err.Error()))
	var p *admin.Problem
	if errors.As(err, &p) {
		for _, m := range p.Errors {
			if m.Location != "" {
				m.Message = m.Location + ": " + m.Message
			}
			people.line("  %s", people.in(plain, m.Message))
		}
		if p.Status == http.StatusUnauthorized {
			people.line("To specify a token, set CUTOVERCTL_CONFIG or CUTOVERCTL_TOKEN.")
		}
	}
	return codeOf(err)
}

func codeOf(err error) int {
	var usage badUsage
	var away *client.Unreachable
	var p *admin.Problem
	switch {
	case errors.As(err, &usage):
		return exitUsage
	case errors.As(err, &away):
		return exitUnreachable
	case !errors.As(err, &p):
		return exitFailed
	}
	switch p.Status {
	case http.StatusUnauthorized, http.StatusForbidden:
		return exitForbidden
	case http.StatusConflict, http.StatusPreconditionFailed:
		return exitConflict
	}
	return exitFailed
}
