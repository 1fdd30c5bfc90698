//go:build kamailio

package integration

import (
	_ "embed"
	"fmt"
	"net"
	"strings"
	"testing"

	"github.com/speakops/sipedge/integration/internal/lab"
)

//go:embed testdata/redirect.cfg
var redirectConfig string

func TestLookupsThroughKamailio(t *testing.T) {
	t.Parallel()
	port := lab.FreePort(t)
	address := fmt.Sprintf("127.0.0.1:%d", port)
	lab.Kamailio(t, strings.ReplaceAll(redirectConfig, "ADDRESS", address), port)
	s := openLookupSite(t, fmt.Sprintf(`{ type: sip_redirect, uri: "sip:%s", username: edge, password: secret }`, address))
	s.prints(0, []string{"lookup", lookedUp}, "ported_or_pooled", "+12025559000", "sip_redirect")
	s.provesPort(func() {
		conn, err := net.Dial("udp", address)
		if err != nil {
			t.Fatal(err)
		}
		npac := lab.NewPeer(t, conn)
		npac.Send(npac.Request("OPTIONS", "+12025558000", "port", ""))
	})
}
