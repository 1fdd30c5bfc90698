package main

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"os"
	"time"

	"github.com/speakops/sipedge/cmd/internal/backup"
	"github.com/speakops/sipedge/cmd/internal/progress"
	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/routing/e164"
	"github.com/speakops/sipedge/sipedge/admin"
	"github.com/speakops/sipedge/sipedge/admin/client"
)

type restoreCmd struct {
	File   string `arg:"" type:"path" placeholder:"FILE" help:"Backup file created by cutoverctl backup."`
	DryRun bool   `help:"Show what would be restored without making changes."`
	Yes    bool   `short:"y" help:"Skip the confirmation prompt."`
}

// Help implements kong.HelpProvider.
func (restoreCmd) Help() string {
	return `Use this command after Redis has lost all data. Start the edges, with or without their data directories, and connect to
an edge that has redis.writer set. The command restores numbers, then the cutover state (which edges need to take calls),
and then orders, plans and approvals. Newer data in Redis or on an edge is kept. If the restore is interrupted, run the
same command again.`
}

// Run checks the whole file before anything is written.
func (c *restoreCmd) Run(ctx context.Context, d *desk) error {
	file, err := os.Open(c.File)
	if err != nil {
		return badUsage{err}
	}
	defer file.Close()
	b, err := backup.Read(file, nil)
	if err != nil {
		return fmt.Errorf("%s: %w; nothing was restored", c.File, err)
	}
	edge, err := d.edge()
	if err != nil {
		return err
	}
	r := &restoring{desk: d, edge: edge, file: file, b: b, holders: b.Holders(time.Now())}
	if r.of.Committed, err = json.Marshal(b.Committed); err != nil {
		return err
	}
	r.of.At, r.of.Generation, r.of.Journal = b.At, b.Generation, b.Journal
	if r.Plan, err = edge.PlanRestore(ctx, r.of); err != nil {
		return err
	}
	if c.DryRun {
		return d.show(r, r.drawPlan)
	}
	if !c.Yes {
		r.drawPlan(d.paper(d.Err, r))
	}
	if err := d.sure(c.Yes, fmt.Sprintf("Restore this backup using the edge at %s? Newer data in Redis is kept.", edge.Edge())); err != nil {
		return err
	}
	if err := r.run(ctx); err != nil {
		return fmt.Errorf("%w; run the same command again to resume the restore", err)
	}
	if err := r.journal(ctx); err != nil {
		return fmt.Errorf("numbers and orders are restored, but the journal is not: %w; run the same command again", err)
	}
	if err := r.history(ctx); err != nil {
		return fmt.Errorf("restored everything except the number history: %w; run the same command again against an edge with the same version as cutoverctl", err)
	}
	if err := d.show(r, r.drawOutcome); err != nil {
		return err
	}
	if len(r.Differ) > 0 {
		return silent(exitFailed)
	}
	return nil
}

// restoring is a restore under way.
type restoring struct {
	desk    *desk
	edge    *client.Client
	file    *os.File
	b       *backup.Contents
	of      admin.RestoreOf
	holders map[routing.PublicNumber]routing.RoutingAuthority // of numbers in live cutovers, by now

	Plan      admin.RestorePlan       `json:"plan"`
	Written   int                     `json:"numbers_written"`
	Kept      int                     `json:"numbers_kept"`
	History   int                     `json:"history_entries"`
	Journal   int                     `json:"journal_entries"`
	Documents admin.RestoredDocuments `json:"documents"`
	Differ    []admin.DifferentSide   `json:"differ"`
	NotReady  string                  `json:"not_ready,omitempty"`
}

func (r *restoring) drawPlan(p *paper) {
	p.line("%s: %s", r.file.Name(), describe(r.b))
	p.line("%s", r.Plan.Says)
	if len(r.b.Committed.Schedule) == 0 || r.Plan.Chain == "kept" {
		return
	}
	var rows [][]any
	now := time.Now()
	for i := range r.b.Committed.Schedule {
		live := &r.b.Committed.Schedule[i]
		next, passed := "", cell{}
		for _, turn := range live.Turns {
			switch {
			case turn.At.After(now) && next == "":
				next = turn.Authority.String() + " at " + instant(turn.At)
			case turn.At.After(r.b.At) && !turn.At.After(now):
				passed = cell{"the flip at " + instant(turn.At) + " is now in the past and will be applied. " +
					"If you canceled or moved that flip after the backup, run: cutoverctl rollback " + string(live.ID), wary}
			}
		}
		rows = append(rows, []any{live.ID, live.Count, live.At(now), next, passed})
	}
	p.table([]string{"CUTOVER", "NUMBERS", "ROUTED TO", "NEXT", ""}, rows)
}

// Bounds of what is sent at once.
const (
	restoreRows  = 5000
	restoreBytes = 8 << 20
)

func (r *restoring) run(ctx context.Context) error {
	if r.Plan.Chain == "kept" {
		for more := true; more; { // what this edge has is newer than any backup
			some, err := r.edge.ReapplyLost(ctx)
			if err != nil {
				return err
			}
			more = some.More
		}
	}
	if err := r.numbers(ctx); err != nil {
		return err
	}
	plan, err := r.edge.RestoreChain(ctx, r.of)
	if err != nil || plan.Chain == "kept" {
		return err
	}
	if err := r.documents(ctx); err != nil {
		return err
	}
	return r.ready(ctx)
}

func (r *restoring) numbers(ctx context.Context) error {
	if _, err := r.file.Seek(0, 0); err != nil {
		return err
	}
	bar := progress.New(r.b.Found.Numbers, r.desk.Err)
	defer bar.End()
	var page bytes.Buffer
	rows := 0
	send := func() error {
		if rows == 0 {
			return nil
		}
		n, err := r.edge.RestoreNumbers(ctx, page.String())
		if err != nil {
			return err
		}
		bar.Add(rows)
		r.Written, r.Kept, rows = r.Written+n.Written, r.Kept+n.Kept, 0
		page.Reset()
		for _, x := range n.Differ {
			known, err := e164.Parse(x.PublicNumber)
			if _, live := r.holders[known]; err != nil || !live { // the chain has the others
				r.Differ = append(r.Differ, x)
			}
		}
		return nil
	}
	_, err := backup.Read(r.file, func(line []byte) error {
		row, err := backup.Row(line, r.holders)
		if err != nil {
			return err
		}
		page.Write(row)
		page.WriteByte('\n')
		if rows++; rows == restoreRows {
			return send()
		}
		return nil
	})
	if err == nil {
		err = send()
	}
	return err
}

// documents sends the lists of live cutovers first: no edge joins without them.
func (r *restoring) documents(ctx context.Context) error {
	next := admin.RestoringDocuments{Revision: string(r.b.Committed.ID)}
	size := 0
	send := func() error {
		n, err := r.edge.RestoreDocuments(ctx, next)
		r.Documents.Written, r.Documents.Kept = r.Documents.Written+n.Written, r.Documents.Kept+n.Kept
		next.Lists, next.Documents, size = nil, nil, 0
		return err
	}
	for _, l := range r.b.Lists {
		text := l.Encode()
		if next.Lists, size = append(next.Lists, text), size+len(text); size > restoreBytes {
			if err := send(); err != nil {
				return err
			}
		}
	}
	for _, one := range r.b.Documents {
		next.Documents, size = append(next.Documents, admin.RestoringDocument{Kind: one.Kind, ID: one.ID, Bytes: one.Bytes, Revision: one.Revision}), size+len(one.Bytes)
		if size > restoreBytes {
			if err := send(); err != nil {
				return err
			}
		}
	}
	next.Last = true
	return send()
}

// joinWithin is how long an edge may take to join the restored chain.
const joinWithin = 30 * time.Second

// ready waits until the edge takes calls again.
func (r *restoring) ready(ctx context.Context) error {
	for end := time.Now().Add(joinWithin); ; {
		x, err := r.edge.Ready(ctx)
		if err != nil {
			return err
		}
		r.NotReady = ""
		for _, reason := range x.Reasons {
			r.NotReady = orElse(reason.Detail, reason.Because)
		}
		if x.Ready {
			_, err = r.edge.RestoreChain(ctx, r.of) // lost edges leave the fleet
			return err
		}
		if time.Now().After(end) {
			return nil
		}
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-time.After(200 * time.Millisecond):
		}
	}
}

// mostDiffering bounds how many numbers are named.
const mostDiffering = 100

func (r *restoring) drawOutcome(p *paper) {
	p.line("%s written, %d skipped (newer in Redis); %s written, %d skipped", count(r.Written, "number"), r.Kept, count(r.Documents.Written, "document"), r.Documents.Kept)
	if r.Journal > 0 {
		p.line("journal entries restored: %d", r.Journal)
	}
	if r.History > 0 {
		p.line("%s added to the number history", count(r.History, "change"))
	}
	for i, x := range r.Differ {
		if i == mostDiffering {
			p.line("%s", p.in(bad, fmt.Sprintf("%d more not shown; use --json to list all", len(r.Differ)-i)))
			break
		}
		p.line("%s", p.in(bad, fmt.Sprintf("%s is routed to %s, but the backup routes it to %s", x.PublicNumber, x.Here, x.Backup)))
	}
	if len(r.Differ) > 0 {
		p.line("%s", p.in(wary, "These records are newer than the backup and were kept. To change their routing, run: cutoverctl switch NUMBER --to SIDE --reason REASON"))
	}
	if r.NotReady != "" {
		p.line("%s", p.in(wary, "This edge is not taking calls yet: "+r.NotReady))
	}
}
