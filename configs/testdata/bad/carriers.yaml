edge: { id: edge-1 }
sip: { listen: [ { transport: udp, address: "192.0.2.1:5060" } ] }
carriers:
  accounts:
    - { name: telnyx, token: "${PASSWORD}", zone: CST9, url: "http://porting.example.net" }
    - { name: telnyx, username: api }
    - { name: north, token: "${PASSWORD}", url: "porting.example.net" }
    - { name: south, type: telnix, token: "${PASSWORD}", states: { "on hold": waiting } }
    - { name: bandwidth, token: "${PASSWORD}" }
    - { name: twilio, token: "${PASSWORD}", webhook: { key: "${PASSWORD}" } }
    - { name: kazoo, type: other, token: "${PASSWORD}", url: "https://kazoo.example.net", fields: { state: data.state } }
    - { name: east, type: telnyx, token: "${PASSWORD}", portal: "https://portal.example.net/orders" }
    - { name: west, type: telnyx, token: "${PASSWORD}", portal: "https://ann:pw@portal.example.net/{id}" }
    - { name: half, type: sinch, account: "1", client_id: key }
    - { name: sandbox, type: sinch, account: "1", url: "https://sandbox.example.net", client_id: key, client_secret: "${PASSWORD}" }
    - { name: clear, type: sinch, account: "1", client_id: key, client_secret: "${PASSWORD}", token_url: "http://auth.example.net" }
    - { name: retired, type: bandwidth, account: "1", username: api, password: "${PASSWORD}" }
    - { name: listless, type: other, token: "${PASSWORD}", url: "https://kazoo.example.net", path: "{id}", fields: { status: s, numbers: n }, auto_import: true }
