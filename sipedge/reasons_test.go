package sipedge

import (
	"os"
	"strings"
	"testing"

	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/sipedge/admin/brief"
)

// Every reason that a record can have is explained in the manual.
func TestManualExplainsEveryReason(t *testing.T) {
	text, err := os.ReadFile("../cmd/manual/reasons.md")
	if err != nil {
		t.Fatal(err)
	}
	words := refusalWords
	for _, because := range Words().Because {
		words = append(words, string(because))
	}
	for _, because := range words {
		if !strings.Contains(string(text), "`"+because+"`") {
			t.Errorf("cmd/manual/reasons.md does not explain %s", because)
		}
	}
}

// No page and no list shows a bare word of the records where somebody asks why.
func TestEveryReasonIsSaidInWords(t *testing.T) {
	for _, because := range Words().Because {
		word := string(because)
		if text := sentenceOf(because); text == "" || text == word {
			t.Errorf("a call refused for %s is explained by %q", word, text)
		}
		if text := brief.Because(word); text == "" || text == brief.Plain(word) {
			t.Errorf("people are told %q for %s", text, word)
		}
	}
	if text := sentenceOf(routing.PortCancelled); text != "the number's port was canceled" {
		t.Errorf("a number whose port is cancelled: %q", text)
	}
}
