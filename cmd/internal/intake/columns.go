package intake

import (
	"errors"
	"slices"
	"strings"

	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/routing/e164"
	"github.com/speakops/sipedge/routing/feed"
)

// Fields that grouping refers to.
const (
	fieldOrder    = "order"
	fieldAccount  = "account_number"
	fieldBTN      = "btn"
	fieldCustomer = "customer"
	fieldLosing   = "losing_provider"
	fieldLegacy   = "legacy_destination"
	fieldSpeakOps = "speakops_destination"
)

// column is a spreadsheet column other than the phone number.
type column struct {
	field    string // its name in --map
	headings string // its other headings, in the form of feed.Heading
	// parse normalizes a cell, to "" if it holds no value. It may be nil.
	parse func(cell string, plan e164.Plan) (string, error)
	// in returns where the value goes. It is nil for columns that are not fields of the order.
	in func(*Spec) *string
}

var columns = []column{
	{fieldOrder, "orderid ordernumber orderno portorder portorderid pon", nil, func(s *Spec) *string { return &s.Order }},
	{fieldAccount, "account accountno accountnum accountid acct acctno acctnum acctnumber ban billingaccount billingaccountnumber losingaccount losingaccountnumber", optional, nil},
	{fieldBTN, "billingtelephonenumber billingnumber billingtn billingphone billingphonenumber accountbtn maintn mainbillingnumber", phoneNumber, func(s *Spec) *string { return &s.BTN }},
	{"new_btn", "newbillingnumber newbillingtelephonenumber replacementbtn", phoneNumber, func(s *Spec) *string { return &s.NewBTN }},
	{fieldCustomer, "customername customerid customerassignment enduser endusername company companyname business businessname accountname subscriber subscribername client clientname", nil, func(s *Spec) *string { return &s.Customer }},
	{fieldLosing, "losing losingcarrier losingsp losingserviceprovider oldcarrier oldprovider oldserviceprovider oldsp onsp donorcarrier currentcarrier currentprovider currentserviceprovider carrier carriername provider", nil, func(s *Spec) *string { return &s.Losing }},
	{"number_type", "phonenumbertype tntype didtype linetype", numberType, func(s *Spec) *string { return &s.Type }},
	{"scope", "porttype portscope fullpartial partialfull fullorpartial partialorfull fullpartialport", scope, func(s *Spec) *string { return (*string)(&s.Scope) }},
	{"partial", "partialport ispartial", partial, func(s *Spec) *string { return (*string)(&s.Scope) }},
	{"foc_date", "foc focdatetime focdateandtime firmordercommitment firmordercommitmentdate confirmeddate confirmedfoc confirmedfocdate confirmedportdate actualfocdate", optional, func(s *Spec) *string { return &s.FOCDate }},
	{"foc_time", "porttime activationtime", optional, func(s *Spec) *string { return &s.FOCTime }},
	{"time_zone", "tz foctimezone", nil, func(s *Spec) *string { return &s.Zone }},
	{"loa_signed", "loa loadate loasigneddate loasignedon loasignaturedate datesigned signeddate authorizationdate authdate", optional, func(s *Spec) *string { return &s.LOASigned }},
	{"loa_signer", "signer signedby loasignedby authorizedsigner authorizedname authorizedperson authorizedcontact authname", nil, func(s *Spec) *string { return &s.LOASigner }},
	{"e911", "911 e911status 911status e911confirmed e911registered e911done", task, func(s *Spec) *string { return &s.E911 }},
	{fieldLegacy, "forwardto forwardingdestination forwardingnumber forwardnumber shadownumber shadowdid", destination, nil},
	{fieldSpeakOps, "", destination, nil},
}

// fieldOf returns the field for a heading in the form of feed.Heading, or "".
func fieldOf(heading string) string { return fields[heading] }

var fields = func() map[string]string {
	m := map[string]string{}
	for _, c := range columns {
		for _, heading := range append(strings.Fields(c.headings), feed.Heading(c.field)) {
			m[heading] = c.field
		}
	}
	return m
}()

// optional drops the placeholders that stand for a missing value.
func optional(cell string, _ e164.Plan) (string, error) {
	if slices.Contains([]string{"", "na", "no", "none", "tbd", "pending"}, feed.Heading(cell)) {
		return "", nil
	}
	return cell, nil
}

func phoneNumber(cell string, plan e164.Plan) (string, error) {
	if cell, _ = optional(cell, plan); cell == "" {
		return "", nil
	}
	span, err := plan.ReadText(cell)
	if err == nil && span.First != span.Last {
		err = errors.New("a range, not one number")
	}
	return span.First.String(), err
}

func destination(cell string, plan e164.Plan) (string, error) {
	if !routing.Destination(cell).IsURI() {
		return phoneNumber(cell, plan)
	}
	_, err := routing.ParseDestination(cell)
	return cell, err
}

// choice returns a parser for a column of words. synonyms maps each value to its other spellings.
func choice(problem string, synonyms map[string]string) func(string, e164.Plan) (string, error) {
	return func(cell string, _ e164.Plan) (string, error) {
		for value, others := range synonyms {
			if word := feed.Heading(cell); word == feed.Heading(value) || slices.Contains(strings.Fields(others), word) {
				return value, nil
			}
		}
		return "", errors.New(problem)
	}
}

var (
	numberType = choice("must be local, mobile or toll_free", map[string]string{
		"local": "landline wireline geographic fixed did voip", "mobile": "wireless cell cellular", "toll_free": "tf tfn 8xx"})
	scope = choice("must be full or partial", map[string]string{
		string(order.Full): "f fullport", string(order.Partial): "p partialport"})
	partial = choice("must be yes or no", map[string]string{
		string(order.Full): "no n false 0", string(order.Partial): "yes y true 1 x"})
	task = choice("must be done, open or not_needed", map[string]string{
		string(order.Done): "yes y true confirmed registered provisioned validated complete completed",
		string(order.Open): "no n false pending ordered", string(order.NotNeeded): "na notrequired"})
)
