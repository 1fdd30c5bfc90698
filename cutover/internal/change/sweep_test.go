package change

import (
	"log/slog"
	"testing"
	"time"

	"github.com/speakops/sipedge/cutover"
	"github.com/speakops/sipedge/cutover/clock"
	"github.com/speakops/sipedge/cutover/internal/docstore"
	"github.com/speakops/sipedge/cutover/runner"
)

// An edge that was declared off goes on as a new member, which knows no revision at
// first. It may be in the middle of a sweep then.
func TestASweepOfANewMember(t *testing.T) {
	c, err := clock.New(clock.Options{})
	if err != nil {
		t.Fatal(err)
	}
	r, err := runner.Open(runner.Options{Edge: "edge-1", Dir: t.TempDir(), Clock: c, Log: slog.New(slog.DiscardHandler),
		Fleet: cutover.Fleet{Guard: time.Second, Lead: 2 * time.Second, PrepareTimeout: time.Second}})
	if err != nil {
		t.Fatal(err)
	}
	defer r.Close()
	s := &Sweeper{Service: &Service{cfg: Config{Fleet: r}}}
	if err := s.dropOrphans(t.Context(), &docstore.Pass{}, nil); err != nil {
		t.Error(err)
	}
}
