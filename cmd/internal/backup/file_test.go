package backup

import (
	"bytes"
	"compress/gzip"
	"io"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/speakops/sipedge/cutover"
	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/routing/feed"
)

var noon = time.Date(2026, 12, 22, 12, 0, 0, 0, time.UTC)

// written is a backup of ten numbers, half of them in a cutover that flips at noon.
func written(t testing.TB) (text []byte, flips cutover.List) {
	t.Helper()
	var all []routing.PublicNumber
	for i := range 10 {
		all = append(all, routing.PublicNumber(12025550100+i))
	}
	flips, err := cutover.NewList(all[:5])
	if err != nil {
		t.Fatal(err)
	}
	rev := &cutover.Revision{ID: cutover.RevisionID(strings.Repeat("a", 32)), Previous: cutover.RevisionID(strings.Repeat("b", 32)), Number: 7,
		Members: []cutover.MemberID{"edge-1~X"}, Fleet: cutover.Fleet{Guard: time.Second, Lead: 2 * time.Second, PrepareTimeout: time.Second},
		Schedule: []cutover.Cutover{{ID: "c-7", List: flips.ID(), Count: 5, First: routing.Legacy, Turns: []routing.Turn{{At: noon, Authority: routing.SpeakOps}}}}}
	var b bytes.Buffer
	w := newWriter(&b)
	rows, err := feed.NewRowWriter(w.all, ".jsonl", true)
	if err != nil {
		t.Fatal(err)
	}
	steps := []func() error{
		func() error {
			return w.line(Head{Version: Version, At: noon.Add(-time.Hour), Edge: "edge-1~X", Numbers: 10, Generation: 3, Committed: rev, Journal: "3-1 ff"})
		},
		func() error { return w.line(lineOf(flips)) },
		func() error { return w.line(Document{"orders", "o-7", 5, []byte("{}")}) },
		func() error {
			for _, n := range all {
				if err := rows.Write(&routing.Number{PublicNumber: n, NumberType: routing.Local, RoutingAuthority: routing.Legacy, Revision: 9}); err != nil {
					return err
				}
			}
			return rows.Flush()
		},
		func() error { return w.line(map[string]any{"id": "3-1"}) },
		func() error { return w.end(Counts{Lists: 1, Documents: 1, Numbers: 10, Entries: 1}) },
	}
	for _, step := range steps {
		if err := step(); err != nil {
			t.Fatal(err)
		}
	}
	return b.Bytes(), flips
}

func TestWhatWasWrittenIsRead(t *testing.T) {
	text, flips := written(t)
	var rows bytes.Buffer
	var c *Contents
	for _, at := range []struct {
		time   time.Time
		holder string
	}{{noon.Add(-time.Second), "legacy"}, {noon, "speakops"}} {
		var err error
		if c, err = Read(bytes.NewReader(text), nil); err != nil {
			t.Fatal(err)
		}
		holders := c.Holders(at.time)
		rows.Reset()
		if _, err = Read(bytes.NewReader(text), func(line []byte) error {
			row, err := Row(line, holders)
			rows.Write(append(row, '\n'))
			return err
		}); err != nil {
			t.Fatal(err)
		}
		read, err := feed.ReadRows(&rows, "rows.jsonl")
		if err != nil || len(read) != 10 {
			t.Fatalf("%d rows, %v", len(read), err)
		}
		for _, row := range read {
			want := "legacy"
			if flips.Contains(row.Number) {
				want = at.holder
			}
			if lost, err := feed.LostOf(row); err != nil || lost.Number.RoutingAuthority.String() != want || lost.Number.Revision != 9 {
				t.Errorf("at %s: %+v, %v; want %s", at.time, lost.Number, err, want)
			}
		}
	}
	if c.Committed.Number != 7 || c.Generation != 3 || len(c.Lists) != 1 || c.Lists[0].ID() != flips.ID() ||
		len(c.Documents) != 1 || c.Documents[0].ID != "o-7" || c.Found != (Counts{1, 1, 10, 1}) {
		t.Errorf("%+v", c)
	}
}

// Whatever happens to one byte, or behind any, the file is refused.
func TestADamagedBackupIsRefused(t *testing.T) {
	text, _ := written(t)
	whole, err := Read(bytes.NewReader(text), nil)
	if err != nil {
		t.Fatal(err)
	}
	for i := range text {
		if _, err := Read(bytes.NewReader(text[:i]), nil); err == nil {
			t.Fatalf("it was believed with %d of %d bytes", i, len(text))
		}
		bent := slices.Clone(text)
		bent[i] ^= 0x10
		// Some bits of a gzip file say nothing of what is in it.
		if c, err := Read(bytes.NewReader(bent), nil); err == nil && !reflect.DeepEqual(c, whole) {
			t.Fatalf("it was believed with byte %d changed", i)
		}
	}
}

// again is a backup with its text changed and packed again.
func again(t *testing.T, text []byte, change func(string) string) []byte {
	t.Helper()
	var b bytes.Buffer
	packed := gzip.NewWriter(&b)
	_, _ = packed.Write([]byte(change(unpacked(t, text))))
	_ = packed.Close()
	return b.Bytes()
}

func unpacked(t testing.TB, text []byte) string {
	t.Helper()
	z, err := gzip.NewReader(bytes.NewReader(text))
	if err != nil {
		t.Fatal(err)
	}
	plain, err := io.ReadAll(z)
	if err != nil {
		t.Fatal(err)
	}
	return string(plain)
}

func TestWhyABackupIsRefused(t *testing.T) {
	text, _ := written(t)
	for says, file := range map[string][]byte{
		"newer version": again(t, text, func(s string) string { return strings.Replace(s, `"sipedge_backup":1`, `"sipedge_backup":2`, 1) }),
		"checksum":      again(t, text, func(s string) string { return strings.Replace(s, `"revision": "9"`, `"revision": "8"`, 1) }),
		"after the end": again(t, text, func(s string) string { return s + "{}\n" }),
		"truncated": again(t, text, func(s string) string {
			return s[:strings.LastIndex(s, `{"end"`)]
		}),
		"not a cutoverctl backup": []byte("public_number,routing_authority\n"),
	} {
		if _, err := Read(bytes.NewReader(file), nil); err == nil || !strings.Contains(err.Error(), says) {
			t.Errorf("%s: %v", says, err)
		}
	}
}
