package admin

import (
	"net/http"
	"net/http/httptest"
	"testing"
)

func TestOnlyConsolePathsRedirect(t *testing.T) {
	s, err := newServer(Options{Tokens: tokens}, parts(&house{bus: NewBus()}))
	if err != nil {
		t.Fatal(err)
	}
	s.Inside().Mount("/console/", http.HandlerFunc(func(http.ResponseWriter, *http.Request) {}))
	for _, c := range []struct {
		method, path, accept string
		status               int
		location             string
	}{
		{"GET", "/", "text/html", http.StatusSeeOther, "/console/"},
		{"GET", "/console", "text/html", http.StatusTemporaryRedirect, "/console/"},
		{"GET", "/console/", "text/html", http.StatusOK, ""},
		{"GET", "/", "*/*", http.StatusNotFound, ""},
		{"POST", "/", "text/html", http.StatusNotFound, ""},
		{"GET", "//", "text/html", http.StatusNotFound, ""},
		{"GET", "", "text/html", http.StatusNotFound, ""},
		{"GET", "healthz", "*/*", http.StatusNotFound, ""},
	} {
		r := httptest.NewRequestWithContext(t.Context(), c.method, "/", nil)
		r.URL.Path = c.path
		r.Header.Set("Accept", c.accept)
		if w := s.recorded(r); w.Code != c.status || w.Header().Get("Location") != c.location {
			t.Errorf("%s %q: status %d, location %q; want %d, %q", c.method, c.path, w.Code, w.Header().Get("Location"), c.status, c.location)
		}
	}
}
