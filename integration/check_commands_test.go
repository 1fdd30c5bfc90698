package integration

import (
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/speakops/sipedge/integration/internal/lab"
)

func TestCheckTriesRedisCommands(t *testing.T) {
	t.Parallel()
	const writer = "  writer: { username: writer, password: secret }\n"
	for name, c := range map[string]struct {
		renamed []string
		denied  string // to the writer
		want    string
	}{
		"all commands":      {want: ": ok: "},
		"no ROLE":           {renamed: []string{"ROLE"}, want: "rejected commands: ROLE"},
		"no WAIT and XADD":  {renamed: []string{"WAIT", "XADD"}, want: "rejected commands: WAIT, XADD"},
		"no transactions":   {renamed: []string{"MULTI"}, want: "rejected commands: MULTI"},
		"writer lacks ROLE": {denied: "-role", want: "rejected commands: ROLE"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			var server []string
			for _, command := range c.renamed {
				server = append(server, "--rename-command", command, "")
			}
			l := lab.NewOn(t, lab.NewRedis(t, server...))
			rdb := l.Redis.Client()
			defer rdb.Close()
			user := []any{"ACL", "SETUSER", "writer", "on", ">secret", "~*", "+@all"}
			if c.denied != "" {
				user = append(user, c.denied)
			}
			if err := rdb.Do(t.Context(), user...).Err(); err != nil {
				t.Fatal(err)
			}
			l.Edit(atRedis, atRedis+writer)
			out, code := l.Run("check", "--config", l.WriteConfig("edge"))
			if want := map[bool]int{false: 3}[name == "all commands"]; code != want || !strings.Contains(out, c.want) {
				t.Errorf("exit code %d, want %d and %q\n%s", code, want, c.want, out)
			}
			if keys, err := rdb.Keys(t.Context(), "*:check").Result(); err != nil || len(keys) > 0 {
				t.Errorf("check wrote %v: %v", keys, err)
			}
		})
	}
}

func TestCheckKnowsEveryCommandInScripts(t *testing.T) {
	root := os.DirFS(lab.Root())
	probes, err := fs.ReadFile(root, "cmd/sipedge/check_commands.go")
	if err != nil {
		t.Fatal(err)
	}
	calls := regexp.MustCompile(`redis\.p?call\('([A-Z]+)'`)
	err = fs.WalkDir(root, ".", func(path string, _ fs.DirEntry, err error) error {
		if err != nil || filepath.Ext(path) != ".lua" || strings.HasPrefix(path, "integration/") {
			return err
		}
		script, err := fs.ReadFile(root, path)
		for _, m := range calls.FindAllSubmatch(script, -1) {
			if !regexp.MustCompile(`"` + string(m[1]) + `[ "]`).Match(probes) {
				t.Errorf("%s calls %s, which sipedge check does not try", path, m[1])
			}
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
}

func TestCheckTriesCommandsOnClusterAndSentinel(t *testing.T) {
	t.Parallel()
	for _, mode := range []string{"cluster", "sentinel"} {
		t.Run(mode, func(t *testing.T) {
			t.Parallel()
			l := lab.New(t)
			masters, config := []*lab.Redis{l.Redis}, "  mode: "+mode+"\n  writer: { username: writer, password: secret }\n"
			if mode == "cluster" {
				masters = lab.RedisCluster(t)
				config += "  addresses: [ \"" + masters[0].Addr() + "\" ]\n"
			} else {
				lab.NewRedis(t).Follow(t, l.Redis)
				config += "  sentinel_master: numbers\n  addresses: [ \"" + lab.Sentinel(t, l.Redis) + "\" ]\n"
			}
			l.Edit("  mode: standalone\n  addresses: [ \"127.0.0.1:6379\" ]\n", config)
			for _, c := range []struct {
				rule, want string
				code       int
			}{{"+@all", ": ok: ", 0}, {"-wait", "rejected commands: WAIT", 3}, {"-xadd", "rejected commands: XADD", 3}} {
				for _, master := range masters {
					rdb := master.Client()
					defer rdb.Close()
					if err := rdb.Do(t.Context(), "ACL", "SETUSER", "writer", "on", ">secret", "~*", "+@all", c.rule).Err(); err != nil {
						t.Fatal(err)
					}
				}
				if out, code := l.Run("check", "--config", l.WriteConfig("edge")); code != c.code || !strings.Contains(out, c.want) {
					t.Errorf("%s: exit code %d, want %d and %q\n%s", c.rule, code, c.code, c.want, out)
				}
			}
		})
	}
}
