package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"time"
	"unicode"

	"github.com/alecthomas/kong"

	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/sipedge/admin"
)

// eventCommand is an event that people tell an order, as a command below orders.
type eventCommand struct {
	name, help string
	when       string // people use it
	needs      string // of the order before it
	example    string // behind "cutoverctl orders"
	command    eventTeller
}

// eventTeller is a *tell.
type eventTeller interface{ is(*eventCommand) }

// eventCommands are all of them, in the order in which a port meets them.
var eventCommands = []eventCommand{
	{"loa", "The customer has signed the letter of authorisation.",
		"a letter is signed, or a newer one", "nothing",
		`loa o-1007 --signed 2026-02-20 --signer "Ann Lee"`, telling(letterSigned)},
	{"account", "The losing provider has checked the account.",
		"the losing provider has compared name, address, account number and PIN", "nothing; arming needs validated",
		`account o-1007 failed --detail "the PIN differs"`, telling(accountChecked)},
	{"submit", "The order was sent to the losing provider, or sent again.",
		"the order has gone out, also after a refusal that was corrected", "the letter of authorisation, and an account check that has not failed",
		`submit o-1007`, telling(submitted)},
	{"foc", "The losing provider commits to a date, or to another one.",
		"the firm order commitment comes; another date cancels a cutover that was armed on the old one", "an order that was submitted",
		`foc o-1007 "2026-03-03 10:00 America/Chicago"`, telling(committed)},
	{"reject", "The losing provider refuses the order.",
		"something has to be corrected; orders submit then sends the order again", "an order that was submitted",
		`reject o-1007 --reason "the postal code differs; correct the service address"`, telling(raised(order.Rejection))},
	{"jeopardy", "The date will not be met.",
		"a carrier warns of it; this cancels an armed cutover", "numbers that are not activated",
		`jeopardy o-1007 --reason "late by a day"`, telling(raised(order.JeopardyOf))},
	{"conflict", "The port is disputed at the registry.",
		"the losing provider objects there; this cancels an armed cutover", "numbers that are not activated",
		`conflict o-1007 --side losing --reason "no authorisation on file"`, telling(raised(order.ConflictOf))},
	{"clear", "Jeopardy or conflict is over.",
		"the exception no longer holds; the cutover has to be armed again", "an open jeopardy or conflict; a refusal ends with orders submit",
		`clear o-1007 jeopardy --side losing --reason "in time after all"`, telling(cleared)},
	{"cancel", "Somebody wants the port cancelled.",
		"the customer or a carrier takes the order back; this cancels an armed cutover", "numbers that are not activated; later it is orders snapback",
		`cancel o-1007 --by customer --reason "stays with the old provider"`, telling(wanted("cancel_asked"))},
	{"uncancel", "The cancellation was withdrawn.",
		"the port is wanted after all", "a cancellation that is not confirmed",
		`uncancel o-1007`, telling(plainly("cancel_withdrawn"))},
	{"cancelled", "The carriers have cancelled the port.",
		"the cancellation is confirmed", "orders cancel before it, or a conflict that was lost",
		`cancelled o-1007`, telling(plainly("cancel_confirmed"))},
	{"activated", "Numbers are active at the gaining provider.",
		"the carrier or the registry says so; once all numbers are, the cutover settles", "an order with a date",
		`activated o-1007 +12025550100`, telling(activated)},
	{"snapback", "The port goes back to the losing provider.",
		"the port itself is to be undone; calls alone go back with cutoverctl rollback", "numbers that are activated",
		`snapback o-1007 --reason "ported without authorisation"`, telling(wanted("snapback_asked"))},
	{"advance", "The order has come to a state that has no command of its own.",
		"a carrier says validating, released, cpr_scheduled, ported_out or settled, or a port that is over begins again with draft", "a state that this one may follow",
		`advance o-9 ported_out`, telling(advanced)},
}

// eventPlugins are the commands as kong takes them: fields of a struct.
func eventPlugins() kong.Plugins {
	fields := make([]reflect.StructField, len(eventCommands))
	for i, c := range eventCommands {
		fields[i] = reflect.StructField{Name: strings.ToUpper(c.name[:1]) + c.name[1:], Type: reflect.TypeOf(c.command).Elem(),
			Tag: reflect.StructTag(fmt.Sprintf(`cmd:"" name:%q help:%q`, c.name, c.help))}
	}
	all := reflect.New(reflect.StructOf(fields))
	for i, c := range eventCommands {
		command := all.Elem().Field(i)
		command.Set(reflect.ValueOf(c.command).Elem())
		command.Addr().Interface().(eventTeller).is(&eventCommands[i])
	}
	return kong.Plugins{all.Interface()}
}

// eventJSON is an event as the API takes it.
type eventJSON map[string]any

// tell is a command that makes an event of its flags F.
type tell[F any] struct {
	Args  []string `arg:"" optional:"" name:"order" help:"One or more order IDs, followed by the value that the event needs, if any."`
	Flags F        `embed:""`
	Yes   bool     `short:"y" help:"Do not ask before changing several orders."`
	selectorFlags

	about *eventCommand
	event func(*admin.Order, *F) (eventJSON, error)
}

func telling[F any](event func(*admin.Order, *F) (eventJSON, error)) eventTeller {
	return &tell[F]{event: event}
}

func (c *tell[F]) is(about *eventCommand) { c.about = about }

// Help implements kong.HelpProvider.
func (c *tell[F]) Help() string {
	text := fmt.Sprintf("Use it when %s.\n\nIt needs: %s.\n\n", c.about.when, c.about.needs)
	if v, ok := any(&c.Flags).(eventValue); ok {
		text += "After the orders, give " + v.usage() + ".\n\n"
	}
	return text + "Example:\n\n    cutoverctl orders " + c.about.example
}

// eventValue is implemented by the flags of events that take arguments after the order IDs.
type eventValue interface {
	// take stores its arguments and returns the others. selected means that there are no IDs.
	take(args []string, selected bool) (ids []string, ok bool)
	usage() string
}

// takeLast moves the last argument to value. It must be one of allowed, if any are given.
func takeLast(args []string, selected bool, value *string, allowed ...string) (ids []string, ok bool) {
	if len(args) == 0 || len(args) == 1 && !selected {
		return nil, false
	}
	*value = args[len(args)-1]
	return args[:len(args)-1], len(allowed) == 0 || slices.Contains(allowed, *value)
}

// Run implements the command.
func (c *tell[F]) Run(ctx context.Context, d *desk) error {
	ids, selected := c.Args, c.selector() != admin.Selector{}
	if v, has := any(&c.Flags).(eventValue); has {
		var ok bool
		if ids, ok = v.take(c.Args, selected); !ok {
			return badUsage{fmt.Errorf("after the orders, give %s; for example: cutoverctl orders %s", v.usage(), c.about.example)}
		}
	}
	if selected == (len(ids) > 0) {
		return badUsage{errors.New("give order IDs, or select orders with --all, --due, --customer or --losing, but not both")}
	}
	edge, err := d.edge()
	if err != nil {
		return err
	}
	if len(ids) != 1 {
		return (&eventBatch{c.about.name, ids, c.selector(), c.Yes, c.encode}).run(ctx, d, edge)
	}
	o, err := edge.Order(ctx, ids[0])
	if err != nil {
		return err
	}
	text, err := c.encode(&o)
	if err != nil {
		return err
	}
	o, err = edge.TellOrder(ctx, ids[0], text)
	return d.answered(&o, err)
}

// encode returns the event for an order.
func (c *tell[F]) encode(o *admin.Order) (json.RawMessage, error) {
	ev, err := c.event(o, &c.Flags)
	if err != nil {
		return nil, badUsage{err}
	}
	return json.Marshal(ev)
}

type noFlags struct{}

func plainly(event string) func(*admin.Order, *noFlags) (eventJSON, error) {
	return func(*admin.Order, *noFlags) (eventJSON, error) { return eventJSON{"event": event}, nil }
}

type letterFlags struct {
	Signed  string `placeholder:"TIME" help:"When: 2026-02-20, or 2026-02-20T15:04:05Z (today)."`
	Signer  string `placeholder:"NAME" help:"Who has signed."`
	Version string `placeholder:"NAME" help:"Name of this letter (the time of its signature)."`
}

func letterSigned(_ *admin.Order, f *letterFlags) (eventJSON, error) {
	at := time.Now().UTC().Truncate(24 * time.Hour)
	if f.Signed != "" {
		var err error
		if at, err = time.Parse(time.DateOnly, f.Signed); err != nil {
			at, err = order.ParseInstant(f.Signed, time.LoadLocation)
		}
		if err != nil {
			return nil, fmt.Errorf("--signed: %w", err)
		}
	}
	return eventJSON{"event": "loa_signed", "loa": eventJSON{"version": f.Version, "signed": at, "signer": f.Signer}}, nil
}

type accountFlags struct {
	State  string `kong:"-"`
	Detail string `placeholder:"TEXT" help:"What differs."`
}

func (*accountFlags) usage() string { return "the state: pending, validated, failed or not_started" }

func (f *accountFlags) take(args []string, selected bool) ([]string, bool) {
	return takeLast(args, selected, &f.State, "pending", "validated", "failed", "not_started")
}

func accountChecked(_ *admin.Order, f *accountFlags) (eventJSON, error) {
	return eventJSON{"event": "account_checked", "state": f.State, "detail": f.Detail}, nil
}

func submitted(o *admin.Order, _ *noFlags) (eventJSON, error) {
	to := routing.Submitted
	if o.NumberType == routing.TollFree.String() {
		to = routing.ROCSubmitted
	}
	return eventJSON{"event": "advanced", "to": to}, nil
}

type commitmentFlags struct {
	Due     string `kong:"-"`
	Until   string `placeholder:"TIME" help:"End of the window that begins then."`
	Version string `placeholder:"NAME" help:"The carrier's name of this commitment (its times)."`
}

func (*commitmentFlags) usage() string { return "the FOC date, time and zone in quotes" }

func (f *commitmentFlags) take(args []string, selected bool) ([]string, bool) {
	return takeLast(args, selected, &f.Due)
}

func committed(o *admin.Order, f *commitmentFlags) (eventJSON, error) {
	foc := eventJSON{"version": f.Version}
	for key, text := range map[string]string{"due": f.Due, "until": f.Until} {
		if text == "" {
			continue
		}
		w, err := order.ParseWall(text)
		if err != nil {
			return nil, err
		}
		if w.Zone == "" && o.Zone != "" { // of the date before
			text += " " + o.Zone
		}
		foc[key] = text
	}
	return eventJSON{"event": "foc_received", "foc": foc}, nil
}

type exceptionFlags struct {
	Reason string `required:"" placeholder:"TEXT" help:"What is wrong, and what to correct."`
	Side   string `enum:"losing,gaining," default:"" placeholder:"SIDE" help:"Who says so: losing or gaining."`
}

func raised(kind order.ExceptionKind) func(*admin.Order, *exceptionFlags) (eventJSON, error) {
	return func(_ *admin.Order, f *exceptionFlags) (eventJSON, error) {
		e := eventJSON{"kind": kind, "reason": f.Reason}
		if f.Side != "" {
			e["side"] = f.Side
		}
		return eventJSON{"event": "exception_raised", "exception": e}, nil
	}
}

type clearingFlags struct {
	Kind string `kong:"-"`
	exceptionFlags
}

func (*clearingFlags) usage() string { return "jeopardy or conflict" }

func (f *clearingFlags) take(args []string, selected bool) ([]string, bool) {
	return takeLast(args, selected, &f.Kind, "jeopardy", "conflict")
}

func cleared(_ *admin.Order, f *clearingFlags) (eventJSON, error) {
	ev := eventJSON{"event": "exception_cleared", "kind": f.Kind, "reason": f.Reason}
	if f.Side != "" {
		ev["side"] = f.Side
	}
	return ev, nil
}

type askingFlags struct {
	Reason string `required:"" placeholder:"TEXT" help:"Why."`
	By     string `placeholder:"NAME" help:"Who wants it: customer, north, ... (whose token this is)."`
}

func wanted(event string) func(*admin.Order, *askingFlags) (eventJSON, error) {
	return func(_ *admin.Order, f *askingFlags) (eventJSON, error) {
		return eventJSON{"event": event, "by": f.By, "reason": f.Reason}, nil
	}
}

type activationFlags struct {
	Numbers []string `kong:"-"`
	Country string   `placeholder:"US" help:"Of numbers without a country code, by its two letters."`
}

func (*activationFlags) usage() string {
	return "the active numbers or ranges if only some are; that takes exactly one order"
}

// take reads the arguments after the first as numbers, unless all of them look like order IDs.
func (f *activationFlags) take(args []string, _ bool) ([]string, bool) {
	if len(args) < 2 || !slices.ContainsFunc(args[1:], func(arg string) bool {
		return strings.IndexFunc(arg, unicode.IsLetter) != 0 || strings.HasPrefix(arg, "tel:")
	}) {
		return args, true
	}
	f.Numbers = args[1:]
	return args[:1], true
}

func activated(_ *admin.Order, f *activationFlags) (eventJSON, error) {
	ev := eventJSON{"event": "activation_seen"}
	numbers, err := numbersIn(f.Numbers, f.Country)
	if len(numbers) > 0 {
		ev["numbers"] = numbers
	}
	return ev, err
}

type stateFlags struct {
	State string `kong:"-"`
}

func (*stateFlags) usage() string { return "a porting_state" }

func (f *stateFlags) take(args []string, selected bool) ([]string, bool) {
	return takeLast(args, selected, &f.State)
}

func advanced(_ *admin.Order, f *stateFlags) (eventJSON, error) {
	return eventJSON{"event": "advanced", "to": f.State}, nil
}
