//go:build linux

package manual

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/yuin/goldmark"
	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/extension"
	"github.com/yuin/goldmark/text"

	"github.com/speakops/sipedge/integration/internal/lab"
)

// command is one command line that a page shows.
type command struct {
	line   string
	code   int  // the exit code that the page documents
	inline bool // in a sentence or table, not in an sh block
}

// page is what a test needs from one Markdown file.
type page struct {
	commands []command
	files    map[string]string // YAML blocks whose first line is a comment with a file name
	stray    []string          // commands in code blocks that are not marked sh
}

var (
	program  = regexp.MustCompile(`^([A-Z_]+=\S+ )*(\./\S+|(sipedge|cutoverctl|apt-get|bench\S*|curl|docker|go|helm|kubectl|podman|redis-cli|redis-server|rpm|sipp|skopeo|sudo|systemctl) )`)
	comment  = regexp.MustCompile(`\s+# (?:exits with code (\d+))?.*$`)
	fileName = regexp.MustCompile(`^# (\S+\.yaml)\n`)
	nameOnly = regexp.MustCompile(`^[a-z -]+$`)
)

// placeholders replaces the uppercase words that stand for a value in inline commands.
var placeholders = strings.NewReplacer(" NUMBER", " +12025550143", " CALL", " "+exampleCall, " CUTOVER", " c-7", " HOST", " 127.0.0.1",
	" ORDER --part-of ORDER", " o-1008 --part-of o-1007", " ORDER", " o-1007", " PAGE", " edge", " WORD", " BTN")

// readPages parses the manual and the README, by page name.
func readPages(t *testing.T) map[string]page {
	t.Helper()
	files, err := filepath.Glob(filepath.Join(lab.Root(), "cmd", "manual", "*.md"))
	if err != nil {
		t.Fatal(err)
	}
	pages := map[string]page{}
	var inBlocks []string
	for _, file := range append(files, filepath.Join(lab.Root(), "README.md")) {
		source, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		p := parse(source)
		pages[strings.TrimSuffix(filepath.Base(file), ".md")] = p
		for _, c := range p.commands {
			if !c.inline {
				inBlocks = append(inBlocks, c.line)
			}
		}
	}
	for name, p := range pages {
		p.commands = slices.DeleteFunc(p.commands, func(c command) bool { return c.inline && refersTo(c.line, inBlocks) })
		pages[name] = p
	}
	return pages
}

// refersTo reports whether inline code repeats one of the commands, or names one without
// giving any values, as "cutoverctl flip" does.
func refersTo(inline string, commands []string) bool {
	if !nameOnly.MatchString(inline) {
		return slices.Contains(commands, inline)
	}
	name, _, _ := strings.Cut(inline, " -")
	flags := strings.Fields(inline[len(name):])
	return slices.ContainsFunc(commands, func(c string) bool {
		words := strings.Fields(c)
		return strings.HasPrefix(c+" ", name+" ") && !slices.ContainsFunc(flags, func(f string) bool { return !slices.Contains(words, f) })
	})
}

func parse(source []byte) page {
	p := page{files: map[string]string{}}
	root := goldmark.New(goldmark.WithExtensions(extension.Table)).Parser().Parse(text.NewReader(source))
	_ = ast.Walk(root, func(n ast.Node, entering bool) (ast.WalkStatus, error) {
		if !entering {
			return ast.WalkContinue, nil
		}
		switch n := n.(type) {
		case *ast.FencedCodeBlock:
			p.addBlock(string(n.Language(source)), string(n.Lines().Value(source)))
		case *ast.CodeBlock:
			p.addBlock("", string(n.Lines().Value(source)))
		case *ast.CodeSpan:
			line := strings.Join(strings.Fields(string(n.Text(source))), " ") //nolint:staticcheck // its children are raw text
			if program.MatchString(line) {
				p.commands = append(p.commands, command{line: placeholders.Replace(line), inline: true})
			}
		}
		return ast.WalkContinue, nil
	})
	return p
}

func (p *page) addBlock(language, body string) {
	if m := fileName.FindStringSubmatch(body); m != nil {
		p.files[m[1]] = body
	}
	for line := range strings.Lines(strings.ReplaceAll(body, "\\\n", "")) {
		c := command{line: strings.Join(strings.Fields(line), " ")}
		if m := comment.FindStringSubmatch(c.line); m != nil {
			c.line = strings.TrimSuffix(c.line, m[0])
			c.code, _ = strconv.Atoi(m[1]) // 0 if the comment names none
		}
		switch {
		case language == "sh" && c.line != "":
			p.commands = append(p.commands, c)
		case program.MatchString(c.line):
			p.stray = append(p.stray, c.line)
		}
	}
}

func TestParse(t *testing.T) {
	p := parse([]byte("Run `cutoverctl explain NUMBER`, or set `media: anchor`.\n\n" +
		"```sh\nanything --at 1 \\\n  --to 2   # exits with code 5: why\n\nexport A=b  # a comment\n```\n\n" +
		"```yaml\n# order.yaml\nzone: UTC\n```\n\n    sipedge dev\n"))
	want := []command{{"cutoverctl explain +12025550143", 0, true}, {"anything --at 1 --to 2", 5, false}, {"export A=b", 0, false}}
	if !slices.Equal(p.commands, want) || !slices.Equal(p.stray, []string{"sipedge dev"}) || p.files["order.yaml"] != "# order.yaml\nzone: UTC\n" {
		t.Errorf("got %+v", p)
	}
}

func TestRefersTo(t *testing.T) {
	commands := []string{"cutoverctl override set +12025550143 block --reason spam"}
	for inline, want := range map[string]bool{
		commands[0]:                                  true,
		"cutoverctl override set":                    true,
		"cutoverctl override set --reason":           true,
		"cutoverctl override set --until":            false,
		"cutoverctl override end":                    false,
		"cutoverctl override set +12025550143 block": false, // looks complete, so it must work
	} {
		if got := refersTo(inline, commands); got != want {
			t.Errorf("refersTo(%q) = %v, want %v", inline, got, want)
		}
	}
}
