package main

import (
	"context"
	"errors"
	"net/http"
	"regexp"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/speakops/sipedge/sipedge/admin"
)

const (
	itemConcurrency = 8
	// rateLimitDelay is the pause before a request that was rate limited is repeated.
	rateLimitDelay = 500 * time.Millisecond
)

// eachItem calls request for 0 to n-1 concurrently and returns the error of each. It repeats
// requests that the edge rejects because of its rate limit.
func eachItem(ctx context.Context, n int, request func(i int) error) []error {
	errs := make([]error, n)
	var g errgroup.Group
	g.SetLimit(itemConcurrency)
	for i := range n {
		g.Go(func() error {
			for {
				errs[i] = request(i)
				if p, ok := errors.AsType[*admin.Problem](errs[i]); !ok || p.Status != http.StatusTooManyRequests {
					return nil
				}
				select {
				case <-ctx.Done():
					return nil
				case <-time.After(rateLimitDelay):
				}
			}
		})
	}
	_ = g.Wait() // errs has the errors
	return errs
}

// generatedLine matches the line number in an error about a file that cutoverctl wrote.
var generatedLine = regexp.MustCompile(`^line 1: `)

// errorLine returns an error with its details on one line.
func errorLine(err error) string {
	text := err.Error()
	if p, ok := errors.AsType[*admin.Problem](err); ok {
		for _, detail := range p.Errors {
			text += " [" + generatedLine.ReplaceAllString(detail.Message, "") + "]"
		}
	}
	return text
}
