package integration

import (
	"bytes"
	"encoding/base64"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/speakops/sipedge/integration/internal/lab"
	"github.com/speakops/sipedge/integration/testenv"
	"github.com/speakops/sipedge/sipedge/media/sound"
)

// Two baresips with different encryption hear each other's tone through the bridge, before
// and after a planned restart, and no key of the call can be found outside of the SIP messages.
func TestSoftphonesTalkThroughTheSRTPBridge(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ name, caller, policy, callee string }{
		{"SRTP to RTP", "srtp-mand", "never", ""},
		{"RTP to SRTP", "", "required", "srtp-mand"},
		{"optional SRTP to SRTP", "srtp", "required", "srtp-mand"},
	} {
		t.Run(c.name, func(t *testing.T) {
			homer := newHomer(t)
			ports := testenv.Ports(t, 20) // in a shared range, another edge could take the call's ports during the restart
			l := lab.New(t, lab.Edit{Old: "ports: 30000-30998", New: fmt.Sprintf("ports: %d-%d", ports, ports+19)},
				lab.Edit{Old: "{ id: legacy-a,", New: "{ id: legacy-a, egress: { srtp: " + c.policy + " },"},
				lab.Edit{Old: "level: info", New: "level: debug"},
				lab.Edit{Old: "telemetry:\n", New: fmt.Sprintf("telemetry:\n  hep: { address: \"tcp://%s\" }\n", homer.Addr())})
			token := admitted(l, map[string]string{"anna": "operator"})["anna"]
			l.Import()
			edge := l.Serve("edge")
			callee := l.SoftphoneFor(2*time.Minute, l.GatewayPort("legacy-a"), legacyNumber, c.callee, 700, "")
			caller := l.SoftphoneFor(2*time.Minute, lab.FreePort(t), "+14155550123", c.caller, 1004, fmt.Sprintf("sip:%s@127.0.0.1:%d", legacyNumber, l.Port("5060")))
			for p, encryption := range map[*lab.Softphone]string{caller: c.caller, callee: c.callee} {
				p.Has("incoming rtp for 'audio' established")
				if encrypted := strings.Contains(p.Text(), "SRTP is Enabled"); encrypted != (encryption != "") {
					t.Errorf("%s uses SRTP: %v", p.Name, encrypted)
				}
			}
			hearsTone(t, caller, 700)
			hearsTone(t, callee, 1004)

			capture := filepath.Join(t.TempDir(), "call.pcapng")
			l.CutoverctlAs(token, "ladder", "--number", legacyNumber, "--pcap", capture)
			pcap, _ := os.ReadFile(capture)
			ladder, _ := l.CutoverctlAs(token, "ladder", "--number", legacyNumber, "--bodies", "--json")
			lab.Until(t, patience, "the ACKs at Homer", func() bool { return bytes.Count(slices.Concat(homer.packets()...), []byte("ACK sip:")) >= 2 })
			places := map[string][]byte{"capture": pcap, "ladder": []byte(ladder), "Homer": slices.Concat(homer.packets()...)}
			for place, content := range places {
				if !bytes.Contains(content, []byte("a=crypto:xxx")) {
					t.Errorf("%s has no redacted key:\n%s", place, content)
				}
			}

			edge.Signal(syscall.SIGUSR2)
			if code, ended := edge.Wait(20 * time.Second); !ended || code != 0 {
				t.Fatalf("planned restart: ended %v, exit code %d", ended, code)
			}
			places["log"] = []byte(edge.Text())
			_ = filepath.WalkDir(filepath.Join(l.Dir, "edge.data"), func(path string, _ fs.DirEntry, _ error) error {
				places[path], _ = os.ReadFile(path)
				return nil
			})
			findNoKeys(t, caller.Text()+callee.Text(), places)

			l.Serve("edge")
			hearsTone(t, caller, 700)
			hearsTone(t, callee, 1004)
		})
	}
}

// hearsTone waits for another second of audio, whose second half must be the tone.
func hearsTone(t *testing.T, p *lab.Softphone, hertz float64) {
	t.Helper()
	pcm := p.Heard()
	want := len(pcm) + sound.Rate
	lab.Until(t, patience, "audio at "+p.Name, func() bool {
		pcm = p.Heard()
		return len(pcm) >= want
	})
	// The best 100 ms: a busy machine drops packets, but wrong keys leave only noise.
	best := -100.0
	for window := range slices.Chunk(pcm[want-sound.Rate/2:want], sound.Rate/10) {
		best = max(best, sound.Purity(window, hertz))
	}
	if t.Logf("%s hears %.0f Hz at %.1f dB above the rest", p.Name, hertz, best); best < 20 {
		t.Fail()
	}
}

// findNoKeys fails if any SDES key in a SIP trace appears in a place, as text or raw bytes.
func findNoKeys(t *testing.T, trace string, places map[string][]byte) {
	t.Helper()
	keys := regexp.MustCompile(`inline:([\w+/]{36})`).FindAllStringSubmatch(trace, -1)
	if len(keys) < 2 {
		t.Fatalf("%d keys in the softphones' traces", len(keys))
	}
	for _, key := range keys {
		raw, _ := base64.StdEncoding.DecodeString(key[1])
		for place, content := range places {
			if bytes.Contains(content, []byte(key[1][:16])) || bytes.Contains(content, raw[:12]) {
				t.Errorf("%s contains the key %s", place, key[1])
			}
		}
	}
}
