package main

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/speakops/sipedge/configs"
)

func TestInitWritesAWholeFolderOrNothing(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "our edges")
	one, two := filepath.Join(dir, "edge-1"), filepath.Join(dir, "edge-2")
	if code, _, errs := call(t, "init", one, "--country", "USA"); code != exitConfig || !strings.Contains(errs, one+"/edge.yaml:") {
		t.Errorf("%d %s", code, errs)
	}
	if all, _ := os.ReadDir(dir); len(all) > 0 {
		t.Errorf("a refused init leaves %v", all)
	}
	code, out, errs := call(t, "init", one, "--trunk", "192.0.2.1,192.0.2.2", "--listen", "192.0.2.9:5060")
	if code != exitOK || errs != "" || !strings.Contains(out, "  sipedge serve --config '"+one+"'/edge.yaml\n") {
		t.Fatalf("%d %s%s", code, out, errs)
	}
	if yamls, _ := filepath.Glob(filepath.Join(one, "*.yaml")); len(yamls) != 3 {
		t.Errorf("want the files of edge, cutoverctl and order, and no parts of the chart: %v", yamls)
	}
	if code, _, errs := call(t, "init", one); code != exitConfig || !strings.Contains(errs, "already exists") {
		t.Errorf("%d %s", code, errs)
	}

	// Whoever has changed the first edge finds it so in the second.
	file := filepath.Join(one, "edge.yaml")
	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(file, []byte(strings.Replace(string(text), "id: carrier", "id: twilio-us", 1)), 0o600); err != nil {
		t.Fatal(err)
	}
	if code, out, errs := call(t, "init", two, "--like", one, "--listen", "192.0.2.10:5060"); code != exitOK || errs != "" {
		t.Fatalf("%d %s%s", code, out, errs)
	}
	a, _, err := configs.Load(file)
	if err != nil {
		t.Fatal(err)
	}
	b, _, err := configs.Load(filepath.Join(two, "edge.yaml"))
	if err != nil {
		t.Fatal(err)
	}
	if b.Edge.ID != "edge-2" || b.Edge.DataDir != filepath.Join(two, "data") || b.SIP.Listen[1].Address.String() != "192.0.2.10:5060" || b.Trunks[0].ID != "twilio-us" {
		t.Errorf("%+v %+v %+v", b.Edge, b.SIP.Listen, b.Trunks[0])
	}
	if a.Edge.TokenKeys[0].Reveal() != b.Edge.TokenKeys[0].Reveal() || a.Admin.Tokens[0].Hash != b.Admin.Tokens[0].Hash {
		t.Error("the edges do not share their keys and people")
	}
	for _, name := range []string{"edge.yaml", "token.key", "operator.token"} {
		if info, err := os.Stat(filepath.Join(two, name)); err != nil || info.Mode().Perm() != 0o600 {
			t.Errorf("%s: %v %v", name, info.Mode(), err)
		}
	}
}

// Edges that only this machine reaches run on it, so each has an address of its own.
func TestEdgesOfOneMachineGetAddressesOfTheirOwn(t *testing.T) {
	dir := t.TempDir()
	one := filepath.Join(dir, "edge-1")
	for i, args := range [][]string{{one}, {filepath.Join(dir, "edge-2"), "--like", one}, {filepath.Join(dir, "edge-3"), "--like", one}} {
		if code, out, errs := call(t, append([]string{"init"}, args...)...); code != exitOK || errs != "" {
			t.Fatalf("%d %s%s", code, out, errs)
		}
		cfg, _, err := configs.Load(filepath.Join(args[0], "edge.yaml"))
		if err != nil {
			t.Fatal(err)
		}
		for _, l := range cfg.SIP.Listen {
			if want := fmt.Sprintf("127.0.0.%d:5060", i+1); l.Address.String() != want {
				t.Errorf("%s listens on %s, want %s", args[0], l.Address, want)
			}
		}
		if want := fmt.Sprintf("127.0.0.%d:8080", i+1); cfg.Admin.Listen.String() != want {
			t.Errorf("the admin API of %s is at %s, want %s", args[0], cfg.Admin.Listen, want)
		}
		text, err := os.ReadFile(filepath.Join(args[0], "cutoverctl.yaml"))
		if err != nil || !strings.Contains(string(text), "http://"+cfg.Admin.Listen.String()) {
			t.Errorf("cutoverctl.yaml does not ask it: %v\n%s", err, text)
		}
	}
}
