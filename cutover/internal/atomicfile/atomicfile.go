// Package atomicfile answers: how is a small file replaced so that a crash leaves the old
// or the new one, and never half of it?
package atomicfile

import (
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/speakops/sipedge/sipedge/records"
)

// Write replaces the file called name by text. When it returns, the new file survives a
// power cut. After an error the old one is there as it was, unless it was the directory
// that could not be forced to the disk: then it may be either.
func Write(files records.Files, name string, text []byte) error {
	fresh := name + ".new"
	f, err := Create(files, fresh, text)
	if err != nil {
		return err
	}
	if err = f.Close(); err == nil {
		err = files.Rename(fresh, name)
	}
	if err != nil {
		_ = files.Remove(fresh)
		return err
	}
	return files.SyncDir(filepath.Dir(name))
}

// Create makes a file with text in it, for a caller who renames it and goes on writing. It
// is on the disk before it has the name that counts. After an error there is none.
func Create(files records.Files, name string, text []byte) (records.File, error) {
	f, err := files.Open(name)
	if err != nil {
		return nil, err
	}
	err = f.Truncate(0)
	if err == nil {
		_, err = f.WriteAt(text, 0)
	}
	if err == nil {
		err = f.Sync()
	}
	if err != nil {
		_ = f.Close()
		_ = files.Remove(name)
		return nil, err
	}
	return f, nil
}

// Read returns what a file holds, nil when there is none.
func Read(files records.Files, name string) ([]byte, error) {
	if wrapper, ok := files.(interface{ Unwrap() records.Files }); ok {
		files = wrapper.Unwrap()
	}
	if _, onDisk := files.(records.Disk); onDisk {
		text, err := os.ReadFile(name)
		if errors.Is(err, fs.ErrNotExist) {
			return nil, nil
		}
		return text, err
	}
	// Files.Open creates a missing file, so other file systems have to be listed first.
	there, err := files.List(filepath.Dir(name))
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	size, is := there[filepath.Base(name)]
	if err != nil || !is {
		return nil, err
	}
	f, err := files.Open(name)
	if err != nil {
		return nil, err
	}
	text := make([]byte, size)
	_, err = io.ReadFull(io.NewSectionReader(f, 0, size), text)
	return text, errors.Join(err, f.Close())
}
