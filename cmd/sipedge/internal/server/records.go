package server

import (
	"context"
	"errors"
	"log/slog"
	"path/filepath"
	"time"

	"github.com/speakops/sipedge/configs"
	"github.com/speakops/sipedge/sipedge"
	"github.com/speakops/sipedge/sipedge/records"
)

// recordFiles are the decision log, the CDR log and the dialog journal in the data directory.
type recordFiles struct {
	encoder         *records.Encoder
	decisions, cdrs sipedge.Lines // nil if disabled
	logs            map[string]*records.Log
	journal         *records.Journal
	adopted         []records.Dialog // left by the previous process
}

func recordsDir(cfg *configs.Edge) string { return filepath.Join(cfg.Edge.DataDir, "records") }

func openRecordFiles(cfg *configs.Edge) (*recordFiles, error) {
	f := &recordFiles{encoder: &records.Encoder{Edge: cfg.Edge.ID}, logs: map[string]*records.Log{}}
	for _, kind := range []struct {
		mode, name string
		lines      *sipedge.Lines
	}{{cfg.Records.Decisions, "decisions", &f.decisions}, {cfg.Records.CDR, "cdr", &f.cdrs}} {
		if kind.mode != "file" {
			continue
		}
		l, err := records.OpenLog(records.LogOptions{Dir: recordsDir(cfg), Name: kind.name, Edge: cfg.Edge.ID, MaxBytes: int64(cfg.Records.MaxBytes)})
		if err != nil {
			return nil, err
		}
		f.logs[kind.name], *kind.lines = l, l
	}
	var err error
	f.journal, f.adopted, err = records.OpenJournal(filepath.Join(cfg.Edge.DataDir, "journal"), records.JournalOptions{})
	return f, err
}

// dropped yields the number of lines that each log has dropped.
func (f *recordFiles) dropped(yield func(log string, n uint64)) {
	for name, l := range f.logs {
		yield(name, l.Stats().Lost)
	}
}

// writeErrors yields the current write error of each file, or "" if it has none.
func (f *recordFiles) writeErrors(yield func(log, err string)) {
	for name, l := range f.logs {
		s := l.Stats()
		yield(name, s.Trouble())
	}
	s := f.journal.Stats()
	if !s.Failing {
		s.Error = "" // a failed compaction only costs disk space
	}
	yield("journal", s.Error)
}

// logFailures logs once when a file becomes unwritable and once when it recovers.
func (f *recordFiles) logFailures(ctx context.Context, log *slog.Logger) error {
	tick := time.NewTicker(time.Second)
	defer tick.Stop()
	failing, droppedBefore := map[string]bool{}, map[string]uint64{}
	for {
		dropped := map[string]uint64{}
		f.dropped(func(name string, n uint64) { dropped[name] = n })
		f.writeErrors(func(name, err string) {
			switch {
			case err != "" && !failing[name]:
				log.Error("cannot write records; buffering in memory while calls continue", "log", name, "error", err)
			case err == "" && failing[name]:
				log.Info("record writing recovered", "log", name, "lost", dropped[name]-droppedBefore[name])
			}
			if failing[name] = err != ""; err == "" {
				droppedBefore[name] = dropped[name]
			}
		})
		select {
		case <-tick.C:
		case <-ctx.Done():
			return nil
		}
	}
}

// close flushes buffered records for at most five seconds.
func (f *recordFiles) close(log *slog.Logger) {
	ctx, cancel := context.WithTimeout(context.Background(), 5*time.Second)
	defer cancel()
	err := f.journal.Close(ctx)
	for _, l := range f.logs {
		err = errors.Join(err, l.Close(ctx))
	}
	if err != nil {
		log.Error("some records were not written to disk", "error", err)
	}
}

// tee returns a destination that appends each line to a and b. Either may be nil.
func tee(a, b sipedge.Lines) sipedge.Lines {
	switch {
	case a == nil:
		return b
	case b == nil:
		return a
	}
	return teeLines{a, b}
}

type teeLines [2]sipedge.Lines

// Append implements sipedge.Lines.
func (t teeLines) Append(line []byte) bool {
	ok := t[0].Append(line)
	return t[1].Append(line) && ok
}
