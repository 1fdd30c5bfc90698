package office

import (
	"context"
	"fmt"

	"github.com/speakops/sipedge/cutover/internal/docstore"
	"github.com/speakops/sipedge/cutover/ledger"
	"github.com/speakops/sipedge/sipedge/admin"
)

// Entries implements admin.Journal.
func (f Office) Entries(ctx context.Context, after string, most int) ([]admin.JournalEntry, error) {
	all, err := f.opts.Chain.Entries(ctx, after, most)
	views := make([]admin.JournalEntry, len(all))
	for i := range all {
		views[i] = entryView(&all[i])
	}
	return views, problem(err)
}

func entryView(e *ledger.Entry) admin.JournalEntry {
	view := admin.JournalEntry{ID: e.ID, At: e.At().UTC(), Kind: e.Kind(), Who: e.Get("who"), Cutover: e.Get("cutover"), Order: e.Get("order"),
		Fields: []admin.JournalField{}, Previous: e.Previous, Hash: e.Hash}
	for _, f := range e.Fields {
		view.Fields = append(view.Fields, admin.JournalField{Name: f[0], Value: f[1]})
	}
	return view
}

// Verify implements admin.Journal.
func (f Office) Verify(ctx context.Context) (admin.JournalVerdict, error) {
	v, err := f.opts.Chain.Verify(ctx)
	if err != nil {
		return admin.JournalVerdict{}, problem(err)
	}
	view := admin.JournalVerdict{Whole: v.Whole && len(v.Breaks) == 0, Count: v.Count, Generations: v.Generations, First: v.First.ID, Head: v.Head.ID, HeadHash: v.Head.Hash}
	for _, b := range v.Breaks {
		view.Breaks = append(view.Breaks, b.String())
	}
	for _, g := range v.Gaps {
		if g.After == "" {
			view.Gaps = append(view.Gaps, "the entries older than "+g.Resumes+" are missing from Redis. To restore them: cutoverctl restore FILE")
		} else {
			view.Gaps = append(view.Gaps, "entries up to "+g.After+" were restored from a backup; any entries between that point and "+g.Resumes+" are lost")
		}
	}
	for _, l := range v.Lost {
		view.Lost = append(view.Lost, fmt.Sprintf("%s had seen entries up to %s, but the recovered Redis only had entries up to %s (%s)", l.Edge, l.Seen.ID, l.Kept.ID, l.Recovered))
	}
	return view, nil
}

// Note implements admin.NoteTaker.
func (f Office) Note(ctx context.Context, by admin.Person, id string, n admin.Remark) (admin.JournalEntry, error) {
	o, p, err := f.orders.GetCutover(ctx, id)
	if err != nil {
		return admin.JournalEntry{}, problem(err)
	}
	note := ledger.Note{Kind: "note", Who: by.Name, Cutover: p.Value.Plan.ID, Order: o.ID, Detail: docstore.Detail(docstore.Fields{"text": n.Text})}
	entry, err := f.opts.Chain.Note(ctx, admin.OperationOf(ctx), note)
	return admin.JournalEntry{ID: entry, At: f.store.Now(), Kind: note.Kind, Who: by.Name, Cutover: id, Order: o.ID,
		Fields: []admin.JournalField{{Name: "detail", Value: note.Detail}}}, problem(err)
}
