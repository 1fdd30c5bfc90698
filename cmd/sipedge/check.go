package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"time"

	"github.com/speakops/sipedge/cmd/sipedge/internal/server"
	"github.com/speakops/sipedge/configs"
)

type checkCmd struct {
	Config string `required:"" short:"c" type:"path" placeholder:"FILE" help:"Edge configuration file."`
}

// Help implements kong.HelpProvider.
func (c *checkCmd) Help() string {
	return `Reports all errors in the file at once. If the file is valid, also checks this host and Redis, and tests every Redis
command that the edge needs without writing anything. If Redis is unreachable, prints a warning, because an edge can start
without it. If Redis responds but does not meet the requirements, exits with code 3.
Also lists unknown sources that tried to call the edge, and suggests a trunk entry for each.`
}

// Run prints one line about a configuration that loads, or all its mistakes.
func (c *checkCmd) Run(ctx context.Context, s streams) error {
	edge, warnings, err := load(c.Config, s.Err)
	if err != nil {
		return err
	}
	more, unfit := around(ctx, edge)
	more = append(more, server.UnknownSourceWarnings(edge, time.Now())...)
	for _, w := range more {
		fmt.Fprintf(s.Err, "%s: warning: %s\n", c.Config, w)
	}
	warnings += len(more)
	gateways := 0
	for _, r := range edge.Routes {
		gateways += len(r.Gateways)
	}
	line := fmt.Sprintf("%s: ok: %s, %s, %s, %s", c.Config, count(len(edge.SIP.Listen), "listener"),
		count(len(edge.Trunks), "trunk"), count(len(edge.Routes), "route"), count(gateways, "gateway"))
	if warnings > 0 {
		line += ", " + count(warnings, "warning")
	}
	_, err = fmt.Fprintln(s.Out, line)
	return errors.Join(err, unfit)
}

// load reads a configuration for any command: warnings are printed, mistakes
// come back as one error that ends the program with exit code 1.
func load(path string, stderr io.Writer) (edge *configs.Edge, warnings int, err error) {
	edge, list, err := configs.Load(path)
	for _, w := range list {
		fmt.Fprintln(stderr, w)
	}
	if err == nil {
		return edge, len(list), nil
	}
	var mistakes configs.Mistakes
	switch {
	case errors.As(err, &mistakes):
		err = fmt.Errorf("%w\n%s: %s; nothing was loaded", err, path, count(len(mistakes), "error"))
	case errors.Is(err, fs.ErrNotExist):
		err = fmt.Errorf("%s: no such file; check the path, or create a configuration with sipedge init", path)
	}
	return nil, len(list), badConfig{err}
}

func count(n int, noun string) string {
	if n != 1 {
		noun += "s"
	}
	return fmt.Sprintf("%d %s", n, noun)
}
