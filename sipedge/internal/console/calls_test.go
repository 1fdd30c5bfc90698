package console

import (
	"net/http"
	"net/http/httptest"
	"net/url"
	"testing"
)

func TestTheFilterTakesNumbersAsPagesWriteThem(t *testing.T) {
	for typed, want := range map[string]string{"+1 202 555 0163": "+12025550163", "(202) 555-0163": "2025550163", "0163": "0163", "front-desk": "front-desk", "": ""} {
		r := httptest.NewRequestWithContext(t.Context(), http.MethodGet, "/?number="+url.QueryEscape(typed), nil)
		if got := asked(r).Get("number"); got != want {
			t.Errorf("%q asks for %q, want %q", typed, got, want)
		}
	}
}
