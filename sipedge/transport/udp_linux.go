//go:build linux && (amd64 || arm64)

package transport

import (
	"net"
	"net/netip"
	"runtime"
	"sync/atomic"
	"syscall"
	"time"
	"unsafe"

	"golang.org/x/sys/unix"

	"github.com/speakops/sipedge/sipedge/internal/rawudp"
)

const (
	// batchSize is how many datagrams one system call takes at most.
	batchSize = 32
	// nap is how long a reader sleeps at most before it looks whether the Layer
	// closes; shutdown(2) usually wakes it at once.
	nap = 250 * time.Millisecond
	// yieldEvery keeps a reader from looking like a goroutine that has run for 10 ms. The runtime's
	// monitor takes the processor from such a one, and then polls some fifty times at 20 us.
	yieldEvery = 7 * time.Millisecond
)

// kernelSocket is a UDP socket in blocking mode, out of sight of Go's poller: one
// thread sleeps in recvmmsg. At 18,000 datagrams a second that costs a tenth less
// CPU than the poller (BenchmarkServerCPU, layer against poller), which takes up
// to three system calls per wake-up; the scheduler takes the sleeper's P back as
// from any blocking call, so timers and connections do not wait for it. Sends never
// wait and take no lock.
type kernelSocket struct {
	fd     int
	six    bool         // AF_INET6: IPv4 addresses are mapped
	refs   atomic.Int64 // readers and senders inside, and one for being open
	closed atomic.Bool

	msgs  [batchSize]mmsghdr
	iovs  [batchSize]unix.Iovec
	names [batchSize]rawudp.Name
	bufs  []byte
	ctls  [batchSize]datagramControl
	got   [batchSize]datagram

	out sendArgs
}

// control receives the control message that says when the kernel
// got the datagram, or the last bytes of a stream (SO_TIMESTAMPNS).
type control struct {
	hdr  unix.Cmsghdr
	time unix.Timespec
}

// mmsghdr is struct mmsghdr of recvmmsg(2) and sendmmsg(2).
type mmsghdr struct {
	hdr unix.Msghdr
	len uint32
	_   uint32
}

// takeOver makes a kernelSocket of c, which is closed: a duplicate descriptor
// keeps the port, and the poller forgets the original.
func takeOver(c *net.UDPConn, receiveBuffer int) (*kernelSocket, error) {
	rc, err := c.SyscallConn()
	if err != nil {
		return nil, err
	}
	k := &kernelSocket{fd: -1, bufs: make([]byte, batchSize*maxUDP)}
	k.refs.Store(1)
	var failed error
	err = rc.Control(func(fd uintptr) { k.fd, failed = unix.FcntlInt(fd, unix.F_DUPFD_CLOEXEC, 0) })
	if err == nil {
		err = failed
	}
	if err == nil {
		c.Close()
		err = k.tune(receiveBuffer)
	}
	if err == nil && addrPort(c.LocalAddr()).Addr().IsUnspecified() {
		err = k.receivePacketInfo()
	}
	if err != nil {
		return nil, err
	}
	for i := range k.msgs {
		k.iovs[i].Base = &k.bufs[i*maxUDP]
		k.iovs[i].SetLen(maxUDP)
		h := &k.msgs[i].hdr
		h.Iov = &k.iovs[i]
		h.SetIovlen(1)
		h.Name = (*byte)(unsafe.Pointer(&k.names[i]))
		h.Control = (*byte)(unsafe.Pointer(&k.ctls[i]))
	}
	return k, nil
}

// tune sets the socket's options.
func (k *kernelSocket) tune(receiveBuffer int) error {
	domain, err := unix.GetsockoptInt(k.fd, unix.SOL_SOCKET, unix.SO_DOMAIN)
	if err != nil {
		return err
	}
	k.six = domain == unix.AF_INET6
	if unix.SetsockoptInt(k.fd, unix.SOL_SOCKET, unix.SO_RCVBUFFORCE, receiveBuffer) != nil {
		unix.SetsockoptInt(k.fd, unix.SOL_SOCKET, unix.SO_RCVBUF, receiveBuffer)
	}
	if unix.SetsockoptInt(k.fd, unix.SOL_SOCKET, unix.SO_SNDBUFFORCE, socketBuffer) != nil {
		unix.SetsockoptInt(k.fd, unix.SOL_SOCKET, unix.SO_SNDBUF, socketBuffer)
	}
	// Don't-fragment off: a path that lost its ICMP would swallow every large
	// INVITE.
	if k.six {
		unix.SetsockoptInt(k.fd, unix.IPPROTO_IPV6, unix.IPV6_MTU_DISCOVER, unix.IPV6_PMTUDISC_DONT)
	}
	unix.SetsockoptInt(k.fd, unix.IPPROTO_IP, unix.IP_MTU_DISCOVER, unix.IP_PMTUDISC_DONT)
	// Without stamps the edge only does not know how long datagrams wait.
	unix.SetsockoptInt(k.fd, unix.SOL_SOCKET, unix.SO_TIMESTAMPNS, 1)
	tv := unix.NsecToTimeval(int64(nap))
	if err := unix.SetsockoptTimeval(k.fd, unix.SOL_SOCKET, unix.SO_RCVTIMEO, &tv); err != nil {
		return err
	}
	return unix.SetNonblock(k.fd, false)
}

// room is the receive buffer in bytes of payload (the kernel counts double).
func (k *kernelSocket) room() int {
	n, _ := unix.GetsockoptInt(k.fd, unix.SOL_SOCKET, unix.SO_RCVBUF)
	return n / 2
}

func sharePort(rc syscall.RawConn) (err error) {
	if e := rc.Control(func(fd uintptr) {
		err = unix.SetsockoptInt(int(fd), unix.SOL_SOCKET, unix.SO_REUSEPORT, 1)
	}); e != nil {
		return e
	}
	return err
}

// read hands datagrams over until an error, net.ErrClosed when it is closed.
func (k *kernelSocket) read(handle func([]datagram)) error {
	if !k.enter() {
		return net.ErrClosed
	}
	defer k.leave()
	yielded := time.Now()
	for !k.closed.Load() {
		if time.Since(yielded) > yieldEvery {
			runtime.Gosched()
			yielded = time.Now()
		}
		n, errno := k.recv()
		switch errno {
		case 0:
		case unix.EAGAIN, unix.EINTR:
			continue
		default:
			return errno
		}
		for i := range n {
			d := &k.got[i]
			d.raw, d.from, d.stamp = k.bufs[i*maxUDP:][:k.msgs[i].len:maxUDP], rawudp.Get(&k.names[i]), k.stamp(i)
			d.local = k.ctls[i].local(int(k.msgs[i].hdr.Controllen))
		}
		handle(k.got[:n])
	}
	return net.ErrClosed
}

// recv waits for one datagram and takes those behind it along.
func (k *kernelSocket) recv() (int, syscall.Errno) {
	for i := range k.msgs {
		h := &k.msgs[i].hdr
		if h.Namelen == unix.SizeofSockaddrInet6 && !k.six {
			break // never used, and those behind it neither
		}
		h.Namelen = unix.SizeofSockaddrInet6
		h.SetControllen(int(unsafe.Sizeof(datagramControl{})))
	}
	n, _, errno := syscall.Syscall6(unix.SYS_RECVMMSG, uintptr(k.fd), uintptr(unsafe.Pointer(&k.msgs[0])), batchSize, unix.MSG_WAITFORONE, 0, 0)
	if errno != 0 {
		return 0, errno
	}
	return int(n), 0
}

// stamp is when the kernel got datagram i.
func (k *kernelSocket) stamp(i int) int64 { return k.ctls[i].stamp(int(k.msgs[i].hdr.Controllen)) }

// stamp reads a control message of so many bytes: when the kernel got something, in
// nanoseconds of Unix time, 0 when it does not say.
func (c *control) stamp(size int) int64 {
	if size < int(unsafe.Sizeof(*c)) || c.hdr.Level != unix.SOL_SOCKET || c.hdr.Type != unix.SO_TIMESTAMPNS {
		return 0
	}
	return c.time.Nano()
}

// send gives b to the kernel at once or returns why not: EAGAIN when the send
// buffer is full, EMSGSIZE beyond 65507 bytes.
func (k *kernelSocket) send(b []byte, to netip.AddrPort, local netip.Addr) error {
	var name rawudp.Name
	size := rawudp.Put(&name, to, k.six)
	if size == 0 {
		return &net.AddrError{Err: "address family does not match the socket", Addr: to.String()}
	}
	if !k.enter() {
		return net.ErrClosed
	}
	defer k.leave()
	// The local address may have moved to another host, or be the public side of a NAT.
	if local.IsValid() && k.sendFrom(b, &name, size, local) {
		return nil
	}
	return rawudp.Send(k.fd, b, &name, size)
}

// enter keeps the descriptor from being closed, and given to another file, under
// a system call.
func (k *kernelSocket) enter() bool {
	// A count of zero must stay zero, or leave would close the descriptor a second time.
	for refs := k.refs.Load(); refs > 0 && !k.closed.Load(); refs = k.refs.Load() {
		if k.refs.CompareAndSwap(refs, refs+1) {
			return true
		}
	}
	return false
}

func (k *kernelSocket) leave() {
	if k.refs.Add(-1) == 0 {
		unix.Close(k.fd)
	}
}

// close wakes the reader; the descriptor goes when the last one inside leaves.
func (k *kernelSocket) close() {
	if !k.closed.Swap(true) {
		unix.Shutdown(k.fd, unix.SHUT_RD) // ENOTCONN, and yet it wakes
		k.leave()
	}
}

// drops is the socket's SK_MEMINFO_DROPS: datagrams that found its buffer full,
// a 32-bit count that wraps.
func (k *kernelSocket) drops() uint32 {
	if !k.enter() {
		return 0
	}
	defer k.leave()
	return memInfo(uintptr(k.fd))[unix.SK_MEMINFO_DROPS]
}

// memInfo is a socket's SO_MEMINFO; what the kernel does not say is 0.
func memInfo(fd uintptr) (info [unix.SK_MEMINFO_VARS]uint32) {
	size := uint32(unsafe.Sizeof(info))
	syscall.RawSyscall6(unix.SYS_GETSOCKOPT, fd, unix.SOL_SOCKET, unix.SO_MEMINFO, uintptr(unsafe.Pointer(&info)), uintptr(unsafe.Pointer(&size)), 0)
	return info
}
