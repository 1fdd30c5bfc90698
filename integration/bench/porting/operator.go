package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log"
	"slices"
	"strings"
	"time"

	"github.com/speakops/sipedge/cutover"
	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/sipedge/admin"
)

// block identifies two phone numbers with their order, cutover and customer. All names of a
// block have a fixed width, so that its documents can be copied by replacing text.
type block int

func (b block) order() string    { return fmt.Sprintf("o-%06d", b) }
func (b block) cutover() string  { return fmt.Sprintf("c-%06d", b) }
func (b block) customer() string { return fmt.Sprintf("customer-%06d", b) }

func (b block) numbers() []routing.PublicNumber {
	first := routing.PublicNumber(1_202_220_0000 + 2*int(b))
	return []routing.PublicNumber{first, first + 1}
}

func (b block) list() cutover.List {
	l, _ := cutover.NewList(b.numbers()) // two distinct valid numbers
	return l
}

const planTemplate = `zone: UTC
order:
  id: %[1]s
  kind: port_in
  number_type: local
  numbers: [ "%[2]s", "%[3]s" ]
  scope: full
  losing_provider: north
  gaining_provider: speakops
  customer_assignment: %[4]s
  checklist: { e911: done, cnam: done, messaging: not_needed, directory: done, forwarding: done }
  account_validation: { state: validated }
  loa: { version: "1", signed: "%[6]s" }
  foc: { version: "2", due: "%[7]s" }
cutover: { id: %[5]s, purpose: port_in, mode: scheduled, at: "%[7]s", window_open: "%[6]s", window_close: "%[8]s",
  rollback: { when: calls fail, by: bench, within: 4h } }
`

// plan submits the order of a block with a cutover in three hours.
func (f *fleet) plan(ctx context.Context, b block) error {
	in := func(d time.Duration) string { return time.Now().Add(d).UTC().Format(time.RFC3339) }
	n := b.numbers()
	text := fmt.Sprintf(planTemplate, b.order(), n[0], n[1], b.customer(), b.cutover(), in(-time.Hour), in(3*time.Hour), in(4*time.Hour))
	_, err := f.api[0].Plan(ctx, admin.PlanFile{Text: text})
	return err
}

// acceptWarnings acknowledges whatever lint warns about.
func (f *fleet) acceptWarnings(ctx context.Context, b block) error {
	lint, err := f.api[0].Lint(ctx, b.cutover())
	var names []string
	for _, finding := range lint.Findings {
		if finding.Severity == "warning" && finding.Acknowledged == "" {
			names = append(names, finding.Name)
		}
	}
	if err == nil && len(names) > 0 {
		_, err = f.api[0].Acknowledge(ctx, b.cutover(), admin.Acknowledgement{Warnings: names, Because: "benchmark"})
	}
	return err
}

// propose reads the proposal for an action from an edge and returns its digest. If anything blocks
// the action, it accepts the warnings for the next attempt and fails.
func (f *fleet) propose(ctx context.Context, edge int, b block, action string) (string, error) {
	p, err := f.api[edge].Proposal(ctx, b.cutover(), action, "")
	if err == nil && len(p.Hinders) > 0 {
		err = errors.Join(errors.New(strings.Join(p.Hinders, "; ")), f.acceptWarnings(ctx, b))
	}
	return p.Digest, err
}

// actOnce reads the proposal for an action and performs it, as cutoverctl does.
func (f *fleet) actOnce(ctx context.Context, edge int, b block, action string) error {
	digest, err := f.propose(ctx, edge, b, action)
	if err != nil {
		return err
	}
	changed, err := f.api[edge].Act(ctx, b.cutover(), action, admin.Acting{Digest: digest})
	if err == nil && changed.State != "committed" {
		err = errors.New(changed.Says)
	}
	return err
}

// act repeats an action until it succeeds.
func (f *fleet) act(ctx context.Context, b block, action string) error {
	return retry(ctx, action+" "+b.cutover(), func() error { return f.actOnce(ctx, 0, b, action) })
}

// settle takes an armed cutover through its flip until it has settled.
func (f *fleet) settle(ctx context.Context, b block) error {
	if err := f.act(ctx, b, "flip"); err != nil {
		return err
	}
	if err := f.waitForPhase(ctx, b, "flipped"); err != nil {
		return err
	}
	if err := f.activate(ctx, b); err != nil {
		return err
	}
	return f.waitForPhase(ctx, b, "settled")
}

// activate reports that the numbers of a block are active at the gaining carrier.
func (f *fleet) activate(ctx context.Context, b block) error {
	_, err := f.api[0].TellOrder(ctx, b.order(), json.RawMessage(`{"event":"activation_seen"}`))
	return err
}

func (f *fleet) waitForPhase(ctx context.Context, b block, phase string) error {
	return retry(ctx, "wait for "+b.cutover()+" to be "+phase, func() error {
		c, err := f.api[0].Cutover(ctx, b.cutover())
		if err == nil && c.Phase != phase {
			err = fmt.Errorf("it is %s", c.Phase)
		}
		return err
	})
}

// listRecent reads the lists that the console's Tonight page polls. The first call after a start also
// reads the IDs of the history.
func (f *fleet) listRecent(ctx context.Context, edge int) error {
	since := time.Now().AddDate(0, 0, -7)
	_, err := f.api[edge].RecentCutovers(ctx, since)
	if err == nil {
		_, err = f.api[edge].RecentOrders(ctx, since)
	}
	return err
}

// expect checks that the edges report n cutovers in a phase, and so have accepted what was seeded.
func (f *fleet) expect(ctx context.Context, phase string, n int) error {
	began := time.Now()
	var all []admin.Cutover
	// On a busy machine, a long history can outlast one request. The next one continues.
	err := retry(ctx, "list the cutovers", func() (err error) { all, err = f.api[0].Cutovers(ctx); return err })
	log.Printf("the first full list of %d cutovers took %.1f s", len(all), time.Since(began).Seconds())
	all = slices.DeleteFunc(all, func(c admin.Cutover) bool { return c.Phase != phase })
	if err == nil && len(all) != n {
		err = fmt.Errorf("%d cutovers are %s, want %d", len(all), phase, n)
	}
	return err
}
