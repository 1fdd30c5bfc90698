// Package manualtest answers: does a program still take the commands that the manual shows?
package manualtest

import (
	"errors"
	"io/fs"
	"regexp"
	"strings"
	"testing"

	"github.com/speakops/sipedge/cmd/manual"
)

var (
	comment = regexp.MustCompile(`\s+[#<].*$`) // or a redirection
	word    = regexp.MustCompile(`"[^"]*"|'[^']*'|[^\s"']+`)
	unknown = regexp.MustCompile(`unexpected argument|unknown flag`)
)

// Check parses every command line of a program that the pages show. One in a code block must
// be whole; one within a sentence may leave arguments out.
func Check(t *testing.T, program string, parse func(args []string) error) {
	t.Helper()
	shown := 0
	for _, p := range manual.Pages() {
		text, err := manual.Markdown(p.Name)
		if err != nil {
			t.Fatal(err)
		}
		try := func(line string, whole bool) {
			rest, ok := strings.CutPrefix(line, program+" ")
			if !ok {
				return
			}
			shown++
			err := parse(words(strings.TrimSuffix(rest, " ...")))
			if err == nil || errors.Is(err, fs.ErrNotExist) || !whole && !unknown.MatchString(err.Error()) {
				return // files are examples
			}
			t.Errorf("%s.md: %s: %v", p.Name, line, err)
		}
		for i, block := range strings.Split(string(text), "```") {
			if i%2 == 0 { // between two blocks
				for j, span := range strings.Split(block, "`") {
					if j%2 == 1 {
						try(span, false)
					}
				}
				continue
			}
			for line := range strings.Lines(block) {
				for one := range strings.SplitSeq(comment.ReplaceAllString(strings.TrimSpace(line), ""), " && ") {
					try(one, true)
				}
			}
		}
	}
	if shown == 0 {
		t.Fatalf("the manual shows no command of %s", program)
	}
}

func words(line string) (list []string) {
	for _, w := range word.FindAllString(line, -1) {
		list = append(list, strings.Trim(w, `"'`))
	}
	return list
}
