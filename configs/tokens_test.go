package configs

import (
	"fmt"
	"strings"
	"testing"
)

func TestEachPersonHasOneNameAndOneToken(t *testing.T) {
	a, b := strings.Repeat("a", 64), strings.Repeat("b", 64)
	for _, tc := range []struct{ name, hash, want string }{
		{"ops-bo", b, ""},
		{"Ops-Anna", b, "\" is already used by the token on line"},
		{"ops-bo", "sha256:" + strings.ToUpper(a), "hash: is already used by the token on line"},
	} {
		text := fmt.Sprintf("admin:\n  tokens:\n    - { name: ops-anna, role: viewer, hash: %q }\n    - { name: %s, role: approver, hash: %q }\n", a, tc.name, tc.hash)
		_, _, err := newHost(t).parse("edge.yaml", small(text))
		if (err == nil) != (tc.want == "") || !strings.Contains(fmt.Sprint(err), tc.want) {
			t.Errorf("%s with %s: %v, want %q", tc.name, tc.hash, err, tc.want)
		}
	}
}
