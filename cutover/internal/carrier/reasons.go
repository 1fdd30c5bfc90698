package carrier

import (
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/routing"
)

// remark records a reason that blocks nothing as a comment on the order.
func (p *Port) remark(text string) {
	sum := sha256.Sum256([]byte(text))
	c := order.Comment{By: p.Carrier, Text: cleanTo(text, maxComment), ID: p.Carrier + ":" + hex.EncodeToString(sum[:8])}
	if c.Text != "" && len(p.Comments) < maxRemarks && !slices.Contains(p.Comments, c) {
		p.Comments = append(p.Comments, c)
	}
}

// maxRemarks stays below the number of comments that an order keeps.
const maxRemarks = 200

// explain records a reason given for an order that is not rejected.
func (p *Port) explain(f Fault) {
	f.Correct = ""
	text := f.String()
	if p.State == Cancelled || p.State == Cancelling {
		p.reason = clean(strings.Trim(p.reason+"; "+text, "; "))
	}
	p.remark(text)
}

// numberReasons groups the numbers of an order by the reason that the carrier gives for them.
type numberReasons []numberReason

type numberReason struct {
	text    string
	numbers []routing.PublicNumber
}

func (all *numberReasons) add(n routing.PublicNumber, texts ...string) {
	texts = slices.Compact(slices.DeleteFunc(texts, func(s string) bool { return strings.TrimSpace(s) == "" }))
	text := clean(strings.Join(texts, ": "))
	i := slices.IndexFunc(*all, func(r numberReason) bool { return r.text == text })
	if i < 0 {
		i, *all = len(*all), append(*all, numberReason{text: text})
	}
	(*all)[i].numbers = append((*all)[i].numbers, n)
}

// reject records rejected numbers, which put an open order into the exception state.
func (p *Port) reject(label string, all numberReasons) {
	for _, r := range all {
		f := Fault{Code: label + someNumbers(r.numbers), Text: r.text, Kind: order.Rejection, Account: isAccountMismatch(r.text)}
		if p.State == Cancelled || p.State == Cancelling || p.State == Unknown {
			p.explain(f)
			continue
		}
		p.Faults, p.State = append(p.Faults, f), Exception
	}
}

// explainNumbers records reasons that reject nothing, such as why numbers have left the order.
func (p *Port) explainNumbers(label string, all numberReasons) {
	for _, r := range all {
		p.explain(Fault{Code: label + someNumbers(r.numbers), Text: r.text})
	}
}

// someNumbers lists the first few numbers and counts the rest.
func someNumbers(all []routing.PublicNumber) string {
	const most = 5
	all = order.Sorted(slices.Clone(all))
	text := strings.Join(texts(all[:min(most, len(all))]), ", ")
	if len(all) > most {
		text += fmt.Sprintf(" and %d more", len(all)-most)
	}
	return text
}

var accountTerms = regexp.MustCompile(`(^|[^a-z])(pin|passcode|account_(number|code)|name|address|zip|zipcode|postal|btn)([^a-z]|$)`)

// isAccountMismatch reports whether a rejection in free text is about account validation.
func isAccountMismatch(reason string) bool { return accountTerms.MatchString(stateKey(reason)) }

// maxUnrecognized bounds how many unrecognized values are reported for one order.
const maxUnrecognized = 5

// unrecognized flags a value that this version cannot interpret.
func (p *Port) unrecognized(what, value string) {
	text := fmt.Sprintf("%s %.60q", what, clean(value))
	if len(p.unknown) < maxUnrecognized && !slices.Contains(p.unknown, text) {
		p.unknown = append(p.unknown, text)
	}
}

// numberStatus normalizes the status of a number, and flags it unless it is among known.
func (p *Port) numberStatus(word string, known []string) string {
	key := strings.TrimPrefix(stateKey(word), "port_")
	if key != "" && !slices.Contains(known, key) {
		p.unrecognized("number status", word)
	}
	return key
}

// Unrecognized describes the values in the carrier's response that an operator has to interpret.
// It returns nil if there are none.
func (p *Port) Unrecognized() error {
	if len(p.unknown) == 0 {
		return nil
	}
	fix := "check the order in the carrier's portal"
	if p.State == Unknown {
		fix += ", and map the status under states in carriers.accounts"
	}
	return fmt.Errorf("%s reports an unknown %s; %s", p.Carrier, strings.Join(p.unknown, ", "), fix)
}

// decode parses a JSON response. A field of an unexpected type is flagged and skipped, provided
// that usable then reports that the rest is still an order.
func (p *Port) decode(body []byte, v any, usable func() bool) error {
	err := json.Unmarshal(body, v)
	var typed *json.UnmarshalTypeError
	if errors.As(err, &typed) && usable() {
		p.unrecognized(typed.Value+" in field", typed.Field)
		return nil
	}
	return err
}

// scalar is a JSON string or number. Carriers use both for the same IDs and codes.
type scalar string

// UnmarshalJSON implements json.Unmarshaler.
func (s *scalar) UnmarshalJSON(text []byte) error {
	if json.Unmarshal(text, (*string)(s)) != nil {
		*s = scalar(text)
	}
	return nil
}
