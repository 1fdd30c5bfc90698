//go:build linux && (amd64 || arm64)

package main

import (
	"bufio"
	"fmt"
	"io"
	"net"
	"net/netip"
	"os"
	"os/exec"
	"strings"

	"github.com/speakops/sipedge/sipedge/media"
	"github.com/speakops/sipedge/sipedge/media/quality"
	"github.com/speakops/sipedge/sipedge/media/sdp"
)

// child is this program as a relay in a process of its own, so that its CPU time
// is nobody else's. It reads "a b suite" and writes "toA toB key", a line each.
type child struct {
	cmd *exec.Cmd
	in  io.WriteCloser
	out *bufio.Reader
}

func startChild(kind string) (*child, error) {
	self, err := os.Executable()
	if err != nil {
		return nil, err
	}
	c := &child{cmd: exec.Command(self, "-child", kind)}
	c.cmd.Stderr = os.Stderr
	if c.in, err = c.cmd.StdinPipe(); err != nil {
		return nil, err
	}
	out, err := c.cmd.StdoutPipe()
	if err != nil {
		return nil, err
	}
	c.out = bufio.NewReader(out)
	return c, c.cmd.Start()
}

func (c *child) join(a, b netip.AddrPort, s suite) (joined, error) {
	if _, err := fmt.Fprintf(c.in, "%s %s %q\n", a, b, s); err != nil {
		return joined{}, err
	}
	line, err := c.out.ReadString('\n')
	if err != nil {
		return joined{}, err
	}
	var x, y, key string
	if _, err = fmt.Sscanf(line, "%s %s %q", &x, &y, &key); err != nil {
		return joined{}, fmt.Errorf("%q: %w", line, err)
	}
	return joined{netip.MustParseAddrPort(x), netip.MustParseAddrPort(y), key}, nil
}

func (c *child) pid() int { return c.cmd.Process.Pid }

func (c *child) close() {
	c.in.Close()
	_ = c.cmd.Wait()
}

// serve is the other side of child: until its input ends.
func serve(kind string) {
	join := floorJoin
	if kind, realtime := strings.CutSuffix(kind, realtimeMark); kind == "sipedge" {
		o := media.Options{V4: home, First: 20000, Last: 31999, Realtime: media.Never}
		if realtime {
			o.Realtime = media.Must
		}
		r, err := media.Open(o)
		if err != nil {
			fmt.Fprintln(os.Stderr, err)
			os.Exit(1)
		}
		defer r.Close()
		join = func(a, b netip.AddrPort, s suite) (joined, error) { return edgeJoin(r, a, b, s) }
	}
	in := bufio.NewScanner(os.Stdin)
	for in.Scan() {
		var x, y, s string
		if _, err := fmt.Sscanf(in.Text(), "%s %s %q", &x, &y, &s); err != nil {
			fmt.Println(err)
			continue
		}
		call, err := join(netip.MustParseAddrPort(x), netip.MustParseAddrPort(y), suite(s))
		if err != nil {
			fmt.Println(err)
			continue
		}
		fmt.Printf("%s %s %q\n", call.toA, call.toB, call.key)
	}
}

// edgeJoin sets a call up as an INVITE and its 200 do.
func edgeJoin(r *media.Relay, a, b netip.AddrPort, crypto suite) (joined, error) {
	caller := media.Side{Addr: home, Policy: sdp.Policy{Loopback: true}}
	callee := caller
	if crypto != "" {
		callee.SRTP = media.SRTPNever
	}
	s, err := r.Session(nil, caller, callee)
	if err != nil {
		return joined{}, err
	}
	offer, err := s.Offer(quality.Caller, 1, false, crypto.offer(a), nil)
	if err != nil {
		return joined{}, err
	}
	answer, err := s.Answer(quality.Callee, true, true, describe(b), nil)
	return joined{place(answer), place(offer), keyIn(answer)}, err
}

func describe(at netip.AddrPort) []byte {
	return fmt.Appendf(nil, "v=0\r\no=- 1 1 IN IP4 %s\r\ns=-\r\nc=IN IP4 %s\r\nt=0 0\r\nm=audio %d RTP/AVP 0\r\na=rtpmap:0 PCMU/8000\r\na=sendrecv\r\n", at.Addr(), at.Addr(), at.Port())
}

func place(body []byte) netip.AddrPort {
	var d sdp.Description
	if d.Read(body) != nil || len(d.Media) == 0 {
		return netip.AddrPort{}
	}
	return netip.AddrPortFrom(d.Media[0].Addr, d.Media[0].Port)
}

// floorJoin is the least a Go program does: two sockets per call, a goroutine
// each, no look at what passes.
func floorJoin(a, b netip.AddrPort, _ suite) (call joined, err error) {
	first, err := net.ListenUDP("udp4", net.UDPAddrFromAddrPort(netip.AddrPortFrom(home, 0)))
	if err != nil {
		return
	}
	second, err := net.ListenUDP("udp4", net.UDPAddrFromAddrPort(netip.AddrPortFrom(home, 0)))
	if err != nil {
		return
	}
	pass := func(from, out *net.UDPConn, to netip.AddrPort) {
		buf := make([]byte, 2048)
		for {
			n, _, err := from.ReadFromUDPAddrPort(buf)
			if err != nil {
				return
			}
			_, _ = out.WriteToUDPAddrPort(buf[:n], to)
		}
	}
	go pass(first, second, b)
	go pass(second, first, a)
	return joined{toA: first.LocalAddr().(*net.UDPAddr).AddrPort(), toB: second.LocalAddr().(*net.UDPAddr).AddrPort()}, nil
}
