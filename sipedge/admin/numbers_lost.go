package admin

import (
	"context"
	"fmt"
	"net/http"

	"github.com/speakops/sipedge/routing/feed"
)

// LostNumbers is what the store, emptied or rolled back, has lost and this edge
// still has; *feed.Feed is one.
type LostNumbers interface {
	LostRecords(limit int) []feed.Lost
	Stats() feed.Stats
}

// Reapplier writes again what was lost; *feed.Store is one.
type Reapplier interface {
	ReapplyAll(context.Context, []feed.Lost) (map[feed.Outcome]int, error)
}

// reapplyAtOnce bounds what one request writes again, each with a round trip.
const reapplyAtOnce = 5000

// LostRecord is a record as it was before the store lost it, or its deletion.
type LostRecord struct {
	NumberRecord
	Deleted bool `json:"deleted,omitempty" doc:"True if the number was deleted and Redis lost the deletion."`
}

// LostPage is some of what the store has lost.
type LostPage struct {
	Count   int          `json:"count" doc:"The total number of records that Redis has lost."`
	Numbers []LostRecord `json:"numbers" nullable:"false" doc:"The lost records, sorted by number. If more than 100,000 records were lost, only an arbitrary subset is listed."`
	Paging
}

// Reapplied counts what became of lost records.
type Reapplied struct {
	Created   int  `json:"created"`
	Updated   int  `json:"updated"`
	Deleted   int  `json:"deleted"`
	Absent    int  `json:"absent" doc:"How many deletions were skipped because the record does not exist."`
	Overruled int  `json:"overruled" doc:"How many records were skipped because Redis has a newer version."`
	More      bool `json:"more" doc:"True if more lost records remain. Repeat the request to write them."`
}

type lostIn struct {
	Selection
	Limit int `query:"limit" minimum:"1" maximum:"10000" default:"1000"`
}

// LostIn shows what the store has lost and, with a writer, writes it again.
func LostIn(edge LostNumbers, writer Reapplier) Resource {
	return func(a *API) {
		handle(a, Op{ID: "list-lost-numbers", Method: http.MethodGet, Path: "/v1/lost-numbers", Tag: "numbers", Errors: []int{422},
			Summary: "List the number records that Redis has lost but that this edge still uses"},
			func(_ context.Context, in *lostIn) (LostPage, error) { return lostPage(edge, in) })
		handle(a, Op{ID: "reapply-lost-numbers", Method: http.MethodPost, Path: "/v1/lost-numbers/reapply", Tag: "numbers", Errors: []int{503},
			Summary: "Write lost records back to Redis, keeping any newer versions",
			Text:    "Requires an edge with redis.writer configured. It is safe to repeat this operation or run it on multiple edges."},
			func(ctx context.Context, _ *struct{}) (Reapplied, error) { return reapply(ctx, edge, writer) })
	}
}

// maxLostListed is the number of lost records up to which they can be filtered and paged.
const maxLostListed = 100_000

func lostPage(edge LostNumbers, in *lostIn) (page LostPage, err error) {
	count, fetch := edge.Stats().Lost, maxLostListed
	if count > maxLostListed {
		if fetch = in.Limit; in.After != "" || len(in.Filter) > 0 {
			return page, NewProblem(http.StatusUnprocessableEntity, "invalid",
				"cannot filter or paginate this list, because too many records (%d) are missing from Redis; restore them with `cutoverctl numbers reapply`", count)
		}
	}
	lost := edge.LostRecords(fetch)
	all := make([]LostRecord, len(lost))
	for i := range lost {
		all[i] = LostRecord{recordOf(&lost[i].Number), lost[i].Deleted}
	}
	page.Count = max(count, len(lost))
	page.Numbers, page.Paging, err = selectPage(all, &ListQuery{in.Selection, in.Limit}, func(r *LostRecord) string { return fmt.Sprintf("%015s", r.PublicNumber[1:]) })
	if page.Next == "" {
		page.Paging = Paging{} // count already has the total
	}
	return page, err
}

func reapply(ctx context.Context, edge LostNumbers, writer Reapplier) (Reapplied, error) {
	if writer == nil {
		return Reapplied{}, notAWriter()
	}
	some := edge.LostRecords(reapplyAtOnce)
	counts, err := writer.ReapplyAll(feed.WithAuthor(ctx, feed.Author{Who: Actor(ctx), Via: "reapply"}), some)
	if err != nil {
		return Reapplied{}, storeProblem(err, false)
	}
	return Reapplied{Created: counts[feed.Created], Updated: counts[feed.Updated], Deleted: counts[feed.Deleted], Absent: counts[feed.NotThere],
		Overruled: counts[feed.Overruled], More: len(some) == reapplyAtOnce}, nil
}
