// Package document answers: which YAML document does a text hold, and if it holds
// none, on which line is what wrong?
package document

import (
	"bytes"
	"fmt"
	"io"
	"regexp"
	"strconv"
	"strings"

	"go.yaml.in/yaml/v3"
)

// Mistake keeps a text from being one document.
type Mistake struct {
	Line    int // 1 is the first; 0: no line in particular
	Problem string
	Remedy  string
}

func (m *Mistake) Error() string {
	text := m.Problem + "; " + m.Remedy
	if m.Line > 0 {
		text = fmt.Sprintf("line %d: %s", m.Line, text)
	}
	return text
}

// Read is the first document of a text, nil when there is none, and what is wrong
// with the text: it is no YAML, or goes on behind that document. An empty text has
// neither. A file holds one of what is named, such as order.
func Read(text []byte, one string) (*yaml.Node, *Mistake) {
	reader := yaml.NewDecoder(bytes.NewReader(text))
	var first, second yaml.Node
	switch err := reader.Decode(&first); {
	case err == io.EOF || err == nil && len(first.Content) == 0:
		return nil, nil
	case err != nil:
		return nil, unreadable(err, text)
	}
	switch err := reader.Decode(&second); err {
	case nil:
		return first.Content[0], &Mistake{second.Line, "found a second YAML document", "keep one " + one + " per file and remove the --- separator"}
	case io.EOF:
		return first.Content[0], nil
	default:
		return first.Content[0], unreadable(err, text)
	}
}

var withLine = regexp.MustCompile(`^yaml: (?:line (\d+): )?(.*)$`)

// ofParser are the library's mistakes of grammar; its scanner finds those of spelling.
var ofParser = regexp.MustCompile(`^(did not find expected (','|'-'|<|key|node)|found (undefined|duplicate|incompatible))`)

// unreadable says what the library could not read. Its line can be one short, or
// that of the construct in which the fault lies.
func unreadable(err error, text []byte) *Mistake {
	line, problem := 0, err.Error()
	if m := withLine.FindStringSubmatch(problem); m != nil {
		line, _ = strconv.Atoi(m[1])
		problem = m[2]
	}
	remedy := "check this line and nearby lines for indentation, quotes, brackets and a space after each colon"
	switch {
	case ofParser.MatchString(problem):
		line++ // the parser, unlike the scanner, counts from 0
	case strings.Contains(problem, "cannot start any token"), strings.Contains(problem, "tab character"):
		remedy = "indent with spaces instead of tabs, and quote values that start with a special character"
		line = max(line, tabLine(text))
	}
	return &Mistake{line, "invalid YAML: " + problem, remedy}
}

// tabLine is the first line indented with a tab, 0 when there is none.
func tabLine(text []byte) int {
	for i, line := range bytes.Split(text, []byte("\n")) {
		if indent := line[:len(line)-len(bytes.TrimLeft(line, " \t"))]; bytes.IndexByte(indent, '\t') >= 0 {
			return i + 1
		}
	}
	return 0
}
