package orders

import (
	"context"
	"crypto/rand"
	"crypto/subtle"
	"encoding/base64"
	"strings"
	"time"

	"github.com/speakops/sipedge/cutover/internal/docstore"
	"github.com/speakops/sipedge/cutover/internal/statuspage"
	"github.com/speakops/sipedge/cutover/ledger"
	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/routing"
)

// States of a StatusLink.
const (
	LinkOff     = "off"  // no status page is configured
	LinkNone    = "none" // the first message creates it
	LinkActive  = "active"
	LinkRevoked = "revoked"
)

// StatusPageOff is the code of an error about a link while no status page is configured.
const StatusPageOff Code = "status_page_off"

// linkPlaceholder stands in a preview for a link that does not exist yet.
const linkPlaceholder = statuspage.Prefix + "..."

// StatusLink is the link to the status page of one order.
type StatusLink struct {
	State string
	URL   string // if active
	By    string // the operator who created or revoked it, if any
	At    time.Time
}

// storedLink is the document of a link. The token in its URL is the order's ID in base64, a period
// and the secret. The secret is stored as is, because every message repeats it.
type storedLink struct {
	Secret string `json:"secret,omitempty"` // empty if revoked
	// Customer ends the link if the order is reassigned, or if an earlier release deletes the order
	// without its link and the ID is reused for another customer.
	Customer routing.CustomerID `json:"customer_assignment"`
	By       string             `json:"by,omitempty"`
	At       time.Time          `json:"at"`
}

type statusLinks struct {
	docs *docstore.Collection[storedLink]
	now  func() time.Time
}

func newStatusLinks(store *docstore.Store) statusLinks {
	return statusLinks{docstore.Claim(store, "status_links", func(*storedLink) bool { return true }).PartOf(OrderKind), store.Now}
}

func linkView(doc docstore.Doc[storedLink], o *order.Order, base string) StatusLink {
	switch l := &doc.Value; {
	case base == "":
		return StatusLink{State: LinkOff}
	case !doc.Exists() || l.Customer != o.CustomerAssignment:
		return StatusLink{State: LinkNone}
	case l.Secret == "":
		return StatusLink{State: LinkRevoked, By: l.By, At: l.At}
	default:
		return StatusLink{LinkActive, base + statuspage.Prefix + base64.RawURLEncoding.EncodeToString([]byte(doc.ID)) + "." + l.Secret, l.By, l.At}
	}
}

func (s statusLinks) get(ctx context.Context, o *order.Order, base string) (StatusLink, error) {
	doc, err := s.docs.Get(ctx, string(o.ID))
	return linkView(doc, o, base), err
}

// ensure is like get, but creates the first link of an order.
func (s statusLinks) ensure(ctx context.Context, o *order.Order, base string) (StatusLink, error) {
	doc, err := s.docs.Update(ctx, string(o.ID), func(doc *docstore.Doc[storedLink]) (ledger.Note, error) {
		if linkView(*doc, o, base).State != LinkNone {
			return ledger.Note{}, docstore.ErrUnchanged
		}
		doc.Value = storedLink{Secret: rand.Text(), Customer: o.CustomerAssignment, At: s.now()}
		return ledger.Note{}, nil
	})
	return linkView(doc, o, base), err
}

// StatusLink returns the link of an order.
func (m *Messenger) StatusLink(ctx context.Context, id string) (StatusLink, error) {
	o, _, err := m.portIn(ctx, id)
	if err != nil {
		return StatusLink{}, err
	}
	return m.links.get(ctx, &o.Value.Order, m.settings.Load().statusURL)
}

// ReplaceStatusLink gives an order a new link.
func (m *Messenger) ReplaceStatusLink(ctx context.Context, who, id string) (StatusLink, error) {
	if m.settings.Load().statusURL == "" {
		return StatusLink{}, Errorf(StatusPageOff, "cannot create a link because customers.status_page.url is not set on this edge")
	}
	return m.setLink(ctx, who, id, rand.Text(), "status_link_created")
}

// RevokeStatusLink leaves an order without a link until ReplaceStatusLink is called.
func (m *Messenger) RevokeStatusLink(ctx context.Context, who, id string) (StatusLink, error) {
	return m.setLink(ctx, who, id, "", "status_link_revoked")
}

func (m *Messenger) setLink(ctx context.Context, who, id, secret, journalKind string) (StatusLink, error) {
	o, _, err := m.portIn(ctx, id)
	if err != nil {
		return StatusLink{}, err
	}
	doc, err := m.links.docs.Update(ctx, id, func(doc *docstore.Doc[storedLink]) (ledger.Note, error) {
		doc.Value = storedLink{secret, o.Value.Order.CustomerAssignment, who, m.now()}
		return ledger.Note{Kind: journalKind, Who: who, Order: id}, nil
	})
	return linkView(doc, &o.Value.Order, m.settings.Load().statusURL), err
}

// FindPort implements statuspage.Finder. It reads Redis, so a revocation applies to the next request
// on every edge.
func (m *Messenger) FindPort(ctx context.Context, token string) (*statuspage.Port, error) {
	encoded, secret, _ := strings.Cut(token, ".")
	id, err := base64.RawURLEncoding.DecodeString(encoded)
	if err != nil || len(id) == 0 || secret == "" {
		return nil, statuspage.ErrNotFound
	}
	link, err := m.links.docs.Get(ctx, string(id))
	if err != nil {
		return nil, err
	}
	if subtle.ConstantTimeCompare([]byte(secret), []byte(link.Value.Secret)) != 1 {
		return nil, statuspage.ErrNotFound
	}
	o, d, err := m.portIn(ctx, link.ID)
	switch {
	case HasCode(err, UnknownOrder), HasCode(err, Refused), err == nil && o.Value.Order.CustomerAssignment != link.Value.Customer:
		return nil, statuspage.ErrNotFound
	case err != nil:
		return nil, err
	}
	return &statuspage.Port{Order: &o.Value.Order, SigningURL: d.SigningURL(), Company: m.settings.Load().company, Now: m.now()}, nil
}
