package churn

import (
	"io"
	"net/http"
	"net/http/cookiejar"
	"net/url"
	"strings"
	"testing"
)

func TestConsoleSwitchesWithoutRedis(t *testing.T) {
	t.Parallel()
	s := openSite(t, "wait")
	a, b := s.edges[0], s.edges[1]
	id := s.flip(1)
	s.redis.Kill()
	s.edges[2].Kill()

	jar, _ := cookiejar.New(nil)
	visit := func(method, path string, form url.Values, want ...string) {
		t.Helper()
		request, _ := http.NewRequestWithContext(t.Context(), method, a.api.Edge()+"/console/"+path, strings.NewReader(form.Encode()))
		request.Header.Set("Content-Type", "application/x-www-form-urlencoded")
		response, err := (&http.Client{Jar: jar}).Do(request)
		if err != nil {
			t.Fatal(err)
		}
		defer response.Body.Close()
		page, _ := io.ReadAll(response.Body)
		for _, text := range want {
			if !strings.Contains(string(page), text) {
				t.Fatalf("%s %s %v lacks %q:\n%s", method, path, form, text, page)
			}
		}
	}
	visit(http.MethodPost, "login", url.Values{"token": {token}}, `href="/console/emergency"`)
	form := url.Values{"to": {"legacy"}, "for": {"1h"}, "reason": {"SpeakOps is down"}}
	visit(http.MethodPost, "emergency", form, "Enter at least one cutover or number", `value="SpeakOps is down"`)
	form.Set("cutovers", id)
	visit(http.MethodPost, "emergency", form, "edge-2 applied the change", "edge-3 is unreachable", "Calls to c-1 go to the legacy side", `name="numbers" value="&#43;12025550001"`)
	s.untilCalls(1, "legacy-a", a, b)
	visit(http.MethodGet, "edges", nil, "Emergency switch:")
	visit(http.MethodPost, "emergency", url.Values{"numbers": {number(1)}, "end": {"true"}, "reason": {"fixed"}}, "Emergency routing ended for 1 number")
	s.untilCalls(1, "speakops-a", a, b)
}
