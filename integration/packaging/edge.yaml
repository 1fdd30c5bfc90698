# Edge configuration. After editing, run sipedge check --config /etc/sipedge/edge.yaml, then systemctl reload sipedge.
# For setup steps, run `sipedge manual upgrade`. For all keys, see /usr/share/doc/sipedge/edge.example.yaml.
edge:
  id: edge-1                          # must be unique for each edge
  data_dir: /var/lib/sipedge
  token_keys: [ "file:token.key" ]    # generated at installation; copy the first edge's key to all other edges
sip:
  listen: [ { transport: udp, address: "127.0.0.1:5060" } ]    # the address that carriers use to reach this edge
redis: { addresses: [ "127.0.0.1:6379" ] }
trunks: [ { id: carrier, sources: [ "127.0.0.1" ], default_country: US } ]
routes:
  - { id: legacy-main, authority: legacy, gateways: [ { id: legacy-a, uri: "sip:127.0.0.1:5070" } ] }
  - { id: speakops-main, authority: speakops, gateways: [ { id: speakops-a, uri: "sip:127.0.0.1:5080" } ] }
defaults: { legacy: legacy-main, speakops: speakops-main }
admin:
  listen: "127.0.0.1:8080"
  tokens:                             # one per person: sipedge token NAME --role operator
