package portout

import (
	"testing"

	"github.com/speakops/sipedge/cutover/order"
)

// approvers is a directory in which every name is an approver with this credential.
type approvers string

func (credential approvers) Account(name string) (order.Account, bool) {
	return order.Account{Person: order.Person{Name: name, Role: order.Approver}, Credential: string(credential)}, true
}

func TestReleaseNeedsAnotherPersonWithAValidToken(t *testing.T) {
	for _, tc := range []struct {
		second, credential string
		released           bool
	}{{"cy", "first", true}, {"BO", "first", false}, {"cy", "replaced", false}} {
		policy := two
		policy.Directory = approvers("first")
		r, _ := asked(t, "telnyx").Release(order.Person{Name: "bo", Role: order.Approver}, "", came, policy)
		policy.Directory = approvers(tc.credential)
		r, _ = r.Release(order.Person{Name: tc.second, Role: order.Approver}, "", came, policy)
		if released := r.Answer != nil; released != tc.released {
			t.Errorf("%+v: released = %t", tc, released)
		}
	}
}
