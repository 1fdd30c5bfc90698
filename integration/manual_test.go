package integration

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/speakops/sipedge/integration/internal/lab"
)

// The manual offers a table of calls that a tester places in the laboratory of
// lab.yaml. Each goes as the table says, one after the other, as it is shipped.
func TestCallsOfTheManual(t *testing.T) {
	t.Parallel()
	l, _ := lab.Open(t)
	if err := os.WriteFile(filepath.Join(l.Dir, "tone.raw"), make([]byte, 8000), 0o644); err != nil {
		t.Fatal(err)
	}
	text, err := os.ReadFile(filepath.Join(lab.Root(), "cmd", "manual", "qa.md"))
	if err != nil {
		t.Fatal(err)
	}
	_, table, _ := strings.Cut(string(text), "| Caller scenario |")
	table, _, _ = strings.Cut(table, "\n\n")
	rows := strings.Split(table, "\n")[2:]
	if len(rows) < 25 {
		t.Fatalf("the table has %d rows:\n%s", len(rows), table)
	}
	for _, row := range rows {
		cells := strings.Split(row, "|")
		file, what, args, gateways := strings.Trim(cells[1], " `"), strings.TrimSpace(cells[2]), strings.Trim(cells[3], " `"), cells[4]
		if file == "uac_retry_elsewhere" { // wants an edge that drains: TestDrain
			continue
		}
		t.Run(file+"/"+what, func(t *testing.T) {
			l := l.For(t)
			for _, g := range gatewaysOf(gateways) {
				defer l.Gateway(g.gateway, g.file, 0, g.args...).Kill()
			}
			callOfTheManual(l, file, strings.Fields(strings.ReplaceAll(args, "integration/", lab.Root()+"/integration/")))
		})
	}
}

var (
	played = regexp.MustCompile("`(uas_[a-z_]+)` ((?:@[a-z-]+(?: and )?)+)(?: \\(`([^`]*)`\\))?")
	places = regexp.MustCompile(`@([a-z-]+)`)
)

// gatewaysOf reads a cell such as "`uas_busy` @legacy-a and @legacy-b".
func gatewaysOf(cell string) (all []uas) {
	for _, m := range played.FindAllStringSubmatch(cell, -1) {
		for _, at := range places.FindAllStringSubmatch(m[2], -1) {
			// The laboratory has a media port of its own for each SIPp.
			all = append(all, uas{gateway: at[1], file: m[1], args: strings.Fields(strings.Replace(m[3], "-mp 6000", "", 1))})
		}
	}
	return all
}

// callOfTheManual places one call: with SIPp and a file, or with cutoverctl without one.
func callOfTheManual(l *lab.Lab, file string, args []string) {
	l.T.Helper()
	if file != "" {
		l.CallAt("127.0.0.1", file, append([]string{"-m", "1"}, args...)...).PassedWithin(30 * time.Second)
		return
	}
	port := "5060"
	if strings.Contains(strings.Join(args, " "), "--transport tls") {
		port = "5061"
	}
	args = append([]string{"testcall", legacyNumber, "--via", fmt.Sprintf("127.0.0.1:%d", l.Port(port))}, args...)
	if out, code := l.Cutoverctl(args...); code != 0 {
		l.T.Errorf("cutoverctl %s: exit code %d\n%s", strings.Join(args, " "), code, out)
	}
}
