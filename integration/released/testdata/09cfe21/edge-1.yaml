edge:
  id: edge-1
  data_dir: /tmp/sipedge-lab
  token_keys: [ "${SIPEDGE_LAB_KEY}" ]
  drain_timeout: 1s

sip:
  listen:
    - { name: udp, transport: udp, address: "127.0.0.1:5060" }
    - { name: tcp, transport: tcp, address: "127.0.0.1:5060" }

redis:
  mode: standalone
  addresses: [ "127.0.0.1:6379" ]
  prefix: numbers
  writer: { username: default, password: "${SIPEDGE_LAB_KEY}" }

trunks:
  - id: carrier-one
    profile: twilio
    sources: [ "127.0.0.0/8" ]
    default_country: US
    limits: { cps: 100, burst: 200, concurrent: 500 }
    session_timer: transparent
    trust: { identity: true, test_override: true, diagnostics: true }

profiles: [ { name: twilio, merge_key: Call-ID } ] # every call has a call key, so its dialog record has version 4

routes:
  - id: legacy-main
    authority: legacy
    target: direct_sip
    gateways:
      - { id: legacy-a, uri: "sip:127.0.0.1:5070", priority: 1 }
      - { id: legacy-b, uri: "sip:127.0.0.1:5071", priority: 2 }
    rescue: { cps: 5 }
    probe: { method: none }
  - id: speakops-main
    authority: speakops
    gateways:
      - { id: speakops-a, uri: "sip:127.0.0.1:5080", priority: 1 }
      - { id: speakops-b, uri: "sip:127.0.0.1:5081", priority: 2 }
    media: anchor
    probe: { method: none }
defaults: { legacy: legacy-main, speakops: speakops-main }

media: { address: "127.0.0.1", ports: 10100-10119, drain_timeout: 1s }

limits:
  max_call_duration: 613200h # seventy years: a call that was up when this was stored is up today
  per_number: { cps: 20, concurrent: 200 }

cutover: { init: explicit, lead: 2s, guard: 900ms }

# The lab assigns these two ports to gateways that use only UDP.
carriers: { poll: 1h, accounts: [ { name: telnyx, url: "http://127.0.0.1:5081/v2", token: secret } ] }
customers: { webhook: { url: "http://127.0.0.1:5071/messages", secret: "${SIPEDGE_LAB_KEY}" } }

admin:
  listen: "127.0.0.1:8080"
  tokens: # of "sipedge_a_test_token_of_anna_the_operator" and "sipedge_a_test_token_of_bo_the_approver"
    - { name: ops-anna, role: operator, hash: "sha256:e400e04cb37083f3570c7d9bb2814db685bb865dfc738051462500778f00ec19" }
    - { name: ops-bo, role: approver, hash: "sha256:0ceac6fdf29c2d83a22c5a50da95cd17440320d7570d49ad95aeb7108165f040" }

telemetry:
  log: { level: info, format: json, mask_numbers: false }
