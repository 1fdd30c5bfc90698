//go:build linux

package manual

import (
	"fmt"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/speakops/sipedge/integration/internal/lab"
)

// site is the machine of a reader who follows one page.
type site struct {
	t    *testing.T
	dir  string // the working directory, which is also /etc/sipedge
	logs string
	env  []string

	zone     *time.Location
	began    time.Time
	examples map[string]string // real values for the example IDs on the page
	last     string            // output of the last command

	redis, edge *job
	gateways    []*job
}

// newSite prepares an empty machine. The process must be in its own namespaces.
func newSite(t *testing.T) *site {
	s := &site{t: t, dir: t.TempDir(), logs: t.TempDir(), began: time.Now(), examples: map[string]string{}}
	bin := t.TempDir()
	s.check(os.Symlink(os.Getenv("SIPEDGE_BIN"), filepath.Join(bin, "sipedge")))
	s.check(os.Symlink(os.Getenv("CUTOVERCTL_BIN"), filepath.Join(bin, "cutoverctl")))
	s.check(os.Symlink(filepath.Join(lab.Root(), "integration"), s.path("integration")))
	s.env = []string{"PATH=" + bin + ":" + os.Getenv("PATH") + ":/usr/sbin", "HOME=" + s.dir, "TMPDIR=" + s.logs, "TERM=dumb"}

	// In this zone, it is morning: the examples run on one day, during carriers' business hours.
	west := (s.began.UTC().Hour()-exampleNow.Hour()+36)%24 - 12
	var err error
	s.zone, err = time.LoadLocation(fmt.Sprintf("Etc/GMT%+d", west))
	s.check(err)

	s.run("ip link set lo up")
	for _, dir := range []string{"/etc", "/srv", "/var/lib"} {
		s.check(syscall.Mount("", dir, "tmpfs", 0, ""))
	}
	s.check(os.Symlink(s.dir, "/etc/sipedge"))
	s.check(os.WriteFile("/etc/hosts", []byte("127.0.0.1 localhost edge.example.com sip.carrier.example\n"), 0o644))
	s.check(os.WriteFile("/etc/passwd", []byte("root:x:0:0::/:/bin/sh\n"), 0o644))
	return s
}

func (s *site) check(err error) {
	s.t.Helper()
	if err != nil {
		s.t.Fatal(err)
	}
}

func (s *site) path(name string) string { return filepath.Join(s.dir, name) }

func (s *site) write(name, text string) {
	s.check(os.WriteFile(s.path(name), []byte(s.expand(text)), 0o600))
}

// Example values that the manual uses.
const (
	exampleCall  = "6b035d32"
	exampleToken = "sipedge_..."
)

var (
	// exampleNow is the time at which the reader runs the examples, 45 minutes before their FOC.
	exampleNow  = time.Date(2026, time.March, 3, 9, 15, 0, 0, time.UTC)
	exampleTime = regexp.MustCompile(`\b(2026-0[23]-\d\d)(?:([ T])(\d\d:\d\d))?`)
	exampleZone = "America/Chicago"
)

// expand replaces example IDs with real ones, and moves example dates to the present.
func (s *site) expand(text string) string {
	now := s.began.In(s.zone)
	text = exampleTime.ReplaceAllStringFunc(text, func(written string) string {
		layout := time.DateOnly
		if separator := exampleTime.FindStringSubmatch(written)[2]; separator != "" {
			layout += separator + "15:04"
		}
		at, err := time.Parse(layout, written)
		s.check(err)
		if layout == time.DateOnly {
			at = at.Add(12 * time.Hour)
		}
		return now.Add(at.Sub(exampleNow)).Format(layout)
	})
	text = strings.ReplaceAll(text, exampleZone, s.zone.String())
	for example, value := range s.examples {
		text = strings.ReplaceAll(text, example, value)
	}
	return text
}

// capture takes the real value of an example ID from the output of the last command.
func (s *site) capture(example, pattern string) {
	s.t.Helper()
	m := regexp.MustCompile(pattern).FindStringSubmatch(s.last)
	if m == nil {
		s.t.Fatalf("no %s in:\n%s", pattern, s.last)
	}
	s.examples[example] = m[len(m)-1]
}

// start runs Redis and the edge that sipedge init generates, and imports the example numbers.
// Each element of config is appended to the configuration.
func (s *site) start(config ...string) {
	s.run("sipedge init /srv/init --edge edge-1", "cp -r /srv/init/. .")
	generated := read(s.t, s.path("edge.yaml"))
	s.write("edge.yaml", siteConfig+strings.Join(config, "\n")+"\n"+generated[strings.Index(generated, "\nadmin:"):])
	s.write("numbers.csv", exampleNumbers())
	s.env = append(s.env, "CUTOVERCTL_CONFIG="+s.path("cutoverctl.yaml"))
	s.startRedis("redis-server redis.conf")
	s.run("sipedge numbers import --config edge.yaml numbers.csv")
	s.startEdge("sipedge serve --config edge.yaml")
	s.ready()
}

// siteConfig is edge.yaml without its admin section. Rehearsals place no test calls, and
// cutovers have short delays, to keep the pages fast.
const siteConfig = `edge: { id: edge-1, data_dir: /srv/edge-1, token_keys: [ "file:token.key" ] }
sip:
  listen:
    - { name: udp, transport: udp, address: "127.0.0.1:5060" }
    - { name: tcp, transport: tcp, address: "127.0.0.1:5060" }
redis:
  addresses: [ "127.0.0.1:6379" ]
  username: sipedge-edge
  password: "file:redis-edge.password"
  writer: { username: sipedge-operator, password: "file:redis-operator.password" }
trunks:
  - { id: twilio-us, sources: [ "127.0.0.1" ], default_country: US, trust: { test_override: true, diagnostics: true } }
routes:
  - { id: legacy-main, authority: legacy, probe: { method: none }, gateways: [ { id: legacy-a, uri: "sip:127.0.0.1:5070" } ] }
  - { id: speakops-main, authority: speakops, probe: { method: none }, gateways: [ { id: speakops-a, uri: "sip:127.0.0.1:5080" } ] }
  - { id: backup, authority: speakops, probe: { method: none }, gateways: [ { id: speakops-b, uri: "sip:127.0.0.1:5081" } ] }
  - { id: fax, authority: speakops, probe: { method: none }, gateways: [ { id: fax1, uri: "sip:127.0.0.1:5082" } ] }
defaults: { legacy: legacy-main, speakops: speakops-main }
cutover: { init: auto, override_max: 24h, accepted_warnings: [ no_replica, foc_on_weekend ] }
`

// exampleNumbers returns +12025550000 to +12025550199. The last ten are already with SpeakOps.
func exampleNumbers() string {
	var csv strings.Builder
	csv.WriteString("public_number,number_type,porting_state,routing_authority,current_serving_provider,losing_provider,customer_assignment\n")
	for i := range 200 {
		state, customer := ",legacy,north", fmt.Sprintf("cust-%d", 1+i/10)
		switch {
		case i == 143:
			customer = "single-line"
		case i >= 190:
			state, customer = "settled,speakops,speakops", "cust-1"
		}
		fmt.Fprintf(&csv, "+1202555%04d,local,%s,north,%s\n", i, state, customer)
	}
	return csv.String()
}

// edit replaces text in edge.yaml.
func (s *site) edit(old, text string) {
	s.t.Helper()
	config := read(s.t, s.path("edge.yaml"))
	if !strings.Contains(config, old) {
		s.t.Fatalf("edge.yaml does not contain %q", old)
	}
	s.write("edge.yaml", strings.Replace(config, old, text, 1))
}

func listening(address string) func() bool {
	return func() bool {
		c, err := net.Dial("tcp", address)
		if err == nil {
			c.Close()
		}
		return err == nil
	}
}

func isReady(adminPort int) func() bool {
	return func() bool {
		response, err := http.Get(fmt.Sprintf("http://127.0.0.1:%d/readyz", adminPort))
		if err != nil {
			return false
		}
		response.Body.Close()
		return response.StatusCode == http.StatusOK
	}
}

func (s *site) startRedis(line string) {
	s.redis = s.begin(line)
	s.redis.until(func() bool { return strings.Contains(s.redis.output(), "Ready to accept connections") })
}

func (s *site) startEdge(line string) {
	edge := s.begin(line)
	s.t.Cleanup(func() {
		if s.t.Failed() {
			s.t.Logf("---- %s\n%s", line, edge.output())
		}
	})
	edge.until(listening("127.0.0.1:8080"))
	s.edge = edge
}

func (s *site) restart() {
	s.edge.stop(syscall.SIGTERM)
	s.startEdge(s.edge.line)
	s.ready()
}

// ready waits until the edge accepts calls and the fleet has seen its heartbeat.
func (s *site) ready() {
	s.edge.until(isReady(8080))
	s.await("cutoverctl edges", " ready ")
}

var gatewayPort = regexp.MustCompile(` -p (\d+)`)

// startGateway starts SIPp in place of any gateway that has the same port.
func (s *site) startGateway(line string) {
	port := gatewayPort.FindStringSubmatch(line)
	s.gateways = slices.DeleteFunc(s.gateways, func(j *job) bool {
		return strings.Contains(j.line, port[0]) && j.stop(syscall.SIGKILL) != 0
	})
	j := s.begin(line)
	j.until(func() bool { return s.run("ss -Huln sport = :"+port[1]) != "" })
	s.gateways = append(s.gateways, j)
}
