package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/url"
	"strconv"
	"time"

	"github.com/speakops/sipedge/sipedge/observe/ladder"
)

type callsCmd struct {
	Number  string `short:"n" placeholder:"NUMBER" help:"Filter by called or calling number: a full E.164 number, or its last digits."`
	Trunk   string `placeholder:"TRUNK" help:"Filter by inbound trunk."`
	Side    string `enum:"legacy,speakops,none," default:"" placeholder:"SIDE" help:"Filter by where the call was routed: legacy, speakops or none."`
	Gateway string `placeholder:"GATEWAY" help:"Filter by the gateway that answered or was tried last."`
	Route   string `placeholder:"ROUTE" help:"Filter by outbound route."`
	Code    string `placeholder:"CODE" help:"Filter by final SIP response, such as 486 or 4xx."`
	Because string `placeholder:"WORD" help:"Filter by routing reason, as shown in the REASON column."`
	Outcome string `placeholder:"WORD" help:"Filter by call outcome, such as gateways_failed."`
	State   string `placeholder:"STATE" enum:"open,answered,ended,failed,refused," default:"" help:"Filter by call state: open, answered, ended, failed or refused."`
	Failed  bool   `short:"x" help:"Show only failed and refused calls."`
	Test    bool   `help:"Show only calls from test trunks."`
	Since   moment `placeholder:"TIME" help:"Show calls that started at or after this time: an RFC 3339 timestamp, or an age such as 10m."`
	Until   moment `placeholder:"TIME" help:"Show calls that started before this time."`
	Limit   int    `default:"100" placeholder:"N" help:"Maximum number of recent calls to show (default: ${default})."`
	After   string `placeholder:"CURSOR" help:"Show the next page, starting after this cursor."`
	Follow  bool   `short:"f" help:"Stream new calls until interrupted."`
	filterFlag
}

// Help implements kong.HelpProvider.
func (callsCmd) Help() string {
	return "Each edge keeps the SIP messages of active calls, failed calls, calls from test trunks, and the most recent calls on each trunk. Memory use is limited by telemetry.ladders.memory."
}

// Run implements the command.
func (c *callsCmd) Run(ctx context.Context, d *desk) error {
	query, err := c.query(time.Now())
	if err != nil {
		return badUsage{err}
	}
	if c.Follow && (len(c.Filter) > 0 || c.After != "") {
		return badUsage{errors.New("--follow cannot be combined with --filter or --after")}
	}
	edge, err := d.edge()
	if err != nil {
		return err
	}
	if c.Follow {
		return c.follow(ctx, d, query, edge.FollowCalls)
	}
	list, err := edge.Calls(ctx, query)
	if err != nil {
		return err
	}
	return d.show(list, func(p *paper) {
		var rows [][]any
		for i := range list.Calls {
			rows = append(rows, callRow(&list.Calls[i]))
		}
		p.table(callHead, rows)
		if list.More > 0 {
			p.line("%d more not shown; raise --limit or add filters", list.More)
		}
		p.nextPage(list.Paging)
		if list.Kept.Cut > 0 {
			p.line("SIP ladders truncated for lack of memory: %d; raise telemetry.ladders.memory", list.Kept.Cut)
		}
	})
}

func (c *callsCmd) query(now time.Time) (url.Values, error) {
	q := url.Values{"limit": {strconv.Itoa(c.Limit)}, "filter": c.Filter}
	for name, value := range map[string]string{
		"number": c.Number, "trunk": c.Trunk, "gateway": c.Gateway, "route": c.Route, "routing_authority": c.Side, "code": c.Code, "because": c.Because, "outcome": c.Outcome, "state": c.State, "after": c.After,
	} {
		if value != "" {
			q.Set(name, value)
		}
	}
	for name, yes := range map[string]bool{"failed": c.Failed, "test": c.Test} {
		if yes {
			q.Set(name, "true")
		}
	}
	for name, value := range map[string]moment{"since": c.Since, "until": c.Until} {
		if value == "" {
			continue
		}
		at, err := value.past(now)
		if err != nil {
			return nil, fmt.Errorf("--%s: %w", name, err)
		}
		q.Set(name, at.UTC().Format(time.RFC3339Nano))
	}
	return q, nil
}

var callHead = []string{"CALL", "STARTED", "TRUNK", "CALLER", "NUMBER", "STATE", "CODE", "ROUTE", "GATEWAY", "REASON", "OUTCOME"}

func callRow(c *ladder.Call) []any {
	code := ""
	if c.Code != 0 {
		code = strconv.Itoa(c.Code)
	}
	became := c.Outcome
	if c.Reason != "" {
		became = c.Reason
	}
	return []any{
		c.Call, instant(c.Begun), c.Trunk, c.Caller, c.PublicNumber, callState(c), code, c.Route, c.Gateway, c.Because, became,
	}
}

func callState(c *ladder.Call) cell {
	switch c.State {
	case ladder.Failed, ladder.Refused:
		return cell{string(c.State), bad}
	case ladder.Open:
		return cell{string(c.State), wary}
	}
	return cell{string(c.State), good}
}

// follow writes a line for every call that ends its setup.
func (c *callsCmd) follow(ctx context.Context, d *desk, query url.Values, calls func(context.Context, url.Values, func(ladder.Call, uint64) error) error) error {
	err := calls(ctx, query, func(one ladder.Call, missed uint64) error {
		if d.JSON {
			return json.NewEncoder(d.Out).Encode(one)
		}
		if missed > 0 {
			fmt.Fprintf(d.Out, "... calls skipped because the output could not keep up: %d\n", missed)
		}
		row := callRow(&one)
		_, err := fmt.Fprintf(d.Out, "%s  %s  %s  %s -> %s  %s %s  %s %s  %s  %s\n", row[0], row[1], row[2], orElse(one.Caller, "anonymous"), orElse(one.PublicNumber, "no number"),
			one.State, row[6], one.Route, one.Gateway, one.Because, printable(row[10].(string)))
		return err
	})
	if ctx.Err() != nil {
		return nil // it was interrupted, as it is meant to be
	}
	return err
}
