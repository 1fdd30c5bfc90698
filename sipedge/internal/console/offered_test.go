package console

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/speakops/sipedge/sipedge/admin"
)

// A page that asks for what cannot be done confuses at the worst moment, so each says what can.
func TestAnActionThatIsNoneNowSaysWhatIs(t *testing.T) {
	d := newDesk()
	passed := time.Now()
	d.cutover.Rehearsed = &passed
	open, tokens, _, _ := served(t, d)
	b := open()
	b.login(tokens["anna"])
	pages := []string{"rehearse", "approve", "arm", "flip", "move", "cancel", "approve?action=rollback", "rollback"}
	for _, of := range []struct {
		phase string
		next  []string // as the API has them
		works []string // of the pages
		says  string   // on the others
	}{
		{"planned", []string{"lint c-7", "rehearse c-7", "cutovers delete c-7"}, []string{"rehearse", "approve", "arm"}, "is not armed, so there is nothing to "},
		{"planned", []string{"approve c-7", "cutovers delete c-7"}, []string{"rehearse", "approve", "arm"}, "is not armed, so there is nothing to "},
		{"planned", []string{"plan FILE", "cutovers delete c-7"}, nil, "has passed, so there is nothing to "},
		{"arming", []string{"status c-7"}, nil, "is being armed, so there is nothing to "},
		{"armed", []string{"move c-7 --at 2026-12-18T22:00:00Z", "cancel c-7", "approve c-7 --action rollback"}, []string{"rehearse", "flip", "move", "cancel", "approve?action=rollback"}, "is armed and has not flipped, so there is nothing to "},
		{"cancelling", []string{"cancel c-7"}, []string{"cancel"}, "is being canceled, so there is nothing to "},
		{"cancelled", []string{"arm c-7", "cutovers delete c-7"}, []string{"rehearse", "approve", "arm"}, "was canceled, so there is nothing to "},
		{"flipped", []string{"approve c-7 --action rollback", "rollback c-7"}, []string{"approve?action=rollback", "rollback"}, "has flipped, so there is nothing to "},
		{"rolled_back", []string{"rehearse c-7", "orders snapback o-7"}, []string{"rehearse", "approve", "arm"}, "was rolled back, so there is nothing to "},
		{"settled", []string{"plan FILE"}, nil, "has settled, so there is nothing to "},
	} {
		d.cutover.Phase, d.cutover.Next = of.phase, nil
		for _, command := range of.next {
			d.cutover.Next = append(d.cutover.Next, admin.Next{Command: "cutoverctl " + command})
		}
		for _, page := range pages {
			code, body, _ := b.get("/console/cutovers/c-7/" + page)
			form := strings.Contains(body, `name="digest"`) || strings.Contains(body, `name="at"`)
			if works := slices.Contains(of.works, page); code != 200 || form != works || strings.Contains(body, of.says) == works || strings.Contains(body, "<h2>Actions</h2>") == works {
				t.Errorf("%s, next %q: %s has a form: %t, want %t: %.2500s", of.phase, of.next, page, form, works, body)
			}
		}
	}
}

// Who may approve is said where an approval is what is missing.
func TestWhoCanApproveARollback(t *testing.T) {
	d := newDesk()
	d.hinders = []string{"nobody has agreed to it"}
	d.cutover.Phase, d.cutover.Next = "flipped", []admin.Next{{Command: "cutoverctl rollback c-7"}}
	open, tokens, _, _ := served(t, d)
	b := open()
	b.login(tokens["anna"])
	for _, approved := range []bool{false, true} {
		if approved {
			d.cutover.Approvals = []admin.Approval{{Action: "rollback", By: "bo"}}
		}
		if _, body, _ := b.get("/console/cutovers/c-7/rollback"); strings.Contains(body, "approver role") == approved || !strings.Contains(body, "Nobody has agreed to it") {
			t.Errorf("approved %t: %.2500s", approved, body)
		}
	}
}
