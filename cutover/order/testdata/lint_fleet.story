# The fleet. An edge that has just joined has sent no heartbeat yet, and is no trouble.
edge e1 joined=900ms
lint ->
	nothing
edge e1 joined=9s
lint ->
	error edge_missing (e1~1): No heartbeat for 9s, since 2026-03-02T14:59:51Z. Start the edge, or if it is permanently stopped: cutoverctl edges declare-off e1~1 --reason "permanently stopped"
edge e1 heartbeat=9s error=10s
edge e2 error=600ms table=20m no_ntp
edge e3 notready=clock_resumed table=never
store unrecovered pending=r9 replicas=0
lint ->
	error store_unrecovered (store): Redis is recovering, so cutovers cannot be changed. See which edge the recovery is waiting for: cutoverctl store status
	error edge_missing (e1~1): No heartbeat for 9s, since 2026-03-02T14:59:51Z. Start the edge, or if it is permanently stopped: cutoverctl edges declare-off e1~1 --reason "permanently stopped"
	error edge_not_ready (e3~1): clock_resumed. Fix the reported problem, then check the edge: cutoverctl edges
	error edge_clock_wide (e2~1): The edge's clock uncertainty is 600ms, above the limit of 250ms. Check NTP on its host and its latency to Redis
	error edge_table_old (e2~1): The edge's number records were last in sync 20m0s ago. Check its connection to Redis
	error edge_table_old (e3~1): The edge has not finished loading number records since it started. Wait for loading to finish, or check the edge's connection to Redis
	error guard_small (guard): The fleet's guard time (its margin for clock uncertainty) is 1s, but must be at least 20s. Synchronize the clocks and check the latency to Redis: cutoverctl edges
	warning revision_pending (r9): An earlier change (r9) is still pending. Wait for it to finish, or see which edge it is waiting for: cutoverctl store status
	warning no_replica (store): Redis has no replica. Add a replica, or list no_replica in cutover.accepted_warnings
	warning clock_unsynchronized (fleet): The host clock is not synchronized on e2. Run NTP or chrony on every host, including the Redis hosts
edge all off
store replicas=1
lint ->
	error store_unrecovered (store): Redis is recovering, so cutovers cannot be changed. See which edge the recovery is waiting for: cutoverctl store status
	error no_edges (fleet): No edge has joined the fleet. Start an edge and wait until it is ready
	warning revision_pending (r9): An earlier change (r9) is still pending. Wait for it to finish, or see which edge it is waiting for: cutoverctl store status
