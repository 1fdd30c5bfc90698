// Package intake turns command-line flags and spreadsheet rows into order files. It validates only
// what it has to convert; the edge supplies the defaults and checks the rest.
package intake

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/speakops/sipedge/cmd/internal/input"
	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/sipedge/admin"
)

// Flags describe an order and its cutover. All are optional.
type Flags struct {
	Order     string `group:"Order" placeholder:"ID" help:"Order ID (default: port-<lowest number>). If no numbers are given, plan a cutover for this existing order."`
	Type      string `group:"Order" enum:"local,mobile,toll_free," default:"" placeholder:"TYPE" help:"Number type: local, mobile or toll_free (default: from the number or its record)."`
	Partial   bool   `group:"Order" help:"Make this a partial port: some numbers stay with the losing provider."`
	BTN       string `group:"Order" name:"btn" placeholder:"NUMBER" help:"Billing telephone number of the account at the losing provider."`
	NewBTN    string `group:"Order" name:"new-btn" placeholder:"NUMBER" help:"New BTN for the numbers that stay, if a partial port includes the current BTN."`
	Losing    string `group:"Order" placeholder:"PROVIDER" help:"Losing provider (default: from the number records)."`
	Gaining   string `group:"Order" placeholder:"PROVIDER" help:"Gaining provider (default: speakops)."`
	Customer  string `group:"Order" placeholder:"CUSTOMER" help:"Customer (default: from the number records)."`
	Note      string `group:"Order" placeholder:"TEXT" help:"Note to store in the order."`
	LOASigned string `group:"Order" name:"loa-signed" placeholder:"DATE" help:"Date on which the customer signed the LOA."`
	LOASigner string `group:"Order" name:"loa-signer" placeholder:"NAME" help:"Name of the LOA's signer."`
	Account   string `group:"Order" enum:"pending,validated,failed,not_started," default:"" placeholder:"STATE" help:"Account validation: pending, validated, failed or not_started (default: validated if there is an FOC date)."`
	FOCDate   string `group:"Order" name:"foc-date" placeholder:"TIME" help:"FOC date and time: \"2026-03-03 10:00 America/Chicago\"."`
	FOCTime   string `group:"Order" name:"foc-time" placeholder:"HH:MM" help:"Default time of day for FOC dates."`
	FOCUntil  string `group:"Order" name:"foc-until" placeholder:"TIME" help:"End of the FOC window."`
	FOC       string `group:"Order" name:"foc" placeholder:"VERSION" help:"Version label for the FOC (default: the FOC time)."`
	Zone      string `group:"Order" placeholder:"ZONE" help:"Default time zone, such as America/Chicago."`
	DateOrder string `group:"Order" enum:"mdy,dmy," default:"" placeholder:"ORDER" help:"Date format: mdy reads 3/4/2026 as March 4, and dmy reads it as April 3 (default: mdy if the country is US)."`

	E911       string `group:"Checklist (open, done or not_needed)" name:"e911" placeholder:"STATE" help:"E911 address."`
	CNAM       string `group:"Checklist (open, done or not_needed)" name:"cnam" placeholder:"STATE" help:"CNAM (caller name)."`
	Messaging  string `group:"Checklist (open, done or not_needed)" placeholder:"STATE" help:"SMS and MMS."`
	Directory  string `group:"Checklist (open, done or not_needed)" placeholder:"STATE" help:"Directory listings."`
	Forwarding string `group:"Checklist (open, done or not_needed)" placeholder:"STATE" help:"Call forwarding at the losing provider."`

	CutoverFlags
}

// CutoverFlags describe a cutover.
type CutoverFlags struct {
	Cutover        string `group:"Cutover" placeholder:"ID" help:"Cutover ID (default: the order ID)."`
	Mode           string `group:"Cutover" enum:"scheduled,manual,on_evidence," default:"" placeholder:"MODE" help:"What triggers the flip: scheduled, manual or on_evidence (default: scheduled)."`
	At             string `group:"Cutover" placeholder:"TIME" help:"Flip time (default: the FOC time). \"22:00 America/Chicago\" means 22:00 on the FOC date, or the next 22:00 if no date is set."`
	Window         string `group:"Cutover" placeholder:"OPEN/CLOSE" help:"Cutover window, such as 2026-03-03T09:00/2026-03-03T11:00 (default: 1h before the flip to 4h after it)."`
	RollbackWhen   string `group:"Cutover" placeholder:"TEXT" help:"Description of when to roll back."`
	RollbackBy     string `group:"Cutover" placeholder:"NAME" help:"Operator who decides on a rollback."`
	RollbackWithin string `group:"Cutover" placeholder:"DURATION" help:"How long you expect a rollback to remain possible after the flip, such as 4h."`
}

// Spec is the input for one order.
type Spec struct {
	Flags
	Numbers      []string // numbers and ranges in E.164
	Destinations []order.Destinations
	Scope        order.Scope // overrides Partial
	Line         int         // of its first row; 0 if it is not from a spreadsheet

	tollFree bool
}

// object is a JSON object of an order file.
type object map[string]any

// compact removes the members that are empty.
func (o object) compact() object {
	for key, value := range o {
		if inner, ok := value.(object); value == "" || ok && len(inner.compact()) == 0 {
			delete(o, key)
		}
	}
	return o
}

// File returns the order file for s. country applies to BTNs without a country code.
func (s *Spec) File(country string, now time.Time) (admin.PlanFile, error) {
	c := calendar{zone: s.zone(), order: s.DateOrder, now: now}
	if strings.EqualFold(country, "US") {
		c.order = cmp.Or(c.order, "mdy")
	}
	due, err := c.foc(s.FOCDate, s.FOCTime)
	if err != nil {
		return admin.PlanFile{}, fmt.Errorf("FOC date: %w", err)
	}
	file := object{"zone": c.zone}
	if len(s.Numbers) > 0 {
		file["order"], err = s.order(&c, due, country)
	} else if s.Flags != (Flags{Order: s.Order, Zone: s.Zone, FOC: s.FOC, CutoverFlags: s.CutoverFlags}) {
		err = errors.New("flags that describe a port order require phone numbers; add --numbers or --from")
	}
	if err != nil {
		return admin.PlanFile{}, err
	}
	unscheduled := s.Line > 0 && due.IsZero() && s.At == "" && s.Window == "" // a row that waits for its FOC
	if len(s.Numbers) == 0 || s.CutoverFlags != (CutoverFlags{}) && !unscheduled {
		if file["cutover"], err = s.cutover(&c, due); err != nil {
			return admin.PlanFile{}, err
		}
	}
	if len(s.Destinations) > 0 {
		file["records"] = order.Records{Destinations: s.Destinations}
	}
	text, err := json.Marshal(file.compact())
	return admin.PlanFile{Text: string(text), AddCutover: !due.IsZero()}, err
}

// zone returns --zone, or else the zone that one of the times names.
func (s *Spec) zone() string {
	return cmp.Or(s.Zone, zoneOf(s.FOCDate), zoneOf(s.FOCTime), zoneOf(s.At))
}

func (s *Spec) order(c *calendar, due order.Wall, country string) (object, error) {
	o := object{
		"id": s.Order, "kind": "port_in", "number_type": s.Type, "numbers": s.Numbers, "scope": string(s.Scope), "note": s.Note,
		"losing_provider": s.Losing, "gaining_provider": s.Gaining, "customer_assignment": s.Customer,
		"checklist":          object{"e911": s.E911, "cnam": s.CNAM, "messaging": s.Messaging, "directory": s.Directory, "forwarding": s.Forwarding},
		"account_validation": object{"state": s.Account},
	}
	if s.Scope == "" && s.Partial {
		o["scope"] = order.Partial
	} else if s.Scope == "" && s.Line == 0 {
		o["scope"] = order.Full
	}
	for _, btn := range []struct{ key, flag, text string }{{"billing_number", "--btn", s.BTN}, {"new_billing_number", "--new-btn", s.NewBTN}} {
		if btn.text == "" {
			continue
		}
		spans, err := input.Numbers([]string{btn.text}, country)
		if err != nil {
			return nil, fmt.Errorf("%s: %w", btn.flag, err)
		}
		o[btn.key] = spans[0].String()
	}
	if s.LOASigned != "" {
		signed, err := c.signed(s.LOASigned)
		if err != nil {
			return nil, fmt.Errorf("LOA date: %w", err)
		}
		o["loa"] = object{"signed": signed, "signer": s.LOASigner}
	} else if s.LOASigner != "" && s.Line == 0 {
		return nil, errors.New("--loa-signer requires --loa-signed")
	}
	if due.IsZero() {
		if s.Line == 0 && s.FOCTime+s.FOCUntil != "" {
			return nil, errors.New("--foc-time and --foc-until require --foc-date")
		}
		return o, nil
	}
	until, err := c.onDayOf(due, s.FOCUntil)
	if err != nil {
		return nil, fmt.Errorf("--foc-until: %w", err)
	}
	o["foc"] = object{"version": s.FOC, "due": wallText(due), "until": wallText(until)}
	o["account_validation"] = object{"state": cmp.Or(s.Account, string(order.Validated))} // an FOC follows validation
	return o, nil
}

func (s *Spec) cutover(c *calendar, due order.Wall) (object, error) {
	at, err := c.onDayOf(due, s.At)
	if err != nil {
		return nil, fmt.Errorf("--at: %w", err)
	}
	p := object{"id": s.Cutover, "order": s.Order, "mode": s.Mode, "at": wallText(at), "foc": s.FOC,
		"rollback": object{"when": s.RollbackWhen, "by": s.RollbackBy, "within": s.RollbackWithin}}
	if s.Window != "" {
		var ok bool
		if p["window_open"], p["window_close"], ok = splitWindow(s.Window); !ok {
			return nil, fmt.Errorf("--window: %.80q must have a start and an end time, such as 2026-03-03T09:00/2026-03-03T11:00", s.Window)
		}
		// Edges of earlier releases have no defaults, and always needed a window.
		p["id"], p["mode"], p["purpose"] = cmp.Or(s.Cutover, s.Order), cmp.Or(s.Mode, "scheduled"), "port_in"
	}
	return p, nil
}
