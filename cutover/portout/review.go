package portout

import (
	"crypto/pbkdf2"
	"crypto/sha256"
	"crypto/subtle"
	"strings"
	"unicode"
)

// Subscriber is the customer data in a port-out request. It never includes the PIN.
type Subscriber struct {
	Name           string `json:"name,omitempty"`
	AuthorizedName string `json:"authorized_name,omitempty"`
	Address        string `json:"address,omitempty"`
	ZIP            string `json:"zip,omitempty"`
	AccountNumber  string `json:"account_number,omitempty"`
	RequestedFOC   string `json:"requested_foc,omitempty"`
	PON            string `json:"pon,omitempty"`
	LSR            string `json:"lsr,omitempty"` // links, separated by spaces
}

// Account is the customer's record that port-out requests are compared with.
type Account struct {
	Name          string `json:"name,omitempty"`
	ZIP           string `json:"zip,omitempty"`
	AccountNumber string `json:"account_number,omitempty"`
	PINSalt       []byte `json:"pin_salt,omitempty"`
	PINHash       []byte `json:"pin_hash,omitempty"`
}

// pinRounds is the PBKDF2 iteration count. It is part of the stored format.
const pinRounds = 100_000

func hashPIN(pin string, salt []byte) []byte {
	hash, _ := pbkdf2.Key(sha256.New, strings.TrimSpace(pin), salt, pinRounds, sha256.Size) // fails only for invalid lengths
	return hash
}

// SetPIN stores the hash of a PIN. salt must be 16 random bytes.
func (a *Account) SetPIN(pin string, salt []byte) { a.PINSalt, a.PINHash = salt, hashPIN(pin, salt) }

// Match is the result of comparing one value of a request with the customer's record.
type Match string

// The results of a comparison.
const (
	Matches    Match = "match"
	Differs    Match = "mismatch"
	NotSent    Match = "not_sent"    // the request has no such value
	NotOnFile  Match = "not_on_file" // the customer's record has no such value
	NotChecked Match = "not_checked" // the PIN on file changed after the request arrived
)

// Review is the data of a request and how it compares with the customer's record.
type Review struct {
	Customer      string     `json:"customer,omitempty"` // empty unless all numbers belong to one customer
	Sent          Subscriber `json:"sent"`
	Name          Match      `json:"name"`
	ZIP           Match      `json:"zip"`
	AccountNumber Match      `json:"account_number"`
	PIN           Match      `json:"pin"`
}

// Review compares a request with the record. It ignores case, spaces and punctuation, and the
// extension of a ZIP+4 code. The PIN must match exactly.
func (a *Account) Review(sent Subscriber, pin string) Review {
	r := Review{Sent: sent, PIN: Differs, Name: compare(fold(sent.Name), fold(a.Name)), ZIP: compare(zip5(sent.ZIP), zip5(a.ZIP)),
		AccountNumber: compare(fold(sent.AccountNumber), fold(a.AccountNumber))}
	switch {
	case pin == "":
		r.PIN = NotSent
	case len(a.PINHash) == 0:
		r.PIN = NotOnFile
	case subtle.ConstantTimeCompare(hashPIN(pin, a.PINSalt), a.PINHash) == 1:
		r.PIN = Matches
	}
	return r
}

// Update compares a request again after the record has changed. The PIN of a request is not kept,
// so it cannot be compared with a new one.
func (a *Account) Update(old *Review, pinChanged bool) Review {
	r := a.Review(old.Sent, "")
	if r.Customer, r.PIN = old.Customer, old.PIN; pinChanged && old.PIN != NotSent {
		r.PIN = NotChecked
	}
	return r
}

func compare(sent, onFile string) Match {
	switch {
	case sent == "":
		return NotSent
	case onFile == "":
		return NotOnFile
	case sent == onFile:
		return Matches
	}
	return Differs
}

func fold(s string) string {
	return strings.Map(func(c rune) rune {
		if unicode.IsLetter(c) || unicode.IsDigit(c) {
			return unicode.ToLower(c)
		}
		return -1
	}, s)
}

func zip5(s string) string {
	if s = fold(s); len(s) == 9 && strings.Trim(s, "0123456789") == "" {
		return s[:5]
	}
	return s
}
