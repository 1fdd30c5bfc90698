# The desk is late.
now 2026-03-03T16:59:58Z
lint ->
	error flip_too_soon (at): The earliest possible flip is 2026-03-03T17:00:01Z, but the plan schedules the flip for 2026-03-03 11:00 America/Chicago (17:00Z). Choose a later time: cutoverctl reschedule c-1 --at TIME
now 2026-03-03T19:59:58Z
lint ->
	error window_over (window_close): The window closes at 2026-03-03 14:00 America/Chicago (20:00Z), but the earliest possible flip is 2026-03-03T20:00:01Z. Set a new time: cutoverctl reschedule c-1 --at TIME
now 2026-03-03T20:00:00Z
lint ->
	error window_over (window_close): The window closes at 2026-03-03 14:00 America/Chicago (20:00Z), but the earliest possible flip is 2026-03-03T20:00:03Z. Set a new time: cutoverctl reschedule c-1 --at TIME
