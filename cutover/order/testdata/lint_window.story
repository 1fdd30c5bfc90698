# A long window, and a way back while the network still brings the calls to us.
plan window_close={"local":"2026-03-05T14:00:00","zone":"America/Chicago","utc":"2026-03-05T20:00:00Z"}
plan acknowledged=[{"warning":"window_long","by":"anna","because":"the provider activates when it likes"}]
lint ->
	warning window_long (window_close): The window is 52h0m0s long. Limit the window to the hours when operators are available
plan window_close={"local":"2026-03-03T14:00:00","zone":"America/Chicago","utc":"2026-03-03T20:00:00Z"}
plan at={"local":"2026-03-03T13:00:00","zone":"America/Chicago","utc":"2026-03-03T19:00:00Z"}
lint ->
	warning flip_long_after_foc (at): The flip is scheduled 2h0m0s after the FOC time, so the losing provider may already have disconnected the numbers. Schedule the flip closer to the FOC time, and enable rescue.early_disconnect
plan at={"local":"2026-03-03T10:30:00","zone":"America/Chicago","utc":"2026-03-03T16:30:00Z"}
lint ->
	warning flip_before_foc (at): The flip is scheduled 30m0s before the FOC time of 2026-03-03 11:00 America/Chicago (17:00Z), so calls would go to SpeakOps before the numbers are ported. Schedule the flip at or after the FOC time
plan purpose="snapback"
order porting_state="snapback_pending"
record +12025550100 porting_state=snapback_pending routing_authority=speakops
record +12025550101 porting_state=snapback_pending routing_authority=speakops
record +12025550102 porting_state=snapback_pending routing_authority=speakops
route legacy-main target=pstn_same_tn
lint ->
	error legacy_target_unsafe (legacy-main): A pstn_same_tn route dials the public number, which loops back to the edge while the order's state is snapback_pending. Give each number a legacy_destination (a shadow number or the SIP URI of its PBX), or use a direct_sip legacy route
