# Edge configuration. After editing, run sipedge check --config {{.Dir}}/edge.yaml, then send SIGHUP to reload.
# For a reference of all keys, run: sipedge manual configuration
edge:
  id: {{.Edge}}
  data_dir: {{.Dir}}/data
  token_keys: [ "file:token.key" ]      # must be identical on every edge
{{- if not (or .Listen.Addr.IsLoopback .Listen.Addr.IsUnspecified)}}
  peer_listen: "{{.PeerListen}}"        # the address that other edges connect to; block all other hosts
{{- end}}

sip:
  listen:                               # the address that carriers and gateways use to reach this edge
    - { name: udp, transport: udp, address: "{{.Listen}}" }
    - { name: tcp, transport: tcp, address: "{{.Listen}}" }

redis:
  addresses: [ "{{.Redis}}" ]
  username: sipedge-edge
  password: "file:redis-edge.password"
  writer: { username: sipedge-operator, password: "file:redis-operator.password" }

trunks:                                 # inbound SIP trunks that are allowed to send calls
  - id: carrier
    profile: generic                    # or twilio, telnyx, bandwidth, vonage, plivo
    sources: [ {{.Sources}} ]
    default_country: {{.Country}}
  # For this edge's own test calls, which can override routing. Never add a carrier's address here.
  - { id: self-test, sources: [ "{{.TestSource}}" ], trust: { test_override: true, diagnostics: true } }

routes:                                 # where to send calls for each side
  - { id: legacy-main, authority: legacy, gateways: [ { id: legacy-a, uri: "{{.Legacy}}" } ] }
  - { id: speakops-main, authority: speakops, gateways: [ { id: speakops-a, uri: "{{.Speakops}}" } ] }
defaults: { legacy: legacy-main, speakops: speakops-main }

cutover:
  override_max: 24h                     # a longer override requires a second person's approval
  preflight: hold                       # do not flip while the new side is down and the old side works
  silent_edge: remove                   # an edge that stops responding does not block cutovers
  accepted_warnings: [ no_replica ]     # this Redis has no replica; remove this line when you add one
  test_trunk: self-test                 # a rehearsal calls the cutover's first number on each side; both must answer

admin:
  listen: "{{.Admin}}"
  tokens:                               # one per person: sipedge token NAME --role ROLE
    - { name: operator, role: operator, hash: "{{.TokenHash "operator"}}" }
    - { name: approver, role: approver, hash: "{{.TokenHash "approver"}}" }
