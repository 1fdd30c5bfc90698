// Package reserve sets disk space aside for the few small writes that a cutover change needs, so
// that an edge whose disk has filled up does not block the fleet.
//
// The space is held by a file of random bytes. When a write fails for lack of space, the file
// shrinks by the size of that write, and the write is repeated.
package reserve

import (
	"crypto/rand"
	"errors"
	"fmt"
	"sync"
	"syscall"

	"github.com/speakops/sipedge/sipedge/records"
)

// step is the granularity of the reserve. It covers the rounding and metadata of one write.
const step = 32 << 10

// Files is a file system whose writes may draw on the reserve. It is safe for concurrent use.
type Files struct {
	records.Files
	path string
	size int64

	mu sync.Mutex // guards the reserve file
}

// New returns files with a reserve of size bytes in the file path. Fill creates that file.
func New(files records.Files, path string, size int64) *Files {
	return &Files{Files: files, path: path, size: size}
}

// Fill grows the reserve to its full size. If the disk has no room for that, the error states how
// much is left.
func (r *Files) Fill() error {
	r.mu.Lock()
	defer r.mu.Unlock()
	f, err := r.Files.Open(r.path)
	if err != nil {
		return err
	}
	defer f.Close()
	have, err := f.Size()
	if err != nil || have >= r.size {
		return err
	}
	for block := make([]byte, step); have < r.size; have += step {
		_, _ = rand.Read(block) // zeros would take no space on a compressing file system
		if _, err := f.WriteAt(block, have); err != nil {
			return fmt.Errorf("cannot reserve disk space for cutover changes (have %d of %d KiB): %w", have>>10, r.size>>10, err)
		}
	}
	return f.Sync()
}

// release frees at least n bytes, or the rest of the reserve. It reports whether it freed any.
func (r *Files) release(n int) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	f, err := r.Files.Open(r.path)
	if err != nil {
		return false
	}
	defer f.Close()
	have, err := f.Size()
	if err != nil || have == 0 || f.Truncate(max(0, have-int64(n)-step)) != nil {
		return false
	}
	_ = f.Sync() // a journaling file system reuses the blocks only after a commit
	return true
}

// retry calls write until it succeeds, fails for another reason, or the reserve is used up. Other
// writers on the disk can take released space first.
func (r *Files) retry(n int, write func() error) error {
	for {
		if err := write(); !errors.Is(err, syscall.ENOSPC) && !errors.Is(err, syscall.EDQUOT) || !r.release(n) {
			return err
		}
	}
}

// Unwrap returns the file system without the reserve.
func (r *Files) Unwrap() records.Files { return r.Files }

// Open implements records.Files.
func (r *Files) Open(name string) (records.File, error) {
	var f records.File
	if err := r.retry(0, func() (err error) { f, err = r.Files.Open(name); return err }); err != nil {
		return nil, err
	}
	return file{f, r.retry}, nil
}

type file struct {
	records.File
	retry func(n int, write func() error) error
}

func (f file) WriteAt(p []byte, offset int64) (n int, err error) {
	err = f.retry(len(p), func() error { n, err = f.File.WriteAt(p, offset); return err })
	return n, err
}
