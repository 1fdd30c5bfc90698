package main

import (
	"encoding/json"
	"fmt"

	"github.com/speakops/sipedge/sipedge/admin"
)

type tokenCmd struct {
	Name string `arg:"" placeholder:"NAME" help:"Name of the token's owner, logged with every change. Create one token per person."`
	Role string `enum:"viewer,operator,approver" default:"viewer" placeholder:"ROLE" help:"Role: a viewer can only read, an operator can make changes, and an approver can also approve cutovers (default: ${default})."`
	JSON bool   `help:"Print the token and its hash as JSON."`
}

// Run makes a token. It is shown once and kept nowhere; the configuration holds
// its hash.
func (c *tokenCmd) Run(s streams) error {
	token := admin.NewToken()
	made := struct {
		Name  string `json:"name"`
		Role  string `json:"role"`
		Token string `json:"token"`
		Hash  string `json:"hash"`
	}{c.Name, c.Role, token, admin.Hash(token)}
	if c.JSON {
		return json.NewEncoder(s.Out).Encode(made)
	}
	_, err := fmt.Fprintf(s.Out, `Token for %s (keep it secret; it is shown only once):

  %s

Add this entry to admin.tokens on every edge, then reload with SIGHUP:

  - { name: %q, role: %s, hash: "%s" }
`, c.Name, token, c.Name, c.Role, made.Hash)
	return err
}
