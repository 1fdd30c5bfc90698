package integration

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/speakops/sipedge/integration/internal/lab"
	"github.com/speakops/sipedge/sipedge/admin"
)

// alone lets one person take a cutover through.
var alone = lab.Edit{Old: "settle_grace: 1s }", New: "settle_grace: 1s, require_second_person: false }"}

// Numbers of each cutover of an evening, three apiece, and who holds them at its end.
var evening = []struct{ name, holder string }{{"flipped", "speakops"}, {"back", "legacy"}, {"armed", "legacy"}, {"settled", "speakops"}}

func eveningNumber(cutover, i int) string { return fmt.Sprintf("+1202%07d", 5550000+3*cutover+i) }

// spend takes one cutover to each of the states that cutovers rest in.
func (p *party) spend() {
	p.t.Helper()
	phase := func(name, want string) {
		p.t.Helper()
		lab.Until(p.t, patience, name+" to be "+want, func() bool { return answer[admin.Cutover](p, viv, 0, "cutovers", name).Phase == want })
	}
	whole := p.count
	for i, c := range evening {
		p.count = 3 * (i + 1)
		text, err := os.ReadFile(p.plan(later()))
		if err != nil {
			p.t.Fatal(err)
		}
		file := p.file(c.name+".yaml", strings.NewReplacer("o-1007", "o-"+c.name, "c-7", c.name, "+12025550000", eveningNumber(i, 0), "scope: full", "scope: partial\n  billing_number: \"+12025559999\"").Replace(string(text)))
		p.does(anna, 0, 1, "plan", file)
		p.acknowledge(c.name)
		p.does(anna, 0, 0, "arm", c.name, "--yes")
		if c.name == "armed" {
			continue
		}
		p.does(anna, 0, 0, "flip", c.name, "--yes")
		phase(c.name, "flipped")
		switch c.name {
		case "back":
			p.does(anna, 0, 0, "rollback", c.name, "--yes")
			phase(c.name, "rolled_back")
		case "settled":
			p.does(anna, 0, 0, "orders", "tell", "o-"+c.name, `{"event":"activation_seen"}`)
			phase(c.name, "settled")
		}
	}
	p.count = whole
}

// sides is who holds each number, by the first edge, and one of each cutover by the others.
func (p *party) sides() map[string]string {
	all := map[string]string{}
	for edge := range p.edges {
		for c := range evening {
			for i := range 3 {
				if n := eveningNumber(c, i); edge == 0 || i == 0 {
					all[fmt.Sprintf("%s at edge %d", n, edge+1)] = answer[admin.Explanation](p, viv, edge, "explain", n).Authority
				}
			}
		}
	}
	return all
}

// callAll calls every number at every edge, over and over, until ctx ends.
func (p *party) callAll(ctx context.Context) (stopped chan struct{}) {
	stopped = make(chan struct{})
	var callers []*lab.Peer
	for _, l := range p.labs {
		callers = append(callers, l.Peer("udp", "127.0.0.1", 0))
	}
	go func() {
		defer close(stopped)
		for ctx.Err() == nil {
			for c := range evening {
				for i := range 3 {
					for _, from := range callers {
						from.Send(from.Request("INVITE", eveningNumber(c, i), lab.Serial(), ""))
					}
				}
			}
			time.Sleep(100 * time.Millisecond)
		}
	}()
	return stopped
}

// restore restores a backup while every number is called at every edge, and says what
// the edges decided from then on.
func (p *party) restore(file string, code int) (out string, decided [][]lab.Decision) {
	p.t.Helper()
	calling, stop := context.WithCancel(p.t.Context())
	defer stop()
	stopped := p.callAll(calling)
	out = p.does(anna, 0, code, "restore", file, "--yes")
	p.t.Log(out)
	for _, e := range p.edges {
		e.UntilReady()
	}
	for i, e := range p.edges {
		lab.Until(p.t, patience, fmt.Sprintf("edge %d to route every number by the restored schedule", i+1), func() bool {
			latest := map[string]string{}
			for _, d := range e.Decisions(1) {
				if d.Decision == "route" {
					latest[d.PublicNumber] = d.Authority
				}
			}
			return len(latest) == 3*len(evening) && latest[eveningNumber(0, 0)] == evening[0].holder
		})
	}
	stop()
	<-stopped
	for _, e := range p.edges {
		decided = append(decided, slices.DeleteFunc(e.Decisions(1), func(d lab.Decision) bool { return d.Decision != "route" }))
	}
	return out, decided
}

// Redis is emptied and the data folders of all edges are gone. One file brings back who
// holds which number, while calls come in all the time.
func TestEverythingIsLostButABackup(t *testing.T) {
	t.Parallel()
	p := openParty(t, 3*len(evening), alone)
	p.spend()
	before := p.sides()
	holders := map[string]string{}
	for c, x := range evening {
		for i := range 3 {
			if n := eveningNumber(c, i); before[n+" at edge 1"] != x.holder {
				t.Fatalf("%s is held by %s before anything was lost", n, before[n+" at edge 1"])
			} else {
				holders[n] = x.holder
			}
		}
	}
	as := func(what string) {
		t.Helper()
		for at, side := range p.sides() {
			if side != before[at] {
				t.Errorf("%s: %s is held by %s, and was by %s", what, at, side, before[at])
			}
		}
	}
	file := filepath.Join(t.TempDir(), "backup")
	t.Log(p.does(viv, 1, 0, "backup", file))

	restores := func(what string) {
		t.Helper()
		_, decided := p.restore(file, 0)
		as(what)
		for i, all := range decided {
			for _, d := range all {
				if d.Authority != holders[d.PublicNumber] {
					t.Errorf("%s: edge %d carried a call to the wrong side meanwhile: %+v", what, i+1, d)
				}
			}
		}
	}

	p.loseEverything()
	restores("restored")
	if out := p.does(anna, 0, 0, "restore", file, "--yes"); !strings.Contains(out, "0 numbers written") || !strings.Contains(out, "0 documents written") {
		t.Errorf("restored twice: %s", out)
	}

	// A disk of the lost fleet turns up. Its edge joins like one with a new disk.
	p.edges[2].Kill()
	data := filepath.Join(p.labs[2].Dir, "edge-3.data")
	if err := errors.Join(os.RemoveAll(data), os.Rename(data+".lost", data)); err != nil {
		t.Fatal(err)
	}
	p.edges[2] = p.labs[2].Start("edge-3")
	p.does(anna, 0, 0, "edges", "replace", "lab-3", "--yes")
	p.edges[2].UntilReady()
	as("an old disk came back")

	// Somebody has begun another chain before he finds the backup, and edges take calls.
	beginAnew := func() {
		t.Helper()
		p.loseEverything()
		p.does(anna, 0, 0, "store", "init", "--yes", "--reason", "everything is lost")
		for _, e := range p.edges {
			e.UntilReady()
		}
	}
	beginAnew()
	restores("another chain was replaced")

	// He has imported the numbers too, as they were before any cutover.
	beginAnew()
	p.labs[0].ImportFile(p.numbers())
	out, decided := p.restore(file, 1)
	for i := range 3 { // its cutover has settled, so only the record can say it
		n := eveningNumber(3, i)
		if !strings.Contains(out, n+" is routed to legacy, but the backup routes it to speakops") {
			t.Errorf("%s is not named: %s", n, out)
		}
		for edge := range p.edges {
			before[fmt.Sprintf("%s at edge %d", n, edge+1)] = "legacy"
		}
	}
	as("the chain of old numbers was replaced")
	var last, first time.Time // of calls to a flipped number: on the old side, on the new one
	for _, all := range decided {
		for _, d := range all {
			switch {
			case d.PublicNumber != eveningNumber(0, 0):
			case d.Authority == "legacy" && d.At.After(last):
				last = d.At
			case d.Authority == "speakops" && (first.IsZero() || d.At.Before(first)):
				first = d.At
			}
		}
	}
	if last.IsZero() || !last.Before(first) {
		t.Errorf("one edge carried a call to the old side at %s, and another to the new side at %s", last, first)
	}

	p.does(anna, 0, 0, "rollback", "flipped", "--yes")
	p.does(anna, 1, 0, "cancel", "armed", "--yes")
	p.does(anna, 0, 0, "journal", "verify")
}

// loseEverything kills the edges, empties Redis and starts the edges with empty folders.
// Those of before lie beside them.
func (p *party) loseEverything() {
	p.t.Helper()
	for _, e := range p.edges {
		e.Signal(syscall.SIGKILL)
		if _, ended := e.Wait(patience); !ended {
			p.t.Fatal("an edge does not stop")
		}
	}
	rdb := p.labs[0].Redis.Client()
	defer rdb.Close()
	if err := rdb.FlushAll(p.t.Context()).Err(); err != nil {
		p.t.Fatal(err)
	}
	for i, l := range p.labs {
		name := fmt.Sprintf("edge-%d", i+1)
		data := filepath.Join(l.Dir, name+".data")
		if err := errors.Join(os.RemoveAll(data+".lost"), os.Rename(data, data+".lost")); err != nil {
			p.t.Fatal(err)
		}
		p.edges[i] = l.Start(name)
	}
	lab.Until(p.t, patience, "the admin APIs", func() bool {
		for _, e := range p.edges {
			if code, _ := e.Get("/healthz"); code != 200 {
				return false
			}
		}
		return true
	})
}
