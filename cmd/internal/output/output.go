// Package output answers: what stands in a file when a command that writes it is
// interrupted? What stood there before.
package output

import (
	"errors"
	"os"
	"path/filepath"
)

// Replace opens what takes the place of a file once finish is told that all of it is
// written. A link stays, and so do the rights of the file. What is no regular file,
// such as a device or a pipe, is written to and never replaced.
func Replace(path string) (to *os.File, finish func(whole bool) error, err error) {
	about, err := os.Stat(path)
	switch {
	case err == nil && about.IsDir():
		return nil, nil, errors.New("it is a directory")
	case err == nil && !about.Mode().IsRegular():
		to, err = os.OpenFile(path, os.O_WRONLY, 0)
		return to, func(bool) error { return to.Close() }, err
	case err == nil:
		if path, err = filepath.EvalSymlinks(path); err != nil {
			return nil, nil, err
		}
	}
	if to, err = os.CreateTemp(filepath.Dir(path), ".export-*"); err != nil {
		return nil, nil, err
	}
	return to, func(whole bool) error {
		defer os.Remove(to.Name()) // gone already when all went well
		if about != nil {
			_ = to.Chmod(about.Mode().Perm())
		}
		if err := to.Close(); err != nil || !whole {
			return err
		}
		return os.Rename(to.Name(), path)
	}, nil
}
