//go:build linux && (amd64 || arm64)

package transport

import (
	"syscall"
	"unsafe"

	"golang.org/x/sys/unix"

	"github.com/speakops/sipedge/sipedge/internal/rawudp"
)

// sendArgs holds the arguments of sendmmsg(2), one header for each datagram.
type sendArgs struct {
	headers [2 * batchSize]mmsghdr // an INVITE causes two datagrams
	names   [2 * batchSize]rawudp.Name
	iovs    [2 * batchSize]unix.Iovec
	infos   [2 * batchSize]packetInfo
}

// fill writes the headers of the first messages and returns their number. It stops before a peer
// that a socket of this family cannot reach.
func (a *sendArgs) fill(bytes []byte, messages []outgoing, six bool) int {
	messages = messages[:min(len(messages), len(a.headers))]
	for i, m := range messages {
		size := rawudp.Put(&a.names[i], m.to, six)
		if size == 0 {
			return i
		}
		a.iovs[i], bytes = unix.Iovec{Base: unsafe.SliceData(bytes), Len: uint64(m.size)}, bytes[m.size:]
		a.headers[i].hdr = unix.Msghdr{Name: (*byte)(unsafe.Pointer(&a.names[i])), Namelen: uint32(size), Iov: &a.iovs[i], Iovlen: 1}
		if m.local.IsValid() {
			a.infos[i].attach(&a.headers[i].hdr, m.local, six)
		}
	}
	return len(messages)
}

// sendMany passes the first messages to the kernel in one system call and returns how many it
// accepted. Only one goroutine calls it at a time.
//
// It does not use UDP segmentation offload, which saves under 2% with messages of varying
// sizes and hides them from packet captures on the host.
func (k *kernelSocket) sendMany(bytes []byte, messages []outgoing) int {
	n := k.out.fill(bytes, messages, k.six)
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
