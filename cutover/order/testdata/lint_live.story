# An order whose numbers have flipped is still in its cutover.
order porting_state="ported"
order live={"cutover":"c-0","purpose":"port_in","revision":"r1","phase":"flipped","foc":"v1"}
lint ->
	error number_in_cutover (c-0): The order's numbers are still in cutover c-0. Reuse that cutover's ID, or wait until it settles
	error state_contradicts (foc_confirmed): The number record has porting_state foc_confirmed, but the order has ported (3: +12025550100, +12025550101, +12025550102). Wait for the record to update, or check for another order: cutoverctl history NUMBER
