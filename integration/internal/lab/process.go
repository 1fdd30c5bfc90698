package lab

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"runtime"
	"sync"
	"syscall"
	"testing"
	"time"
)

// Process is one program under the laboratory's care: its output goes to a file,
// it dies with the test process, and it is stopped by its pid, never by name.
type Process struct {
	Name string
	Out  string // file with standard output and standard error
	cmd  *exec.Cmd
	done chan struct{}
	err  error // set before done is closed
}

// starter runs on one thread that never ends: the kernel sends a parent-death
// signal when the thread that forked dies, not when the process does.
var starter = sync.OnceValue(func() chan<- func() {
	work := make(chan func())
	go func() {
		runtime.LockOSThread()
		for f := range work {
			f()
		}
	}()
	return work
})

// start runs a program until it ends or the test does.
func start(t testing.TB, name, dir, out string, env []string, argv ...string) *Process {
	t.Helper()
	file, err := os.OpenFile(out, os.O_CREATE|os.O_WRONLY|os.O_APPEND, 0o644)
	if err != nil {
		t.Fatalf("lab: %v", err)
	}
	defer file.Close()
	p := &Process{Name: name, Out: out, done: make(chan struct{}), cmd: exec.Command(argv[0], argv[1:]...)}
	p.cmd.Dir, p.cmd.Stdout, p.cmd.Stderr = dir, file, file
	p.cmd.Env = append(os.Environ(), env...)
	p.cmd.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	started := make(chan error, 1)
	starter() <- func() { started <- p.cmd.Start() }
	if err := <-started; err != nil {
		t.Fatalf("lab: start %s: %v; ./integration/test installs what is missing", name, err)
	}
	go func() {
		p.err = p.cmd.Wait()
		close(p.done)
	}()
	t.Cleanup(p.Kill)
	return p
}

// PID is the process id.
func (p *Process) PID() int { return p.cmd.Process.Pid }

// Signal sends a signal; a process that has ended is no error.
func (p *Process) Signal(s os.Signal) {
	if err := p.cmd.Process.Signal(s); err != nil && !errors.Is(err, os.ErrProcessDone) {
		panic(fmt.Sprintf("lab: signal %v to %s: %v", s, p.Name, err))
	}
}

// Kill ends the process at once and waits until it is gone.
func (p *Process) Kill() {
	p.Signal(syscall.SIGKILL)
	<-p.done
}

// Ended says whether the process is gone.
func (p *Process) Ended() bool {
	select {
	case <-p.done:
		return true
	default:
		return false
	}
}

// Wait waits for the process to end by itself and returns its exit code, -1
// when a signal ended it. false means that it still ran after d.
func (p *Process) Wait(d time.Duration) (code int, ended bool) {
	select {
	case <-p.done:
		return p.cmd.ProcessState.ExitCode(), true
	case <-time.After(d):
		return 0, false
	}
}

// Text is what the process has written so far.
func (p *Process) Text() string { return readAll(p.Out) }

func readAll(name string) string {
	b, err := os.ReadFile(name)
	if err != nil {
		return ""
	}
	return string(b)
}

// patience limits the wait for something that must happen, however busy the machine is.
const patience = time.Minute

// Until waits until ok says yes; it fails the test after d. It asks less often the longer it waits:
// an admin listener refuses those who go on asking more than 50 times a second.
func Until(t testing.TB, d time.Duration, what string, ok func() bool) {
	t.Helper()
	for began := time.Now(); ; time.Sleep(min(10*time.Millisecond+time.Since(began)/10, 100*time.Millisecond)) {
		if ok() {
			return
		}
		if time.Since(began) > d {
			t.Fatalf("lab: waited %v for %s", d, what)
		}
	}
}
