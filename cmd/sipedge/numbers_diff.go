package main

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/speakops/sipedge/cmd/internal/input"
	"github.com/speakops/sipedge/cmd/internal/progress"
	"github.com/speakops/sipedge/routing/e164"
	"github.com/speakops/sipedge/routing/feed"
)

// maxDifferences bounds what is printed; all are counted.
const maxDifferences = 1000

type diffCmd struct {
	File string `arg:"" placeholder:"FILE" help:"File in any format that the import command accepts. Only the fields in the file are compared."`
	RedisFlags
	fileFlags
}

// Run prints a line for each difference: + only in the file, - only in the
// store, ~ in both. Differences end with exit code 3.
func (c *diffCmd) Run(ctx context.Context, s streams) error {
	name := input.Name(c.File)
	rows, _, err := c.read(ctx, s, c.File, time.Now())
	if err != nil {
		return err
	}
	store, done, err := c.open(ctx, s)
	if err != nil {
		return err
	}
	defer done()
	all, err := compare(ctx, s, store, rows, true)
	if err != nil {
		return err
	}
	if err := printDifferences(s, all); err != nil {
		return err
	}
	if len(all) == 0 {
		_, err := fmt.Fprintf(s.Out, "%s: %s, no differences from Redis\n", name, count(len(rows), "number"))
		return err
	}
	return fmt.Errorf("%s: %s", name, count(len(all), "difference"))
}

func compare(ctx context.Context, s streams, store *feed.Store, rows []feed.Row, bothWays bool) ([]feed.Difference, error) {
	var bad unreadable
	bar := progress.New(len(rows), s.Err)
	all, err := store.Diff(ctx, rows, bothWays, bad.add, bar.Add)
	bar.End()
	bad.tell(s)
	if err != nil {
		return nil, fmt.Errorf("%w; nothing was written", err)
	}
	if bad.all > 0 {
		return nil, fmt.Errorf("%s cannot be read; nothing was written", count(bad.all, "record"))
	}
	return all, nil
}

func printDifferences(s streams, all []feed.Difference) error {
	for i := range all {
		if i == maxDifferences {
			fmt.Fprintf(s.Out, "and %d more\n", len(all)-maxDifferences)
			break
		}
		if _, err := fmt.Fprintln(s.Out, &all[i]); err != nil {
			return err
		}
	}
	return nil
}

type reconcileCmd struct {
	File string `arg:"" placeholder:"FILE" help:"File in any format that the import command accepts."`
	RedisFlags
	fileFlags
	reasonFlag
	Delete bool `help:"Delete numbers that are not in the file. By default, they are kept and only their count is reported."`
	DryRun bool `help:"Show the differences and what would be refused, without writing anything."`
}

// Run compares, then writes what differs, each record only if it is still the
// one that was compared. routing_authority is never changed here.
func (c *reconcileCmd) Run(ctx context.Context, s streams) error {
	name := input.Name(c.File)
	file, sha256, err := c.readFile(ctx, s, c.File, time.Now())
	if err != nil {
		return err
	}
	rows := file.Rows
	store, done, err := c.open(ctx, s)
	if err != nil {
		return err
	}
	defer done()
	all, err := compare(ctx, s, store, rows, true)
	if err != nil {
		return err
	}
	if c.DryRun {
		if err := printDifferences(s, all); err != nil {
			return err
		}
	}
	var writes []feed.Row
	var extra []feed.Difference
	for i := range all {
		if row, ok := all[i].Write(); ok {
			writes = append(writes, row)
		} else {
			extra = append(extra, all[i])
		}
	}
	if c.Delete {
		if err := checkDeletions(&file, extra); err != nil {
			return badConfig{fmt.Errorf("%s: cannot use --delete: %w; resolve the warnings above; nothing was written", name, err)}
		}
	}
	return c.writeFile(ctx, store, "reconcile", c.File, sha256, c.DryRun, func(ctx context.Context) error {
		began := time.Now()
		bar := progress.New(len(writes), s.Err)
		sum, err := store.Import(ctx, writes, feed.ImportOptions{DryRun: c.DryRun, Progress: bar.Add})
		bar.End()
		sum.Unchanged += len(rows) - len(writes)
		err = reportImport(s, name, len(rows), sum, err, time.Since(began), c.DryRun)
		return errors.Join(err, c.settle(ctx, s, store, name, extra))
	})
}

// checkDeletions refuses to delete numbers that may be missing from the rows only
// because part of the file was not read.
func checkDeletions(file *feed.RowFile, extra []feed.Difference) error {
	if file.Partial && len(extra) > 0 {
		return errors.New("the list of numbers may be incomplete")
	}
	numbers := make([]e164.Number, len(extra))
	for i := range extra {
		numbers[i] = extra[i].Number
	}
	slices.Sort(numbers)
	for _, span := range file.Overlooked {
		if i, _ := slices.BinarySearch(numbers, span.First); i < len(numbers) && numbers[i] <= span.Last {
			return fmt.Errorf("%s is in the file, but in a cell that was ignored", numbers[i])
		}
	}
	return nil
}

// settle deals with numbers that only the store has.
func (c *reconcileCmd) settle(ctx context.Context, s streams, store *feed.Store, name string, extra []feed.Difference) error {
	switch {
	case len(extra) == 0:
		return nil
	case !c.Delete:
		_, err := fmt.Fprintf(s.Out, "%s: kept %s found only in Redis; use --delete to remove numbers that are not in the file\n", name, count(len(extra), "number"))
		return err
	case c.DryRun:
		_, err := fmt.Fprintf(s.Out, "%s: %s would be deleted\n", name, count(len(extra), "number"))
		return err
	}
	operation, deleted, refused := "reconcile-"+rand.Text(), 0, 0
	bar := progress.New(len(extra), s.Err)
	defer bar.End()
	for _, d := range extra {
		var conflict *feed.ConflictError
		var inCutover *feed.InCutoverError
		_, err := store.Delete(ctx, operation, d.Number, feed.Expect(d.Revision))
		switch {
		case err == nil:
			deleted++
		case errors.As(err, &conflict), errors.As(err, &inCutover):
			refused++
			fmt.Fprintln(s.Err, err)
		default:
			return fmt.Errorf("%w; deleted %d of %d numbers; run the command again to delete the rest", err, deleted, len(extra))
		}
		bar.Add(1)
	}
	if _, err := fmt.Fprintf(s.Out, "%s: %d deleted\n", name, deleted); err != nil || refused == 0 {
		return err
	}
	return fmt.Errorf("%s: %s not deleted", name, count(refused, "number"))
}
