package churn

import (
	"io"
	"net"
	"sync"
	"testing"
)

// relay forwards TCP connections to one address. While it is cut, it drops all data without
// closing connections, as a partition does.
type relay struct {
	addr string

	mu    sync.Mutex
	cut   bool
	conns []net.Conn
}

func newRelay(t *testing.T, to string) *relay {
	t.Helper()
	l, err := new(net.ListenConfig).Listen(t.Context(), "tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	r := &relay{addr: l.Addr().String()}
	t.Cleanup(func() { _ = l.Close(); r.setCut(false) })
	go func() {
		for {
			client, err := l.Accept()
			if err != nil {
				return
			}
			server, err := new(net.Dialer).DialContext(t.Context(), "tcp", to)
			if err != nil {
				_ = client.Close()
				continue
			}
			r.mu.Lock()
			r.conns = append(r.conns, client, server)
			r.mu.Unlock()
			go r.forward(client, server)
			go r.forward(server, client)
		}
	}()
	return r
}

func (r *relay) forward(to, from net.Conn) {
	defer to.Close()
	_, _ = io.Copy(writerFunc(func(p []byte) (int, error) {
		r.mu.Lock()
		cut := r.cut
		r.mu.Unlock()
		if cut {
			return len(p), nil
		}
		return to.Write(p)
	}), from)
}

type writerFunc func([]byte) (int, error)

func (f writerFunc) Write(p []byte) (int, error) { return f(p) }

// setCut starts or ends a partition. Ending it closes the connections, which have lost data.
func (r *relay) setCut(cut bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.cut = cut; !cut {
		for _, c := range r.conns {
			_ = c.Close()
		}
		r.conns = nil
	}
}
