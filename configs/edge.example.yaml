# The configuration of one edge, with every key. Values shown are defaults
# unless a comment says otherwise; check a file with
#
#   sipedge check --config edge.yaml
#
# An unknown key is an error. ${NAME} anywhere is an environment variable, and a
# secret can be file:PATH; a relative PATH starts at this file's folder. Time
# spans carry a unit: 250ms, 30s, 15m, 4h.

edge:
  id: edge-1                          # yours; unique among the edges on one Redis
  data_dir: /var/lib/sipedge          # snapshots, journals, decision log, CDRs
  # 32 bytes (raw, hex or base64), the same on all edges of a site. The first
  # seals route tokens and all open them, so a new key is added second on every
  # edge, then moved to the front, and the old one kept for max_call_duration.
  token_keys: [ "file:/etc/sipedge/token.key" ]   # no default: without one, calls do not survive a restart
  drain_timeout: 30s                  # how long calls being set up may take to finish on SIGTERM

sip:
  listen:                             # no default
    # name: how trunks and routes refer to it; transport-port when left out.
    # advertise: host:port by which peers reach it; the address when left out,
    # needed when that is a wildcard. sockets: UDP sockets sharing the port.
    # receive_buffer: of each of them; the host's net.core.rmem_max bounds it.
    # media_address: the local address for RTP of peers on this listener; default: media.address.
    - { name: outside-udp, transport: udp, address: "203.0.113.10:5060", sockets: 1, receive_buffer: 4MiB }
    - { name: outside-tcp, transport: tcp, address: "0.0.0.0:5060", advertise: "203.0.113.10:5060" }
    # client_ca asks peers for a certificate; trunks with tls_subject need one that it
    # vouches for, of any extended key usage. Others may show what they have, or none.
    - name: outside-tls
      transport: tls
      address: "0.0.0.0:5061"
      advertise: "edge.example.com:5061"
      cert: /etc/sipedge/tls.crt
      key: "file:/etc/sipedge/tls.key"
      client_ca: /etc/sipedge/trunks-ca.crt
      # certificates: [ { cert: other.crt, key: "file:other.key" } ]   # further ones, chosen by SNI; cert is the default
      # cipher_suites: [ TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256, TLS_RSA_WITH_AES_128_CBC_SHA ]   # of TLS 1.2; replaces Go's defaults
      # proxy_protocol_from: [ "10.20.0.8/30" ]   # tcp and tls: load balancers that send a PROXY header (version 1 or 2)
    - { name: inside-udp, transport: udp, address: "10.20.0.1:5060", media_address: "10.20.0.1" }
  # Trunks with hide do not see these domains (with their subdomains) and networks in URIs. Private addresses and
  # names, and those of gateways, are always hidden. Default: none.
  inside: [ corp.example, "198.51.100.16/28" ]

redis:
  mode: standalone                    # standalone, sentinel, cluster; embedded is for sipedge dev
  addresses: [ "127.0.0.1:6379" ]
  db: 0
  prefix: speakops                    # of every key
  username: sipedge-reader            # default: none
  password: "${REDIS_PASSWORD}"       # default: none
  # sentinel_master: numbers          # mode: sentinel only, with
  # sentinel_username, sentinel_password where the Sentinels want them
  # tls: { ca: ..., cert: ..., key: "file:...", server_name: ... }   # default: plain TCP
  writer:                             # only on edges from which numbers may be written
    username: sipedge-writer
    password: "file:/etc/sipedge/redis-writer.password"

trunks:                               # who may send us calls, and how their provider speaks
  - id: twilio-us
    # listener: outside-udp           # default: any
    profile: twilio                   # generic (default), twilio, telnyx, bandwidth, vonage, plivo, or one from profiles:
    sources: [ "provider:twilio" ]    # all that the profile lists; or addresses, CIDRs and DNS names, each with an optional :port
    default_country: US               # how national numbers are read; default: international ones only
    limits: { cps: 100, burst: 200, concurrent: 2000 }   # 0 is no limit and the default; burst: a second's worth
    media: anchor                     # direct (default), or anchor: RTP runs through this edge; needs media.address
    nat: false                        # true: reach it where its SIP and RTP come from, whatever Via, Contact and SDP say
    asymmetric_rtp: false             # true: send RTP to the address and port in its SDP, not to the source of its RTP
    hide: true                        # hide what lies behind the edge; needs media: anchor
    session_timer: transparent        # transparent, insert
    trust:                            # what of its claims is believed; all false by default
      identity: true                  # P-Asserted-Identity, Diversion, History-Info; Identity passes regardless
      routing_number: false           # rn, npdi, cic
      test_override: false            # X-SpeakOps-Route: legacy or speakops
      psap_callback: true             # emergency call-backs pass limits and blocks
      diagnostics: false              # told where its calls go and why: Reason, X-SpeakOps-Decision
      trace: false                    # traceparent of its INVITEs: its traces go on here
  - id: wholesale
    profile: wholesale-c
    listener: outside-tls
    tls_subject: sbc.wholesale.example   # the domain its client certificate proves (RFC 5922); no wildcards
    # Its calls are hung up over the connections it has open. Where there is none, one is opened to it, whose
    # certificate has this name in it; default: tls_subject, else the address itself.
    tls: { server_name: sbc.wholesale.example }   # also ca, cert, key and cipher_suites, as for gateways
    default_country: US
    trust: { identity: true, routing_number: true }
    # digest: { username: acme, password: "file:...", realm: ... }   # a password beside its addresses
  - id: qa
    sources: [ "127.0.0.0/8", "[2001:db8:0:1::5]:5060" ]
    default_country: US
    trust: { test_override: true, diagnostics: true }

profiles:                             # shipped ones changed field by field, and new ones
  - name: wholesale-c
    base: generic                     # default: the shipped one of that name, else generic
    called: [ to, request_uri ]       # request_uri, to, p_called_party_id, diversion, p_preferred_identity
    number_format: digits             # digits without plus: any, digits
    translate: outcomes               # finals of gateways: keep, outcomes
    retries_on: [ 404, 408, 500, 503 ]   # after these it tries its next route
    late_2xx: ack_bye                 # a second answer: forward, ack_bye
    merge_key: X-Wholesale-Call       # equal in two deliveries of one call
    forwarding_token: X-Wholesale-Token   # passed on when a call is forwarded to a destination number; default: none
    sources: [ "192.0.2.64/28" ]      # what provider:wholesale-c stands for, and the day on which the carrier's own page
    sources_as_of: "2026-03-01"       # said so
    headers:
      strip_trusted: [ "X-*" ]        # also strip_untrusted, strip_gateway, strip_upstream
      pass_bye_refer: [ X-Transfer-Context ]   # X- headers that reach the trunk in BYE and REFER despite strip_upstream
    outcomes:
      not_ours: { code: 410, cause: 1 }
      overload: { code: 503, cause: 42, retry_after: 10s }

routes:                               # where an authority's calls go
  - id: legacy-main
    authority: legacy                 # legacy, speakops
    target: direct_sip                # how legacy reaches the old provider: direct_sip, shadow_did, rn_pinned, pstn_same_tn
    # listener: inside-udp            # default: one of the gateway's transport
    # media: anchor                   # anchor, direct; default: as the trunk says
    gateways:                         # lowest priority first, equal ones by weight (both 1 by default)
      - { id: lg1, uri: "sip:198.51.100.20:5060;transport=udp", priority: 1, weight: 50 }
      - { id: lg2, uri: "sip:198.51.100.21:5060;transport=udp", priority: 1, weight: 50 }
      - id: lg3
        uri: "sip:legacy-b.example.net;transport=tls"
        priority: 2
        egress:
          number_format: e164         # e164 (with +), digits, national
          headers_add: { X-Edge: "edge-1" }
          headers_strip: [ P-Charge-Info ]
          trace: true                 # INVITEs carry a traceparent; default false
          srtp: passthrough           # passthrough, required, never: whether media to this gateway is encrypted
          asymmetric_rtp: false       # as for trunks
          # cert, key: shown when the gateway asks; many want its usage to include client authentication
          # cipher_suites: as for listeners
          tls: { ca: /etc/sipedge/legacy-ca.crt, server_name: legacy-b.example.net }
    no_answer: 2s                     # an address that does not respond at all: try the next one, if there is one
    progress: 4s                      # a gateway that says only 100
    ring_timeout: 90s                 # from the first 18x; then the call ends unanswered
    failover_budget: 8s               # the last attempt begins before this, and is retried until then (32s at most)
    failover_on: [ 408, 500, 502, 503, 504 ]
    # failover_after_progress: announcement   # default: never after an 18x was relayed
    # rescue: { cps: 5, burst: 10, on: [ 404, 410, 604 ] }   # default: none. When every gateway answers so while the number is
                                      # about to be ported (the old provider let go too soon), at most so many calls go to SpeakOps
    probe: { method: OPTIONS, every: 10s, fall: 3, rise: 2 }   # method: none turns it off; every second around a cutover
  - id: legacy-pstn                   # dials each record's legacy_destination through a carrier
    authority: legacy
    target: shadow_did
    # The networks, domains and number prefixes that records may name as destinations.
    # Default: no SIP URIs, and only non-premium numbers in the public number's country.
    destinations: { allow: [ "+1202", "+1415", 198.51.100.128/25, pbx.example.com ] }
    gateways:
      - id: carrier
        platform: twilio-termination  # a preset for uri and egress; default: none
        # The user part is optional. It and headers_add may use {number}, {destination}, {caller} and {customer}.
        uri: "sip:{destination}@example.pstn.twilio.com;transport=tls;user=phone"
        auth: { username: edge, password: "file:/etc/sipedge/carrier.password" }   # answers 401 and 407; default: none
        egress:
          to_uri: request_uri         # or a URI such as "sip:{number}@example.com"; default: as received
          from_host: edge.example.com # default: as received
          forwarding_header: diversion   # names the public number on forwarded calls: diversion, history_info, both, none
      - { id: customer-pbx, uri: "{destination}" }   # auth and egress for SIP URI destinations; default: those of the first gateway
  - id: speakops-main
    authority: speakops
    gateways: [ { id: so1, uri: "sip:10.20.0.5:5060;transport=tcp", egress: { trusted: true } } ]   # hears withheld numbers; default false
    # rescue: { cps: 5 }              # default: none. When every gateway is silent or says 408 or 5xx, and the old provider may
                                      # still answer (activating to ported), at most so many calls go back to the legacy route
  - id: lines                         # test lines: the edge answers itself; media.address is needed
    authority: speakops
    builtin: testline                 # trunks with trust.test_override also call them by name: sip:echo@..., sip:reject-503@...
    line: milliwatt                   # for numbers whose record names this route: milliwatt, silence, echo, readback, meter,
                                      # announce-404, ring, busy, reject-503; .answer-after-5 and .hangup-after-10 behind it

defaults: { legacy: legacy-main, speakops: speakops-main }   # for numbers that name no route

numbers: { snapshot_every: 30s, max_staleness: 15m }
clock: { max_error: 250ms, sample_every: 1s, max_held: 5000 }

limits:
  setup_deadline: 180s                # from INVITE to its final answer
  max_call_duration: 4h
  per_number: { cps: 20, concurrent: 200 }       # 0 is no limit
  per_caller: { cps: 0, concurrent: 0 }          # of one calling number over all trunks; callers without one are not limited
  blocked_callers: []                 # calling numbers that are refused: [ "+12025550199", "+675*" ], where * stands for all that begin so
  unknown_source: { cps: 0 }          # answers to strangers; 0 is silence
  per_source: { cps: 50 }             # answers to one address for broken requests, and for such without the password where anybody may try; then silence
  overload: { max_inflight: 20000, target_queue_delay: 20ms }
  shared: false                       # true: trunk limits hold over all edges together
  # TCP and TLS connections that peers open. A trunk may have as many as calls (its limits.concurrent; 4096 without one)
  # and per_source_conns more. An address that is no trunk's, or from which anybody may try a password, has
  # per_source_conns, and all such addresses together have conns, half of them before it is known who they are.
  per_source_conns: 64
  conns: 10000                        # changes with a restart

media:                                # the relay of anchored calls
  address: "203.0.113.10"             # written into SDP, where the peers send to
  # address6: "2001:db8::10"          # the same for peers of IPv6
  # bind: "10.0.0.5"                  # the address of this host, where the one above is translated to it 1:1
  ports: 20000-29999                  # two pairs per stream, so 2500 calls
  inactivity: 60s                     # without a packet where both ends are to send
  on_inactivity: release              # release the ports (the next re-INVITE brings them back), hangup: BYE to both sides
  drain_timeout: 4h                   # anchored calls may finish, when the edge is stopped
  realtime: auto                      # packets go before all other work of this host, where that is allowed (LimitRTPRIO=1 or
                                      # CAP_SYS_NICE); true: do not start without, false: never

admin:
  listen: "127.0.0.1:8080"
  # tls: { cert: ..., key: "file:...", client_ca: ... }
  insecure: false                     # true: other machines may come without tls or without tokens
  # People log in to the console at /console/ by token, and by this OpenID provider when their line below has the subject (sub)
  # that they are there, oidc: "..."; its redirect URI is https://HOST:PORT/console/oidc/back.
  # oidc: { issuer: "https://id.example.com", client_id: sipedge, client_secret: "file:oidc-secret" }
  tokens:                             # roles: viewer, operator, approver; `sipedge token ops-anna --role operator` prints token and line
    - { name: ops-anna, role: operator, hash: "sha256:9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08" }

telemetry:
  log: { level: info, format: json, mask_numbers: true }   # debug, info, warn, error; json, text
  prometheus: true                    # /metrics on the admin listener
  ladders: { memory: 32MiB, per_trunk: 100 }   # messages of late, failed, test and each trunk's last calls; memory: 0 keeps none
  # Spans and metrics; host:4317 speaks gRPC, http://host:4318 HTTP. sample: share of calls with a span; failed ones always have one.
  otlp: { endpoint: "", sample: 0.01 }
  hep: { address: "", agent: 1 }      # Homer, host:9060 or tcp://host:9060; password: "file:..."

records: { decisions: file, cdr: file, max_bytes: 1GiB,   # file, none
           redis_stream: false }      # also to streams of redis, PREFIX:records:decisions and PREFIX:records:cdr

cutover:
  lead: 3s                            # from an agreement to the first instant that changes. With guard, prepare_timeout and
  guard: 1s                           # init the first edge begins a chain; later the chain's own values hold
  prepare_timeout: 5s                 # how long all edges may take to agree
  init: explicit                      # auto: begin a chain on a Redis that never had one
  settle_grace: 24h                   # after a port, until number records are read again and the timeline goes
  # override_max: 24h                 # a longer override needs a second person; default: no limit
  require_second_person: true         # approvals are somebody else's
  preflight: page                     # if the new side is down a minute before a flip: page, or hold (which also pages)
  accepted_warnings: []               # lint warnings accepted for every cutover: no_replica, no_rollback_plan, no_way_back,
                                      # checklist_open, foc_on_weekend, window_long, destination_missing
  # test_trunk: qa                    # as which a rehearsal places one call to each side; default: it places none
  # By which a plan's watch.by_carrier has test numbers called from outside. callers are numbers of that account, which it lets
  # calls show; username and password are left out where the carrier knows this host by its address.
  # test_carrier: { name: acme, uri: "sip:sip.carrier.example;transport=tls", username: acme, password: "file:...", callers: [ "+12025550199" ] }
  # webhooks: [ { url: "https://...", secret: "file:..." } ]   # told of every entry of the journal

carriers:                             # port orders that cutoverctl orders import telnyx:ORDER fetches from a carrier's API
  poll: 5m                            # how often each order is fetched again; every 10 s around its date
  # listen: "0.0.0.0:8443"            # for webhooks of carriers, at /v1/carriers/NAME/webhook alone; default: none, orders are polled
  # tls: { cert: ..., key: "file:..." }
  accounts: []                        # none; or in its place:
  # accounts:
  #   - name: telnyx
  #     token: "file:telnyx.key"      # or username and password; bandwidth and sinch also need account
  #     client_id: "..."              # OAuth instead of token or password: required by bandwidth, recommended by sinch
  #     client_secret: "file:..."
  #     token_url: "https://..."      # OAuth token endpoint; default: the carrier's own, unless url is set
  #     auto_import: true             # import new open orders automatically; default: false
  #     connections: [ "1293384261" ] # the carrier's IDs of the SIP connections that lead to the edges; lint warns about others
  #     webhook: { key: "file:telnyx-public.key" }
  #     type: telnyx                  # which API it speaks: bandwidth, sinch, telnyx, twilio or other (JSON, with path and fields); default: the name
  #     url: "https://..."            # of the API, such as a sandbox's; default: the carrier's own
  #     portal: "https://portal.example.net/orders/{id}"   # an order's page there, shown with the order; default: none
  #     provider: telnyx              # gaining_provider of its orders; default: the name
  #     zone: America/Chicago         # of its dates; default: that of its port desk
  #     states: { "on hold": exception }   # what the carrier's own names of order states mean, beside the known ones

lookups:                              # number portability data: which network serves a number
  poll: 30s                           # between lookups during the window of an on_evidence cutover
  recheck: 24h                        # between lookups of each of our numbers, to detect port-outs; 0s turns this off
  quiet: 30m                          # a busy number without a call for this long is rechecked at once; 0s turns this off
  per_order: 100                      # how many numbers of an order are looked up before its port; larger orders are sampled
  providers: []                       # SPIDs and LRNs by the names in orders and records: [ { name: north, spids: [ "1234" ], lrns: [ "+12025559000" ] } ]
  sources: []                         # none, so nothing is looked up; or, in order of preference:
  # sources:
  #   - type: telnyx                  # or http, sip_redirect
  #     name: telnyx                  # default: the type
  #     token: "file:telnyx.key"      # http and telnyx: a bearer token
  #     rate: 5                       # lookups per second, for all edges together
  #     daily_budget: 2000            # lookups per UTC day, for all edges together
  #     timeout: 5s
  #   - type: http                    # optionally with token, or username and password
  #     url: "https://lrn.example.net/?key=${LRN_KEY}&tn={number}"   # for telnyx: replaces the base URL of the API
  #     fields: { lrn: lrn, spid: spid, carrier: lec, ported_at: activation }
  #   - type: sip_redirect            # optionally with username and password
  #     uri: "sip:lrn.example.net"
  #     from: "+12025550199"          # the caller ID; default: anonymous

customers:                            # hear how their port orders stand, where cutoverctl orders contact gave an address
  webhook: { url: "" }                # takes the messages, since the edge sends no mail: { url: "https://...", secret: "file:..." }
  templates: {}                       # the usual ones; or files of one's own: { sign: sign.txt, submitted: ..., date: ..., refused: ..., done: ... }
