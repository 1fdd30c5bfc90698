edge: { id: edge-1, token_keys: [ "000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f" ] }
sip: { listen: [ { transport: udp, address: "192.0.2.1:5060", media_address: "0.0.0.0" } ] }
trunks:
  - { id: a, sources: [ "198.51.100.0/26" ] }
routes:
  - { id: l, authority: legacy, media: direct, gateways: [ { id: l1, uri: "sip:203.0.113.1", egress: { srtp: never } } ] }
  - id: s
    authority: speakops
    gateways:
      - { id: s1, uri: "sip:203.0.113.2", egress: { srtp: required } }
      - { id: s2, uri: "sip:203.0.113.3;transport=tls", egress: { srtp: required } }
      - { id: s3, uri: "sip:203.0.113.4", egress: { srtp: mandatory } }
  - { id: t, authority: speakops, gateways: [ { id: t1, uri: "sip:203.0.113.5", egress: { asymmetric_rtp: true } } ] }
defaults: { legacy: l, speakops: s }
