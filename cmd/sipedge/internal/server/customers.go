package server

import (
	"fmt"
	"os"

	"github.com/speakops/sipedge/configs"
	"github.com/speakops/sipedge/cutover/runner/office"
)

// customerMessages loads the settings and templates of customer notifications.
func customerMessages(cfg *configs.Edge) (office.Messages, error) {
	c := &cfg.Customers
	m := office.Messages{URL: c.Webhook.URL, Secret: []byte(c.Webhook.Secret.Reveal()), Letters: map[string]string{}, Company: c.Company, StatusURL: c.StatusPage.URL}
	for kind, file := range c.Templates {
		text, err := os.ReadFile(file)
		if err != nil {
			return m, fmt.Errorf("customers.templates.%s: %w", kind, err)
		}
		m.Letters[kind] = string(text)
	}
	if s := c.SMTP; s != nil {
		tls, err := s.TLS.Config()
		if err != nil {
			return m, fmt.Errorf("customers.smtp.tls: %w", err)
		}
		m.SMTP = &office.SMTP{Address: s.Address, Security: s.Security, TLS: tls, Username: s.Username, Password: s.Password.Reveal(), From: s.From, ReplyTo: s.ReplyTo}
	}
	return m, nil
}
