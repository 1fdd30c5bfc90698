package testenv

import (
	"fmt"
	"math/rand/v2"
	"net"
	"os"
	"path/filepath"
	"runtime"
	"sync"
	"syscall"
	"testing"
)

// Ports come from below the kernel's ephemeral range, so that no outgoing connection takes one
// before its test binds it. Tests use the ports from lastPort up for media.
//
// Test processes run side by side. Each takes whole blocks of ports, and holds a file lock on every
// block until it exits.
const (
	firstPort = 11000
	lastPort  = 30000
	blockSize = 100
	blocks    = (lastPort - firstPort) / blockSize
)

var ports struct {
	sync.Mutex
	next, end int
	locks     []*os.File
}

// Port returns a port that is free for UDP and TCP on the loopback, and that no other test has been
// given. The port after it is free too.
func Port(t testing.TB) int { return Ports(t, 2) }

// Ports returns the first of n consecutive such ports.
func Ports(t testing.TB, n int) int {
	t.Helper()
	ports.Lock()
	defer ports.Unlock()
	for {
		if ports.next+n > ports.end {
			if err := lockBlock(); err != nil {
				t.Fatal(err)
			}
		}
		first := ports.next
		if ports.next += n; allFree(first, n) {
			return first
		}
	}
}

func lockBlock() error {
	for _, block := range rand.Perm(blocks) {
		first := firstPort + block*blockSize
		f, err := os.OpenFile(filepath.Join(os.TempDir(), fmt.Sprintf("sipedge-test-ports-%d", first)), os.O_RDONLY|os.O_CREATE, 0o644) //nolint:gosec // shared between users
		if err != nil {
			continue // another user's
		}
		if syscall.Flock(int(f.Fd()), syscall.LOCK_EX|syscall.LOCK_NB) == nil {
			ports.next, ports.end, ports.locks = first, first+blockSize, append(ports.locks, f)
			return nil
		}
		_ = f.Close()
	}
	return fmt.Errorf("all ports from %d to %d are taken by running tests", firstPort, lastPort)
}

func allFree(first, n int) bool {
	for port := first; port < first+n; port++ {
		if !isFree("127.0.0.1", port) || HasIPv6() && !isFree("::1", port) {
			return false
		}
	}
	return true
}

//nolint:noctx // binding does not block
func isFree(ip string, port int) bool {
	// A child that is forked meanwhile would hold these sockets until it calls exec.
	if runtime.GOOS == "linux" { // elsewhere, package net takes this lock itself
		syscall.ForkLock.RLock()
		defer syscall.ForkLock.RUnlock()
	}
	at := net.JoinHostPort(ip, fmt.Sprint(port))
	u, err := net.ListenPacket("udp", at)
	if err != nil {
		return false
	}
	defer u.Close()
	l, err := net.Listen("tcp", at)
	return err == nil && l.Close() == nil
}

// HasIPv6 reports whether this machine has the address ::1.
var HasIPv6 = sync.OnceValue(func() bool { return isFree("::1", 0) })
