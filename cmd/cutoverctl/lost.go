package main

import (
	"context"
	"encoding/json"
	"fmt"
	"time"

	"github.com/speakops/sipedge/sipedge/admin"
)

type numbersLostCmd struct {
	Limit int    `default:"1000" placeholder:"N" help:"Show at most N records (default: ${default}). The total includes records not shown."`
	Rows  bool   `help:"Print JSON Lines as input for the sipedge numbers reapply command. Use this flag if redis.writer is not configured on any edge."`
	After string `placeholder:"CURSOR" help:"Show the next page, starting after this cursor."`
	filterFlag
}

// Run lists what Redis has lost and the edge still has.
func (c *numbersLostCmd) Run(ctx context.Context, d *desk) error {
	edge, err := d.edge()
	if err != nil {
		return err
	}
	var page admin.LostPage
	query := admin.ListQuery{Selection: admin.Selection{Filter: c.Filter, After: c.After}, Limit: c.Limit}
	if err := edge.Get(ctx, "/v1/lost-numbers", query.Values(), &page); err != nil {
		return err
	}
	if c.Rows {
		return c.rows(d, page.Numbers)
	}
	return d.show(page, func(p *paper) {
		rows := make([][]any, len(page.Numbers))
		for i := range page.Numbers {
			r := &page.Numbers[i]
			what := r.RoutingAuthority
			if r.Deleted {
				what = "deleted"
			}
			rows[i] = []any{r.PublicNumber, what, r.PortingState, r.CustomerAssignment, time.UnixMicro(int64(r.Revision)).UTC().Format(time.RFC3339)}
		}
		p.table([]string{"NUMBER", "AUTHORITY", "STATE", "CUSTOMER", "WRITTEN"}, rows)
		p.nextPage(page.Paging)
		p.line("Redis is missing %s, which this edge still serves from memory. To restore missing records: cutoverctl numbers reapply", count(page.Count, "record"))
	})
}

// rows writes records as files of numbers have them: every value a string.
func (c *numbersLostCmd) rows(d *desk, all []admin.LostRecord) error {
	deleted := 0
	for i := range all {
		if all[i].Deleted {
			deleted++
			continue
		}
		text, err := json.Marshal(all[i].NumberRecord)
		if err != nil {
			return err
		}
		var fields map[string]any
		if err := json.Unmarshal(text, &fields); err != nil {
			return err
		}
		fields["revision"] = fmt.Sprint(all[i].Revision)
		if text, err = json.Marshal(fields); err != nil {
			return err
		}
		if _, err := fmt.Fprintf(d.Out, "%s\n", text); err != nil {
			return err
		}
	}
	if deleted > 0 {
		fmt.Fprintf(d.Err, "%s omitted from the output; delete those numbers manually, or run cutoverctl numbers reapply on an edge that has redis.writer set\n", count(deleted, "deletion"))
	}
	return nil
}

type numbersReapplyCmd struct {
	Yes bool `short:"y" help:"Skip the confirmation prompt."`
}

// Run has the edge write again what Redis has lost, until nothing is left.
func (c *numbersReapplyCmd) Run(ctx context.Context, d *desk) error {
	edge, err := d.edge()
	if err != nil {
		return err
	}
	page, err := edge.LostNumbers(ctx, 1)
	if err != nil {
		return err
	}
	if page.Count > 0 {
		question := fmt.Sprintf("Write %s from this edge back to Redis? Newer records in Redis are kept.", count(page.Count, "record"))
		if err := d.sure(c.Yes, question); err != nil {
			return err
		}
	}
	var all admin.Reapplied
	for more := page.Count > 0; more; more = all.More {
		some, err := edge.ReapplyLost(ctx)
		if err != nil {
			return err
		}
		all = admin.Reapplied{Created: all.Created + some.Created, Updated: all.Updated + some.Updated, Deleted: all.Deleted + some.Deleted,
			Absent: all.Absent + some.Absent, Overruled: all.Overruled + some.Overruled, More: some.More}
	}
	return d.show(all, func(p *paper) {
		p.line("%d created, %d updated, %d deleted, %d skipped because Redis has a newer record", all.Created, all.Updated, all.Deleted, all.Overruled)
	})
}
