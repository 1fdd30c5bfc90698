//go:build linux

package manual

import (
	"fmt"
	"io"
	"os"
	"os/exec"
	"regexp"
	"strings"
	"syscall"
	"testing"
	"time"

	"golang.org/x/sys/unix"

	"github.com/speakops/sipedge/integration/testenv"

	"github.com/speakops/sipedge/integration/internal/lab"
)

// patience bounds every wait. Only a failing test reaches it.
const patience = 2 * time.Minute

// job is a command line that was started in a shell.
type job struct {
	t    *testing.T
	cmd  *exec.Cmd
	line string
	log  string
	done chan struct{}
}

// begin starts a command line in the site's directory.
func (s *site) begin(line string) *job {
	log, err := os.CreateTemp(s.logs, "")
	s.check(err)
	keyboard, terminal := s.openTerminal()
	defer terminal.Close()

	// env replaces the shell, so signals and the exit code are the command's own.
	j := &job{t: s.t, cmd: exec.Command("bash", "-c", "exec env "+s.expand(line)), line: line, log: log.Name(), done: make(chan struct{})}
	j.cmd.Dir, j.cmd.Env = s.dir, s.env
	j.cmd.Stdin, j.cmd.Stdout, j.cmd.Stderr = terminal, log, log
	screen := io.Discard
	if strings.Contains(line, " --watch") { // it draws on the terminal and reads keys
		j.cmd.Stdout, screen = terminal, log
	} else {
		_, err = keyboard.WriteString(strings.Repeat("y\n", 5))
		s.check(err)
	}
	s.check(j.cmd.Start())
	go func() {
		defer close(j.done)
		defer log.Close()
		defer keyboard.Close()
		_, _ = io.Copy(screen, keyboard) // ends with an error when the job closes its terminal
		_ = j.cmd.Wait()                 // wait reads the exit code
	}()
	s.t.Cleanup(func() { j.stop(syscall.SIGKILL) })
	return j
}

// openTerminal returns both ends of a pseudoterminal. cutoverctl prompts only on a terminal.
func (s *site) openTerminal() (keyboard, terminal *os.File) {
	keyboard, terminal = testenv.Terminal(s.t)
	s.check(unix.IoctlSetWinsize(int(terminal.Fd()), unix.TIOCSWINSZ, &unix.Winsize{Row: 50, Col: 120}))
	return keyboard, terminal
}

func (j *job) output() string { return read(j.t, j.log) }

// wait returns the exit code, or -1 if a signal ended the job.
func (j *job) wait() int {
	select {
	case <-j.done:
	case <-time.After(patience):
		j.t.Fatalf("%s is still running:\n%s", j.line, j.output())
	}
	return j.cmd.ProcessState.ExitCode()
}

func (j *job) stop(signal syscall.Signal) int {
	_ = j.cmd.Process.Signal(signal) // it may have ended
	return j.wait()
}

// until waits for a condition, and fails the test if the job ends first.
func (j *job) until(ready func() bool) {
	lab.Until(j.t, patience, j.line, func() bool {
		select {
		case <-j.done:
			j.t.Fatalf("%s exited with code %d:\n%s", j.line, j.wait(), j.output())
		default:
		}
		return ready()
	})
}

// try runs a command line to its end.
func (s *site) try(line string) (output string, code int) {
	j := s.begin(line)
	code = j.wait()
	s.last = j.output()
	return s.last, code
}

// run runs command lines that must succeed, and returns the output of the last one.
func (s *site) run(lines ...string) string {
	s.t.Helper()
	for _, line := range lines {
		if out, code := s.try(line); code != 0 {
			s.t.Fatalf("setup: %s: exit code %d\n%s", line, code, out)
		}
	}
	return s.last
}

// await repeats a command until its output matches a regular expression.
func (s *site) await(line, pattern string) {
	s.t.Helper()
	found := false
	defer func() {
		if !found {
			s.t.Logf("last output:\n%s", s.last)
		}
	}()
	pace := time.NewTicker(250 * time.Millisecond) // starting a program is expensive
	defer pace.Stop()
	want := regexp.MustCompile(pattern)
	lab.Until(s.t, patience, fmt.Sprintf("%q from %s", pattern, line), func() bool {
		out, _ := s.try(line)
		if found = want.MatchString(out); !found {
			<-pace.C
		}
		return found
	})
}

// interrupt runs a command that does not end on its own, and presses Ctrl-C once its output
// shows that it works.
func (s *site) interrupt(line string, works func(output string) bool) {
	j := s.begin(line)
	defer func() { s.t.Logf("$ %s\n%s", line, j.output()) }()
	j.until(func() bool { return works(j.output()) })
	if code := j.stop(syscall.SIGINT); code != 0 {
		s.t.Errorf("%s: exit code %d after Ctrl-C", line, code)
	}
}

func read(t *testing.T, file string) string {
	t.Helper()
	b, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	return string(b)
}
