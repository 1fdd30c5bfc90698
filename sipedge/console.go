package sipedge

import (
	"log/slog"
	"net/http"

	"github.com/speakops/sipedge/sipedge/admin"
	"github.com/speakops/sipedge/sipedge/internal/console"
)

// ConsoleOptions are what the console of an edge needs beside its admin API.
type ConsoleOptions struct {
	Edge string // its name
	// At looks at any edge of the fleet through its admin API, in a person's name.
	At func(edge string, by admin.Person) http.RoundTripper
	// Links are those by which people look at a cutover without a token.
	Links admin.LinkKeeper
	// OIDC is by which OpenID provider people log in; nil for tokens alone.
	OIDC *ConsoleOIDC
	// ReadPorts reads the numbers and spreadsheets of the new-port form. If it is nil, the console
	// does not offer that form.
	ReadPorts func(ConsolePortInput) (drafts []ConsolePortDraft, notes []string, err error)
	Log       *slog.Logger
}

type (
	// ConsolePortInput is the input of the console's new-port form.
	ConsolePortInput = console.PortInput
	// ConsolePortDraft is one order of a ConsolePortInput.
	ConsolePortDraft = console.PortDraft
)

// ConsoleOIDC is an OpenID provider, and the console as it knows it.
type ConsoleOIDC struct{ Issuer, ClientID, ClientSecret string }

// MountConsole serves the console on an edge's admin listener. The function it returns
// makes the path of a page that logs one browser in as the owner of a token, once and
// within an hour.
func MountConsole(s *admin.Server, o ConsoleOptions) (invite func(token string) (path string), err error) {
	c, err := console.New(console.Options{API: s.Inside(), Edge: o.Edge, At: o.At, Links: o.Links, OIDC: (*console.OIDC)(o.OIDC), ReadPorts: o.ReadPorts, Log: o.Log})
	if err != nil {
		return nil, err
	}
	s.Inside().Mount(console.Prefix, c)
	return c.Invite, nil
}
