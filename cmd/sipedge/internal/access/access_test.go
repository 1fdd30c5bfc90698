package access

import (
	"slices"
	"strings"
	"testing"

	"github.com/speakops/sipedge/configs"
)

func TestChangesSince(t *testing.T) {
	settings := func(secondPerson bool, tokens ...configs.AdminToken) *Settings {
		var cfg configs.Edge
		cfg.Cutover.RequireSecondPerson, cfg.Admin.Tokens = secondPerson, tokens
		return FromConfig(&cfg)
	}
	token := func(name, role, digit string) configs.AdminToken {
		return configs.AdminToken{Name: name, Role: role, Hash: strings.Repeat(digit, 64)}
	}
	old := settings(true, token("anna", "operator", "a"), token("bo", "approver", "b"), token("cy", "viewer", "c"), token("di", "viewer", "d"))
	next := settings(false, token("anna", "operator", "A"), token("bo", "approver", "1"), token("cy", "approver", "c"), token("di", "viewer", "-"), token("ed", "viewer", "e"))
	want := []string{"removed di (viewer)", "replaced the token of bo", "role of cy: viewer -> approver", "added ed (viewer)", "require_second_person: true -> false"}
	if got := next.changesSince(old); !slices.Equal(got, want) {
		t.Errorf("got %q\nwant %q", got, want)
	}
}
