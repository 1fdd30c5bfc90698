package console

import (
	"crypto/rand"
	"crypto/sha256"
	"net/http"
	"net/url"
	"strings"
	"sync"
	"time"

	"github.com/speakops/sipedge/sipedge/admin"
)

// Bounds of sessions.
const (
	sessionFor  = 12 * time.Hour
	codeFor     = time.Hour
	maxSessions = 1000
)

// session is one browser that is logged in.
type session struct {
	pass admin.Pass
	ends time.Time
	over chan struct{} // closed when it ends: streams end with it

	mu   sync.Mutex
	said string
}

// tell keeps a sentence for the next page.
func (s *session) tell(text string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.said = text
}

// told takes that sentence.
func (s *session) told() string {
	s.mu.Lock()
	defer s.mu.Unlock()
	text := s.said
	s.said = ""
	return text
}

type secret [sha256.Size]byte

// people are the browsers that are logged in, and the codes that log one in. Only
// hashes of their secrets are kept: finding one takes the same time for every guess.
type people struct {
	mu       sync.Mutex
	sessions map[secret]*session
	codes    map[secret]code
}

// code logs one browser in, once.
type code struct {
	pass admin.Pass
	ends time.Time
}

func newPeople() *people {
	return &people{sessions: map[secret]*session{}, codes: map[secret]code{}}
}

// begin starts a session and returns what its cookie holds. Beyond the bound the one
// that ends first makes room.
func (p *people) begin(pass admin.Pass, now time.Time) string {
	id := rand.Text()
	p.mu.Lock()
	defer p.mu.Unlock()
	var first secret
	for k, s := range p.sessions {
		if !now.Before(s.ends) {
			p.drop(k)
		} else if was := p.sessions[first]; was == nil || s.ends.Before(was.ends) {
			first = k
		}
	}
	if len(p.sessions) >= maxSessions {
		p.drop(first)
	}
	p.sessions[sha256.Sum256([]byte(id))] = &session{pass: pass, ends: now.Add(sessionFor), over: make(chan struct{})}
	return id
}

func (p *people) drop(k secret) {
	if s := p.sessions[k]; s != nil {
		close(s.over)
		delete(p.sessions, k)
	}
}

func (p *people) find(id string, now time.Time) *session {
	p.mu.Lock()
	defer p.mu.Unlock()
	k := secret(sha256.Sum256([]byte(id)))
	s := p.sessions[k]
	if s != nil && !now.Before(s.ends) {
		p.drop(k)
		return nil
	}
	return s
}

func (p *people) end(id string) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.drop(sha256.Sum256([]byte(id)))
}

// issue makes a code for one log-in.
func (p *people) issue(pass admin.Pass, now time.Time) string {
	text := rand.Text()
	p.mu.Lock()
	defer p.mu.Unlock()
	for k, c := range p.codes {
		if !now.Before(c.ends) {
			delete(p.codes, k)
		}
	}
	p.codes[sha256.Sum256([]byte(text))] = code{pass, now.Add(codeFor)}
	return text
}

// redeem uses a code up.
func (p *people) redeem(text string, now time.Time) (admin.Pass, bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	k := secret(sha256.Sum256([]byte(text)))
	c, ok := p.codes[k]
	delete(p.codes, k)
	return c.pass, ok && now.Before(c.ends)
}

// Invite returns the path of a page that logs one browser in as the owner of a token,
// once and within an hour; "" when nobody has that token.
func (c *Console) Invite(token string) string {
	pass, ok := c.API.Accept(token)
	if !ok {
		return ""
	}
	return Prefix + "login?code=" + c.people.issue(pass, time.Now())
}

// cookieName has the port in it: browsers send a host's cookies to all its ports, and
// edges that share a machine would log each other's people out.
func cookieName(r *http.Request) string {
	_, port, ok := strings.Cut(strings.TrimLeft(r.Host, "["), "]:")
	if !ok {
		_, port, _ = strings.Cut(r.Host, ":")
	}
	if strings.Trim(port, "0123456789") != "" {
		port = ""
	}
	return "sipedge" + port
}

// sessionOf finds who asks, as the configuration has that person now; nil when nobody is
// logged in. A session ends when its token leaves the configuration.
func (c *Console) sessionOf(r *http.Request) (*session, admin.Person) {
	k, err := r.Cookie(cookieName(r))
	if err != nil {
		return nil, admin.Person{}
	}
	s := c.people.find(k.Value, time.Now())
	if s == nil {
		return nil, admin.Person{}
	}
	pass, ok := c.API.Renew(s.pass)
	if !ok {
		c.people.end(k.Value)
		return nil, admin.Person{}
	}
	return s, pass.Person
}

// schemeOf returns the scheme that the browser used, which a proxy that terminates TLS reports.
func schemeOf(r *http.Request) string {
	first, _, _ := strings.Cut(r.Header.Get("X-Forwarded-Proto"), ",") // each proxy of a chain appends its own
	if r.TLS != nil || strings.EqualFold(strings.TrimSpace(first), "https") {
		return "https"
	}
	return "http"
}

func (c *Console) setCookie(w http.ResponseWriter, r *http.Request, value string, age time.Duration) {
	http.SetCookie(w, &http.Cookie{
		Name: cookieName(r), Value: value, Path: Prefix, MaxAge: int(age / time.Second),
		HttpOnly: true, SameSite: http.SameSiteStrictMode, Secure: schemeOf(r) == "https",
	})
}

// loginPage is the form, filled in as far as it can be.
type loginPage struct {
	Edge, Next, Code, Wrong string
	Provider                string // of OpenID, "" for none
}

// toLogin shows the way in, and back to the page that was asked for.
func (c *Console) toLogin(w http.ResponseWriter, r *http.Request) {
	to := Prefix + "login"
	if r.Method == http.MethodGet && r.URL.Path != Prefix {
		to += "?next=" + url.QueryEscape(r.URL.RequestURI())
	}
	http.Redirect(w, r, to, http.StatusSeeOther)
}

func (c *Console) showLogin(w http.ResponseWriter, r *http.Request) {
	q := r.URL.Query()
	c.loginForm(w, http.StatusOK, loginPage{Next: q.Get("next"), Code: q.Get("code")})
}

func (c *Console) loginForm(w http.ResponseWriter, code int, p loginPage) {
	p.Edge, p.Provider = c.Edge, c.provider.name()
	if err := c.write(w, code, "login.html", p); err != nil {
		c.Log.Error("console login page failed", "error", err)
	}
}

// login takes a token, or a code. A code is used up by a form and not by a link: those
// are opened by whatever looks at a message before its reader does.
func (c *Console) login(w http.ResponseWriter, r *http.Request) {
	now := time.Now()
	var pass admin.Pass
	var ok bool
	page := loginPage{Next: r.PostFormValue("next")}
	if code := r.PostFormValue("code"); code != "" {
		page.Wrong = "This link has already been used or has expired. Log in with your token."
		pass, ok = c.people.redeem(code, now)
	} else {
		page.Wrong = "This token is not valid on this edge. Tokens start with sipedge_."
		pass, ok = c.API.Accept(r.PostFormValue("token"))
	}
	if !ok {
		c.Log.Warn("console login rejected", "source", r.RemoteAddr)
		c.loginForm(w, http.StatusForbidden, page)
		return
	}
	c.setCookie(w, r, c.people.begin(pass, now), sessionFor)
	c.Log.Info("console login", "actor", pass.Name, "source", r.RemoteAddr)
	http.Redirect(w, r, within(page.Next), http.StatusSeeOther)
}

// within is a path of the console, whatever a link asks for.
func within(next string) string {
	u, err := url.Parse(next)
	if err != nil || u.Scheme != "" || u.Host != "" || u.Opaque != "" || !strings.HasPrefix(u.Path, Prefix) || strings.Contains(u.Path, "//") || strings.Contains(next, "\\") {
		return Prefix
	}
	return next
}

func (c *Console) logout(w http.ResponseWriter, r *http.Request) {
	if k, err := r.Cookie(cookieName(r)); err == nil {
		c.people.end(k.Value)
	}
	c.setCookie(w, r, "", -time.Second)
	http.Redirect(w, r, Prefix+"login", http.StatusSeeOther)
}
