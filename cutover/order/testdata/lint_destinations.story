# A shadow_did route without a destination dials the public number.
route legacy-main target=shadow_did
record +12025550100 legacy_destination=+12025550177
record +12025550101 legacy_destination=+19005550100
lint ->
	error destination_refused (legacy-main): legacy_destination is a premium-rate number and is not allowed by the route's destinations.allow; add its prefix to that list (1: +12025550101). Correct either the number record or the route's destinations.allow setting
	warning destination_missing (legacy-main): The number record has no legacy_destination, so the shadow_did route dials the public number. After the port, those calls will loop back to the edge (1: +12025550102). Accept this warning if the gateway translates the number, or set a destination: cutoverctl numbers set NUMBER legacy_destination=DESTINATION
# Destinations make a pstn_same_tn route safe, but only on edges that know them.
route legacy-main target=pstn_same_tn
record +12025550101 legacy_destination=+12025550178
record +12025550102 legacy_destination=+12025550179
lint ->
	nothing
edge e1 old
lint ->
	error edge_too_old (e1~1): The edge's release ignores legacy_destination and speakops_destination, so it would dial the public number. Upgrade the edge before arming
