package main

import (
	"net/netip"
	"path/filepath"
	"testing"

	"github.com/speakops/sipedge/configs"
)

func TestInitWritesATestTrunkThatNoCarrierCanUse(t *testing.T) {
	dir := t.TempDir()
	for _, c := range []struct {
		edge   string
		args   []string
		source string
	}{
		{"local", nil, "127.0.0.254"},
		{"local-2", []string{"--like", filepath.Join(dir, "local")}, "127.0.0.254"},
		{"moved", []string{"--like", filepath.Join(dir, "local"), "--listen", "192.0.2.8:5060"}, "192.0.2.8"},
		{"public", []string{"--listen", "192.0.2.9:5060", "--trunk", "192.0.2.1"}, "192.0.2.9"},
		{"public-2", []string{"--like", filepath.Join(dir, "public"), "--listen", "192.0.2.10:5060"}, "192.0.2.10"},
		{"ipv6", []string{"--listen", "[2001:db8::9]:5060", "--legacy", "sip:[2001:db8::1]", "--speakops", "sip:[2001:db8::2]"}, "2001:db8::9"},
		{"beside-carrier", []string{"--listen", "192.0.2.1:5060", "--trunk", "192.0.2.1:5090"}, "127.0.0.254"},
		{"at-carrier", []string{"--like", filepath.Join(dir, "public"), "--listen", "192.0.2.1:5060"}, "127.0.0.254"},
	} {
		if code, out, errs := call(t, append([]string{"init", filepath.Join(dir, c.edge)}, c.args...)...); code != exitOK {
			t.Fatalf("%s: %d %s%s", c.edge, code, out, errs)
		}
		cfg, _, err := configs.Load(filepath.Join(dir, c.edge, "edge.yaml"))
		if err != nil {
			t.Fatal(err)
		}
		carrier, test := &cfg.Trunks[0], &cfg.Trunks[len(cfg.Trunks)-1]
		if cfg.Cutover.TestTrunk != test.ID || len(test.Sources) != 1 || !test.Admits(netip.MustParseAddr(c.source)) {
			t.Errorf("%s: test_trunk %q has sources %v, want %s", c.edge, cfg.Cutover.TestTrunk, test.Sources, c.source)
		}
		if carrier.Trust.TestOverride || test.Admits(carrier.Sources[0].Prefix.Addr()) {
			t.Errorf("%s: the carrier at %v can force a side", c.edge, carrier.Sources)
		}
	}
}
