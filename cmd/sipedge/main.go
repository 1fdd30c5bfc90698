// Command sipedge answers: what should this edge do now? It serves calls, or
// checks, fills and shows what an edge would work with.
//
// Exit codes: 0 all went well; 1 the configuration is wrong, and every mistake
// has been listed; 2 the command line is wrong; 3 something failed while running;
// 4 an audit found a promise broken.
package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/signal"
	"slices"
	"syscall"

	"github.com/alecthomas/kong"
	kongcompletion "github.com/jotaen/kong-completion"

	"github.com/speakops/sipedge/cmd/sipedge/internal/server"
	"github.com/speakops/sipedge/sipedge/testcall"
)

const (
	exitOK = iota
	exitConfig
	exitUsage
	exitFailed
	exitBroken
)

// commands is the command line; each command lives in the file of its name.
type commands struct {
	Serve   serveCmd   `cmd:"" help:"Run the edge. On SIGTERM, finish calls in progress and exit."`
	Dev     devCmd     `cmd:"" help:"Run a complete local demo environment. With --call, also place a test call."`
	Init    initCmd    `cmd:"" help:"Create a directory with the configuration for a new edge."`
	Check   checkCmd   `cmd:"" help:"Validate a configuration and list all errors with line numbers."`
	Numbers NumbersCmd `cmd:"" help:"Import, export and edit number records in Redis."`
	Token   tokenCmd   `cmd:"" help:"Generate an admin API token and its configuration entry."`
	Audit   auditCmd   `cmd:"" help:"Check the call records of all edges for misrouted calls."`
	Manual  manualCmd  `cmd:"" help:"List, search or print pages of the manual."`

	Completion kongcompletion.Completion `cmd:"" help:"Set up tab completion for bash, zsh or fish."`
	Version    versionCmd                `cmd:"" help:"Print the version, build information and supported file formats."`
}

const description = `A SIP edge for number porting. It receives calls from upstream trunks and routes each one to the legacy provider or
to SpeakOps, depending on which one currently serves the called number.

To try it locally, run "sipedge dev".
For production, create a configuration with "sipedge init" (configs/edge.example.yaml lists every key), validate it with
"sipedge check", load your numbers with "sipedge numbers import", and run "sipedge serve".

Exit codes: 0 success, 1 invalid configuration, 2 usage error, 3 runtime failure, 4 audit violation.`

// streams are where a command writes; tests put buffers here.
type streams struct{ Out, Err io.Writer }

func main() {
	testcall.Quieten() // before anything runs that could read what it sets
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	code := run(ctx, os.Args[1:], streams{os.Stdout, os.Stderr})
	stop()
	os.Exit(code)
}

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
	parser, err := kong.New(&commands{},
		kong.Name("sipedge"), kong.Description(description),
		kong.Writers(s.Out, s.Err), kong.Exit(func(code int) { panic(exit(code)) }),
		kong.ConfigureHelp(kong.HelpOptions{Compact: true}),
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
		fmt.Fprintf(s.Err, "sipedge: %v; see %s --help\n", err, asked(err))
		return exitUsage
	}
	return report(command.Run(), s.Err)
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
	return "sipedge"
}

// badConfig wraps what is wrong with a configuration, in full.
type badConfig struct{ error }

func (b badConfig) Unwrap() error { return b.error }

func report(err error, to io.Writer) int {
	var bad badConfig
	switch {
	case err == nil:
		return exitOK
	case errors.As(err, &bad), errors.As(err, new(server.ConfigError)):
		fmt.Fprintln(to, err)
		return exitConfig
	}
	fmt.Fprintln(to, "sipedge:", err)
	var broken brokenPromise
	if errors.As(err, &broken) {
		return exitBroken
	}
	return exitFailed
}
