package carrier

import (
	"cmp"
	"encoding/json"
	"fmt"
	"strings"
	"time"

	"github.com/speakops/sipedge/cutover/order"
)

// sinch: https://developers.sinch.com/docs/numbers/api-reference/porting
type sinch struct{}

func (sinch) place() (url, zone string) {
	return "https://porting.api.sinch.com/v1", "America/New_York"
}

func (sinch) path(r *Reader, id string) string {
	return "projects/" + r.Account + "/orders/portIns/" + id
}

func (sinch) states() map[string]State {
	return map[string]State{
		"order_building": Draft, "pending": Submitted, "confirmed": Confirmed, "completed": Ported,
		"pending_cancelation": Cancelling, "canceled": Cancelled,
	}
}

var sinchNumberStates = []string{"pending", "confirmed", "rejected", "activated", "canceled", "excluded"}

// sinchZones are the time zones that an order may name.
var sinchZones = map[string]string{
	"US/Eastern": "America/New_York", "US/Central": "America/Chicago", "US/Mountain": "America/Denver", "US/Pacific": "America/Los_Angeles", "GMT": "UTC",
}

type sinchVoice struct {
	Type    string `json:"type"`
	TrunkID scalar `json:"trunkId"`
}

type sinchNumber struct {
	Number    string `json:"phoneNumber"`
	Status    string `json:"status"`
	Date      string `json:"focDate"`
	Reject    string `json:"rejectReason"`
	Exclusion string `json:"exclusionReason"`
	User      struct {
		Name string `json:"name"`
	} `json:"endUser"`
	Voice    sinchVoice `json:"voiceConfiguration"`
	Features struct {
		E911 struct{ StreetNum, StreetInfo, Location, City, State, PostalCode string } `json:"e911"`
	} `json:"features"`
	ExcludedFeatures []struct {
		Name   string `json:"featureName"`
		Reason string `json:"exclusionReason"`
	} `json:"excludedFeatures"`
}

type sinchOrder struct {
	Status    string `json:"status"`
	Reference string `json:"customerOrderReference"`
	Schedule  struct {
		Time string `json:"desiredPortTime"`
		Zone string `json:"desiredPortTimeZone"`
	} `json:"desiredPortSchedule"`
	Voice   sinchVoice    `json:"voiceConfiguration"`
	Notes   []sinchNote   `json:"notes"`
	Numbers []sinchNumber `json:"phoneNumbers"`
}

func (sinch) read(r *Reader, p *Port, body []byte) (string, error) {
	var o sinchOrder
	if err := p.decode(body, &o, func() bool { return len(o.Numbers) > 0 }); err != nil {
		return "", err
	}
	r.status(p, o.Status)
	p.Customer, p.Comments, p.Binding = clean(o.Reference), r.sinchNotes(o.Notes), &order.Binding{}
	zone := r.sinchZone(p, o.Schedule.Zone)
	var rejected, excluded, others, features, addresses numberReasons
	var dates focRange
	for i := range o.Numbers {
		n := &o.Numbers[i]
		number, err := international(n.Number)
		if err != nil {
			return "", err
		}
		p.Customer = cmp.Or(p.Customer, clean(n.User.Name))
		status := p.numberStatus(n.Status, sinchNumberStates)
		one := Number{Number: number, Active: status == "activated", Out: status == "excluded" || status == "canceled" && p.State != Cancelled}
		p.Numbers = append(p.Numbers, one)
		dates.add(one, p.parseFOC(n.Date, cmp.Or(zone, r.Zone)))
		switch {
		case status == "rejected":
			rejected.add(number, n.Reject, n.Exclusion)
		case one.Out || status == "canceled" && n.Reject+n.Exclusion != "":
			excluded.add(number, n.Exclusion, n.Reject)
		case !one.Active && n.Reject+n.Exclusion != "":
			others.add(number, n.Reject, n.Exclusion)
		}
		if one.Out {
			continue
		}
		p.bind(string(cmp.Or(n.Voice, o.Voice).TrunkID), 1) // only Elastic SIP Trunking has a trunk
		for _, f := range n.ExcludedFeatures {
			features.add(number, f.Name, f.Reason)
		}
		if e := n.Features.E911; e.StreetInfo != "" {
			addresses.add(number, strings.Join([]string{e.StreetNum, e.StreetInfo, e.Location, e.City, e.State, e.PostalCode}, " "))
		}
	}
	p.reject("REJECTED ", rejected)
	p.explainNumbers("removed ", excluded)
	p.explainNumbers("", others)
	for _, f := range features {
		p.remark("feature excluded for " + someNumbers(f.numbers) + ": " + f.text)
	}
	p.sinchE911(addresses)
	p.checkRange(&dates)
	r.sinchSchedule(p, &dates, o.Schedule.Time, zone)
	return "", nil
}

func (p *Port) sinchE911(addresses numberReasons) {
	if len(addresses) == 0 {
		return
	}
	var all []string
	covered := 0
	for _, a := range addresses {
		all, covered = append(all, a.text), covered+len(a.numbers)
	}
	detail := strings.Join(all, "; ")
	if total := len(p.List()); covered < total {
		detail = fmt.Sprintf("only %d of %d numbers: %s", covered, total, detail)
	}
	p.e911Ordered(detail)
}

// sinchZone returns nil for a zone that is not given or not known.
func (r *Reader) sinchZone(p *Port, name string) *time.Location {
	if name == "" {
		return nil
	}
	if known := sinchZones[name]; known != "" && r.Zones != nil {
		if zone, err := r.Zones(known); err == nil {
			return zone
		}
	}
	p.unrecognized("time zone", name)
	return nil
}

// sinchSchedule sets the FOC to the port time of the order. What the order omits comes from the
// project's defaults, then from Sinch's own: 09:00 Eastern. If the project's defaults cannot be
// read, the FOC is the whole day.
func (r *Reader) sinchSchedule(p *Port, dates *focRange, clock string, zone *time.Location) {
	if dates.first.day.IsZero() {
		return
	}
	p.setDays(dates.first, dates.last)
	set := func(clock string, zone *time.Location) {
		if len(clock) == len("15:04") {
			clock += ":00"
		}
		t, err := time.Parse(time.TimeOnly, clock)
		if err != nil {
			p.unrecognized("port time", clock)
			return
		}
		on := func(d focDate) order.Wall {
			if !d.at.IsZero() && d.at.In(zone).Format(time.TimeOnly) == clock { // the timestamp is the port time itself
				return wallAt(d.at, zone)
			}
			return wallAt(time.Date(d.day.Year(), d.day.Month(), d.day.Day(), t.Hour(), t.Minute(), t.Second(), 0, zone), zone)
		}
		if p.Due, p.Until = on(dates.first), on(dates.last); !p.Until.UTC.After(p.Due.UTC) {
			p.Until = order.Wall{}
		}
		p.earliest = time.Time{}
	}
	if clock != "" && zone != nil {
		set(clock, zone)
		return
	}
	p.supplement = &Request{Method: "GET", Path: "projects/" + r.Account + "/configuration", Optional: len(p.Activated()) > 0, Then: func(body []byte) ([]Request, error) {
		var defaults struct {
			Time string `json:"defaultPortTime"`
			Zone string `json:"defaultPortTimeZone"`
		}
		err := json.Unmarshal(body, &defaults)
		if err == nil {
			set(cmp.Or(clock, defaults.Time, "09:00:00"), cmp.Or(zone, r.sinchZone(p, defaults.Zone), r.Zone))
		}
		return nil, err
	}}
}
