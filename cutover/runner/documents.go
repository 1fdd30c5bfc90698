package runner

import (
	"path/filepath"

	"github.com/speakops/sipedge/sipedge/records"
)

// OpenDocuments opens the file that KeepDocuments replaces, so that the caller can append to it.
// It creates the file if necessary.
func (s *state) OpenDocuments() (records.File, error) {
	return s.storage.files.Open(filepath.Join(s.storage.dir, copiesFile))
}
