package console

import (
	"strings"
	"testing"
	"time"

	"github.com/speakops/sipedge/sipedge/admin"
)

func TestAnApproverIsNotQuotedWithALaterTime(t *testing.T) {
	for _, change := range []admin.JournalEntry{{Kind: "planned"}, {Kind: "asked", Fields: []admin.JournalField{{Name: "detail", Value: `{"action":"move"}`}}}} {
		for after, want := range map[time.Duration]string{-time.Second: "moving 10 numbers", time.Second: "an earlier version of this plan"} {
			n := nightOf("armed", -time.Minute)
			n.Cutover.Approvals = []admin.Approval{{Action: "arm", By: "bo", At: n.Read, Void: used + "now"}}
			change.At = n.Read.Add(after)
			n.Past = []admin.JournalEntry{change}
			if got := tell(n, admin.Person{}, chicago).Agreed[0].What; !strings.Contains(got, want) {
				t.Errorf("%s %s after the approval: %s", change.Kind, after, got)
			}
		}
	}
}
