package integration

import (
	"os"
	"strings"
	"testing"
	"time"

	"github.com/speakops/sipedge/integration/internal/lab"
	"github.com/speakops/sipedge/sipedge/admin"
)

// SpeakOps gets the numbers and does not serve them: it answers and nothing is heard, or it is
// gone. Three edges find out, and take the numbers back to a side that answers. Once the edge
// that judges dies meanwhile, and another one finishes what it began.
func TestNumbersLeaveABrokenSide(t *testing.T) {
	t.Parallel()
	for name, breaks := range map[string]func(*lab.Lab){
		"silent": func(l *lab.Lab) { l.Gateway("speakops-a", "uas_answered", 0, "-timeout", "300s") },
		"gone":   func(*lab.Lab) {},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			p := openParty(t, 1, append([]lab.Edit{{Old: "settle_grace: 1s }", New: "settle_grace: 1s, test_trunk: qa }"}, mayChoose}, anchorEdits...)...)
			p.labs[0].Gateway("legacy-a", "uas_echo", 0, "-rtp_echo", "-timeout", "300s")
			speakops := p.labs[0].Gateway("speakops-a", "uas_echo", 3, "-rtp_echo")
			file := p.plan(later())
			text, err := os.ReadFile(file)
			if err != nil {
				t.Fatal(err)
			}
			allowed := strings.Replace(string(text), "within: 4h }", "within: 4h, auto: { within: 30m } }\n  watch: { test_numbers: [ \"+12025550000\" ] }", 1)
			p.does(anna, 0, 1, "plan", p.file("order.yaml", allowed))
			p.acknowledge("c-7")
			p.does(anna, 1, 0, "rehearse", "c-7")
			speakops.Passed()
			breaks(p.labs[0])
			p.does(bo, 1, 0, "approve", "c-7", "--yes")
			p.does(anna, 0, 0, "arm", "c-7", "--yes")
			at := p.soon()
			var c admin.Cutover
			asked := 2
			if name == "gone" {
				judge := p.holder("watch")
				asked = (judge + 1) % 3
				lab.Until(t, 2*patience, "the fleet to agree", func() bool { return len(answer[admin.Cutover](p, viv, asked, "cutovers", "c-7").Steps) == 2 })
				p.edges[judge].Kill()
			}
			lab.Until(t, 2*patience, "the numbers to come back", func() bool {
				c = answer[admin.Cutover](p, viv, asked, "cutovers", "c-7")
				return c.Phase == "rolled_back" && c.Watch != nil && c.Watch.Rollback == "acted"
			})
			if len(c.Steps) != 2 || c.Holder != "legacy" || c.Watch.Finding != "broken" {
				t.Fatalf("%+v", c)
			}
			t.Logf("back %s after the flip: %s", c.Steps[1].At.Sub(at).Round(100*time.Millisecond), c.Watch.Says)
			lab.Until(t, patience, "the journal to tell of it", func() bool { // the order is written after the numbers are back
				journal := p.does(viv, asked, 0, "journal")
				return strings.Count(journal, "auto_rollback_done") == 1 && strings.Contains(journal, "watched") && strings.Contains(journal, "cutover_rolled_back")
			})
		})
	}
}
