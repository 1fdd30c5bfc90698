package main

import (
	"context"
	"errors"
	"fmt"
	"net/netip"
	"os/signal"
	"syscall"
	"time"

	"github.com/speakops/sipedge/cmd/sipedge/internal/demo"
	"github.com/speakops/sipedge/routing/e164"
	"github.com/speakops/sipedge/sipedge/transport"
)

// devCmd runs an edge with everything it needs, for the first call of a
// newcomer, or places that call itself.
type devCmd struct {
	Listen   netip.AddrPort `default:"127.0.0.1:5060" placeholder:"ADDR:PORT" help:"Listen for SIP over UDP and TCP on this address; port 0 picks a free port (default: ${default})."`
	Admin    netip.AddrPort `placeholder:"ADDR:PORT" help:"Serve the admin API and console on this address (default: 127.0.0.1:8080 if it is free)."`
	Data     string         `type:"path" placeholder:"DIR" help:"Keep records and journals in this directory instead of deleting them on exit."`
	Call     string         `placeholder:"NUMBER" help:"Dial this number, print the SIP messages and exit. The exit code is 0 if the call was answered."`
	From     string         `default:"+12025550199" placeholder:"NUMBER" help:"Use this caller ID for --call (default: ${default})."`
	Override string         `enum:"legacy,speakops," default:"" placeholder:"SIDE" help:"With --call, force the test call to legacy or speakops with the X-SpeakOps-Route header."`
	Talk     time.Duration  `default:"1s" placeholder:"TIME" help:"With --call, hang up this long after the answer (default: ${default})."`
	Via      netip.AddrPort `placeholder:"ADDR:PORT" help:"With --call, place the test call through an edge that is already running at this address."`
	Edges    int            `default:"3" placeholder:"N" help:"Run this many edges, 1 to 5, on consecutive ports where possible (default: ${default}, or 1 with --call)."`
	Cutover  time.Duration  `default:"1m" placeholder:"TIME" help:"Delay between startup and the flip of ten demo numbers; 0 disables the cutover (default: ${default})."`
	Dark     time.Duration  `placeholder:"TIME" help:"Simulate a SpeakOps outage this long after the flip, to practice a rollback."`
	More     bool           `help:"List every demo number, address, test line and command at startup."`
	NoDesk   bool           `help:"Do not load the sample port orders."`

	call demo.Call
}

// shortest is what planning, rehearsing and arming a cutover may take.
const shortest = 5 * time.Second

// Help implements kong's second paragraph.
func (c *devCmd) Help() string {
	return `The demo needs no setup. The edges, an embedded Redis, simulated gateways and sample numbers all run in this process
and listen only on this host.

Without --call, it runs a cutover on three edges. Two operators plan, lint, rehearse, approve and arm a port order of
ten numbers. One minute after startup, all edges flip the numbers from legacy to SpeakOps at the same instant, under
live traffic. The output shows where each call was routed and why (before_cut, cut). Watch the cutover with cutoverctl status,
or undo it with cutoverctl rollback. The console also has sample port orders in every stage.

  sipedge dev                              watch a cutover and dial the listed numbers
  sipedge dev --cutover 15s                flip after 15 seconds
  sipedge dev --dark 30s                   simulate a SpeakOps outage 30 seconds after the flip
  sipedge dev --more                       also list every number and address
  sipedge dev --edges 1 --cutover 0        run one edge without a cutover
  sipedge dev --data /tmp/dev              keep the records; check them with: sipedge audit /tmp/dev
  sipedge dev --call +12025550100          place one call, print its SIP messages and exit`
}

// Validate implements kong's check of a command line.
func (c *devCmd) Validate() error {
	ip := c.Listen.Addr()
	switch {
	case ip.IsUnspecified():
		return fmt.Errorf("--listen: %s is a wildcard address; use a specific one, such as 127.0.0.1:%d", ip, c.Listen.Port())
	case c.Via.IsValid() && c.Call == "":
		return errors.New("--via requires --call NUMBER")
	case c.Override != "" && c.Call == "":
		return errors.New("--override requires --call NUMBER")
	case c.Talk < 0 || c.Talk > time.Hour:
		return fmt.Errorf("--talk: %s is out of range; use 0s to 1h, such as 2s", c.Talk)
	case c.Edges < 1 || c.Edges > maxEdges:
		return fmt.Errorf("--edges: %d is not between 1 and %d", c.Edges, maxEdges)
	case c.Cutover != 0 && (c.Cutover < shortest || c.Cutover > time.Hour):
		return fmt.Errorf("--cutover: %s is out of range; use %s to 1h, or 0 for no cutover", c.Cutover, shortest)
	case c.Dark < 0 || c.Dark > time.Hour:
		return fmt.Errorf("--dark: %s is out of range; use up to 1h, such as 30s", c.Dark)
	case c.Dark > 0 && (c.Cutover == 0 || c.Call != ""):
		return errors.New("--dark requires a cutover and cannot be used with --call or --cutover 0")
	case c.More && c.Call != "":
		return errors.New("--more cannot be used with --call")
	case c.Call == "":
		return nil
	}
	c.Edges, c.Cutover = 1, 0
	var err error
	if c.call.To, err = e164.Parse(c.Call); err != nil {
		return fmt.Errorf("--call: %q is not an E.164 number; start with + and the country code, such as +12025550100", c.Call)
	}
	if c.call.From, err = e164.Parse(c.From); err != nil {
		return fmt.Errorf("--from: %q is not an E.164 number; start with + and the country code, such as +12025550199", c.From)
	}
	c.call.Override, c.call.Talk, c.call.Via = c.Override, c.Talk, c.Via
	return nil
}

// Run implements the command.
func (c *devCmd) Run(ctx context.Context, s streams) error {
	// A terminal that is closed shall not leave an edge behind.
	ctx, stop := signal.NotifyContext(ctx, syscall.SIGHUP)
	defer stop()
	board := demo.NewBoard(s.Out)
	defer board.Close()
	if c.Via.IsValid() {
		return c.place(ctx, board, nil)
	}
	house := &house{numbers: demo.Numbers()}
	defer house.close()
	if c.Cutover > 0 {
		house.cutting = demo.Cutting()
	}
	if err := c.furnish(ctx, house); err != nil {
		return err
	}
	board.Edges = c.Edges > 1
	show := &show{devCmd: c, house: house, board: board, log: withoutSampleAlerts{s.Err}}
	return show.run(ctx)
}

// attend is what happens while one edge serves: the one call, or whatever is
// dialled until Ctrl-C. Calls that are up then are hung up by the gateways, so
// that the edges have drained at once.
func (v *show) attend(ctx context.Context) (err error) {
	if v.Call != "" {
		v.call.Via = v.house.sites[0].Listen
		err = v.place(ctx, v.board, v.house.numbers)
	} else {
		v.board.Say(v.board.Introduce(v.introduction()))
		v.runCutover(ctx)
		v.board.Say("\nStopping: hanging up active calls")
	}
	v.house.hangUp()
	return err
}

// place calls, and shows how it went.
func (c *devCmd) place(ctx context.Context, board *demo.Board, numbers []demo.Number) error {
	board.Climb()
	board.Say(board.Preface(c.call, numbers))
	c.call.Saw = board.Saw
	result, err := demo.Place(ctx, c.call)
	switch {
	case err != nil:
		return err
	case !result.Answered():
		why := ""
		if result.Reason != "" {
			why = "; Reason: " + result.Reason
		}
		return fmt.Errorf("%s was not answered: %d %s%s", c.call.To, result.Code, result.Phrase, why)
	}
	board.Say(board.Conclude(result))
	return nil
}

// bound turns a port that is taken into a sentence about our own flags.
func (c *devCmd) bound(err error) error {
	var bind *transport.BindError
	if !errors.As(err, &bind) || !errors.Is(err, syscall.EADDRINUSE) {
		return err
	}
	at := bind.Listener.Address
	hint := netip.AddrPortFrom(at.Addr(), at.Port()+10)
	if c.Call != "" {
		return fmt.Errorf("%s (%s) is in use; if another sipedge dev is running there, call through it with --via %s; otherwise use --listen %s", at, bind.Listener.Proto, at, hint)
	}
	return fmt.Errorf("%s (%s) is in use by another program; stop that program or use --listen %s", at, bind.Listener.Proto, hint)
}
