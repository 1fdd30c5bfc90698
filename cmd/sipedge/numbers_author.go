package main

import (
	"cmp"
	"context"
	"fmt"
	"os"
	"os/user"
	"path/filepath"
	"strconv"

	"github.com/speakops/sipedge/cmd/internal/input"
	"github.com/speakops/sipedge/routing/feed"
)

// reasonFlag belongs to the commands that write number records.
type reasonFlag struct {
	Reason string `help:"Reason for the change, recorded in each number's history and in the journal."`
}

// attribute returns a context whose writes are attributed to the user of this machine.
func (f reasonFlag) attribute(ctx context.Context, via, source string) context.Context {
	name := "uid " + strconv.Itoa(os.Getuid())
	if u, err := user.Current(); err == nil {
		name = u.Username
	}
	host, _ := os.Hostname()
	return feed.WithAuthor(ctx, feed.Author{Who: cmp.Or(os.Getenv("SUDO_USER"), name) + "@" + host, Via: via, Source: source, Reason: f.Reason})
}

// writeFile runs write as one batch from a file. A dry run leaves no trace.
func (f reasonFlag) writeFile(ctx context.Context, store *feed.Store, via, path, sha256 string, dryRun bool, write func(context.Context) error) error {
	if dryRun {
		return write(ctx)
	}
	source := fmt.Sprintf("%s (%.8s)", filepath.Base(input.Name(path)), sha256)
	return store.Batch(f.attribute(ctx, via, source), sha256, write)
}
