package integration

import (
	"bytes"
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/speakops/sipedge/integration/internal/lab"
	"github.com/speakops/sipedge/sipedge/admin"
)

// Somebody empties Redis while a cutover is armed. What the edges know goes back by
// itself, and the cutover can be taken off the schedule before its hour.
func TestAnArmedCutoverOutlivesItsStore(t *testing.T) {
	t.Parallel()
	p := openParty(t, 10)
	p.armed(later())
	for i, l := range p.labs {
		lab.Until(t, patience, "each edge's copy to know that it is armed", func() bool {
			var c struct {
				Documents map[string]map[string]struct{ Bytes []byte }
			}
			text, err := os.ReadFile(filepath.Join(l.Dir, []string{"edge-1", "edge-2", "edge-3"}[i]+".data", "cutover", "documents.json"))
			armed := false
			for lines := json.NewDecoder(bytes.NewReader(text)); err == nil && lines.Decode(&c) == nil; { // a snapshot, then changes
				if doc, ok := c.Documents["orders"]["o-1007"]; ok {
					armed = bytes.Contains(doc.Bytes, []byte(`"phase":"armed"`))
				}
			}
			return armed
		})
	}
	rdb := p.labs[0].Redis.Client()
	defer rdb.Close()
	if err := rdb.FlushAll(t.Context()).Err(); err != nil {
		t.Fatal(err)
	}
	lab.Until(t, patience, "people to see the cutover again", func() bool {
		out, _ := p.labs[1].CutoverctlAs(viv, "cutovers", "c-7")
		return strings.Contains(out, "armed")
	})
	p.does(anna, 2, 0, "cancel", "c-7", "--yes", "--reason", "the store was lost")
	p.awaitCutover(0, "canceled", func(c *admin.Cutover) bool { return c.Phase == "cancelled" })
}
