# A laboratory on one machine: the edge between SIPp callers and SIPp gateways.
#
#   export SIPEDGE_LAB_KEY=$(head -c 32 /dev/urandom | base64)
#   go run ./cmd/sipedge numbers import --config integration/lab.yaml integration/sipp/numbers.csv
#   go run ./cmd/sipedge serve --config integration/lab.yaml
#
# It needs a Redis on 127.0.0.1:6379 (redis-server --save ""). The integration tests use this same file
# with other ports. Each scenario in integration/sipp names the gateways it wants.
edge:
  id: lab-1
  data_dir: /tmp/sipedge-lab
  token_keys: [ "${SIPEDGE_LAB_KEY}" ]
  drain_timeout: 20s

sip:
  listen:
    - { name: udp, transport: udp, address: "127.0.0.1:5060" }
    - { name: tcp, transport: tcp, address: "127.0.0.1:5060" }
    - { name: lab-tls, transport: tls, address: "127.0.0.1:5061", cert: sipp/lab.crt, key: "file:sipp/lab.key" } # a key that everybody has

redis:
  mode: standalone
  addresses: [ "127.0.0.1:6379" ]
  prefix: lab

trunks:
  - id: qa
    profile: generic
    sources: [ "127.0.0.0/8" ]
    default_country: US
    session_timer: transparent
    trust: { identity: true, diagnostics: true }
  - id: qa-side # callers at this address may choose a side, and call test lines by name
    sources: [ "127.0.0.200" ]
    default_country: US
    trust: { test_override: true, diagnostics: true }

# No probes: to SIPp an OPTIONS is a call it did not expect. Timers are short,
# so that a tester does not wait 90 seconds for nobody to pick up.
routes:
  - id: legacy-main
    authority: legacy
    target: direct_sip
    gateways:
      - { id: legacy-a, uri: "sip:127.0.0.1:5070", priority: 1 }
      - { id: legacy-b, uri: "sip:127.0.0.1:5071", priority: 2 }
    no_answer: 1s
    progress: 2s
    ring_timeout: 3s
    probe: { method: none }
  - id: speakops-main
    authority: speakops
    gateways:
      - { id: speakops-a, uri: "sip:127.0.0.1:5080", priority: 1 }
      - { id: speakops-b, uri: "sip:127.0.0.1:5081", priority: 2 }
    no_answer: 1s
    progress: 2s
    ring_timeout: 3s
    probe: { method: none }
  - { id: lines, authority: speakops, builtin: testline }
defaults: { legacy: legacy-main, speakops: speakops-main }

media: { address: "127.0.0.1", ports: 30000-30998 } # of test lines, and of trunks with media: anchor

cutover: { init: auto } # this edge may start a chain on a Redis that never had one

limits:
  per_number: { cps: 0, concurrent: 0 } # 0: no limit
  per_source: { cps: 0 } # testers send broken messages by the thousand
  overload: { target_queue_delay: 10s } # a busy test machine is not an overloaded edge

admin:
  listen: "127.0.0.1:8080"

telemetry:
  log: { level: info, format: json, mask_numbers: false }
