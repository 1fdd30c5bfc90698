# What a plan rests on.
order foc=null
lint ->
	error foc_missing (foc): No FOC date yet. Once the losing provider confirms a date, record it: cutoverctl orders foc o-1 TIME
order foc={"version":"v2","due":{"local":"2026-03-05T11:00:00","zone":"America/Chicago","utc":"2026-03-05T17:00:00Z"}}
lint ->
	error foc_changed (foc): The cutover was planned for FOC "v1", but the current FOC is "v2". Move the cutover to the new date: cutoverctl reschedule c-1
	error foc_outside_window (foc): The FOC date, 2026-03-05 11:00 America/Chicago (17:00Z), is outside the window from 2026-03-03 10:00 America/Chicago (16:00Z) to 2026-03-03 14:00 America/Chicago (20:00Z). Request a different FOC date, or move the window: cutoverctl reschedule c-1
	warning flip_before_foc (at): The flip is scheduled 48h0m0s before the FOC time of 2026-03-05 11:00 America/Chicago (17:00Z), so calls would go to SpeakOps before the numbers are ported. Schedule the flip at or after the FOC time
plan foc="v2"
lint ->
	error foc_outside_window (foc): The FOC date, 2026-03-05 11:00 America/Chicago (17:00Z), is outside the window from 2026-03-03 10:00 America/Chicago (16:00Z) to 2026-03-03 14:00 America/Chicago (20:00Z). Request a different FOC date, or move the window: cutoverctl reschedule c-1
	warning flip_before_foc (at): The flip is scheduled 48h0m0s before the FOC time of 2026-03-05 11:00 America/Chicago (17:00Z), so calls would go to SpeakOps before the numbers are ported. Schedule the flip at or after the FOC time
order foc={"version":"v2","due":{"local":"2026-03-03T08:00:00","zone":"America/Chicago","utc":"2026-03-03T14:00:00Z"},"until":{"local":"2026-03-03T10:15:00","zone":"America/Chicago","utc":"2026-03-03T16:15:00Z"}}
lint ->
	warning foc_partly_outside (foc): The port may activate between 2026-03-03T14:00:00Z and 2026-03-03T16:15:00Z, but the window is from 2026-03-03 10:00 America/Chicago (16:00Z) to 2026-03-03 14:00 America/Chicago (20:00Z). Widen the window, or keep an operator on call for the full FOC period
	warning flip_long_after_foc (at): The flip is scheduled 45m0s after the FOC time, so the losing provider may already have disconnected the numbers. Schedule the flip closer to the FOC time, and enable rescue.early_disconnect
order foc={"version":"v2","due":{"local":"2026-03-03T12:00:00","zone":"America/Chicago","utc":"2026-03-03T18:00:00Z"}}
lint ->
	warning flip_before_foc (at): The flip is scheduled 1h0m0s before the FOC time of 2026-03-03 12:00 America/Chicago (18:00Z), so calls would go to SpeakOps before the numbers are ported. Schedule the flip at or after the FOC time
order account_validation={"state":"pending"}
order loa=null
lint ->
	error account_not_validated (account_validation): The account is not validated (status: pending). Once the name, address, account number and PIN match the CSR, run: cutoverctl orders account o-1 validated
	error loa_missing (loa): No LOA on file. Once the customer signs it, record it: cutoverctl orders loa o-1
	warning flip_before_foc (at): The flip is scheduled 1h0m0s before the FOC time of 2026-03-03 12:00 America/Chicago (18:00Z), so calls would go to SpeakOps before the numbers are ported. Schedule the flip at or after the FOC time
order account_validation={"state":"validated"}
order loa={"version":"1","signed":"2026-01-02T00:00:00Z"}
order exceptions=[{"kind":"jeopardy","reason":"facility not ready","since":"2026-03-01T00:00:00Z"}]
order porting_state="jeopardy"
order checklist={"e911":"open","messaging":"done"}
lint ->
	error state_not_armable (porting_state): The order's state is jeopardy, but a cutover with purpose "port_in" can be armed only in state foc_confirmed. Once it is resolved, clear it: cutoverctl orders clear o-1 jeopardy --reason TEXT
	error exception_open (jeopardy): The order has had an open exception (jeopardy) since 2026-03-01T00:00:00Z: facility not ready. Once it is resolved, clear it: cutoverctl orders clear o-1 jeopardy --reason TEXT
	error state_contradicts (foc_confirmed): The number record has porting_state foc_confirmed, but the order has jeopardy (3: +12025550100, +12025550101, +12025550102). Wait for the record to update, or check for another order: cutoverctl history NUMBER
	warning loa_old (loa): The LOA was signed on 2026-01-02, more than 30 days ago. Get a new LOA, or confirm that the losing provider accepts this one
	warning flip_before_foc (at): The flip is scheduled 1h0m0s before the FOC time of 2026-03-03 12:00 America/Chicago (18:00Z), so calls would go to SpeakOps before the numbers are ported. Schedule the flip at or after the FOC time
	warning emergency_open (checklist.e911): The E911 addresses are not confirmed, so emergency calls may still use the losing provider's records. Register the addresses, then run: cutoverctl orders service o-1 e911 confirmed
	warning checklist_open (checklist): These services are not finished: cnam, directory, forwarding. Set each service to "confirmed" or "not_needed": cutoverctl orders service o-1 SERVICE confirmed
# A plan of something else.
plan order="o-2"
plan mode="manual"
lint ->
	error document_invalid: at: a cutover whose mode is "manual" has no fixed flip time. Remove it, or set mode to "scheduled"
	error document_invalid: on_close: missing. Use one of: flip, page
	error document_invalid (order): The plan is for order o-2, not o-1. Plan a cutover for this order
	error state_not_armable (porting_state): The order's state is jeopardy, but a cutover with purpose "port_in" can be armed only in state foc_confirmed. Once it is resolved, clear it: cutoverctl orders clear o-1 jeopardy --reason TEXT
	error exception_open (jeopardy): The order has had an open exception (jeopardy) since 2026-03-01T00:00:00Z: facility not ready. Once it is resolved, clear it: cutoverctl orders clear o-1 jeopardy --reason TEXT
	error state_contradicts (foc_confirmed): The number record has porting_state foc_confirmed, but the order has jeopardy (3: +12025550100, +12025550101, +12025550102). Wait for the record to update, or check for another order: cutoverctl history NUMBER
	warning loa_old (loa): The LOA was signed on 2026-01-02, more than 30 days ago. Get a new LOA, or confirm that the losing provider accepts this one
	warning emergency_open (checklist.e911): The E911 addresses are not confirmed, so emergency calls may still use the losing provider's records. Register the addresses, then run: cutoverctl orders service o-1 e911 confirmed
	warning checklist_open (checklist): These services are not finished: cnam, directory, forwarding. Set each service to "confirmed" or "not_needed": cutoverctl orders service o-1 SERVICE confirmed
