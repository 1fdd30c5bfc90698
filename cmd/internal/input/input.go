// Package input answers: what does this file, pipe or standard input hold? It
// looks at sizes before it reads, refuses what is too large instead of cutting it,
// and ends a read when the command is interrupted, even one of a pipe that nobody
// writes to.
package input

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"os"
	"unicode/utf8"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"
)

// TooLarge refuses an input.
type TooLarge struct {
	Name string
	Most int64 // bytes
}

func (e *TooLarge) Error() string {
	return fmt.Sprintf("%s is larger than %d MiB; split it into smaller files", e.Name, e.Most>>20)
}

// Name is what messages call a path.
func Name(path string) string {
	if path == "-" {
		return "stdin"
	}
	return path
}

// Open is a file of at most so many bytes, or standard input where path is "-".
// Reading more than that fails with *TooLarge, and after the end of ctx with its
// cause.
func Open(ctx context.Context, path string, stdin io.Reader, most int64) (io.ReadCloser, error) {
	in := &source{ctx: ctx, name: Name(path), most: most, left: most}
	if path == "-" {
		f, ok := stdin.(*os.File)
		if !ok {
			in.from = stdin
			return in, nil
		}
		return in, in.take(f)
	}
	about, err := os.Stat(path)
	switch {
	case err != nil:
		return nil, err
	case about.IsDir():
		return nil, fmt.Errorf("%s is a directory, not a file", path)
	}
	f, err := opened(ctx, path)
	if err != nil {
		return nil, err
	}
	in.close = f.Close
	if err := in.take(f); err != nil {
		f.Close()
		return nil, err
	}
	return in, nil
}

// opened does not wait for a pipe whose other end nobody opens, once ctx has ended.
func opened(ctx context.Context, path string) (*os.File, error) {
	type result struct {
		f   *os.File
		err error
	}
	done := make(chan result)
	go func() {
		f, err := os.Open(path)
		select {
		case done <- result{f, err}:
		case <-ctx.Done():
			_ = f.Close() // nil when it was not opened, which Close survives
		}
	}()
	select {
	case r := <-done:
		return r.f, r.err
	case <-ctx.Done():
		return nil, context.Cause(ctx)
	}
}

type source struct {
	ctx   context.Context
	name  string
	from  io.Reader
	close func() error
	most  int64
	left  int64
}

// take reads from f: a regular file by itself, since it always answers, and
// anything else beside a goroutine, since it may never.
func (s *source) take(f *os.File) error {
	about, err := f.Stat()
	switch {
	case err != nil:
		return err
	case !about.Mode().IsRegular():
		s.from = &pump{ctx: s.ctx, of: f}
	case about.Size() > s.most:
		return &TooLarge{s.name, s.most}
	default:
		s.from = f
	}
	return nil
}

func (s *source) Read(b []byte) (int, error) {
	if s.ctx.Err() != nil {
		return 0, context.Cause(s.ctx)
	}
	if int64(len(b)) > s.left+1 {
		b = b[:s.left+1]
	}
	n, err := s.from.Read(b)
	if s.left -= int64(n); s.left < 0 {
		return 0, &TooLarge{s.name, s.most}
	}
	return n, err
}

func (s *source) Close() error {
	if s.close == nil {
		return nil
	}
	return s.close()
}

// pump reads what may not answer. When ctx ends first, its goroutine stays in that
// read until the process ends or somebody writes.
type pump struct {
	ctx  context.Context
	of   io.Reader
	got  chan chunk
	rest chunk
}

type chunk struct {
	b   []byte
	err error
}

func (p *pump) Read(b []byte) (int, error) {
	if p.got == nil {
		p.got = make(chan chunk)
		go p.run()
	}
	for len(p.rest.b) == 0 && p.rest.err == nil {
		select {
		case p.rest = <-p.got:
		case <-p.ctx.Done():
			return 0, context.Cause(p.ctx)
		}
	}
	n := copy(b, p.rest.b)
	if p.rest.b = p.rest.b[n:]; len(p.rest.b) > 0 {
		return n, nil
	}
	return n, p.rest.err
}

func (p *pump) run() {
	for {
		b := make([]byte, 64<<10)
		n, err := p.of.Read(b)
		select {
		case p.got <- chunk{b[:n], err}:
		case <-p.ctx.Done():
			return
		}
		if err != nil {
			return
		}
	}
}

// Text is the whole of a text in UTF-8. A byte-order mark is followed and taken away.
func Text(ctx context.Context, path string, stdin io.Reader, most int64) ([]byte, error) {
	in, err := Open(ctx, path, stdin, most)
	if err != nil {
		return nil, err
	}
	defer in.Close()
	raw, err := io.ReadAll(in)
	if err != nil {
		return nil, err
	}
	text, _, err := transform.Bytes(unicode.BOMOverride(encoding.Nop.NewDecoder()), raw)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", Name(path), err)
	}
	if !utf8.Valid(text) {
		line := 1
		for rest := text; ; line++ {
			one, after, more := bytes.Cut(rest, []byte{'\n'})
			if !utf8.Valid(one) || !more {
				western, _ := charmap.Windows1252.NewDecoder().Bytes(one)
				return nil, fmt.Errorf("%s: line %d is not valid UTF-8: %.60q (%.60q in windows-1252); save the file as UTF-8", Name(path), line, one, western)
			}
			rest = after
		}
	}
	return text, nil
}
