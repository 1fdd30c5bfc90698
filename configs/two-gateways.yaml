# Two gateways per side, for failover. All addresses are in ranges reserved for
# documentation, so this file never refers to a real host.
edge:
  id: edge-1
  data_dir: /tmp/sipedge
  # Inline keys are for tests only. In production, use file:PATH or ${NAME}.
  token_keys: [ "000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f" ]

sip:
  listen:
    - { name: outside, transport: udp, address: "192.0.2.1:5060" }
    - { name: outside-tcp, transport: tcp, address: "192.0.2.1:5060" }

trunks:
  - id: caller
    sources: [ "192.0.2.100", "192.0.2.101" ]
    default_country: US
    trust: { identity: true, diagnostics: true }

routes:
  - id: legacy-main
    authority: legacy
    gateways:
      - { id: l1, uri: "sip:198.51.100.1:5060;transport=udp", priority: 1 }
      - { id: l2, uri: "sip:198.51.100.2:5060;transport=udp", priority: 2 }
    probe: { method: none }
  - id: speakops-main
    authority: speakops
    gateways:
      - { id: s1, uri: "sip:203.0.113.1:5060;transport=udp", priority: 1 }
      - { id: s2, uri: "sip:203.0.113.2:5060;transport=udp", priority: 2 }
    probe: { method: none }

defaults: { legacy: legacy-main, speakops: speakops-main }

media: { address: "192.0.2.1", ports: 30000-30999 }   # for trunks and routes with media: anchor
