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
	{"loa", "Record a signed LOA (letter of authorization).",
		"the customer signs an LOA or replaces an earlier one", "",
		`loa o-1007 --signed 2026-02-20 --signer "Ann Lee"`, telling(letterSigned)},
	{"account", "Record the result of account validation (CSR check).",
		"the losing provider has checked the name, address, account number and PIN. A cutover can be armed only after the account is validated", "",
		`account o-1007 failed --detail "PIN mismatch"`, telling(accountChecked)},
	{"submit", "Record that the order was submitted or resubmitted.",
		"you send the order (LSR) to the losing provider, or resend it after a rejection", "a signed LOA. An order that failed account validation cannot be submitted",
		`submit o-1007`, telling(submitted)},
	{"foc", "Record a new or changed FOC date.",
		"you receive the FOC (firm order commitment). Changing the date cancels a cutover that is armed for the old date", "a submitted order",
		`foc o-1007 "2026-03-03 10:00 America/Chicago"`, telling(committed)},
	{"reject", "Record a rejection by the losing provider.",
		"the losing provider rejects the order. After you correct the order, run cutoverctl orders submit", "a submitted order",
		`reject o-1007 --reason "ZIP code mismatch; correct the service address"`, telling(raised(order.Rejection))},
	{"jeopardy", "Record that the FOC date will be missed.",
		"a carrier sends a jeopardy notice. This cancels an armed cutover", "an order whose numbers are not yet activated",
		`jeopardy o-1007 --reason "delayed by one day"`, telling(raised(order.JeopardyOf))},
	{"conflict", "Record that the port is in conflict at the NPAC.",
		"the losing provider disputes the port at the NPAC or another registry. This cancels an armed cutover", "an order whose numbers are not yet activated",
		`conflict o-1007 --side losing --reason "no authorization on file"`, telling(raised(order.ConflictOf))},
	{"clear", "Clear a jeopardy or conflict.",
		"the jeopardy or conflict is resolved. You must then arm the cutover again", "an open jeopardy or conflict. To clear a rejection, run cutoverctl orders submit",
		`clear o-1007 jeopardy --side losing --reason "back on schedule"`, telling(cleared)},
	{"cancel", "Record a request to cancel the port.",
		"the customer or a carrier withdraws the order. This cancels an armed cutover", "an order whose numbers are not yet activated. After activation, use the snapback command instead",
		`cancel o-1007 --by customer --reason "staying with the current provider"`, telling(wanted("cancel_asked"))},
	{"uncancel", "Withdraw a cancellation request.",
		"the port should proceed despite an earlier cancellation request", "an unconfirmed cancellation request",
		`uncancel o-1007`, telling(plainly("cancel_withdrawn"))},
	{"cancelled", "Record that the carriers canceled the port.",
		"the carriers confirm the cancellation", "a recorded cancellation request or an open conflict",
		`cancelled o-1007`, telling(plainly("cancel_confirmed"))},
	{"activated", "Record that numbers are active at the gaining provider.",
		"the carrier or the NPAC confirms activation. The cutover settles once all numbers are active", "an order with an FOC date",
		`activated o-1007 +12025550100`, telling(activated)},
	{"snapback", "Record a snapback to the losing provider.",
		"the port itself must be reversed. To reroute calls only, run cutoverctl rollback", "activated numbers",
		`snapback o-1007 --reason "ported without authorization"`, telling(wanted("snapback_asked"))},
	{"advance", "Move an order to a state that has no dedicated command.",
		"a carrier reports one of these states: validating, released, cpr_scheduled, ported_out or settled. You can also use it to reopen a closed order as a draft", "a valid transition from the order's current state",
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
	Args  []string `arg:"" optional:"" name:"order" help:"One or more order IDs. If the command takes a value (see above), put it after the IDs."`
	Flags F        `embed:""`
	Yes   bool     `short:"y" help:"Skip the confirmation prompt when changing several orders."`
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
	text := "Use this command when " + c.about.when + ".\n\n"
	if c.about.needs != "" {
		text += "Requires " + c.about.needs + ".\n\n"
	}
	if v, ok := any(&c.Flags).(eventValue); ok {
		text += "After the order IDs, specify " + v.usage() + ".\n\n"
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
			return badUsage{fmt.Errorf("after the order IDs, specify %s; for example: cutoverctl orders %s", v.usage(), c.about.example)}
		}
	}
	if selected == (len(ids) > 0) {
		return badUsage{errors.New("specify order IDs or a selection (--all, --due, --customer or --losing), but not both")}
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
	if err := d.answered(&o, eventFlagNames.translate(err)); err != nil {
		return err
	}
	d.showNextStep(ctx, edge, &o)
	return nil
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
	Signed  string `placeholder:"TIME" help:"Signature date, such as 2026-02-20 or 2026-02-20T15:04:05Z (default: today)."`
	Signer  string `placeholder:"NAME" help:"Name of the signer."`
	Version string `placeholder:"NAME" help:"Version label for this LOA (default: the signature time)."`
}

func letterSigned(_ *admin.Order, f *letterFlags) (eventJSON, error) {
	at := time.Now().UTC().Truncate(24 * time.Hour)
	if f.Signed != "" {
		var err error
		if at, err = time.Parse(time.DateOnly, f.Signed); err != nil {
			at, err = order.ParseInstant(f.Signed, time.LoadLocation)
		}
		if err != nil {
			return nil, fmt.Errorf("--signed: invalid date %.40q; use a date such as 2026-02-20, or a time such as 2026-02-20T15:04:05Z", f.Signed)
		}
	}
	return eventJSON{"event": "loa_signed", "loa": eventJSON{"version": f.Version, "signed": at, "signer": f.Signer}}, nil
}

type accountFlags struct {
	State  string `kong:"-"`
	Detail string `placeholder:"TEXT" help:"Details, such as the field that did not match."`
}

func (*accountFlags) usage() string { return "the result: pending, validated, failed or not_started" }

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
	Until   string `placeholder:"TIME" help:"End of the FOC window."`
	Version string `placeholder:"NAME" help:"Carrier's version label for this FOC (default: based on the FOC date)."`
}

func (*commitmentFlags) usage() string {
	return "the FOC date, time and time zone as one quoted argument"
}

func (f *commitmentFlags) take(args []string, selected bool) ([]string, bool) {
	ids, ok := takeLast(args, selected, &f.Due)
	if ok && len(ids) > 1 && slices.ContainsFunc(ids[1:], isDate) && !isDate(f.Due[:min(len(f.Due), len(time.DateOnly))]) {
		return nil, false // the date and the time were given as separate arguments
	}
	return ids, ok
}

func isDate(text string) bool {
	_, err := time.Parse(time.DateOnly, text)
	return err == nil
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
	Reason string `required:"" placeholder:"TEXT" help:"Description of the problem or its resolution."`
	Side   string `enum:"losing,gaining," default:"" placeholder:"SIDE" help:"Provider that reported the problem: losing or gaining."`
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
	Reason string `required:"" placeholder:"TEXT" help:"Reason for the request."`
	By     string `placeholder:"NAME" help:"Who made the request, such as \"customer\" or a carrier name (default: the name on your token)."`
}

func wanted(event string) func(*admin.Order, *askingFlags) (eventJSON, error) {
	return func(_ *admin.Order, f *askingFlags) (eventJSON, error) {
		return eventJSON{"event": event, "by": f.By, "reason": f.Reason}, nil
	}
}

type activationFlags struct {
	Numbers []string `kong:"-"`
	Country string   `placeholder:"US" help:"Two-letter country code for numbers in national format."`
}

func (*activationFlags) usage() string {
	return "the activated numbers or ranges (only for a partial activation of a single order)"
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

func (*stateFlags) usage() string { return "the new porting_state" }

func (f *stateFlags) take(args []string, selected bool) ([]string, bool) {
	return takeLast(args, selected, &f.State)
}

func advanced(_ *admin.Order, f *stateFlags) (eventJSON, error) {
	return eventJSON{"event": "advanced", "to": f.State}, nil
}
