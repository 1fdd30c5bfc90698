# Every key that edge.example.yaml leaves to a comment.
edge: { id: edge-1, peer_listen: "10.0.0.5:8079" }
sip:
  listen:
    - { transport: udp, address: "192.0.2.1:5060" }
    - { transport: tls, address: "192.0.2.1:5061", cert: /good.crt, key: "file:/good.key", certificates: [ { cert: /good.crt, key: "file:/good.key" } ], proxy_protocol_from: [ 10.20.0.8 ], cipher_suites: [ TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256 ] }
redis:
  mode: sentinel
  addresses: [ "127.0.0.1:26379", "sentinel-b.example.net:26379" ]
  sentinel_master: numbers
  sentinel_username: sentinel
  sentinel_password: "file:/sentinel.password"
  tls: { ca: /good.crt, cert: /good.crt, key: "file:/good.key", server_name: redis.example.net, cipher_suites: [ TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256 ] }
trunks:
  - id: anchored
    sources: [ "198.51.100.0/24" ]
    media: anchor
    nat: true
    hide: true
    tls: { ca: /good.crt, cert: /good.crt, key: "file:/good.key", server_name: sbc.example.net, cipher_suites: [ TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256 ] }
    trust: { test_override: true }
  - id: roaming
    sources: [ "203.0.113.64/26" ]
    digest: { username: roaming, password: "${PASSWORD}", realm: example.net }
routes:
  - id: legacy-main
    authority: legacy
    target: pstn_same_tn
    media: anchor
    listener: tls-5061
    failover_after_progress: announcement
    rescue: { cps: 0.5, burst: 2, on: [ 404, 480 ] }
    gateways:
      - id: lg1
        uri: "sips:gw.example.net"
        egress: { trace: true, tls: { cert: /good.crt, key: "file:/good.key", server_name: gw.example.net, cipher_suites: [ TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256 ] } }
  - { id: testlines, authority: speakops, builtin: testline }
defaults: { legacy: legacy-main, speakops: testlines }
cutover: { lead: 3s, guard: 1s, init: auto, prepare_timeout: 5s, settle_grace: 24h, override_max: 24h, require_second_person: false, preflight: hold, silent_edge: remove, accepted_warnings: [ no_replica ], test_trunk: anchored,
           test_carrier: { name: acme, uri: "sip:sip.carrier.example;transport=tls", username: acme, password: "file:/webhook.secret", callers: [ "+12025550199" ],
                           tls: { ca: /good.crt, cert: /good.crt, key: "file:/good.key", server_name: sip.carrier.example, cipher_suites: [ TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256 ] } },
           webhooks: [ { url: "https://ops.example.com/hook", secret: "file:/webhook.secret" } ] }
carriers:
  listen: "0.0.0.0:8443"
  tls: { cert: /good.crt, key: "file:/good.key", client_ca: /good.crt }
  poll: 10m
  accounts: [ { name: kazoo, type: other, url: "https://kazoo.example.net/v2", token: "file:/webhook.secret", path: "port_requests/{id}",
                fields: { status: data.port_state, numbers: data.numbers.e164 }, webhook: { key: "file:/webhook.secret", username: kazoo, url: "https://edge.example.net/hook" } },
              { name: sandbox, type: telnyx, url: "https://porting.example.net/v2", account: "9900000", token: "file:/webhook.secret", provider: telnyx,
                zone: America/Chicago, states: { on-hold: exception } },
              { name: bandwidth, account: "9900000", client_id: CLI-1, client_secret: "file:/webhook.secret", token_url: "https://auth.example.net/token",
                auto_import: true, connections: [ "317771" ] },
              { name: telnyx, portal: "https://portal.example.net/#/orders/{id}", username: api, password: "file:/webhook.secret" } ]
lookups:
  providers: [ { name: north, spids: [ "1234" ], lrns: [ "+12025559000" ] } ]
  sources: [ { type: telnyx, url: "https://lookup.example.net/v2", token: "file:/webhook.secret", rate: 2, daily_budget: 500, timeout: 3s },
             { name: vendor, type: http, url: "https://lrn.example.net/?key=${PASSWORD}&tn={digits}", fields: { lrn: lrn } },
             { type: sip_redirect, uri: "sip:lrn.example.net", from: "+12025550199", username: edge, password: "file:/webhook.secret" } ]
customers: { webhook: { url: "https://ops.example.com/customers", secret: "file:/webhook.secret" }, templates: { date: /date.txt }, company: SpeakOps, smtp: { address: "smtp.example.com:465", security: tls, username: edge, password: "file:/webhook.secret", from: "SpeakOps <porting@example.com>", reply_to: help@example.com, tls: { ca: /good.crt, cert: /good.crt, key: "file:/good.key", server_name: smtp.example.com, cipher_suites: [ TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256 ] } }, status_page: { url: "https://port.example.com", listen: "192.0.2.1:8444", tls: { cert: /good.crt, key: "file:/good.key", client_ca: /good.crt } } }
limits: { shared: true, blocked_callers: [ "+12025550199", "+675*" ] }
admin: { listen: "192.0.2.1:8080", tls: { cert: /good.crt, key: "file:/good.key", client_ca: /good.crt }, insecure: true, oidc: { issuer: "https://id.example.net", client_id: sipedge, client_secret: "file:/sentinel.password" },
         tokens: [ { name: anna, role: viewer, oidc: "248289761001" } ] }
media: { address: "203.0.113.10", address6: "2001:db8::10", bind: "10.0.0.5", ports: 20000-29999, inactivity: 60s, on_inactivity: hangup, drain_timeout: 4h, realtime: true }
telemetry: { otlp: { endpoint: "localhost:4317", sample: 0.5 }, hep: { address: "homer.example.net:9060", password: "file:/sentinel.password" } }
records: { redis_stream: true }
profiles: [ { name: telnyx, headers: { strip_untrusted: [ "X-*" ], strip_gateway: [ X-A ], strip_upstream: [ Server ] },
              outcomes: { busy: { reason: "Busy, sorry" } } } ]
