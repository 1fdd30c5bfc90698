package main

import (
	"context"
	"errors"
	"fmt"
	"log"
	"path/filepath"
	"sync"
	"sync/atomic"
)

const armingsPerOperator = 5

// armConcurrently has several operators, spread over the edges, arm cutovers at the same time, and
// counts the requests that are refused.
func (o *options) armConcurrently(ctx context.Context, r *report) error {
	log.Printf("measuring %d operators", o.Operators)
	total := o.Operators * armingsPerOperator
	f, err := startFleet(ctx, filepath.Join(o.Dir, "operators"), o.Edge, total)
	if err != nil {
		return err
	}
	defer f.close()
	for b := range block(total) {
		// Lint passes once the edges have probed their gateways.
		if err := errors.Join(f.plan(ctx, b), retry(ctx, "lint "+b.cutover(), func() error { _, err := f.propose(ctx, 0, b, "arm"); return err })); err != nil {
			return err
		}
	}
	var refused atomic.Int64
	var wg sync.WaitGroup
	for operator := range o.Operators {
		wg.Go(func() {
			for i := range armingsPerOperator {
				if err := f.actOnce(ctx, operator%len(f.edges), block(operator*armingsPerOperator+i), "arm"); err != nil {
					log.Print(err)
					refused.Add(1)
				}
			}
		})
	}
	wg.Wait()
	fmt.Fprintf(r.w, "%d operators at once: refused of %d armings\t%d\t%s\t\n\n", o.Operators, total, refused.Load(), r.verdict(float64(refused.Load()), 0))
	return r.w.Flush()
}
