# A commitment of last month, on a Sunday.
order foc={"version":"v1","due":{"local":"2026-01-25T11:00:00","zone":"America/Chicago","utc":"2026-01-25T17:00:00Z"}}
lint ->
	error foc_outside_window (foc): The FOC date, 2026-01-25 11:00 America/Chicago (17:00Z), is outside the window from 2026-03-03 10:00 America/Chicago (16:00Z) to 2026-03-03 14:00 America/Chicago (20:00Z). Request a different FOC date, or move the window: cutoverctl reschedule c-1
	error foc_expired (foc): The FOC date is 2026-01-25 11:00 America/Chicago (17:00Z), and the NPAC purges a pending port 30 days after that. Send a supplemental LSR to request a new date
	warning foc_on_weekend (foc): The FOC date, 2026-01-25 11:00 America/Chicago (17:00Z), is a Sunday. Confirm that the losing provider ports on that day, and get an on-call contact
	warning flip_long_after_foc (at): The flip is scheduled 888h0m0s after the FOC time, so the losing provider may already have disconnected the numbers. Schedule the flip closer to the FOC time, and enable rescue.early_disconnect
