// Package access tracks who may use an edge and which changes need a second person. It publishes
// these settings in Redis and journals every change to them.
package access

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/speakops/sipedge/configs"
	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/routing"
)

// Settings are the parts of one edge's configuration that control who may change what.
type Settings struct {
	People       []order.Account `json:"people"`
	SecondPerson bool            `json:"require_second_person"`
	OverrideMax  time.Duration   `json:"override_max"`
	// Routes lets commands without a configuration file check route names.
	Routes map[routing.RouteID]routing.RoutingAuthority `json:"routes"`
}

// FromConfig extracts the Settings. An entry of admin.tokens that admits no login is left out.
func FromConfig(cfg *configs.Edge) *Settings {
	s := &Settings{SecondPerson: cfg.Cutover.RequireSecondPerson, OverrideMax: cfg.Cutover.OverrideMax, Routes: map[routing.RouteID]routing.RoutingAuthority{}}
	for i := range cfg.Routes {
		s.Routes[routing.RouteID(cfg.Routes[i].ID)], _ = routing.ParseRoutingAuthority(cfg.Routes[i].Authority) // checked when it was loaded
	}
	for _, t := range cfg.Admin.Tokens {
		if t.Usable() || t.OIDC != "" {
			sum := sha256.Sum256([]byte(strings.ToLower(strings.TrimPrefix(t.Hash, "sha256:")) + " " + t.OIDC))
			s.People = append(s.People, order.Account{Person: order.Person{Name: t.Name, Role: order.Role(t.Role)}, Credential: hex.EncodeToString(sum[:8])})
		}
	}
	return s
}

// Account implements order.Directory.
func (s *Settings) Account(name string) (order.Account, bool) {
	if i := slices.IndexFunc(s.People, func(p order.Account) bool { return p.Is(name) }); i >= 0 {
		return s.People[i], true
	}
	return order.Account{}, false
}

// changesSince describes the differences in people, roles and rules between old and s.
func (s *Settings) changesSince(old *Settings) (changes []string) {
	add := func(format string, args ...any) { changes = append(changes, fmt.Sprintf(format, args...)) }
	for _, was := range old.People {
		if _, ok := s.Account(was.Name); !ok {
			add("removed %s (%s)", was.Name, was.Role)
		}
	}
	for _, p := range s.People {
		was, ok := old.Account(p.Name)
		if !ok {
			add("added %s (%s)", p.Name, p.Role)
			continue
		}
		if was.Role != p.Role {
			add("role of %s: %s -> %s", p.Name, was.Role, p.Role)
		}
		if was.Credential != p.Credential {
			add("replaced the token of %s", p.Name)
		}
	}
	if old.SecondPerson != s.SecondPerson {
		add("require_second_person: %t -> %t", old.SecondPerson, s.SecondPerson)
	}
	if old.OverrideMax != s.OverrideMax {
		add("override_max: %s -> %s", old.OverrideMax, s.OverrideMax)
	}
	return changes
}
