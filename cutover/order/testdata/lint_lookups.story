# The portability data agrees with the order.
lookups {"numbers":[{"number":"+12025550100","lrn":"+12025559000","owner":"north","ported_at":"2020-01-01T00:00:00Z"},{"number":"+12025550101"}],"no_proof":"ignored in this mode"}
lint ->
	nothing
# The lookups have failed or not finished.
lookups {"pending":true}
lint ->
	warning lookup_incomplete: The portability lookups for this order have not finished. Run lint again in a moment
lookups {"numbers":[{"number":"+12025550100","error":"telnyx: HTTP 503"},{"number":"+12025550101","error":"telnyx: HTTP 503"}]}
lint ->
	warning lookup_incomplete: No portability data: telnyx: HTTP 503 (2: +12025550100, +12025550101). Check the source: cutoverctl lookup NUMBER
# Another carrier serves one number, and another was just ported.
lookups {"numbers":[{"number":"+12025550100","owner":"north","ported_at":"2026-02-20T00:00:00Z"},{"number":"+12025550101","owner":"West Networks","reseller":"Westel","not_losing":true}]}
lint ->
	warning lookup_carrier_differs (Westel): The portability data shows Westel, but the order's losing provider is north (1: +12025550101). Check the CSR. The losing provider may be a reseller on that network, but an LSR sent to the wrong carrier will be rejected
	warning lookup_carriers_mixed: The numbers are on 2 networks: West Networks, north. Expect the order to be split, with one FOC date per carrier
	warning lookup_recent_port (2026-02-20): The number was ported less than 30 days ago (1: +12025550100). Confirm that the CSR is from the current carrier and that the carrier allows another port this soon
# An rn_pinned route needs the old LRN.
route legacy-main target=rn_pinned
record +12025550100 legacy_destination=+12025559000
record +12025550101 legacy_destination=+12025559000
record +12025550102 legacy_destination=+12025559000
lookups {"numbers":[{"number":"+12025550100","lrn":"+12025559000"},{"number":"+12025550101","lrn":"+12025559001"},{"number":"+12025550102"}]}
lint ->
	warning lookup_lrn_not_pinned (+12025559001): The rn_pinned route legacy-main needs the pre-port LRN as legacy_destination (1: +12025550101). Set it: cutoverctl numbers set NUMBER legacy_destination=+12025559001
# A plan that waits for evidence cannot count on lookups.
plan mode="on_evidence"
plan at=null
plan on_close="page"
plan evidence={"provider_webhook":true}
lookups {"no_proof":"the numbers are already on the network of telnyx"}
lint ->
	warning lookup_cannot_prove: The numbers are already on the network of telnyx. Rely on the plan's other evidence, or correct lookups.providers
