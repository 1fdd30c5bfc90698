package fetch

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/speakops/sipedge/cutover/internal/carrier"
)

// Results of a Step.
const (
	Passed  = "ok"
	Warning = "warning"
	Failed  = "failed"
	Skipped = "skipped"
)

// Step is one result of Diagnose.
type Step struct {
	Name, Result string
	Summary      string   // has no customer data, credentials or IDs
	Private      string   // may have IDs, URLs and the carrier's own text
	Fields       []string // the structure of an order's response, without values
}

// sampleSize is how many orders Diagnose reads.
const sampleSize = 5

// Diagnose verifies an account with GET requests, apart from the one for an OAuth token.
func (c *Client) Diagnose(ctx context.Context) []Step {
	if !c.ListsOrders() {
		return []Step{{Name: "orders", Result: Skipped, Summary: "orders cannot be listed for this type of carrier; to test with one order: cutoverctl orders import CARRIER:ORDER --dry-run"}}
	}
	orders, err := c.Orders(ctx)
	var token *TokenError
	var refused *RefusedError
	var later *LaterError
	if errors.As(err, &token) || errors.As(err, &later) || errors.As(err, &refused) && refused.Status == 401 {
		return []Step{failure("credentials", err)}
	}
	steps := []Step{{Name: "credentials", Result: Passed, Summary: "accepted"}}
	if err != nil {
		steps = []Step{failure("orders", err)}
	} else {
		steps = append(steps, listStep(orders))
	}
	slices.SortStableFunc(orders, func(a, b carrier.Listed) int { return rank(a) - rank(b) })
	for _, o := range orders[:min(sampleSize, len(orders))] {
		steps = append(steps, c.orderStep(ctx, o))
	}
	if c.ListsPortOuts() {
		steps = append(steps, c.portOutStep(ctx))
	}
	return append(steps, c.webhookStep(ctx))
}

// rank puts the orders first that show the most. A draft may not have numbers yet.
func rank(o carrier.Listed) int {
	switch {
	case o.State == carrier.Draft:
		return 2
	case o.Open():
		return 0
	}
	return 1
}

func failure(name string, err error) Step {
	s := Step{Name: name, Result: Failed, Summary: "the response could not be interpreted", Private: err.Error()}
	var token *TokenError
	var refused *RefusedError
	var later *LaterError
	var unread *UnreadError
	switch {
	case errors.As(err, &token), errors.As(err, &unread):
		s.Summary, s.Private = s.Private, ""
	case errors.As(err, &refused):
		s.Summary = "HTTP " + refusal(refused.Status, "")
	case errors.As(err, &later):
		s.Summary = "the carrier is not responding or is rate limiting requests"
	}
	return s
}

func listStep(orders []carrier.Listed) Step {
	open, unknown := 0, map[string]bool{}
	for _, o := range orders {
		if o.Open() {
			open++
		}
		if o.State == carrier.Unknown {
			unknown[o.Status] = true
		}
	}
	s := Step{Name: "orders", Result: Passed, Summary: fmt.Sprintf("%d listed, %d open", len(orders), open)}
	if len(unknown) > 0 {
		s.Result = Warning
		s.Summary += fmt.Sprintf("; unknown statuses %q: map them under the \"states\" key in carriers.accounts", slices.Sorted(maps.Keys(unknown)))
	}
	return s
}

func (c *Client) orderStep(ctx context.Context, o carrier.Listed) Step {
	var fields []string
	p, err := c.port(ctx, o.ID, func(body []byte) { fields = append(fields, carrier.Structure(body)...) })
	if err == nil {
		_, err = c.Comments(ctx, o.ID)
	}
	s := Step{Name: "order", Result: Passed, Private: "order " + o.ID}
	if err != nil {
		if s = failure("order", err); o.State == carrier.Draft {
			s.Result = Warning
		}
	} else {
		s.Summary = fmt.Sprintf("%s, interpreted as %s; numbers: %d", p.Status, p.State, len(p.List()))
		if !p.Due.IsZero() {
			s.Summary += "; FOC " + p.Due.String()
		} else if p.State == carrier.Confirmed {
			s.Result, s.Summary = Warning, s.Summary+"; no FOC date was found"
		}
		if err := p.Unrecognized(); err != nil {
			s.Result, s.Summary = Warning, s.Summary+"; "+err.Error()
		}
		if len(p.UnknownFields) > 0 {
			s.Result, s.Summary = Warning, s.Summary+"; unknown fields: "+strings.Join(p.UnknownFields, ", ")
		}
	}
	slices.Sort(fields)
	s.Fields = slices.Compact(fields)
	return s
}

func (c *Client) portOutStep(ctx context.Context) Step {
	all, err := c.PortOuts(ctx, time.Now().AddDate(0, 0, -60))
	if err != nil {
		return failure("port-outs", err)
	}
	return Step{Name: "port-outs", Result: Passed, Summary: fmt.Sprintf("%d in the last 60 days", len(all))}
}

// webhooks returns the URLs in the carrier's webhook settings.
func (c *Client) webhooks(ctx context.Context) (urls []string, err error) {
	err = c.pages(ctx, webhookSettings, c.account.FindWebhooks(), func(_ string, body []byte) (more string, err error) {
		urls, err = c.account.ReadWebhooks(body)
		return "", err
	})
	return urls, err
}

// webhookStep never fails, because polling works without webhooks.
func (c *Client) webhookStep(ctx context.Context) Step {
	const name = "webhook URL"
	urls, err := c.webhooks(ctx)
	if err != nil {
		s := failure(name, err)
		s.Result = Warning
		return s
	}
	path := "/v1/carriers/" + c.account.Carrier + "/webhook"
	for _, text := range urls {
		if u, err := url.Parse(text); err == nil && strings.HasSuffix(u.Path, path) {
			return Step{Name: name, Result: Passed, Summary: "registered at the carrier", Private: u.Scheme + "://" + u.Host + u.Path} // the rest may be a secret
		}
	}
	s := Step{Name: name, Result: Warning, Summary: fmt.Sprintf("the carrier has no webhook URL that ends in %s (%d checked); register the webhook with the carrier, or rely on polling", path, len(urls))}
	if c.account.Kind == "bandwidth" {
		s.Summary += " (this check cannot list Bandwidth's v2 subscriptions)"
	}
	return s
}
