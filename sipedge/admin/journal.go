package admin

import (
	"context"
	"net/http"
	"time"
)

// Journal is every step of every cutover, as the store keeps it. Errors of its
// methods: *Problem.
type Journal interface {
	Entries(ctx context.Context, after string, most int) ([]JournalEntry, error)
	Verify(context.Context) (JournalVerdict, error)
}

// JournalEntry is one step.
type JournalEntry struct {
	ID       string         `json:"id" doc:"The entry ID, in two parts. The first part increases when Redis restarts or fails over, and the second is a sequence number." example:"3-17"`
	At       time.Time      `json:"at" doc:"When the entry was written, according to the Redis clock."`
	Kind     string         `json:"kind" example:"committed"`
	Who      string         `json:"who,omitempty"`
	Cutover  string         `json:"cutover,omitempty"`
	Order    string         `json:"order,omitempty"`
	Fields   []JournalField `json:"fields" nullable:"false" doc:"The entry's fields, in the order in which they are hashed."`
	Previous string         `json:"previous" doc:"The hash of the previous entry."`
	Hash     string         `json:"hash"`
}

// JournalField is one named value.
type JournalField struct {
	Name  string `json:"name"`
	Value string `json:"value"`
}

// JournalPage is a part of the journal, the oldest first.
type JournalPage struct {
	Entries []JournalEntry `json:"entries" nullable:"false"`
	Next    string         `json:"next,omitempty" doc:"Pass this value as the \"after\" parameter to get the next page, which may be empty."`
}

// JournalVerdict is what became of checking every hash.
type JournalVerdict struct {
	Whole       bool     `json:"whole" doc:"True if the journal is complete from its first entry and every hash is valid."`
	Count       int      `json:"count"`
	Generations int      `json:"generations"`
	First       string   `json:"first,omitempty"`
	Head        string   `json:"head,omitempty"`
	HeadHash    string   `json:"head_hash,omitempty"`
	Breaks      []string `json:"breaks" nullable:"false" doc:"Places where the journal was altered or entries are missing."`
	Gaps        []string `json:"gaps,omitempty" doc:"Points at which Redis lost the journal and a new journal was started."`
	Lost        []string `json:"lost" nullable:"false" doc:"Entries that edges had already read but that Redis then lost in a failover."`
}

type journalIn struct {
	Filter []string `query:"filter,explode" maxItems:"16" doc:"Filter conditions, in the same format as for other lists. A filtered page can be short or empty even when more pages follow."`
	After  string   `query:"after" maxLength:"64" doc:"Start after this entry ID. Use -N to get the last N entries, up to 10,000."`
	Limit  int      `query:"limit" minimum:"1" maximum:"1000" default:"100"`
}

// JournalOf shows the journal.
func JournalOf(j Journal) Resource {
	return func(a *API) {
		handle(a, Op{ID: "list-journal", Method: http.MethodGet, Path: "/v1/journal", Tag: "journal", Errors: []int{422, 503}, Summary: "List journal entries"},
			func(ctx context.Context, in *journalIn) (JournalPage, error) { return journalPage(ctx, j, in) })
		handle(a, Op{ID: "verify-journal", Method: http.MethodGet, Path: "/v1/journal/verify", Tag: "journal", Errors: []int{503}, Within: time.Minute,
			Summary: "Verify the integrity of the journal"},
			func(ctx context.Context, _ *struct{}) (JournalVerdict, error) {
				v, err := j.Verify(ctx)
				v.Breaks, v.Lost = some(v.Breaks), some(v.Lost)
				return v, err
			})
	}
}

// A filtered request reads the journal in batches, and at most maxJournalBatches of them.
const (
	journalBatch      = 1000
	maxJournalBatches = 20
)

func journalPage(ctx context.Context, j Journal, in *journalIn) (JournalPage, error) {
	page, batch := JournalPage{Entries: []JournalEntry{}, Next: in.After}, in.Limit
	match, err := compileFilter[JournalEntry](&Selection{Filter: in.Filter})
	if err != nil {
		return page, err
	}
	if len(in.Filter) > 0 {
		batch = journalBatch
	}
	for range maxJournalBatches {
		entries, err := j.Entries(ctx, page.Next, batch)
		if err != nil {
			return page, err
		}
		for _, e := range entries {
			if page.Next, e.Fields = e.ID, some(e.Fields); match(&e) {
				page.Entries = append(page.Entries, e)
			}
			if len(page.Entries) == in.Limit {
				return page, nil
			}
		}
		if len(entries) < batch {
			page.Next = ""
			break
		}
	}
	return page, nil
}
