package sipedge

import (
	"context"
	"crypto/rand"
	"encoding/hex"
	"errors"
	"fmt"
	"slices"

	"github.com/speakops/sipedge/sipedge/gateway"
	"github.com/speakops/sipedge/sipedge/message"
)

// asker sends the gateways' OPTIONS probes with client transactions of our own.
type asker struct{ e *Edge }

// Ask implements gateway.Asker.
func (a asker) Ask(ctx context.Context, t gateway.Target, index int) (int, error) {
	e := a.e
	top := e.topology.Load()
	if index >= len(top.gateways) {
		return 0, errors.New("edge is starting")
	}
	h := top.gateways[index]
	return e.sendProbe(ctx, top, t, h, h.uri)
}

// sendProbe sends OPTIONS for sip:server to a target of h and returns the final status code.
func (e *Edge) sendProbe(ctx context.Context, top *topology, t gateway.Target, h *gatewayPeer, server []byte) (int, error) {
	out := top.listenerFor(h.route.listener, t.Proto, t.Addr.Addr())
	if out < 0 {
		return 0, fmt.Errorf("no %s listener to probe from", t.Proto)
	}
	contact := string(top.border.Listeners[out].Contact(false, "probe"))
	req := message.Request{
		Method: message.OPTIONS, URI: append([]byte("sip:"), server...), From: []byte(contact + ";tag=" + randomText(6)), To: slices.Concat([]byte("<sip:"), server, []byte(">")),
		CallID: []byte(randomText(12)), CSeq: 1, Extra: []byte("Contact: " + contact + "\r\nAccept: application/sdp\r\n"),
	}
	answer, auth := make(chan int, 1), h.egress.Credentials.NewAuthenticator()
	s := e.shardOf(req.CallID)
	func() {
		now := e.now()
		s.mu.Lock()
		defer s.finishStep(now)
		s.sendOwn(&req, nextHop{addr: t.Addr, proto: t.Proto, tls: t.TLS, listener: out}, ownOptions{auth: auth, done: func(code int) {
			select {
			case answer <- code:
			default:
			}
		}}, now)
	}()
	select {
	case code := <-answer:
		switch {
		case code == 0:
			return 0, errors.New("no response")
		case auth.Rejected():
			return 401, gateway.ErrUnauthorized
		case auth.Retries() > 0 && code == 403:
			return code, gateway.ErrUnauthorized
		}
		return code, nil
	case <-ctx.Done():
		return 0, ctx.Err()
	}
}

func randomText(n int) string {
	b := make([]byte, n)
	rand.Read(b)
	return hex.EncodeToString(b)
}
