package peer

import (
	"bytes"
	"context"
	"errors"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
)

const (
	upper Method[string, string] = "upper"
	other Method[string, string] = "other"
)

func network(t *testing.T, keys ...byte) *Network {
	n := New(func() (all [][32]byte) {
		for _, k := range keys {
			all = append(all, [32]byte{k})
		}
		return all
	})
	t.Cleanup(n.Close)
	for _, m := range []Method[string, string]{upper, other} {
		m.Handle(n, func(_ context.Context, s *string) (string, error) {
			if *s == "" {
				return "", errors.New("empty")
			}
			return strings.ToUpper(*s), nil
		})
	}
	return n
}

func TestCallNeedsASharedKey(t *testing.T) {
	server := httptest.NewTLSServer(network(t, 2, 1)) // in the middle of a key rotation
	defer server.Close()
	if got, err := upper.Call(t.Context(), network(t, 1), server.URL, new("fence")); got != "FENCE" || err != nil {
		t.Errorf("with the old key: %q, %v", got, err)
	}
	if _, err := upper.Call(t.Context(), network(t, 2), server.URL, new("")); err == nil || err.Error() != "empty" {
		t.Errorf("the handler's error: %v", err)
	}
	if _, err := upper.Call(t.Context(), network(t, 3), server.URL, new("fence")); !errors.Is(err, ErrWrongKey) {
		t.Errorf("with another site's key: %v", err)
	}
}

func TestMessagesCannotBeReadOrReused(t *testing.T) {
	edge := network(t, 1)
	var firstResponse []byte
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		body, _ := io.ReadAll(r.Body)
		send := func(method Method[string, string]) *httptest.ResponseRecorder {
			got := httptest.NewRecorder()
			edge.ServeHTTP(got, httptest.NewRequestWithContext(r.Context(), http.MethodPost, Path+string(method), bytes.NewReader(body)))
			return got
		}
		if bytes.Contains(body, []byte("secret")) || send(other).Code != http.StatusForbidden {
			t.Error("the request is readable, or is valid for another method")
		}
		if firstResponse == nil {
			firstResponse = send(upper).Body.Bytes()
		}
		_, _ = w.Write(firstResponse)
	}))
	defer server.Close()
	if _, err := upper.Call(t.Context(), edge, server.URL, new("secret")); err != nil {
		t.Fatal(err)
	}
	if got, err := upper.Call(t.Context(), edge, server.URL, new("secret")); err == nil {
		t.Errorf("an earlier response was accepted: %q", got)
	}
}
