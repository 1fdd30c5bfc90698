package carrier

import (
	"cmp"
	"encoding/xml"
	"slices"
	"strings"

	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/routing"
)

// bandwidth: https://dev.bandwidth.com/docs/numbers/porting/port-ins/stand-alone
type bandwidth struct{}

func (bandwidth) place() (url, zone string) {
	return "https://api.bandwidth.com/api/v2", "America/New_York"
}

func (bandwidth) path(r *Reader, id string) string { return "accounts/" + r.Account + "/portins/" + id }

func (bandwidth) states() map[string]State {
	return map[string]State{
		"draft": Draft, "pending_documents": Draft, "validate_draft_tfns": Draft, "valid_draft_tfns": Draft, "invalid_draft_tfns": Draft,
		"validate_tfns": Checking, "invalid_tfns": Draft, // a toll-free order before it goes to the losing RespOrg
		"submitted": Submitted, "pending_carrier_approval": Submitted,
		"requested_supp": Submitted, // the date that was confirmed before no longer counts
		"exception":      Exception, "foc": Confirmed, "complete": Ported,
		"requested_cancel": Cancelling, "cancelled": Cancelled,
		"failed": Cancelled, // such an order is dead, and a new one is needed
	}
}

type bandwidthOrder struct {
	XMLName    xml.Name `xml:"LnpOrderResponse"`
	Status     string   `xml:"ProcessingStatus"`
	Reference  string   `xml:"CustomerOrderId"`
	Business   string   `xml:"Subscriber>BusinessName"`
	Billing    string   `xml:"BillingTelephoneNumber"`
	NewBilling string   `xml:"NewBillingTelephoneNumber"`
	Numbers    []string `xml:"ListOfPhoneNumbers>PhoneNumber"`
	Losing     string   `xml:"LosingCarrierName"`
	Created    string   `xml:"OrderCreateDate"`
	Modified   string   `xml:"LastModifiedDate"`
	FOC        string   `xml:"ActualFocDate"`
	ListedFOC  string   `xml:"ActualFOCDate"` // the spelling in the order list
	Partial    string   `xml:"PartialPort"`
	Triggered  string   `xml:"Triggered"`
	PortType   string   `xml:"PortType"`
	Wireless   string   `xml:"LosingCarrierIsWireless"`
	NumberType string   `xml:"PhoneNumberType"`
	Site       string   `xml:"SiteId"`
	Peer       string   `xml:"PeerId"`

	Errors         []bandwidthError `xml:"Errors"`
	ListedErrors   []bandwidthError `xml:"ErrorList>Error"`
	TollFreeErrors []bandwidthError `xml:"TollFreeValidationErrors>ErrorList>Error"`
}

type bandwidthError struct {
	Code        string           `xml:"Code"`
	Description string           `xml:"Description"`
	Numbers     []string         `xml:"TelephoneNumbers>Tn"`
	Nested      []bandwidthError `xml:"Error"`
}

func (bandwidth) read(r *Reader, p *Port, body []byte) (string, error) {
	var o bandwidthOrder
	if err := xml.Unmarshal(body, &o); err != nil {
		return "", err
	}
	r.status(p, o.Status)
	p.Losing, p.Customer, p.Partial = clean(o.Losing), cmp.Or(clean(o.Reference), clean(o.Business)), stateKey(o.Partial) == "true"
	p.Billing, _ = american(o.Billing)
	p.NewBilling, _ = american(o.NewBilling)
	p.Created, p.Updated = instant(o.Created), instant(o.Modified)
	p.Fast = stateKey(o.Triggered) == "true" && !strings.HasPrefix(stateKey(o.PortType), "manual") // manual ports ignore Triggered
	if stateKey(o.Wireless) == "true" || stateKey(o.NumberType) == "mobile" {
		p.Type = routing.Mobile
	}
	p.setFOC(p.parseFOC(cmp.Or(o.FOC, o.ListedFOC), r.Zone))
	for _, text := range o.Numbers {
		n, err := american(text)
		if err != nil {
			return "", err
		}
		p.Numbers = append(p.Numbers, Number{Number: n})
	}
	if site, peer := clean(o.Site), clean(o.Peer); peer == "" && site != "" {
		p.bind("site:"+site, len(p.Numbers)) // its default location
	} else {
		p.bind(peer, len(p.Numbers))
	}
	p.bandwidthErrors(slices.Concat(o.Errors, o.ListedErrors, o.TollFreeErrors))
	if p.State == Confirmed && len(p.Numbers) > 0 && (p.Fast || p.Numbers[0].Number.TollFree()) {
		p.supplement = &Request{Method: "GET", Path: bandwidth{}.path(r, p.ID) + "/activationStatus", Optional: true, Then: p.bandwidthActivated}
	}
	return "", nil
}

func (p *Port) bandwidthErrors(all []bandwidthError) {
	for _, e := range all {
		p.bandwidthErrors(e.Nested)
		f := Fault{Code: clean(e.Code), Text: clean(e.Description)}
		if numbers := americans(e.Numbers); len(numbers) > 0 {
			f.Text = strings.TrimRight(f.Text, ". ") + " (" + someNumbers(numbers) + ")"
		}
		switch status := stateKey(p.Status); {
		case f == Fault{}:
			continue
		case p.State == Exception:
			f.Kind, f.Account = order.Rejection, isAccountMismatch(f.Text)
		case status == "invalid_draft_tfns" || status == "invalid_tfns":
			f.Account = true
		default:
			p.explain(f)
			continue
		}
		p.Faults = append(p.Faults, f)
	}
}

// bandwidthActivated marks the numbers that are active while the order is still in FOC.
func (p *Port) bandwidthActivated(body []byte) ([]Request, error) {
	var status struct {
		Numbers []string `xml:"ActivationStatus>ActivatedTelephoneNumbersList>TelephoneNumber"`
	}
	if err := xml.Unmarshal(body, &status); err != nil {
		return nil, err
	}
	active := americans(status.Numbers)
	for i := range p.Numbers {
		p.Numbers[i].Active = active.Has(p.Numbers[i].Number)
	}
	return nil, nil
}

// american parses a number in E.164, or a ten-digit number of the North American plan.
func american(text string) (routing.PublicNumber, error) {
	if text = strings.TrimSpace(text); len(text) == 10 && text[0] != '+' {
		text = "1" + text
	}
	return international(text)
}

// bandwidthNumber formats a number for Bandwidth.
func bandwidthNumber(n routing.PublicNumber, tenDigits bool) string {
	if tenDigits {
		return strings.TrimPrefix(n.String(), "+1")
	}
	return n.String()
}
