package backup

import (
	"context"
	"net/http"
	"strings"
	"sync"

	"golang.org/x/sync/errgroup"

	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/routing/feed"
	"github.com/speakops/sipedge/sipedge/admin"
)

// Each record costs a round trip, so some are written at once.
const (
	writers   = 16
	writeEach = 64
)

// RestoreNumbers implements admin.Backups. What this edge knows is at least as new as
// any backup and stays, a deletion too.
func (svc *Service) RestoreNumbers(ctx context.Context, text string) (out admin.RestoredNumbers, err error) {
	if svc.o.Writer == nil {
		return out, notAWriter()
	}
	rows, err := feed.ReadRows(strings.NewReader(text), "backup.jsonl")
	if err != nil {
		return out, admin.NewProblem(http.StatusUnprocessableEntity, "invalid", "rows: %s", err)
	}
	var missing []feed.Lost
	for _, row := range rows {
		lost, err := feed.LostOf(row)
		if err != nil {
			return out, admin.NewProblem(http.StatusUnprocessableEntity, "invalid", "rows: %s", err)
		}
		n := lost.Number.PublicNumber
		if here, there := svc.o.Table.Get(n); there {
			out.Kept++
			out.Differ = differ(out.Differ, &lost.Number, here.RoutingAuthority)
		} else if svc.o.Table.Revision(n) != 0 {
			out.Kept++
		} else {
			missing = append(missing, lost)
		}
	}
	if len(missing) == 0 {
		return out, nil
	}
	ctx = feed.WithAuthor(ctx, feed.Author{Who: admin.Actor(ctx), Via: "restore"})
	err = svc.o.Writer.Batch(ctx, "", func(ctx context.Context) error { return svc.writeMissing(ctx, missing, &out) })
	return out, problem(err)
}

func (svc *Service) writeMissing(ctx context.Context, missing []feed.Lost, out *admin.RestoredNumbers) error {
	var mu sync.Mutex
	g, ctx := errgroup.WithContext(ctx)
	g.SetLimit(writers)
	for from := 0; from < len(missing); from += writeEach {
		some := missing[from:min(from+writeEach, len(missing))]
		g.Go(func() error {
			counts, err := svc.o.Writer.ReapplyAll(ctx, some)
			if err != nil {
				return err
			}
			mu.Lock()
			defer mu.Unlock()
			out.Written += counts[feed.Created] + counts[feed.Updated]
			newer := counts[feed.Overruled]
			if out.Kept += newer; newer == 0 {
				return nil
			}
			return svc.compare(ctx, some, out)
		})
	}
	return g.Wait()
}

// compare asks the store who holds numbers of which it had newer records.
func (svc *Service) compare(ctx context.Context, some []feed.Lost, out *admin.RestoredNumbers) error {
	numbers, wanted := make([]routing.PublicNumber, len(some)), map[routing.PublicNumber]*routing.Number{}
	for i := range some {
		numbers[i] = some[i].Number.PublicNumber
		wanted[numbers[i]] = &some[i].Number
	}
	return svc.o.Writer.Holders(ctx, numbers, func(n routing.PublicNumber, holder routing.RoutingAuthority) {
		out.Differ = differ(out.Differ, wanted[n], holder)
	})
}

func differ(all []admin.DifferentSide, backup *routing.Number, here routing.RoutingAuthority) []admin.DifferentSide {
	if backup.RoutingAuthority == here {
		return all
	}
	return append(all, admin.DifferentSide{PublicNumber: backup.PublicNumber.String(), Here: here.String(), Backup: backup.RoutingAuthority.String()})
}

func notAWriter() error {
	return admin.NewProblem(http.StatusForbidden, "not_a_writer", "this edge cannot write number records; use an edge that has redis.writer configured")
}
