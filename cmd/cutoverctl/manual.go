package main

import (
	"strings"

	"github.com/speakops/sipedge/cmd/manual"
)

type manualCmd struct {
	Page []string `arg:"" optional:"" help:"Page name or search terms."`
}

func (c *manualCmd) Run(s streams) error { return manual.Print(s.Out, strings.Join(c.Page, " ")) }
