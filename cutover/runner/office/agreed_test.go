package office

import (
	"strings"
	"testing"
	"time"
)

// Whoever approves again reads what is different from the last time.
func TestAProposalSaysWhatChangedSinceItWasApproved(t *testing.T) {
	at := time.Now().Add(30 * time.Minute).Truncate(time.Second)
	h := twoPeople(t, at)
	since := func() []string {
		t.Helper()
		p, err := h.Proposal(t.Context(), "c-1", "arm", "")
		h.must(err)
		if (p.Approved == "bo") != (len(p.Since) > 0) {
			t.Errorf("approved by %q, changed %q", p.Approved, p.Since)
		}
		return p.Since
	}
	if s := since(); len(s) != 0 {
		t.Errorf("before any approval: %q", s)
	}
	h.must(h.approves("arm"))
	if s := since(); len(s) != 0 {
		t.Errorf("nothing was edited: %q", s)
	}
	h.plans(at.Add(10 * time.Minute))
	if s := since(); len(s) != 1 || !strings.HasPrefix(s[0], "it flips at ") || !strings.Contains(s[0], " instead of ") {
		t.Errorf("the time was edited: %q", s)
	}
	h.more = `,"watch":{"test_numbers":["+12025550000"]},"rollback":{"auto":{"within":"30m"}}`
	h.plans(at)
	if s := since(); len(s) != 1 || s[0] != "rollback is manual or automatic within 30m0s instead of manual" {
		t.Errorf("a rule that rolls back was added: %q", s)
	}
}

func TestTheLastRehearsalIsKept(t *testing.T) {
	h := twoPeople(t, time.Now().Add(30*time.Minute).Truncate(time.Second))
	if _, err := h.LastRehearsal(t.Context(), "c-1"); err == nil || !strings.Contains(err.Error(), "cutoverctl rehearse c-1") {
		t.Errorf("before any: %v", err)
	}
	was, err := h.Rehearse(t.Context(), anna, "c-1")
	h.must(err)
	is, err := h.LastRehearsal(t.Context(), "c-1")
	h.must(err)
	if is.Digest != was.Digest || is.By != "anna" || is.Passed != was.Passed || len(is.Edges) != len(was.Edges) {
		t.Errorf("it was %+v and is kept as %+v", was, is)
	}
}
