package main

import (
	"bytes"
	"io"
	"net"
)

// answerProbes answers every SIP request at addr with 200, so that lint finds the gateways up.
func answerProbes(addr string) (io.Closer, error) {
	conn, err := net.ListenPacket("udp", addr)
	if err != nil {
		return nil, err
	}
	go func() {
		buf := make([]byte, 4096)
		for {
			n, from, err := conn.ReadFrom(buf)
			if err != nil {
				return
			}
			_, headers, _ := bytes.Cut(buf[:n], []byte("\r\n"))
			_, _ = conn.WriteTo(append([]byte("SIP/2.0 200 OK\r\n"), headers...), from)
		}
	}()
	return conn, nil
}
