package integration

import (
	"flag"
	"testing"

	"github.com/speakops/sipedge/integration/internal/lab"
)

func TestMain(m *testing.M) {
	// These tests mostly wait. Two at a time, they would exceed the default timeout of go test.
	_ = flag.Set("test.parallel", "6")
	lab.Main(m)
}
