package lookup

import (
	"strings"
	"testing"
	"time"

	"github.com/speakops/sipedge/routing"
)

const (
	number   routing.PublicNumber = 12025550100
	northLRN routing.PublicNumber = 12025559000
	southLRN routing.PublicNumber = 12025558000
	westLRN  routing.PublicNumber = 12025557000
)

func date(text string) time.Time {
	t, _ := time.Parse(time.DateOnly, text)
	return t
}

// telnyxResponse has the fields of NumberLookupGetResponse in Telnyx's Go SDK.
func telnyxResponse(portability string) string {
	return `{"data":{"record_type":"number_lookup","country_code":"US","phone_number":"+12025550100","fraud":null,"carrier":null,"portability":{` + portability + `}}}`
}

var flatFields = map[string]string{"lrn": "lrn", "spid": "spid", "carrier": "lec", "ported_at": "activation"}

var jsonCases = []struct {
	name, body string
	fields     map[string]string
	want       Answer
	status     string // or a part of the error
}{
	{"ported to a reseller", telnyxResponse(`"lrn":"2025559000","ported_status":"Y","ported_date":"2017-10-20","ocn":"073H","spid":"073H","spid_carrier_name":"North Telecom","altspid":"9a01","altspid_carrier_name":"Northline"`),
		telnyxFields, Answer{LRN: northLRN, SPID: "073H", Carrier: "North Telecom", AltSPID: "9A01", AltCarrier: "Northline", PortedAt: date("2017-10-20")}, "ported"},
	{"compact date", telnyxResponse(`"lrn":"2025559000","ported_status":"Y","ported_date":"20040902000000"`), telnyxFields, Answer{LRN: northLRN, PortedAt: date("2004-09-02")}, "ported"},
	{"pooled", telnyxResponse(`"lrn":"2025559000","ported_status":"N","ported_date":"2017-10-20","spid":"073H"`), telnyxFields, Answer{LRN: northLRN, SPID: "073H", Pooled: true}, "pooled"},
	{"not ported", telnyxResponse(`"lrn":null,"ported_status":"","ported_date":"","spid":"","spid_carrier_name":"North Telecom","altspid":""`), telnyxFields, Answer{Carrier: "North Telecom"}, "not_ported"},
	{"JSON numbers", `{"lrn":12025559000,"spid":123,"lec":"North\u001b","activation":1508457600}`, flatFields, Answer{LRN: northLRN, SPID: "0123", Carrier: "North", PortedAt: date("2017-10-20")}, "ported"},
	{"placeholders", `{"lrn":"+12025559000","spid":"0000","lec":"N/A","activation":"0"}`, flatFields, Answer{LRN: northLRN}, "ported_or_pooled"},
	{"number repeated", `{"lrn":"12025550100"}`, flatFields, Answer{}, "not_ported"},
	{"empty", telnyxResponse(`"lrn":null,"spid":""`), telnyxFields, Answer{}, "no LRN, SPID or carrier"},
	{"error object", `{"error":"no credit"}`, flatFields, Answer{}, "no LRN, SPID or carrier"},
	{"bad LRN", `{"lrn":"555","spid":"1234"}`, flatFields, Answer{}, "invalid LRN"},
	{"web page", `<html>`, flatFields, Answer{}, "not JSON"},
}

func TestParseJSON(t *testing.T) {
	for _, c := range jsonCases {
		got, err := parseJSON(number, []byte(c.body), c.fields)
		answered := got
		answered.At = date("2026-01-01")
		if got != c.want || err == nil && answered.Status() != c.status || err != nil && !strings.Contains(err.Error(), c.status) {
			t.Errorf("%s: got %+v, %s, %v; want %+v, %s", c.name, got, answered.Status(), err, c.want, c.status)
		}
	}
}

var redirectCases = []struct {
	code    int
	contact string
	lrn     routing.PublicNumber
	fails   bool
}{
	{302, "sip:+12025550100;npdi;rn=+12025559000@example.net", northLRN, false},
	{301, "sip:12025550100;rn=2025559000;npdi=yes@example.net:5060", northLRN, false},
	{302, "sip:2025550100@example.net;npdi;rn=12025559000", northLRN, false},
	{302, "tel:+1-202-555-0100;npdi;rn=+1-202-555-9000", northLRN, false},
	{302, "sip:12025559000@example.net", northLRN, false},
	{302, "sip:+12025550100;npdi@example.net", 0, false},
	{302, "sip:+12025550100;npdi;rn=+12025550100@example.net", 0, false},
	{302, "sip:+12025550100@example.net", 0, true},
	{302, "sip:+12025550100;npdi;rn=none@example.net", 0, true},
	{302, "sip:+12025550101;npdi;rn=+12025559000@example.net", 0, true},
	{302, "", 0, true},
	{200, "sip:12025559000@example.net", 0, true},
	{404, "", 0, true},
}

func TestParseRedirect(t *testing.T) {
	for _, c := range redirectCases {
		if got, err := parseRedirect(number, c.code, c.contact); got.LRN != c.lrn || (err != nil) != c.fails {
			t.Errorf("%d %s: got %+v, %v", c.code, c.contact, got, err)
		}
	}
}

func FuzzParse(f *testing.F) {
	for _, c := range jsonCases {
		f.Add(c.body)
	}
	for _, c := range redirectCases {
		f.Add(c.contact)
	}
	f.Fuzz(func(t *testing.T, text string) {
		telnyx, _ := parseJSON(number, []byte(text), telnyxFields)
		flat, _ := parseJSON(number, []byte(text), flatFields)
		redirect, _ := parseRedirect(number, 302, text)
		for _, a := range []Answer{telnyx, flat, redirect} {
			_, err := a.PortedAt.MarshalJSON()
			if err != nil || a.LRN == number || a.LRN != 0 && (!a.LRN.Valid() || a.LRN.CountryCode() != 1) || strings.ContainsAny(a.describe(), "\r\n\x1b") {
				t.Errorf("%+v, %v", a, err)
			}
		}
	})
}
