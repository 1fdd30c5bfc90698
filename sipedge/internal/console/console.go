// Package console answers: what does a cutover look like in a browser, and what can be
// done about it there?
//
// Its pages are rendered here from what the admin API says, and every button asks the
// admin API in the name of the person who pressed it: the console has no rules and no
// knowledge of its own. A page that stays open gets the parts that changed by
// server-sent events. What many screens show is read once.
package console

import (
	"bytes"
	"cmp"
	"context"
	"embed"
	"errors"
	"html/template"
	"io/fs"
	"log/slog"
	"net/http"
	"net/url"
	"sync/atomic"
	"time"

	"github.com/speakops/sipedge/sipedge/admin"
	"github.com/speakops/sipedge/sipedge/admin/client"
)

// Prefix is where the console is mounted.
const Prefix = "/console/"

//go:embed static pages
var files embed.FS

// Options of a Console.
type Options struct {
	API  admin.Inside
	Edge string // the name of this edge
	// At looks at any edge of the fleet, this one too, in a person's name.
	At    func(edge string, by admin.Person) http.RoundTripper
	Links admin.LinkKeeper // by which people look without a token
	OIDC  *OIDC            // nil: people log in by token alone
	// ReadPorts reads the input of the new-port form. If it is nil, the form is not offered.
	ReadPorts PortReader
	Log       *slog.Logger
}

// Console is the pages of one edge. It is safe for use by many goroutines.
type Console struct {
	Options
	people   *people
	provider *provider         // nil without OIDC
	nights   *shared[night]    // by cutover
	evenings *shared[evening]  // one
	lists    *shared[callList] // by what is asked for
	links    *shared[linkList] // one
	past     past
	archive  archive
	streams  atomic.Int32
	pages    *template.Template
	handler  http.Handler
}

// New makes a Console.
func New(o Options) (*Console, error) {
	if o.Log == nil {
		o.Log = slog.New(slog.DiscardHandler)
	}
	pages, err := template.New("").Funcs(words).ParseFS(files, "pages/*.html")
	if err != nil {
		return nil, err
	}
	c := &Console{Options: o, people: newPeople(), provider: newProvider(o.OIDC), pages: pages}
	c.nights, c.evenings = newShared(c.readNight), newShared(c.readEvening)
	c.lists, c.links = newShared(c.readCalls), newShared(c.readLinks)
	static, err := fs.Sub(files, "static")
	if err != nil {
		return nil, err
	}
	mux := http.NewServeMux()
	mux.Handle("GET /console/static/", http.StripPrefix("/console/static/", cached(http.FileServerFS(static))))
	mux.HandleFunc("GET /console/login", c.showLogin)
	mux.Handle("POST /console/login", http.MaxBytesHandler(http.HandlerFunc(c.login), maxLoginForm))
	mux.HandleFunc("POST /console/logout", c.logout)
	mux.HandleFunc("GET /console/look/{secret}", c.look)
	mux.HandleFunc("GET /console/look/{secret}/live", c.lookLive)
	if c.provider != nil {
		mux.HandleFunc("GET /console/oidc/{$}", c.toProvider)
		mux.HandleFunc("GET /console/oidc/back", c.fromProvider)
	}
	for pattern, page := range map[string]func(*visit) error{
		"GET /console/{$}":                          c.board,
		"GET /console/live":                         c.boardLive,
		"GET /console/cutovers/{cutover}":           c.cutover,
		"GET /console/cutovers/{cutover}/live":      c.cutoverLive,
		"GET /console/cutovers/{cutover}/{action}":  c.ask,
		"POST /console/cutovers/{cutover}/{action}": c.act,
		"GET /console/calls":                        c.calls,
		"GET /console/calls/live":                   c.callsLive,
		"GET /console/calls/{call}":                 c.call,
		"GET /console/calls/{call}/pcap":            c.pcap,
		"GET /console/numbers":                      c.numbers,
		"POST /console/numbers/{number}/switch":     c.switchNumber,
		"GET /console/numbers/{number}":             c.number,
		"POST /console/numbers/{number}":            c.override,
		"POST /console/numbers/{number}/test":       c.testCall,
		"POST /console/numbers/{number}/lookup":     c.applyLookup,
		"POST /console/lookup":                      c.lookUp,
		"GET /console/orders":                       c.orders,
		"GET /console/orders/{order}":               c.order,
		"GET /console/orders/{order}/{form}":        c.orderForm,
		"POST /console/orders/{order}/{form}":       c.orderForm,
		"GET /console/orders/{order}/messages":      c.messages,
		"POST /console/orders/{order}/messages":     c.resendMessage,
		"POST /console/orders/{order}/status-link":  c.changeStatusLink,
		"GET /console/new-port":                     c.newPort,
		"POST /console/new-port":                    c.newPort,
		"GET /console/batch/{action}":               c.previewBatch,
		"POST /console/batch/{action}":              c.previewBatch,
		"POST /console/batch/{action}/run":          c.runBatch,
		"POST /console/zone":                        c.setZone,
		"POST /console/import":                      c.imported,
		"GET /console/import":                       c.importForm,
		"GET /console/edges":                        c.edges,
		"GET /console/emergency":                    c.emergency,
		"POST /console/emergency":                   c.emergency,
		"GET /console/journal":                      c.journal,
		"GET /console/find":                         c.find,
		"GET /console/":                             func(*visit) error { return missing("There is no such page.") },
	} {
		mux.Handle(pattern, c.known(page))
	}
	// Forms are taken from our own pages only, whatever a browser does with cookies.
	c.handler = http.NewCrossOriginProtection().Handler(mux)
	return c, nil
}

// maxLoginForm limits the only request body that is read without a session.
const maxLoginForm = 64 << 10

// policy lets a page load what comes from this edge, and nothing written into it.
const policy = "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self'; form-action 'self'; base-uri 'none'; frame-ancestors 'none'"

// ServeHTTP implements http.Handler.
func (c *Console) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	h := w.Header()
	h.Set("Content-Security-Policy", policy)
	h.Set("Referrer-Policy", "same-origin")
	h.Set("Cross-Origin-Opener-Policy", "same-origin")
	c.handler.ServeHTTP(w, r)
}

// cached lets a browser keep a file for an hour.
func cached(h http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Cache-Control", "private, max-age=3600")
		h.ServeHTTP(w, r)
	})
}

// visit is one request of a person who is let in.
type visit struct {
	w       http.ResponseWriter
	r       *http.Request
	by      admin.Person
	session *session // nil where nobody needs a token
	api     *client.Client
	clock   clock
}

func newVisit(w http.ResponseWriter, r *http.Request) *visit {
	return &visit{w: w, r: r, clock: clock{time.Now(), zoneOf(r)}}
}

func (v *visit) ctx() context.Context { return v.r.Context() }

// may says whether the person has a role.
func (v *visit) may(need admin.Role) bool { return v.by.Role >= need }

// as is the admin API in a person's name.
func (c *Console) as(p admin.Person, within time.Duration) *client.Client {
	return clientOf(c.API.As(p), within)
}

// at is the admin API of any edge in a person's name; it can only be looked at.
func (c *Console) at(edge string, p admin.Person) *client.Client {
	if edge == "" {
		edge = c.Edge
	}
	return clientOf(c.At(edge, p), 2*readWithin)
}

func clientOf(way http.RoundTripper, within time.Duration) *client.Client {
	api, err := client.New(client.Options{Edge: "http://127.0.0.1", Transport: way, Within: within})
	if err != nil {
		panic(err) // the address is a constant
	}
	return api
}

// actWithin bounds the slowest change, a rehearsal.
const actWithin = 3 * time.Minute

// known shows a page to whoever is logged in, and the log-in to everybody else.
func (c *Console) known(page func(*visit) error) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		v := newVisit(w, r)
		v.session, v.by = c.sessionOf(r)
		switch {
		case v.session != nil:
		case c.API.Open(r):
			v.by.Role = admin.Viewer
		default:
			c.toLogin(w, r)
			return
		}
		v.api = c.as(v.by, actWithin)
		err := parseForm(r)
		if err == nil {
			err = page(v)
		}
		if err != nil {
			c.showProblem(v, err)
		}
	})
}

// frame is what every page has around it.
type frame struct {
	Title string
	Nav   string // which entry of the navigation is this one
	By    admin.Person
	Edge  string
	Told  string // what became of the last change
	Dark  [][]bit
	Bare  bool   // for people who may see nothing but this page
	Live  string // where the events of this page come from
	Again bool   // what is wrong may pass by itself
	Page  any

	Zone      field // selects the viewer's time zone
	ZoneLabel string
	Here      string // the URL to return to after that
}

// render writes a whole page. It is made in memory first: an error leaves no half page.
func (c *Console) render(v *visit, code int, name string, f frame) error {
	f.By, f.Edge, f.ZoneLabel = v.by, c.Edge, v.clock.label(v.clock.now)
	f.Zone = choice("zone", "Time zone", v.clock.zone.String(), zoneOptions(v.clock.zone.String())...)
	if v.r.Method == http.MethodGet {
		f.Here = v.r.URL.RequestURI()
	}
	if v.session != nil {
		f.Told = v.clock.localize(v.session.told())
	}
	f.Dark = append(c.emergencyBanners(v, f.Page), c.outage(v, f.Page)...)
	return c.write(v.w, code, name, f)
}

func (c *Console) write(w http.ResponseWriter, code int, name string, data any) error {
	var page bytes.Buffer
	if err := c.pages.ExecuteTemplate(&page, name, data); err != nil {
		return err
	}
	w.Header().Set("Content-Type", "text/html; charset=utf-8")
	w.WriteHeader(code)
	_, _ = w.Write(page.Bytes()) // the peer is gone when this fails
	return nil
}

// reason says why an edge was not asked, without the address that stands for all of them.
func reason(err error) string {
	var way *url.Error
	if errors.As(err, &way) {
		return way.Err.Error()
	}
	return err.Error()
}

func missing(text string) error {
	return admin.NewProblem(http.StatusNotFound, "no_such_page", "%s", text)
}

var problemTitles = map[int]string{
	http.StatusForbidden: "Not allowed", http.StatusNotFound: "Not found", http.StatusUnprocessableEntity: "Invalid input", http.StatusServiceUnavailable: "Temporarily unavailable",
}

// showProblem says what went wrong, and what to do.
func (c *Console) showProblem(v *visit, err error) {
	var p *admin.Problem
	var away *client.Unreachable
	if errors.As(err, &away) {
		p = admin.NewProblem(http.StatusGatewayTimeout, "edge_away", "%s", reason(err))
	}
	if p == nil && !errors.As(err, &p) {
		c.Log.Error("console page failed", "path", v.r.URL.Path, "error", err)
		p = admin.NewProblem(http.StatusInternalServerError, "internal", "%s", err)
	}
	// A store that was slow once must not leave somebody before a dead page.
	again := v.r.Method == http.MethodGet && (p.Status == http.StatusServiceUnavailable || p.Status == http.StatusGatewayTimeout)
	shown := *p
	shown.Detail = v.clock.sentence(p.Detail)
	title := cmp.Or(problemTitles[p.Status], "Request failed")
	if err := c.render(v, p.Status, "problem.html", frame{Title: title, Again: again, Bare: v.api == nil, Page: &shown}); err != nil {
		c.Log.Error("console page failed", "path", v.r.URL.Path, "error", err)
		http.Error(v.w, "This page could not be rendered. See the edge's log for details.", http.StatusInternalServerError)
	}
}
