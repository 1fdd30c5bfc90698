//go:build kamailio

package integration

import (
	_ "embed"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/speakops/sipedge/integration/internal/lab"
)

var (
	//go:embed testdata/termination.cfg
	terminationConfig string
	//go:embed testdata/platform.cfg
	platformConfig string
)

// A SIPp caller reaches a SIPp line by its shadow number, through a Kamailio that enforces
// digest authentication and Diversion. The edge restarts during the call.
func TestShadowNumberThroughKamailio(t *testing.T) {
	t.Parallel()
	for _, algorithm := range []string{"MD5", "SHA-256"} {
		t.Run(algorithm, func(t *testing.T) {
			l := lab.New(t, lab.Edit{Old: "\nroutes:\n", New: `
routes:
  - id: pstn
    authority: legacy
    target: shadow_did
    probe: { method: none }
    gateways:
      - { id: carrier, uri: "sip:127.0.0.1:5071", platform: telnyx-termination, auth: { username: edge, password: secret }, egress: { from_host: edge.example } }
`})
			startTermination(t, l.Port("5071"), l.GatewayPort("legacy-a"), "+12025550100", algorithm)
			l.Import()
			if out, code := l.Run("numbers", "set", "--config", l.WriteConfig("edge"), "+12025550100", "legacy_route=pstn", "legacy_destination=+12025550177"); code != 0 {
				t.Fatal(out)
			}
			edge := l.Serve("edge")
			line := l.Gateway("legacy-a", "uas_answered", 1)
			call := l.Call("uac_answered", "+12025550100", "legacy-a", "-d", "8000")
			line.Has("\nACK sip:")
			edge.Signal(syscall.SIGUSR2)
			if code, ended := edge.Wait(patience); !ended || code != 0 {
				t.Fatalf("ended %t, exit code %d", ended, code)
			}
			l.Serve("edge")
			call.PassedWithin(patience)
			line.PassedWithin(patience)
		})
	}
}

// One cutover moves two numbers to a platform that requires TLS and a fixed user, and is rolled back.
// Their legacy sides are a shadow number behind a password-protected trunk and the customer's PBX.
// Kamailio enforces the rules, and baresip is every phone. Calls stay up across the flip, the
// rollback and a restart of their edge, and can be ended from either side.
func TestForwardingAcrossAFlipAndARollback(t *testing.T) {
	t.Parallel()
	const lineNumber, shadowNumber, pbxNumber = "+12025550003", "+12025550177", "+12025550004"
	carrier, platform, linePort, agentPort, pbxPort := lab.FreePort(t), lab.FreePort(t), lab.FreePort(t), lab.FreePort(t), lab.FreePort(t)
	startTermination(t, carrier, linePort, lineNumber, "MD5")
	startPlatform(t, platform, agentPort)
	p := openParty(t, 5,
		lab.Edit{Old: "defaults: { legacy: legacy-main, speakops: speakops-main }", New: "defaults: { legacy: legacy-main, speakops: platform }"},
		lab.Edit{Old: "\nroutes:\n", New: fmt.Sprintf(`
routes:
  - id: pstn
    authority: legacy
    target: shadow_did
    probe: { method: none }
    gateways:
      - { id: carrier, uri: "sip:%s", platform: telnyx-termination, auth: { username: edge, password: secret }, egress: { from_host: edge.example } }
  - id: pbx
    authority: legacy
    destinations: { allow: [ 127.0.0.1/32 ] }
    gateways: [ { id: customer-pbx, uri: "{destination}" } ]
  - id: platform
    authority: speakops
    probe: { method: none }
    gateways:
      - { id: agent, uri: "sip:proj_test@%s", platform: openai, egress: { tls: { ca: sipp/lab.crt } } }
`, loopback(carrier), loopback(platform))})
	l := p.labs[0]
	p.does(anna, 0, 0, "numbers", "set", lineNumber, "legacy_route=pstn", "legacy_destination="+shadowNumber)
	p.does(anna, 0, 0, "numbers", "set", pbxNumber, "legacy_route=pbx", "legacy_destination=sip:100@"+loopback(pbxPort))

	// The rehearsal probes the PBX, which is not running yet.
	p.does(anna, 0, 1, "plan", p.plan(later()))
	p.acknowledge("c-7")
	if out := p.does(anna, 0, 1, "rehearse", "c-7"); !strings.Contains(out, loopback(pbxPort)+" did not respond to OPTIONS") {
		t.Fatalf("the rehearsal does not report the PBX:\n%s", out)
	}
	pbx := l.SoftphoneFor(longTone, pbxPort, "100", "", calleeTone, "")
	p.does(anna, 0, 0, "rehearse", "c-7")
	p.does(bo, 0, 0, "approve", "c-7", "--yes")
	p.does(anna, 0, 0, "arm", "c-7", "--yes")

	restart := func() {
		p.edges[0].Signal(syscall.SIGUSR2)
		if code, ended := p.edges[0].Wait(patience); !ended || code != 0 {
			t.Fatalf("restart: ended %t, exit code %d", ended, code)
		}
		p.edges[0] = l.Serve("edge-1")
	}
	line := l.SoftphoneFor(longTone, linePort, shadowNumber, "", calleeTone, "")
	beforeFlip := dialSoftphone(l, lineNumber, line)

	p.soon()
	p.everywhere("the flip", "speakops")
	agent := l.SoftphoneFor(longTone, agentPort, lineNumber, "", calleeTone, "")
	afterFlip := dialSoftphone(l, lineNumber, agent)
	restart()
	hangUpSoftphone(beforeFlip, line) // the trunk challenges this BYE
	line.Kill()

	p.does(bo, 0, 0, "approve", "c-7", "--action", "rollback", "--yes")
	p.does(anna, 0, 0, "rollback", "c-7", "--yes", "--reason", "a drill")
	p.everywhere("the rollback", "legacy")
	line = l.SoftphoneFor(longTone, linePort, shadowNumber, "", calleeTone, "")
	afterRollback, toPBX := dialSoftphone(l, lineNumber, line), dialSoftphone(l, pbxNumber, pbx)
	restart()
	hangUpSoftphone(agent, afterFlip)
	hangUpSoftphone(afterRollback, line)
	hangUpSoftphone(pbx, toPBX)

	var gateways []string
	for _, cdr := range p.edges[0].CDRs(4) {
		gateways = append(gateways, fmt.Sprint(cdr.Gateway, " ", cdr.Code))
	}
	if want := []string{"carrier 200", "agent 200", "carrier 200", "customer-pbx 200"}; !slices.Equal(gateways, want) {
		t.Errorf("CDRs: %q, want %q", gateways, want)
	}
}

const (
	longTone               = 5 * time.Minute // a softphone hangs up when its tone ends
	callerTone, calleeTone = 1004, 700       // Hz
)

// dialSoftphone calls a number from a new softphone, and waits until it and the callee hear each other.
func dialSoftphone(l *lab.Lab, number string, callee *lab.Softphone) (caller *lab.Softphone) {
	t := l.T.(*testing.T)
	t.Helper()
	caller = l.SoftphoneFor(longTone, lab.FreePort(t), "+14155550123", "", callerTone, "sip:"+number+"@"+loopback(l.Port("5060")))
	caller.Has("incoming rtp for 'audio' established")
	callee.Has("incoming rtp for 'audio' established")
	hearsTone(t, caller, calleeTone)
	hearsTone(t, callee, callerTone)
	return caller
}

// hangUpSoftphone ends a call at one softphone, and waits until the other has received the BYE.
func hangUpSoftphone(from, to *lab.Softphone) {
	from.Signal(syscall.SIGTERM)
	to.Has("session closed: Connection reset by peer")
}

func loopback(port int) string { return fmt.Sprintf("127.0.0.1:%d", port) }

// startTermination starts a trunk that forwards the shadow number of a public number to the line.
func startTermination(t *testing.T, port, line int, number, algorithm string) {
	r := strings.NewReplacer("ADDRESS", loopback(port), "LINE", loopback(line), "NUMBER", number[1:], "ALGORITHM", algorithm)
	lab.Kamailio(t, r.Replace(terminationConfig), port)
}

// startPlatform starts a platform that accepts TLS on a port and forwards calls to the agent.
func startPlatform(t *testing.T, port, agent int) {
	udp, keypair := lab.FreePort(t), filepath.Join(lab.Root(), "integration", "sipp", "lab")
	r := strings.NewReplacer("SECURE", loopback(port), "ADDRESS", loopback(udp), "AGENT", loopback(agent), "KEYPAIR", keypair)
	lab.Kamailio(t, r.Replace(platformConfig), udp)
}
