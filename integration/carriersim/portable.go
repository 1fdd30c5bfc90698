package carriersim

import (
	"encoding/json"
	"encoding/xml"
	"fmt"
	"io"
	"net/http"
	"strings"
)

// Line is what a carrier knows of a number before anybody has ordered it.
type Line struct {
	Blocked string // why it cannot be ported; "": it can
	Serves  string
	Mobile  bool
	Account bool // its provider wants account number and PIN
}

// SetLine keeps what is known of a number, in E.164.
func (c *Carrier) SetLine(number string, l Line) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.lines == nil {
		c.lines = map[string]Line{}
	}
	c.lines[number] = l
}

// portable answers questions about numbers. It is false when the request is another one. Sources:
//
//   - Telnyx's portability_checks: https://developers.telnyx.com/api-reference/phone-number-porting/run-a-portability-check.md
//   - Telnyx's number_lookup: numberlookup.go of team-telnyx/telnyx-go at 3972505b
//   - Bandwidth's portability check: https://dev.bandwidth.com/docs/numbers/porting/port-ins/check-portability
//   - Sinch's portabilityChecks and its fields: skills/sinch-porting-api/SKILL.md of sinch/skills at 21872f59
//   - Twilio's Porting/Portability: https://www.twilio.com/docs/phone-numbers/port-in/portability-api
//   - Twilio's fields: rest/numbers/v1/model_numbers_v1_porting_portability.go of twilio-go v1.31.0
//
// Assumed, and not confirmed by a source:
//
//   - A number without a Line is portable, and every portable number is fast_portable at Telnyx.
//   - The reason is an empty string for a portable number, and free text for another.
//   - Bandwidth blocks a number by its rate center alone, and supports every losing carrier with an interval of 5 days.
//   - A request has any count of numbers within 64 KiB; one that cannot be read gets 400.
func (c *Carrier) portable(w http.ResponseWriter, r *http.Request) bool {
	at := r.URL.Path
	_, one, lookup := strings.Cut(at, "/number_lookup/")
	_, single, twilio := strings.Cut(at, "/Porting/Portability/PhoneNumber/")
	many := strings.HasSuffix(at, "/portability_checks") || strings.HasSuffix(at, "/portabilityChecks") || strings.HasSuffix(at, "/lnpchecker")
	if !lookup && !twilio && !many {
		return false
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	switch l := c.lines[one+single]; {
	case lookup:
		answer(w, map[string]any{"data": map[string]any{"phone_number": one, "carrier": map[string]any{"name": l.Serves, "type": map[bool]string{true: "mobile", false: "fixed line"}[l.Mobile]}}})
	case twilio:
		answer(w, map[string]any{"phone_number": single, "portable": l.Blocked == "", "pin_and_account_number_required": l.Account, "not_portable_reason": orNull(l.Blocked),
			"number_type": map[bool]string{true: "MOBILE", false: "LOCAL"}[l.Mobile], "country": "US"})
	case c.Kind == "bandwidth":
		c.lnpChecker(w, r)
	default:
		c.portabilityChecks(w, r)
	}
	return true
}

func (c *Carrier) portabilityChecks(w http.ResponseWriter, r *http.Request) {
	var ask struct {
		Telnyx []string `json:"phone_numbers"`
		Sinch  []string `json:"phoneNumbers"`
	}
	text, err := io.ReadAll(io.LimitReader(r.Body, 1<<16))
	if err != nil || json.Unmarshal(text, &ask) != nil {
		http.Error(w, "body", http.StatusBadRequest)
		return
	}
	all := []any{}
	for _, n := range ask.Telnyx {
		l := c.lines[n]
		all = append(all, map[string]any{"record_type": "portability_check_result", "phone_number": n, "portable": l.Blocked == "", "fast_portable": l.Blocked == "", "not_portable_reason": l.Blocked})
	}
	for _, n := range ask.Sinch {
		l := c.lines[n]
		all = append(all, map[string]any{"phoneNumber": n, "portable": l.Blocked == "", "carrier": l.Serves, "reason": l.Blocked})
	}
	if len(ask.Sinch) > 0 {
		answer(w, map[string]any{"phoneNumbers": all})
		return
	}
	w.WriteHeader(http.StatusCreated)
	answer(w, map[string]any{"data": all})
}

func (c *Carrier) lnpChecker(w http.ResponseWriter, r *http.Request) {
	var ask struct {
		Numbers []string `xml:"TnList>Tn"`
	}
	if err := xml.NewDecoder(io.LimitReader(r.Body, 1<<16)).Decode(&ask); err != nil {
		http.Error(w, "body", http.StatusBadRequest)
		return
	}
	var served, unserved, carriers strings.Builder
	for _, n := range ask.Numbers {
		if !strings.HasPrefix(n, "+") {
			http.Error(w, "v2 takes numbers in E.164", http.StatusBadRequest)
			return
		}
		l, to := c.lines[n], &served
		if l.Blocked != "" {
			to = &unserved
		}
		fmt.Fprintf(to, "<RateCenterGroup><RateCenter>\n  JUPITER\n</RateCenter><State>FL</State><TnList><Tn>\n  %s\n</Tn></TnList></RateCenterGroup>", n)
		fmt.Fprintf(&carriers, "<LosingCarrierTnList><LosingCarrierName>%s</LosingCarrierName><LosingCarrierIsWireless>%t</LosingCarrierIsWireless>"+
			"<LosingCarrierAccountNumberRequired>%t</LosingCarrierAccountNumberRequired><LosingCarrierMinimumPortingInterval>5</LosingCarrierMinimumPortingInterval>"+
			"<TnList><Tn>%s</Tn></TnList></LosingCarrierTnList>", l.Serves, l.Mobile, l.Account, n)
	}
	w.Header().Set("Content-Type", "application/xml")
	fmt.Fprintf(w, "<NumberPortabilityResponse><SupportedRateCenters>%s</SupportedRateCenters><UnsupportedRateCenters>%s</UnsupportedRateCenters>"+
		"<SupportedLosingCarriers>%s</SupportedLosingCarriers><UnsupportedLosingCarriers/></NumberPortabilityResponse>", &served, &unserved, &carriers)
}
