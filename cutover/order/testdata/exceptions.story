# The world calls an armed port off: the flip is cancelled first.
arm_started {"cutover":"c-1","revision":"r1","purpose":"port_in","foc":"v1"} ->
	porting_state=foc_confirmed foc=v1 c-1=arming
arm_committed {"revision":"r1"} ->
	porting_state=armed foc=v1 c-1=armed
	write foc_confirmed -> armed
	tell cutover.armed: cutover c-1 is armed
exception_raised {"exception":{"kind":"jeopardy","reason":"facility not ready"}} ->
	porting_state=armed foc=v1 open=jeopardy c-1=cancelling
	cancel c-1 because jeopardy: facility not ready
	page order.jeopardy: order o-1: jeopardy: facility not ready
exception_raised {"exception":{"kind":"conflict","reason":"disputed","side":"losing"}} ->
	porting_state=armed foc=v1 open=jeopardy open=conflict c-1=cancelling
	page order.conflict: order o-1: conflict: disputed
arm_started {"cutover":"c-1","revision":"r2","purpose":"port_in","foc":"v1"} ->
	refused: cannot arm order o-1: cutover c-1 is being canceled; try again when that has finished
cancel_failed {"reason":"edge e2 is missing"} ->
	porting_state=armed foc=v1 open=jeopardy open=conflict c-1=cancelling
	page cutover.cancel_failed: cutover c-1 could not be canceled and will still flip: edge e2 is missing
cutover_cancelled {"revision":"r2","cancels":"r1"} ->
	porting_state=conflict foc=v1 open=jeopardy open=conflict
	write armed -> foc_confirmed -> conflict
	tell cutover.cancelled: cutover c-1 is canceled
arm_started {"cutover":"c-1","revision":"r3","purpose":"port_in","foc":"v1"} ->
	refused: cannot arm order o-1: the order's state is conflict, but a cutover with purpose "port_in" can be armed only in state foc_confirmed; once it is resolved, clear it: cutoverctl orders clear o-1 jeopardy --reason TEXT
exception_cleared {"kind":"conflict","side":"gaining","reason":"sorted out"} ->
	refused: cannot clear an exception on order o-1: until 2026-03-02T21:00:00Z, only the losing provider can clear this conflict; if the provider has cleared it, add --side losing
now 2026-03-02T21:00:00Z
exception_cleared {"kind":"conflict","side":"gaining","reason":"sorted out"} ->
	porting_state=jeopardy foc=v1 open=jeopardy
	write conflict -> foc_confirmed -> jeopardy
	tell order.cleared: order o-1: conflict cleared: sorted out; arm the cutover again
exception_cleared {"kind":"conflict","side":"gaining","reason":"again"} ->
	refused: cannot clear an exception on order o-1: the order has no open conflict
exception_cleared {"kind":"jeopardy","reason":"facility ready"} ->
	porting_state=foc_confirmed foc=v1
	write jeopardy -> foc_confirmed
	tell order.cleared: order o-1: jeopardy cleared: facility ready; arm the cutover again
exception_raised {"exception":{"kind":"rejected","reason":"wrong PIN"}} ->
	porting_state=rejected open=rejected
	write foc_confirmed -> rejected
	page order.rejected: order o-1: rejected: wrong PIN
arm_started {"cutover":"c-1","revision":"r3","purpose":"port_in","foc":"v1"} ->
	refused: cannot arm order o-1: the order's state is rejected, but a cutover with purpose "port_in" can be armed only in state foc_confirmed; correct the order and resubmit it: cutoverctl orders submit o-1
exception_cleared {"kind":"rejected","reason":"right PIN"} ->
	refused: cannot clear an exception on order o-1: to clear a rejection, correct the order and resubmit it with cutoverctl orders submit
advanced {"to":"submitted"} ->
	porting_state=submitted
	write rejected -> submitted
	tell order.submitted: order o-1 is submitted
