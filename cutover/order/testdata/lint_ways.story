# The way to each side, on every edge.
edge e2 legacy=0/2
edge e3 speakops=0/1 legacy=1/2
lint ->
	error no_healthy_gateway (e2~1, route legacy-main): No gateway is responding (0 of 2 on the legacy side). Restore a gateway before arming. If the gateways accept calls but ignore OPTIONS, set probe: { method: none } on the route
	error no_healthy_gateway (e3~1, route speakops-main): No gateway is responding (0 of 1 on the speakops side). Restore a gateway before arming. If the gateways accept calls but ignore OPTIONS, set probe: { method: none } on the route
	warning gateway_dark (e3~1, route legacy-main): Only 1 of 2 gateways on the legacy side are responding. Check that the remaining gateways can carry the full load: cutoverctl gateways
edge all legacy=2/2 speakops=1/1
route legacy-main target=pstn_same_tn
lint ->
	error legacy_target_unsafe (legacy-main): The plan needs the legacy side after the flip, but a pstn_same_tn route would loop those calls back to the edge. Plan without a rollback, or give each number a legacy_destination (a shadow number or the SIP URI of its PBX), or use a direct_sip legacy route
plan rollback=null
lint ->
	warning no_way_back (legacy-main): A pstn_same_tn route stops working once the port activates, so rollback and fallback are not possible. Give each number a legacy_destination (a shadow number or the SIP URI of its PBX), or use a direct_sip legacy route
	warning no_rollback_plan (rollback): The plan does not specify when to roll back or who makes that decision. Plan again with --rollback-when and --rollback-by, or set rollback.when and rollback.by in the plan file
plan rescue={"early_disconnect":true,"fallback_after_cut":true}
lint ->
	error legacy_target_unsafe (legacy-main): The plan needs the legacy side after the flip, but a pstn_same_tn route would loop those calls back to the edge. Plan without a rollback, or give each number a legacy_destination (a shadow number or the SIP URI of its PBX), or use a direct_sip legacy route
	warning no_rollback_plan (rollback): The plan does not specify when to roll back or who makes that decision. Plan again with --rollback-when and --rollback-by, or set rollback.when and rollback.by in the plan file
	warning no_rescue_route (legacy-main): The plan enables rescue (retrying failed calls on the other side), but this route does not allow it. Enable rescue on the route, or disable it in the plan
	warning no_rescue_route (speakops-main): The plan enables rescue (retrying failed calls on the other side), but this route does not allow it. Enable rescue on the route, or disable it in the plan
route legacy-main target=direct_sip rescue
plan rescue={"early_disconnect":true}
plan rollback={"when":"calls fail","by":"bo","within":"4h"}
lint ->
	nothing
plan watch={"test_numbers":["+12025550100"],"by_carrier":{"page_after":"30m"}}
lint ->
	warning no_test_carrier (watch.by_carrier): The plan requires test calls through a carrier, but no edge has a test carrier. Configure cutover.test_carrier on at least one edge, or remove by_carrier
edge e2 carrier=acme
lint ->
	nothing
record +12025550100 legacy_route=elsewhere
record +12025550101 legacy_route=speakops-main
edge e1 legacy=none
lint ->
	error route_missing (elsewhere): The legacy route is not configured (1: +12025550100). Configure the route, or correct the number records
	error route_missing (e1~1, route legacy-main): The legacy route is not configured on this edge. Add the route to this edge's configuration
	error route_missing (speakops-main): The route belongs to speakops, but the number records use it for legacy (1: +12025550101). Correct the number records
plan watch={"test_numbers":["+12025550100","+12025559999"]}
lint ->
	error route_missing (elsewhere): The legacy route is not configured (1: +12025550100). Configure the route, or correct the number records
	error route_missing (e1~1, route legacy-main): The legacy route is not configured on this edge. Add the route to this edge's configuration
	error route_missing (speakops-main): The route belongs to speakops, but the number records use it for legacy (1: +12025550101). Correct the number records
	error test_number_elsewhere (watch.test_numbers): A test number is not in the order, so it will not flip (1: +12025559999). Choose test numbers from this order
