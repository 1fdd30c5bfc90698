package lookup

import (
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/speakops/sipedge/cutover/internal/carrier"
	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/routing/e164"
)

var nanp, _ = e164.PlanFor("US")

// parseJSON parses the response of an HTTP source for n. fields maps the names in the configuration
// to paths in the response.
func parseJSON(n routing.PublicNumber, body []byte, fields map[string]string) (Answer, error) {
	var doc any
	if json.Unmarshal(body, &doc) != nil {
		return Answer{}, errors.New("the response is not JSON")
	}
	get := func(name string) string {
		if fields[name] == "" {
			return ""
		}
		text, _ := routing.ParseName(carrier.Field(doc, fields[name])) // empty for N/A and the like
		return text
	}
	a := Answer{SPID: parseSPID(get("spid")), Carrier: get("carrier"), AltSPID: parseSPID(get("alt_spid")), AltCarrier: get("alt_carrier")}
	switch text := get("lrn"); {
	case text != "":
		lrn, _ := nanp.Normalise([]byte(text))
		if lrn.Number.CountryCode() != 1 {
			return Answer{}, errors.New("the response has an invalid LRN")
		}
		a.LRN = lrn.Number
	case a.SPID == "" && a.Carrier == "":
		return Answer{}, errors.New("the response has no LRN, SPID or carrier")
	}
	if a.LRN == n { // some sources repeat a number that has no LRN
		a.LRN = 0
	}
	if slices.Contains([]string{"n", "no", "0"}, strings.ToLower(get("ported"))) {
		a.Pooled = a.LRN != 0
	} else if a.LRN != 0 {
		a.PortedAt = parseDate(get("ported_at"))
	}
	return a, nil
}

// parseSPID restores the leading zeros that a JSON number loses. A SPID has four characters.
func parseSPID(text string) string {
	if strings.Trim(text, "0") == "" {
		return ""
	}
	return strings.Repeat("0", max(0, 4-len(text))) + strings.ToUpper(text)
}

// parseDate parses a date or Unix time. It returns the zero time for anything else, including the
// placeholders from before number portability.
func parseDate(text string) time.Time {
	var t time.Time
	if seconds, err := strconv.ParseUint(text, 10, 32); err == nil {
		t = time.Unix(int64(seconds), 0)
	}
	for _, layout := range []string{time.RFC3339, time.DateOnly, time.DateTime, "2006-01-02T15:04:05", "20060102150405", "20060102"} {
		if parsed, err := time.Parse(layout, text); err == nil {
			t = parsed
		}
	}
	if t.Year() < 1997 || t.Year() > 2100 {
		return time.Time{}
	}
	return t.UTC()
}

// parseRedirect parses the final response to an INVITE for n and the URI of its Contact (RFC 4694).
func parseRedirect(n routing.PublicNumber, code int, contact string) (Answer, error) {
	if code < 300 || code > 302 {
		return Answer{}, fmt.Errorf("got SIP %d instead of a redirect", code)
	}
	_, rest, _ := strings.Cut(contact, ":")
	user, host, _ := strings.Cut(rest, "@")
	d, _ := nanp.Normalise([]byte(user))
	if i := strings.IndexByte(host, ';'); i >= 0 {
		nanp.ReadHints([]byte(host[i:]), &d)
	}
	hasRN := strings.Contains(strings.ToLower(rest), ";rn=")
	switch {
	case hasRN && d.Number != n && d.Number != d.RN:
		return Answer{}, errors.New("the redirect is for another number")
	case hasRN && d.RN == n, !hasRN && d.Number == n && d.NPDI:
		return Answer{}, nil // not ported
	case hasRN && d.RN.CountryCode() == 1:
		return Answer{LRN: d.RN}, nil
	case !hasRN && d.Number != n && d.Number.CountryCode() == 1: // the LRN replaces the number
		return Answer{LRN: d.Number}, nil
	}
	return Answer{}, errors.New("the redirect has neither a valid rn parameter nor an npdi parameter")
}
