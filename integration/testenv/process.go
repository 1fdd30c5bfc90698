// Package testenv gives tests the real programs that they need: it starts processes and Redis
// servers, hands out ports, and skips a test whose program is not installed.
//
// It is for this module's tests only, and is not covered by the compatibility promise. It is
// outside internal because tests in every top-level directory use it.
package testenv

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"runtime"
	"syscall"
	"testing"
	"time"
)

// Need skips the test unless all programs are installed. The script integration/test installs them,
// and counts a skipped test as a failure.
func Need(t testing.TB, programs ...string) {
	t.Helper()
	for _, name := range programs {
		if _, err := exec.LookPath(name); err != nil {
			t.Skipf("%s is not installed; ./integration/test installs it", name)
		}
	}
}

// Process is a program that ends with the test. Its output goes to a file.
type Process struct {
	Name string
	Out  string // the file with standard output and standard error
	cmd  *exec.Cmd
	done chan struct{}
}

// Start runs a program in dir with additional environment variables. It skips the test if the
// program is not installed.
func Start(t testing.TB, name, dir, out string, env []string, argv ...string) *Process {
	t.Helper()
	Need(t, argv[0])
	file, err := os.OpenFile(out, os.O_CREATE|os.O_WRONLY|os.O_APPEND, 0o644) //nolint:gosec // a log in the test's directory
	if err != nil {
		t.Fatal(err)
	}
	defer file.Close()
	p := &Process{Name: name, Out: out, done: make(chan struct{}), cmd: exec.Command(argv[0], argv[1:]...)} //nolint:noctx // the cleanup kills it
	p.cmd.Dir, p.cmd.Stdout, p.cmd.Stderr = dir, file, file
	p.cmd.Env = append(os.Environ(), env...)
	p.cmd.SysProcAttr = DieWithParent()
	started := make(chan error, 1)
	go func() {
		// The kernel sends the parent-death signal when the thread that forked ends.
		runtime.LockOSThread()
		defer runtime.UnlockOSThread()
		err := p.cmd.Start()
		if started <- err; err == nil {
			_ = p.cmd.Wait() // Wait reports the exit code
			close(p.done)
		}
	}()
	if err := <-started; err != nil {
		t.Fatalf("start %s: %v", name, err)
	}
	t.Cleanup(p.Kill)
	return p
}

// PID returns the process ID.
func (p *Process) PID() int { return p.cmd.Process.Pid }

// Signal sends a signal, unless the process has ended.
func (p *Process) Signal(s os.Signal) {
	if err := p.cmd.Process.Signal(s); err != nil && !errors.Is(err, os.ErrProcessDone) {
		panic(fmt.Sprintf("signal %v to %s: %v", s, p.Name, err))
	}
}

// Kill ends the process and waits until it is gone.
func (p *Process) Kill() {
	p.Signal(syscall.SIGKILL)
	<-p.done
}

// Ended reports whether the process is gone.
func (p *Process) Ended() bool {
	select {
	case <-p.done:
		return true
	default:
		return false
	}
}

// Wait waits up to d for the process to end, and returns its exit code, or -1 if a signal ended it.
func (p *Process) Wait(d time.Duration) (code int, ended bool) {
	select {
	case <-p.done:
		return p.cmd.ProcessState.ExitCode(), true
	case <-time.After(d):
		return 0, false
	}
}

// Text returns what the process has written so far.
func (p *Process) Text() string {
	text, _ := os.ReadFile(p.Out)
	return string(text)
}

// Until polls ok until it returns true, and fails the test after d. It backs off, because the admin
// API limits a client to 50 requests per second.
func Until(t testing.TB, d time.Duration, what string, ok func() bool) {
	t.Helper()
	for began := time.Now(); !ok(); time.Sleep(min(10*time.Millisecond+time.Since(began)/10, 100*time.Millisecond)) {
		if time.Since(began) > d {
			t.Fatalf("waited %v for %s", d, what)
		}
	}
}
