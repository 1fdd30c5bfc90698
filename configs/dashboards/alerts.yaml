# Prometheus alerting rules for sipedge, based on each edge's /metrics endpoint.
# The thresholds are starting points; tune them for your traffic.
groups:
  - name: sipedge
    rules:
      - alert: SipedgeMisrouted
        expr: increase(sipedge_misrouted_total[10m]) > 0
        labels: { severity: page }
        annotations:
          summary: "{{ $labels.instance }} sent an INVITE to the wrong side"
          action: "This should never happen. Take the edge out of service (SIGTERM drains it), preserve its records, and run sipedge audit on the records from all edges."
      - alert: SipedgeEarlyDisconnect
        expr: sum by (instance, result) (increase(sipedge_rescues_total{because="rescue_early_disconnect"}[10m])) > 0
        labels: { severity: page }
        annotations:
          summary: "{{ $labels.instance }}: the losing carrier is rejecting calls to a number before its cutover ({{ $labels.result }})"
          action: "Run cutoverctl calls --because rescue_early_disconnect to find the numbers. If the port is happening early, run cutoverctl flip to cut over now. The result over_rate means that the route's rescue.cps limit was reached and callers are getting the carrier's rejection."
      - alert: SipedgeFallback
        expr: sum by (instance, result) (increase(sipedge_rescues_total{because="fallback_after_cut"}[10m])) > 0
        labels: { severity: page }
        annotations:
          summary: "{{ $labels.instance }}: SpeakOps is down, so calls to ported numbers are falling back to the losing carrier ({{ $labels.result }})"
          action: "Run cutoverctl gateways to see which gateways are down. The result over_rate means that the route's rescue.cps limit was reached and calls are being rejected."
      - alert: SipedgePanic
        expr: increase(sipedge_panics_total[10m]) > 0
        labels: { severity: page }
        annotations:
          summary: "{{ $labels.instance }} recovered from a panic in {{ $labels.where }} and dropped a call"
          action: "Check the log for the stack trace. Run cutoverctl calls --outcome internal_error to find the call."
      - alert: SipedgeNotReady
        expr: sipedge_ready == 0
        for: 1m
        labels: { severity: page }
        annotations:
          summary: "{{ $labels.instance }} is not accepting new calls"
          action: "Run cutoverctl status to see why."
      - alert: SipedgeAway
        expr: up{job="sipedge"} == 0
        for: 1m
        labels: { severity: page }
        annotations:
          summary: "{{ $labels.instance }} is not responding"
          action: "Check that the process is running and that the Prometheus token is valid."
      - alert: SipedgeTableAge
        expr: sipedge_table_age_seconds > 60
        for: 1m
        labels: { severity: warn }
        annotations:
          summary: "{{ $labels.instance }} has not synced its numbers with Redis for {{ $value | humanizeDuration }}"
          action: "Check Redis. Known numbers are still routed. After numbers.max_staleness, calls to unknown numbers are rejected so that the carrier can fail over."
      - alert: SipedgeClockError
        expr: sipedge_clock_error_seconds > 0.25
        for: 1m
        labels: { severity: warn }
        annotations:
          summary: "{{ $labels.instance }}: the clock uncertainty relative to Redis is {{ $value | humanizeDuration }}"
          action: "Check the edge's clock and its network latency to Redis. If the uncertainty exceeds clock.max_error, the edge is not ready to route numbers that are in a cutover."
      - alert: SipedgeCallsHeld
        expr: sipedge_held > 100
        for: 30s
        labels: { severity: warn }
        annotations:
          summary: "{{ $labels.instance }} is holding {{ $value }} calls because of clock uncertainty"
          action: "Calls are held until the edge can determine whether they arrived before or after a flip. Run cutoverctl status to see the clock uncertainty."
      - alert: SipedgeGatewayDark
        expr: sipedge_gateway_up == 0
        for: 2m
        labels: { severity: warn }
        annotations:
          summary: "{{ $labels.instance }}: gateway {{ $labels.gateway }} is down"
          action: "Run cutoverctl gateways to see when and why it went down."
      - alert: SipedgeTrunkDark
        # Uses "unless" instead of "== 0" because an idle trunk has no series after a restart.
        expr: |
          (sum by (instance, trunk) (rate(sipedge_calls_total[1h] offset 1d)) > 0.01
            unless sum by (instance, trunk) (rate(sipedge_calls_total[15m])) > 0)
          and on (instance) sipedge_ready == 1
        for: 15m
        labels: { severity: warn }
        annotations:
          summary: "{{ $labels.instance }}: trunk {{ $labels.trunk }} has no calls, but had traffic at this time yesterday"
          action: "Run cutoverctl calls --trunk {{ $labels.trunk }} to check for rejected calls, and cutoverctl limits to check for traffic from unknown sources."
      - alert: SipedgeOverload
        expr: sum by (instance) (rate(sipedge_refusals_total{outcome="overload"}[5m])) > 0 or histogram_quantile(0.99, sum by (instance, le) (rate(sipedge_queue_delay_seconds_bucket[5m]))) > 0.02
        for: 1m
        labels: { severity: page }
        annotations:
          summary: "{{ $labels.instance }} is overloaded"
          action: "New calls are rejected with 503 to protect active calls. Add edges or set trunk limits. Run cutoverctl trunks to find the busiest trunk."
      - alert: SipedgeTrunkLimited
        expr: sum by (instance, trunk) (rate(sipedge_refusals_total{outcome="trunk_limit"}[5m])) > 0.1
        for: 5m
        labels: { severity: warn }
        annotations:
          summary: "{{ $labels.instance }}: trunk {{ $labels.trunk }} is exceeding its limits"
          action: "Run cutoverctl trunks to see its usage, and raise the trunk's limits if the traffic is legitimate."
      - alert: SipedgeGatewaysFailed
        expr: sum by (instance, trunk) (rate(sipedge_refusals_total{outcome="gateways_failed"}[5m])) > 0
        for: 5m
        labels: { severity: warn }
        annotations:
          summary: "{{ $labels.instance }}: calls from trunk {{ $labels.trunk }} are failing on every gateway"
          action: "Run cutoverctl calls --outcome gateways_failed to see each gateway's response."
      - alert: SipedgePacketsLost
        expr: rate(sipedge_drops_total{reason=~"kernel|queue_full"}[5m]) > 0
        for: 1m
        labels: { severity: page }
        annotations:
          summary: "{{ $labels.instance }} is dropping packets before processing them ({{ $labels.reason }})"
          action: "Peers must retransmit, which delays calls. Check whether the host is undersized or busy with other processes."
      - alert: SipedgeRecordsLost
        expr: rate(sipedge_records_lost_total{log=~"decisions|cdr"}[5m]) > 0
        labels: { severity: page }
        annotations:
          summary: "{{ $labels.instance }} is dropping {{ $labels.log }} records because the disk is full or slow"
          action: "Calls are not affected, and a gap record marks the loss. Free up space in edge.data_dir, or lower records.max_bytes."
      - alert: SipedgeRecordsFailing
        expr: sipedge_records_failing == 1
        for: 1m
        labels: { severity: page }
        annotations:
          summary: "{{ $labels.instance }} cannot write {{ $labels.log }} records and is buffering them in memory"
          action: "Run cutoverctl status to see why. Free up space in edge.data_dir before the buffer fills."
      - alert: SipedgeOneWayAudio
        expr: sum by (instance, trunk, not_heard) (increase(sipedge_media_one_way_total[10m])) > 0
        labels: { severity: warn }
        annotations:
          summary: "{{ $labels.instance }}: calls on trunk {{ $labels.trunk }} have no audio from the {{ $labels.not_heard }}"
          action: "Search the log for 'one-way audio' to find the calls, and run cutoverctl ladder to inspect their SDP. If the trunk is behind NAT, set nat: true."
      - alert: SipedgeMediaPorts
        expr: increase(sipedge_media_packets_total{result="no_ports"}[5m]) > 0
        labels: { severity: page }
        annotations:
          summary: "{{ $labels.instance }} is out of media ports and is rejecting anchored calls"
          action: "Expand media.ports, or lower limits.concurrent on the anchored trunks. Run sipedge check to verify that the range is large enough."
      - alert: SipedgeCutoverReadiness
        expr: |
          sipedge_cutover_next_seconds < 3600
          and on (instance) (sipedge_ready == 0 or sipedge_fleet_serving == 0 or sipedge_fleet_unresolved == 1
            or sipedge_clock_error_seconds > 0.25 or sipedge_table_age_seconds > 60)
        for: 30s
        labels: { severity: page }
        annotations:
          summary: "{{ $labels.instance }} is not ready for a cutover that flips in {{ $value | humanizeDuration }}"
          action: "Run cutoverctl edges to see the problem. Before the flip, fix the problem, or reschedule or cancel the cutover."
      - alert: SipedgeEmergencySwitch
        expr: sipedge_emergency_numbers > 0
        labels: { severity: page }
        annotations:
          summary: "An emergency switch is rerouting {{ $value }} numbers on {{ $labels.instance }}"
          action: "Run cutoverctl emergency to see when it expires. Before then, roll back the cutover or fix the side that failed."
      - alert: SipedgeRevisionUnresolved
        expr: sipedge_fleet_unresolved == 1
        for: 1m
        labels: { severity: page }
        annotations:
          summary: "{{ $labels.instance }} cannot determine whether a pending routing change was committed"
          action: "Run cutoverctl edges to see which edges have not responded, and cutoverctl store status to see whether Redis needs recovery."
      - alert: SipedgeRevisionsDiffer
        expr: max(sipedge_fleet_revision and on (instance) sipedge_fleet_serving == 1) != min(sipedge_fleet_revision and on (instance) sipedge_fleet_serving == 1)
        for: 1m
        labels: { severity: page }
        annotations:
          summary: "Active edges are using different revisions of the cutover schedule (latest: {{ $value }})"
          action: "Run cutoverctl edges to find the outdated edge, and check its connection to Redis. That edge will miss any flips that were scheduled or changed since it last synced."
      - alert: SipedgeCertificateExpiry
        expr: sipedge_certificate_expiry_seconds < 30 * 86400
        labels: { severity: warn }
        annotations:
          summary: "{{ $labels.instance }}: the certificate for listener {{ $labels.listener }} expires in {{ $value | humanizeDuration }}"
          action: "Install a new certificate and send SIGHUP to reload it."
