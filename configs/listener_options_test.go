package configs

import (
	"fmt"
	"strings"
	"testing"
)

func TestListenerOptionsAreChecked(t *testing.T) {
	const tls = `transport: tls, cert: /good.crt, key: "file:/good.key", `
	for options, want := range map[string]string{
		tls + "cipher_suites: [ AES128-SHA ]":                   "is not the IANA name",
		tls + "cipher_suites: [ TLS_AES_128_GCM_SHA256 ]":       "is not the IANA name", // TLS 1.3
		tls + "cipher_suites: [ TLS_RSA_WITH_RC4_128_SHA ]":     "is not the IANA name",
		tls + "cipher_suites: [ TLS_RSA_WITH_AES_128_CBC_SHA ]": "warning: sip.listen[0].cipher_suites[0]: TLS_RSA_WITH_AES_128_CBC_SHA is weak",
		tls + "cipher_suites: []":                               "is empty",
		tls + "certificates: [ { cert: /good.crt } ]":           "certificates[0].key: is required when cert is set",
		"transport: tcp, certificates: []":                      "applies only to TLS listeners",
		"proxy_protocol_from: [ 10.0.0.1 ]":                     "only TCP and TLS listeners",
		tls + "proxy_protocol_from: [ 0.0.0.0/0 ]":              "lets any client spoof",
		tls + "proxy_protocol_from: [ lb.example.net ]":         "is not an IP address or CIDR block",
	} {
		_, warnings, err := newHost(t).parse("edge.yaml", `edge: { id: edge-1 }
sip: { listen: [ { address: "192.0.2.1:5060", `+options+` } ] }
trunks: [ { id: a, sources: [ 192.0.2.7 ] } ]
routes: [ { id: r, authority: legacy, builtin: testline } ]
defaults: { legacy: r }
`)
		if got := fmt.Sprint(warnings, err); !strings.Contains(got, want) {
			t.Errorf("%s: got %s, want %s", options, got, want)
		}
	}
}
