package fetch

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"time"

	"github.com/speakops/sipedge/cutover/internal/carrier"
	"github.com/speakops/sipedge/cutover/order"
)

// WouldActivate says why the carrier would not activate an order at an instant, as far as that
// is known without asking it.
func (c *Client) WouldActivate(id string, p *carrier.Port, at time.Time) error {
	_, err := c.account.Hold(id, p, at)
	return err
}

// Hold has the carrier wait with the numbers of an order until Activate. waits is false when it
// goes by what it did before. The error is a *DeclinedError when it would not activate them at
// that instant.
func (c *Client) Hold(ctx context.Context, id string, p *carrier.Port, at time.Time) (waits bool, err error) {
	requests, err := c.account.Hold(id, p, at)
	err = c.change(ctx, requests, err)
	return err == nil && (p.Waits || len(requests) > 0), err
}

// Activate asks the carrier to activate the numbers of an order now. That it agrees is no proof
// that it has: Port tells. Errors: *LaterError, *DeclinedError.
func (c *Client) Activate(ctx context.Context, id string, p *carrier.Port) error {
	requests, err := c.account.Activation(id, p)
	return c.change(ctx, requests, err)
}

// Heard says whether the carrier was asked to activate an order since an instant, as far as it can
// tell. Errors: *LaterError.
func (c *Client) Heard(ctx context.Context, id string, since time.Time) (heard bool, err error) {
	path := c.account.FindJobs(id)
	if path == "" {
		return false, nil
	}
	err = c.pages(ctx, id, path, func(_ string, body []byte) (more string, err error) {
		heard, err = c.account.ReadJobs(body, since, time.Now())
		return "", err
	})
	var later *LaterError
	if errors.As(err, &later) {
		return false, err
	}
	return heard && err == nil, nil
}

// AnswerPortOut refuses or releases the numbers of a request. Errors as those of Activate.
func (c *Client) AnswerPortOut(ctx context.Context, id, reason string, release bool) error {
	path, err := c.account.FindRejectionCodes(id)
	var codes []byte
	if err == nil && !release {
		ctx, cancel := context.WithTimeout(ctx, extraWithin)
		codes, _ = c.sendOne(ctx, &carrier.Request{Method: http.MethodGet, Path: path}) // the rejection is sent in any case
		cancel()
	}
	return c.change(ctx, []carrier.Request{c.account.PortOutAnswer(id, reason, release, codes)}, err)
}

// Activates says whether the carrier activates numbers when it is asked.
func (c *Client) Activates() bool { return c.account.Activates() }

// AnswersPortOuts says whether the carrier takes answers about numbers that leave.
func (c *Client) AnswersPortOuts() bool { return c.account.AnswersPortOuts() }

// change sends requests that change something. An answer that leads nowhere is a refusal.
func (c *Client) change(ctx context.Context, requests []carrier.Request, err error) error {
	if err == nil {
		err = c.send(ctx, requests)
	}
	var later *LaterError
	var declined *DeclinedError
	if err == nil || errors.As(err, &later) || errors.As(err, &declined) {
		return err
	}
	var unread *UnreadError
	if errors.As(err, &unread) {
		err = errors.New("it " + unread.What)
	}
	return &DeclinedError{Carrier: c.account.Carrier, Why: err.Error()}
}

// send sends requests one after the other, and those that follow from their answers.
func (c *Client) send(ctx context.Context, todo []carrier.Request) error {
	for range maxAnswers {
		if len(todo) == 0 {
			return nil
		}
		one := todo[0]
		todo = todo[1:]
		answer, err := c.sendOne(ctx, &one)
		if err == nil && one.Then != nil {
			var next []carrier.Request
			next, err = one.Then(answer)
			err = c.unread(answer, err)
			todo = append(next, todo...)
		}
		if err != nil && !one.Optional {
			return err
		}
	}
	return fmt.Errorf("%s did not complete the operation within %d API requests", c.account.Carrier, maxAnswers)
}

func (c *Client) sendOne(ctx context.Context, one *carrier.Request) ([]byte, error) {
	at, err := c.base.Parse(one.Path)
	if err != nil {
		return nil, err
	}
	status, body, err := c.do(ctx, one, at.String())
	if err == nil && status/100 != 2 && status != one.AlsoRead {
		return nil, &DeclinedError{c.account.Carrier, status, c.complaint(status, body)}
	}
	return body, err
}

// Checks says whether the carrier knows if numbers can be ported to it.
func (c *Client) Checks() bool { return c.account.Checks() }

// Check asks whether numbers can be ported to the carrier. Errors: *LaterError, *DeclinedError,
// *UnreadError, and the carrier's own words.
func (c *Client) Check(ctx context.Context, numbers order.Numbers) (carrier.Answers, error) {
	all, requests := c.account.Check(numbers)
	return all, c.send(ctx, requests)
}
