package console

import (
	"log/slog"
	"net"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"regexp"
	"strings"
	"testing"

	"github.com/coreos/go-oidc/v3/oidc"
	"github.com/zitadel/oidc/v3/example/server/exampleop"
	"github.com/zitadel/oidc/v3/example/server/storage"
)

// openProvider is an OpenID provider with the users test-user@127.0.0.1, whose subject is
// id1, and test-user2, whose subject is id2.
func openProvider(t *testing.T) (issuer string) {
	t.Helper()
	before := slog.Default()
	slog.SetDefault(slog.New(slog.DiscardHandler)) // the provider logs there
	t.Cleanup(func() { slog.SetDefault(before) })
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	issuer = "http://" + l.Addr().String()
	s := httptest.NewUnstartedServer(exampleop.SetupServer(issuer, storage.NewStorage(storage.NewUserStore(issuer)), nil, false))
	s.Listener.Close()
	s.Listener = l
	s.Start()
	t.Cleanup(s.Close)
	return issuer
}

func TestLogInByAnOpenIDProvider(t *testing.T) {
	provider := &OIDC{Issuer: openProvider(t), ClientID: "console", ClientSecret: "secret"}
	open, _, s, _ := served(t, newDesk(), func(o *Options) { o.OIDC = provider })
	storage.RegisterClients(storage.WebClient("console", "secret", "http://"+s.Addr().String()+"/console/oidc/back"))

	login := func(b *browser, user string) (int, string) {
		t.Helper()
		_, form, _ := b.get("/console/oidc/?next=" + url.QueryEscape("/console/cutovers/c-7"))
		id := regexp.MustCompile(`name="id" value="([^"]+)"`).FindStringSubmatch(form)
		if id == nil {
			t.Fatalf("the provider has no form: %.500s", form)
		}
		r, err := http.NewRequestWithContext(t.Context(), http.MethodPost, provider.Issuer+"/login/username", strings.NewReader(url.Values{"id": {id[1]}, "username": {user}, "password": {"verysecure"}}.Encode()))
		if err == nil {
			r.Header.Set("Content-Type", "application/x-www-form-urlencoded")
		}
		code, body, _ := b.do(r, err)
		return code, body
	}
	anna := open()
	if code, body := login(anna, "test-user@127.0.0.1"); code != http.StatusOK || !strings.Contains(body, "/console/cutovers/c-7") {
		t.Errorf("anna comes back: %d %.600s", code, body)
	}
	// She is the same person as with her token.
	if _, body, _ := anna.get("/console/cutovers/c-7"); !strings.Contains(body, `<span class="user">anna</span>`) {
		t.Errorf("anna sees %.600s", body)
	}
	// Whom nobody has written down has no role, not even to look.
	stranger := open()
	if code, body := login(stranger, "test-user2"); code != http.StatusForbidden || !strings.Contains(body, "id2") {
		t.Errorf("a stranger comes back: %d %.600s", code, body)
	}
	if _, body, _ := stranger.get("/console/"); !strings.Contains(body, "Log in to edge-1") {
		t.Errorf("a stranger sees %.600s", body)
	}
	// A way back that another browser has begun leads nowhere.
	if code, _, _ := stranger.get("/console/oidc/back?state=x&code=y"); code != http.StatusForbidden {
		t.Errorf("a foreign way back: %d", code)
	}
}

func TestAuthorizationRequestBehindProxy(t *testing.T) {
	r := httptest.NewRequest(http.MethodGet, "http://edge.example.net/console/oidc/", nil)
	r.Header.Set("X-Forwarded-Proto", "https")
	for issuer, scopes := range map[string]string{"https://id.example.com": "openid", "https://accounts.google.com": "openid email"} {
		p := provider{OIDC: OIDC{Issuer: issuer}}
		c := p.client(&oidc.Provider{}, r)
		if c.RedirectURL != "https://edge.example.net/console/oidc/back" || strings.Join(c.Scopes, " ") != scopes {
			t.Errorf("%s: %s, scopes %v", issuer, c.RedirectURL, c.Scopes)
		}
	}
}

// Browsers reach the console through a proxy that terminates TLS, and the provider knows only
// the https redirect URI.
func TestLogInBehindTLSProxy(t *testing.T) {
	provider := &OIDC{Issuer: openProvider(t), ClientID: "proxied", ClientSecret: "secret"}
	open, _, s, _ := served(t, newDesk(), func(o *Options) { o.OIDC = provider })
	upstream := &http.Transport{}
	defer upstream.CloseIdleConnections()
	proxy := httptest.NewTLSServer(&httputil.ReverseProxy{Transport: upstream, Rewrite: func(r *httputil.ProxyRequest) {
		r.SetURL(&url.URL{Scheme: "http", Host: s.Addr().String()})
		r.SetXForwarded()
		r.Out.Host = r.In.Host
	}})
	defer proxy.Close()
	storage.RegisterClients(storage.WebClient("proxied", "secret", proxy.URL+"/console/oidc/back"))
	b := open()
	b.at, b.Transport = proxy.URL, proxy.Client().Transport

	_, form, _ := b.get("/console/oidc/")
	id := regexp.MustCompile(`name="id" value="([^"]+)"`).FindStringSubmatch(form)
	if id == nil {
		t.Fatalf("the provider rejected the redirect URI: %.500s", form)
	}
	w, err := b.PostForm(provider.Issuer+"/login/username", url.Values{"id": {id[1]}, "username": {"test-user@127.0.0.1"}, "password": {"verysecure"}})
	if err != nil {
		t.Fatal(err)
	}
	w.Body.Close()
	if cookies := w.Cookies(); len(cookies) != 2 || !cookies[1].Secure {
		t.Errorf("want a secure session cookie, got %v", cookies)
	}
	if _, page, _ := b.post(b.at, "/console/cutovers/c-7/share", nil); !strings.Contains(page, proxy.URL+"/console/look/") {
		t.Errorf("want an https link in %.3000s", page)
	}
}
