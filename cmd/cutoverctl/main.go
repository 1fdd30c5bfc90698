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

	Status   statusCmd   `cmd:"" help:"One edge at a glance; with --watch, a live board of the fleet and a cutover."`
	Edges    edgesCmd    `cmd:"" help:"The fleet: clock error, revision, age of the table; declare-off, replace."`
	Trunks   trunksCmd   `cmd:"" help:"Who sends calls, and how much of the limits is used."`
	Limits   limitsCmd   `cmd:"" help:"Who is close to a limit, what share of it is in force on this edge, and unknown sources."`
	Gateways gatewaysCmd `cmd:"" help:"Where calls go, and who is alive."`
	History  historyCmd  `cmd:"" help:"Show who changed a number, when and why, and its port orders."`
	Explain  explainCmd  `cmd:"" help:"Where would this call go, why, and what would change the answer?"`
	Numbers  numbersCmd  `cmd:"" help:"Look at number records, and edit them where the edge may."`
	Lookup   lookupCmd   `cmd:"" help:"Look up the LRN, carrier and last port of numbers."`
	Override overrideCmd `cmd:"" help:"Set, list and end overrides of single numbers."`
	LogLevel logLevelCmd `cmd:"" help:"Show or set what the edge's log tells."`
	Calls    callsCmd    `cmd:"" help:"Calls of late: who, where to, why, and what became of them."`
	Ladder   ladderCmd   `cmd:"" help:"What crossed the wire for one call, and what was decided in between."`
	Testcall testcallCmd `cmd:"" help:"Place a call as a trunk would, and hear how it goes: decision, delays, both directions' sound."`
	Reload   reloadCmd   `cmd:"" help:"Let the edge read its configuration again."`

	Portable   portableCmd   `cmd:"" group:"Cutovers" help:"Ask the carriers whether numbers can be taken over, before there is an order."`
	Carriers   carriersCmd   `cmd:"" group:"Cutovers" help:"Verify the configured carrier accounts."`
	Customers  customersCmd  `cmd:"" group:"Cutovers" help:"Manage the customer records that port-out requests are compared with."`
	Port       portCmd       `cmd:"" group:"Cutovers" help:"Plan one port or a spreadsheet of them, rehearse, and request approval."`
	Plan       planCmd       `cmd:"" group:"Cutovers" help:"Submit a port order, its cutover or both, and lint them."`
	Orders     ordersCmd     `cmd:"" group:"Cutovers" help:"Port orders, and what the world says of them."`
	Cutovers   cutoversCmd   `cmd:"" group:"Cutovers" help:"Every cutover, or one in full; delete."`
	Replay     replayCmd     `cmd:"" group:"Cutovers" help:"Which calls of last week a plan, or another configuration, would send elsewhere."`
	Evidence   evidenceCmd   `cmd:"" group:"Cutovers" help:"By which networks calls come, and which still take the old way."`
	Lint       lintCmd       `cmd:"" group:"Cutovers" help:"List what must be fixed before a cutover is armed."`
	Rehearse   rehearseCmd   `cmd:"" group:"Cutovers" help:"Rehearse cutovers on every edge, with a test call to each side."`
	Switch     switchCmd     `cmd:"" group:"Cutovers" help:"Switch numbers to speakops or legacy without a port order."`
	Request    requestCmd    `cmd:"" group:"Cutovers" help:"Lint and rehearse cutovers, and request the approval that arms them."`
	Approve    approveCmd    `cmd:"" group:"Cutovers" help:"Approve cutovers planned by another operator. If approval was requested, this also arms them."`
	Arm        armCmd        `cmd:"" group:"Cutovers" help:"Arm approved cutovers, so that they flip as planned."`
	Move       moveCmd       `cmd:"" group:"Cutovers" help:"Move armed cutovers to another time within their window."`
	Reschedule rescheduleCmd `cmd:"" group:"Cutovers" help:"Give cutovers a new time and window, and request their approval again."`
	Hold       holdCmd       `cmd:"" group:"Cutovers" help:"Postpone the flips of armed cutovers. Approvals stay valid."`
	Resume     resumeCmd     `cmd:"" group:"Cutovers" help:"Resume held cutovers; by default all of them."`
	Cancel     cancelCmd     `cmd:"" group:"Cutovers" help:"Cancel armed cutovers."`
	Activate   activateCmd   `cmd:"" group:"Cutovers" help:"Have the carrier activate the numbers; the cutover flips when it has."`
	Flip       flipCmd       `cmd:"" group:"Cutovers" help:"Flip armed cutovers now."`
	Rollback   rollbackCmd   `cmd:"" group:"Cutovers" help:"Return calls to the old side. Requires an approval."`
	Store      storeCmd      `cmd:"" group:"Cutovers" help:"The shared chain of revisions: status, init."`
	Journal    journalCmd    `cmd:"" group:"Cutovers" help:"Every step of every cutover; verify."`
	Notes      notesCmd      `cmd:"" group:"Cutovers" help:"Write a note about a cutover into the journal, or read them."`
	Links      linksCmd      `cmd:"" group:"Cutovers" help:"Links by which people look at one cutover without a token."`
	Backup     backupCmd     `cmd:"" group:"Cutovers" help:"Write numbers, orders, cutovers and the journal to one file."`
	Restore    restoreCmd    `cmd:"" group:"Cutovers" help:"Bring back from a backup what Redis and the edges have lost."`

	Manual     manualCmd                 `cmd:"" help:"Print a page of the manual, or list the pages."`
	Completion kongcompletion.Completion `cmd:"" help:"Tab completion for bash, zsh and fish."`
	Version    versionCmd                `cmd:"" help:"Print what this program was built from, and which backups it reads and writes."`
}

func newCommands() *commands { return &commands{Orders: ordersCmd{Plugins: eventPlugins()}} }

const description = `Look after the edges that carry calls while their numbers change hands.

An edge is named by --edge or CUTOVERCTL_EDGE, as https://host:port or by its name in the configuration
(--config, CUTOVERCTL_CONFIG, or cutoverctl.yaml in the user's configuration folder):

  default: edge-1
  edges:
    - { name: edge-1, url: "https://10.0.0.1:8080", token: "file:edge-token", ca: admin-ca.crt }
    - { name: edge-2, url: "https://10.0.0.2:8080", token: "$${EDGE_TOKEN}" }

Without any of them it is http://127.0.0.1:8080. The token may also come from CUTOVERCTL_TOKEN; "sipedge token" makes one.

Exit codes: 0 ok, 1 refused or failed, 2 bad command line or configuration, 3 an edge gives no answer,
4 the token may not do this, 5 somebody else was faster or it is not the time, 6 a test call sounded otherwise.`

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
