# A minimal configuration: a listener, a trunk, and a route for each side.
# All other keys use their defaults. Redis is expected on 127.0.0.1:6379.
edge: { id: edge-1, data_dir: /tmp/sipedge }
sip: { listen: [ { transport: udp, address: "127.0.0.1:5060" } ] }
trunks: [ { id: local, sources: [ "127.0.0.0/8" ], default_country: US } ]
routes:
  - { id: legacy-main, authority: legacy, gateways: [ { id: l1, uri: "sip:127.0.0.1:5070" } ] }
  - { id: speakops-main, authority: speakops, gateways: [ { id: s1, uri: "sip:127.0.0.1:5080" } ] }
defaults: { legacy: legacy-main, speakops: speakops-main }
cutover: { init: auto } # initialize an empty Redis automatically; suitable for a single edge
