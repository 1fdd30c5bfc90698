//go:build linux && (amd64 || arm64)

package transport

import (
	"syscall"
	"unsafe"

	"golang.org/x/sys/unix"

	"github.com/speakops/sipedge/sipedge/internal/rawudp"
)

// sendArgs is the arguments of sendmmsg(2), one header for each bundle.
type sendArgs struct {
	headers [2 * batchSize]mmsghdr // an INVITE causes two datagrams
	names   [2 * batchSize]rawudp.Name
	splits  [2 * batchSize]segmentSize
	iovs    []unix.Iovec
}

// segmentSize is the control message that has the kernel split a packet (UDP_SEGMENT of udp(7)).
type segmentSize struct {
	hdr  unix.Cmsghdr
	size uint16
}

// canSplit asks whether the kernel knows UDP_SEGMENT. Before Linux 4.18 it would ignore the control
// message, and send a bundle as one datagram.
func canSplit(fd int) bool {
	_, err := unix.GetsockoptInt(fd, unix.SOL_UDP, unix.UDP_SEGMENT)
	return err == nil
}

// fill writes the headers of the first bundles, and says of how many. It stops before a peer that a
// socket of this family cannot reach.
func (a *sendArgs) fill(bundles []bundle, six bool) int {
	bundles, a.iovs = bundles[:min(len(bundles), len(a.headers))], a.iovs[:0]
	for i, b := range bundles {
		size := rawudp.Put(&a.names[i], b.to, six)
		if size == 0 {
			return i
		}
		first := len(a.iovs)
		for _, d := range b.datagrams {
			a.iovs = append(a.iovs, unix.Iovec{Base: unsafe.SliceData(d), Len: uint64(len(d))})
		}
		h := &a.headers[i].hdr
		*h = unix.Msghdr{Name: (*byte)(unsafe.Pointer(&a.names[i])), Namelen: uint32(size), Iov: &a.iovs[first], Iovlen: uint64(len(b.datagrams))}
		if len(b.datagrams) > 1 {
			a.splits[i] = segmentSize{unix.Cmsghdr{Len: uint64(unix.CmsgLen(2)), Level: unix.SOL_UDP, Type: unix.UDP_SEGMENT}, uint16(len(b.datagrams[0]))}
			h.Control, h.Controllen = (*byte)(unsafe.Pointer(&a.splits[i])), uint64(unix.CmsgSpace(2))
		}
	}
	return len(bundles)
}

// sendMany gives the first of these bundles to the kernel by one system call, and says how many
// it has taken. Only one goroutine calls it at a time.
func (k *kernelSocket) sendMany(bundles []bundle) int {
	n := k.out.fill(bundles, k.six)
	if !k.enter() {
		return 0
	}
	defer k.leave()
	sent, _, errno := syscall.RawSyscall6(unix.SYS_SENDMMSG, uintptr(k.fd), uintptr(unsafe.Pointer(&k.out.headers[0])), uintptr(n), unix.MSG_DONTWAIT, 0, 0)
	if errno != 0 {
		return 0
	}
	return int(sent)
}
