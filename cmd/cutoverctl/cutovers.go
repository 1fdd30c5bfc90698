package main

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/sipedge/admin"
	"github.com/speakops/sipedge/sipedge/admin/brief"
	"github.com/speakops/sipedge/sipedge/admin/client"
)

// cutoversCmd groups what is done to cutovers as documents.
type cutoversCmd struct {
	Show   cutoversShowCmd   `cmd:"" default:"withargs" help:"List cutovers, or show one in detail."`
	Delete cutoversDeleteCmd `cmd:"" help:"Delete a cutover that was created by mistake."`
}

type cutoversDeleteCmd struct {
	Cutover string `arg:"" placeholder:"CUTOVER" help:"Cutover ID."`
	deleting
}

// Run implements the command.
func (c *cutoversDeleteCmd) Run(ctx context.Context, d *desk) error {
	return c.run(ctx, d, "cutover "+c.Cutover, c.Cutover, (*client.Client).DeleteCutover)
}

// deleting is what the commands that delete plans have in common.
type deleting struct {
	Reason string `required:"" placeholder:"REASON" help:"Reason to record in the journal."`
	Yes    bool   `short:"y" help:"Skip both confirmation prompts."`
}

func (c *deleting) run(ctx context.Context, d *desk, what, id string, remove func(*client.Client, context.Context, string, string) error) error {
	edge, err := d.edge()
	if err != nil {
		return err
	}
	if err := d.sure(c.Yes, "Was "+what+" created by mistake?"); err != nil {
		return err
	}
	if err := d.sure(c.Yes, "Permanently delete "+what+" and its approvals?"); err != nil {
		return err
	}
	if err := remove(edge, ctx, id, c.Reason); err != nil {
		return err
	}
	return d.show(admin.Deleted{Deleted: id}, func(p *paper) { p.line("Deleted %s. Its history remains in the journal.", p.in(plain, what)) })
}

type cutoversShowCmd struct {
	Cutover string `arg:"" optional:"" placeholder:"CUTOVER" help:"Show this cutover in detail."`
	listFlags
}

// Run implements the command.
func (c *cutoversShowCmd) Run(ctx context.Context, d *desk) error {
	edge, err := d.edge()
	if err != nil {
		return err
	}
	if c.Cutover != "" {
		one, err := edge.Cutover(ctx, c.Cutover)
		if err != nil {
			return err
		}
		return d.show(one, func(p *paper) { drawCutover(p, &one) })
	}
	var list admin.CutoverList
	if err := c.get(ctx, d, "/v1/cutovers", &list); err != nil {
		return err
	}
	return d.show(list, func(p *paper) {
		var rows [][]any
		for _, x := range list.Cutovers {
			rows = append(rows, []any{x.Cutover, x.Order, phaseOf(&x), x.Count, x.Holder, x.Mode, order.InZone(flipAt(&x), locationOf(x.Zone)), waiting(x.Pending)})
		}
		p.table([]string{"CUTOVER", "ORDER", "PHASE", "NUMBERS", "ROUTED TO", "MODE", "FLIP", "WAITING FOR"}, rows)
		p.nextPage(list.Paging)
	})
}

func flipAt(x *admin.Cutover) string {
	if x.At == nil || x.Held != nil {
		return ""
	}
	return instant(*x.At)
}

func waiting(p *admin.Pending) string {
	if p == nil {
		return ""
	}
	return strings.Join(p.Waiting, " ")
}

// phaseOf returns the phase of a cutover, with what it waits for or what is wrong.
func phaseOf(x *admin.Cutover) cell {
	switch verdict := brief.Verdict(x); {
	case x.Held != nil:
		return cell{x.Phase + " (held)", wary}
	case x.Requested != "":
		return cell{x.Phase + " (needs approval)", wary}
	case brief.RollingBack(x):
		return cell{x.Phase + " (rolling back)", wary}
	case verdict.Class == "bad":
		return cell{x.Phase + " (" + x.Watch.Finding + ")", bad}
	case x.E911Open:
		return cell{x.Phase + " (E911 unconfirmed)", wary}
	}
	return shadedPhase(x.Phase)
}

func shadedPhase(phase string) cell {
	switch phase {
	case "armed", "flipped", "settled":
		return cell{phase, good}
	case "arming", "cancelling":
		return cell{phase, wary}
	case "rolled_back":
		return cell{phase, bad}
	}
	return cell{phase, plain}
}

func drawCutover(p *paper, x *admin.Cutover) {
	drawFacts(p, x)
	drawNext(p, x.Next)
}

// drawFacts is a cutover without what leads on from it.
func drawFacts(p *paper, x *admin.Cutover) {
	p.inZoneOf(x.Zone)
	at := flipAt(x)
	if x.AtSaid != "" && x.Zone == "" && at != "" { // an edge that names no zone
		at = x.AtSaid
	}
	holder := x.Holder
	if brief.RollingBack(x) {
		back := x.Steps[len(x.Steps)-1]
		holder = back.Authority + " from " + instant(back.At) + " (" + x.Holder + " until then)"
	}
	p.pairs("cutover", cell{x.Cutover, bold}, "order", x.Order, "phase", phaseOf(x), "numbers", x.Count,
		"purpose", x.Purpose, "mode", x.Mode, "window", instant(x.Open)+" to "+instant(x.Close), "flip", at,
		"routed to", cell{holder, bold}, "plan", "version "+drawCount(x.Plan)+", by "+orElse(x.Author, "unknown"))
	for _, s := range x.Steps {
		p.line("  calls go to %s starting %s", p.in(bold, s.Authority), p.in(plain, instant(s.At)))
	}
	if w := x.Pending; w != nil {
		p.line("%s", p.in(wary, "a change by "+w.Proposer+" is pending until "+instant(w.Deadline)+", waiting for "+strings.Join(w.Waiting, " ")))
	}
	if h := x.Held; h != nil {
		p.line("%s", p.in(wary, strings.TrimSuffix("held by "+h.By+" since "+instant(h.Since)+": "+h.Reason, ": ")))
	}
	if x.Requested != "" {
		p.line("%s", p.in(wary, "waiting for approval, requested by "+x.Requested))
	}
	for _, a := range x.Approvals {
		if strings.HasPrefix(a.Void, "it was used") {
			p.line("%s", p.in(faint, approvalOf(a.Action)+" by "+a.By+" at "+instant(a.At)+" (used)"))
			continue
		}
		if a.Void != "" {
			p.line("%s", p.in(faint, approvalOf(a.Action)+" by "+a.By+" at "+instant(a.At)+", no longer valid: "+a.Void))
			continue
		}
		p.line("%s", p.in(good, approvalOf(a.Action)+" by "+a.By+" at "+instant(a.At)+", valid until "+instant(a.Expires)))
	}
	if x.Rehearsed != nil {
		p.line("rehearsed at %s", p.in(plain, instant(*x.Rehearsed)))
	}
	if f := x.FirstCall; f != nil && (x.Phase == "flipped" || x.Phase == "settled") && !brief.RollingBack(x) {
		p.line("%s", p.in(firstCall(f).shade, firstCall(f).text+": "+instant(f.At)+" on "+f.Edge+" ("+f.Call+")"))
	}
	if x.Watch != nil {
		drawWatch(p, x)
	}
	for _, text := range brief.Caveats(x) {
		p.line("%s", p.in(wary, text))
	}
}

// approvalOf names the approval of an action.
func approvalOf(action string) string {
	if action == "arm" {
		return "approved"
	}
	return action + " approved"
}

// firstCall says whether the new side has answered one.
func firstCall(f *admin.FirstCall) cell {
	if f.Failed != "" {
		return cell{"no call answered on the new side yet; the first call failed (" + f.Failed + ")", bad}
	}
	return cell{"first call answered on the new side", good}
}

// leadOn names the commands that lead on from a cutover, for people, but for the one that
// has just been done. That they are not known is no fault of what was asked.
func (d *desk) leadOn(ctx context.Context, edge *client.Client, done, cutover string) {
	if d.JSON {
		return
	}
	if x, err := edge.Cutover(ctx, cutover); err == nil {
		next := slices.DeleteFunc(x.Next, func(n admin.Next) bool { return n.Command == "cutoverctl "+done+" "+cutover })
		drawNext(d.paper(d.Out, x), next)
	}
}

// drawNext names the commands that lead on, ready to be copied.
func drawNext(p *paper, next []admin.Next) {
	for i, n := range next {
		word := "next"
		if i > 0 {
			word = "or  "
		}
		p.line("%s  %s  %s", p.in(faint, word), p.in(bold, n.Command), p.in(faint, "# "+n.For))
	}
}

func drawRevision(r *admin.RevisionRef) string {
	text := "revision " + drawCount(r.Number) + " (" + r.ID + ")"
	if !r.Since.IsZero() {
		text += " since " + instant(r.Since)
	}
	return text
}

func drawCount[T uint64 | int](n T) string {
	return fmt.Sprint(n)
}
