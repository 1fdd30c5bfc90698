package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/speakops/sipedge/cmd/internal/output"
	"github.com/speakops/sipedge/cmd/internal/progress"
	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/routing/feed"
)

type exportCmd struct {
	File string `arg:"" optional:"" default:"-" placeholder:"FILE" help:"Output file, or - for standard output. The extension selects the format: .csv, .tsv, .xlsx, .json or .jsonl (default: CSV). An existing file is replaced only after the export succeeds."`
	RedisFlags
	JSON      bool `name:"json" help:"Write JSON Lines to standard output."`
	Revisions bool `help:"Add a revision (record version) column. The import command uses it to refuse records that changed after the export. The reapply command needs it to restore lost records."`
}

// otherFormats are extensions that promise a format that export does not write.
var otherFormats = []string{".xls", ".xlsm", ".xlsb", ".ods", ".xml", ".html", ".yaml", ".yml", ".pdf", ".zip", ".gz"}

// Run writes every live record, in order of numbers. Records that cannot be read are named, the
// others written, and the exit code is 3.
func (c *exportCmd) Run(ctx context.Context, s streams) error {
	store, done, err := c.open(ctx, s)
	if err != nil {
		return err
	}
	defer done()
	defer c.noteFlipped(ctx, s.Err)
	if c.File == "-" {
		name := "stdout.csv"
		if c.JSON {
			name = "stdout.jsonl"
		}
		_, err := c.write(ctx, s, store, s.Out, name)
		return err
	}
	if extension := strings.ToLower(filepath.Ext(c.File)); slices.Contains(otherFormats, extension) {
		fmt.Fprintf(s.Err, "%s: warning: %s is not an export format, so the file is CSV; use .csv, .tsv, .xlsx, .json or .jsonl\n", c.File, extension)
	}
	began := time.Now()
	to, finish, err := output.Replace(c.File)
	if err != nil {
		return badConfig{fmt.Errorf("cannot write %s: %w", c.File, err)}
	}
	rows, unreadable := c.write(ctx, s, store, to, c.File)
	var partial *partialError
	whole := unreadable == nil || errors.As(unreadable, &partial)
	if err := finish(whole); err != nil {
		return fmt.Errorf("cannot write %s: %w", c.File, err)
	}
	if !whole {
		return unreadable
	}
	if _, err := fmt.Fprintf(s.Out, "%s: %s in %s\n", c.File, count(rows, "number"), time.Since(began).Round(time.Millisecond)); err != nil {
		return err
	}
	return unreadable
}

// partialError says that some records are missing from what was written.
type partialError struct{ records int }

func (e *partialError) Error() string {
	return count(e.records, "record") + " could not be read (see above); all other records were written"
}

func (c *exportCmd) write(ctx context.Context, s streams, store *feed.Store, to io.Writer, name string) (rows int, err error) {
	w, err := feed.NewRowWriter(to, name, c.Revisions)
	if err != nil {
		return 0, err
	}
	var bad unreadable
	bar := progress.New(-1, s.Err)
	err = store.Each(ctx, func(n *routing.Number) error {
		rows++
		bar.Add(1)
		return w.Write(n)
	}, bad.add)
	bar.End()
	bad.tell(s)
	if err = errors.Join(err, w.Flush()); err != nil {
		return rows, fmt.Errorf("%w; the export is incomplete", err)
	}
	return rows, bad.err()
}

// unreadable gathers records that cannot be read.
type unreadable struct {
	first []error
	all   int
}

func (u *unreadable) add(err error) {
	u.all++
	if len(u.first) < maxRefusals {
		u.first = append(u.first, err)
	}
}

func (u *unreadable) tell(s streams) {
	for _, err := range u.first {
		fmt.Fprintln(s.Err, err)
	}
	if more := u.all - len(u.first); more > 0 {
		fmt.Fprintf(s.Err, "and %d more unreadable records\n", more)
	}
}

func (u *unreadable) err() error {
	if u.all == 0 {
		return nil
	}
	return &partialError{u.all}
}
