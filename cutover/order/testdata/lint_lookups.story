# The portability data agrees with the order.
lookups {"numbers":[{"number":"+12025550100","lrn":"+12025559000","owner":"north","ported_at":"2020-01-01T00:00:00Z"},{"number":"+12025550101"}],"no_proof":"ignored in this mode"}
lint ->
	nothing
# The lookups have failed or not finished.
lookups {"pending":true}
lint ->
	warning lookup_incomplete: the portability lookups for this order have not finished; run lint again in a moment
lookups {"numbers":[{"number":"+12025550100","error":"telnyx: HTTP 503"},{"number":"+12025550101","error":"telnyx: HTTP 503"}]}
lint ->
	warning lookup_incomplete: no portability data: telnyx: HTTP 503 (2: +12025550100, +12025550101); check the source with cutoverctl lookup
# Another carrier serves one number, and another was just ported.
lookups {"numbers":[{"number":"+12025550100","owner":"north","ported_at":"2026-02-20T00:00:00Z"},{"number":"+12025550101","owner":"West Networks","reseller":"Westel","not_losing":true}]}
lint ->
	warning lookup_carrier_differs at Westel: the portability data names Westel, and the order names north as the losing provider (1: +12025550101); check the CSR; the losing provider may resell that network, but an LSR to the wrong carrier is rejected
	warning lookup_carriers_mixed: the numbers are on 2 networks: West Networks, north; expect the order to be split, with one FOC date per carrier
	warning lookup_recent_port at 2026-02-20: the number was ported less than 30 days ago (1: +12025550100); confirm that the CSR is from the current carrier and that it accepts another port
# An rn_pinned route needs the old LRN.
route legacy-main target=rn_pinned
record +12025550100 legacy_destination=+12025559000
record +12025550101 legacy_destination=+12025559000
record +12025550102 legacy_destination=+12025559000
lookups {"numbers":[{"number":"+12025550100","lrn":"+12025559000"},{"number":"+12025550101","lrn":"+12025559001"},{"number":"+12025550102"}]}
lint ->
	warning lookup_lrn_not_pinned at +12025559001: the rn_pinned route legacy-main needs the LRN from before the port as legacy_destination (1: +12025550101); set it with cutoverctl numbers set NUMBER legacy_destination=+12025559001
# A plan that waits for evidence cannot count on lookups.
plan mode="on_evidence"
plan at=null
plan on_close="page"
plan evidence={"provider_webhook":true}
lookups {"no_proof":"the numbers are already on the network of telnyx"}
lint ->
	warning lookup_cannot_prove: the numbers are already on the network of telnyx; rely on the plan's other evidence, or correct lookups.providers
