# Another commitment disarms.
arm_started {"cutover":"c-1","revision":"r1","purpose":"port_in","foc":"v1"} ->
	porting_state=foc_confirmed foc=v1 c-1=arming
arm_committed {"revision":"r1"} ->
	porting_state=armed foc=v1 c-1=armed
	write foc_confirmed -> armed
	tell cutover.armed: cutover c-1 is armed
foc_received {"foc":{"version":"v2","due":"2026-03-04T11:00 America/Chicago"}} ->
	porting_state=armed foc=v2 c-1=cancelling
	cancel c-1 because it was armed for FOC v1, which is no longer current
	tell order.foc: order o-1: FOC v2 received for 2026-03-04 11:00 America/Chicago (17:00Z)
cutover_cancelled {"revision":"r2","cancels":"r1"} ->
	porting_state=foc_confirmed foc=v2
	write armed -> foc_confirmed
	tell cutover.cancelled: cutover c-1 is canceled
arm_started {"cutover":"c-1","revision":"r3","purpose":"port_in","foc":"v1"} ->
	refused: cannot arm order o-1: the cutover was planned for FOC "v1", but the current FOC is "v2"; to update the cutover: cutoverctl reschedule c-1
arm_started {"cutover":"c-1","revision":"r3","purpose":"port_in","foc":"v2"} ->
	porting_state=foc_confirmed foc=v2 c-1=arming
account_checked {"state":"failed","detail":"PIN"} ->
	porting_state=foc_confirmed foc=v2 c-1=cancelling
	cancel c-1 because the account is no longer validated
	tell order.account_failed: order o-1: account validation is failed PIN
arm_failed {"revision":"r0","reason":"edge e2 refused"} ->
	refused: cannot apply arm_failed to order o-1: revision r0 is not being armed
arm_committed {"revision":"r3"} ->
	porting_state=foc_confirmed foc=v2 c-1=cancelling
	cancel c-1 because arming completed after cancellation was requested
cutover_cancelled {"revision":"r4","cancels":"r3"} ->
	porting_state=foc_confirmed foc=v2
	tell cutover.cancelled: cutover c-1 is canceled
