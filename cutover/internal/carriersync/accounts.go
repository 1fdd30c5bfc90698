package carriersync

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"net/url"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"github.com/speakops/sipedge/cutover/internal/carrier"
	"github.com/speakops/sipedge/cutover/internal/carrier/fetch"
	"github.com/speakops/sipedge/cutover/internal/orders"
	"github.com/speakops/sipedge/cutover/portout"
	"github.com/speakops/sipedge/routing"
)

// Error codes of this package.
const (
	UnknownCarrier orders.Code = "no_carrier"
	EdgeMissing    orders.Code = "edge_missing"
)

// CarrierError is a failed call to a carrier's API on behalf of an operator.
type CarrierError struct{ Err error }

func (e *CarrierError) Error() string { return e.Err.Error() }

// Unwrap returns the error from package fetch.
func (e *CarrierError) Unwrap() error { return e.Err }

// AccountConfig configures access to one carrier. Its fields are documented at office.Carrier.
type AccountConfig struct {
	Name, Kind, URL, Account   string
	User, Password, Token      string
	Provider, Portal, Zone     string
	States                     map[string]string
	Path                       string
	Fields                     map[string]string
	HookKey, HookUser, HookURL string

	ClientID, ClientSecret, TokenURL string
	AutoImport                       bool
	Connections                      []string
}

// Account is a client for one configured carrier.
type Account struct {
	*fetch.Client
	Seal     carrier.Seal // authenticates its webhooks
	provider routing.ProviderID
	portal   string

	autoImport  bool
	connections []string
}

func openAccount(c AccountConfig) (*Account, error) {
	kind := cmp.Or(c.Kind, c.Name)
	if !slices.Contains(carrier.Kinds(), kind) {
		return nil, fmt.Errorf("carrier type %q is not supported; use one of: %s", kind, strings.Join(carrier.Kinds(), ", "))
	}
	api, zone := carrier.Place(kind)
	a := fetch.Account{Reader: carrier.Reader{Carrier: c.Name, Kind: kind, Account: c.Account, Zones: time.LoadLocation, Path: c.Path}, URL: cmp.Or(c.URL, api), User: c.User, Password: c.Password, Token: c.Token,
		ClientID: c.ClientID, ClientSecret: c.ClientSecret, TokenURL: c.TokenURL}
	var err error
	if a.Zone, err = time.LoadLocation(cmp.Or(c.Zone, zone)); err != nil {
		return nil, err
	}
	a.States = map[string]carrier.State{}
	for status, state := range c.States {
		if !slices.Contains(carrier.States, carrier.State(state)) {
			return nil, fmt.Errorf("%s is not a valid port order state", state)
		}
		a.States[status] = carrier.State(state)
	}
	a.Fields = carrier.Fields{Status: c.Fields["status"], Numbers: c.Fields["numbers"], Date: c.Fields["date"], Reason: c.Fields["reason"],
		Updated: c.Fields["updated"], Losing: c.Fields["losing"], Customer: c.Fields["customer"]}
	client, err := fetch.New(a)
	if err != nil {
		return nil, err
	}
	return &Account{client, carrier.Seal{Kind: kind, Key: c.HookKey, User: c.HookUser, URL: c.HookURL}, routing.ProviderID(cmp.Or(c.Provider, c.Name)), c.Portal, c.AutoImport, c.Connections}, nil
}

// portalPage returns the URL of an order in the carrier's portal, or "" if none is configured.
func (a *Account) portalPage(id string) string {
	return strings.ReplaceAll(a.portal, "{id}", url.QueryEscape(id))
}

// Accounts is the set of configured carriers. It implements portout.Carriers. Its zero value is
// empty, and it is safe for concurrent use.
type Accounts struct {
	byName atomic.Pointer[map[string]*Account]
}

// Set replaces the carriers. On error, the old ones stay.
func (a *Accounts) Set(configs []AccountConfig) (err error) {
	next := map[string]*Account{}
	for _, c := range configs {
		if next[c.Name], err = openAccount(c); err != nil {
			return fmt.Errorf("carrier %s: %w", c.Name, err)
		}
	}
	if old := a.byName.Swap(&next); old != nil {
		for _, account := range *old {
			account.Close()
		}
	}
	return nil
}

func (a *Accounts) all() map[string]*Account {
	if m := a.byName.Load(); m != nil {
		return *m
	}
	return nil
}

// Get returns a carrier by name, or an UnknownCarrier error.
func (a *Accounts) Get(name string) (*Account, error) {
	switch all := a.all(); {
	case all[name] != nil:
		return all[name], nil
	case len(all) == 0:
		return nil, orders.Errorf(UnknownCarrier, "no carrier is configured; add one to carriers.accounts (see cutoverctl manual carriers)")
	default:
		return nil, orders.Errorf(UnknownCarrier, "carrier %.60q not found; configured carriers: %s", name, strings.Join(slices.Sorted(maps.Keys(all)), ", "))
	}
}

// Reaches implements portout.Carriers.
func (a *Accounts) Reaches(name string) bool {
	account := a.all()[name]
	return account != nil && account.AnswersPortOuts()
}

// Tell implements portout.Carriers.
func (a *Accounts) Tell(ctx context.Context, r *portout.Request) error {
	account, err := a.Get(r.Carrier)
	if err != nil {
		return err
	}
	reason := cmp.Or(strings.Trim(r.Answer.Reason.Text()+": "+r.Answer.Text, ": "), "released") // the API always needs one
	err = account.AnswerPortOut(ctx, r.ID, reason, r.Answer.Release)
	var declined *fetch.DeclinedError
	if errors.As(err, &declined) {
		return &portout.NotTakenError{Carrier: r.Carrier, Why: declined.Why}
	}
	return err
}
