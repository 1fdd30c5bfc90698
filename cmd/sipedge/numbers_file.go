package main

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"os"
	"strings"
	"time"

	"github.com/speakops/sipedge/cmd/internal/input"
	"github.com/speakops/sipedge/routing/feed"
)

// maxImport bounds a file, in bytes: it is held in memory while it is checked.
const maxImport = 1 << 30

// fileFlags are those of a file whose rows are written.
type fileFlags struct {
	input.Flags
	Set []string `group:"Input format" sep:"none" placeholder:"COLUMN=VALUE" help:"Supply a missing column with the same value for every row, such as routing_authority=legacy."`
}

// read is a file's rows, at least one, and a sum of its contents and of how they
// were read. Overrides that run at now are written as running ones. What was understood is told before anything is written; every mistake
// comes back as one error.
func (f *fileFlags) read(ctx context.Context, s streams, path string, now time.Time) (rows []feed.Row, sum string, err error) {
	file, sum, err := f.readFile(ctx, s, path, now)
	return file.Rows, sum, err
}

// readFile is like read, but also returns what the file may contain besides its rows.
func (f *fileFlags) readFile(ctx context.Context, s streams, path string, now time.Time) (file feed.RowFile, sum string, err error) {
	reader, err := f.Reader()
	if err != nil {
		return file, "", badConfig{err}
	}
	reader.Set, reader.Now = f.Set, now
	name, digest := input.Name(path), sha256.New()
	in, err := input.Open(ctx, path, os.Stdin, maxImport)
	if err == nil {
		defer in.Close()
		all := io.TeeReader(in, digest)
		file, err = reader.Read(all, name)
		for _, note := range file.Notes {
			fmt.Fprintln(s.Err, note)
		}
		if err == nil {
			_, err = io.Copy(io.Discard, all) // what a workbook has behind its end
		}
	}
	var mistakes *feed.RowErrors
	var large *input.TooLarge
	var option *feed.OptionError
	switch {
	case ctx.Err() != nil:
		return file, "", fmt.Errorf("%s: interrupted; nothing was written", name)
	case errors.As(err, &large):
		return file, "", badConfig{fmt.Errorf("%w; nothing was written", large)}
	case errors.As(err, &option):
		return file, "", badConfig{fmt.Errorf("%w; nothing was written", option)}
	case errors.As(err, &mistakes):
		return file, "", badConfig{fmt.Errorf("%w\n%s: %s; nothing was written", err, name, count(len(mistakes.All)+mistakes.More, "error"))}
	case err != nil:
		return file, "", badConfig{fmt.Errorf("cannot read the file: %w; nothing was written", err)}
	case len(file.Rows) == 0:
		return file, "", badConfig{fmt.Errorf("%s: the file has a header row but no numbers; nothing was written", name)}
	}
	if given := append(append([]string{f.Country, f.Encoding, f.Sheet}, f.Map...), f.Set...); strings.Join(given, "") != "" {
		fmt.Fprintf(digest, "%q", given) // the same file read otherwise is another import
	}
	return file, hex.EncodeToString(digest.Sum(nil)), nil
}
