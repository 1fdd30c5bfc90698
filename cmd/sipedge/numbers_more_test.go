package main

import (
	"encoding/csv"
	"errors"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/alicebob/miniredis/v2"
	"golang.org/x/sys/unix"
)

// stocked is a store with three numbers.
func stocked(t *testing.T) (at *miniredis.Miniredis, redis []string) {
	t.Helper()
	m := miniredis.RunT(t)
	redis = []string{"--redis", m.Addr()}
	path := file(t, "stock.csv", "public_number,routing_authority,legacy_route,customer_assignment,override,override_until,override_reason,override_author\n"+
		"+12025550143,legacy,old,\"acme, \"\"inc\"\"\",,,,\n+12025550144,speakops,,acme,block,2099-01-01T00:00:00Z,spam,ann\n+12025550145,none,,,,,,\n")
	if out, errs, code := numbers(t, append([]string{"import", path}, redis...)...); code != exitOK {
		t.Fatalf("%d %s%s", code, out, errs)
	}
	return m, redis
}

func with(redis []string, args ...string) []string { return append(args, redis...) }

func TestNumbersExportIsWhatImportReads(t *testing.T) {
	_, redis := stocked(t)
	for _, name := range []string{"all.csv", "all.tsv", "all.json", "all.jsonl", "all.xlsx"} {
		path := filepath.Join(t.TempDir(), name)
		out, errs, code := numbers(t, with(redis, "export", path)...)
		if code != exitOK || errs != "" || !strings.Contains(out, "3 numbers") {
			t.Fatalf("%d %s%s", code, out, errs)
		}
		// The same store has nothing to do, an empty one everything.
		if out, _, code := numbers(t, with(redis, "import", path)...); code != exitOK || !strings.Contains(out, "3 unchanged") {
			t.Fatalf("%s: %d %s", name, code, out)
		}
		if out, _, code := numbers(t, with(redis, "diff", path)...); code != exitOK || !strings.Contains(out, "3 numbers, no differences from Redis") {
			t.Fatalf("%s: %d %s", name, code, out)
		}
		// An empty one gets it back as it was, an override that runs already included.
		if _, errs, code := numbers(t, with(redis, "export", "--revisions", path)...); code != exitOK {
			t.Fatal(errs)
		}
		empty := []string{"--redis", miniredis.RunT(t).Addr()}
		if out, errs, code := numbers(t, with(empty, "reapply", path)...); code != exitOK || !strings.Contains(out, "3 created") {
			t.Fatalf("%s: %d %s%s", name, code, out, errs)
		}
		if left, _ := filepath.Glob(filepath.Join(filepath.Dir(path), ".export-*")); len(left) != 0 {
			t.Fatalf("left behind: %v", left)
		}
	}
	out, _, code := numbers(t, with(redis, "export")...)
	all, err := csv.NewReader(strings.NewReader(out)).ReadAll()
	if code != exitOK || err != nil || len(all) != 4 || all[1][0] != "+12025550143" || all[2][0] != "+12025550144" || all[3][0] != "+12025550145" {
		t.Fatalf("%d %v\n%s", code, err, out)
	}
	if out, _, _ := numbers(t, with(redis, "export", "--json")...); strings.Count(out, "\n") != 3 || !strings.HasPrefix(out, `{"public_number": "+1202555014`) {
		t.Fatal(out)
	}
}

// An override that runs when a store is exported runs in the next one too, and one
// that is over bars nobody from coming back.
func TestNumbersMoveWithTheirOverrides(t *testing.T) {
	m := miniredis.RunT(t)
	m.SetTime(time.Now().Add(-time.Hour))
	old, next := []string{"--redis", m.Addr()}, []string{"--redis", miniredis.RunT(t).Addr()}
	path := file(t, "n.csv", "public_number,routing_authority,override,override_until,override_reason,override_author\n"+
		"+12025550143,legacy,block,2099-01-01T00:00:00Z,spam,ann\n+12025550144,legacy,block,"+time.Now().Add(-time.Minute).Format(time.RFC3339)+",spam,ann\n")
	for _, args := range [][]string{with(old, "import", path), with(old, "export", path), with(next, "import", path), with(next, "diff", path)} {
		if out, errs, code := numbers(t, args...); code != exitOK {
			t.Fatalf("%v: %d %s%s", args, code, out, errs)
		}
	}
	if out, _, _ := numbers(t, with(next, "list")...); strings.Count(out, "override=block") != 1 || strings.Count(out, "\n") != 2 {
		t.Fatal(out)
	}
}

// A device, a pipe and a link are written to, and stay what they are.
func TestNumbersExportReplacesOnlyRegularFiles(t *testing.T) {
	_, redis := stocked(t)
	dir := t.TempDir()
	real, link, pipe := filepath.Join(dir, "real.csv"), filepath.Join(dir, "link.csv"), filepath.Join(dir, "pipe")
	if err := errors.Join(os.WriteFile(real, nil, 0o640), os.Symlink(real, link), unix.Mkfifo(pipe, 0o600)); err != nil {
		t.Fatal(err)
	}
	heard := make(chan string)
	go func() {
		text, _ := os.ReadFile(pipe)
		heard <- string(text)
	}()
	for _, path := range []string{link, pipe} {
		if out, errs, code := numbers(t, with(redis, "export", path)...); code != exitOK {
			t.Fatalf("%s: %d %s%s", path, code, out, errs)
		}
	}
	text, _ := os.ReadFile(real)
	if got := <-heard; got != string(text) || strings.Count(got, "\n") != 4 {
		t.Errorf("the pipe got %q, the file %q", got, text)
	}
	for path, want := range map[string]os.FileMode{real: 0o640, link: os.ModeSymlink, pipe: os.ModeNamedPipe | 0o600} {
		if about, err := os.Lstat(path); err != nil || about.Mode()&os.ModeType != want&os.ModeType || about.Mode()&want != want {
			t.Errorf("%s: %v %v", path, about.Mode(), err)
		}
	}
	if _, errs, code := numbers(t, with(redis, "export", dir)...); code != exitConfig || !strings.Contains(errs, "is a directory") {
		t.Errorf("%d %s", code, errs)
	}
}

func TestNumbersExportNamesWhatItCannotRead(t *testing.T) {
	m, redis := stocked(t)
	m.HSet(key(m, "+12025550145"), "routing_authority", "nobody")
	path := filepath.Join(t.TempDir(), "all.csv")
	out, errs, code := numbers(t, with(redis, "export", path)...)
	if code != exitFailed || !strings.Contains(out, "2 numbers") || !strings.Contains(errs, "+12025550145") || !strings.Contains(errs, "1 record could not be read") {
		t.Fatalf("%d %s%s", code, out, errs)
	}
	if text, _ := os.ReadFile(path); strings.Count(string(text), "\n") != 3 {
		t.Fatalf("%s", text)
	}
}

func key(m *miniredis.Miniredis, number string) string {
	for _, k := range m.Keys() {
		if strings.HasSuffix(k, ":"+number) {
			return k
		}
	}
	return ""
}

func TestNumbersRevisionsKeepWritersApart(t *testing.T) {
	_, redis := stocked(t)
	path := filepath.Join(t.TempDir(), "all.csv")
	if _, errs, code := numbers(t, with(redis, "export", "--revisions", path)...); code != exitOK {
		t.Fatal(errs)
	}
	if _, errs, code := numbers(t, with(redis, "set", "+12025550143", "legacy_route=theirs")...); code != exitOK {
		t.Fatal(errs)
	}
	out, errs, code := numbers(t, with(redis, "import", path)...)
	if code != exitFailed || !strings.Contains(errs, "+12025550143: conflict: expected revision") || !strings.Contains(out, "2 unchanged, 0 updated, 1 refused") {
		t.Fatalf("%d %s%s", code, out, errs)
	}
	bad := file(t, "bad.csv", "public_number,routing_authority,revision\n+12025550143,legacy,soon\n")
	if _, errs, code := numbers(t, with(redis, "import", bad)...); code != exitConfig || !strings.Contains(errs, "bad.csv:2: revision: found \"soon\", expected a revision") {
		t.Fatalf("%d %s", code, errs)
	}
}

func TestNumbersDiffAndReconcile(t *testing.T) {
	_, redis := stocked(t)
	path := file(t, "want.csv", "public_number,routing_authority,legacy_route\n+12025550143,legacy,new\n+12025550144,legacy,\n+12025550199,legacy,\n")
	out, errs, code := numbers(t, with(redis, "diff", path)...)
	want := "~ +12025550143: legacy_route is \"old\" in Redis, \"new\" in the file\n" +
		"~ +12025550144: routing_authority is \"speakops\" in Redis, \"legacy\" in the file\n" +
		"+ +12025550199: in the file, not in Redis\n- +12025550145: in Redis, not in the file\n"
	if code != exitFailed || out != want || !strings.Contains(errs, "want.csv: 4 differences") {
		t.Fatalf("%d\n%s%s", code, out, errs)
	}
	out, errs, code = numbers(t, with(redis, "reconcile", "--dry-run", "--delete", path)...)
	if code != exitFailed || !strings.HasPrefix(out, want) || !strings.Contains(out, "1 created, 0 unchanged, 1 updated, 1 refused; dry run") ||
		!strings.Contains(out, "1 number would be deleted") || !strings.Contains(errs, "want.csv:3: +12025550144: routing_authority is speakops and cannot be changed directly to legacy; to move the number, run `cutoverctl switch +12025550144 --to legacy --reason REASON`") {
		t.Fatalf("%d\n%s%s", code, out, errs)
	}
	if again, _, _ := numbers(t, with(redis, "diff", path)...); again != want {
		t.Fatalf("a dry run wrote something:\n%s", again)
	}
	out, errs, code = numbers(t, with(redis, "reconcile", path)...)
	if code != exitFailed || !strings.Contains(out, "1 created, 0 unchanged, 1 updated, 1 refused in ") || !strings.Contains(out, "kept 1 number found only in Redis") {
		t.Fatalf("%d\n%s%s", code, out, errs)
	}
	right := file(t, "right.csv", "public_number,routing_authority,legacy_route\n+12025550143,legacy,new\n+12025550144,speakops,\n+12025550199,legacy,\n")
	if out, errs, code = numbers(t, with(redis, "reconcile", "--delete", right)...); code != exitOK || !strings.Contains(out, "right.csv: 1 deleted") {
		t.Fatalf("%d\n%s%s", code, out, errs)
	}
	if out, errs, code = numbers(t, with(redis, "diff", right)...); code != exitOK {
		t.Fatalf("%d\n%s%s", code, out, errs)
	}
}

func TestNumbersGetSetDelete(t *testing.T) {
	_, redis := stocked(t)
	out, errs, code := numbers(t, with(redis, "get", "+12025550144")...)
	revision := regexp.MustCompile(`"revision": "(\d{16})"`).FindStringSubmatch(out)
	if code != exitOK || errs != "" || revision == nil || !strings.Contains(out, `"override": "block"`) || !strings.Contains(out, `"override_until": "2099-01-01T00:00:00Z"`) {
		t.Fatalf("%d %s%s", code, out, errs)
	}
	for _, c := range []struct {
		args []string
		code int
		says string
	}{
		{[]string{"get", "+12025550199"}, exitFailed, "+12025550199: no record found"},
		{[]string{"get", "0123"}, exitConfig, `"0123" is `},
		{[]string{"set", "+12025550144", "legacy_route=x", "--dry-run"}, exitOK, "+12025550144: updated; dry run"},
		{[]string{"set", "+12025550144", "legacy_route=x", "--revision", revision[1]}, exitOK, "+12025550144: updated"},
		{[]string{"set", "+12025550144", "legacy_route=y", "--revision", revision[1]}, exitFailed, "conflict: expected revision " + revision[1]},
		{[]string{"set", "+12025550144", "legacy_route=x"}, exitOK, "+12025550144: unchanged"},
		{[]string{"set", "+12025550144", "routing_authority=legacy"}, exitFailed, "`cutoverctl switch"},
		{[]string{"set", "+12025550144", "override="}, exitOK, "updated"},
		{[]string{"set", "+12025550144", "porting_state=draft"}, exitFailed, "porting_state cannot change from"},
		{[]string{"set", "+12025550144", "colour=red"}, exitConfig, `found field "colour", expected one of public_number`},
		{[]string{"set", "+12025550144", "legacy_route"}, exitConfig, `found "legacy_route", expected an assignment`},
		{[]string{"set", "+12025550150", "legacy_route=x"}, exitConfig, "routing_authority: found nothing, expected legacy, speakops or none"},
		{[]string{"set", "+12025550150", "routing_authority=legacy"}, exitOK, "+12025550150: created"},
		{[]string{"delete", "+12025550150", "--dry-run"}, exitOK, "+12025550150: deleted; dry run"},
		{[]string{"delete", "+12025550150", "--revision", "7"}, exitFailed, "conflict: expected revision 7"},
		{[]string{"delete", "+12025550150", "+12025550151"}, exitOK, "+12025550150: deleted\n+12025550151: not found"},
		{[]string{"get", "+12025550150"}, exitFailed, "no record found"},
	} {
		out, errs, code := numbers(t, with(redis, c.args...)...)
		if code != c.code || !strings.Contains(out+errs, c.says) {
			t.Errorf("%v: code %d, want %d and %q\n%s%s", c.args, code, c.code, c.says, out, errs)
		}
	}
	for _, args := range [][]string{{"export"}, {"get", "+12025550143"}, {"set", "+12025550143", "lrn="}, {"delete", "+12025550143"}} {
		out, errs, code := numbers(t, append(args, "--redis", "127.0.0.1:1")...)
		if code != exitFailed || out != "" || !strings.Contains(errs, "connection refused") {
			t.Errorf("%v: code %d\n%s%s", args, code, out, errs)
		}
	}
}

func TestNumbersReapply(t *testing.T) {
	m, redis := stocked(t)
	path := filepath.Join(t.TempDir(), "lost.jsonl")
	if _, errs, code := numbers(t, with(redis, "export", "--revisions", path)...); code != exitOK {
		t.Fatal(errs)
	}
	if out, errs, code := numbers(t, with(redis, "reapply", path)...); code != exitOK || !strings.Contains(out, "0 created, 0 updated, 3 skipped because Redis has newer records") {
		t.Fatalf("%d %s%s", code, out, errs)
	}
	m.FlushAll()
	if out, errs, code := numbers(t, with(redis, "reapply", path)...); code != exitOK || !strings.Contains(out, "3 created, 0 updated, 0 skipped because Redis has newer records") {
		t.Fatalf("%d %s%s", code, out, errs)
	}
	if out, errs, code := numbers(t, with(redis, "diff", file(t, "x.csv", "public_number,routing_authority,legacy_route\n+12025550143,legacy,old\n+12025550144,speakops,\n+12025550145,none,\n"))...); code != exitOK {
		t.Fatalf("%d %s%s", code, out, errs)
	}
	without := file(t, "n.csv", "public_number,routing_authority\n+12025550143,legacy\n")
	if _, errs, code := numbers(t, with(redis, "reapply", without)...); code != exitConfig || !strings.Contains(errs, ":2: revision: found nothing, expected the revision of the lost record") {
		t.Fatalf("%d %s", code, errs)
	}
}
