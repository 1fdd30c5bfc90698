package main

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/speakops/sipedge/cmd/internal/input"
	"github.com/speakops/sipedge/cmd/internal/progress"
	"github.com/speakops/sipedge/routing/feed"
)

// NumbersCmd groups what is done to number records.
type NumbersCmd struct {
	Import    importCmd    `cmd:"" help:"Import number records from a file into Redis. All rows are validated before any is written."`
	Export    exportCmd    `cmd:"" help:"Export all number records to a file or standard output, in a format that the import command accepts."`
	Diff      diffCmd      `cmd:"" help:"Compare a file with Redis without changing anything. Exits with code 3 if they differ."`
	Reconcile reconcileCmd `cmd:"" help:"Update Redis to match a file. Records that change during the run are not overwritten."`
	List      listCmd      `cmd:"" help:"List number records, one per line, optionally filtered by field."`
	Watch     watchCmd     `cmd:"" help:"Stream changes to number records."`
	Get       getCmd       `cmd:"" help:"Print number records as JSON, one object per number."`
	Set       setCmd       `cmd:"" help:"Create or update one number record."`
	Delete    deleteCmd    `cmd:"" help:"Delete number records."`
	Reapply   reapplyCmd   `cmd:"" help:"Restore lost records to Redis from an export made with --revisions. Newer records in Redis are kept."`
}

type importCmd struct {
	File string `arg:"" placeholder:"FILE" help:"CSV, Excel or JSON file, or - for standard input. The columns public_number and routing_authority are required."`
	RedisFlags
	fileFlags
	reasonFlag
	DryRun  bool   `help:"Show which rows would be changed or refused, without writing anything."`
	Restart bool   `help:"Start over instead of resuming an interrupted import. The checkpoint is kept next to the file, in FILE.importing."`
	Report  string `placeholder:"FILE" help:"Also write errors and refused rows (up to 10,000) to this CSV file, with the columns line, column, found and expected."`
}

// Bounds of one import.
const (
	reachWithin = 8 * time.Second
	maxRefusals = 100 // printed; all are counted
)

// Run reads and checks the whole file, then writes it. A file with mistakes ends
// with exit code 1 and nothing written; a store that is away or refuses rows,
// with 3. What others write meanwhile is not overwritten. Interrupted, the same
// command goes on.
func (c *importCmd) Run(ctx context.Context, s streams) error {
	name := input.Name(c.File)
	rows, sum, err := c.read(ctx, s, c.File, time.Now())
	if err != nil {
		return errors.Join(err, writeReport(c.Report, mistakesIn(err)))
	}
	store, done, err := c.open(ctx, s)
	if err != nil {
		return err
	}
	defer done()
	begun, err := c.begin(ctx, s, store, sum)
	if err != nil {
		return err
	}
	if c.DryRun {
		differences, err := compare(ctx, s, store, rows, false)
		if err != nil {
			return err
		}
		if err := printDifferences(s, differences); err != nil {
			return err
		}
	}
	bar := progress.New(len(rows), s.Err)
	began := time.Now()
	var told feed.Summary
	err = c.writeFile(ctx, store, "import", c.File, sum, c.DryRun, func(ctx context.Context) (err error) {
		told, err = store.Import(ctx, rows, feed.ImportOptions{Operation: begun.Operation, Since: begun.Since, DryRun: c.DryRun, Progress: bar.Add})
		return err
	})
	bar.End()
	if err == nil {
		c.ended()
	}
	err = reportImport(s, name, len(rows), told, err, time.Since(began), c.DryRun)
	return errors.Join(err, writeReport(c.Report, refusedIn(told.Refused)))
}

// reportImport prints refused rows and one summary line.
func reportImport(s streams, name string, rows int, sum feed.Summary, failed error, took time.Duration, dry bool) error {
	for i, r := range sum.Refused {
		if i == maxRefusals {
			fmt.Fprintf(s.Err, "%s: and %d more were refused\n", name, len(sum.Refused)-maxRefusals)
			break
		}
		fmt.Fprintf(s.Err, "%s:%d: %v\n", name, r.Line, r.Err)
	}
	for i, w := range sum.Warnings {
		if i == maxRefusals {
			fmt.Fprintf(s.Err, "%s: and %d more warnings\n", name, len(sum.Warnings)-maxRefusals)
			break
		}
		fmt.Fprintf(s.Err, "%s:%d: warning: %v\n", name, w.Line, w.Err)
	}
	line := fmt.Sprintf("%s: %d created, %d unchanged, %d updated, %d refused", name, sum.Created, sum.Unchanged, sum.Updated, len(sum.Refused))
	switch {
	case dry:
		line += "; dry run, nothing was written"
	case failed == nil && sum.Unchanged == rows:
		line += "; Redis is already up to date, nothing was written"
	default:
		line += fmt.Sprintf(" in %s", took.Round(time.Millisecond))
	}
	if _, err := fmt.Fprintln(s.Out, line); err != nil {
		return err
	}
	switch {
	case failed != nil:
		return fmt.Errorf("%w; %d of %d rows were processed, and the rest may not have been written; run the same command again to resume", failed, sum.Rows(), rows)
	case len(sum.Refused) > 0:
		return fmt.Errorf("%s: %s refused", name, wereRefused(len(sum.Refused), dry))
	}
	return nil
}

func wereRefused(n int, dry bool) string {
	if dry {
		return count(n, "row") + " would be"
	}
	if n == 1 {
		return "1 row was"
	}
	return fmt.Sprintf("%d rows were", n)
}
