// Package carriersim answers: what would a carrier's porting API say? It has small servers
// that behave as the public documentation of carriers says; no real one was asked. Each
// carrier has a file of its own, which names its sources.
package carriersim

import (
	"maps"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"
)

// Order is a port order as a simulated carrier keeps it.
type Order struct {
	ID       string
	Status   string // in the carrier's own words
	Faults   []Fault
	Numbers  []Number
	Partial  bool
	Billing  string
	Losing   string
	Customer string
	Due      time.Time // zero: no date yet
	OnDemand bool      // the numbers can be activated by API
	Waits    bool      // they go over when that is asked for, not by their date
	Updated  time.Time

	Comments []string // of its port desk; telnyx, bandwidth and sinch have them
	Parent   string   // what the orders share that one submission was split into (telnyx)
	Created  time.Time
	Texts    string // how far messaging is, in the carrier's words; "": it does not move

	Unbound     bool   // the numbers have no SIP connection; otherwise they have Connection
	E911        string // Telnyx: the ID of the emergency address; Sinch: its street
	DefaultTime bool   // Sinch: the order leaves its time to the project's default, 14:00 Pacific
	NewField    string // Telnyx: the name of an undocumented field, which has NewValue
}

// NewValue is the value of an order's NewField.
const NewValue = "undocumented-secret"

// Connection is the ID of the SIP connection that orders are bound to.
const Connection = "317771"

// Fault is why an order does not go on.
type Fault struct{ Code, Text string }

// Number is one number of an order, in E.164.
type Number struct{ Number, Status string }

// Carrier is a simulated one. It is an http.Handler.
type Carrier struct {
	Kind string
	Key  string // the token or password that it wants

	mu     sync.Mutex
	orders map[string]Order
	asked  int
	busy   []Busy

	changed  []string             // what it was asked to do
	jobs     map[string]time.Time // when it was asked to activate each order
	declines string               // why it does nothing of it

	watch func(step string) // hears of every request before and after it is carried out

	portOuts []PortOut
	listed   int // how often it was asked for them
	lines    map[string]Line

	tokens, revoked int // serial numbers of the last OAuth token issued and revoked
	webhook         string
}

// Busy is an answer that a carrier gives instead of the right one.
type Busy struct {
	Status     int
	RetryAfter string
}

// New makes a carrier of a kind: telnyx, bandwidth, sinch, twilio, other.
func New(kind, key string) *Carrier {
	return &Carrier{Kind: kind, Key: key, orders: map[string]Order{}}
}

// Set keeps an order, with the instant at which it changed.
func (c *Carrier) Set(o Order) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if o.Updated.IsZero() {
		o.Updated = time.Now()
	}
	c.orders[o.ID] = o
}

// Fail gives these answers first, one after the other.
func (c *Carrier) Fail(answers ...Busy) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.busy = append(c.busy, answers...)
}

// Watch lets somebody hear of every request: "before GET /path" and, when it is carried out and
// not answered yet, "after GET /path".
func (c *Carrier) Watch(hears func(step string)) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.watch = hears
}

// beside says that a request is about something that lies beside one order.
func beside(path string) bool {
	return slices.ContainsFunc([]string{"/comments", "/notes", "/activation_jobs", "/porting_orders", "/activationStatus", "/configuration"}, func(end string) bool { return strings.HasSuffix(path, end) })
}

// Asked is how often the carrier was asked for an order.
func (c *Carrier) Asked() int {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.asked
}

func (c *Carrier) get(id string) (Order, bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	o, ok := c.orders[id]
	return o, ok
}

// list returns all orders, sorted by ID.
func (c *Carrier) list() []Order {
	c.mu.Lock()
	defer c.mu.Unlock()
	return slices.SortedFunc(maps.Values(c.orders), func(a, b Order) int { return strings.Compare(a.ID, b.ID) })
}

// SetWebhook sets the URL that the carrier shows in its webhook settings.
func (c *Carrier) SetWebhook(url string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.webhook = url
}

func (c *Carrier) webhookURL() string {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.webhook
}

// ServeHTTP implements http.Handler.
func (c *Carrier) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	c.mu.Lock()
	switch {
	case strings.HasSuffix(r.URL.Path, "/portouts"):
		c.listed++
	case !beside(r.URL.Path):
		c.asked++
	}
	var busy *Busy
	if len(c.busy) > 0 {
		busy, c.busy = &c.busy[0], c.busy[1:]
	}
	watch := c.watch
	c.mu.Unlock()
	if watch != nil {
		watch("before " + r.Method + " " + r.URL.Path)
		defer watch("after " + r.Method + " " + r.URL.Path)
	}
	w.Header().Set("Content-Type", "application/json")
	switch {
	case busy != nil:
		if busy.RetryAfter != "" {
			w.Header().Set("Retry-After", busy.RetryAfter)
		}
		http.Error(w, "busy", busy.Status)
	case strings.HasSuffix(r.URL.Path, "/oauth2/token"):
		c.issueToken(w, r)
	case !c.authorized(r):
		http.Error(w, "unauthorized", http.StatusUnauthorized)
	case c.portable(w, r):
	case r.Method != http.MethodGet:
		c.change(w, r)
	default:
		dialects[c.Kind](c, w, r)
	}
}

var dialects = map[string]func(*Carrier, http.ResponseWriter, *http.Request){
	"telnyx": (*Carrier).telnyx, "bandwidth": (*Carrier).bandwidth, "sinch": (*Carrier).sinch, "twilio": (*Carrier).twilio, "other": (*Carrier).other,
}

// page is a part of a list, and how many there are.
func page[T any](all []T, number, size string) (part []T, at, pages int) {
	at, _ = strconv.Atoi(number)
	each, _ := strconv.Atoi(size)
	at, each = max(at, 1), min(max(each, 1), 250)
	pages = (len(all) + each - 1) / each
	from := min((at-1)*each, len(all))
	return slices.Clone(all[from:min(from+each, len(all))]), at, pages
}

// Answer is what a carrier of a kind says about an order with few numbers.
func Answer(kind string, o *Order) []byte { return renders[kind](o) }

var renders = map[string]func(*Order) []byte{"telnyx": telnyxOrder, "bandwidth": bandwidthOrder, "sinch": sinchOrder, "twilio": twilioOrder, "other": otherOrder}
