package carrier

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/routing/e164"
)

// Reader makes Ports of what one carrier's API answers.
type Reader struct {
	Carrier string         // its name in the configuration
	Kind    string         // one of Kinds
	Account string         // the part of its paths that names the customer
	Zone    *time.Location // of dates without an hour
	// States are words of this carrier that the Reader does not know, or knows otherwise.
	States map[string]State
	Zones  order.Zones
	Path   string // of an order of an other carrier, with {id} for its number
	Fields Fields // of an other carrier
	// TenDigits selects the number format of Bandwidth's v1 API instead of E.164.
	TenDigits bool
}

// dialect is how the carriers of a kind answer.
type dialect interface {
	// place is where the API is, and the time zone of the port desk.
	place() (url, zone string)
	// path is where an order is, relative to the address of the API.
	path(r *Reader, id string) string
	// read adds what one answer says to a Port, and returns where the answer is that
	// continues it, "" when there is none.
	read(r *Reader, p *Port, body []byte) (more string, err error)
	// states are the carrier's words for them, as stateKey spells them.
	states() map[string]State
}

var dialects = map[string]dialect{"telnyx": telnyx{}, "bandwidth": bandwidth{}, "sinch": sinch{}, "twilio": twilio{}, "other": other{}}

// Kinds are the carriers that Readers know.
func Kinds() []string { return slices.Sorted(maps.Keys(dialects)) }

// Place is where the API of a kind of carrier is, and the time zone of its port desk.
func Place(kind string) (url, zone string) { return dialects[kind].place() }

// MediaType returns the format in which responses are read.
func (r *Reader) MediaType() string {
	if r.Kind == "bandwidth" {
		return "application/xml"
	}
	return "application/json"
}

// TokenURL returns the OAuth token endpoint of a kind of carrier, or "" if it has none.
func TokenURL(kind string) string {
	switch kind {
	case "bandwidth":
		return "https://api.bandwidth.com/api/v1/oauth2/token"
	case "sinch":
		return "https://auth.sinch.com/oauth2/token"
	}
	return ""
}

var idForm = regexp.MustCompile(`^[A-Za-z0-9][A-Za-z0-9_.-]{0,63}$`)

// Find is where the API has an order, relative to its address.
func (r *Reader) Find(id string) (string, error) {
	if !idForm.MatchString(id) {
		return "", fmt.Errorf("%.80q is not a valid carrier order ID; enter it as the carrier shows it", id)
	}
	return dialects[r.Kind].path(r, url.PathEscape(id)), nil
}

// maxNumbers is what an order here may have.
const maxNumbers = order.MaxNumbers

// Read adds an answer of the API to a Port, and returns where the one is that continues it,
// "" when the Port is whole.
func (r *Reader) Read(p *Port, body []byte) (more string, err error) {
	p.Carrier = r.Carrier
	if more, err = dialects[r.Kind].read(r, p, body); err != nil {
		return "", fmt.Errorf("port order %s at %s: %w", p.ID, r.Carrier, err)
	}
	p.noteUnknownFields(r.Kind, body)
	if len(p.Numbers) > maxNumbers {
		return "", fmt.Errorf("%s lists more than %d numbers in the order", r.Carrier, maxNumbers)
	}
	if more != "" {
		return more, nil
	}
	p.settle()
	if len(p.List()) == 0 && p.State != Cancelled {
		return "", fmt.Errorf("%s lists no numbers in the order", r.Carrier)
	}
	return "", nil
}

// status records the carrier's status of the order, and flags one that has no mapping.
func (r *Reader) status(p *Port, word string) {
	if p.Status, p.State = clean(word), r.stateOf(word); p.State == Unknown {
		p.unrecognized("status", word)
	}
}

// stateOf maps a carrier's status. The configuration overrides the built-in mapping.
func (r *Reader) stateOf(word string) State {
	key := stateKey(word)
	for known, state := range r.States {
		if stateKey(known) == key {
			return state
		}
	}
	return cmp.Or(dialects[r.Kind].states()[key], Unknown)
}

// stateKey makes one word of "In review", "in-review" and "IN_REVIEW".
func stateKey(word string) string {
	return strings.Join(strings.FieldsFunc(strings.ToLower(word), func(c rune) bool { return strings.ContainsRune(" -_\t\r\n", c) }), "_")
}

var errNumber = errors.New("one of its numbers is not in E.164 format")

// international reads a number with its country code, with or without a plus.
func international(text string) (routing.PublicNumber, error) {
	n, err := e164.Parse("+" + strings.TrimPrefix(strings.TrimSpace(text), "+"))
	if err != nil {
		return 0, errNumber
	}
	return n, nil
}
