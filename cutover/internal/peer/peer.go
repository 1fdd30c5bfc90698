// Package peer lets the edges of a fleet call each other without Redis.
//
// A call is an HTTP POST whose JSON body is encrypted and authenticated with a key derived from
// the site key (edge.token_keys), so it needs neither TLS nor tokens. A response is bound to its
// request. A request can be replayed: handlers must be idempotent or check freshness themselves.
package peer

import (
	"bytes"
	"context"
	"crypto/aes"
	"crypto/cipher"
	"crypto/hkdf"
	"crypto/sha256"
	"crypto/tls"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"strings"
	"time"
)

// Path is the prefix of all peer requests.
const Path = "/peer/"

const (
	maxMessage  = 4 << 20
	maxInFlight = 64 // requests whose bodies are being read or handled
)

// ErrWrongKey means that the other edge has none of this edge's site keys.
var ErrWrongKey = errors.New("it rejected this edge's token key; give all edges the same edge.token_keys")

// Network sends and receives peer calls. It is safe for concurrent use once its methods are
// registered.
type Network struct {
	keys     func() [][32]byte
	client   *http.Client
	methods  map[string]func(ctx context.Context, request []byte) (any, error)
	inFlight chan struct{}
}

// New returns a Network. keys returns the current site keys: the first seals, and any opens.
func New(keys func() [][32]byte) *Network {
	transport := &http.Transport{
		IdleConnTimeout: 30 * time.Second,
		TLSClientConfig: &tls.Config{InsecureSkipVerify: true}, //nolint:gosec // the site key authenticates both ends
	}
	noRedirect := func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }
	return &Network{keys: keys, client: &http.Client{Transport: transport, CheckRedirect: noRedirect},
		methods: map[string]func(context.Context, []byte) (any, error){}, inFlight: make(chan struct{}, maxInFlight)}
}

// Close closes idle connections.
func (n *Network) Close() { n.client.CloseIdleConnections() }

// Method is a named call with its request and response types.
type Method[Request, Response any] string

// response is the plaintext of a response.
type response[T any] struct {
	Value T      `json:"value"`
	Error string `json:"error,omitempty"`
}

// Handle registers the function that serves m.
func (m Method[Request, Response]) Handle(n *Network, serve func(context.Context, *Request) (Response, error)) {
	n.methods[string(m)] = func(ctx context.Context, text []byte) (any, error) {
		var request Request
		if err := json.Unmarshal(text, &request); err != nil {
			return nil, err
		}
		return serve(ctx, &request)
	}
}

// Call invokes m on the edge at the given base URL.
func (m Method[Request, Response]) Call(ctx context.Context, n *Network, base string, request *Request) (Response, error) {
	var r response[Response]
	text, err := json.Marshal(request)
	if err == nil {
		text, err = n.post(ctx, base, string(m), text)
	}
	if err == nil {
		err = json.Unmarshal(text, &r)
	}
	if err == nil && r.Error != "" {
		err = errors.New(r.Error)
	}
	return r.Value, err
}

func (n *Network) post(ctx context.Context, base, method string, text []byte) ([]byte, error) {
	keys := n.keys()
	if base == "" || len(keys) == 0 {
		return nil, errors.New("it has no peer address; its release may be too old")
	}
	aead := newAEAD(keys[0])
	sealed := aead.Seal(nil, nil, text, []byte("request "+method))
	request, err := http.NewRequestWithContext(ctx, http.MethodPost, base+Path+method, bytes.NewReader(sealed))
	if err != nil {
		return nil, err
	}
	reply, err := n.client.Do(request)
	if failed, ok := errors.AsType[*url.Error](err); ok {
		err = failed.Err
	}
	if errors.Is(err, context.DeadlineExceeded) {
		return nil, errors.New("no response from " + request.Host)
	} else if err != nil {
		return nil, err
	}
	defer reply.Body.Close()
	body, err := io.ReadAll(io.LimitReader(reply.Body, maxMessage))
	switch {
	case err != nil:
		return nil, err
	case reply.StatusCode == http.StatusForbidden:
		return nil, ErrWrongKey
	case reply.StatusCode != http.StatusOK:
		return nil, fmt.Errorf("%s returned %s", request.Host, reply.Status)
	}
	if text, err = aead.Open(nil, nil, body, responseTo(sealed)); err != nil {
		return nil, errors.New("the response from " + request.Host + " failed authentication")
	}
	return text, nil
}

// ServeHTTP implements http.Handler.
func (n *Network) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	name, _ := strings.CutPrefix(r.URL.Path, Path)
	serve := n.methods[name]
	if serve == nil || r.Method != http.MethodPost {
		http.NotFound(w, r)
		return
	}
	select {
	case n.inFlight <- struct{}{}:
		defer func() { <-n.inFlight }()
	default:
		w.WriteHeader(http.StatusServiceUnavailable)
		return
	}
	sealed, err := io.ReadAll(http.MaxBytesReader(w, r.Body, maxMessage))
	if err != nil {
		w.WriteHeader(http.StatusBadRequest)
		return
	}
	for _, key := range n.keys() {
		aead := newAEAD(key)
		text, err := aead.Open(nil, nil, sealed, []byte("request "+name))
		if err != nil {
			continue
		}
		var reply response[any]
		if reply.Value, err = serve(r.Context(), text); err != nil {
			reply = response[any]{Error: err.Error()}
		}
		if text, err = json.Marshal(reply); err != nil {
			w.WriteHeader(http.StatusInternalServerError)
			return
		}
		_, _ = w.Write(aead.Seal(nil, nil, text, responseTo(sealed))) // the caller notices a failure
		return
	}
	w.WriteHeader(http.StatusForbidden)
}

func responseTo(request []byte) []byte {
	sum := sha256.Sum256(request)
	return append([]byte("response "), sum[:]...)
}

// newAEAD derives the cipher of a site key. None of its steps can fail for a key of this size.
func newAEAD(siteKey [32]byte) cipher.AEAD {
	key, _ := hkdf.Key(sha256.New, siteKey[:], nil, "sipedge peer 1", 32)
	block, _ := aes.NewCipher(key)
	aead, _ := cipher.NewGCMWithRandomNonce(block)
	return aead
}
