package main

import (
	"strings"
	"testing"
)

func TestListFlags(t *testing.T) {
	edge := open(t, &house{})
	t.Setenv("CUTOVERCTL_TOKEN", viewer)
	gateways := func(args ...string) (code int, text string) {
		t.Helper()
		code, out, errs := call(t, append([]string{"--edge", edge, "gateways"}, args...)...)
		return code, out + errs
	}
	_, first := gateways("--limit", "1")
	_, cursor, more := strings.Cut(strings.TrimSpace(first), "--after ")
	if !more || !strings.Contains(first, "lg1 ") || strings.Contains(first, "so1") {
		t.Fatalf("first page:\n%s", first)
	}
	if _, rest := gateways("--after", cursor); strings.Contains(rest, "lg1") || !strings.Contains(rest, "so1") || strings.Contains(rest, "--after") {
		t.Errorf("the rest:\n%s", rest)
	}
	if _, out := gateways("--filter", "gateway=lg1,so1", "--filter", "route~SPEAK"); strings.Contains(out, "lg1") || !strings.Contains(out, "so1") {
		t.Errorf("filtered:\n%s", out)
	}
	if code, out := gateways("--filter", "name=lg1"); code == exitOK || !strings.Contains(out, "valid fields: addresses, because") {
		t.Errorf("unknown field: exit code %d\n%s", code, out)
	}
}
