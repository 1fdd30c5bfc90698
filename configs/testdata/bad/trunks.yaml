edge: { id: edge-1 }
sip:
  listen:
    - { name: udp, transport: udp, address: "192.0.2.1:5060" }
    - { name: tls, transport: tls, address: "192.0.2.1:5061", cert: /good.crt, key: "file:/good.key" }
trunks:
  - { id: a, sources: [ "198.51.100.0/24" ] }
  - { id: a, sources: [ "198.51.101.1/24", "198.51.102.0/24:99999", "192.0.2.300", "2001:db8::/129" ] }
  - { id: c, sources: [ "198.51.100.0/24" ] }
  - { id: d, sources: [ "198.51.100.0/24:5060", "198.51.103.1", "198.51.103.1" ] }
  - { id: e, listener: udp, sources: [ "198.51.100.0/24" ] }
  - { id: nobody }
  - { id: f, profile: twillio, sources: [ "198.51.104.1" ] }
  - { id: g, listener: outside, sources: [ "198.51.105.1" ] }
  - { id: h, tls_subject: sbc.example.net }
  - { id: i, tls_subject: sbc.example.net, listener: udp }
  - { id: j, sources: [ "198.51.106.1" ], hide: true }
  - { id: k, sources: [ "198.51.107.1" ], hide: true, media: direkt, session_timer: on }
  - { id: l, sources: [ "198.51.108.1" ], default_country: XX, limits: { cps: -1, concurrent: -5 } }
  - { id: m, sources: [ "198.51.109.1" ], limits: { burst: 10 } }
  - { id: n, digest: { username: n } }
  - { id: o, listener: udp, sources: [ "198.18.0.0/15" ], digest: { username: o, password: word } }
  - { id: "../../etc", sources: [ "198.51.110.1" ] }
  - { sources: [ "198.51.111.1" ] }
  - { id: every-carrier, listener: tls, tls_subject: "*.carrier.example" }
  - { id: as-uri, listener: tls, tls_subject: "sip:carrier.example" }
routes: [ { id: legacy-main, authority: legacy, gateways: [ { id: l1, uri: "sip:203.0.113.1" } ] } ]
defaults: { legacy: legacy-main }
