edge: { id: e1, token_keys: [ "file:/token.key" ] }
sip: { listen: [ { transport: udp, address: "127.0.0.1:5060" } ] }
lookups:
  poll: 0s
  quiet: 1ms
  per_order: 0
  providers: [ { name: north }, { name: south, spids: [ "12", "0000" ], lrns: [ "2025559000" ] } ]
  sources:
    - { type: enum }
    - { type: telnyx, url: "https://example.net/v2/{number}", rate: 0, daily_budget: 0, timeout: 1m, uri: "sip:example.net" }
    - { type: http, url: "http://example.net/?key=${PASSWORD}&tn={number}", fields: { ocn: ocn } }
    - { type: http, url: "https://example.net/?key=hunter2", fields: { lrn: lrn }, username: edge }
    - { name: literal, type: http, url: "https://example.net/?key=hunter2&tn={number}", fields: { lrn: lrn } }
    - { name: keyless, type: http, url: "https://example.net/{number}", fields: { lrn: lrn } }
    - { type: sip_redirect, uri: "sip:127.0.0.1:5060", from: nobody }
    - { name: nowhere, type: sip_redirect }
