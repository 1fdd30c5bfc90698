package office

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/speakops/sipedge/cutover/internal/change"
	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/sipedge/admin"
)

// twoPeople starts an edge where arm and rollback take two people, with a plan whose author
// anna has acknowledged its warnings.
func twoPeople(t *testing.T, at time.Time) *fixture {
	h := newFixture(t)
	h.changes.SetRules(change.Rules{Policy: order.Policy{SecondPerson: true, Life: time.Hour}})
	h.goes(h.Run)
	h.plans(at)
	h.acknowledges()
	return h
}

func (h *fixture) acknowledges() {
	h.t.Helper()
	l, err := h.Lint(h.t.Context(), "c-1")
	if err != nil {
		h.t.Fatal(err)
	}
	var names []string
	for _, x := range l.Findings {
		if x.Severity == "error" {
			h.t.Errorf("lint: %+v", x)
		} else if x.Acknowledged == "" {
			names = append(names, x.Name)
		}
	}
	if len(names) == 0 {
		return
	}
	if _, err := h.Acknowledge(h.t.Context(), anna, "c-1", admin.Acknowledgement{Warnings: names, Because: "a test"}); err != nil {
		h.t.Fatal(err)
	}
}

// approves lets bo approve what an action would change now.
func (h *fixture) approves(action string) error {
	h.t.Helper()
	p, err := h.Proposal(h.t.Context(), "c-1", action, "")
	if err != nil {
		h.t.Fatal(err)
	}
	_, err = h.Approve(h.t.Context(), bo, "c-1", admin.Approving{Action: action, Digest: p.Digest})
	return err
}

// acts lets anna carry an action out as its proposal reads.
func (h *fixture) acts(action string) error {
	h.t.Helper()
	p, err := h.Proposal(h.t.Context(), "c-1", action, "")
	if err != nil {
		h.t.Fatal(err)
	}
	do := map[string]func(*Office) error{
		"arm": func(f *Office) error {
			_, err := f.Arm(h.t.Context(), anna, "c-1", admin.Acting{Digest: p.Digest})
			return err
		},
		"flip": func(f *Office) error {
			_, err := f.Flip(h.t.Context(), anna, "c-1", admin.Acting{Digest: p.Digest})
			return err
		},
		"cancel": func(f *Office) error {
			_, err := f.Cancel(h.t.Context(), anna, "c-1", admin.Acting{Digest: p.Digest})
			return err
		},
		"rollback": func(f *Office) error {
			_, err := f.Rollback(h.t.Context(), anna, "c-1", admin.Acting{Digest: p.Digest})
			return err
		},
	}
	return do[action](h.Office)
}

func (h *fixture) must(err error) {
	h.t.Helper()
	if err != nil {
		h.t.Fatal(err)
	}
}

// reaches waits for a phase, and lets the number records follow the order, as the
// finalizer does.
func (h *fixture) reaches(phase order.Phase) {
	h.t.Helper()
	h.until(string(phase), func() bool { l := h.order().Live; return l != nil && l.Phase == phase })
	for _, n := range h.order().Numbers {
		r, _ := h.table.Get(n)
		r.PortingState, r.Revision = h.order().PortingState, r.Revision+1
		h.table.Put(r)
	}
}

// Two people agree on one arming. Whoever arms again, after a cancellation or a
// rollback, needs the second person again.
func TestAnApprovalIsGoodForOneArming(t *testing.T) {
	h := twoPeople(t, time.Now().Add(30*time.Minute).Truncate(time.Second))
	h.must(h.approves("arm"))
	h.must(h.acts("arm"))
	h.must(h.acts("cancel"))
	if err := h.acts("arm"); err == nil || !strings.Contains(err.Error(), "used by the arm command") {
		t.Fatalf("armed again after a cancellation, by one person: %v", err)
	}
	h.must(h.approves("arm"))
	h.must(h.acts("arm"))
	h.must(h.acts("flip"))
	h.reaches(order.Flipped)
	if err := h.acts("rollback"); err == nil {
		t.Fatal("rolled back by one person")
	}
	h.must(h.approves("rollback"))
	h.must(h.acts("rollback"))
	h.reaches(order.RolledBack)
	if err := h.acts("arm"); err == nil || !strings.Contains(err.Error(), "used by the arm command") {
		t.Fatalf("armed again after a rollback, by one person: %v", err)
	}
	h.must(h.approves("arm"))
	h.must(h.acts("arm"))
}

// The second person may approve the way back before the flip, and sleep through it.
func TestARollbackIsApprovedBeforeTheFlip(t *testing.T) {
	h := twoPeople(t, time.Now().Add(30*time.Minute).Truncate(time.Second))
	h.must(h.approves("arm"))
	h.must(h.acts("arm"))
	h.must(h.approves("rollback"))
	if err := h.acts("rollback"); err == nil {
		t.Fatal("rolled back before it flipped")
	}
	h.must(h.acts("flip"))
	h.reaches(order.Flipped)
	c, err := h.Cutover(t.Context(), "c-1")
	h.must(err)
	if i := slices.IndexFunc(c.Approvals, func(a admin.Approval) bool { return a.Action == "rollback" }); i < 0 || c.Approvals[i].Void != "" {
		t.Errorf("the approval is not shown, or void: %+v", c.Approvals)
	}
	h.must(h.acts("rollback"))
	h.reaches(order.RolledBack)

	// It was for that flip, and no other.
	h.must(h.approves("arm"))
	h.must(h.acts("arm"))
	h.must(h.acts("flip"))
	h.reaches(order.Flipped)
	if err := h.acts("rollback"); err == nil || !strings.Contains(err.Error(), "used by the rollback") {
		t.Errorf("the second flip was taken back by the approval of the first: %v", err)
	}
}
