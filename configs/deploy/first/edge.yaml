# One edge. After a change: sipedge check --config {{.Dir}}/edge.yaml, and SIGHUP.
# configs/edge.example.yaml in the sources shows every key.
edge:
  id: {{.Edge}}
  data_dir: {{.Dir}}/data
  token_keys: [ "file:token.key" ]      # the same on all edges

sip:
  listen:                               # the address by which carriers and gateways reach this edge
    - { name: udp, transport: udp, address: "{{.Listen}}" }
    - { name: tcp, transport: tcp, address: "{{.Listen}}" }

redis:
  addresses: [ "{{.Redis}}" ]
  username: sipedge-edge
  password: "file:redis-edge.password"
  writer: { username: sipedge-operator, password: "file:redis-operator.password" }

trunks:                                 # who may send calls
  - id: carrier
    profile: generic                    # or twilio, telnyx, bandwidth, vonage, plivo
    sources: [ {{.Sources}} ]
    default_country: {{.Country}}
  # This edge's own test calls. They choose their side, so never add a carrier's address here.
  - { id: self-test, sources: [ "{{.TestSource}}" ], trust: { test_override: true, diagnostics: true } }

routes:                                 # where each side's calls go
  - { id: legacy-main, authority: legacy, gateways: [ { id: legacy-a, uri: "{{.Legacy}}" } ] }
  - { id: speakops-main, authority: speakops, gateways: [ { id: speakops-a, uri: "{{.Speakops}}" } ] }
defaults: { legacy: legacy-main, speakops: speakops-main }

cutover:
  override_max: 24h                     # a longer override needs a second person
  preflight: hold                       # do not flip while the new side is down and the old side works
  accepted_warnings: [ no_replica ]     # this Redis has no replica; remove this line when you attach one
  test_trunk: self-test                 # a rehearsal calls its first number on each side, and both must answer

admin:
  listen: "{{.Admin}}"
  tokens:                               # one for each person: sipedge token NAME --role ROLE
    - { name: operator, role: operator, hash: "{{.TokenHash "operator"}}" }
    - { name: approver, role: approver, hash: "{{.TokenHash "approver"}}" }
