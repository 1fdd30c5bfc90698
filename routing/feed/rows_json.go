package feed

import (
	"bufio"
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/speakops/sipedge/routing/e164"
	"github.com/speakops/sipedge/routing/internal/phonecell"
)

// maxLine bounds a line of JSON Lines, in bytes.
const maxLine = 64 << 10

// maxNesting limits how deep in a document the list of records is searched for.
const maxNesting = 5

const wantObject = "a JSON object with string values, such as {\"public_number\": \"+12025550143\", \"routing_authority\": \"legacy\"}"

// node is a JSON value.
type node struct {
	key  string // in its object
	text []byte
	line int
}

func (n node) isObject() bool { return n.text[0] == '{' }
func (n node) isList() bool   { return n.text[0] == '[' }

// children yields the members of a valid object or the elements of a valid list.
func (n node) children(yield func(node) bool) {
	d := json.NewDecoder(bytes.NewReader(n.text))
	_, _ = d.Token()
	line, counted := n.line, 0
	var raw json.RawMessage
	for d.More() {
		var child node
		if n.isObject() {
			key, _ := d.Token()
			child.key, _ = key.(string)
		}
		if d.Decode(&raw) != nil {
			return
		}
		end := int(d.InputOffset())
		start := end - len(raw)
		line, counted = line+bytes.Count(n.text[counted:start], []byte{'\n'}), start
		child.text, child.line = n.text[start:end], line
		if !yield(child) {
			return
		}
	}
}

// readJSON reads JSON Lines, in which a syntax error affects only its line, or a
// sequence of documents. Records may be wrapped in lists and API envelopes.
func (r *rowReader) readJSON(in *bufio.Reader) error {
	defer r.leftOut()
	defer r.checkPages()
	some, err := in.Peek(maxLine)
	if err != nil && !errors.Is(err, io.EOF) {
		return err
	}
	first, _, _ := bytes.Cut(bytes.TrimSpace(some), []byte{'\n'})
	isRecord := len(first) > 0 && first[0] == '{' && json.Valid(first) && len(r.listsIn(slices.Collect(node{text: first}.children), 0)) == 0
	if isRecord || jsonLines(r.file) && !bytes.HasPrefix(first, []byte{'['}) {
		return r.jsonLines(in)
	}
	text, err := io.ReadAll(in)
	if err != nil {
		return err
	}
	lineAt := func(offset int) int { return 1 + bytes.Count(text[:min(offset, len(text))], []byte{'\n'}) }
	if trimmed := bytes.TrimSpace(text); json.Valid(trimmed) { // one document needs no copy
		r.value(node{text: trimmed, line: lineAt(bytes.IndexByte(text, trimmed[0]))}, 0)
		return nil
	}
	d := json.NewDecoder(bytes.NewReader(text))
	for line, counted := 1, 0; r.stop == nil; {
		var raw json.RawMessage
		if err := d.Decode(&raw); errors.Is(err, io.EOF) {
			break
		} else if err != nil {
			offset := len(text)
			if syntax := new(json.SyntaxError); errors.As(err, &syntax) {
				offset = int(syntax.Offset)
			}
			r.wrong(lineAt(offset), "", "invalid JSON ("+err.Error()+")", "an array in which each element is "+wantObject)
			break
		}
		start := int(d.InputOffset()) - len(raw)
		line, counted = line+bytes.Count(text[counted:start], []byte{'\n'}), start
		r.value(node{text: raw, line: line}, 0)
	}
	return nil
}

func (r *rowReader) jsonLines(in io.Reader) error {
	lines := bufio.NewScanner(in)
	lines.Buffer(nil, maxLine)
	line := 1
	for ; r.stop == nil && lines.Scan(); line++ {
		switch text := bytes.TrimSpace(lines.Bytes()); {
		case len(text) == 0:
		case text[0] != '{' && text[0] != '[':
			r.wrong(line, "", quoted(string(text)), wantObject)
		case json.Valid(text):
			r.value(node{text: text, line: line}, 0)
		default:
			found := "extra text after the object"
			if err := json.NewDecoder(bytes.NewReader(text)).Decode(new(json.RawMessage)); err != nil {
				found = "invalid JSON (" + err.Error() + ")"
			}
			r.wrong(line, "", found, wantObject)
		}
	}
	if err := lines.Err(); errors.Is(err, bufio.ErrTooLong) {
		r.wrong(line, "", "a line that is too long", fmt.Sprintf("at most %d bytes; the rest of the file was not read", maxLine))
	} else if err != nil {
		return err
	}
	return nil
}

// value reads a record, a bare number, a list, or an envelope around a list.
func (r *rowReader) value(n node, depth int) {
	switch text, plain := scalar(n.text); {
	case n.isList() && depth < maxNesting:
		for element := range n.children {
			if r.value(element, depth+1); r.stop != nil {
				return
			}
		}
	case n.isObject():
		members := slices.Collect(n.children)
		if lists := r.listsIn(members, depth); len(lists) > 0 {
			r.envelope(members, lists, depth)
		} else {
			r.record(n.line, members)
		}
	case plain && depth > 0 && (r.list || phonecell.Is(text)):
		r.add(n.line, r.withSet([]cell{{fieldPublicNumber, text}}))
	default:
		r.wrong(n.line, "", quoted(string(n.text)), wantObject)
	}
}

// listsIn returns the members of an envelope that hold its records, or nothing if the
// object is itself a record.
func (r *rowReader) listsIn(members []node, depth int) (lists []node) {
	if depth >= maxNesting || !slices.ContainsFunc(members, func(m node) bool { return m.isList() || m.isObject() }) {
		return nil
	}
	named := false
	var other []node
	for _, m := range members {
		text, plain := scalar(m.text)
		switch {
		case plain && r.namesNumbers(m.key):
			if named = true; phonecell.Is(text) {
				return nil
			}
		case plain || r.isMapped(m.key) && !r.namesNumbers(m.key):
		case r.holdsRecords(m, depth):
			lists = append(lists, m)
		case m.isList() && bytes.HasPrefix(bytes.TrimSpace(m.text[1:]), []byte{'{'}):
			other = append(other, m)
		}
	}
	if len(lists) == 0 && len(other) == 1 && !named && depth == 0 {
		return other // its records will be reported for lacking a number
	}
	return lists
}

// holdsRecords reports whether a member is a list of records or numbers, or wraps one.
func (r *rowReader) holdsRecords(m node, depth int) bool {
	if m.isObject() {
		return len(r.listsIn(slices.Collect(m.children), depth+1)) > 0
	}
	if !m.isList() {
		return false
	}
	for first := range m.children {
		if text, plain := scalar(first.text); plain {
			return r.namesNumbers(m.key) || strings.HasPrefix(text, "+") && phonecell.Is(text)
		}
		if !first.isObject() {
			return false
		}
		members := slices.Collect(first.children)
		return slices.ContainsFunc(members, func(m node) bool { return r.namesNumbers(m.key) }) || len(r.listsIn(members, depth+2)) > 0
	}
	return r.namesNumbers(m.key) // an empty page
}

// envelope reads the list of an API reply, and the paging information next to it.
func (r *rowReader) envelope(members, lists []node, depth int) {
	if filled := slices.DeleteFunc(slices.Clone(lists), func(n node) bool { return isEmptyJSON(n.text) }); len(filled) > 0 {
		lists = filled
	}
	if len(lists) > 1 {
		r.wrong(lists[1].line, "", fmt.Sprintf("phone numbers in the lists %s and %s", quoted(lists[0].key), quoted(lists[1].key)), fmt.Sprintf("one list; to ignore one, add --map %q", lists[1].key+"="))
		return
	}
	if lists[0].isList() {
		r.pages.read++
		r.pages.next = ""
	}
	r.value(lists[0], depth+1)
	for _, m := range members {
		if m.key == lists[0].key {
			continue
		}
		if !r.pages.observe(m, 0) && !r.isMapped(m.key) {
			for text := range m.texts {
				r.outside("key "+quoted(m.key), m.line, text)
			}
		}
	}
}

func isEmptyJSON(text []byte) bool { return len(bytes.Trim(text, "[]{}\" \t\r\n")) == 0 }

// texts yields every string, number and key in a value.
func (n node) texts(yield func(string) bool) {
	if text, plain := scalar(n.text); plain {
		yield(text)
		return
	}
	if !phonecell.HasDigits(string(n.text)) {
		return
	}
	d := json.NewDecoder(bytes.NewReader(n.text))
	d.UseNumber()
	for {
		token, err := d.Token()
		if err != nil || !yield(fmt.Sprint(token)) {
			return
		}
	}
}

// record reads the members of one object as a row.
func (r *rowReader) record(line int, members []node) {
	cells := make([]cell, 0, len(members)+len(r.opts.Set))
	var used, ignored []node
	good := true
	for _, m := range members {
		word, _, expected := r.columnOf(m.key)
		text, plain := scalar(m.text)
		previous := slices.IndexFunc(cells, func(c cell) bool { return c.name == word })
		switch {
		case expected != "" && !r.list:
			r.wrong(line, "", "key "+quoted(m.key), expected)
		case word == "", r.list && word != fieldPublicNumber && !isPart(word), !plain && isPart(word):
			ignored = append(ignored, m)
			continue
		case previous >= 0 && used[previous].key == m.key:
			r.wrong(line, m.key, "a duplicate key", "each key once")
		case previous >= 0:
			second, ok := r.prefer(word, [2]string{used[previous].key, m.key}, [2][]string{{cells[previous].value}, {text}})
			if !ok {
				r.wrong(line, "", fmt.Sprintf("keys %s and %s, which both mean %s", quoted(used[previous].key), quoted(m.key), word), fmt.Sprintf("only one of them; to ignore one, add --map %q", m.key+"="))
				break
			}
			if second {
				cells[previous].value, used[previous], m = text, m, used[previous]
			}
			ignored = append(ignored, m)
			continue
		case !plain:
			r.wrong(line, m.key, fmt.Sprintf("%.40s", m.text), "a string")
		default:
			cells, used = append(cells, cell{word, text}), append(used, m)
			if word == fieldNumberType || word == partCountry {
				r.callThem([]string{word}, []string{m.key})
			}
			continue
		}
		good = false
	}
	var own e164.Span
	if good {
		own = r.add(line, r.withSet(cells))
	}
	for _, m := range ignored {
		if text, plain := scalar(m.text); plain && r.extra.fieldOf(m.key) != "" {
			r.extraCell(line, own, m.key, text)
			continue
		}
		g, seen := r.ignoredKeys[m.key]
		if !seen {
			g = r.ignoreKey(m.key)
		}
		if g != nil {
			for text := range m.texts {
				r.ignore(g, line, text, own, r.isNational(cells))
			}
		}
	}
}

// ignoreKey records a key that is not imported, and returns its region, or nil if
// its values need no check.
func (r *rowReader) ignoreKey(key string) (g *region) {
	if !r.ignoresSilently(key) {
		g = r.region("key "+quoted(key), key)
	}
	if r.ignoredKeys == nil {
		r.ignoredKeys = map[string]*region{}
	}
	if len(r.ignoredKeys) < maxNames {
		r.ignoredKeys[key] = g
		r.out = append(r.out, key)
	}
	return g
}

// scalar is a value as a cell has it; false for lists, objects and truth.
func scalar(value []byte) (string, bool) {
	switch value[0] {
	case '"':
		if !utf8.Valid(value) {
			return string(value), true // the library would put � there, and nobody would notice
		}
		if bytes.IndexByte(value, '\\') < 0 {
			return string(value[1 : len(value)-1]), true
		}
		var s string
		err := json.Unmarshal(value, &s)
		return s, err == nil
	case 'n':
		return "", true
	case '{', '[', 't', 'f':
		return "", false
	}
	return string(value), true
}

func (r *rowReader) leftOut() {
	if len(r.out) > 0 && !r.list {
		r.note("%s: ignored: %s", r.file, strings.Join(r.out, ", "))
	}
}
