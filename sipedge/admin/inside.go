package admin

import (
	"bytes"
	"context"
	"crypto/sha256"
	"errors"
	"io"
	"net/http"
	"slices"
	"strings"
)

// Inside is the API for a part of the same program that lets people in by itself,
// such as the console. What it asks in a person's name is held to the same roles,
// bounds and rules as any other request, and is logged alike.
type Inside struct{ server *Server }

// Inside returns the API for parts of this program.
func (s *Server) Inside() Inside { return Inside{s} }

// Pass is what a token was accepted for. It is good while that token is configured.
type Pass struct {
	Person
	hash    [sha256.Size]byte
	subject string // in its place, of who came by the OpenID provider
}

// Subject finds out who somebody is whom the OpenID provider vouches for.
func (i Inside) Subject(subject string) (Pass, bool) {
	return i.Renew(Pass{subject: subject})
}

// Accept finds out whose token this is.
func (i Inside) Accept(token string) (Pass, bool) {
	k := i.server.keys.Load().find(strings.TrimSpace(token))
	if k == nil {
		return Pass{}, false
	}
	return Pass{Person: Person{k.name, k.role}, hash: k.hash}, true
}

// Renew is the pass as the configuration has it now; false when its token was removed.
func (i Inside) Renew(p Pass) (Pass, bool) {
	for _, k := range i.server.keys.Load().keys {
		if p.subject != "" && k.subject == p.subject || p.subject == "" && k.hash == p.hash {
			return Pass{Person{k.name, k.role}, p.hash, p.subject}, true
		}
	}
	return Pass{}, false
}

// Approvers are the names of those who may approve, in order.
func (i Inside) Approvers() (names []string) {
	for _, k := range i.server.keys.Load().keys {
		if k.role >= Approver && !slices.Contains(names, k.name) {
			names = append(names, k.name)
		}
	}
	slices.Sort(names)
	return names
}

// Open says whether this request may look without a token: none is configured, and
// it comes from a person on this machine.
func (i Inside) Open(r *http.Request) bool {
	return len(i.server.keys.Load().keys) == 0 && withoutTokens(r) == nil
}

// Stopping is closed when streams shall end because the server stops.
func (i Inside) Stopping() <-chan struct{} { return i.server.stopping }

// Mount serves the paths below prefix, which ends in a slash, by h. Nobody is asked
// for a token there: h decides who may do what. It is called before Serve.
func (i Inside) Mount(prefix string, h http.Handler) {
	i.server.mux.HandleFunc(prefix, func(w http.ResponseWriter, r *http.Request) {
		if wait, ok := i.server.rates.spend(ofHost + hostname(r.RemoteAddr)); !ok {
			i.server.refuse(w.(*begun), r, NewProblem(http.StatusTooManyRequests, "too_many_requests", "too many requests from this host; retry after the delay in the Retry-After header").RetryAfter(wait))
			return
		}
		r.Body = http.MaxBytesReader(w, r.Body, maxPlan) // h may accept spreadsheets
		h.ServeHTTP(w, r)
	})
	// A browser that was given only host and port is shown the way. Programs get the
	// same answer as at any path where nothing is.
	i.server.mux.HandleFunc("/{$}", func(w http.ResponseWriter, r *http.Request) {
		if r.Method == http.MethodGet && strings.Contains(r.Header.Get("Accept"), "text/html") {
			http.Redirect(w, r, prefix, http.StatusSeeOther)
			return
		}
		i.server.refuse(w.(*begun), r, nothingThere())
	})
}

type insideKey struct{}

// As asks in a person's name. Its answers are read whole before they are returned, so
// it is not for streams.
func (i Inside) As(p Person) http.RoundTripper { return insider{i.server, p} }

type insider struct {
	server *Server
	by     Person
}

// RoundTrip implements http.RoundTripper.
func (a insider) RoundTrip(r *http.Request) (answer *http.Response, err error) {
	in := r.Clone(context.WithValue(r.Context(), insideKey{}, a.by))
	in.RequestURI, in.RemoteAddr = r.URL.RequestURI(), "inside"
	if in.Body == nil {
		in.Body = http.NoBody
	}
	defer in.Body.Close()
	w := &kept{header: http.Header{}, code: http.StatusOK}
	defer func() {
		if x := recover(); x == http.ErrAbortHandler {
			answer, err = nil, errors.New("the response was interrupted")
		} else if x != nil {
			panic(x)
		}
	}()
	a.server.ServeHTTP(w, in)
	return &http.Response{
		Status: http.StatusText(w.code), StatusCode: w.code, Proto: "HTTP/1.1", ProtoMajor: 1, ProtoMinor: 1,
		Header: w.header, Body: io.NopCloser(&w.body), ContentLength: int64(w.body.Len()), Request: r,
	}, nil
}

// kept is an answer in memory.
type kept struct {
	header http.Header
	code   int
	body   bytes.Buffer
}

// Header implements http.ResponseWriter.
func (k *kept) Header() http.Header { return k.header }

// WriteHeader implements http.ResponseWriter.
func (k *kept) WriteHeader(code int) { k.code = code }

// Write implements http.ResponseWriter.
func (k *kept) Write(p []byte) (int, error) { return k.body.Write(p) }
