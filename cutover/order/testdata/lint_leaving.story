# A number leaves; until its grace is over some carriers still bring its calls here.
order kind="port_out"
order porting_state="port_out_pending"
plan purpose="port_out"
record +12025550100 porting_state=port_out_pending routing_authority=speakops current_serving_provider=north
record +12025550101 porting_state=port_out_pending routing_authority=speakops current_serving_provider=north
record +12025550102 porting_state=port_out_pending routing_authority=speakops current_serving_provider=north
lint ->
	warning flip_soon_after_leaving (at): The numbers port out at 2026-03-03 11:00 America/Chicago (17:00Z), and calls from carriers with stale routing would be rejected with SIP 404 starting at 2026-03-03 11:00 America/Chicago (17:00Z). Schedule the flip at least 10 days after the port-out
plan at={"local":"2026-03-03T10:30:00","zone":"America/Chicago","utc":"2026-03-03T16:30:00Z"}
lint ->
	warning flip_before_leaving (at): The numbers do not port out until 2026-03-03 11:00 America/Chicago (17:00Z), but calls to them would be rejected with SIP 404 starting at 2026-03-03 10:30 America/Chicago (16:30Z). Schedule the flip at least 10 days after the port-out
plan window_open={"local":"2026-03-13T10:00:00","zone":"America/Chicago","utc":"2026-03-13T15:00:00Z"}
plan window_close={"local":"2026-03-13T14:00:00","zone":"America/Chicago","utc":"2026-03-13T19:00:00Z"}
plan at={"local":"2026-03-13T13:00:00","zone":"America/Chicago","utc":"2026-03-13T18:00:00Z"}
lint ->
	nothing
