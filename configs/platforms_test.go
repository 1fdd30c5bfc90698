package configs

import (
	"fmt"
	"strings"
	"testing"
)

func gatewayOf(t *testing.T, keys string) (Gateway, error) {
	t.Helper()
	edge, _, err := newHost(t).parse("edge.yaml", `
edge: { id: e }
sip:
  listen:
    - { transport: udp, address: "192.0.2.1:5060" }
    - { transport: tcp, address: "192.0.2.1:5060" }
    - { transport: tls, address: "192.0.2.1:5061", cert: /good.crt, key: "file:/good.key" }
trunks: [ { id: t, sources: [ 192.0.2.100 ] } ]
routes: [ { id: r, authority: speakops, gateways: [ { id: g, `+keys+` } ] } ]
`)
	if err != nil {
		return Gateway{}, err
	}
	return edge.Routes[0].Gateways[0], nil
}

func TestEveryPlatformLoads(t *testing.T) {
	for name := range strings.FieldsSeq("livekit jambonz asterisk freeswitch twilio-sip-domain twilio-termination telnyx-termination openai vapi retell elevenlabs") {
		if g, err := gatewayOf(t, `uri: "sip:a@example.com", platform: `+name); err != nil || g.Egress.ToURI != "request_uri" {
			t.Errorf("%s: %+v, %v", name, g, err)
		}
	}
}

func TestPlatformFillsInOnlyWhatIsMissing(t *testing.T) {
	for keys, want := range map[string]string{
		`platform: retell`: "sip:sip.retellai.com;transport=tcp",
		`platform: retell, uri: "sip:example.com;transport=tls"`:                          "sip:example.com;transport=tls ",
		`egress: { headers_add: { X-A: b } }, platform: livekit, uri: "sip:example.com"`:  "X-A:b X-Customer:{customer}]",
		`platform: telnyx-termination, auth: { username: edge, password: "${PASSWORD}" }`: "X-Telnyx-Username:edge",
		`platform: openai, uri: "sip:example.com"`:                                        "has no user part",
		`platform: lifekit, uri: "sip:example.com"`:                                       "livekit",
		`uri: "sip:{numbr}@example.com"`:                                                  "invalid user part",
		`uri: "sip:example.com", auth: { username: edge }`:                                "password: is missing",
	} {
		g, err := gatewayOf(t, keys)
		if got := fmt.Sprintf("%s %v %v", g.URI, g.Egress.HeadersAdd, err); !strings.Contains(got, want) {
			t.Errorf("%s: %s, want %s", keys, got, want)
		}
	}
}
