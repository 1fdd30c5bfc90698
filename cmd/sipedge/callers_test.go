package main

import (
	"context"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/speakops/sipedge/cmd/sipedge/internal/server"
	"github.com/speakops/sipedge/configs"
	"github.com/speakops/sipedge/sipedge/admin"
)

type unknownSources []admin.Offender

func (u unknownSources) WorstOffenders() []admin.Offender { return u }

// Who tried to call an edge is named by check, with the line that lets it in, until a
// trunk has its address.
func TestCheckNamesUnknownCallers(t *testing.T) {
	t.Setenv("TOKEN_KEY", strings.Repeat("k", 32))
	data := t.TempDir()
	file := write(t, strings.Replace(good, "id: e,", "id: e, data_dir: "+data+",", 1))
	cfg, _, err := configs.Load(file)
	if err != nil {
		t.Fatal(err)
	}
	const line = `- { id: generic-192.0.2.77, profile: generic, sources: [ "192.0.2.77" ] }`
	edge := unknownSources{
		{Source: "192.0.2.66", Count: 9000, Scans: 9000, Last: time.Now()},
		{Source: "192.0.2.77", Count: 1, Last: time.Now(), Profile: "generic", Trunk: line},
		{Source: "198.51.100.7", Count: 1, Last: time.Now(), Profile: "generic", Trunk: "of a trunk since"},
		{Source: "192.0.2.78", Count: 1, Last: time.Now().Add(-25 * time.Hour), Profile: "generic", Trunk: "of yesterday"},
	}
	synctest.Test(t, func(t *testing.T) {
		ctx, stop := context.WithTimeout(t.Context(), server.UnknownSourcesInterval+time.Second)
		defer stop()
		if err := server.SaveUnknownSources(ctx, cfg, edge, slog.New(slog.DiscardHandler)); err != nil {
			t.Error(err)
		}
	})
	code, out, warned := call(t, "check", "--config", file)
	if code != exitOK || !strings.HasSuffix(out, ", 1 warning\n") || strings.Count(warned, "\n") != 1 || !strings.Contains(warned, "a call from 192.0.2.77 at ") || !strings.HasSuffix(warned, "add this entry under trunks: "+line+"\n") {
		t.Errorf("%d %q\n%s", code, out, warned)
	}
	if err := os.WriteFile(filepath.Join(data, "callers.json"), []byte("{"), 0o600); err != nil {
		t.Fatal(err)
	}
	if code, out, warned = call(t, "check", "--config", file); code != exitOK || warned != "" {
		t.Errorf("with a file of another form: %d %q\n%s", code, out, warned)
	}
}
