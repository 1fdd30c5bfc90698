package configs

import (
	"strings"
	"testing"
)

func TestCustomerSettingsAreChecked(t *testing.T) {
	h, base := newHost(t), read(t, "two-gateways.yaml")
	const server = `address: "smtp.example.com:587", from: porting@example.com`
	for customers, want := range map[string]string{
		`smtp: { ` + server + ` }, templates: { date: /date.txt }`:                           "",
		`smtp: { from: porting@example.com }`:                                                "customers.smtp.address: is missing",
		`smtp: { address: smtp.example.com, from: porting@example.com }`:                     "is not a host and port",
		`smtp: { address: "smtp.example.com:587" }`:                                          "customers.smtp.from: is missing",
		`smtp: { ` + server + `, reply_to: support }`:                                        "customers.smtp.reply_to",
		`smtp: { ` + server + `, security: ssl }`:                                            "customers.smtp.security",
		`smtp: { ` + server + `, username: edge }`:                                           "incomplete credentials",
		`smtp: { ` + server + `, security: none, username: edge, password: "${PASSWORD}" }`:  "would send the password unencrypted",
		`smtp: { ` + server + `, tls: { ca: /not-a-certificate } }`:                          "customers.smtp.tls.ca",
		`status_page: { listen: "127.0.0.1:8444" }`:                                          "customers.status_page.url: is missing",
		`status_page: { url: "port.example.com" }`:                                           "is not a base URL",
		`status_page: { url: "https://port.example.com", listen: "0.0.0.0:8080" }`:           "conflicts with admin.listen",
		`status_page: { url: "https://port.example.com", listen: "0.0.0.0:8444", tls: { } }`: "customers.status_page.tls.cert",
	} {
		_, _, err := h.parse("edge.yaml", base+"\ncustomers: { "+customers+" }\n")
		if (err == nil) != (want == "") || err != nil && (!strings.Contains(err.Error(), want) || strings.Contains(err.Error(), "hunter2")) {
			t.Errorf("%s: got %v, want %q", customers, err, want)
		}
	}
}
