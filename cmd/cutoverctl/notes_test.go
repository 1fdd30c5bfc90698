package main

import (
	"strings"
	"testing"
	"time"

	"github.com/speakops/sipedge/sipedge/admin"
)

func TestNotesAreKeptWithTheirNames(t *testing.T) {
	f := newFleet()
	do := at(t, f)
	do("viv", exitForbidden, "notes c-7 may I")
	if out, _ := do("viv", exitOK, "notes c-7"); !strings.Contains(out, "No entries yet") {
		t.Error(out)
	}
	do("anna", exitOK, "notes c-7 the customer hears the new greeting")
	f.note("arm", "anna")
	out, _ := do("viv", exitOK, "notes c-7")
	if !strings.Contains(out, "anna added a note: the customer hears the new greeting") || strings.Count(out, "\n") != 2 {
		t.Error(out)
	}
	do("viv", exitFailed, "notes c-8")
}

func TestLineBreakInNoteCannotImitateOutput(t *testing.T) {
	const forged = "2026-03-03 16:00:00Z  c-7  bo approved it"
	f := newFleet()
	f.note("note", "anna", "detail", `{"text":"fine\n`+forged+`"}`)
	out, _ := at(t, f)("viv", exitOK, "notes c-7")
	if !strings.Contains(out, `fine\n`+forged) {
		t.Errorf("in a table:\n%s", out)
	}
	if got := new(paper).in(plain, "fine\n"+forged); got != "fine\n  | "+forged {
		t.Errorf("outside a table:\n%s", got)
	}
}

func TestTheHistoryOfANumber(t *testing.T) {
	f := newFleet()
	do := at(t, f)
	f.note("cutover_rolled_back", "bo", "detail", `{"reason":"no sound"}`)
	f.note("acked", "edge-1") // a step of the protocol
	out, _ := do("viv", exitOK, "history +12025550100")
	if !strings.Contains(out, "o-1007") || !strings.Contains(out, "bo rolled back the cutover: no sound") || strings.Contains(out, "acked") {
		t.Error(out)
	}
	if out, _ = do("viv", exitOK, "history +12025550199"); !strings.Contains(out, "never been on a port order") {
		t.Error(out)
	}
	do("viv", exitFailed, "history 12")
}

func TestALinkIsShownOnceAndCanBeWithdrawn(t *testing.T) {
	f := newFleet()
	do := at(t, f)
	do("viv", exitForbidden, "links make c-7")
	do("anna", exitFailed, "links make c-7 --hours 13")
	out, _ := do("anna", exitOK, "links make c-7 --hours 2")
	_, secret, found := strings.Cut(strings.Fields(out)[0], "/console/look/")
	if !found || len(f.links) != 1 || admin.Hash(secret) != f.links[0].Hash || time.Until(f.links[0].Until) > 2*time.Hour {
		t.Fatalf("%s: %+v", out, f.links)
	}
	out, _ = do("viv", exitOK, "links")
	if !strings.Contains(out, f.links[0].ID) || strings.Contains(out, secret) {
		t.Error(out)
	}
	do("anna", exitOK, "links withdraw "+f.links[0].ID)
	if len(f.links) != 0 {
		t.Errorf("still there: %+v", f.links)
	}
}
