package portouts

import (
	"context"
	"crypto/rand"
	"crypto/sha256"
	"fmt"
	"slices"
	"strings"
	"time"
	"unicode"

	"github.com/speakops/sipedge/cutover/internal/carrier"
	"github.com/speakops/sipedge/cutover/internal/docstore"
	"github.com/speakops/sipedge/cutover/internal/orders"
	"github.com/speakops/sipedge/cutover/ledger"
	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/cutover/portout"
	"github.com/speakops/sipedge/routing"
)

const (
	accountKind  = "customer_accounts"
	maxPINLength = 64
	pinTimeout   = 5 * time.Second // how long a PIN waits for its request to be listed
)

// accountID is the document ID of a customer's record. Names that are routing.SameName share one.
func accountID(customer string) string {
	return fmt.Sprintf("%.16x", sha256.Sum256([]byte(strings.ToLower(strings.Join(strings.Fields(customer), " ")))))
}

// Account returns the record of a customer, which is empty if none was set.
func (s *Service) Account(ctx context.Context, customer string) (portout.Account, error) {
	if customer == "" {
		return portout.Account{}, nil
	}
	doc, err := s.accounts.Get(ctx, accountID(customer))
	return doc.Value, err
}

// AccountChange changes a customer's record. A nil field is kept and an empty one is cleared.
type AccountChange struct{ Name, ZIP, AccountNumber, PIN *string }

// SetAccount changes the record of a customer, and compares open requests with it again. The journal
// gets the names of the changed fields but not their values.
func (s *Service) SetAccount(ctx context.Context, who, customer string, c AccountChange) (portout.Account, error) {
	var changed []string
	for name, value := range map[string]*string{"name": c.Name, "zip": c.ZIP, "account_number": c.AccountNumber, "pin": c.PIN} {
		if value == nil {
			continue
		}
		if strings.ContainsFunc(*value, unicode.IsControl) || name == "pin" && len(*value) > maxPINLength {
			return portout.Account{}, orders.Errorf(orders.Invalid, "the %s field is too long or contains control characters; use one short line of text", name)
		}
		changed = append(changed, name)
	}
	if slices.Sort(changed); len(changed) == 0 || strings.TrimSpace(customer) == "" {
		return portout.Account{}, orders.Errorf(orders.Invalid, "specify a customer and at least one of these fields: name, zip, account_number, pin")
	}
	doc, err := s.accounts.Update(ctx, accountID(customer), func(doc *docstore.Doc[portout.Account]) (ledger.Note, error) {
		c.apply(&doc.Value)
		return ledger.Note{Kind: "customer_account_set", Who: who, Detail: docstore.Detail(docstore.Fields{"customer": customer, "fields": changed})}, nil
	})
	if err == nil {
		err = s.updateReviews(ctx, customer, &doc.Value, c.PIN != nil)
	}
	return doc.Value, err
}

func (c *AccountChange) apply(a *portout.Account) {
	for to, from := range map[*string]*string{&a.Name: c.Name, &a.ZIP: c.ZIP, &a.AccountNumber: c.AccountNumber} {
		if from != nil {
			*to = strings.TrimSpace(*from)
		}
	}
	switch {
	case c.PIN == nil:
	case strings.TrimSpace(*c.PIN) == "":
		a.PINSalt, a.PINHash = nil, nil
	default:
		a.SetPIN(*c.PIN, []byte(rand.Text()))
	}
}

func (s *Service) updateReviews(ctx context.Context, customer string, account *portout.Account, pinChanged bool) error {
	all, err := s.requests.All(ctx)
	affected := func(r *portout.Request) bool {
		return r.Review != nil && !delivered(r) && routing.SameName(r.Review.Customer, customer)
	}
	for i := 0; i < len(all) && err == nil; i++ {
		if !affected(&all[i].Value) {
			continue
		}
		_, err = s.requests.Update(ctx, all[i].ID, func(doc *Request) (ledger.Note, error) {
			if !affected(&doc.Value) {
				return ledger.Note{}, docstore.ErrUnchanged
			}
			doc.Value.Review = new(account.Update(doc.Value.Review, pinChanged))
			return ledger.Note{}, nil
		})
	}
	return err
}

// customerOf returns the customer of all numbers, or "" if there is not exactly one. Otherwise one
// customer's PIN would vouch for the numbers of another.
func (s *Service) customerOf(numbers order.Numbers) string {
	var customer routing.CustomerID
	for i, n := range numbers {
		r, _ := s.cfg.Table.Get(n)
		if i > 0 && !routing.SameName(r.CustomerAssignment, customer) {
			return ""
		}
		customer = r.CustomerAssignment
	}
	return string(customer)
}

// review compares a reported request with the record of its customer. It returns nil for a report
// without customer data.
func (s *Service) review(ctx context.Context, reported *carrier.PortOut) (*portout.Review, error) {
	if reported.Subscriber == (portout.Subscriber{}) && !reported.Calls {
		return nil, nil
	}
	customer := s.customerOf(reported.Numbers)
	account, err := s.Account(ctx, customer)
	review := account.Review(reported.Subscriber, reported.PIN)
	review.Customer = customer
	return &review, err
}

// refreshReview stores a new review of a request that still needs an answer.
func (s *Service) refreshReview(ctx context.Context, doc Request, reported *carrier.PortOut) (Request, error) {
	if delivered(&doc.Value) {
		return doc, nil
	}
	review, err := s.review(ctx, reported)
	s.log.Failure("cannot read customer's record", err, "order", doc.ID) // the request matters more
	if err != nil || review == nil {
		return doc, nil
	}
	old := doc.Value.Review
	if old != nil && reported.PIN == "" && old.PIN != portout.NotSent { // the PIN came in a webhook
		if review.PIN = old.PIN; !routing.SameName(old.Customer, review.Customer) {
			review.PIN = portout.NotChecked
		}
	}
	if old != nil && *old == *review {
		return doc, nil
	}
	doc.Value.Review = review
	return s.requests.Put(ctx, doc, ledger.Note{})
}

// ComparePIN stores whether a PIN from a carrier's webhook matches the customer's record. The PIN
// itself is never stored, so the call waits for a new request to be listed. If that takes too long,
// it returns an error, and the carrier repeats the webhook.
func (s *Service) ComparePIN(ctx context.Context, name, id, pin string) error {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), pinTimeout) // the carrier may hang up sooner
	defer cancel()
	for {
		known, err := s.requests.ByKey(ctx, carrierRequest(name, id))
		if err != nil {
			return err
		}
		if len(known) > 0 {
			return s.storePINResult(ctx, known[0].ID, pin)
		}
		if !docstore.Sleep(ctx, questionPoll) {
			return fmt.Errorf("%s has not listed port-out %.80q yet", name, id)
		}
	}
}

func (s *Service) storePINResult(ctx context.Context, id, pin string) error {
	o, err := s.cfg.Orders.Orders().Get(ctx, id)
	if err != nil {
		return err
	}
	customer := s.customerOf(o.Value.Order.Numbers)
	account, err := s.Account(ctx, customer)
	if err != nil {
		return err
	}
	_, err = s.requests.Update(ctx, id, func(doc *Request) (ledger.Note, error) {
		if !doc.Exists() {
			return ledger.Note{}, docstore.ErrUnchanged
		}
		var sent portout.Subscriber
		if old := doc.Value.Review; old != nil {
			sent = old.Sent
		}
		doc.Value.Review = new(account.Review(sent, pin))
		doc.Value.Review.Customer = customer
		return ledger.Note{}, nil
	})
	return err
}
