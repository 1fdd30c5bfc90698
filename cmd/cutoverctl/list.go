package main

import (
	"context"

	"github.com/speakops/sipedge/sipedge/admin"
)

// filterFlag is the --filter flag of every list command.
type filterFlag struct {
	Filter []string `sep:"none" placeholder:"CONDITION" help:"Show only matching items: FIELD=A,B, FIELD!=A, FIELD~TEXT, FIELD<N or FIELD>TIME, using field names from --json output. Can be repeated."`
}

// listFlags filter and page a list that is shown in full by default.
type listFlags struct {
	filterFlag
	Limit uint   `placeholder:"N" help:"Show at most N items, sorted by ID."`
	After string `placeholder:"CURSOR" help:"Show the next page, starting after this cursor."`
}

// get fetches the selected part of the list at path into out.
func (f *listFlags) get(ctx context.Context, d *desk, path string, out any) error {
	edge, err := d.edge()
	if err != nil {
		return err
	}
	q := admin.ListQuery{Selection: admin.Selection{Filter: f.Filter, After: f.After}, Limit: int(f.Limit)}
	return edge.Get(ctx, path, q.Values(), out)
}

// nextPage prints how to get the page after this one, if there is one.
func (p *paper) nextPage(page admin.Paging) {
	if page.Next != "" {
		p.line("%s", p.in(faint, count(page.Total, "item")+" in total. Next page: --after "+page.Next))
	}
}
