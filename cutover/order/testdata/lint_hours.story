# Telnyx activates on demand from 6 to 20 o'clock in Chicago, and what is left over at the end.
order gaining_provider="telnyx"
lint ->
	nothing
plan at={"local":"2026-03-03T21:00:00","zone":"America/Chicago","utc":"2026-03-04T03:00:00Z"}
plan window_close={"local":"2026-03-03T22:00:00","zone":"America/Chicago","utc":"2026-03-04T04:00:00Z"}
lint ->
	warning flip_long_after_foc (at): The flip is scheduled 10h0m0s after the FOC time, so the losing provider may already have disconnected the numbers. Schedule the flip closer to the FOC time, and enable rescue.early_disconnect
	warning outside_carrier_hours (at): Telnyx accepts activation requests from 6:00 to 20:00 America/Chicago, and then activates any remaining numbers automatically. The port would be active before the flip at 2026-03-03 21:00 America/Chicago (2026-03-04 03:00Z). Schedule the flip within those hours
# Without an instant, the window itself must reach into the hours.
plan mode="manual"
plan at=null
plan on_close="page"
lint ->
	nothing
plan window_open={"local":"2026-03-03T04:00:00","zone":"America/Chicago","utc":"2026-03-03T10:00:00Z"}
plan window_close={"local":"2026-03-03T05:30:00","zone":"America/Chicago","utc":"2026-03-03T11:30:00Z"}
lint ->
	error foc_outside_window (foc): The FOC date, 2026-03-03 11:00 America/Chicago (17:00Z), is outside the window from 2026-03-03 04:00 America/Chicago (10:00Z) to 2026-03-03 05:30 America/Chicago (11:30Z). Request a different FOC date, or move the window: cutoverctl reschedule c-1
	warning outside_carrier_hours (window_open): Telnyx accepts activation requests only from 6:00 to 20:00 America/Chicago. For a flip at 2026-03-03 05:30 America/Chicago (11:30Z), the numbers would still be with the losing provider. Schedule the flip within those hours
