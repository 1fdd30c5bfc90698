package sdp

import (
	"bytes"
	"fmt"
	"io"
	"mime"
	"mime/multipart"
	"strconv"
	"strings"
	"testing"
)

// nested wraps a description in depth multiparts, each with a binary part before it. Every
// boundary is a prefix of the one around it.
func nested(description string, depth int) (contentType, body string) {
	contentType, body = "application/sdp", description
	for i := range depth {
		b := "b" + strings.Repeat("1", i)
		body = fmt.Sprintf("--%[1]s\r\nContent-Type: application/isup\r\n\r\n\x01\n--\x02\r\n--%[1]s \r\nContent-Length: %[2]d\r\nContent-Type: %[3]s\r\n\r\n%[4]s\r\n--%[1]s--\r\n",
			b, len(body), strings.Replace(contentType, ";", ";\r\n ", 1), body)
		contentType = "multipart/mixed;boundary=" + b
	}
	return contentType, body
}

// innermost unwraps the result of nested with the standard library.
func innermost(t *testing.T, contentType string, body []byte) string {
	t.Helper()
	media, params, err := mime.ParseMediaType(contentType)
	if err != nil || media == "application/sdp" {
		return string(body)
	}
	r := multipart.NewReader(bytes.NewReader(body), params["boundary"])
	_, _ = r.NextPart()
	p, err := r.NextPart()
	if err != nil {
		t.Fatal(err)
	}
	content, _ := io.ReadAll(p)
	if length := p.Header.Get("Content-Length"); length != strconv.Itoa(len(content)) {
		t.Errorf("a part of %d bytes has Content-Length %s", len(content), length)
	}
	return innermost(t, p.Header.Get("Content-Type"), content)
}

func TestNestedMultipart(t *testing.T) {
	before, after := crlf("v=0", "s=-"), crlf("v=0", "s="+strings.Repeat("x", 900))
	for _, depth := range []int{0, 1, 2, 3, 60} {
		contentType, body := nested(before, depth)
		if from, to, ok := Find([]byte(contentType), []byte(body)); !ok || body[from:to] != before {
			t.Errorf("depth %d: found %q", depth, body[from:to])
		}
		out, _ := Replace(nil, []byte(contentType), []byte(body), func(_ int, _, dst []byte) []byte { return append(dst, after...) })
		if _, want := nested(after, depth); string(out) != want || innermost(t, contentType, out) != after {
			t.Errorf("depth %d: got\n%q\nwant\n%q", depth, out, want)
		}
	}
}

func TestIrregularMultipart(t *testing.T) {
	const head, isup = "--b\r\nContent-Type: application/sdp\r\n\r\n", "--b\r\nContent-Type: application/isup\r\n\r\n\x01"
	for name, c := range map[string]struct{ body, want string }{
		"many parts":            {strings.Repeat(isup+"\r\n", 100) + head + "v=0\r\n--b--", "v=0"},
		"no closing delimiter":  {head + "v=0\r\n", "v=0\r\n"},
		"no break after binary": {isup + head + "v=0\r\n--b--", "v=0"},
		"bare line feeds":       {"--b\nc: application/sdp\n\nv=0\n--b--\n", "v=0"},
		"empty parts":           {"--b\r\n" + head + "\r\n" + head + "v=0\r\n--b--", "v=0"},
		"two descriptions":      {head + "v=0\r\n" + head + "v=1\r\n--b--", "v=0|v=1"},
		"unclosed inner level":  {"--b\r\nContent-Type: multipart/related;boundary=c\r\n\r\n--c\r\n\r\nx\r\n" + head + "v=0\r\n--b--", "v=0"},
		"in the epilogue":       {isup + "\r\n--b--\r\nContent-Type: application/sdp\r\n\r\nv=0", ""},
	} {
		var found []string
		Replace(nil, []byte("multipart/mixed;boundary=b"), []byte(c.body), func(_ int, description, dst []byte) []byte {
			found = append(found, string(description))
			return dst
		})
		if got := strings.Join(found, "|"); got != c.want {
			t.Errorf("%s: found %q, want %q", name, got, c.want)
		}
	}
}

// Replacing each description with itself changes nothing, and Find agrees with Replace.
func FuzzMultipart(f *testing.F) {
	for depth := range 4 {
		contentType, body := nested("v=0\r\n", depth)
		f.Add([]byte(contentType), []byte(body))
	}
	f.Fuzz(func(t *testing.T, contentType, body []byte) {
		from, to, ok := Find(contentType, body)
		out, found := Replace(nil, contentType, body, func(n int, description, dst []byte) []byte {
			if n == 0 && !bytes.Equal(description, body[from:to]) {
				t.Errorf("Find has %q, Replace %q", body[from:to], description)
			}
			return append(dst, description...)
		})
		if found != ok || found && !bytes.Equal(out, body) {
			t.Errorf("found: %v and %v; result: %q", ok, found, out)
		}
		Replace(nil, contentType, body, func(_ int, _, dst []byte) []byte { return dst })
	})
}
