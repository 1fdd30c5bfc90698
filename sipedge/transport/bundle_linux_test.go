package transport

import (
	"net"
	"net/netip"
	"strings"
	"testing"
	"time"

	"golang.org/x/sys/unix"
)

// busyLayer has a socket that bundles for as long as a test takes.
func busyLayer(t *testing.T, listener string) *Layer {
	l := start(t, Options{Listeners: listeners(listener), Unsent: func(f Flow, why error) { t.Errorf("not sent to %v: %v", f.Peer, why) }}, &recorder{})
	l.ports[0].sockets[0].bundler = bundler{second: time.Now().Add(time.Hour), counted: bundleFrom}
	return l
}

func sendTogether(t *testing.T, l *Layer, f Flow, datagrams ...string) {
	t.Helper()
	l.batch.begin()
	defer l.batch.end()
	for _, one := range datagrams {
		mustSend(t, l, f, one)
	}
}

// showBundles has a peer read each bundle as the kernel was given it.
func showBundles(t *testing.T, peer *net.UDPConn) {
	raw, _ := peer.SyscallConn()
	raw.Control(func(fd uintptr) {
		if err := unix.SetsockoptInt(int(fd), unix.SOL_UDP, unix.UDP_GRO, 1); err != nil {
			t.Error(err)
		}
	})
}

func TestAPeerGetsTheDatagramsOfBundles(t *testing.T) {
	datagrams := []string{"aa", "bb", "c", "dd", "eee", strings.Repeat("f", maxSegment+1), "g"}
	for _, listener := range []string{"udp 127.0.0.1:0", "udp [::1]:0"} {
		t.Run(listener, func(t *testing.T) {
			l := busyLayer(t, listener)
			c, f := udpPeer(t, l)
			sendTogether(t, l, f, datagrams...)
			mustRead(t, c, datagrams...)
			showBundles(t, c)
			sendTogether(t, l, f, datagrams...)
			mustRead(t, c, append([]string{"aabbc"}, datagrams[3:]...)...)
		})
	}
}

func TestTheFirstBundleIsLogged(t *testing.T) {
	l := busyLayer(t, "udp 127.0.0.1:0")
	var logged []string
	l.o.Logf = func(_ int, msg string, _ ...any) { logged = append(logged, msg) }
	_, f := udpPeer(t, l)
	sendTogether(t, l, f, "aa", "bb")
	sendTogether(t, l, f, "aa", "bb")
	if len(logged) != 1 || !strings.Contains(logged[0], "tx-udp-segmentation off") {
		t.Errorf("logged %q, want one line that says how to capture", logged)
	}
}

func TestAQuietSocketSendsNoBundles(t *testing.T) {
	l := start(t, Options{Listeners: listeners("udp 127.0.0.1:0")}, &recorder{})
	c, f := udpPeer(t, l)
	showBundles(t, c)
	sendTogether(t, l, f, "aa", "bb")
	mustRead(t, c, "aa", "bb")
}

// A kernel without UDP_SEGMENT would send a bundle as one datagram, and the peer would read only its first message.
func TestAnOldKernelGetsNoBundles(t *testing.T) {
	l := busyLayer(t, "udp 127.0.0.1:0")
	l.ports[0].sockets[0].kernel.splits = false
	c, f := udpPeer(t, l)
	showBundles(t, c)
	sendTogether(t, l, f, "aa", "bb")
	mustRead(t, c, "aa", "bb")
}

func TestEachDatagramOfAFailedBundleIsReported(t *testing.T) {
	l := busyLayer(t, "udp 127.0.0.1:0")
	unsent := 0
	l.o.Unsent = func(Flow, error) { unsent++ }
	sendTogether(t, l, Flow{Peer: netip.MustParseAddrPort("127.0.0.1:0")}, "aa", "bb", "cc")
	if unsent != 3 {
		t.Errorf("%d datagrams were reported, want 3", unsent)
	}
	if !l.ports[0].sockets[0].bundler.pays(1, time.Now()) {
		t.Error("a peer that cannot be reached has ended bundling for all peers")
	}
}

func TestARefusedBundleLeavesAsDatagrams(t *testing.T) {
	l := busyLayer(t, "udp 127.0.0.1:0")
	c, f := udpPeer(t, l)
	showBundles(t, c)
	for _, noChecksums := range []int{1, 0} { // without them the kernel refuses bundles; the socket remembers that
		if err := unix.SetsockoptInt(l.ports[0].sockets[0].kernel.fd, unix.SOL_SOCKET, unix.SO_NO_CHECK, noChecksums); err != nil {
			t.Fatal(err)
		}
		sendTogether(t, l, f, "aa", "bb", "ccc", "ddd")
		mustRead(t, c, "aa", "bb", "ccc", "ddd")
	}
}
