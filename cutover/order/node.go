package order

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"strconv"

	"go.yaml.in/yaml/v3"

	"github.com/speakops/sipedge/configs/document"
)

// Bounds of a document.
const (
	maxDocument = 8 << 20 // bytes: 100,000 numbers are two million
	maxNodes    = 400_000 // values, whatever aliases make of it
	maxDepth    = 16
)

type kind uint8

const (
	scalarNode kind = iota
	textNode        // a scalar that can only be text
	listNode
	mapNode
	nullNode
)

func (k kind) String() string {
	return [...]string{"a single value", "a string", "a list", "a mapping", "nothing"}[k]
}

// node is one value of a document, whichever notation it came in.
type node struct {
	kind   kind
	line   int
	text   string
	items  []node
	fields []field
}

type field struct {
	key   string
	line  int
	value node
}

// parsed is a document, and every mistake that kept it from being one.
func parsed(data []byte, yamlToo bool, r report) (node, bool) {
	switch {
	case len(data) > maxDocument:
		r.addf("", "split it", "the document is larger than %d MiB", maxDocument>>20)
		return node{}, false
	case len(bytes.TrimSpace(data)) == 0:
		r.add("", "the document is empty", "add an order, a cutover or both")
		return node{}, false
	}
	data = bytes.TrimPrefix(data, []byte("\ufeff"))
	if yamlToo && !json.Valid(data) {
		return parseYAML(data, r)
	}
	return parseJSON(data, r) // also of YAML: it knows every escape of JSON
}

func parseYAML(data []byte, r report) (node, bool) {
	data = bytes.ReplaceAll(data, []byte("\u00a0"), []byte(" ")) // copied from a web page, it looks like a blank and is none
	root, mistake := document.Read(data, "order")
	switch {
	case mistake != nil:
		r.at(mistake.Line, "", mistake.Problem, mistake.Remedy)
		return node{}, false
	case root == nil:
		r.add("", "the document is empty", "add an order, a cutover or both")
		return node{}, false
	}
	y := yamlReader{report: r}
	n := y.node(root, "", 0)
	return n, !y.broken
}

type yamlReader struct {
	report report
	nodes  int
	broken bool
}

func (y *yamlReader) node(n *yaml.Node, path string, depth int) node {
	if n.Kind == yaml.AliasNode {
		n = n.Alias
	}
	if y.nodes++; y.nodes > maxNodes || depth > maxDepth {
		if !y.broken {
			y.report.at(n.Line, path, "the document is too large or too deeply nested", "simplify it, and avoid nested aliases")
		}
		y.broken = true
		return node{kind: nullNode}
	}
	out := node{line: n.Line, text: n.Value}
	switch {
	case n.Kind == yaml.MappingNode:
		out.kind = mapNode
		for i := 0; i+1 < len(n.Content) && !y.broken; i += 2 {
			key := n.Content[i]
			if key.Kind != yaml.ScalarNode || key.ShortTag() == "!!merge" {
				y.report.at(key.Line, path, "keys must be plain strings", "use the form key: value")
				continue
			}
			out.fields = append(out.fields, field{key.Value, key.Line, y.node(n.Content[i+1], join(path, key.Value), depth+1)})
		}
	case n.Kind == yaml.SequenceNode:
		out.kind = listNode
		for i, c := range n.Content {
			if y.broken {
				break
			}
			out.items = append(out.items, y.node(c, path+"["+strconv.Itoa(i)+"]", depth+1))
		}
	case n.ShortTag() == "!!null":
		out.kind = nullNode
	case n.Style&(yaml.DoubleQuotedStyle|yaml.SingleQuotedStyle) != 0:
		out.kind = textNode
	}
	return out
}

func parseJSON(data []byte, r report) (node, bool) {
	dec := json.NewDecoder(bytes.NewReader(data))
	dec.UseNumber()
	j := jsonReader{dec: dec, data: data, line: 1}
	n, err := j.value(0)
	if err == nil {
		if _, more := dec.Token(); more != io.EOF {
			err = fmt.Errorf("unexpected data after the document")
		}
	}
	if err != nil {
		if err == io.EOF || err == io.ErrUnexpectedEOF {
			err = fmt.Errorf("unexpected end of input")
		}
		r.at(j.at(), "", "invalid JSON: "+err.Error(), "check this line and the one before it")
		return node{}, false
	}
	return n, true
}

type jsonReader struct {
	dec   *json.Decoder
	data  []byte
	line  int
	seen  int // bytes counted for line
	nodes int
}

// at is the line the reader has come to.
func (j *jsonReader) at() int {
	to := min(int(j.dec.InputOffset()), len(j.data))
	j.line += bytes.Count(j.data[j.seen:to], []byte{'\n'})
	j.seen = to
	return j.line
}

func (j *jsonReader) value(depth int) (node, error) {
	token, err := j.dec.Token()
	if err != nil {
		return node{}, err
	}
	if j.nodes++; j.nodes > maxNodes || depth > maxDepth {
		return node{}, fmt.Errorf("too large or too deeply nested")
	}
	n := node{line: j.at()}
	switch t := token.(type) {
	case nil:
		n.kind = nullNode
	case string:
		n.kind, n.text = textNode, t
	case json.Number:
		n.text = t.String()
	case bool:
		n.text = strconv.FormatBool(t)
	case json.Delim:
		err = j.inside(&n, t, depth)
	}
	return n, err
}

func (j *jsonReader) inside(n *node, open json.Delim, depth int) error {
	n.kind = listNode
	if open == '{' {
		n.kind = mapNode
	}
	for j.dec.More() {
		if n.kind == listNode {
			v, err := j.value(depth + 1)
			if err != nil {
				return err
			}
			n.items = append(n.items, v)
			continue
		}
		key, err := j.dec.Token()
		if err != nil {
			return err
		}
		line := j.at()
		v, err := j.value(depth + 1)
		if err != nil {
			return err
		}
		n.fields = append(n.fields, field{key.(string), line, v})
	}
	_, err := j.dec.Token()
	return err
}
