# Runs one edge and Redis. Build the image with ./integration/package dist, then:
#
#   docker load -i dist/sipedge_VERSION_amd64.tar                 # prints the image's name
#   export SIPEDGE_IMAGE=sipedge:TAG                              # use that name, or set it in .env
#   mkdir sipedge && sudo chown 65532:65532 sipedge               # holds configuration and data; back it up
#   docker compose run --rm --no-deps edge init /etc/sipedge/edge-1 --listen 203.0.113.10:5060 --trunk 192.0.2.0 \
#     --legacy sip:198.51.100.20:5060 --speakops sip:203.0.113.30:5060      # use your own addresses; all default to 127.0.0.1
#   docker compose up -d
#   docker compose exec -e CUTOVERCTL_CONFIG=/etc/sipedge/edge-1/cutoverctl.yaml edge cutoverctl store init --reason "initial setup"
#
# Active calls survive `docker compose restart edge`, and `docker compose up -d` with a newer image.
services:
  edge:
    image: "${SIPEDGE_IMAGE:-sipedge:latest}"
    command: [ serve, --config, /etc/sipedge/edge-1/edge.yaml, --on-term=restart ]
    network_mode: host                  # NAT would break the addresses in SIP and SDP
    volumes: [ "./sipedge:/etc/sipedge" ]
    depends_on: [ redis ]
    restart: always
    stop_grace_period: 30s
    read_only: true
    cap_drop: [ ALL ]
    security_opt: [ "no-new-privileges:true" ]
    ulimits: { nofile: 65536 }
  redis:
    image: redis:7
    user: "65532:65532"
    command: [ redis-server, /etc/sipedge/edge-1/redis.conf ]
    network_mode: host                  # Redis listens only on 127.0.0.1
    volumes: [ "./sipedge:/etc/sipedge" ]
    restart: unless-stopped
