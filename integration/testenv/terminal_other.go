//go:build !linux

package testenv

import (
	"os"
	"testing"
)

// Terminal skips the test, because it can open a pseudoterminal only on Linux.
func Terminal(t testing.TB) (user, program *os.File) {
	t.Skip("this test needs a Linux pseudoterminal")
	return nil, nil
}
