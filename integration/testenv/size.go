package testenv

import (
	"os"
	"strconv"
	"testing"
	"time"
)

// Count returns the size of a test: the value of the environment variable name if it is set, and
// otherwise regular or nightly, depending on the build tag.
func Count(t testing.TB, name string, regular, nightly int) int {
	t.Helper()
	return size(t, name, regular, nightly, strconv.Atoi)
}

// Duration is like Count, for a length of time.
func Duration(t testing.TB, name string, regular, nightly time.Duration) time.Duration {
	t.Helper()
	return size(t, name, regular, nightly, time.ParseDuration)
}

func size[T int | time.Duration](t testing.TB, name string, regular, nightly T, parse func(string) (T, error)) T {
	t.Helper()
	if text := os.Getenv(name); text != "" {
		n, err := parse(text)
		if err != nil || n <= 0 {
			t.Fatalf("%s=%q: want a positive value such as %v", name, text, nightly)
		}
		return n
	}
	if Nightly {
		return nightly
	}
	return regular
}

// Parallel calls t.Parallel, except in a nightly run, where the test is large enough to need the
// whole machine.
func Parallel(t *testing.T) {
	if !Nightly {
		t.Parallel()
	}
}
