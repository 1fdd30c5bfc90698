package main

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/speakops/sipedge/cmd/internal/input"
	"github.com/speakops/sipedge/sipedge/admin"
)

// emergencyTimeout bounds the wait for each edge, so that one that is down does not delay the report.
const emergencyTimeout = 4 * time.Second

type emergencyCmd struct {
	Targets []string `arg:"" optional:"" name:"target" placeholder:"CUTOVER|NUMBER" help:"Cutovers, phone numbers or ranges. Omit them to list the active emergency switches."`
	To      string   `xor:"action" placeholder:"SIDE" help:"Side to route calls to: legacy or speakops."`
	For     string   `default:"1h" placeholder:"DURATION" help:"How long the emergency routing lasts, up to 24h (default: ${default})."`
	End     bool     `xor:"action" help:"Turn off the emergency switch for these cutovers or numbers."`
	Reason  string   `placeholder:"REASON" help:"Reason to include in the alert and the journal. Required."`
	Yes     bool     `short:"y" hidden:"" help:"Has no effect; this command never prompts."`
}

// Help implements kong.HelpProvider.
func (emergencyCmd) Help() string {
	return `Use this command when a rollback is not possible, for example because Redis or an edge is down. No approval is required.
The request goes to every edge in your configuration file, and each edge forwards it to its peers.
The on-call engineer is paged. An emergency switch expires automatically, so follow up with a rollback.
Exits with status 3 if an edge was not reached.

  cutoverctl emergency c-7 --to legacy --for 1h --reason "SpeakOps is down"
  cutoverctl emergency c-7 --end --reason "rolled back"`
}

// Run implements the command.
func (c *emergencyCmd) Run(ctx context.Context, d *desk) error {
	if len(c.Targets) == 0 && c.To == "" && !c.End {
		return listEmergencies(ctx, d)
	}
	request, err := c.request()
	if err != nil {
		return badUsage{err}
	}
	result, err := sendEverywhere(ctx, d, request)
	if err != nil {
		return err
	}
	if err := d.show(result, func(p *paper) { drawEmergency(p, &result) }); err != nil {
		return err
	}
	switch {
	case slices.ContainsFunc(result.Edges, func(e admin.EmergencyEdge) bool { return !e.Reached }):
		return silent(exitUnreachable)
	case len(result.Skipped) > 0:
		return silent(exitFailed)
	}
	return nil
}

func (c *emergencyCmd) request() (admin.EmergencyRequest, error) {
	r := admin.EmergencyRequest{EmergencyTargets: admin.EmergencyTargets{ID: rand.Text(), Reason: c.Reason}, To: c.To}
	var missing []string
	if len(c.Targets) == 0 {
		missing = append(missing, "a cutover or number")
	}
	if c.To != "legacy" && c.To != "speakops" && !c.End {
		missing = append(missing, "--to legacy or --to speakops")
	}
	if c.Reason == "" {
		missing = append(missing, "--reason")
	}
	if len(missing) > 0 {
		return r, errors.New("missing " + strings.Join(missing, ", "))
	}
	length, err := parseSpan(c.For)
	if err != nil || length <= 0 {
		return r, fmt.Errorf("--for: invalid duration %.40q; use the form 30m or 2h", c.For)
	}
	r.For = length.String()
	for _, target := range c.Targets {
		if strings.Trim(target, "+0123456789()-. ") == "" {
			r.Numbers = append(r.Numbers, input.Number(target))
		} else {
			r.Cutovers = append(r.Cutovers, target)
		}
	}
	return r, nil
}

// sendEverywhere sends a request to all configured edges at once and merges their reports. It fails
// only if no edge applied it.
func sendEverywhere(ctx context.Context, d *desk, request admin.EmergencyRequest) (merged admin.EmergencyResult, err error) {
	s, err := d.settings()
	if err != nil {
		return merged, err
	}
	places := []place{s.find(d.Edge)}
	for _, e := range s.Edges {
		if e.URL != places[0].URL {
			places = append(places, s.withIdentity(e))
		}
	}
	ctx, cancel := context.WithTimeout(ctx, emergencyTimeout)
	defer cancel()
	results, errs := make([]admin.EmergencyResult, len(places)), make([]error, len(places))
	var wg sync.WaitGroup
	for i, at := range places {
		edge, err := d.ask(s, at)
		if errs[i] = err; err == nil {
			wg.Go(func() { results[i], errs[i] = edge.SwitchEmergency(ctx, request) })
		}
	}
	wg.Wait()
	applied := slices.Index(errs, nil)
	if applied < 0 { // a refusal explains more than a timeout
		return merged, errs[max(0, slices.IndexFunc(errs, func(err error) bool { return codeOf(err) != exitUnreachable }))]
	}
	merged = results[applied]
	edges := map[string]admin.EmergencyEdge{}
	for i := range results {
		for _, e := range results[i].Edges {
			if !edges[e.Edge].Reached {
				edges[e.Edge] = e
			}
		}
	}
	merged.Edges = slices.SortedFunc(maps.Values(edges), func(a, b admin.EmergencyEdge) int { return cmp.Compare(a.Edge, b.Edge) })
	return merged, nil
}

func drawEmergency(p *paper, r *admin.EmergencyResult) {
	if sw := &r.Switch; sw.To == "none" {
		p.line("Emergency routing ended for %s.", count(sw.Count, "number"))
	} else {
		p.line("Calls to %s go to %s until %s.", count(sw.Count, "number"), p.in(bold, sw.To), instant(sw.Until.Truncate(time.Second)))
	}
	var rows [][]any
	for _, e := range r.Edges {
		state := cell{"applied", good}
		if !e.Reached {
			state = cell{"NOT REACHED", bad}
		}
		rows = append(rows, []any{e.Edge, state, e.Problem})
	}
	p.table([]string{"EDGE", "STATUS", ""}, rows)
	for _, n := range slices.Sorted(maps.Keys(r.Skipped)) {
		p.line("%s", p.in(bad, fmt.Sprintf("%s was skipped (%s); see: cutoverctl explain %[1]s", n, r.Skipped[n])))
	}
	if slices.ContainsFunc(r.Edges, func(e admin.EmergencyEdge) bool { return !e.Reached }) {
		p.line("%s", p.in(wary, "Edges that were not reached will apply the change when they reconnect to another edge or to Redis."))
	}
}

func listEmergencies(ctx context.Context, d *desk) error {
	edge, err := d.edge()
	if err != nil {
		return err
	}
	all, err := edge.EmergencySwitches(ctx)
	if err != nil {
		return err
	}
	return d.show(admin.EmergencyList{Switches: all}, func(p *paper) {
		if len(all) == 0 {
			p.line("No emergency switch is in effect.")
			return
		}
		var rows [][]any
		for _, sw := range all {
			targets := cmp.Or(strings.Join(sw.Cutovers, " "), strings.Join(sw.Numbers[:min(3, len(sw.Numbers))], " "))
			rows = append(rows, []any{targets, sw.Count, cell{sw.To, wary}, instant(sw.Until.Truncate(time.Second)), sw.By, sw.Reason})
		}
		p.table([]string{"TARGETS", "NUMBERS", "TO", "UNTIL", "BY", "REASON"}, rows)
	})
}
