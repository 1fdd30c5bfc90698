package integration

import (
	"fmt"
	"regexp"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/speakops/sipedge/integration/internal/lab"
	"github.com/speakops/sipedge/sipedge/admin"
)

var acceptNoReplica = lab.Edit{Old: "settle_grace: 1s }", New: "settle_grace: 1h, accepted_warnings: [ no_replica ] }"}

// batch runs a command that must succeed for n cutovers with the given outcome.
func (p *party) batch(who string, edge, n int, outcome string, args ...string) {
	p.t.Helper()
	out, code := p.labs[edge].CutoverctlAs(who, append(args, "--yes")...)
	if want := fmt.Sprintf("\n%d %s\n", n, outcome); code != 0 || !strings.Contains(out, want) {
		p.t.Fatalf("cutoverctl %s: exit code %d, want %q\n%s", strings.Join(args, " "), code, want, out)
	}
}

// revision waits until all edges have applied the same revision, and returns its number.
func (p *party) revision() uint64 {
	p.t.Helper()
	var numbers [3]uint64
	lab.Until(p.t, patience, "all edges to have the same revision", func() bool {
		for edge := range numbers {
			r := answer[admin.CutoverList](p, viv, edge, "cutovers").Cutovers[0].Revision
			if r == nil {
				return false
			}
			numbers[edge] = r.Number
		}
		return numbers[0] == numbers[1] && numbers[1] == numbers[2]
	})
	return numbers[0]
}

// Forty ports go from a spreadsheet to armed in two commands. They are then held past their time,
// resumed and rolled back with one command and one revision each, while all three edges carry calls.
func TestFortyPorts(t *testing.T) {
	t.Parallel()
	const ports = 40
	p := openParty(t, 1, acceptNoReplica, patientLegacy, patientSpeakOps)
	l := p.labs[0]
	sheet := "Phone Number,Account,Customer,FOC Date,LOA Date\n"
	for i := range ports {
		sheet += fmt.Sprintf("(202) 555-%04d,A-%d,customer-%[2]d,%s,%s\n", i+1, i, later().UTC().Format("2006-01-02 15:04"), time.Now().AddDate(0, 0, -2).Format(time.DateOnly))
	}
	p.batch(anna, 0, ports, "waiting for approval", "port", "--from", p.file("ports.csv", sheet), "--create-records", "--losing", "north", "--zone", "UTC", "--accept-warnings", "a test")
	p.batch(bo, 1, ports, "armed", "approve", "--all")

	tolerant := []string{"-default_behaviors", "none", "-timeout", "10m"}
	l.Gateway("legacy-a", "uas_lossy", 0, tolerant...)
	l.Gateway("speakops-a", "uas_lossy", 0, tolerant...)
	var callers []*lab.Sipp
	for i, edge := range p.labs {
		callers = append(callers, edge.CallAt("127.0.0.1", "uac_lossy", append(tolerant, "-s", fmt.Sprintf("+120255500%d3", i), "-r", "5", "-d", "300")...))
	}
	revision := p.revision()
	inOneRevision := func(who, outcome string, args ...string) {
		t.Helper()
		before := revision
		p.batch(who, 2, ports, outcome, args...)
		if revision = p.revision(); revision != before+1 {
			t.Errorf("%s took %d revisions", args[0], revision-before)
		}
	}
	flip := time.Now().Add(30 * time.Second)
	inOneRevision(anna, "moved", "move", "--losing", "north", "--at", flip.Format(time.RFC3339))
	inOneRevision(anna, "held", "hold", "--all", "--reason", "an outage")
	lab.Until(t, patience, "a call after the planned time", func() bool {
		calls := p.edges[0].Decisions(1)
		return calls[len(calls)-1].At.After(flip.Add(time.Second))
	})
	for _, d := range p.edges[0].Decisions(1) {
		if d.Authority != "legacy" {
			t.Fatalf("a held cutover flipped: %+v", d)
		}
	}

	inOneRevision(anna, "resumed", "resume")
	p.everywhere("the flip", "speakops")
	lab.Until(t, patience, "every flip to be recorded", func() bool {
		return strings.Count(p.does(viv, 0, 0, "orders"), "activating") == ports
	})
	p.batch(bo, 0, ports, "approved", "approve", "--all", "--action", "rollback")
	inOneRevision(anna, "rolled back", "rollback", "--all", "--reason", "a drill")
	p.everywhere("the rollback", "legacy")

	for _, caller := range callers {
		caller.Signal(syscall.SIGUSR1) // finishes its calls
		caller.Passed()
	}
	p.proved(fmt.Sprint(2*ports, " flips"))
}

// Two people switch a number with one command each. It settles into the record, and nothing else
// in the record changes.
func TestSwitch(t *testing.T) {
	t.Parallel()
	const number = "+12025550003"
	p := openParty(t, 5, patientLegacy, patientSpeakOps, lab.Edit{Old: "settle_grace: 1s }", New: "settle_grace: 1s, accepted_warnings: [ no_replica ] }"})
	for _, side := range []string{"speakops", "legacy"} {
		out := p.does(anna, 0, 0, "switch", "202-555-0003", "--to", side, "--reason", "a pilot")
		command := regexp.MustCompile(`cutoverctl (approve (\S+))`).FindStringSubmatch(out)
		if command == nil {
			t.Fatalf("no command for the approver:\n%s", out)
		}
		p.does(bo, 1, 0, append(strings.Fields(command[1]), "--yes")...)
		p.everywhere("the switch", side)
		gateway := p.labs[0].Gateway(side+"-a", "uas_answered", 1)
		p.labs[2].Call("uac_answered", number, side+"-a").Passed()
		gateway.Passed()

		lab.Until(t, patience, "the switch to settle", func() bool { return answer[admin.Cutover](p, viv, 0, "cutovers", command[2]).Phase == "settled" })
		var record string
		lab.Until(t, patience, "the record to reach the edge", func() bool {
			record = p.does(viv, 0, 0, "numbers", "get", number, "--json")
			return strings.Contains(record, `"routing_authority": "`+side+`"`)
		})
		for _, field := range []string{`"porting_state": "foc_confirmed"`, `"current_serving_provider": "north"`} {
			if !strings.Contains(record, field) {
				t.Errorf("the record lacks %s:\n%s", field, record)
			}
		}
	}
	p.proved("2 flips")
}
