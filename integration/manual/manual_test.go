//go:build linux

package manual

import (
	"maps"
	"os"
	"os/exec"
	"slices"
	"strings"
	"syscall"
	"testing"

	"golang.org/x/sync/errgroup"

	"github.com/speakops/sipedge/integration/internal/lab"
)

// isolatedEnv is set in a process that runs one page in its own namespaces.
const isolatedEnv = "SIPEDGE_MANUAL_ISOLATED"

// concurrentPages is higher than the number of cores because a page mostly waits.
const concurrentPages = 4

func TestPages(t *testing.T) {
	pages := readPages(t)
	if name := os.Getenv(isolatedEnv); name != "" {
		runPage(t, name, pages[name])
		return
	}
	for name := range scripts {
		if len(pages[name].commands) == 0 {
			t.Errorf("scripts has an entry for %s, which has no commands", name)
		}
	}
	lab.Need(t, "unshare", "ip", "bash", "redis-server", "sipp", "curl")
	binaries, done, err := lab.Build()
	if err != nil {
		t.Fatal(err)
	}
	defer done()

	// The longest pages start first.
	names := slices.Sorted(maps.Keys(pages))
	slices.SortStableFunc(names, func(a, b string) int { return len(pages[b].commands) - len(pages[a].commands) })
	var group errgroup.Group
	group.SetLimit(concurrentPages)
	for _, name := range names {
		for _, line := range pages[name].stray {
			t.Errorf("%s: %q is in a code block that is not marked sh", name, line)
		}
		if len(pages[name].commands) > 0 {
			group.Go(func() error {
				t.Run(name, func(t *testing.T) { runIsolated(t, name, binaries) })
				return nil
			})
		}
	}
	_ = group.Wait() // failures are reported through t
}

// runIsolated runs one page in a copy of this process that has only a loopback interface.
// Everything that the page starts ends with that process.
func runIsolated(t *testing.T, name string, binaries []string) {
	cmd := exec.CommandContext(t.Context(), "unshare", "--map-root-user", "--net", "--mount", "--pid", "--fork", "--kill-child",
		os.Args[0], "-test.run=^TestPages$", "-test.v", "-test.timeout=10m")
	cmd.Env = slices.Concat(os.Environ(), binaries, []string{isolatedEnv + "=" + name})
	out, err := cmd.CombinedOutput()
	t.Logf("%s", out)
	if err != nil {
		t.Error(err)
	}
}

func runPage(t *testing.T, name string, p page) {
	s := newSite(t)
	script := scripts[name]
	before, after := maps.Clone(script.before), maps.Clone(script.after)
	if !script.bare && slices.ContainsFunc(p.commands, func(c command) bool { return exceptionFor(c.line) == nil }) {
		s.start(script.config...)
	}
	for file, text := range p.files {
		s.write(file, text)
	}
	if script.setup != nil {
		script.setup(s)
	}
	for _, c := range p.commands {
		s.hook(before, c.line)
		s.perform(c)
		s.hook(after, c.line)
	}
	for _, unused := range []hooks{before, after} {
		for prefix := range unused {
			t.Errorf("the script for %s has a hook for %q, which is not on the page", name, prefix)
		}
	}
}

// hook runs and removes the hook for a command, if there is one.
func (s *site) hook(h hooks, line string) {
	for prefix, f := range h {
		if strings.HasPrefix(line, prefix) {
			delete(h, prefix)
			f(s)
		}
	}
}

// perform does what a reader would do with a command.
func (s *site) perform(c command) {
	line := strings.Replace(c.line, "go run ./cmd/", "", 1) // the programs are already built
	if e := exceptionFor(line); e != nil {
		s.t.Logf("$ %s\n(not run: %s)", line, e.reason)
		e.verify(s.t, line)
		return
	}
	switch {
	case strings.HasPrefix(line, "export "):
		s.env = append(s.env, s.expand(strings.TrimPrefix(line, "export ")))
	case strings.HasPrefix(line, "redis-server "):
		s.startRedis(line)
	case strings.HasPrefix(line, "sipedge serve "):
		s.startEdge(line)
	case strings.HasPrefix(line, "sipp -sf "):
		s.startGateway(line)
	case strings.HasPrefix(line, "sipedge dev"):
		s.demo(line)
	case strings.Contains(line, "cutoverctl testcall "):
		s.call(line)
	case strings.Contains(line, " --watch"):
		s.interrupt(line, func(out string) bool { return strings.Contains(out, "until the flip") })
	case strings.Contains(line, " --follow"):
		s.interrupt(line, func(out string) bool {
			s.try("cutoverctl testcall +12025559999 --via 127.0.0.1") // rejected, so it ends at once
			return strings.Contains(out, "+12025559999")
		})
	default:
		out, code := s.try(line)
		s.t.Logf("$ %s\n%s", line, out)
		if code != c.code {
			s.t.Errorf("%s: exit code %d, want %d", line, code, c.code)
		}
	}
}

// call runs a command that places a call. Calls have deadlines and audio checks that a busy
// host can miss, so a failed call is repeated, and poor audio is accepted.
func (s *site) call(line string) {
	const attempts, poorAudio = 5, 6
	for range attempts {
		out, code := s.try(line)
		s.t.Logf("$ %s\n%s", line, out)
		if code == 0 || code == poorAudio {
			return
		}
	}
	s.t.Errorf("%s: failed %d times", line, attempts)
}

// demo runs sipedge dev, which needs the ports of the site's own edge.
func (s *site) demo(line string) {
	if s.edge != nil {
		s.edge.stop(syscall.SIGTERM)
		defer s.restart()
	}
	if strings.Contains(line, " --call ") {
		s.call(line)
		return
	}
	s.interrupt(line, func(out string) bool { return strings.Contains(out, "/console/") })
}
