package lookup

import (
	"fmt"
	"net"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/emiago/sipgo/sip"

	"github.com/speakops/sipedge/sipedge/testcall"
)

func openSource(t *testing.T, cfg Source) *source {
	t.Helper()
	if cfg.Timeout == 0 {
		cfg.Timeout = time.Minute
	}
	s, err := newSource(&cfg)
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func TestHTTPRequests(t *testing.T) {
	requests := make(chan string, 1)
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		requests <- r.RequestURI + " " + r.Header.Get("Authorization")
		fmt.Fprint(w, `{"lrn":"2025559000","data":{"portability":{"lrn":"2025559000"}}}`)
	}))
	defer server.Close()
	for want, cfg := range map[string]Source{
		"/v2/number_lookup/%2B12025550100 Bearer KEY": {Type: "telnyx", URL: server.URL + "/v2/", Token: "KEY"},
		"/?key=KEY&tn=%2B12025550100 ":                {Type: "http", URL: server.URL + "/?key=KEY&tn={number}", Fields: flatFields},
		"/lrn/12025550100 Basic YTpi":                 {Type: "http", URL: server.URL + "/lrn/{digits}", Fields: flatFields, User: "a", Password: "b"},
	} {
		a, err := openSource(t, cfg).query(t.Context(), number)
		if err != nil {
			t.Fatal(err)
		}
		if got := <-requests; got != want || a.LRN != northLRN {
			t.Errorf("requested %q and got %+v; want %q", got, a, want)
		}
	}
}

func TestHTTPErrorsHideTheURL(t *testing.T) {
	raw := func(format string) http.HandlerFunc {
		return func(w http.ResponseWriter, r *http.Request) {
			conn, _, _ := http.NewResponseController(w).Hijack()
			defer conn.Close()
			fmt.Fprintf(conn, format, r.RequestURI)
		}
	}
	for want, handler := range map[string]http.HandlerFunc{
		"HTTP 503":              raw("HTTP/1.1 503 %s\r\n\r\n"),
		"HTTP 401; check":       raw("HTTP/1.1 401 Unauthorized\r\n\r\n{\"message\":%q}"),
		"HTTP 302":              raw("HTTP/1.1 302 Found\r\nLocation: %s\r\n\r\n"),
		"not JSON":              raw("HTTP/1.1 200 OK\r\n\r\n%s"),
		"invalid HTTP response": raw("HTTP/1.1 %s\r\n\r\n"),
		"no response within":    func(_ http.ResponseWriter, r *http.Request) { <-r.Context().Done() },
	} {
		server := httptest.NewServer(handler)
		cfg := Source{Type: "http", URL: server.URL + "/hunter2?key=hunter2&tn={number}", Fields: flatFields}
		if want == "no response within" {
			cfg.Timeout = 20 * time.Millisecond
		}
		if _, err := openSource(t, cfg).query(t.Context(), number); err == nil || !strings.Contains(err.Error(), want) || strings.Contains(err.Error(), "hunter2") {
			t.Errorf("got %v, want %q", err, want)
		}
		server.Close()
	}
}

func TestFailingSourcePauses(t *testing.T) {
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Retry-After", "600")
		w.WriteHeader(http.StatusTooManyRequests)
	}))
	defer server.Close()
	s := openSource(t, Source{Type: "telnyx", URL: server.URL})
	for i := 1; i <= maxFailures; i++ {
		if s.record(&unreachableError{reason: "down"}, start, time.Minute); (s.paused(start) != nil) != (i == maxFailures) {
			t.Errorf("after %d failures: %v", i, s.paused(start))
		}
	}
	_, err := s.query(t.Context(), number)
	s.record(err, start, time.Minute)
	if s.paused(start.Add(9*time.Minute)) == nil || s.paused(start.Add(10*time.Minute)) != nil {
		t.Errorf("paused until %s after %v", s.pausedUntil, err)
	}
}

// redirectServer answers each INVITE with a code and a Contact, or not at all if the code is 0.
func redirectServer(t *testing.T, code int, contact string) string {
	conn, err := net.ListenPacket("udp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = conn.Close() })
	go func() {
		buf := make([]byte, 8192)
		for {
			n, from, err := conn.ReadFrom(buf)
			if err != nil {
				return
			}
			msg, _ := sip.ParseMessage(buf[:n])
			if req, ok := msg.(*sip.Request); ok && req.IsInvite() && req.Recipient.User == number.String() && code != 0 {
				res := sip.NewResponseFromRequest(req, code, "Final", nil)
				res.AppendHeader(sip.NewHeader("Contact", contact))
				_, _ = conn.WriteTo([]byte(res.String()), from)
			}
		}
	}()
	return conn.LocalAddr().String()
}

func TestSIPRedirect(t *testing.T) {
	testcall.Quieten()
	for _, c := range []struct {
		code          int
		contact, want string
	}{
		{302, "<sip:+12025550100;npdi;rn=+12025559000@127.0.0.1>", "LRN +12025559000"},
		{302, "Transfer <sip:12025550100@127.0.0.1:5060;npdi;rn=2025559000>;q=1", "LRN +12025559000"},
		{302, "<sip:+12025550100;npdi@127.0.0.1>", "no LRN"},
		{404, "<sip:127.0.0.1>", "got SIP 404 instead of a redirect"},
		{503, "<sip:127.0.0.1>", "SIP 503"},
		{0, "", "no response within 20ms"},
	} {
		cfg := Source{Type: "sip_redirect", Address: redirectServer(t, c.code, c.contact)}
		if c.code == 0 {
			cfg.Timeout = 20 * time.Millisecond
		}
		a, err := openSource(t, cfg).query(t.Context(), number)
		got := a.describe()
		if err != nil {
			got = err.Error()
		}
		if got != c.want {
			t.Errorf("%d %s: got %q, want %q", c.code, c.contact, got, c.want)
		}
	}
}
