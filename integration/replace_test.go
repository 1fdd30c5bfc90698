package integration

import (
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"github.com/speakops/sipedge/integration/internal/lab"
	"github.com/speakops/sipedge/sipedge/admin"
)

// A machine comes back with an empty disk. It says which command lets it in again, and
// that command is all it takes: the next arming waits for nobody.
func TestAnEdgeWithANewDisk(t *testing.T) {
	t.Parallel()
	p := openParty(t, 10)
	p.edges[1].Signal(syscall.SIGKILL)
	if _, ended := p.edges[1].Wait(patience); !ended {
		t.Fatal("an edge does not stop")
	}
	if err := os.RemoveAll(filepath.Join(p.labs[1].Dir, "edge-2.data")); err != nil {
		t.Fatal(err)
	}
	p.edges[1] = p.labs[1].Start("edge-2")
	const cure = "cutoverctl edges replace lab-2"
	lab.Until(t, patience, "the edge to say what lets it in", func() bool {
		out, _ := p.labs[1].CutoverctlAs(viv, "status")
		return strings.Contains(out, cure)
	})
	p.does(anna, 1, 0, append(strings.Fields(cure)[1:], "--yes")...)
	p.edges[1].UntilReady()
	p.armed(later())
	p.awaitCutover(1, "armed", func(c *admin.Cutover) bool { return c.Phase == "armed" })
}

// Where there is no other edge, the same command lets the only one go on.
func TestALoneEdgeWithANewDisk(t *testing.T) {
	t.Parallel()
	l := lab.New(t, lab.Edit{Old: "  listen: \"127.0.0.1:8080\"\n", New: "  listen: \"127.0.0.1:8080\"\n  tokens: [ { name: anna, role: operator, hash: \"" + admin.Hash(anna) + "\" } ]\n"})
	l.Import()
	edge := l.Serve("edge")
	edge.Signal(syscall.SIGKILL)
	if _, ended := edge.Wait(patience); !ended {
		t.Fatal("an edge does not stop")
	}
	if err := os.RemoveAll(filepath.Join(l.Dir, "edge.data")); err != nil {
		t.Fatal(err)
	}
	edge = l.Start("edge")
	const cure = "cutoverctl edges replace lab-1"
	lab.Until(t, patience, "the edge to say what lets it in", func() bool {
		out, _ := l.CutoverctlAs(anna, "status")
		return strings.Contains(out, cure)
	})
	if out, code := l.CutoverctlAs(anna, append(strings.Fields(cure)[1:], "--yes")...); code != 0 {
		t.Fatalf("%s: %d\n%s", cure, code, out)
	}
	edge.UntilReady()
}
