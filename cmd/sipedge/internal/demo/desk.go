package demo

import (
	"context"
	"encoding/json"
	"fmt"
	"time"

	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/sipedge/admin"
	"github.com/speakops/sipedge/sipedge/admin/client"
)

// Dana is the operator who entered the sample orders.
const Dana = "ops-dana"

// Desk enters the sample orders through the admin API, as a porting team would. The records of
// DeskNumbers must exist.
type Desk struct {
	Board    *Board
	Dana, Bo *client.Client
}

type object = map[string]any

// Load creates the orders and takes each to its stage, one request at a time so that the embedded
// Redis stays responsive. Dates are relative to now.
func (d *Desk) Load(ctx context.Context, now time.Time) error {
	var toRequest, toApprove []string
	for i := range samples {
		s, id := &samples[i], sampleID(i)
		if err := d.enter(ctx, id, s, now); err != nil {
			return fmt.Errorf("order %s: %w", id, err)
		}
		switch s.stage {
		case armed:
			toApprove = append(toApprove, id)
			fallthrough
		case awaitingApproval:
			toRequest = append(toRequest, id)
		}
	}
	if err := runBatch(ctx, d.Dana, "request", toRequest); err != nil {
		return err
	}
	if err := runBatch(ctx, d.Bo, "approve", toApprove); err != nil {
		return err
	}
	link, err := d.Dana.StatusLink(ctx, sampleID(0))
	if err != nil {
		return err
	}
	d.Board.step("desk", "%d sample orders are in the console. Sample status page:", len(samples))
	d.Board.Say("  " + link.URL)
	return nil
}

func (d *Desk) enter(ctx context.Context, id string, s *sample, now time.Time) error {
	if s.stage == portOut {
		_, err := d.Dana.AskPortOut(ctx, id, admin.PortOutRequest{Carrier: "bandwidth", Numbers: s.numbers(), GainingProvider: s.carrier, Until: s.wall(now.Add(day))})
		return err
	}
	file, events := s.history(id, now)
	text, err := json.Marshal(file)
	if err != nil {
		return err
	}
	details := order.Details{Contact: &order.Contact{Address: s.email(), Name: s.contact}, Documents: []order.Link{{Name: "loa", URL: "https://sign.example.com/" + id}}}
	if _, err := d.Dana.Plan(ctx, admin.PlanFile{Text: string(text), AddCutover: s.stage != completed}); err != nil {
		return err
	}
	if _, err := d.Dana.ReplaceStatusLink(ctx, id); err != nil {
		return err
	}
	if _, err := d.Dana.AddOrderDetails(ctx, id, details); err != nil {
		return err
	}
	for _, event := range events {
		body, err := json.Marshal(event)
		if err == nil {
			_, err = d.Dana.TellOrder(ctx, id, body)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// history returns the order's file, and the events that then take it to its stage.
func (s *sample) history(id string, now time.Time) (file object, events []object) {
	o := object{"id": id, "numbers": s.numbers(), "losing_provider": s.carrier, "customer_assignment": s.customer}
	if s.partial {
		o["scope"], o["billing_number"] = "partial", fmt.Sprintf("+1%d5550100", s.areaCode)
	}
	if s.stage != unsigned {
		o["loa"] = object{"signed": now.Add(-10 * day).UTC().Truncate(day), "signer": s.contact}
	}
	if s.due != 0 {
		o["account_validation"], o["foc"] = object{"state": "validated"}, object{"due": s.wall(s.dueAt(now))}
		o["checklist"] = object{"e911": "done", "cnam": "done", "messaging": "not_needed", "directory": "done", "forwarding": "done"}
	}
	submit := object{"event": "advanced", "to": "submitted"}
	raise := func(kind string) object {
		return object{"event": "exception_raised", "exception": object{"kind": kind, "side": "losing", "reason": s.reason}}
	}
	switch s.stage {
	case submitted:
		events = []object{submit}
	case rejected:
		events = []object{submit, raise("rejected")}
	case jeopardy:
		events = []object{raise("jeopardy")}
	case canceled:
		events = []object{submit, {"event": "cancel_asked", "by": Dana, "reason": s.reason}, {"event": "cancel_confirmed"}}
	}
	return object{"order": o}, events
}

// dueAt returns the FOC date: on the hour if it is within a day, and otherwise at 10:00 local time.
func (s *sample) dueAt(now time.Time) time.Time {
	at := now.Add(s.due).Truncate(time.Hour).In(s.location())
	if s.due.Abs() < day {
		return at
	}
	return time.Date(at.Year(), at.Month(), at.Day(), 10, 0, 0, 0, at.Location())
}

// wall formats t in the customer's zone. The offset resolves a time that occurs twice in the fall.
func (s *sample) wall(t time.Time) string {
	return t.In(s.location()).Format("2006-01-02T15:04:00-07:00 ") + s.location().String()
}

func (s *sample) location() *time.Location {
	zone, err := time.LoadLocation(s.zone)
	if err != nil {
		return time.UTC // this host has no time zone data
	}
	return zone
}

// runBatch runs an action on cutovers, and accepts their warnings.
func runBatch(ctx context.Context, c *client.Client, action string, cutovers []string) error {
	b := admin.Batch{BatchAction: admin.BatchAction{Action: action}, AcceptWarnings: "confirmed with the customer"}
	preview, err := c.PreviewBatch(ctx, admin.BatchQuery{BatchAction: b.BatchAction, Cutovers: cutovers})
	if err != nil {
		return err
	}
	for i, p := range preview.Items {
		b.Items = append(b.Items, admin.BatchItem{Cutover: p.Cutover, Digest: p.Digest})
		for _, w := range p.Warnings {
			b.Items[i].Warnings = append(b.Items[i].Warnings, w.Name)
		}
	}
	report, err := c.RunBatch(ctx, b)
	for _, r := range report.Results {
		if r.Status != "ok" {
			return fmt.Errorf("cannot %s %s: %s", action, r.Cutover, r.Detail)
		}
	}
	return err
}
