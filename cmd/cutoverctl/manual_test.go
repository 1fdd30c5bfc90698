package main

import (
	"slices"
	"testing"

	"github.com/alecthomas/kong"

	"github.com/speakops/sipedge/cmd/internal/manualtest"
)

func TestCommandsOfTheManual(t *testing.T) {
	manualtest.Check(t, "cutoverctl", func(args []string) error {
		args = slices.DeleteFunc(args, func(arg string) bool { return arg == "--help" }) // it would exit
		if len(args) == 0 {
			return nil
		}
		parser, err := kong.New(newCommands(), kong.Name("cutoverctl"), helpValues)
		if err != nil {
			return err
		}
		_, err = parser.Parse(args)
		return err
	})
}
