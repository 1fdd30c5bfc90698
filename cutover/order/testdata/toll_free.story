# Released moves control, not calls.
order number_type="toll_free"
order numbers=["+18005550100","+18005550101"]
order billing_number=null
order porting_state="draft"
order foc=null
advanced {"to":"loa_ready"} ->
	porting_state=loa_ready
	write draft -> loa_ready
	tell order.loa_ready: order o-1 is loa_ready
advanced {"to":"roc_submitted"} ->
	porting_state=roc_submitted
	write loa_ready -> roc_submitted
	tell order.roc_submitted: order o-1 is roc_submitted
exception_raised {"exception":{"kind":"rejected","reason":"not our RespOrg"}} ->
	porting_state=roc_declined open=rejected
	write roc_submitted -> roc_declined
	page order.rejected: order o-1: rejected: not our RespOrg
advanced {"to":"roc_submitted"} ->
	porting_state=roc_submitted
	write roc_declined -> roc_submitted
	tell order.roc_submitted: order o-1 is roc_submitted
foc_received {"foc":{"version":"v1","due":"2026-03-03T11:00 America/Chicago"}} ->
	porting_state=roc_submitted foc=v1
	tell order.foc: order o-1: FOC v1 received for 2026-03-03 11:00 America/Chicago (17:00Z)
advanced {"to":"released"} ->
	porting_state=released foc=v1
	write roc_submitted -> released
	tell order.released: order o-1 is released
arm_started {"cutover":"c-1","revision":"r1","purpose":"port_in","foc":"v1"} ->
	refused: cannot arm order o-1: the order's state is released, but a cutover with purpose "port_in" can be armed only in state cpr_scheduled; once the toll-free routing record (CPR) is scheduled, run: cutoverctl orders advance o-1 cpr_scheduled
advanced {"to":"cpr_scheduled"} ->
	porting_state=cpr_scheduled foc=v1
	write released -> cpr_scheduled
	tell order.cpr_scheduled: order o-1 is cpr_scheduled
arm_started {"cutover":"c-1","revision":"r1","purpose":"port_in","foc":"v1"} ->
	porting_state=cpr_scheduled foc=v1 c-1=arming
arm_committed {"revision":"r1"} ->
	porting_state=cpr_scheduled foc=v1 c-1=armed
	tell cutover.armed: cutover c-1 is armed
advanced {"to":"released"} ->
	refused: cannot advance order o-1: cutover c-1 is armed; cancel it first. Recording a rejection, jeopardy or conflict also cancels it
exception_raised {"exception":{"kind":"jeopardy","reason":"record not loaded"}} ->
	porting_state=cpr_scheduled foc=v1 open=jeopardy c-1=cancelling
	cancel c-1 because jeopardy: record not loaded
	page order.jeopardy: order o-1: jeopardy: record not loaded
cutover_cancelled {"revision":"r2","cancels":"r1"} ->
	porting_state=cpr_scheduled foc=v1 open=jeopardy
	tell cutover.cancelled: cutover c-1 is canceled
advanced {"to":"released"} ->
	porting_state=released foc=v1 open=jeopardy
	write cpr_scheduled -> released
	tell order.released: order o-1 is released
advanced {"to":"cpr_scheduled"} ->
	porting_state=cpr_scheduled foc=v1 open=jeopardy
	write released -> cpr_scheduled
	tell order.cpr_scheduled: order o-1 is cpr_scheduled
arm_started {"cutover":"c-1","revision":"r3","purpose":"port_in","foc":"v1"} ->
	refused: cannot arm order o-1: the order has an open exception (jeopardy): record not loaded
exception_cleared {"kind":"jeopardy","reason":"loaded"} ->
	porting_state=cpr_scheduled foc=v1
	tell order.cleared: order o-1: jeopardy cleared: loaded; arm the cutover again
arm_started {"cutover":"c-1","revision":"r3","purpose":"port_in","foc":"v1"} ->
	porting_state=cpr_scheduled foc=v1 c-1=arming
arm_committed {"revision":"r3"} ->
	porting_state=cpr_scheduled foc=v1 c-1=armed
	tell cutover.armed: cutover c-1 is armed
cutover_flipped {"revision":"r3","at":"2026-03-03T17:00:00Z"} ->
	porting_state=cpr_active foc=v1 c-1=flipped
	write cpr_scheduled -> cpr_active
	tell cutover.flipped: cutover c-1 flipped at 2026-03-03T17:00:00Z: calls go to speakops (numbers: 2)
cancel_asked {"by":"anna","reason":"late"} ->
	refused: cannot cancel order o-1: porting_state cpr_active -> cancel_pending: a port cannot be canceled after activation; reversing it requires a RespOrg change (roc_reversed)
snapback_asked {"by":"anna","reason":"wrong record"} ->
	porting_state=roc_reversed foc=v1 c-1=flipped
	write cpr_active -> roc_reversed
	page order.snapback: order o-1 is snapping back to north: wrong record (anna)
