package carrier

import (
	"encoding/json"
	"encoding/xml"
	"fmt"
	"net/url"
	"strings"

	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/routing"
)

// Portable is what a carrier says about taking a number over, before there is an order.
type Portable struct {
	Number  routing.PublicNumber
	Known   bool // the carrier has an answer
	Yes     bool
	Why     string // it is not portable, or not known
	Serves  string // the provider that has the number; "": the carrier does not say
	Type    routing.NumberType
	Account bool // the losing provider wants account number and PIN
	Fast    bool // it can be activated on demand
	Manual  bool // it can be ordered only in the carrier's portal
	Days    int  // that the losing provider takes at least
}

// Answers are what a carrier has said so far, by number.
type Answers map[routing.PublicNumber]*Portable

// of is the answer for a number that was asked for, else one that nobody reads.
func (a Answers) of(text string) *Portable {
	if n, err := american(text); err == nil && a[n] != nil {
		p := a[n]
		p.Known = true
		return p
	}
	return new(Portable)
}

// checker is a dialect whose API says whether numbers can be ported to it.
type checker interface {
	check(r *Reader, numbers order.Numbers, all Answers) []Request
}

// Checks says whether this API knows of numbers if they can be ported to it.
func (r *Reader) Checks() bool {
	_, ok := dialects[r.Kind].(checker)
	return ok
}

// Check asks whether numbers can be ported to this carrier. The answers are complete when all
// requests are.
func (r *Reader) Check(numbers order.Numbers) (Answers, []Request) {
	all := Answers{}
	for _, n := range numbers {
		all[n] = &Portable{Number: n, Why: "the carrier returned no result for this number"}
	}
	c, ok := dialects[r.Kind].(checker)
	if !ok {
		return all, nil
	}
	return all, c.check(r, numbers, all)
}

func texts(numbers order.Numbers) []string {
	all := make([]string, len(numbers))
	for i, n := range numbers {
		all[i] = n.String()
	}
	return all
}

// lineType reads a carrier's word for the type of a number.
func lineType(word string) routing.NumberType {
	switch stateKey(word) {
	case "mobile", "wireless":
		return routing.Mobile
	case "toll_free", "tollfree":
		return routing.TollFree
	case "local", "fixed_line", "landline", "geographic":
		return routing.Local
	}
	return routing.NumberTypeUnknown
}

// https://developers.telnyx.com/api-reference/phone-number-porting/run-a-portability-check, and
// number_lookup for who serves a number, which is charged.
func (telnyx) check(_ *Reader, numbers order.Numbers, all Answers) []Request {
	first := jsonRequest("POST", "portability_checks", map[string][]string{"phone_numbers": texts(numbers)})
	first.Then = func(body []byte) ([]Request, error) {
		var answer struct {
			Data []struct {
				Number   string `json:"phone_number"`
				Portable bool   `json:"portable"`
				Fast     bool   `json:"fast_portable"`
				Why      string `json:"not_portable_reason"`
			} `json:"data"`
		}
		if err := json.Unmarshal(body, &answer); err != nil {
			return nil, err
		}
		for _, d := range answer.Data {
			p := all.of(d.Number)
			p.Yes, p.Fast, p.Why = d.Portable, d.Fast, clean(d.Why)
		}
		var next []Request
		for _, n := range numbers {
			next = append(next, telnyxLookup(all[n]))
		}
		return next, nil
	}
	return []Request{first}
}

func telnyxLookup(p *Portable) Request {
	return Request{Method: "GET", Path: "number_lookup/" + url.PathEscape(p.Number.String()) + "?type=carrier", Optional: true, Then: func(body []byte) ([]Request, error) {
		var answer struct {
			Data struct {
				Carrier struct {
					Name string `json:"name"`
					Type string `json:"type"`
				} `json:"carrier"`
			} `json:"data"`
		}
		err := json.Unmarshal(body, &answer)
		p.Serves, p.Type = clean(answer.Data.Carrier.Name), lineType(answer.Data.Carrier.Type)
		return nil, err
	}}
}

// https://dev.bandwidth.com/docs/numbers/porting/port-ins/stand-alone-portins/lnpChecker
func (bandwidth) check(r *Reader, numbers order.Numbers, all Answers) []Request {
	var ask struct {
		XMLName xml.Name `xml:"NumberPortabilityRequest"`
		Numbers []string `xml:"TnList>Tn"`
	}
	for _, n := range numbers {
		if n.TollFree() {
			all[n].Why = "Bandwidth checks a toll-free number only after its port order is submitted"
		} else if n.CountryCode() == 1 {
			ask.Numbers = append(ask.Numbers, bandwidthNumber(n, r.TenDigits))
		}
	}
	if len(ask.Numbers) == 0 {
		return nil
	}
	body, _ := xml.Marshal(ask) // made of digits
	return []Request{{Method: "POST", Path: "accounts/" + r.Account + "/lnpchecker?fullCheck=offnetportability", Type: "application/xml", Body: body,
		Then: func(body []byte) ([]Request, error) { return nil, all.bandwidth(body) }}}
}

func (a Answers) bandwidth(body []byte) error {
	type place struct {
		Name    string   `xml:"RateCenter"`
		State   string   `xml:"State"`
		Numbers []string `xml:"TnList>Tn"`
	}
	type losing struct {
		Name     string   `xml:"LosingCarrierName"`
		Wireless string   `xml:"LosingCarrierIsWireless"`
		Account  string   `xml:"LosingCarrierAccountNumberRequired"`
		Days     int      `xml:"LosingCarrierMinimumPortingInterval"`
		Numbers  []string `xml:"TnList>Tn"`
	}
	var answer struct {
		XMLName     xml.Name `xml:"NumberPortabilityResponse"`
		Portable    []string `xml:"PortableNumbers>Tn"`
		Served      []place  `xml:"SupportedRateCenters>RateCenterGroup"`
		ByPartner   []place  `xml:"PartnerSupportedRateCenters>RateCenterGroup"`
		Unserved    []place  `xml:"UnsupportedRateCenters>RateCenterGroup"`
		Taken       []losing `xml:"SupportedLosingCarriers>LosingCarrierTnList"`
		NotTaken    []losing `xml:"UnsupportedLosingCarriers>LosingCarrierTnList"`
		Description []string `xml:"Errors>Description"`
	}
	if err := xml.Unmarshal(body, &answer); err != nil {
		return err
	}
	for _, text := range answer.Portable {
		p := a.of(text)
		p.Yes, p.Why = true, ""
	}
	for _, g := range answer.Unserved {
		for _, text := range g.Numbers {
			p := a.of(text)
			p.Yes, p.Why = false, clean("Bandwidth does not serve the rate center "+strings.TrimSpace(g.Name)+" "+strings.TrimSpace(g.State))
		}
	}
	for _, g := range append(answer.Served, answer.ByPartner...) { // a partner may serve what Bandwidth does not
		for _, text := range g.Numbers {
			p := a.of(text)
			p.Yes, p.Why = true, ""
		}
	}
	for i, groups := range [][]losing{answer.Taken, answer.NotTaken} {
		for _, g := range groups {
			for _, text := range g.Numbers {
				p := a.of(text)
				p.Serves, p.Account, p.Days = clean(g.Name), strings.TrimSpace(g.Account) == "true", g.Days
				if strings.TrimSpace(g.Wireless) == "true" {
					p.Type = routing.Mobile
				}
				if i == 1 {
					p.Yes, p.Why = false, "Bandwidth does not port numbers from "+p.Serves
				}
			}
		}
	}
	if len(answer.Description) > 0 {
		return fmt.Errorf("%s", clean(strings.Join(answer.Description, "; ")))
	}
	return nil
}

// https://developers.sinch.com/docs/numbers/api-reference/porting/port-in-numbers
func (sinch) check(r *Reader, numbers order.Numbers, all Answers) []Request {
	one := jsonRequest("POST", "projects/"+r.Account+"/portabilityChecks", map[string][]string{"phoneNumbers": texts(numbers)})
	one.Then = func(body []byte) ([]Request, error) {
		var answer struct {
			Numbers []struct {
				Number   string `json:"phoneNumber"`
				Portable bool   `json:"portable"`
				Carrier  string `json:"carrier"`
				Why      string `json:"reason"`
			} `json:"phoneNumbers"`
		}
		err := json.Unmarshal(body, &answer)
		for _, d := range answer.Numbers {
			p := all.of(d.Number)
			p.Yes, p.Serves, p.Why = d.Portable, clean(d.Carrier), clean(d.Why)
		}
		return nil, err
	}
	return []Request{one}
}

// https://www.twilio.com/docs/phone-numbers/port-in/portability-api
func (twilio) check(_ *Reader, numbers order.Numbers, all Answers) []Request {
	var requests []Request
	for _, n := range numbers {
		requests = append(requests, Request{Method: "GET", Path: "Porting/Portability/PhoneNumber/" + url.PathEscape(n.String()), AlsoRead: 400, Then: func(body []byte) ([]Request, error) {
			var d struct {
				Portable *bool  `json:"portable"`
				Account  bool   `json:"pin_and_account_number_required"`
				Why      string `json:"not_portable_reason"`
				Type     string `json:"number_type"`
			}
			if err := json.Unmarshal(body, &d); err != nil {
				return nil, err
			}
			if d.Portable == nil && d.Why == "" {
				all[n].Why = Complaint(body)
				return nil, nil
			}
			p := all.of(n.String())
			p.Manual = d.Why == "MANUAL_PORTING_AVAILABLE"
			p.Yes, p.Account, p.Why, p.Type = p.Manual || d.Portable != nil && *d.Portable, d.Account, clean(d.Why), lineType(d.Type)
			return nil, nil
		}})
	}
	return requests
}

// Brings is what the customer has to bring for a number, so that it can be ordered.
func (p *Portable) Brings() []string {
	if p.Manual {
		return append(p.documents(), "a manual port request in the carrier's portal (its API does not accept this number)")
	}
	return p.documents()
}

func (p *Portable) documents() []string {
	switch p.Type {
	case routing.TollFree:
		return []string{"a signed LOA for the RespOrg change", "the latest invoice"}
	case routing.Mobile:
		return []string{"the account number", "the transfer PIN, which expires after a few days", "a signed LOA"}
	}
	all := []string{"the latest invoice, showing the same name and service address as the CSR", "a signed LOA"}
	if p.Account {
		return append(all, "the account number and PIN, which the losing provider requires")
	}
	return append(all, "the account number, and its PIN if it has one")
}
