package sheet

import (
	"bufio"
	"bytes"
	"errors"
	"io"
	"regexp"
	"strings"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/htmlindex"
	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"
)

// Open looks at the first bytes of a file and says what it is. A text comes out in
// UTF-8 with \n at the end of its lines; a byte-order mark is followed before the
// encoding that was named, and without either the bytes stay as they are.
// A zip or gzip archive of one file is unpacked.
func Open(r io.Reader, named string) (*bufio.Reader, Form, error) {
	return open(r, named, false)
}

func open(r io.Reader, named string, unpacked bool) (*bufio.Reader, Form, error) {
	in := bufio.NewReaderSize(r, sample)
	some, err := in.Peek(sample)
	if err != nil && !errors.Is(err, io.EOF) {
		return nil, Text, err
	}
	if err := unsupported(some); err != nil {
		return nil, Text, err
	}
	if unpack := unpacker(some); unpack != nil {
		content, isWorkbook, err := unpack(in)
		switch {
		case err != nil:
			return nil, Text, err
		case isWorkbook:
			return bufio.NewReader(content), Workbook, nil
		case unpacked:
			return nil, Text, unfit("an archive inside an archive", "the unpacked file")
		}
		return open(content, named, true)
	}
	code := encoding.Encoding(encoding.Nop)
	if named != "" {
		if code, err = htmlindex.Get(named); err != nil {
			return nil, Text, unfit("unknown encoding "+named, "a name such as windows-1252, windows-1251, iso-8859-15 or shift_jis")
		}
	}
	marked := bytes.HasPrefix(some, []byte("\xff\xfe")) || bytes.HasPrefix(some, []byte("\xfe\xff"))
	switch wide := endian(some); {
	case marked:
	case wide != nil:
		code = wide
	case bytes.IndexByte(some, 0) >= 0:
		return nil, Text, unfit("binary data", "CSV, JSON or an Excel workbook; check that the file is complete")
	}
	if marked || code != encoding.Nop {
		in = bufio.NewReaderSize(transform.NewReader(in, unicode.BOMOverride(code.NewDecoder())), sample)
	} else if bytes.HasPrefix(some, []byte("\xef\xbb\xbf")) {
		_, _ = in.Discard(3)
	}
	in = bufio.NewReaderSize(dosText{in}, sample)
	if some, err = in.Peek(sample); err != nil && !errors.Is(err, io.EOF) {
		return nil, Text, err
	}
	if markup.Match(some) {
		return in, HTML, nil
	}
	if commentedJSON.Match(some) {
		return nil, Text, unfit("a comment or a Markdown code fence before the JSON", "only the JSON; delete the lines around it")
	}
	if oldEnds(some) {
		in = bufio.NewReaderSize(&lineEnds{r: in}, sample)
	}
	if bytes.Contains(some, []byte(`="`)) {
		in = bufio.NewReaderSize(&textFormulas{r: in, last: '\n'}, sample)
	}
	return in, textForm(some), nil
}

const saveAs = "the sheet saved as .xlsx or as \"CSV UTF-8\""

// markup matches the start of an HTML or XML document, or of an HTML fragment.
var markup = regexp.MustCompile(`(?i)^\s*<(!|\?xml|(html|head|meta|title|link|style|body|div|p|h\d|table)[\s>])`)

var commentedJSON = regexp.MustCompile("^(\\s*(//|/\\*|#|```).*\\n)+\\s*(\\[\\s*)?\\{")

// unsupported returns an error for the formats that are recognized by their first
// bytes but cannot be read.
func unsupported(some []byte) error {
	is := func(magic string) bool { return bytes.HasPrefix(some, []byte(magic)) }
	switch {
	case is("PK\x03\x04") && bytes.Contains(some[:min(len(some), 200)], []byte("opendocument")):
		return unfit("an OpenDocument file", saveAs)
	case is("\xd0\xcf\x11\xe0"):
		return unfit("an old (.xls) or password-protected Excel workbook", saveAs)
	case is("MIME-Version:"):
		return unfit("a web archive or an email", saveAs)
	case is("%PDF"):
		return unfit("a PDF", "the original spreadsheet or CSV file")
	case is("{\\rtf"):
		return unfit("an RTF document", "plain text, CSV or an Excel workbook")
	case is("7z\xbc\xaf"), is("Rar!\x1a"), is("\xfd7zXZ"), is("\x28\xb5\x2f\xfd"), is("BZh91AY"):
		return unfit("an archive that is neither zip nor gzip", "the unpacked file")
	}
	return nil
}

// dosText drops the Ctrl-Z with which DOS and mainframe programs end a file. One in
// the middle of a file is kept, so that it hides nothing.
type dosText struct{ r *bufio.Reader }

func (d dosText) Read(b []byte) (int, error) {
	const ctrlZ, maxPadding = 0x1a, 1024
	first, err := d.r.Peek(1)
	if err != nil {
		return 0, err
	}
	if first[0] == ctrlZ {
		rest, err := d.r.Peek(maxPadding)
		if err != nil && (err != io.EOF || len(bytes.Trim(rest, "\x1a\r\n ")) == 0) {
			return 0, err
		}
	}
	buffered, _ := d.r.Peek(d.r.Buffered())
	if i := bytes.IndexByte(buffered[1:], ctrlZ); i >= 0 {
		b = b[:min(len(b), i+1)]
	}
	return d.r.Read(b)
}

// textForm tells JSON from a table: an object or a list, and not a title in brackets.
func textForm(some []byte) Form {
	some = bytes.TrimLeft(some, " \t\r\n")
	if len(some) == 0 || some[0] != '{' && some[0] != '[' {
		return Text
	}
	if rest := bytes.TrimLeft(some[1:], " \t\r\n"); len(rest) > 0 && bytes.IndexByte([]byte(`{["]}`), rest[0]) >= 0 {
		return JSON
	}
	return Text
}

// endian finds UTF-16 without a mark: every other byte of what is mostly ASCII is
// zero.
func endian(some []byte) encoding.Encoding {
	var zeros [2]int
	for i, b := range some {
		if b == 0 {
			zeros[i%2]++
		}
	}
	switch half := len(some) / 2; {
	case zeros[0]+zeros[1] <= half/2:
	case zeros[0] == 0:
		return unicode.UTF16(unicode.LittleEndian, unicode.IgnoreBOM)
	case zeros[1] == 0:
		return unicode.UTF16(unicode.BigEndian, unicode.IgnoreBOM)
	}
	return nil
}

// oldEnds says that a carriage return alone ends lines, as on old Macs.
func oldEnds(some []byte) bool {
	for i, b := range some {
		if b == '\r' && i+1 < len(some) && some[i+1] != '\n' {
			return true
		}
	}
	return false
}

// lineEnds writes \n for a carriage return that none follows.
type lineEnds struct {
	r    *bufio.Reader
	held bool // the last byte was a carriage return, already told
}

func (l *lineEnds) Read(b []byte) (int, error) {
	for {
		n, err := l.r.Read(b)
		kept := b[:0]
		for _, c := range b[:n] {
			switch {
			case c == '\n' && l.held:
			case c == '\r':
				kept = append(kept, '\n')
			default:
				kept = append(kept, c)
			}
			l.held = c == '\r'
		}
		if len(kept) > 0 || err != nil || n == 0 {
			return len(kept), err
		}
	}
}

// textFormulas takes away the sign before ="+12025550110", by which exports keep a
// spreadsheet from reading a number, and which is no CSV.
type textFormulas struct {
	r      *bufio.Reader
	last   byte
	quoted bool
}

func (f *textFormulas) Read(b []byte) (int, error) {
	n := 0
	for n < len(b) {
		c, err := f.r.ReadByte()
		if err != nil {
			return n, err
		}
		if c == '=' && !f.quoted && strings.IndexByte(",;\t|\r\n", f.last) >= 0 {
			if next, _ := f.r.Peek(1); len(next) > 0 && next[0] == '"' {
				continue
			}
		}
		if c == '"' {
			f.quoted = !f.quoted
		}
		b[n], f.last = c, c
		n++
	}
	return n, nil
}
