package integration

import (
	"regexp"
	"strings"
	"testing"

	"github.com/speakops/sipedge/integration/internal/lab"
)

// A carrier that nobody has configured is let in with what cutoverctl says after its
// first call, and nothing else.
func TestCarrierIsSetUpByItsFirstCall(t *testing.T) {
	t.Parallel()
	for _, transport := range []string{"udp", "tcp"} {
		t.Run(transport, func(t *testing.T) {
			l, edge := lab.Open(t, lab.Edit{Old: `[ "127.0.0.0/8" ]`, New: `[ "127.0.0.1" ]`}, longTimers("5071"))
			lab.NewGateway(t, l.GatewayPort("legacy-a"), asTold)
			call := func() (p *lab.Peer, id string) {
				p, id = l.Peer(transport, "127.0.1.1", 0), lab.Serial()
				p.Send(p.Request("INVITE", legacyNumber, id, told+": 486 Busy Here\r\n"))
				return p, id
			}
			p, id := call()
			var line []string
			lab.Until(t, patience, "cutoverctl to name the carrier", func() bool {
				out, _ := l.Cutoverctl("limits")
				line = regexp.MustCompile(`(?m)^ *(- \{ id: .*"127\.0\.1\.1".*)$`).FindStringSubmatch(out)
				return line != nil
			})
			if code, answer := p.Final(id, 0); code != 0 {
				t.Errorf("an unknown address is answered:\n%s", answer)
			}
			l.Edit("\ntrunks:\n", "\ntrunks:\n  "+line[1]+"\n")
			edge.Reload()
			lab.Until(t, patience, "the trunk to be there", func() bool {
				out, _ := l.Cutoverctl("trunks")
				return strings.Contains(out, "generic-127.0.1.1")
			})
			p, id = call()
			code, answer := p.Final(id, patience)
			if code != 486 {
				t.Errorf("with %s its call gets %d, want the gateway's 486\n%s", line[1], code, answer)
			}
			p.Send(p.Ack(answer))
			if out, _ := l.Cutoverctl("limits"); strings.Contains(out, "generic-127.0.1.1, profile") {
				t.Errorf("a trunk is still offered its line:\n%s", out)
			}
		})
	}
}
