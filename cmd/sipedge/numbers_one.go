package main

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/speakops/sipedge/cmd/internal/input"
	"github.com/speakops/sipedge/routing/e164"
	"github.com/speakops/sipedge/routing/feed"
)

// countryFlag belongs to numbers on the command line.
type countryFlag struct {
	Country string `placeholder:"US" help:"Two-letter country code for numbers in national format."`
}

// numbers reads numbers and ranges as people write them.
func (c countryFlag) numbers(texts []string) ([]e164.Number, error) {
	spans, err := input.Numbers(texts, c.Country)
	if err != nil {
		return nil, badConfig{err}
	}
	var all []e164.Number
	for _, span := range spans {
		for n := span.First; n <= span.Last; n++ {
			all = append(all, n)
		}
	}
	return all, nil
}

type getCmd struct {
	Numbers []string `arg:"" name:"number" placeholder:"NUMBER" help:"Number or range, such as +12025550143 or '+12025550100 - +12025550199'."`
	RedisFlags
	countryFlag
}

// Run prints what the store says about each number; one that is not there ends
// with exit code 3.
func (c *getCmd) Run(ctx context.Context, s streams) error {
	all, err := c.numbers(c.Numbers)
	if err != nil {
		return err
	}
	store, done, err := c.open(ctx, s)
	if err != nil {
		return err
	}
	defer done()
	defer c.noteFlipped(ctx, s.Err, all...)
	w, err := feed.NewRowWriter(s.Out, ".jsonl", true)
	if err != nil {
		return err
	}
	missing := 0
	for _, n := range all {
		record, ok, err := store.Get(ctx, n)
		switch {
		case err != nil:
			return errors.Join(w.Flush(), err)
		case !ok:
			missing++
			fmt.Fprintf(s.Err, "%s: no record found\n", n)
		default:
			err = w.Write(&record)
		}
		if err != nil {
			return err
		}
	}
	if err := w.Flush(); err != nil || missing == 0 {
		return err
	}
	return fmt.Errorf("%d of %s not found", missing, count(len(all), "number"))
}

type setCmd struct {
	Number string   `arg:"" placeholder:"NUMBER" help:"Phone number, such as +12025550143."`
	Fields []string `arg:"" name:"field" placeholder:"FIELD=VALUE" help:"Fields to set, such as legacy_route=old. An empty value clears the field. A new number requires routing_authority."`
	RedisFlags
	countryFlag
	reasonFlag
	Revision uint64 `help:"Write only if the record is still at this revision, as shown by the get command."`
	DryRun   bool   `help:"Show what would change, without writing anything."`
}

// Run reads the record, then writes the fields given, unless someone else has
// written it in between.
func (c *setCmd) Run(ctx context.Context, s streams) error {
	all, err := c.numbers([]string{c.Number})
	if err != nil {
		return err
	}
	if len(all) > 1 {
		return badConfig{errors.New("the set command accepts only one number; use sipedge numbers import for a range")}
	}
	store, done, err := c.open(ctx, s)
	if err != nil {
		return err
	}
	defer done()
	was, ok, err := store.Get(ctx, all[0])
	if err != nil {
		return fmt.Errorf("%w; nothing was written", err)
	}
	fields, expect := c.Fields, feed.Absent
	if ok {
		expect = feed.Expect(was.Revision)
		has := func(f string) bool { return strings.HasPrefix(f, "routing_authority=") }
		if !slices.ContainsFunc(fields, has) {
			fields = append([]string{"routing_authority=" + was.RoutingAuthority.String()}, fields...)
		}
	}
	row, err := feed.MakeRow(all[0].String(), fields)
	if err != nil {
		return badConfig{fmt.Errorf("%w\nnothing was written", err)}
	}
	if row.Expect == feed.Any {
		row.Expect = expect
	}
	if c.Revision != 0 {
		row.Expect = feed.Expect(c.Revision)
	}
	sum, err := store.Import(c.attribute(ctx, "cli", ""), []feed.Row{row}, feed.ImportOptions{DryRun: c.DryRun})
	for _, w := range sum.Warnings {
		fmt.Fprintln(s.Err, "warning:", w.Err)
	}
	word := "unchanged"
	switch {
	case err != nil:
		return fmt.Errorf("%w; the change may not have been written; check with sipedge numbers get", err)
	case len(sum.Refused) > 0:
		return fmt.Errorf("%w; nothing was written", sum.Refused[0].Err)
	case sum.Created > 0:
		word = "created"
	case sum.Updated > 0:
		word = "updated"
	}
	return tell(s, c.DryRun, row.Number, word)
}

func tell(s streams, dry bool, n e164.Number, word string) error {
	end := ""
	if dry {
		end = "; dry run, nothing was written"
	}
	_, err := fmt.Fprintf(s.Out, "%s: %s%s\n", n, word, end)
	return err
}

type deleteCmd struct {
	Numbers []string `arg:"" name:"number" placeholder:"NUMBER" help:"Number or range, such as +12025550143."`
	RedisFlags
	countryFlag
	reasonFlag
	Revision uint64 `help:"Delete only if the record is still at this revision. Requires a single number."`
	DryRun   bool   `help:"Show what would be deleted, without writing anything."`
}

// Run deletes each number that is there, unless it changes meanwhile. One that
// is not there is no failure: it is as it was asked for.
func (c *deleteCmd) Run(ctx context.Context, s streams) error {
	all, err := c.numbers(c.Numbers)
	if err != nil {
		return err
	}
	if c.Revision != 0 && len(all) > 1 {
		return badConfig{errors.New("--revision requires a single number")}
	}
	store, done, err := c.open(ctx, s)
	if err != nil {
		return err
	}
	defer done()
	ctx = c.attribute(ctx, "cli", "")
	if len(all) == 1 || c.DryRun {
		return c.delete(ctx, s, store, all)
	}
	return store.Batch(ctx, "", func(ctx context.Context) error { return c.delete(ctx, s, store, all) })
}

func (c *deleteCmd) delete(ctx context.Context, s streams, store *feed.Store, all []e164.Number) error {
	operation := "delete-" + rand.Text()
	for _, n := range all {
		was, ok, err := store.Get(ctx, n)
		if err != nil {
			return err
		}
		expect := feed.Expect(was.Revision)
		if c.Revision != 0 {
			expect = feed.Expect(c.Revision)
		}
		word := "not found"
		switch {
		case c.Revision != 0 && (!ok || was.Revision != c.Revision):
			return &feed.ConflictError{Number: n, Expected: expect, Current: was.Revision}
		case ok && c.DryRun:
			word, err = "deleted", store.CheckDelete(ctx, n)
		case ok:
			word = "deleted"
			_, err = store.Delete(ctx, operation, n, expect)
		}
		if err != nil {
			return err
		}
		if err := tell(s, c.DryRun, n, word); err != nil {
			return err
		}
	}
	return nil
}

type reapplyCmd struct {
	File string `arg:"" placeholder:"FILE" help:"File in any format that the import command accepts. It must include the revision column."`
	RedisFlags
	fileFlags
	reasonFlag
}

// Run writes what Redis holds no newer word about, its routing_authority too.
func (c *reapplyCmd) Run(ctx context.Context, s streams) error {
	name := input.Name(c.File)
	rows, sha256, err := c.read(ctx, s, c.File, time.Time{}) // what was lost had begun when it was given
	if err != nil {
		return err
	}
	lost := make([]feed.Lost, len(rows))
	for i := range rows {
		if lost[i], err = feed.LostOf(rows[i]); err != nil {
			return badConfig{fmt.Errorf("%s%w; nothing was written", name, err)}
		}
	}
	store, done, err := c.open(ctx, s)
	if err != nil {
		return err
	}
	defer done()
	var counts map[feed.Outcome]int
	err = c.writeFile(ctx, store, "reapply", c.File, sha256, false, func(ctx context.Context) (err error) {
		counts, err = store.ReapplyAll(ctx, lost)
		return err
	})
	if _, err := fmt.Fprintf(s.Out, "%s: %d created, %d updated, %d skipped because Redis has newer records\n",
		name, counts[feed.Created], counts[feed.Updated], counts[feed.Overruled]); err != nil {
		return err
	}
	return err
}
