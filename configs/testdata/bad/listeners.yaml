edge: { id: "edge 1" }
sip:
  listen:
    - { name: out, transport: udp, address: "0.0.0.0:5060" }
    - { name: out, transport: udp, address: "192.0.2.1:5060" }
    - { transport: tcp, address: "192.0.2.1:5060", cert: /x.crt, receive_buffer: 1MiB }
    - { transport: tls, address: "192.0.2.1:5060" }
    - { transport: tls, address: "192.0.2.1:5061", cert: /missing.crt, key: "file:/missing.key", client_ca: /not-a-certificate }
    - { transport: tls, address: "192.0.2.1:5062", cert: /good.crt, key: "file:/other.key" }
    - { transport: ws, address: "192.0.2.1:80" }
    - { transport: udp, address: "edge.example.com:5060" }
    - { transport: udp, address: "192.0.2.1:5070", advertise: "2001:db8::1:5060" }
    - { transport: udp, address: "192.0.2.1:5071", advertise: "edge.example.com:99999" }
    - { transport: udp, address: "192.0.2.1:5072", advertise: "0.0.0.0:5060" }
    - { transport: udp, sockets: 0, receive_buffer: 4KiB }
trunks: [ { id: a, sources: [ "192.0.2.100" ] } ]
routes: [ { id: legacy-main, authority: legacy, gateways: [ { id: l1, uri: "sip:198.51.100.1" } ] } ]
defaults: { legacy: legacy-main }
limits: { conns: -1 }
