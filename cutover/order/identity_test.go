package order

import (
	"strings"
	"testing"
)

type accounts []Account

func (all accounts) Account(name string) (Account, bool) {
	for _, a := range all {
		if a.Is(name) {
			return a, true
		}
	}
	return Account{}, false
}

func TestRevoked(t *testing.T) {
	policy := Policy{Directory: accounts{{Person{"bo", Approver}, "new"}, {Person{"cy", Operator}, "same"}}}
	for _, tc := range []struct{ name, credential, want string }{
		{"bo", "new", ""},
		{"BO", "new", ""},
		{"bo", "", ""}, // stored by an earlier release
		{"bo", "old", "was revoked"},
		{"di", "", "was revoked"},
		{"cy", "same", "no longer has the approver role"},
	} {
		got := policy.Revoked(Person{tc.name, Approver}, tc.credential)
		if (got == "") != (tc.want == "") || !strings.Contains(got, tc.want) {
			t.Errorf("Revoked(%s, %q) = %q, want %q", tc.name, tc.credential, got, tc.want)
		}
	}
}

func TestNamesThatDifferInCaseAreOnePerson(t *testing.T) {
	now := at("2026-03-02T15:00:00Z")
	o, p := goodOrder(), goodPlan()
	arm := ToArm(&o, &p)
	if _, err := Approve(arm, Person{strings.ToUpper(p.Author), Approver}, passed(&o, &p, now), now, policy); err == nil {
		t.Error("the author approved the plan under another spelling")
	}
	approval, err := Approve(arm, bo, passed(&o, &p, now), now, policy)
	if err != nil {
		t.Fatal(err)
	}
	if MayAct(arm, Person{"Bo", Operator}, []Approval{approval}, now, policy) == nil {
		t.Error("the approver armed the plan under another spelling")
	}
}
