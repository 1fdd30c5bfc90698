package console

import (
	"cmp"
	"encoding/json"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/speakops/sipedge/sipedge/admin"
	"github.com/speakops/sipedge/sipedge/admin/brief"
)

const journalPageSize = 100

// entryGroup is an action and the protocol steps that it caused.
type entryGroup struct {
	pastRow
	Entries   []*admin.JournalEntry // the action first
	described bool                  // false if its first entry is a protocol step too
}

// revisionOf returns the ID of the fleet revision that an entry belongs to, or "".
func revisionOf(e *admin.JournalEntry) string {
	if id := fieldOf(e, "revision"); id != "" {
		return id
	}
	var id string
	var event struct{ Revision string }
	d := detailOf(e)
	_, _ = json.Unmarshal(d.Revision, &id), json.Unmarshal(d.Event, &event) // most entries have neither
	return cmp.Or(id, event.Revision)
}

// fold groups entries, oldest first. A protocol step joins the action that proposed its revision,
// or else the latest action on its order or cutover.
func fold(entries []admin.JournalEntry, clk clock) (groups []*entryGroup) {
	const maxGap = 10 * time.Second // between an action and a step that has no revision
	byRevision, latest := map[[2]string]*entryGroup{}, map[string]*entryGroup{}
	for i := range entries {
		e := &entries[i]
		row, described := describe(e, clk)
		revision, subject := revisionOf(e), cmp.Or(e.Order, e.Cutover)
		cause := cmp.Or(byRevision[[2]string{revision, e.Cutover}], byRevision[[2]string{revision}])
		if last := latest[subject]; cause == nil && revision == "" && last != nil && e.At.Sub(last.time) < maxGap && (subject != "" || !last.described) {
			cause = last
		}
		if cause != nil && (!described || e.Kind == "service_changed" && cause.Entries[0].Kind == "order_details") {
			cause.Entries = append(cause.Entries, e)
			continue
		}
		g := &entryGroup{row, []*admin.JournalEntry{e}, described}
		groups, latest[subject] = append(groups, g), g
		if revision != "" && (e.Kind == "asked" || cause == nil) {
			byRevision[[2]string{revision, e.Cutover}], byRevision[[2]string{revision}] = g, g
		}
	}
	return groups
}

// journalPage is one page of recent actions.
type journalPage struct {
	Find  string
	Rows  []journalRow
	Older string // URL of the next page
}

type journalRow struct {
	pastRow
	Subject, SubjectHref string
	Steps                []journalStep
}

type journalStep struct{ At, Kind, Detail string }

func (c *Console) journal(v *visit) error {
	past, err := c.past.read(v.ctx(), c.as(watcher, readWithin))
	if err != nil {
		return err
	}
	p := &journalPage{Find: v.value("find")}
	groups := fold(past(func(*admin.JournalEntry) bool { return true }), v.clock)
	if before := v.value("before"); before != "" {
		groups = groups[:max(0, slices.IndexFunc(groups, func(g *entryGroup) bool {
			return slices.ContainsFunc(g.Entries, func(e *admin.JournalEntry) bool { return e.ID == before })
		}))]
	}
	groups = slices.DeleteFunc(groups, func(g *entryGroup) bool { return !g.mentions(p.Find) })
	if first := len(groups) - journalPageSize; first > 0 {
		groups = groups[first:]
		p.Older = Prefix + "journal?" + url.Values{"find": {p.Find}, "before": {groups[0].Entries[0].ID}}.Encode()
	}
	for _, g := range slices.Backward(groups) {
		p.Rows = append(p.Rows, g.journalRow(v.clock))
	}
	return c.render(v, http.StatusOK, "journal.html", frame{Title: "Journal", Nav: "journal", Page: p})
}

func (g *entryGroup) mentions(text string) bool {
	return containsFold(g.Text, text) || slices.ContainsFunc(g.Entries, func(e *admin.JournalEntry) bool {
		return slices.ContainsFunc(e.Fields, func(f admin.JournalField) bool { return containsFold(f.Value, text) })
	})
}

func (g *entryGroup) journalRow(clk clock) journalRow {
	first := g.Entries[0]
	r := journalRow{pastRow: g.pastRow, Subject: cmp.Or(first.Cutover, first.Order), SubjectHref: orderPath(first.Order)}
	if first.Cutover != "" {
		r.SubjectHref = cutoverPath(first.Cutover)
	}
	if !g.described {
		r.Who, r.Class = "", "soft"
		r.Text = cmp.Or(map[string]string{"proposed": "Fleet configuration change", "generation": "Redis was initialized, restarted or replaced", "reported": "Fleet recovery"}[first.Kind],
			brief.Upper(brief.Plain(first.Kind)))
		r.Text = withReason(r.Text, clk.localize(detailOf(first).Text))
	}
	for _, e := range g.Entries {
		var fields []string
		for _, f := range e.Fields {
			if f.Name != "kind" && f.Name != "at" && f.Value != "" {
				fields = append(fields, f.Name+"="+f.Value)
			}
		}
		r.Steps = append(r.Steps, journalStep{e.At.In(clk.zone).Format("3:04:05.000 PM ") + clk.label(e.At), e.Kind, strings.Join(fields, " ")})
	}
	return r
}
