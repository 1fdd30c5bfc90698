package main

import (
	"context"
	"strings"

	"github.com/speakops/sipedge/sipedge/admin"
)

// journalCmd groups what concerns the journal.
type journalCmd struct {
	Show   journalShowCmd   `cmd:"" default:"withargs" help:"List journal entries, oldest first."`
	Verify journalVerifyCmd `cmd:"" help:"Verify the journal's hashes. Exits with code 1 if an entry is missing or was modified."`
	Export journalExportCmd `cmd:"" help:"Export the journal and each order's number list as input for the sipedge audit command."`
}

type journalShowCmd struct {
	Cutover string `placeholder:"CUTOVER" help:"Show only entries for this cutover."`
	After   string `placeholder:"ID" help:"Start after this entry ID. Use --after=-N to show the last N entries."`
	Limit   int    `default:"1000" placeholder:"N" help:"Show at most N entries, or all if N is 0 (default: ${default})."`
	filterFlag
}

// Run asks page by page.
func (c *journalShowCmd) Run(ctx context.Context, d *desk) error {
	edge, err := d.edge()
	if err != nil {
		return err
	}
	out := admin.JournalPage{Entries: []admin.JournalEntry{}, Next: c.After}
	for more := true; more; more = out.Next != "" && (c.Limit == 0 || len(out.Entries) < c.Limit) {
		var page admin.JournalPage
		query := admin.ListQuery{Selection: admin.Selection{Filter: c.Filter, After: out.Next}, Limit: 500}
		if err := edge.Get(ctx, "/v1/journal", query.Values(), &page); err != nil {
			return err
		}
		for _, e := range page.Entries {
			if c.Cutover == "" || e.Cutover == c.Cutover {
				out.Entries = append(out.Entries, e)
			}
		}
		out.Next = page.Next
	}
	if c.Limit > 0 && len(out.Entries) > c.Limit {
		out.Entries = out.Entries[:c.Limit]
		out.Next = out.Entries[c.Limit-1].ID
	}
	return d.show(out, func(p *paper) {
		var rows [][]any
		for _, e := range out.Entries {
			rows = append(rows, []any{e.ID, instant(e.At), cell{e.Kind, bold}, e.Cutover, e.Who, details(&e)})
		}
		p.table([]string{"ENTRY", "TIME", "KIND", "CUTOVER", "BY", "DETAILS"}, rows)
		if out.Next != "" {
			p.line("%s", p.in(faint, "More entries may follow. Next page: --after "+out.Next))
		}
	})
}

// details is what an entry says beside its columns.
func details(e *admin.JournalEntry) string {
	var all []string
	for _, f := range e.Fields {
		switch f.Name {
		case "kind", "at", "who", "cutover":
		default:
			if len(f.Value) > 60 {
				f.Value = f.Value[:60] + "..."
			}
			all = append(all, f.Name+"="+f.Value)
		}
	}
	return strings.Join(all, " ")
}

type journalVerifyCmd struct{}

// Run implements the command.
func (c *journalVerifyCmd) Run(ctx context.Context, d *desk) error {
	edge, err := d.edge()
	if err != nil {
		return err
	}
	v, err := edge.VerifyJournal(ctx)
	if err != nil {
		return err
	}
	err = d.show(v, func(p *paper) {
		p.line("%d entries from %s to %s, %s", v.Count, p.in(plain, v.First), p.in(plain, v.Head), count(v.Generations, "generation"))
		p.line("head hash %s", p.in(faint, v.HeadHash))
		for _, b := range v.Breaks {
			p.line("%s", p.in(bad, "broken: "+b))
		}
		for _, l := range v.Lost {
			p.line("%s", p.in(wary, "lost in a Redis failover: "+l))
		}
		for _, gap := range v.Gaps {
			p.line("%s", p.in(wary, "incomplete: "+gap))
		}
		switch {
		case len(v.Breaks) > 0, len(v.Gaps) > 0:
		case v.Whole:
			p.line("%s", p.in(good, "intact: all hashes are valid and no entries are missing"))
		default:
			p.line("%s", p.in(wary, "intact, but the oldest entries were trimmed from Redis; they remain in each edge's local journal"))
		}
	})
	if err == nil && len(v.Breaks) > 0 {
		return silent(exitFailed)
	}
	return err
}
