//go:build !linux || !(amd64 || arm64)

package transport

import (
	"errors"
	"io"
	"net"
	"net/netip"
	"syscall"
)

// kernelSocket is what Linux has; elsewhere package net reads and sends.
type kernelSocket struct{}

// takeOver asks for large buffers, takes what the system gives, and leaves the
// socket with package net.
func takeOver(c *net.UDPConn, receiveBuffer int) (*kernelSocket, error) {
	c.SetReadBuffer(receiveBuffer)
	c.SetWriteBuffer(socketBuffer)
	return nil, nil
}

func (*kernelSocket) read(func([]datagram)) error                   { return errors.ErrUnsupported }
func (*kernelSocket) send([]byte, netip.AddrPort, netip.Addr) error { return errors.ErrUnsupported }
func (*kernelSocket) sendMany([]byte, []outgoing) int               { return 0 }
func (*kernelSocket) room() int                                     { return 0 }
func (*kernelSocket) drops() uint32                                 { return 0 }
func (*kernelSocket) close()                                        {}

func sharePort(syscall.RawConn) error {
	return errors.New("multiple sockets on one port require Linux; set the \"sockets\" key to 1")
}

// inlet is what Linux has; elsewhere package net reads.
type inlet struct{}

func newInlet(syscall.RawConn) *inlet                    { return nil }
func (*inlet) read(syscall.RawConn, []byte) (int, error) { return 0, errors.ErrUnsupported }
func (*inlet) readOn(io.Reader, []byte) (int, error)     { return 0, nil }
func (*inlet) stamp() int64                              { return 0 }
func (*inlet) full(syscall.RawConn) bool                 { return false }
