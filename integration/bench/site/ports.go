package site

import (
	"fmt"
	"net"
	"os"
	"sync/atomic"
)

// Ports are given out in blocks, since SIPp binds further ones beside that for SIP. They lie below
// those that the system gives to outgoing connections, which would take them meanwhile.
const (
	firstPort  = 20_000
	portBlock  = 8
	portBlocks = 1375
)

// blocksGiven keeps two sites of one run from getting a port that neither has bound yet.
var blocksGiven atomic.Int64

// freePort is the first port of a block that nobody has, for UDP and TCP.
func freePort() (int, error) {
	for range portBlocks {
		port := firstPort + (os.Getpid()*101+int(blocksGiven.Add(1)))%portBlocks*portBlock
		if blockIsFree(port) {
			return port, nil
		}
	}
	return 0, fmt.Errorf("no free port between %d and %d of 127.0.0.1", firstPort, firstPort+portBlocks*portBlock)
}

func blockIsFree(first int) bool {
	for port := first; port < first+portBlock; port++ {
		t, err := net.Listen("tcp4", addr(port))
		if err != nil {
			return false
		}
		_ = t.Close()
		u, err := net.ListenPacket("udp4", addr(port))
		if err != nil {
			return false
		}
		_ = u.Close()
	}
	return true
}
