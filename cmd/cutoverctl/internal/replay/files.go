package replay

import (
	"bufio"
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/routing/feed/snapshot"
)

// Options say which calls are replayed.
type Options struct {
	Paths        []string // files of decision records, or folders: records of an edge, or its data_dir
	Since, Until time.Time
	Prefix       string // redis.prefix, of the edge's snapshot of numbers; "": none is read
	Now          *Setup
	Change       Change
	Keep         int // calls named in each group
}

// Run replays the records of files.
func Run(ctx context.Context, o Options) (Result, error) {
	files, err := recordFiles(o.Paths, o.Since)
	if err != nil {
		return Result{}, err
	}
	own, err := routesIn(o.Paths, o.Prefix)
	if err != nil {
		return Result{}, err
	}
	blocks := make(chan []byte, 4)
	done := make([]tally, runtime.GOMAXPROCS(0))
	var workers sync.WaitGroup
	for i := range done {
		workers.Go(func() {
			r := replayer{now: o.Now, change: &o.Change, own: own, tally: newTally(o.Keep), since: o.Since, until: o.Until}
			for block := range blocks {
				for line := range bytes.Lines(block) {
					r.line(line)
				}
			}
			done[i] = r.tally
		})
	}
	for _, name := range files {
		if err = readBlocks(ctx, name, blocks); err != nil {
			break
		}
	}
	close(blocks)
	workers.Wait()
	if err != nil {
		return Result{}, err
	}
	for i := range done[1:] {
		done[0].merge(&done[i+1])
	}
	return done[0].result(len(o.Change.Numbers)), nil
}

// block is how many bytes of lines one worker takes at once, and maxLine the longest line: an
// edge writes some kilobytes at most.
const (
	blockSize = 1 << 20
	maxLine   = 1 << 20
)

// readBlocks cuts a file into blocks of whole lines.
func readBlocks(ctx context.Context, name string, to chan<- []byte) error {
	f, err := os.Open(name)
	if err != nil {
		return err
	}
	defer f.Close()
	lines := bufio.NewReaderSize(f, blockSize)
	for {
		block := make([]byte, blockSize, blockSize+blockSize/64)
		n, err := io.ReadFull(lines, block)
		block = block[:n]
		ended := errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF)
		if err != nil && !ended {
			return fmt.Errorf("%s: %w", name, err)
		}
		for !ended { // the rest of the last line
			rest, err := lines.ReadSlice('\n')
			block = append(block, rest...)
			if len(block) > blockSize+maxLine {
				return fmt.Errorf("%s: a line is longer than %d bytes, which is too long for a decision record", name, maxLine)
			}
			if err == nil || errors.Is(err, io.EOF) {
				break
			}
			if !errors.Is(err, bufio.ErrBufferFull) {
				return fmt.Errorf("%s: %w", name, err)
			}
		}
		if len(block) > 0 {
			select {
			case to <- block:
			case <-ctx.Done():
				return ctx.Err()
			}
		}
		if ended {
			return nil
		}
	}
}

// recordFiles are the files of decision records among paths. One that was last written before
// since has no call after it.
func recordFiles(paths []string, since time.Time) (files []string, err error) {
	found := false
	for _, p := range paths {
		info, err := os.Stat(p)
		if err != nil {
			return nil, err
		}
		if !info.IsDir() {
			files, found = append(files, p), true
			continue
		}
		here, err := decisionsIn(p)
		if err != nil {
			return nil, err
		}
		for _, name := range here {
			found = true
			if info, err := os.Stat(name); err == nil && !info.ModTime().Before(since) {
				files = append(files, name)
			}
		}
	}
	if !found {
		return nil, fmt.Errorf("no decision records (decisions*.jsonl) in %s; specify an edge's data_dir or a copy of its records", strings.Join(paths, ", "))
	}
	return files, nil
}

// decisionsIn are a folder's files of decision records, wherever below it they lie.
func decisionsIn(dir string) (files []string, err error) {
	err = filepath.WalkDir(dir, func(name string, d os.DirEntry, err error) error {
		if err == nil && !d.IsDir() && strings.HasPrefix(d.Name(), "decisions") && strings.HasSuffix(name, ".jsonl") {
			files = append(files, name)
		}
		return err
	})
	slices.Sort(files)
	return files, err
}

// routesIn are the routes that numbers' records name, by the newest snapshots in the folders.
// An edge that writes a new one meanwhile is left alone.
func routesIn(paths []string, prefix string) (map[routing.PublicNumber]ownRoutes, error) {
	own := map[routing.PublicNumber]ownRoutes{}
	if prefix == "" {
		return own, nil
	}
	for _, p := range paths {
		names, err := filepath.Glob(filepath.Join(p, "numbers", "*.snapshot"))
		if err != nil {
			return nil, err
		}
		if len(names) == 0 {
			continue
		}
		newest := slices.Max(names) // they are numbered, all with as many digits
		f, err := os.Open(newest)
		if err != nil {
			return nil, err
		}
		_, err = snapshot.Decode(f, prefix, func(e routing.Entry) {
			if n := e.Number(); n.LegacyRoute != "" || n.SpeakOpsRoute != "" || e.Destinations != (routing.Destinations{}) {
				own[n.PublicNumber] = ownRoutes{n.LegacyRoute, n.SpeakOpsRoute, e.Destinations}
			}
		})
		f.Close()
		if err != nil {
			return nil, fmt.Errorf("%s: %w", newest, err)
		}
	}
	return own, nil
}
