# Reference configuration for one edge, showing every key. Values are the defaults
# unless a comment states otherwise. To validate a file, run:
#
#   sipedge check --config edge.yaml
#
# Unknown keys are errors. ${NAME} expands to an environment variable in any value.
# Secrets can also be read from file:PATH, where a relative PATH is resolved from this
# file's directory. Durations require a unit: 250ms, 30s, 15m, 4h.

edge:
  id: edge-1                          # required; must be unique among the edges that share a Redis
  data_dir: /var/lib/sipedge          # snapshots, journals, decision log, CDRs
  # 32-byte keys (raw, hex or base64), identical on every edge. They protect the token that
  # the edge adds to each call to route its in-dialog requests. New tokens use the first key,
  # and tokens from any listed key are accepted. To rotate, add the new key second on every
  # edge, then move it to the front. Remove the old key after limits.max_call_duration.
  token_keys: [ "file:/etc/sipedge/token.key" ]   # no default; without a key, calls do not survive a restart
  drain_timeout: 30s                  # how long to wait after SIGTERM for calls that are still being set up
  # peer_listen: "10.0.0.5:8079"      # where other edges reach this one directly (default: admin.listen)

sip:
  listen:                             # required
    # name: the name that trunks and routes refer to. Default: TRANSPORT-PORT.
    # advertise: the host:port that peers use. Default: address. Required for a wildcard address.
    # sockets: the number of UDP sockets that share the port.
    # receive_buffer: the buffer size per socket, capped by the host's net.core.rmem_max.
    # media_address: the local RTP address for peers on this listener. Default: media.address.
    - { name: outside-udp, transport: udp, address: "203.0.113.10:5060", sockets: 1, receive_buffer: 4MiB }
    - { name: outside-tcp, transport: tcp, address: "0.0.0.0:5060", advertise: "203.0.113.10:5060" }
    # client_ca makes the listener request client certificates. Trunks with tls_subject must present
    # one issued by this CA, with any extended key usage. For other trunks, a certificate is optional.
    - name: outside-tls
      transport: tls
      address: "0.0.0.0:5061"
      advertise: "edge.example.com:5061"
      cert: /etc/sipedge/tls.crt
      key: "file:/etc/sipedge/tls.key"
      client_ca: /etc/sipedge/trunks-ca.crt
      # certificates: [ { cert: other.crt, key: "file:other.key" } ]   # additional certificates, selected by SNI; cert is the default
      # cipher_suites: [ TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256, TLS_RSA_WITH_AES_128_CBC_SHA ]   # for TLS 1.2; replaces Go's defaults
      # proxy_protocol_from: [ "10.20.0.8/30" ]   # TCP and TLS only: load balancers that send a PROXY header (version 1 or 2)
    - { name: inside-udp, transport: udp, address: "10.20.0.1:5060", media_address: "10.20.0.1" }
  # Additional domains (including subdomains) and networks to remove from URIs sent to trunks with hide: true.
  # Private addresses, private names and gateways are always hidden. Default: none.
  inside: [ corp.example, "198.51.100.16/28" ]

redis:
  mode: standalone                    # standalone, sentinel or cluster; embedded is only for sipedge dev
  addresses: [ "127.0.0.1:6379" ]
  db: 0
  prefix: speakops                    # prefix for all Redis keys
  username: sipedge-reader            # default: none
  password: "${REDIS_PASSWORD}"       # default: none
  # sentinel_master: numbers          # required in sentinel mode
  # sentinel_username, sentinel_password: set these if Sentinel requires authentication
  # tls: { ca: ..., cert: ..., key: "file:...", server_name: ... }   # default: plain TCP
  writer:                             # set only on edges that are allowed to change number records
    username: sipedge-writer
    password: "file:/etc/sipedge/redis-writer.password"

trunks:                               # inbound SIP trunks that are allowed to send calls
  - id: twilio-us
    # listener: outside-udp           # default: any listener
    profile: twilio                   # generic (default), twilio, telnyx, bandwidth, vonage, plivo, or a name from profiles
    sources: [ "provider:twilio" ]    # the profile's address list; or IP addresses, CIDR blocks and DNS names, each with an optional :port
    default_country: US               # the country of national-format numbers; default: accept only international numbers
    limits: { cps: 100, burst: 200, concurrent: 2000 }   # default: 0 (unlimited); burst defaults to one second of calls
    media: anchor                     # direct (default), or anchor to relay RTP through this edge (requires media.address)
    nat: false                        # true: reply to the source of the trunk's SIP and RTP, ignoring Via, Contact and SDP
    asymmetric_rtp: false             # true: send RTP to the address in the trunk's SDP, not to where its RTP comes from
    hide: true                        # topology hiding; requires media: anchor
    session_timer: transparent        # transparent or insert
    trust:                            # what to accept from this trunk; all default to false
      identity: true                  # P-Asserted-Identity, Diversion and History-Info; the Identity header always passes through
      routing_number: false           # the rn, npdi and cic parameters
      test_override: false            # X-SpeakOps-Route: legacy or speakops
      psap_callback: true             # PSAP callbacks bypass limits and blocks
      diagnostics: false              # report routing decisions to the trunk in Reason and X-SpeakOps-Decision
      trace: false                    # continue traces from the traceparent header in the trunk's INVITEs
  - id: wholesale
    profile: wholesale-c
    listener: outside-tls
    tls_subject: sbc.wholesale.example   # the domain in the trunk's client certificate (RFC 5922); no wildcards
    # The edge sends in-dialog requests, such as BYE, over the trunk's open connections. If there are none, it opens
    # one and expects this name in the trunk's certificate. Default: tls_subject, or else the trunk's address.
    tls: { server_name: sbc.wholesale.example }   # also accepts ca, cert, key and cipher_suites, as for gateways
    default_country: US
    trust: { identity: true, routing_number: true }
    # digest: { username: acme, password: "file:...", realm: ... }   # require digest authentication in addition to sources
  - id: qa
    sources: [ "127.0.0.0/8", "[2001:db8:0:1::5]:5060" ]
    default_country: US
    trust: { test_override: true, diagnostics: true }

profiles:                             # custom carrier profiles, and field-level overrides of built-in ones
  - name: wholesale-c
    base: generic                     # default: the built-in profile with the same name, or else generic
    called: [ to, request_uri ]       # where to find the called number: request_uri, to, p_called_party_id, diversion, p_preferred_identity
    number_format: digits             # how to parse numbers without a plus sign: any, or digits (country code first)
    translate: outcomes               # keep: pass gateway failure codes through; outcomes: map them to the codes under outcomes
    retries_on: [ 404, 408, 500, 503 ]   # responses that make the carrier try its next route
    late_2xx: ack_bye                 # how to handle a 2xx from a second gateway: forward or ack_bye
    merge_key: X-Wholesale-Call       # a header that stays the same when the carrier retries a call
    forwarding_token: X-Wholesale-Token   # a header to pass on when a call is forwarded to a destination number; default: none
    sources: [ "192.0.2.64/28" ]      # the addresses that provider:wholesale-c expands to
    sources_as_of: "2026-03-01"       # when sources was last checked against the carrier's documentation
    headers:
      strip_trusted: [ "X-*" ]        # also available: strip_untrusted, strip_gateway, strip_upstream
      pass_bye_refer: [ X-Transfer-Context ]   # X- headers that reach the trunk in BYE and REFER despite strip_upstream
    outcomes:
      not_ours: { code: 410, cause: 1 }
      overload: { code: 503, cause: 42, retry_after: 10s }

routes:                               # where to send calls for each side (legacy and SpeakOps)
  - id: legacy-main
    authority: legacy                 # legacy or speakops
    target: direct_sip                # how to reach the legacy provider: direct_sip, shadow_did, rn_pinned or pstn_same_tn
    # listener: inside-udp            # default: a listener with the gateway's transport
    # media: anchor                   # anchor or direct; default: the trunk's setting
    gateways:                         # lowest priority value first, then load-balanced by weight; both default to 1
      - { id: lg1, uri: "sip:198.51.100.20:5060;transport=udp", priority: 1, weight: 50 }
      - { id: lg2, uri: "sip:198.51.100.21:5060;transport=udp", priority: 1, weight: 50 }
      - id: lg3
        uri: "sip:legacy-b.example.net;transport=tls"
        priority: 2
        egress:
          number_format: e164         # e164 (with +), digits or national
          headers_add: { X-Edge: "edge-1" }
          headers_strip: [ P-Charge-Info ]
          trace: true                 # add a traceparent header to INVITEs; default: false
          srtp: passthrough           # media encryption to this gateway: passthrough, required or never
          asymmetric_rtp: false       # same as for trunks
          # cert, key: the client certificate; many gateways require the client authentication key usage
          # cipher_suites: same as for listeners
          tls: { ca: /etc/sipedge/legacy-ca.crt, server_name: legacy-b.example.net }
    no_answer: 2s                     # fail over to the next address, if any, after this long with no response
    progress: 4s                      # fail over after this long with only 100 Trying
    ring_timeout: 90s                 # end an unanswered call this long after the first 18x
    failover_budget: 8s               # total time for trying gateways; the last INVITE is retransmitted until it ends (32s at most)
    failover_on: [ 408, 500, 502, 503, 504 ]
    # failover_after_progress: announcement   # default: never fail over after an 18x has been relayed
    # rescue handles an early disconnect by the losing provider: if a number is about to port and every
    # gateway returns one of these codes, calls go to SpeakOps at up to this rate. Default: off.
    # rescue: { cps: 5, burst: 10, on: [ 404, 410, 604 ] }
    probe: { method: OPTIONS, every: 10s, fall: 3, rise: 2 }   # gateway health check; runs every second around a cutover; method: none disables it
  - id: legacy-pstn                   # dials each record's legacy_destination through a carrier
    authority: legacy
    target: shadow_did
    # The networks, domains and number prefixes that records may use as destinations.
    # Default: no SIP URIs, and only non-premium numbers in the public number's country.
    destinations: { allow: [ "+1202", "+1415", 198.51.100.128/25, pbx.example.com ] }
    gateways:
      - id: carrier
        platform: twilio-termination  # a preset for uri and egress; default: none
        # The user part is optional. The user part and headers_add may use {number}, {destination}, {caller} and {customer}.
        uri: "sip:{destination}@example.pstn.twilio.com;transport=tls;user=phone"
        auth: { username: edge, password: "file:/etc/sipedge/carrier.password" }   # credentials for 401 and 407 challenges; default: none
        egress:
          to_uri: request_uri         # or a URI such as "sip:{number}@example.com"; default: as received
          from_host: edge.example.com # default: as received
          forwarding_header: diversion   # carries the public number on forwarded calls: diversion, history_info, both or none
      - { id: customer-pbx, uri: "{destination}" }   # auth and egress for SIP URI destinations; default: those of the first gateway
  - id: speakops-main
    authority: speakops
    # egress.trusted: the gateway receives the caller ID even if the caller requested privacy. Default: false.
    gateways: [ { id: so1, uri: "sip:10.20.0.5:5060;transport=tcp", egress: { trusted: true } } ]
    # rescue handles a SpeakOps outage: if every gateway times out or returns 408 or 5xx, calls fall back to the legacy
    # route at up to this rate. It applies to numbers in the states from activating through ported, when the losing
    # provider may still answer. Default: off.
    # rescue: { cps: 5 }
  - id: lines                         # test lines that the edge answers itself; requires media.address
    authority: speakops
    builtin: testline                 # trunks with trust.test_override can also dial them by name: sip:echo@..., sip:reject-503@...
    line: milliwatt                   # the line for numbers on this route: milliwatt, silence, echo, readback, meter, announce-404,
                                      # ring, busy or reject-503; optional suffixes: .answer-after-5, .hangup-after-10

defaults: { legacy: legacy-main, speakops: speakops-main }   # for numbers whose record specifies no route

numbers: { snapshot_every: 30s, max_staleness: 15m }
clock: { max_error: 250ms, sample_every: 1s, max_held: 5000 }

limits:
  setup_deadline: 180s                # maximum time from an INVITE to its final response
  max_call_duration: 4h
  per_number: { cps: 20, concurrent: 200 }       # per called number; 0 is unlimited
  per_caller: { cps: 0, concurrent: 0 }          # per caller ID, across all trunks; calls without a caller ID are exempt
  blocked_callers: []                 # caller IDs and prefixes to reject, such as [ "+12025550199", "+675*" ]
  unknown_source: { cps: 0 }          # rate of responses to unknown sources; 0 never responds
  per_source: { cps: 50 }             # rate of responses to malformed or unauthenticated requests from one address; the rest are dropped
  overload: { max_inflight: 20000, target_queue_delay: 20ms }
  shared: false                       # true: trunk limits apply across all edges combined
  # Limits on inbound TCP and TLS connections. A trunk's limit is its limits.concurrent (4096 if unset) plus per_source_conns.
  # per_source_conns is also the limit for each unknown address, and for each address in a wide range that relies on digest
  # authentication. conns is the total for all such addresses; at most half of those connections may be unauthenticated.
  per_source_conns: 64
  conns: 10000                        # changing this requires a restart

media:                                # the RTP relay for anchored calls
  address: "203.0.113.10"             # the address advertised in SDP
  # address6: "2001:db8::10"          # the address advertised to IPv6 peers
  # bind: "10.0.0.5"                  # the local address, if this host is behind 1:1 NAT
  ports: 20000-29999                  # each stream uses two port pairs, so this range supports 2,500 calls
  inactivity: 60s                     # a stream is inactive after this long with no packets, if both ends should be sending
  on_inactivity: release              # "release" frees the RTP ports until the next re-INVITE; "hangup" sends BYE to both parties
  drain_timeout: 4h                   # how long to wait for anchored calls to end during shutdown
  realtime: auto                      # relay media at real-time priority if permitted (LimitRTPRIO=1 or CAP_SYS_NICE);
                                      # true: fail to start if it is not permitted; false: never use it

admin:
  listen: "127.0.0.1:8080"
  # tls: { cert: ..., key: "file:...", client_ca: ... }
  insecure: false                     # true: allow a non-loopback address without TLS or without tokens
  # Users log in to the console at /console/ with a token or through this OpenID Connect provider. For OIDC, add each user's
  # subject (sub) to their entry under tokens as oidc: "...". The redirect URI is https://HOST:PORT/console/oidc/back.
  # oidc: { issuer: "https://id.example.com", client_id: sipedge, client_secret: "file:oidc-secret" }
  tokens:                             # roles: viewer, operator, approver; `sipedge token ops-anna --role operator` prints a token and its entry
    - { name: ops-anna, role: operator, hash: "sha256:9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08" }

telemetry:
  log: { level: info, format: json, mask_numbers: true }   # level: debug, info, warn or error; format: json or text
  prometheus: true                    # serve /metrics on the admin listener
  # Keeps the SIP messages of failed calls, test calls and each trunk's latest calls in memory; memory: 0 disables this.
  ladders: { memory: 32MiB, per_trunk: 100 }
  # OpenTelemetry traces and metrics. Use host:4317 for gRPC or http://host:4318 for HTTP.
  # sample is the fraction of calls to trace. Failed calls are always traced.
  otlp: { endpoint: "", sample: 0.01 }
  hep: { address: "", agent: 1 }      # a Homer server, as host:9060 or tcp://host:9060; also accepts password: "file:..."

records: { decisions: file, cdr: file, max_bytes: 1GiB,   # decisions and cdr: file or none
           redis_stream: false }      # true: also write to the Redis streams PREFIX:records:decisions and PREFIX:records:cdr

cutover:
  # lead, guard and prepare_timeout are stored in Redis when it is initialized. After that, the stored values apply.
  lead: 3s                            # minimum delay from when a routing change is proposed until it takes effect
  guard: 1s                           # minimum delay from the last edge's acknowledgment until the change takes effect
  prepare_timeout: 5s                 # how long to wait for all edges to acknowledge a change
  init: explicit                      # explicit: run cutoverctl store init yourself; auto: initialize a new Redis automatically
  settle_grace: 24h                   # the delay from a completed port until its cutover settles; routing then follows the number records again
  # override_max: 24h                 # a longer override requires a second person's approval; default: no limit
  require_second_person: true         # the author of a plan cannot approve it
  preflight: page                     # if the new side is down a minute before a flip: "page" alerts an operator; "hold" also delays the flip
  silent_edge: wait                   # what to do about an edge that stops responding: wait for an operator, or remove it
  accepted_warnings: []               # lint warnings accepted for every cutover: no_replica, no_rollback_plan, no_way_back,
                                      # checklist_open, foc_on_weekend, window_long, destination_missing
  # test_trunk: qa                    # the trunk that rehearsals use to call each side; default: no test calls
  # The carrier that places test calls over the PSTN for plans with watch.by_carrier. callers lists caller IDs that the
  # account is allowed to use. Omit username and password if the carrier authenticates this host by IP address.
  # test_carrier: { name: acme, uri: "sip:sip.carrier.example;transport=tls", username: acme, password: "file:...", callers: [ "+12025550199" ] }
  # webhooks: [ { url: "https://...", secret: "file:..." } ]   # every journal entry is posted to each URL

carriers:                             # carrier APIs for importing port orders, as in cutoverctl orders import telnyx:ORDER
  poll: 5m                            # how often to refresh each order; every 10 seconds near its FOC date
  # listen: "0.0.0.0:8443"            # serves only carrier webhooks, at /v1/carriers/NAME/webhook; default: none (polling only)
  # tls: { cert: ..., key: "file:..." }
  accounts: []                        # default: none. Example:
  # accounts:
  #   - name: telnyx
  #     token: "file:telnyx.key"      # or username and password; bandwidth and sinch also require account
  #     client_id: "..."              # OAuth instead of a token or password: required by Bandwidth, recommended by Sinch
  #     client_secret: "file:..."
  #     token_url: "https://..."      # the OAuth token endpoint; default: the carrier's standard endpoint, unless url is set
  #     auto_import: true             # import new open orders automatically; default: false
  #     connections: [ "1293384261" ] # IDs of the carrier's SIP connections to your edges; lint warns about any other connection
  #     webhook: { key: "file:telnyx-public.key" }
  #     type: telnyx                  # the API: bandwidth, sinch, telnyx, twilio or other (JSON; set path and fields); default: the name
  #     url: "https://..."            # the API base URL, such as a sandbox; default: the carrier's production API
  #     portal: "https://portal.example.net/orders/{id}"   # a link to the carrier's portal, shown with each order; default: none
  #     provider: telnyx              # the gaining_provider of imported orders; default: the name
  #     zone: America/Chicago         # the time zone of the carrier's dates; default: where the carrier's porting team is
  #     states: { "on hold": exception }   # mappings for order statuses that are not built in

lookups:                              # LNP lookups, which show the network that serves a number
  poll: 30s                           # lookup interval during the window of an on_evidence cutover
  recheck: 24h                        # how often to look up each of your numbers to detect port-outs; 0s disables this
  quiet: 30m                          # recheck a normally busy number after this long with no calls; 0s disables this
  per_order: 100                      # how many numbers in an order to look up before the port; larger orders are sampled
  providers: []                       # SPIDs and LRNs by provider name: [ { name: north, spids: [ "1234" ], lrns: [ "+12025559000" ] } ]
  sources: []                         # default: none, which disables lookups. Example, in order of preference:
  # sources:
  #   - type: telnyx                  # or http, sip_redirect
  #     name: telnyx                  # default: the type
  #     token: "file:telnyx.key"      # http and telnyx: a bearer token
  #     rate: 5                       # lookups per second, across all edges
  #     daily_budget: 2000            # lookups per UTC day, across all edges
  #     timeout: 5s
  #   - type: http                    # optionally with token, or username and password
  #     url: "https://lrn.example.net/?key=${LRN_KEY}&tn={number}"   # for telnyx: replaces the base URL of the API
  #     fields: { lrn: lrn, spid: spid, carrier: lec, ported_at: activation }
  #   - type: sip_redirect            # optionally with username and password
  #     uri: "sip:lrn.example.net"
  #     from: "+12025550199"          # the caller ID; default: anonymous

customers:                            # messages to the customer contact for each port-in (cutoverctl orders contact)
  company: ""                         # the name that customers see; default: the order's gaining_provider
  # smtp:                             # send the messages by email
  #   address: "smtp.example.com:587"
  #   security: starttls              # starttls, tls (port 465) or none
  #   username: porting@example.com
  #   password: "file:/etc/sipedge/smtp.password"
  #   from: "SpeakOps <porting@example.com>"
  #   reply_to: support@example.com
  #   tls: { ca: /etc/sipedge/smtp-ca.crt }   # default: the system's CAs
  webhook: { url: "" }                # post the messages as JSON, with or without smtp: { url: "https://...", secret: "file:..." }
  templates: {}                       # files that replace the default text: { sign: sign.txt, submitted: ..., date: ..., refused: ..., done: ... }
  status_page:                        # the page that each message links to
    url: ""                           # the page's public URL, such as https://port.example.com; if empty, messages have no link
    # listen: "0.0.0.0:8444"          # a public listener, separate from admin.listen
    # tls: { cert: /etc/sipedge/port.crt, key: "file:/etc/sipedge/port.key" }   # omit behind a TLS-terminating proxy
