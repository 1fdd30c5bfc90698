package main

import (
	"github.com/speakops/sipedge/cmd/internal/build"
	"github.com/speakops/sipedge/configs/formats"
)

type versionCmd struct {
	JSON bool `name:"json" help:"Print as JSON."`
}

func (c *versionCmd) Run(s streams) error {
	return build.Of("sipedge", formats.OfEdge()...).Print(s.Out, readVersion(), c.JSON)
}

// readVersion is version, commit and Go in one line, as other edges and the API have it.
func readVersion() string {
	i := build.Of("sipedge")
	if i.Commit != "" {
		i.Version += " " + i.Commit
	}
	if i.Changed {
		i.Version += " (changed)"
	}
	return i.Version + " " + i.Go
}
