# A carrier's port desk says less than the whole road.
order porting_state=""
order loa=null
order foc=null
order account_validation=null
advanced {"to":"submitted"} ->
	refused: cannot advance order o-1: it still needs a signed LOA (cutoverctl orders loa o-1)
loa_signed {"loa":{"signed":"2026-02-20T00:00:00Z"}} ->
	porting_state=(none)
advanced {"to":"submitted"} ->
	porting_state=submitted
	write  -> draft -> validating -> submitted
	tell order.submitted: order o-1 is submitted
foc_received {"foc":{"due":"2026-03-03 10:00 America/Chicago"}} ->
	porting_state=foc_confirmed foc=2026-03-03T16:00:00Z
	write submitted -> foc_confirmed
	tell order.foc: order o-1: FOC 2026-03-03T16:00:00Z received for 2026-03-03 10:00 America/Chicago (16:00Z)
foc_received {"foc":{"due":"2026-03-03T16:00:00Z UTC"}} ->
	porting_state=foc_confirmed foc=2026-03-03T16:00:00Z
foc_received {"foc":{"due":"2026-03-03 10:00 America/Chicago","until":"2026-03-03 12:00 America/Chicago"}} ->
	porting_state=foc_confirmed foc=2026-03-03T16:00:00Z/2026-03-03T18:00:00Z
	tell order.foc: order o-1: FOC 2026-03-03T16:00:00Z/2026-03-03T18:00:00Z received for 2026-03-03 10:00 America/Chicago (16:00Z)
# A toll-free number has a road of its own.
order number_type="toll_free"
order numbers=["+18005550100"]
order porting_state="draft"
order foc=null
advanced {"to":"submitted"} ->
	refused: cannot advance order o-1: porting_state draft -> submitted: submitted is not a valid state for a toll_free number
advanced {"to":"roc_submitted"} ->
	porting_state=roc_submitted
	write draft -> loa_ready -> roc_submitted
	tell order.roc_submitted: order o-1 is roc_submitted
# What is over does not begin again by being sent.
order number_type="local"
order numbers=["+12025550100"]
order porting_state="cancelled"
advanced {"to":"submitted"} ->
	refused: cannot advance order o-1: porting_state cancelled -> submitted: this port has ended; a new port must start in the draft state
