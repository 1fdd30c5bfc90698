package input

import (
	"context"
	"errors"
	"io"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"unicode/utf16"
)

func file(t *testing.T, text string) string {
	t.Helper()
	path := filepath.Join(t.TempDir(), "in.txt")
	if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	return path
}

func TestNothingIsCut(t *testing.T) {
	var large *TooLarge
	for size, fits := range map[int]bool{99: true, 100: true, 101: false, 100_000: false} {
		text := strings.Repeat("x", size)
		got, err := Text(t.Context(), "-", strings.NewReader(text), 100)
		if fits && (err != nil || string(got) != text) || !fits && !errors.As(err, &large) {
			t.Errorf("%d bytes of standard input: %d, %v", size, len(got), err)
		}
		got, err = Text(t.Context(), file(t, text), nil, 100)
		if fits && (err != nil || string(got) != text) || !fits && !errors.As(err, &large) {
			t.Errorf("%d bytes of a file: %d, %v", size, len(got), err)
		}
	}
}

// A large file is refused by its size: these 2 GB have no contents to read.
func TestASizeIsLookedAtBeforeReading(t *testing.T) {
	path := file(t, "")
	if err := os.Truncate(path, 2<<30); err != nil {
		t.Fatal(err)
	}
	in, err := Open(t.Context(), path, nil, 1<<30)
	if in != nil || err == nil || err.Error() != path+" is larger than 1024 MiB; split it into smaller files" {
		t.Fatal(in, err)
	}
	if _, err := Open(t.Context(), t.TempDir(), nil, 1); err == nil || !strings.Contains(err.Error(), "is a directory") {
		t.Fatal(err)
	}
}

func TestAnInterruptedReadEnds(t *testing.T) {
	path := filepath.Join(t.TempDir(), "pipe")
	if err := syscall.Mkfifo(path, 0o600); err != nil {
		t.Fatal(err)
	}
	stop := errors.New("stop")
	ctx, cancel := context.WithCancelCause(t.Context())
	done := make(chan error)
	go func() {
		_, err := Text(ctx, path, nil, 100)
		done <- err
	}()
	cancel(stop)
	if err := <-done; !errors.Is(err, stop) {
		t.Fatal(err)
	}
	// The same with a pipe whose writer writes nothing.
	read, write, err := os.Pipe()
	if err != nil {
		t.Fatal(err)
	}
	ctx, cancel = context.WithCancelCause(t.Context())
	go func() {
		_, err := Text(ctx, "-", read, 100)
		done <- err
	}()
	cancel(stop)
	if err := <-done; !errors.Is(err, stop) {
		t.Fatal(err)
	}
	write.Close()
}

func TestTextsComeOutInUTF8(t *testing.T) {
	const want = "losing_provider: Télécom\n"
	wide := func(mark string, low, high int) string {
		b := []byte(mark)
		for _, u := range utf16.Encode([]rune(want)) {
			two := []byte{byte(u), byte(u >> 8)}
			b = append(b, two[low], two[high])
		}
		return string(b)
	}
	for _, text := range []string{want, "\ufeff" + want, wide("\xff\xfe", 0, 1), wide("\xfe\xff", 1, 0)} {
		if got, err := Text(t.Context(), "-", strings.NewReader(text), 1000); string(got) != want || err != nil {
			t.Errorf("%q: %q, %v", text, got, err)
		}
	}
	if _, err := Text(t.Context(), "-", strings.NewReader("a\nT\xe9l\n"), 1000); err == nil || err.Error() != `stdin: line 2 is not valid UTF-8: "T\xe9l" ("Tél" in windows-1252); save the file as UTF-8` {
		t.Error(err)
	}
	if _, err := Open(t.Context(), filepath.Join(t.TempDir(), "none"), nil, 1); !errors.Is(err, os.ErrNotExist) {
		t.Error(err)
	}
	in, err := Open(t.Context(), "-", io.LimitReader(strings.NewReader("xy"), 1), 9)
	if got, _ := io.ReadAll(in); err != nil || string(got) != "x" {
		t.Error(err)
	}
}
