//go:build linux && (amd64 || arm64)

package transport

import (
	"net/netip"
	"syscall"
	"unsafe"

	"golang.org/x/sys/unix"

	"github.com/speakops/sipedge/sipedge/internal/rawudp"
)

// packetInfo is an IP_PKTINFO or IPV6_PKTINFO control message: the local address of a datagram.
// IPv6 sockets use the latter for IPv4 peers too, with a mapped address.
type packetInfo struct {
	hdr  unix.Cmsghdr
	data [24]byte // in_pktinfo has the address at 4, in6_pktinfo at 0
}

// datagramControl receives the control messages of a datagram, in the kernel's order.
type datagramControl struct {
	control
	info packetInfo
}

// receivePacketInfo makes the kernel report the local address of each datagram.
func (k *kernelSocket) receivePacketInfo() error {
	if k.six {
		return unix.SetsockoptInt(k.fd, unix.IPPROTO_IPV6, unix.IPV6_RECVPKTINFO, 1)
	}
	return unix.SetsockoptInt(k.fd, unix.IPPROTO_IP, unix.IP_PKTINFO, 1)
}

// local returns the local address in size bytes of control messages, or the zero address.
func (c *datagramControl) local(size int) netip.Addr {
	info := &c.info
	if c.hdr.Level == unix.SOL_SOCKET {
		size -= int(unsafe.Sizeof(c.control))
	} else { // no timestamp comes first
		info = (*packetInfo)(unsafe.Pointer(c))
	}
	switch {
	case size < unix.CmsgLen(unix.SizeofInet4Pktinfo):
	case info.hdr.Level == unix.IPPROTO_IP && info.hdr.Type == unix.IP_PKTINFO:
		return netip.AddrFrom4([4]byte(info.data[4:]))
	case info.hdr.Level == unix.IPPROTO_IPV6 && info.hdr.Type == unix.IPV6_PKTINFO:
		return netip.AddrFrom16([16]byte(info.data[:])).Unmap()
	}
	return netip.Addr{}
}

// attach makes local the source address of the datagram that h describes.
func (p *packetInfo) attach(h *unix.Msghdr, local netip.Addr, six bool) {
	addr, size := local.As16(), unix.SizeofInet4Pktinfo
	if six {
		*p, size = packetInfo{hdr: unix.Cmsghdr{Level: unix.IPPROTO_IPV6, Type: unix.IPV6_PKTINFO}}, unix.SizeofInet6Pktinfo
		copy(p.data[:], addr[:])
	} else {
		*p = packetInfo{hdr: unix.Cmsghdr{Level: unix.IPPROTO_IP, Type: unix.IP_PKTINFO}}
		copy(p.data[4:], addr[12:])
	}
	p.hdr.SetLen(unix.CmsgLen(size))
	h.Control, h.Controllen = (*byte)(unsafe.Pointer(p)), uint64(unix.CmsgSpace(size))
}

// sendFrom sends b from a local address and reports whether the kernel accepted it.
func (k *kernelSocket) sendFrom(b []byte, to *rawudp.Name, size uintptr, local netip.Addr) bool {
	var info packetInfo
	name, iov := *to, unix.Iovec{Base: unsafe.SliceData(b), Len: uint64(len(b))}
	h := unix.Msghdr{Name: (*byte)(unsafe.Pointer(&name)), Namelen: uint32(size), Iov: &iov, Iovlen: 1}
	info.attach(&h, local, k.six)
	_, _, errno := syscall.RawSyscall(unix.SYS_SENDMSG, uintptr(k.fd), uintptr(unsafe.Pointer(&h)), unix.MSG_DONTWAIT)
	return errno == 0
}
