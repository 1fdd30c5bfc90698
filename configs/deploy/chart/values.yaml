image: { repository: sipedge, tag: latest, pullPolicy: IfNotPresent }   # build it with ./integration/package
replicas: 3                       # one edge per node; a majority must be up to remove a failed edge automatically
nodeSelector: {}
tolerations: []

# The configuration for all edges; see `sipedge manual edge`. The chart sets EDGE_ID to the pod name, which is
# stable across restarts, and HOST_IP to the node's address.
config: |
  edge: { id: "${EDGE_ID}", data_dir: /var/lib/sipedge, token_keys: [ "file:token.key" ], peer_listen: "${HOST_IP}:8079" }
  sip: { listen: [ { transport: udp, address: "${HOST_IP}:5060" }, { transport: tcp, address: "${HOST_IP}:5060" } ] }
  redis: { addresses: [ "redis:6379" ] }
  trunks: [ { id: carrier, sources: [ "192.0.2.0/24" ], default_country: US } ]
  routes:
    - { id: legacy-main, authority: legacy, gateways: [ { id: legacy-a, uri: "sip:198.51.100.20:5060" } ] }
    - { id: speakops-main, authority: speakops, gateways: [ { id: speakops-a, uri: "sip:203.0.113.30:5060" } ] }
  defaults: { legacy: legacy-main, speakops: speakops-main }
  cutover: { silent_edge: remove }

# A Secret whose keys are mounted as files next to the configuration. token.key is a 32-byte key shared by all edges:
#   kubectl create secret generic sipedge --from-literal=token.key=$(openssl rand -hex 32)
secret: sipedge
adminPort: 8080                   # must match the port in admin.listen, which stays on 127.0.0.1

# How to handle active calls when a pod terminates.
#   restart: hand them to the replacement pod, which must run on the same node. A local storage class ensures this.
#   drain: reject new calls and wait for active ones. Set gracePeriod above edge.drain_timeout and media.drain_timeout.
onTerm: restart
gracePeriod: 60                   # seconds

storage: { size: 10Gi, className: "" }   # for journals, snapshots and records; an empty className uses the cluster's default
resources:
  requests: { cpu: "1", memory: 1Gi }
  limits: { memory: 2Gi }
