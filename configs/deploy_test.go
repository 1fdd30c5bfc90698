package configs

import (
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"
)

// unit is what a unit's file says: every value of a key, in order.
type unit map[string][]string

func (u unit) read(text string) {
	for line := range strings.Lines(text) {
		if key, value, ok := strings.Cut(strings.TrimSpace(line), "="); ok && !strings.HasPrefix(key, "#") {
			u[key] = append(u[key], value)
		}
	}
}

// last is the value that counts where a key holds one.
func (u unit) last(key string) string {
	if all := u[key]; len(all) > 0 {
		return all[len(all)-1]
	}
	return ""
}

// allows says whether the system call filter lets a call through that is in these
// sets of systemd's: the first line makes it a list of what is allowed, and each
// further one adds to it or takes away.
func (u unit) allows(call string, sets ...string) bool {
	allowed := false
	for _, line := range u["SystemCallFilter"] {
		names, denies := strings.CutPrefix(line, "~")
		for _, name := range strings.Fields(names) {
			if name == call || slices.Contains(sets, name) {
				allowed = !denies
			}
		}
	}
	return allowed
}

func shippedUnit(t *testing.T) (u unit, text string) {
	t.Helper()
	b, err := os.ReadFile("deploy/sipedge.service")
	if err != nil {
		t.Fatal(err)
	}
	u = unit{}
	u.read(string(b))
	return u, string(b)
}

// What the program asks of the kernel and of systemd is not taken away by the unit.
func TestUnitLeavesWhatTheProgramNeeds(t *testing.T) {
	u, text := shippedUnit(t)
	for key, why := range map[string]string{
		"ProcSubset":   "cutover/clock reads the boot id below /proc/sys, and package net somaxconn",
		"ProtectClock": "cutover/clock asks adjtimex(2) whether the clock is disciplined",
		"PrivateUsers": "ports below 1024 need a capability on the host's network",
		"PrivateIPC":   "cutover/clock knows a boot by /dev/shm where the boot id is hidden",
	} {
		if value := u.last(key); value != "" && value != "no" && value != "all" {
			t.Errorf("%s=%s, but %s", key, value, why)
		}
	}
	if !u.allows("adjtimex", "@clock", "@privileged") {
		t.Error("adjtimex is refused, so the machine's clock always counts as not synchronised")
	}
	if u.allows("settimeofday", "@clock", "@privileged") || u.allows("sched_setattr", "@system-service", "@resources") {
		t.Error("more is allowed than the program asks for")
	}
	edge := Default().Edge
	if dir := filepath.Join("/var/lib", u.last("StateDirectory")); dir != edge.DataDir {
		t.Errorf("the unit may write to %s, and edge.data_dir is %s", dir, edge.DataDir)
	}
	if s, err := strconv.Atoi(u.last("TimeoutStopSec")); err != nil || time.Duration(s)*time.Second <= edge.DrainTimeout {
		t.Errorf("a drain may take %s, and is killed after %q seconds", edge.DrainTimeout, u.last("TimeoutStopSec"))
	}
	if u.last("StartLimitIntervalSec") != "0" {
		t.Error("an edge whose port is in use for a moment would be given up")
	}

	// The lines for real-time priority, which stand in a comment.
	_, lines, found := strings.Cut(text, "#   [Service]\n")
	if !found {
		t.Fatal("the unit does not say what media.realtime needs")
	}
	for line := range strings.Lines(lines) {
		setting, more := strings.CutPrefix(line, "#   ")
		if !more {
			break
		}
		u.read(setting)
	}
	if !u.allows("sched_setattr", "@system-service", "@resources") || u.last("RestrictRealtime") != "no" || u.last("LimitRTPRIO") != "1" {
		t.Errorf("with the lines for real-time priority it is still refused: %v", u)
	}
}

// The unit gives the edge no right that it does not need. Each of these lines has
// a row in what systemd-analyze security asks for.
func TestUnitIsHardened(t *testing.T) {
	u, _ := shippedUnit(t)
	for key, want := range map[string]string{
		"User": "sipedge", "NoNewPrivileges": "yes", "ProtectSystem": "strict", "ProtectHome": "yes", "PrivateTmp": "yes", "PrivateDevices": "yes",
		"CapabilityBoundingSet": "CAP_NET_BIND_SERVICE", "RestrictAddressFamilies": "AF_INET AF_INET6 AF_UNIX", "MemoryDenyWriteExecute": "yes",
		"SystemCallArchitectures": "native", "RestrictNamespaces": "yes", "LockPersonality": "yes", "ProtectKernelModules": "yes",
		"ProtectKernelTunables": "yes", "ProtectControlGroups": "yes", "RestrictSUIDSGID": "yes", "UMask": "0077", "LimitCORE": "0",
		"ExecStart": "/usr/bin/sipedge serve --config /etc/sipedge/edge.yaml", "ExecReload": "/bin/sh -c 'kill -HUP ${MAINPID}'",
	} {
		if got := strings.Join(u[key], ";"); got != want {
			t.Errorf("%s is %q, want %q", key, got, want)
		}
	}
	if !strings.Contains(u.last("Environment"), "GOMEMLIMIT=") || u.last("LimitNOFILE") == "" || u.allows("chroot", "@privileged") {
		t.Errorf("memory, descriptors or system calls have no bound: %v", u)
	}
}

// The kernel's own reader of rules must understand ours. It reads them for root only,
// and only where the kernel has nftables; systemd's reader comes with systemd, and is
// asked where it is.
func TestDeployFilesAreUnderstood(t *testing.T) {
	b, err := os.ReadFile("deploy/sipedge.nft")
	if err != nil {
		t.Fatal(err)
	}
	for _, rule := range []string{"set known4", "udp dport 5060 counter drop", "policy accept", "notrack"} {
		if !strings.Contains(string(b), rule) {
			t.Errorf("the rules lack %q", rule)
		}
	}
	if nft, err := exec.LookPath("nft"); err == nil && os.Getuid() == 0 {
		if out, err := exec.Command(nft, "-c", "-f", "deploy/sipedge.nft").CombinedOutput(); err != nil && !strings.Contains(string(out), "not permitted") && !strings.Contains(string(out), "not supported") {
			t.Errorf("nft: %v\n%s", err, out)
		}
	}
	if analyze, err := exec.LookPath("systemd-analyze"); err == nil {
		// What is left is the network, which an edge is for, and reading clocks.
		out, err := exec.Command(analyze, "security", "--offline=true", "--threshold=20", "deploy/sipedge.service").CombinedOutput()
		if err != nil && strings.Contains(string(out), "Overall exposure level") {
			t.Errorf("systemd-analyze: %v\n%s", err, out)
		}
	}
}
