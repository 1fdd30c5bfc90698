package released

import (
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/speakops/sipedge/integration/internal/lab"
)

// Both edges of a release are upgraded: today's programs start on their data
// folders, their configuration and their Redis, and everything stands as it stood.
func TestEdgesGoOn(t *testing.T) {
	eachRelease(t, func(t *testing.T, dir string) {
		redis := lab.NewRedis(t, "--dir", withDump(t, read(t, dir, "redis.rdb")))
		var benches []*lab.Lab
		var edges []*lab.Edge
		for _, name := range []string{"edge-1", "edge-2"} {
			l := lab.NewStored(t, redis, filepath.Join(dir, name+".yaml"), filepath.Join(dir, name))
			l.SetKey(tokenKey)
			benches, edges = append(benches, l), append(edges, l.Start("edge"))
		}
		for _, e := range edges {
			e.UntilReady()
		}
		// Edges serve by their journals at once. The store, which has restarted, waits for their reports.
		lab.Until(t, time.Minute, "the store to be recovered", func() bool {
			out, _ := benches[0].CutoverctlAs(anna, "store", "--json")
			return strings.Contains(out, `"recovered": true`)
		})
		does := func(args ...string) string {
			t.Helper()
			out, code := benches[0].CutoverctlAs(anna, args...)
			if code != 0 {
				t.Fatalf("cutoverctl %v: exit code %d\n%s", args, code, out)
			}
			return out
		}

		for file, command := range map[string][]string{
			"cutovers.json": {"cutovers", "--json"}, // one is armed, one has flipped
			"orders.json":   {"orders", "list", "--json"},
		} {
			then, now := decoded[any](t, read(t, dir, file)), decoded[any](t, []byte(does(command...)))
			for _, what := range changed("", then, now) {
				t.Errorf("cutoverctl %s: %s", strings.Join(command, " "), what)
			}
		}
		if text, err := os.ReadFile(filepath.Join(dir, "details.json")); err == nil { // c9ddec5 had no details or backups
			for command, then := range decoded[map[string]any](t, text) {
				now := decoded[any](t, []byte(does(append(strings.Fields(command), "--json")...)))
				for _, what := range changed("", then, now) {
					t.Errorf("cutoverctl %s: %s", command, what)
				}
			}
			does("restore", filepath.Join(lab.Root(), "integration", "released", dir, "fleet.backup"), "--dry-run")
		}
		does("journal", "verify")
		for number, side := range map[string]string{"+12025550101": "legacy", "+12025550103": "speakops"} {
			if out := does("explain", number); !strings.Contains(out, "route "+side) {
				t.Errorf("a call to %s does not go to %s:\n%s", number, side, out)
			}
		}

		l := benches[0]
		file := filepath.Join(t.TempDir(), "export.csv")
		if out, code := l.Run("numbers", "export", "--config", filepath.Join(l.Dir, "edge.yaml"), file); code != 0 {
			t.Fatalf("numbers export: exit code %d\n%s", code, out)
		}
		then, now := exported(t, read(t, dir, "export.csv")), exported(t, read(t, file))
		if len(now) != len(then) {
			t.Errorf("%d numbers, there were %d", len(now), len(then))
		}
		for number, columns := range then {
			for name, value := range columns {
				if now[number][name] != value {
					t.Errorf("%s: %s is %q, was %q", number, name, now[number][name], value)
				}
			}
		}

		for _, want := range []string{"sipedge_dialogs 2", "sipedge_media_calls 1"} { // the calls that were up, one of them anchored
			if text := metrics(t, l); !strings.Contains(text, "\n"+want+"\n") {
				t.Errorf("/metrics does not say %q:\n%s", want, text)
			}
		}
		if out, code := l.Run("audit", filepath.Join(l.Dir, "edge.data"), filepath.Join(benches[1].Dir, "edge.data")); code != 0 {
			t.Errorf("audit: exit code %d\n%s", code, out)
		}
	})
}

// metrics is what /metrics says to somebody with a token.
func metrics(t testing.TB, l *lab.Lab) string {
	t.Helper()
	ask, err := http.NewRequestWithContext(t.Context(), http.MethodGet, fmt.Sprintf("http://127.0.0.1:%d/metrics", l.Port("8080")), nil)
	if err != nil {
		t.Fatal(err)
	}
	ask.Header.Set("Authorization", "Bearer "+anna)
	answer, err := http.DefaultClient.Do(ask)
	if err != nil {
		t.Fatal(err)
	}
	defer answer.Body.Close()
	text, err := io.ReadAll(answer.Body)
	if err != nil || answer.StatusCode != http.StatusOK {
		t.Fatalf("GET /metrics: %s, %v\n%s", answer.Status, err, text)
	}
	return string(text)
}

// withDump is a folder in which a redis-server finds its data.
func withDump(t testing.TB, rdb []byte) string {
	t.Helper()
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "dump.rdb"), rdb, 0o600); err != nil {
		t.Fatal(err)
	}
	return dir
}

// changed is what a JSON document said that a later one no longer says. Fields
// that the later one has beyond those are fine.
func changed(at string, then, now any) (all []string) {
	switch then := then.(type) {
	case map[string]any:
		now, _ := now.(map[string]any)
		for name, value := range then {
			if name == "next" || name == "void" { // advice for operators: it depends on the date and may be reworded
				continue
			}
			all = append(all, changed(at+"."+name, value, now[name])...)
		}
	case []any:
		now, _ := now.([]any)
		if len(now) != len(then) {
			return []string{fmt.Sprintf("%s has %d elements, had %d", at, len(now), len(then))}
		}
		for i := range then {
			all = append(all, changed(fmt.Sprintf("%s[%d]", at, i), then[i], now[i])...)
		}
	default:
		if now != then {
			return []string{fmt.Sprintf("%s is %v, was %v", at, now, then)}
		}
	}
	return all
}
