# promtool test rules configs/dashboards/alerts.test.yaml
rule_files: [ alerts.yaml ]
evaluation_interval: 15s
tests:
  - interval: 15s
    input_series:
      - { series: 'sipedge_misrouted_total{instance="e1"}', values: "0x20 1x40" }
      - { series: 'sipedge_rescues_total{instance="e1",because="rescue_early_disconnect",result="taken"}', values: "0x20 3x40" }
      - { series: 'sipedge_rescues_total{instance="e1",because="rescue_early_disconnect",result="over_rate"}', values: "0x60" }
      - { series: 'sipedge_rescues_total{instance="e1",because="fallback_after_cut",result="over_rate"}', values: "0x20 1x40" }
      - { series: 'sipedge_table_age_seconds{instance="e1"}', values: "0x10 100x40" }
      - { series: 'sipedge_clock_error_seconds{instance="e1"}', values: "0.001x40" }
      - { series: 'sipedge_ready{instance="e1"}', values: "1x10 0x40" }
      - { series: 'sipedge_gateway_up{instance="e1",gateway="lg1"}', values: "1x10 0x40" }
      - { series: 'sipedge_gateway_up{instance="e1",gateway="lg2"}', values: "1x50" }
      - { series: 'sipedge_certificate_expiry_seconds{instance="e1",listener="tls"}', values: "86400x40" }
      - { series: 'sipedge_refusals_total{instance="e1",trunk="t",outcome="overload"}', values: "0+10x40" }
    alert_rule_test:
      - { eval_time: 2m, alertname: SipedgeMisrouted, exp_alerts: [] }
      - eval_time: 8m
        alertname: SipedgeMisrouted
        exp_alerts:
          - exp_labels: { severity: page, instance: e1 }
            exp_annotations:
              summary: "e1 sent an INVITE to the wrong side"
              action: "This should never happen. Take the edge out of service (SIGTERM drains it), preserve its records, and run sipedge audit on the records from all edges."
      - { eval_time: 2m, alertname: SipedgeEarlyDisconnect, exp_alerts: [] }
      - eval_time: 8m
        alertname: SipedgeEarlyDisconnect
        exp_alerts:
          - exp_labels: { severity: page, instance: e1, result: taken }
            exp_annotations:
              summary: "e1: the losing carrier is rejecting calls to a number before its cutover (taken)"
              action: "Run cutoverctl calls --because rescue_early_disconnect to find the numbers. If the port is happening early, run cutoverctl flip to cut over now. The result over_rate means that the route's rescue.cps limit was reached and callers are getting the carrier's rejection."
      - eval_time: 8m
        alertname: SipedgeFallback
        exp_alerts:
          - exp_labels: { severity: page, instance: e1, result: over_rate }
            exp_annotations:
              summary: "e1: SpeakOps is down, so calls to ported numbers are falling back to the losing carrier (over_rate)"
              action: "Run cutoverctl gateways to see which gateways are down. The result over_rate means that the route's rescue.cps limit was reached and calls are being rejected."
      - { eval_time: 8m, alertname: SipedgeClockError, exp_alerts: [] }
      - eval_time: 8m
        alertname: SipedgeGatewayDark
        exp_alerts:
          - exp_labels: { severity: warn, instance: e1, gateway: lg1 }
            exp_annotations: { summary: "e1: gateway lg1 is down", action: "Run cutoverctl gateways to see when and why it went down." }
      - eval_time: 8m
        alertname: SipedgeNotReady
        exp_alerts:
          - exp_labels: { severity: page, instance: e1 }
            exp_annotations: { summary: "e1 is not accepting new calls", action: "Run cutoverctl status to see why." }
      - eval_time: 8m
        alertname: SipedgeTableAge
        exp_alerts:
          - exp_labels: { severity: warn, instance: e1 }
            exp_annotations:
              summary: "e1 has not synced its numbers with Redis for 1m 40s"
              action: "Check Redis. Known numbers are still routed. After numbers.max_staleness, calls to unknown numbers are rejected so that the carrier can fail over."
      - eval_time: 8m
        alertname: SipedgeOverload
        exp_alerts:
          - exp_labels: { severity: page, instance: e1 }
            exp_annotations:
              summary: "e1 is overloaded"
              action: "New calls are rejected with 503 to protect active calls. Add edges or set trunk limits. Run cutoverctl trunks to find the busiest trunk."
      - eval_time: 8m
        alertname: SipedgeCertificateExpiry
        exp_alerts:
          - exp_labels: { severity: warn, instance: e1, listener: tls }
            exp_annotations: { summary: "e1: the certificate for listener tls expires in 1d 0h 0m 0s", action: "Install a new certificate and send SIGHUP to reload it." }

  # e1 is failing in several ways; e2 is healthy.
  - interval: 15s
    input_series:
      - { series: 'sipedge_panics_total{instance="e1",where="shard"}', values: "0x20 1x40" }
      - { series: 'up{job="sipedge",instance="e1"}', values: "1x10 0x40" }
      - { series: 'sipedge_clock_error_seconds{instance="e1"}', values: "0.5x60" }
      - { series: 'sipedge_clock_error_seconds{instance="e2"}', values: "0.001x60" }
      - { series: 'sipedge_held{instance="e1"}', values: "0x10 200x50" }
      - { series: 'sipedge_refusals_total{instance="e1",trunk="t",outcome="trunk_limit"}', values: "0+10x60" }
      - { series: 'sipedge_refusals_total{instance="e1",trunk="t",outcome="gateways_failed"}', values: "0+10x60" }
      - { series: 'sipedge_refusals_total{instance="e1",trunk="t",outcome="not_ours"}', values: "0+100x60" }
      - { series: 'sipedge_drops_total{instance="e1",reason="kernel"}', values: "0+10x60" }
      - { series: 'sipedge_drops_total{instance="e1",reason="stranger"}', values: "0+1000x60" }
      - { series: 'sipedge_records_lost_total{instance="e1",log="cdr"}', values: "0x10 0+10x50" }
      - { series: 'sipedge_records_failing{instance="e1",log="cdr"}', values: "0x10 1x50" }
      - { series: 'sipedge_records_failing{instance="e1",log="decisions"}', values: "0x60" }
      - { series: 'sipedge_media_one_way_total{instance="e1",trunk="t",not_heard="caller"}', values: "0x10 1x50" }
      - { series: 'sipedge_media_one_way_total{instance="e1",trunk="t",not_heard="callee"}', values: "0x60" }
      - { series: 'sipedge_media_packets_total{instance="e1",result="no_ports"}', values: "0x10 1x50" }
      - { series: 'sipedge_media_packets_total{instance="e1",result="stranger"}', values: "0+1000x60" }
    alert_rule_test:
      - { eval_time: 4m, alertname: SipedgePanic, exp_alerts: [] }
      - eval_time: 8m
        alertname: SipedgePanic
        exp_alerts:
          - exp_labels: { severity: page, instance: e1, where: shard }
            exp_annotations:
              summary: "e1 recovered from a panic in shard and dropped a call"
              action: "Check the log for the stack trace. Run cutoverctl calls --outcome internal_error to find the call."
      - { eval_time: 2m, alertname: SipedgeAway, exp_alerts: [] }
      - eval_time: 8m
        alertname: SipedgeAway
        exp_alerts:
          - exp_labels: { severity: page, job: sipedge, instance: e1 }
            exp_annotations:
              summary: "e1 is not responding"
              action: "Check that the process is running and that the Prometheus token is valid."
      - { eval_time: 30s, alertname: SipedgeClockError, exp_alerts: [] }
      - eval_time: 8m
        alertname: SipedgeClockError
        exp_alerts:
          - exp_labels: { severity: warn, instance: e1 }
            exp_annotations:
              summary: "e1: the clock uncertainty relative to Redis is 500ms"
              action: "Check the edge's clock and its network latency to Redis. If the uncertainty exceeds clock.max_error, the edge is not ready to route numbers that are in a cutover."
      - { eval_time: 2m, alertname: SipedgeCallsHeld, exp_alerts: [] }
      - eval_time: 8m
        alertname: SipedgeCallsHeld
        exp_alerts:
          - exp_labels: { severity: warn, instance: e1 }
            exp_annotations:
              summary: "e1 is holding 200 calls because of clock uncertainty"
              action: "Calls are held until the edge can determine whether they arrived before or after a flip. Run cutoverctl status to see the clock uncertainty."
      - { eval_time: 4m, alertname: SipedgeTrunkLimited, exp_alerts: [] }
      - eval_time: 12m
        alertname: SipedgeTrunkLimited
        exp_alerts:
          - exp_labels: { severity: warn, instance: e1, trunk: t }
            exp_annotations:
              summary: "e1: trunk t is exceeding its limits"
              action: "Run cutoverctl trunks to see its usage, and raise the trunk's limits if the traffic is legitimate."
      - { eval_time: 4m, alertname: SipedgeGatewaysFailed, exp_alerts: [] }
      - eval_time: 12m
        alertname: SipedgeGatewaysFailed
        exp_alerts:
          - exp_labels: { severity: warn, instance: e1, trunk: t }
            exp_annotations:
              summary: "e1: calls from trunk t are failing on every gateway"
              action: "Run cutoverctl calls --outcome gateways_failed to see each gateway's response."
      - eval_time: 8m
        alertname: SipedgePacketsLost
        exp_alerts:
          - exp_labels: { severity: page, instance: e1, reason: kernel }
            exp_annotations:
              summary: "e1 is dropping packets before processing them (kernel)"
              action: "Peers must retransmit, which delays calls. Check whether the host is undersized or busy with other processes."
      - { eval_time: 2m, alertname: SipedgeRecordsLost, exp_alerts: [] }
      - eval_time: 8m
        alertname: SipedgeRecordsLost
        exp_alerts:
          - exp_labels: { severity: page, instance: e1, log: cdr }
            exp_annotations:
              summary: "e1 is dropping cdr records because the disk is full or slow"
              action: "Calls are not affected, and a gap record marks the loss. Free up space in edge.data_dir, or lower records.max_bytes."
      - { eval_time: 3m, alertname: SipedgeRecordsFailing, exp_alerts: [] }
      - eval_time: 8m
        alertname: SipedgeRecordsFailing
        exp_alerts:
          - exp_labels: { severity: page, instance: e1, log: cdr }
            exp_annotations:
              summary: "e1 cannot write cdr records and is buffering them in memory"
              action: "Run cutoverctl status to see why. Free up space in edge.data_dir before the buffer fills."
      - { eval_time: 2m, alertname: SipedgeOneWayAudio, exp_alerts: [] }
      - eval_time: 8m
        alertname: SipedgeOneWayAudio
        exp_alerts:
          - exp_labels: { severity: warn, instance: e1, trunk: t, not_heard: caller }
            exp_annotations:
              summary: "e1: calls on trunk t have no audio from the caller"
              action: "Search the log for 'one-way audio' to find the calls, and run cutoverctl ladder to inspect their SDP. If the trunk is behind NAT, set nat: true."
      - { eval_time: 2m, alertname: SipedgeMediaPorts, exp_alerts: [] }
      - eval_time: 4m
        alertname: SipedgeMediaPorts
        exp_alerts:
          - exp_labels: { severity: page, instance: e1, result: no_ports }
            exp_annotations:
              summary: "e1 is out of media ports and is rejecting anchored calls"
              action: "Expand media.ports, or lower limits.concurrent on the anchored trunks. Run sipedge check to verify that the range is large enough."

  # A flip is scheduled. e1 is ready, e2 is not ready, and e3 is outdated and has an unresolved
  # change. e4 is not serving, so its revision is ignored.
  - interval: 15s
    input_series:
      - { series: 'sipedge_cutover_next_seconds{instance="e1"}', values: "7200-15x400" }
      - { series: 'sipedge_cutover_next_seconds{instance="e2"}', values: "7200-15x400" }
      - { series: 'sipedge_ready{instance="e1"}', values: "1x400" }
      - { series: 'sipedge_ready{instance="e2"}', values: "0x400" }
      - { series: 'sipedge_ready{instance="e4"}', values: "0x400" }
      - { series: 'sipedge_fleet_serving{instance="e1"}', values: "1x400" }
      - { series: 'sipedge_fleet_serving{instance="e2"}', values: "1x400" }
      - { series: 'sipedge_fleet_serving{instance="e3"}', values: "1x400" }
      - { series: 'sipedge_fleet_serving{instance="e4"}', values: "0x400" }
      - { series: 'sipedge_fleet_revision{instance="e1"}', values: "7x20 8x380" }
      - { series: 'sipedge_fleet_revision{instance="e2"}', values: "7x20 8x380" }
      - { series: 'sipedge_fleet_revision{instance="e3"}', values: "7x400" }
      - { series: 'sipedge_fleet_revision{instance="e4"}', values: "3x400" }
      - { series: 'sipedge_fleet_unresolved{instance="e1"}', values: "0x400" }
      - { series: 'sipedge_fleet_unresolved{instance="e3"}', values: "0x20 1x380" }
    alert_rule_test:
      - { eval_time: 50m, alertname: SipedgeCutoverReadiness, exp_alerts: [] }
      - eval_time: 70m
        alertname: SipedgeCutoverReadiness
        exp_alerts:
          - exp_labels: { severity: page, instance: e2 }
            exp_annotations:
              summary: "e2 is not ready for a cutover that flips in 50m 0s"
              action: "Run cutoverctl edges to see the problem. Before the flip, fix the problem, or reschedule or cancel the cutover."
      - { eval_time: 5m, alertname: SipedgeRevisionUnresolved, exp_alerts: [] }
      - eval_time: 8m
        alertname: SipedgeRevisionUnresolved
        exp_alerts:
          - exp_labels: { severity: page, instance: e3 }
            exp_annotations:
              summary: "e3 cannot determine whether a pending routing change was committed"
              action: "Run cutoverctl edges to see which edges have not responded, and cutoverctl store status to see whether Redis needs recovery."
      - { eval_time: 5m, alertname: SipedgeRevisionsDiffer, exp_alerts: [] }
      - eval_time: 8m
        alertname: SipedgeRevisionsDiffer
        exp_alerts:
          - exp_labels: { severity: page }
            exp_annotations:
              summary: "Active edges are using different revisions of the cutover schedule (latest: 8)"
              action: "Run cutoverctl edges to find the outdated edge, and check its connection to Redis. That edge will miss any flips that were scheduled or changed since it last synced."

  # Trunk t had calls yesterday but has none today, and has no series because the edge
  # restarted. Trunk u is healthy.
  - interval: 1m
    input_series:
      - { series: 'sipedge_calls_total{instance="e1",trunk="t",because="record"}', values: "0+60x120 _x1380" }
      - { series: 'sipedge_calls_total{instance="e1",trunk="u",because="record"}', values: "0+60x1600" }
      - { series: 'sipedge_ready{instance="e1"}', values: "1x1600" }
    alert_rule_test:
      - { eval_time: 1h, alertname: SipedgeTrunkDark, exp_alerts: [] }
      - eval_time: 25h
        alertname: SipedgeTrunkDark
        exp_alerts:
          - exp_labels: { severity: warn, instance: e1, trunk: t }
            exp_annotations:
              summary: "e1: trunk t has no calls, but had traffic at this time yesterday"
              action: "Run cutoverctl calls --trunk t to check for rejected calls, and cutoverctl limits to check for traffic from unknown sources."

  # An emergency switch is in effect from the second minute to the fourth.
  - interval: 15s
    input_series:
      - { series: 'sipedge_emergency_numbers{instance="e1"}', values: "0x7 40x8 0x20" }
    alert_rule_test:
      - eval_time: 3m
        alertname: SipedgeEmergencySwitch
        exp_alerts:
          - exp_labels: { severity: page, instance: e1 }
            exp_annotations:
              summary: "An emergency switch is rerouting 40 numbers on e1"
              action: "Run cutoverctl emergency to see when it expires. Before then, roll back the cutover or fix the side that failed."
      - { eval_time: 7m, alertname: SipedgeEmergencySwitch, exp_alerts: [] }
