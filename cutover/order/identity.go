package order

import (
	"fmt"
	"strings"
)

// Account is a person who has access.
type Account struct {
	Person
	// Credential is a fingerprint of the person's token. It changes when the token is replaced.
	Credential string `json:"credential"`
}

// Directory looks up who currently has access.
type Directory interface {
	Account(name string) (Account, bool)
}

// Is reports whether p has that name. Names that differ only in case are one person.
func (p Person) Is(name string) bool { return strings.EqualFold(p.Name, name) }

// Credential returns the current credential of a person, to be stored for Revoked.
func (p Policy) Credential(name string) string {
	if p.Directory == nil {
		return ""
	}
	account, _ := p.Directory.Account(name)
	return account.Credential
}

// Revoked returns why what a person did with a credential no longer counts, or "". Earlier
// releases stored no credential; then only the name and role are checked.
func (p Policy) Revoked(by Person, credential string) string {
	if p.Directory == nil {
		return ""
	}
	switch account, ok := p.Directory.Account(by.Name); {
	case !ok || credential != "" && credential != account.Credential:
		return fmt.Sprintf("the token of %s was revoked or is not configured on this edge", by.Name)
	case !account.may(by.Role):
		return fmt.Sprintf("%s no longer has the %s role", by.Name, by.Role)
	}
	return ""
}
