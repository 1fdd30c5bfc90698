package carrier

import (
	"errors"
	"net/url"
	"strconv"
	"time"

	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/routing"
)

// telnyx: https://developers.telnyx.com/api-reference/porting-orders/retrieve-a-porting-order
type telnyx struct{}

func (telnyx) place() (url, zone string)        { return "https://api.telnyx.com/v2", "America/Chicago" }
func (telnyx) path(_ *Reader, id string) string { return "porting_orders/" + id }

func (telnyx) states() map[string]State {
	return map[string]State{
		"draft": Draft, "in_process": Checking, "submitted": Submitted, "exception": Exception, "foc_date_confirmed": Confirmed,
		"ported": Ported, "cancel_pending": Cancelling, "cancelled": Cancelled,
	}
}

// telnyxFaults are the types of exceptions that GET /porting_orders/exception_types lists.
var telnyxFaults = map[string]Fault{
	"ACCOUNT_NUMBER_MISMATCH":          {Kind: order.Rejection, Account: true, Correct: "the account number"},
	"AUTH_PERSON_MISMATCH":             {Kind: order.Rejection, Account: true, Correct: "the name of the authorized person"},
	"BTN_ATN_MISMATCH":                 {Kind: order.Rejection, Account: true, Correct: "the billing telephone number"},
	"ENTITY_NAME_MISMATCH":             {Kind: order.Rejection, Account: true, Correct: "the business name"},
	"LOCATION_MISMATCH":                {Kind: order.Rejection, Account: true, Correct: "the service address"},
	"PHONE_NUMBER_MISMATCH":            {Kind: order.Rejection, Account: true, Correct: "the list of numbers"},
	"POSTAL_CODE_MISMATCH":             {Kind: order.Rejection, Account: true, Correct: "the postal code"},
	"PASSCODE_PIN_INVALID":             {Kind: order.Rejection, Account: true, Correct: "the PIN"},
	"MAIN_BTN_PORTING":                 {Kind: order.Rejection, Correct: "the new billing telephone number for the numbers that stay"},
	"PORTING_ORDER_SPLIT_REQUIRED":     {Kind: order.Rejection, Correct: "the order by splitting it"},
	"PORT_TYPE_INCORRECT":              {Kind: order.Rejection, Correct: "the port type (full or partial)"},
	"PHONE_NUMBER_NOT_PORTABLE":        {Kind: order.Rejection},
	"RATE_CENTER_NOT_PORTABLE":         {Kind: order.Rejection},
	"PHONE_NUMBER_HAS_SPECIAL_FEATURE": {Kind: order.Rejection, Correct: "the special feature with the losing provider"},
	"FOC_REJECTED":                     {Kind: order.Rejection, Correct: "the requested FOC date"},
	"OTHER":                            {Kind: order.Rejection},
	"SV_CONFLICT":                      {Kind: order.ConflictOf},
	"FOC_EXPIRED":                      {Kind: order.JeopardyOf},
	"OSP_IRRESPONSIVE":                 {Kind: order.JeopardyOf},
	"LSR_PENDING":                      {Kind: order.JeopardyOf},
	"SV_UNKNOWN_FAILURE":               {Kind: order.JeopardyOf},
}

// telnyxMessaging are the states of texts, which move by themselves
// (https://developers.telnyx.com/docs/numbers/porting/messaging-porting).
var telnyxMessaging = map[string]order.ServiceState{"pending": "ordered", "activating": "ordered", "partial_port_complete": "ordered", "ported": "confirmed",
	"exception": "failed", "canceled": "open", "not_applicable": "not_needed"}

var telnyxNumberStates = []string{"new", "pending", "conflict", "cancel_pending", "failed", "concurred", "activate_rdy", "disconnect_pending",
	"concurrence_sent", "old", "sending", "active", "cancelled"}

type telnyxNumber struct {
	PhoneNumber      string `json:"phone_number"`
	ActivationStatus string `json:"activation_status"`
	OrderID          string `json:"porting_order_id"`
}

type telnyxOrder struct {
	ID     string `json:"id"`
	Status struct {
		Value   string `json:"value"`
		Details []struct {
			Code        string `json:"code"`
			Description string `json:"description"`
		} `json:"details"`
	} `json:"status"`
	SupportKey       string         `json:"support_key"`
	ParentSupportKey string         `json:"parent_support_key"`
	Reference        string         `json:"customer_reference"`
	Losing           string         `json:"old_service_provider_ocn"`
	Type             string         `json:"phone_number_type"`
	Count            int            `json:"porting_phone_numbers_count"`
	Numbers          []telnyxNumber `json:"phone_numbers"`
	CreatedAt        string         `json:"created_at"`
	UpdatedAt        string         `json:"updated_at"`
	Configuration    *struct {
		Connection scalar `json:"connection_id"`
		E911       scalar `json:"emergency_address_id"`
	} `json:"phone_number_configuration"`
	Documents struct {
		LOA string `json:"loa"`
	} `json:"documents"`
	Misc struct {
		Type       string `json:"type"`
		NewBilling string `json:"new_billing_phone_number"`
	} `json:"misc"`
	EndUser struct {
		Admin struct {
			Entity  string `json:"entity_name"`
			Billing string `json:"billing_phone_number"`
		} `json:"admin"`
		Location struct {
			Country string `json:"country_code"`
		} `json:"location"`
	} `json:"end_user"`
	Messaging struct {
		Wanted bool   `json:"enable_messaging"`
		Status string `json:"messaging_port_status"`
	} `json:"messaging"`
	Activation struct {
		FOC      string `json:"foc_datetime_actual"`
		FastPort bool   `json:"fast_port_eligible"`
		Type     string `json:"activation_type"`
	} `json:"activation_settings"`
}

// read reads the order, and then the pages of its numbers where the order does not have
// them all.
func (telnyx) read(r *Reader, p *Port, body []byte) (string, error) {
	if p.more != "" {
		return p.addTelnyxPage(body)
	}
	var answer struct {
		Data telnyxOrder `json:"data"`
		Meta struct {
			Numbers string `json:"phone_numbers_url"`
		} `json:"meta"`
	}
	if err := p.decode(body, &answer, func() bool { return answer.Data.ID != "" }); err != nil {
		return "", err
	}
	o := &answer.Data
	if o.ID == "" {
		return "", errors.New("the response has no order ID")
	}
	p.ID, p.Key, p.Parent, p.Letter = clean(o.ID), clean(o.SupportKey), clean(o.ParentSupportKey), clean(o.Documents.LOA)
	p.Losing, p.Customer = clean(o.Losing), clean(o.Reference)
	if p.Customer == "" {
		p.Customer = clean(o.EndUser.Admin.Entity)
	}
	p.Created, p.Updated, p.Partial = instant(o.CreatedAt), instant(o.UpdatedAt), o.Misc.Type == "partial"
	p.Billing, _ = international(o.EndUser.Admin.Billing)
	p.NewBilling, _ = international(o.Misc.NewBilling)
	if o.Type == "mobile" {
		p.Type = routing.Mobile
	}
	r.status(p, o.Status.Value)
	for _, d := range o.Status.Details {
		f, known := telnyxFaults[d.Code]
		if !known {
			f.Kind = order.Rejection
		}
		if f.Code, f.Text = clean(d.Code), clean(d.Description); p.State == Exception {
			p.Faults = append(p.Faults, f)
		} else {
			p.explain(f)
		}
	}
	if c := o.Configuration; c != nil {
		p.bind(string(c.Connection), max(o.Count, len(o.Numbers), 1))
		if c.E911 != "" {
			p.e911Ordered("emergency address " + string(c.E911))
		}
	}
	if state := telnyxMessaging[o.Messaging.Status]; o.Messaging.Wanted && state != "" {
		p.Services = append(p.Services, order.Service{Service: "messaging", State: state, Detail: clean(o.Messaging.Status)})
	} else if o.Messaging.Wanted && o.Messaging.Status != "" {
		p.unrecognized("messaging status", o.Messaging.Status)
	}
	r.telnyxDate(p, o)
	for i := range o.Numbers {
		if err := p.addTelnyx(&o.Numbers[i]); err != nil {
			return "", err
		}
	}
	if len(o.Numbers) < o.Count || len(o.Numbers) == 0 {
		p.Numbers = nil
		if p.more = answer.Meta.Numbers; p.more == "" {
			p.more = "porting_phone_numbers?filter[porting_order_id]=" + url.QueryEscape(p.ID)
		}
		return page(p.more, 1)
	}
	return "", nil
}

// page is where a page of a list is.
func page(list string, number int) (string, error) {
	at, err := url.Parse(list)
	if err != nil {
		return "", err
	}
	query := at.Query()
	query.Set("page[number]", strconv.Itoa(number))
	query.Set("page[size]", "250")
	at.RawQuery = query.Encode()
	return at.String(), nil
}

// telnyxDate reads the commitment. Numbers that are activated on demand go over at the end
// of the window at the latest: 20 h Central, 15 h in Canada
// (https://developers.telnyx.com/docs/numbers/porting/on-demand-activations).
func (r *Reader) telnyxDate(p *Port, o *telnyxOrder) {
	p.Fast, p.Waits = o.Activation.FastPort, o.Activation.Type == "on-demand"
	foc := p.parseFOC(o.Activation.FOC, r.Zone)
	foc.ambiguous = false // Telnyx always gives the time, and midnight UTC is within its hours
	if p.setFOC(foc); p.Due.IsZero() || !p.Until.IsZero() || !o.Activation.FastPort {
		return
	}
	hour := 20
	if o.EndUser.Location.Country == "CA" {
		hour = 15
	}
	at := p.Due.UTC.In(r.Zone)
	if end := time.Date(at.Year(), at.Month(), at.Day(), hour, 0, 0, 0, r.Zone); end.After(at) {
		p.Until = wallAt(end, r.Zone)
	}
}

func (p *Port) addTelnyx(n *telnyxNumber) error {
	number, err := international(n.PhoneNumber)
	if err != nil {
		return err
	}
	p.Numbers = append(p.Numbers, Number{Number: number, Active: n.ActivationStatus == "Active", Out: n.ActivationStatus == "Cancelled" && p.State != Cancelled})
	p.numberStatus(n.ActivationStatus, telnyxNumberStates)
	switch n.ActivationStatus {
	case "Conflict":
		p.fault(Fault{Code: n.ActivationStatus, Text: number.String() + " is in conflict at the NPAC", Kind: order.ConflictOf})
	case "Failed":
		p.fault(Fault{Code: n.ActivationStatus, Text: number.String() + " was not activated", Kind: order.JeopardyOf})
	}
	return nil
}

// fault notes one of a kind for many numbers.
func (p *Port) fault(f Fault) {
	for i := range p.Faults {
		if p.Faults[i].Code == f.Code {
			return
		}
	}
	p.Faults = append(p.Faults, f)
}

func (p *Port) addTelnyxPage(body []byte) (string, error) {
	var list struct {
		Data []telnyxNumber `json:"data"`
		Meta struct {
			Pages int `json:"total_pages"`
			Page  int `json:"page_number"`
		} `json:"meta"`
	}
	if err := p.decode(body, &list, func() bool { return len(list.Data) > 0 && list.Meta.Page > 0 && list.Meta.Pages > 0 }); err != nil {
		return "", err
	}
	for i := range list.Data {
		if of := list.Data[i].OrderID; of != "" && of != p.ID {
			continue
		}
		if err := p.addTelnyx(&list.Data[i]); err != nil {
			return "", err
		}
	}
	if list.Meta.Page >= list.Meta.Pages {
		return "", nil
	}
	return page(p.more, list.Meta.Page+1)
}
