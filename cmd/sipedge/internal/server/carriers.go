package server

import (
	"github.com/speakops/sipedge/configs"
	"github.com/speakops/sipedge/cutover/runner/office"
)

// carriersOf converts the configured carrier accounts.
func carriersOf(cfg *configs.Edge) []office.Carrier {
	var all []office.Carrier
	for i := range cfg.Carriers.Accounts {
		a := &cfg.Carriers.Accounts[i]
		all = append(all, office.Carrier{Name: a.Name, Kind: a.Type, URL: a.URL, Account: a.Account, User: a.Username, Password: a.Password.Reveal(),
			Token: a.Token.Reveal(), Provider: a.Provider, Portal: a.Portal, Zone: a.Zone, States: a.States,
			Path: a.Path, Fields: a.Fields, HookKey: a.Webhook.Key.Reveal(), HookUser: a.Webhook.Username, HookURL: a.Webhook.URL,
			ClientID: a.ClientID, ClientSecret: a.ClientSecret.Reveal(), TokenURL: a.TokenURL, AutoImport: a.AutoImport, Connections: a.Connections})
	}
	return all
}
