//go:build linux && (amd64 || arm64)

package transport

import (
	"errors"
	"io"
	"os"
	"syscall"
	"unsafe"

	"golang.org/x/sys/unix"
)

// inlet reads a connection by recvmsg(2), which unlike the read of package net says
// when the bytes came: how long they lay there is how far behind this edge is.
type inlet struct {
	hdr   unix.Msghdr
	iov   unix.Iovec
	ctl   control
	n     int
	errno syscall.Errno
	recv  func(fd uintptr) bool

	drained  bool // the last read left nothing in the kernel
	noWait   bool // see readOn
	enlarged bool
}

// newInlet asks for stamps; where there are none package net may as well read.
func newInlet(raw syscall.RawConn) *inlet {
	var refused error
	if err := raw.Control(func(fd uintptr) {
		refused = unix.SetsockoptInt(int(fd), unix.SOL_SOCKET, unix.SO_TIMESTAMPNS, 1)
	}); err != nil || refused != nil {
		return nil
	}
	in := &inlet{}
	in.hdr.Iov = &in.iov
	in.hdr.SetIovlen(1)
	in.hdr.Control = (*byte)(unsafe.Pointer(&in.ctl))
	in.recv = in.once
	return in
}

// once is false when the poller has to wait. Receiving never does, so Go's scheduler
// is told nothing.
func (in *inlet) once(fd uintptr) bool {
	for {
		in.hdr.SetControllen(int(unsafe.Sizeof(in.ctl)))
		n, _, errno := syscall.RawSyscall(unix.SYS_RECVMSG, fd, uintptr(unsafe.Pointer(&in.hdr)), unix.MSG_DONTWAIT)
		if errno != unix.EINTR {
			in.n, in.errno = int(n), errno
			return errno != unix.EAGAIN || in.noWait
		}
	}
}

func (in *inlet) read(raw syscall.RawConn, b []byte) (int, error) {
	if in.noWait && in.drained {
		return 0, os.ErrDeadlineExceeded
	}
	in.iov.Base = unsafe.SliceData(b)
	in.iov.SetLen(len(b))
	err := raw.Read(in.recv)
	in.iov.Base, in.drained = nil, in.n < len(b)
	switch {
	case err != nil:
		return 0, err
	case in.errno == unix.EAGAIN:
		return 0, os.ErrDeadlineExceeded
	case in.errno != 0:
		return 0, os.NewSyscallError("recvmsg", in.errno)
	case in.n == 0:
		return 0, io.EOF
	}
	return in.n, nil
}

// readOn fills b with the further TLS records that have arrived, and waits for none. Where the inlet
// would wait it reports a timeout, after which crypto/tls can go on in the middle of a record.
func (in *inlet) readOn(secure io.Reader, b []byte) (n int, err error) {
	in.noWait = true
	defer func() { in.noWait = false }()
	for n < len(b) && err == nil {
		var more int
		more, err = secure.Read(b[n:])
		n += more
	}
	if errors.Is(err, os.ErrDeadlineExceeded) {
		return n, nil // the next read sees a real deadline again
	}
	return n, err
}

func (in *inlet) stamp() int64 { return in.ctl.stamp(int(in.hdr.Controllen)) }

// full says whether more than half of the receive buffer is in use. From there on TCP holds the
// sender back, and messages queue up at the peer, where their wait cannot be seen. The kernel sizes
// the buffer for the round trip, often a few milliseconds of work, so it is enlarged first.
func (in *inlet) full(raw syscall.RawConn) (full bool) {
	_ = raw.Control(func(fd uintptr) {
		info := memInfo(fd)
		full = info[unix.SK_MEMINFO_RMEM_ALLOC] > info[unix.SK_MEMINFO_RCVBUF]/2
		if full && !in.enlarged {
			// Linux makes room for a low-water mark, within net.ipv4.tcp_rmem, and keeps the room.
			// SO_RCVBUF would be cut down to net.core.rmem_max.
			_ = unix.SetsockoptInt(int(fd), unix.SOL_SOCKET, unix.SO_RCVLOWAT, socketBuffer)
			_ = unix.SetsockoptInt(int(fd), unix.SOL_SOCKET, unix.SO_RCVLOWAT, 1)
			full, in.enlarged = false, true
		}
	})
	return full
}
