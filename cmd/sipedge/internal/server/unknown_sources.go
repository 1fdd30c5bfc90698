package server

import (
	"context"
	"encoding/json"
	"fmt"
	"log/slog"
	"net/netip"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/speakops/sipedge/configs"
	"github.com/speakops/sipedge/sipedge/admin"
)

// An edge does not respond to unknown sources, so a new carrier's first call fails silently.
// Sources that sent an INVITE are saved in the data directory, where sipedge check finds them.

// UnknownSourcesInterval is how often SaveUnknownSources checks for changes.
const UnknownSourcesInterval = 5 * time.Second

const (
	maxUnknownSources   = 5
	unknownSourceMaxAge = 24 * time.Hour
)

func unknownSourcesFile(cfg *configs.Edge) string {
	return filepath.Join(cfg.Edge.DataDir, "callers.json")
}

// SaveUnknownSources keeps the file of unknown sources current until ctx ends.
func SaveUnknownSources(ctx context.Context, cfg *configs.Edge, edge admin.OffenderLister, log *slog.Logger) error {
	tick := time.NewTicker(UnknownSourcesInterval)
	defer tick.Stop()
	var saved []admin.Offender
	for {
		select {
		case <-ctx.Done():
			return nil
		case <-tick.C:
		}
		callers := admin.WorstAndCallers(edge.WorstOffenders(), 0, maxUnknownSources)
		if slices.EqualFunc(callers, saved, func(a, b admin.Offender) bool { return a.Trunk == b.Trunk && b.Last.Sub(a.Last).Abs() < time.Hour }) {
			continue
		}
		if err := writeUnknownSources(unknownSourcesFile(cfg), callers); err != nil {
			log.Warn("cannot save the list of unknown sources", "error", err.Error())
			continue
		}
		saved = callers
	}
}

func writeUnknownSources(path string, callers []admin.Offender) error {
	b, err := json.Marshal(callers)
	if err != nil {
		return err
	}
	temp := path + ".part"
	if err := os.WriteFile(temp, b, 0o640); err != nil {
		return err
	}
	return os.Rename(temp, path)
}

// UnknownSourceWarnings returns a warning, with the trunk definition to add, for each saved
// source that is recent and still belongs to no trunk.
func UnknownSourceWarnings(cfg *configs.Edge, now time.Time) (warnings []string) {
	b, err := os.ReadFile(unknownSourcesFile(cfg))
	var callers []admin.Offender
	if err != nil || json.Unmarshal(b, &callers) != nil {
		return nil // no file, or a format from a newer release
	}
	for _, c := range callers {
		source, err := netip.ParseAddr(c.Source)
		if err != nil || now.Sub(c.Last) > unknownSourceMaxAge || belongsToTrunk(cfg, source) {
			continue
		}
		warnings = append(warnings, fmt.Sprintf("a call from %s at %s did not match any trunk; if the source is one of your carriers, add this entry under trunks: %s", c.Source, c.Last.UTC().Format("2006-01-02 15:04:05Z"), c.Trunk))
	}
	return warnings
}

func belongsToTrunk(cfg *configs.Edge, source netip.Addr) bool {
	return slices.ContainsFunc(cfg.Trunks, func(t configs.Trunk) bool {
		return slices.ContainsFunc(t.Sources, func(s configs.Source) bool { return s.Prefix.Contains(source) })
	})
}
