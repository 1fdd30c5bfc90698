# The edge of this machine. After a change: sipedge check --config /etc/sipedge/edge.yaml, then systemctl reload sipedge.
# `sipedge manual upgrade` says how to begin; /usr/share/doc/sipedge/edge.example.yaml has every key.
edge:
  id: edge-1                          # each edge has a name of its own
  data_dir: /var/lib/sipedge
  token_keys: [ "file:token.key" ]    # made by the installation; copy the first edge's to the others
sip:
  listen: [ { transport: udp, address: "127.0.0.1:5060" } ]    # the address by which carriers reach it
redis: { addresses: [ "127.0.0.1:6379" ] }
trunks: [ { id: carrier, sources: [ "127.0.0.1" ], default_country: US } ]
routes:
  - { id: legacy-main, authority: legacy, gateways: [ { id: legacy-a, uri: "sip:127.0.0.1:5070" } ] }
  - { id: speakops-main, authority: speakops, gateways: [ { id: speakops-a, uri: "sip:127.0.0.1:5080" } ] }
defaults: { legacy: legacy-main, speakops: speakops-main }
admin:
  listen: "127.0.0.1:8080"
  tokens:                             # a line for each person: sipedge token NAME --role operator
