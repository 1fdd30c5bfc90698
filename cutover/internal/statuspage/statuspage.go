// Package statuspage serves the public page on which a customer follows one port.
//
// The token in the URL is the only credential. The page has no scripts, forms or cookies, and loads
// nothing else.
package statuspage

import (
	"bytes"
	"context"
	"crypto/sha256"
	_ "embed"
	"encoding/base64"
	"errors"
	"hash/maphash"
	"html/template"
	"net/http"
	"net/netip"
	"strings"
	"time"

	"golang.org/x/time/rate"

	"github.com/speakops/sipedge/ratelimit"
)

// Prefix is the path under which pages are served. A token follows it.
const Prefix = "/port/"

// ErrNotFound reports a token that is malformed, unknown or revoked.
var ErrNotFound = errors.New("no such status link")

// Finder resolves tokens.
type Finder interface {
	FindPort(ctx context.Context, token string) (*Port, error)
}

// Each request reads Redis, which calls depend on too. Sources share a fixed number of buckets, so
// that memory use does not grow with them.
const (
	totalRate, totalBurst   = 50, 200 // requests per second, and at once
	sourceRate, sourceBurst = 5, 50
	sourceBuckets           = 1024

	maxToken    = 512
	findTimeout = 3 * time.Second
)

var (
	//go:embed page.html
	pageText string
	//go:embed page.css
	style string

	page = template.Must(template.New("page").Funcs(template.FuncMap{"style": func() template.CSS { return template.CSS(style) }}).Parse(pageText))

	styleHash = sha256.Sum256([]byte(style))
	headers   = map[string]string{
		"Content-Security-Policy":    "default-src 'none'; style-src 'sha256-" + base64.StdEncoding.EncodeToString(styleHash[:]) + "'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'",
		"Referrer-Policy":            "no-referrer",
		"X-Robots-Tag":               "noindex, nofollow",
		"Cache-Control":              "no-store",
		"X-Content-Type-Options":     "nosniff",
		"Cross-Origin-Opener-Policy": "same-origin",
	}
)

// Error pages are the same for every token, so they reveal nothing about an order.
var errorPages = map[int]*view{
	http.StatusNotFound:           {Title: "This link isn't valid", Summary: "It may have been replaced. Use the link in our most recent message, or contact us for a new one."},
	http.StatusTooManyRequests:    {Title: "Too many requests", Summary: "Wait a few seconds, then reload this page."},
	http.StatusServiceUnavailable: {Title: "This page is temporarily unavailable", Summary: "Please try again in a few minutes."},
}

type handler struct {
	finder  Finder
	now     func() time.Time
	seed    maphash.Seed
	total   *rate.Limiter
	sources [sourceBuckets]*rate.Limiter
}

// New returns the handler of a public listener. now is the clock of its rate limits.
func New(finder Finder, now func() time.Time) http.Handler {
	h := &handler{finder: finder, now: now, seed: maphash.MakeSeed(), total: rate.NewLimiter(totalRate, totalBurst)}
	for i := range h.sources {
		h.sources[i] = rate.NewLimiter(sourceRate, sourceBurst)
	}
	return h
}

func (h *handler) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	for name, value := range headers {
		w.Header().Set(name, value)
	}
	if r.Method != http.MethodGet && r.Method != http.MethodHead {
		w.Header().Set("Allow", "GET, HEAD")
		w.WriteHeader(http.StatusMethodNotAllowed)
		return
	}
	if !h.allow(r.RemoteAddr) {
		w.Header().Set("Retry-After", "5")
		fail(w, http.StatusTooManyRequests)
		return
	}
	token, ok := strings.CutPrefix(r.URL.Path, Prefix)
	token, wantsCalendar := strings.CutSuffix(token, "/"+calendarFile)
	if !ok || len(token) > maxToken {
		fail(w, http.StatusNotFound)
		return
	}
	ctx, cancel := context.WithTimeout(r.Context(), findTimeout)
	defer cancel()
	port, err := h.finder.FindPort(ctx, token)
	if errors.Is(err, ErrNotFound) {
		fail(w, http.StatusNotFound)
		return
	} else if err != nil {
		fail(w, http.StatusServiceUnavailable)
		return
	}
	v := newView(port)
	if wantsCalendar && v.Date != nil {
		w.Header().Set("Content-Type", "text/calendar; charset=utf-8")
		_, _ = w.Write(calendar(port, v))
		return
	}
	v.Calendar = token + "/" + calendarFile // shown only with a date
	render(w, http.StatusOK, v)
}

func (h *handler) allow(remote string) bool {
	at, _ := netip.ParseAddrPort(remote)
	now := h.now()
	return h.sources[maphash.Comparable(h.seed, ratelimit.Home(at.Addr()))%sourceBuckets].AllowN(now, 1) && h.total.AllowN(now, 1)
}

func fail(w http.ResponseWriter, status int) { render(w, status, errorPages[status]) }

func render(w http.ResponseWriter, status int, v *view) {
	var body bytes.Buffer
	if err := page.Execute(&body, v); err != nil {
		w.WriteHeader(http.StatusInternalServerError)
		return
	}
	w.Header().Set("Content-Type", "text/html; charset=utf-8")
	w.WriteHeader(status)
	_, _ = body.WriteTo(w)
}
