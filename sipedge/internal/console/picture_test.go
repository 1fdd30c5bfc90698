package console

import (
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/speakops/sipedge/sipedge/admin"
)

func TestHeldAndRescuedCallsAreMarked(t *testing.T) {
	c, err := New(Options{})
	if err != nil {
		t.Fatal(err)
	}
	n := nightOf("flipped", time.Minute)
	n.Calls.Notable = []admin.NotableCall{
		{Call: "aaaaaa", Edge: "edge-1", At: n.Read.Add(-time.Minute), Side: "speakops", What: "held"},
		{Call: "bbbbbb", Edge: "edge-2", At: n.Read.Add(-time.Second), Side: "legacy", What: "rescued"},
	}
	var page strings.Builder
	if err := c.pages.ExecuteTemplate(&page, "cutover-top", tell(n, admin.Person{}, chicago)); err != nil {
		t.Fatal(err)
	}
	for _, want := range []string{
		`/calls/aaaaaa\?edge=edge-1"><title>10:00 AM CST[^<]*delayed briefly[^<]*</title><circle class="mark held"`,
		`/calls/bbbbbb\?edge=edge-2"><title>10:00:59 AM CST[^<]*failed over to the other side</title><circle class="mark rescued"`,
	} {
		if !regexp.MustCompile(want).MatchString(page.String()) {
			t.Errorf("no %s in\n%s", want, &page)
		}
	}
}
