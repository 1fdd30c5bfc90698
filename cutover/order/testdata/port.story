# A port that goes well.
order porting_state="draft"
order foc=null
order loa=null
order account_validation=null
advanced {"to":"validating"} ->
	porting_state=validating
	write draft -> validating
	tell order.validating: order o-1 is validating
advanced {"to":"submitted"} ->
	refused: cannot advance order o-1: it still needs a signed LOA (cutoverctl orders loa o-1)
loa_signed {"loa":{"version":"1","signed":"2026-02-18T12:00:00Z"}} ->
	porting_state=validating
account_checked {"state":"failed","detail":"wrong PIN"} ->
	porting_state=validating
	tell order.account_failed: order o-1: account validation is failed wrong PIN
advanced {"to":"submitted"} ->
	refused: cannot advance order o-1: it still needs corrected account details (the last validation failed) (cutoverctl orders account o-1 pending)
account_checked {"state":"pending"} ->
	porting_state=validating
	tell order.account_pending: order o-1: account validation is pending
advanced {"to":"submitted"} ->
	porting_state=submitted
	write validating -> submitted
	tell order.submitted: order o-1 is submitted
account_checked {"state":"validated"} ->
	porting_state=submitted
	tell order.account_validated: order o-1: account validation is validated
advanced {"to":"foc_confirmed"} ->
	refused: cannot advance order o-1: the "foc_confirmed" state cannot be set directly; record the FOC date with cutoverctl orders foc, or clear the exception with cutoverctl orders clear ORDER KIND --reason TEXT
foc_received {"foc":{"version":"v1","due":"2026-03-03T11:00 America/Chicago"}} ->
	porting_state=foc_confirmed foc=v1
	write submitted -> foc_confirmed
	tell order.foc: order o-1: FOC v1 received for 2026-03-03 11:00 America/Chicago (17:00Z)
foc_received {"foc":{"version":"v1","due":"2026-03-03T11:00 America/Chicago"}} ->
	porting_state=foc_confirmed foc=v1
foc_received {"foc":{"version":"v1","due":"2026-03-03T12:00 America/Chicago"}} ->
	refused: cannot record the FOC of order o-1: FOC version v1 is already recorded for 2026-03-03 11:00 America/Chicago (17:00Z); give the new FOC its own --version
foc_received {"foc":{"version":"v2","due":"2026-03-08T02:30 America/Chicago"}} ->
	not an event: line 1: foc.due: clocks in America/Chicago skip 2026-03-08T02:30:00 because of a time change; use 2026-03-08T01:30:00-06:00 (2026-03-08T07:30:00Z) or 2026-03-08T03:30:00-05:00 (2026-03-08T08:30:00Z)
advanced {"to":"armed"} ->
	refused: cannot advance order o-1: the "armed" state cannot be set directly; arm the cutover with cutoverctl arm
arm_started {"cutover":"c-1","revision":"r1","purpose":"port_in","foc":"v0"} ->
	refused: cannot arm order o-1: the cutover was planned for FOC "v0", but the current FOC is "v1"; to update the cutover: cutoverctl reschedule c-1
arm_started {"cutover":"c-1","revision":"r1","purpose":"snapback","foc":"v1"} ->
	refused: cannot arm order o-1: the order's state is foc_confirmed, but a cutover with purpose "snapback" can be armed only in state snapback_pending; check the order: cutoverctl orders show o-1
arm_started {"cutover":"c-1","revision":"r1","purpose":"port_in","foc":"v1"} ->
	porting_state=foc_confirmed foc=v1 c-1=arming
arm_committed {"revision":"r2"} ->
	refused: cannot apply arm_committed to order o-1: revision r2 is not being armed; the active revision is r1
arm_committed {"revision":"r1"} ->
	porting_state=armed foc=v1 c-1=armed
	write foc_confirmed -> armed
	tell cutover.armed: cutover c-1 is armed
arm_committed {"revision":"r2"} ->
	porting_state=armed foc=v1 c-1=armed
cutover_flipped {"revision":"r2","at":"2026-03-03T17:00:00Z"} ->
	porting_state=activating foc=v1 c-1=flipped
	write armed -> activating
	tell cutover.flipped: cutover c-1 flipped at 2026-03-03T17:00:00Z: calls go to speakops (numbers: 3)
cutover_flipped {"revision":"r2","at":"2026-03-03T17:00:00Z"} ->
	refused: cannot apply cutover_flipped to order o-1: cutover c-1 is already flipped
cutover_settled ->
	refused: cannot settle order o-1: the order's state is still activating; the order settles after all numbers are activated
activation_seen {"numbers":["+12025550100"]} ->
	porting_state=partially_active foc=v1 c-1=flipped
	write activating -> partially_active
	page order.partially_active: order o-1: 2 of 3 numbers are not active yet
activation_seen {"numbers":["+12025550199"]} ->
	refused: cannot record the activation of order o-1: +12025550199 is not in this order
activation_seen ->
	porting_state=ported foc=v1 c-1=flipped
	write partially_active -> ported
	tell order.ported: order o-1: all 3 numbers are ported
cancel_asked {"by":"anna","reason":"the customer left"} ->
	refused: cannot cancel order o-1: porting_state ported -> cancel_pending: a port cannot be canceled after activation; reversing it requires a snapback (snapback_pending)
advanced {"to":"settled"} ->
	refused: cannot advance order o-1: the "settled" state is set automatically by cutover c-1, which is still flipped
cutover_settled ->
	porting_state=settled foc=v1
	write ported -> settled
	tell order.settled: order o-1: the new routing_authority was saved to the number records
