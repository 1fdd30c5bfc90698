package transport

import (
	"bytes"
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net"
	"net/netip"
	"strings"
	"time"
)

// admitProxied reads the PROXY protocol header of a load balancer's connection, then admits the
// connection as one of the client that the header names.
func (l *Layer) admitProxied(i uint8, nc net.Conn, balancer netip.AddrPort) {
	pending := place{whose: "PROXY protocol", own: true}
	if _, _, ok := l.conns.caps.move(place{}, pending, l.o.MaxConns, l.o.MaxConns); !ok {
		l.counters.ConnsRefused.Add(1)
		nc.Close()
		return
	}
	l.wg.Go(func() {
		stop := context.AfterFunc(l.ctx, func() { nc.Close() })
		_ = nc.SetReadDeadline(time.Now().Add(l.o.ReadTimeout)) // if it fails, so does the read
		client, err := readProxyHeader(nc)
		stop()
		l.conns.caps.leave(pending)
		switch {
		case err != nil:
			nc.Close()
			if errors.Is(err, errProxyHeader) && l.badProxyHeaders.Add(1)%1000 == 1 { // every connection may have one
				l.o.Logf(int(slog.LevelWarn), "missing or invalid PROXY protocol header from the load balancer", "listener", l.ports[i].Name, "peer", balancer.String(), "error", err)
			}
		case client.IsValid():
			l.admit(i, nc, client)
		default: // the load balancer's own connection, such as a health check
			l.admit(i, nc, balancer)
		}
	})
}

var errProxyHeader = errors.New("invalid PROXY protocol header")

const (
	proxyV2Signature = "\r\n\r\n\x00\r\nQUIT\n"
	maxProxyV1       = 107 // bytes, with the line end
)

// readProxyHeader reads a header of version 1 or 2 of HAProxy's PROXY protocol and returns the
// client's address, or the zero value if it names none. It reads no byte beyond the header,
// because the rest of the connection is read from its descriptor.
func readProxyHeader(r io.Reader) (netip.AddrPort, error) {
	start := make([]byte, len(proxyV2Signature), maxProxyV1) // no header is shorter
	if _, err := io.ReadFull(r, start); err != nil {
		return netip.AddrPort{}, err
	}
	switch {
	case string(start) == proxyV2Signature:
		return readProxyV2(r)
	case bytes.HasPrefix(start, []byte("PROXY ")):
		return readProxyV1(r, start)
	}
	return netip.AddrPort{}, fmt.Errorf("%w: the connection begins with %q", errProxyHeader, start)
}

// readProxyV1 reads the rest of a line such as "PROXY TCP4 192.0.2.7 192.0.2.1 40000 5060".
func readProxyV1(r io.Reader, line []byte) (netip.AddrPort, error) {
	for !bytes.HasSuffix(line, []byte("\r\n")) {
		if len(line) == maxProxyV1 {
			return netip.AddrPort{}, fmt.Errorf("%w: line is too long", errProxyHeader)
		}
		line = line[:len(line)+1]
		if _, err := io.ReadFull(r, line[len(line)-1:]); err != nil {
			return netip.AddrPort{}, err
		}
	}
	f := strings.Split(string(line[:len(line)-2]), " ")
	if f[1] == "UNKNOWN" {
		return netip.AddrPort{}, nil
	}
	if len(f) == 6 {
		client, err := netip.ParseAddrPort(net.JoinHostPort(f[2], f[4]))
		if a := client.Addr(); err == nil && a.Zone() == "" && (f[1] == "TCP4" && a.Is4() || f[1] == "TCP6" && a.Is6()) {
			return unmap(client), nil
		}
	}
	return netip.AddrPort{}, fmt.Errorf("%w: %q", errProxyHeader, line)
}

// readProxyV2 reads what follows the signature. Extensions (TLVs) are skipped.
func readProxyV2(r io.Reader) (netip.AddrPort, error) {
	const local, proxy, unspecified, tcp4, tcp6 = 0x20, 0x21, 0x00, 0x11, 0x21
	var head [4]byte
	if _, err := io.ReadFull(r, head[:]); err != nil {
		return netip.AddrPort{}, err
	}
	command, family, body := head[0], head[1], make([]byte, binary.BigEndian.Uint16(head[2:]))
	if _, err := io.ReadFull(r, body); err != nil {
		return netip.AddrPort{}, err
	}
	size := 4
	if family == tcp6 {
		size = 16
	}
	switch {
	case command == local, command == proxy && family == unspecified:
		return netip.AddrPort{}, nil
	case command != proxy, family != tcp4 && family != tcp6, len(body) < 2*size+4:
		return netip.AddrPort{}, fmt.Errorf("%w: command %#x, family %#x, %d bytes", errProxyHeader, command, family, len(body))
	}
	addr, _ := netip.AddrFromSlice(body[:size])
	return netip.AddrPortFrom(addr.Unmap(), binary.BigEndian.Uint16(body[2*size:])), nil
}
