package office

import (
	"cmp"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"github.com/speakops/sipedge/cutover/internal/carrier"
	"github.com/speakops/sipedge/cutover/internal/carrier/fetch"
	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/sipedge/admin"
)

// Carrier is how port orders are fetched from one carrier.
type Carrier struct {
	Name     string // as people write it before an order's number: telnyx:ORDER
	Kind     string // which API it speaks (Name)
	URL      string // of its API (the kind's)
	Account  string // part of its paths, where the kind has one
	User     string // with Password: HTTP basic authentication
	Password string
	Token    string            // instead of these
	Provider string            // what its orders have as gaining_provider (Name)
	Portal   string            // an order's page in its portal, with {id} for the order's number (none)
	Zone     string            // of its dates (the kind's)
	States   map[string]string // its own words for the state of an order, beside those that the kind has

	// Of kind other: where an order is, with {id} for its number, and where the answer has
	// its status, numbers, date, reason, updated, losing and customer.
	Path   string
	Fields map[string]string

	// Webhooks are taken with a key alone.
	HookKey, HookUser, HookURL string
}

// carrierSource is one carrier that can be asked.
type carrierSource struct {
	*fetch.Client
	provider routing.ProviderID
	portal   string
	seal     carrier.Seal
}

// pageOf is the address of an order in the carrier's portal, "" when none is configured.
func (c *carrierSource) pageOf(id string) string {
	return strings.ReplaceAll(c.portal, "{id}", url.QueryEscape(id))
}

func openCarrier(c Carrier) (*carrierSource, error) {
	kind := cmp.Or(c.Kind, c.Name)
	if !slices.Contains(carrier.Kinds(), kind) {
		return nil, fmt.Errorf("carrier %s: the API of %q is not known; known are %s", c.Name, kind, strings.Join(carrier.Kinds(), ", "))
	}
	api, zone := carrier.Place(kind)
	a := fetch.Account{Reader: carrier.Reader{Carrier: c.Name, Kind: kind, Account: c.Account, Zones: time.LoadLocation, Path: c.Path}, URL: cmp.Or(c.URL, api), User: c.User, Password: c.Password, Token: c.Token}
	var err error
	if a.Zone, err = time.LoadLocation(cmp.Or(c.Zone, zone)); err != nil {
		return nil, fmt.Errorf("carrier %s: %w", c.Name, err)
	}
	a.States = map[string]carrier.State{}
	for word, state := range c.States {
		if !slices.Contains(carrier.States, carrier.State(state)) {
			return nil, fmt.Errorf("carrier %s: %s is no state of a port order", c.Name, state)
		}
		a.States[word] = carrier.State(state)
	}
	a.Fields = carrier.Fields{Status: c.Fields["status"], Numbers: c.Fields["numbers"], Date: c.Fields["date"], Reason: c.Fields["reason"],
		Updated: c.Fields["updated"], Losing: c.Fields["losing"], Customer: c.Fields["customer"]}
	client, err := fetch.New(a)
	if err != nil {
		return nil, fmt.Errorf("carrier %s: %w", c.Name, err)
	}
	return &carrierSource{client, routing.ProviderID(cmp.Or(c.Provider, c.Name)), c.Portal, carrier.Seal{Kind: kind, Key: c.HookKey, User: c.HookUser, URL: c.HookURL}}, nil
}

// carriedDoc is an order that follows a carrier's, by the name that it has here.
type carriedDoc struct {
	Carrier string        `json:"carrier"`
	ID      string        `json:"id"`
	Key     string        `json:"support_key,omitempty"`
	Page    string        `json:"page,omitempty"` // in the carrier's portal
	Parent  string        `json:"parent,omitempty"`
	Status  string        `json:"status,omitempty"`
	State   carrier.State `json:"state,omitempty"`
	Created time.Time     `json:"created,omitzero"` // as Updated
	Updated time.Time     `json:"updated,omitzero"` // by the carrier's clock
	Fetched time.Time     `json:"fetched,omitzero"` // store time
	Tried   time.Time     `json:"tried,omitzero"`   // when the carrier was last asked
	Rung    time.Time     `json:"rung,omitzero"`    // when its last webhook came
	Asking  time.Time     `json:"asking,omitzero"`  // since when an edge asks the carrier
	Problem string        `json:"problem,omitempty"`
	By      string        `json:"by"` // who took it over
	// Plan is the revision of the cutover that was made of the carrier's date; when people
	// edit it, it is theirs.
	Plan uint64 `json:"plan,omitempty"`
	// Commented is when the comments of its port desk were last read.
	Commented time.Time `json:"commented,omitzero"`
	// Group are the carrier's orders with the same Parent, as it had them at Grouped.
	Group   []string  `json:"group,omitempty"`
	Grouped time.Time `json:"grouped,omitzero"`
}

func shownCarried(p document[carriedDoc]) *admin.CarrierOrder {
	if !p.there() {
		return nil
	}
	v := &p.Value
	out := &admin.CarrierOrder{Carrier: v.Carrier, ID: v.ID, SupportKey: v.Key, Parent: v.Parent, Status: v.Status, Problem: v.Problem}
	if !v.Fetched.IsZero() {
		out.Fetched = &v.Fetched
	}
	return out
}

// carrierService takes over port orders from carriers, and lets orders follow them.
type carrierService struct {
	*edge
	linter  *linter
	views   *cutoverViews
	service *orderService
	proof   *evidenceService
	leaving *portOutService
	poll    time.Duration
	rung    chan string  // orders whose carrier has rung at this edge
	asking  atomic.Int32 // questions of carriers that wait here for an answer
	sources atomic.Pointer[map[string]*carrierSource]
}

// SetCarriers asks these carriers from now on; when one cannot be asked, the old ones stay.
func (s *carrierService) SetCarriers(all []Carrier) error {
	next := map[string]*carrierSource{}
	for _, c := range all {
		source, err := openCarrier(c)
		if err != nil {
			return err
		}
		next[c.Name] = source
	}
	if was := s.sources.Swap(&next); was != nil {
		for _, source := range *was {
			source.Close()
		}
	}
	return nil
}

// source finds a configured carrier.
func (s *carrierService) source(name string) (*carrierSource, error) {
	all := *s.sources.Load()
	if source := all[name]; source != nil {
		return source, nil
	}
	known := make([]string, 0, len(all))
	for name := range all {
		known = append(known, name)
	}
	if slices.Sort(known); len(known) == 0 {
		return nil, admin.NewProblem(http.StatusNotFound, "no_carrier", "no carrier is configured; write carriers.accounts, as cutoverctl manual carriers shows")
	}
	return nil, admin.NewProblem(http.StatusNotFound, "no_carrier", "no carrier is called %.60q; configured are %s", name, strings.Join(known, ", "))
}
