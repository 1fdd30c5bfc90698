package demo

import (
	"fmt"
	"strings"
)

// Settings is a configuration of cutoverctl that lets it in at every edge: as the
// operator, or as the approver where the edge is named after that person.
func Settings(sites []Site, tokens map[string]string) []byte {
	var t strings.Builder
	fmt.Fprintf(&t, "# Settings for cutoverctl, valid until sipedge dev exits.\ndefault: %s\nedges:\n", sites[0].ID)
	edge := func(name string, s Site, who string) {
		fmt.Fprintf(&t, "  - { name: %s, url: \"http://%s\", token: %s } # %s\n", name, s.Admin, tokens[who], who)
	}
	for _, s := range sites {
		edge(s.ID, s, Anna)
	}
	edge(Bo, sites[len(sites)-1], Bo)
	return []byte(t.String())
}
