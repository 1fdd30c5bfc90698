package runner

import (
	"context"
	"path/filepath"
	"time"

	"github.com/speakops/sipedge/cutover/internal/atomicfile"
)

// reserveFile holds the disk space that Options.Reserve sets aside.
const reserveFile = "reserve"

// refillInterval is the delay between attempts to restore a reserve that has been drawn on.
const refillInterval = 5 * time.Second

// KeepFile replaces a small file next to the journal atomically and durably. It may draw on the
// reserve.
func (s *state) KeepFile(name string, text []byte) error {
	return atomicfile.Write(s.storage.essential, filepath.Join(s.storage.dir, name), text)
}

// KeptFile returns what KeepFile wrote, or nil if there is no such file.
func (s *state) KeptFile(name string) ([]byte, error) { return s.storage.read(name) }

// DiskProblem describes why this edge's disk cannot take cutover changes or soon will not. It is
// empty if there is no problem.
func (s *state) DiskProblem() string {
	if problem := s.diskProblem.Load(); problem != nil {
		return *problem
	}
	return ""
}

// keepReserve keeps the reserve full until ctx is done.
func (s *state) keepReserve(ctx context.Context) error {
	for s.storage.reserve != nil {
		if err := s.storage.reserve.Fill(); err != nil {
			s.diskProblem.Store(new("the data directory is full or not writable: " + err.Error()))
			s.said.once(s.log, "disk", err)
		} else {
			s.diskProblem.Store(nil)
			s.said.over(s.log, "disk")
		}
		if sleep(ctx, refillInterval) != nil {
			break
		}
	}
	return nil
}
