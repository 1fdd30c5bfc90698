//go:build release

package released

import (
	"context"
	"encoding/json"
	"flag"
	"fmt"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/speakops/sipedge/integration/carriersim"
	"github.com/speakops/sipedge/integration/internal/lab"
)

var release = flag.String("release", "", "the folder of testdata to fill")

// TestMakeRelease stores what a user of a release has, with the binaries of that
// release: numbers, an order whose cutover is armed, one whose cutover has flipped,
// calls that ended, failed and are up. README.md says how to run it.
func TestMakeRelease(t *testing.T) {
	if *release == "" || os.Getenv("SIPEDGE_BIN") == "" || os.Getenv("CUTOVERCTL_BIN") == "" {
		t.Fatal("want -release NAME, and the binaries of the release in SIPEDGE_BIN and CUTOVERCTL_BIN")
	}
	dir := filepath.Join(lab.Root(), "integration", "released", "testdata", *release)
	redis := lab.NewRedis(t)
	var edges [2]*lab.Edge
	var benches [2]*lab.Lab
	for i := range benches {
		benches[i] = lab.NewStored(t, redis, filepath.Join(dir, fmt.Sprintf("edge-%d.yaml", i+1)), "")
		benches[i].SetKey(tokenKey)
	}
	first := benches[0]
	does := func(who string, args ...string) string {
		t.Helper()
		out, code := first.CutoverctlAs(who, args...)
		if code != 0 {
			t.Fatalf("cutoverctl %v: exit code %d\n%s", args, code, out)
		}
		return out
	}
	store := func(name string, text []byte) {
		t.Helper()
		if err := os.WriteFile(filepath.Join(dir, name), text, 0o644); err != nil {
			t.Fatal(err)
		}
	}

	store("commands.txt", []byte(commands(t, []string{"SIPEDGE_BIN=" + os.Getenv("SIPEDGE_BIN"), "CUTOVERCTL_BIN=" + os.Getenv("CUTOVERCTL_BIN")})))

	numbers := func(args ...string) {
		t.Helper()
		if out, code := first.Run(append([]string{"numbers", args[0], "--config", first.WriteConfig("edge")}, args[1:]...)...); code != 0 {
			t.Fatalf("numbers %v: exit code %d\n%s", args, code, out)
		}
	}

	numbers("import", filepath.Join(dir, "numbers.csv"))
	numbers("delete", "+12025550150")
	for i := range edges {
		edges[i] = benches[i].Start("edge")
	}
	lab.Until(t, time.Minute, "the admin API", func() bool { code, _ := edges[0].Get("/healthz"); return code == 200 })
	does(anna, "store", "init", "--yes", "--reason", "the first chain")
	for i := range edges {
		edges[i].UntilReady()
	}

	// The second order is the first one with other numbers and an instant that comes soon.
	at := time.Now().Add(20 * time.Second).UTC().Truncate(time.Second)
	armed, err := os.ReadFile(filepath.Join(dir, "order-armed.yaml"))
	if err != nil {
		t.Fatal(err)
	}
	wall := func(t time.Time) string { return t.Format("2006-01-02T15:04:05") }
	flipped := strings.NewReplacer("America/Chicago", "UTC", "-armed", "-flipped", "+12025550101 - +12025550102", "+12025550103 - +12025550104",
		"east", "west", "cust-1", "cust-2", "2099-03-03T10:00", wall(at), "2099-03-03T09:00", wall(at.Add(-time.Hour)), "2099-03-03T12:00", wall(at.Add(time.Hour))).Replace(string(armed))
	store("order-flipped.yaml", []byte(flipped))
	for _, name := range []string{"armed", "flipped"} {
		plan, _ := first.CutoverctlAs(anna, "plan", filepath.Join(dir, "order-"+name+".yaml")) // its exit code tells of warnings
		lint := []string{"lint", "c-" + name, "--because", "a laboratory"}
		for _, warning := range regexp.MustCompile(`(?m)^warning +(\w+)`).FindAllStringSubmatch(plan, -1) {
			lint = append(lint, "--acknowledge", warning[1])
		}
		does(anna, lint...)
		does(anna, "rehearse", "c-"+name)
		does(bo, "approve", "c-"+name, "--yes")
		does(anna, "arm", "c-"+name, "--yes")
	}

	addDetails(t, benches[:], does)

	call := func(number, gateway string, hold time.Duration) *lab.Sipp {
		first.Gateway(gateway, "uas_answered", 0)
		return first.Call("uac_answered", number, gateway, "-d", fmt.Sprint(hold.Milliseconds()))
	}
	call("+12025550100", "legacy-a", 0).Passed()
	first.Call("uac_unknown", "+12025559999", "").Passed()
	up := call("+12025550120", "speakops-a", time.Hour)
	first.Call("uac_answered", "+12025550101", "legacy-a", "-d", "3600000").Has("ACK ")
	up.Has("ACK ")
	_, answer, _ := strings.Cut(strings.ReplaceAll(up.Messages(), "\r\n", "\n"), "SIP/2.0 200 OK\n")
	answer, _, _ = strings.Cut(answer, "\n\n")
	store("answer.sip", []byte("SIP/2.0 200 OK\n"+answer+"\n"))
	lab.Until(t, time.Minute, "the flip", func() bool { return strings.Contains(does(anna, "cutovers", "c-flipped", "--json"), `"flipped"`) })
	lab.Until(t, time.Minute, "the order to record the flip", func() bool {
		return strings.Contains(does(anna, "orders", "show", "o-flipped", "--json"), `"activating"`)
	})
	edges[0].Decisions(4)

	store("cutovers.json", []byte(does(anna, "cutovers", "--json")))
	store("orders.json", []byte(does(anna, "orders", "list", "--json")))
	details := map[string]json.RawMessage{}
	for _, command := range []string{"orders show o-armed", "orders show o-carrier", "notes c-armed", "numbers get +12025550100"} {
		details[command] = json.RawMessage(does(anna, append(strings.Fields(command), "--json")...))
	}
	text, err := json.MarshalIndent(details, "", "  ")
	if err != nil {
		t.Fatal(err)
	}
	store("details.json", text)
	does(anna, "backup", filepath.Join(dir, "fleet.backup"))
	numbers("export", filepath.Join(dir, "export.csv"))
	for i, e := range edges {
		e.Signal(syscall.SIGTERM)
		if code, ended := e.Wait(time.Minute); !ended || code != 0 {
			t.Fatalf("edge %d: ended %t, exit code %d\n%s", i+1, ended, code, e.Text())
		}
		data := filepath.Join(dir, fmt.Sprintf("edge-%d", i+1))
		if err := os.RemoveAll(data); err != nil {
			t.Fatal(err)
		}
		if err := os.CopyFS(data, os.DirFS(filepath.Join(benches[i].Dir, "edge.data"))); err != nil {
			t.Fatal(err)
		}
	}
	c := redis.Client()
	defer c.Close()
	if err := c.Save(context.Background()).Err(); err != nil {
		t.Fatal(err)
	}
	folder := c.ConfigGet(context.Background(), "dir").Val()["dir"]
	dump, err := os.ReadFile(filepath.Join(folder, "dump.rdb"))
	if err != nil {
		t.Fatal(err)
	}
	store("redis.rdb", dump)
}

// addDetails stores what an order can carry besides its file: a carrier's data, a
// comment, a document and a delivered customer message. It also adds a cutover note and
// a future override.
func addDetails(t *testing.T, benches []*lab.Lab, does func(who string, args ...string) string) {
	serve := func(port string, h http.Handler) {
		for _, l := range benches {
			listener, err := net.Listen("tcp", fmt.Sprintf("127.0.0.1:%d", l.Port(port)))
			if err != nil {
				t.Fatal(err)
			}
			t.Cleanup(func() { listener.Close() })
			go http.Serve(listener, h)
		}
	}
	carrier := carriersim.New("telnyx", "secret")
	carrier.Set(carriersim.Order{
		ID: "f1486bae", Status: "submitted", Losing: "North Telecom", Customer: "acme", Updated: time.Now(),
		Numbers: []carriersim.Number{{Number: "+12025550100", Status: "Pending"}},
	})
	serve("5081", carrier)
	var messages atomic.Int32
	serve("5071", http.HandlerFunc(func(http.ResponseWriter, *http.Request) { messages.Add(1) }))

	does(anna, "orders", "import", "telnyx:f1486bae", "--order", "o-carrier")
	does(anna, "orders", "comment", "o-armed", "Call Ann before the FOC date.")
	does(anna, "orders", "document", "o-armed", "loa", "https://files.example.com/loa.pdf")
	does(anna, "orders", "contact", "o-armed", "ann@example.com", "--name", "Ann Lee")
	does(anna, "notes", "c-armed", "The second line is a fax.")
	does(anna, "numbers", "set", "+12025550100", "override=block", "override_reason=fraud",
		"override_from=2098-01-01T00:00:00Z", "override_until=2099-01-01T00:00:00Z")
	lab.Until(t, time.Minute, "a customer message", func() bool { return messages.Load() > 0 })
}

var listed = regexp.MustCompile(`(?m)^  ([a-z][a-z-]*(?: [a-z][a-z-]*)?)(?:  |$)`)

// commands lists every command with its flags, as commands.txt has them.
func commands(t testing.TB, bins []string) string {
	t.Helper()
	var b strings.Builder
	for _, program := range []string{"sipedge", "cutoverctl"} {
		for _, m := range listed.FindAllStringSubmatch(help(t, bins, program), -1) {
			command := append([]string{program}, strings.Fields(m[1])...)
			fmt.Fprintf(&b, "%s --%s\n", strings.Join(command, " "), strings.Join(flagsOf(t, bins, command...), " --"))
		}
	}
	return b.String()
}
