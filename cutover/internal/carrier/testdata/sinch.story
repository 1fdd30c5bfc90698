# The numbers go over one by one.
is PENDING | 0=PENDING | 1=PENDING ->
	{"event":"advanced","to":"draft"}
	{"event":"loa_signed","loa":{"version":"sinch:","signed":"2026-02-20T12:00:00Z"}}
	{"event":"advanced","to":"validating"}
	{"event":"advanced","to":"submitted"}
	{"event":"account_checked","state":"pending"}
	= submitted, account pending
is CONFIRMED | 0=CONFIRMED | 1=CONFIRMED | due=2026-03-03T00:00:00Z ->
	{"event":"account_checked","state":"validated"}
	{"event":"foc_received","foc":{"version":"2026-03-03T16:30:00Z","due":{"local":"2026-03-03T10:30:00","zone":"America/Chicago","utc":"2026-03-03T16:30:00Z"}}}
	= foc_confirmed, account validated, due 2026-03-03 10:30 America/Chicago (16:30Z)
is CONFIRMED | 0=ACTIVATED ->
	{"event":"activation_seen","numbers":["+12025550100"]}
	= foc_confirmed, account validated, due 2026-03-03 10:30 America/Chicago (16:30Z)
is COMPLETED | 1=ACTIVATED ->
	{"event":"activation_seen","numbers":["+12025550101"]}
	= foc_confirmed, account validated, due 2026-03-03 10:30 America/Chicago (16:30Z)

# One number is refused, corrected, and refused for good.
new order
is PENDING | 0=PENDING | 1=REJECTED ->
	{"event":"advanced","to":"draft"}
	{"event":"loa_signed","loa":{"version":"sinch:","signed":"2026-02-20T12:00:00Z"}}
	{"event":"advanced","to":"validating"}
	{"event":"advanced","to":"submitted"}
	{"event":"account_checked","state":"failed","detail":"sinch: REJECTED +12025550101: PIN does not match"}
	{"event":"exception_raised","exception":{"kind":"rejected","side":"losing","reason":"sinch: REJECTED +12025550101: PIN does not match"}}
	= rejected, account failed, open rejected
is PENDING | 1=PENDING ->
	{"event":"account_checked","state":"pending"}
	{"event":"advanced","to":"submitted"}
	= submitted, account pending
is PENDING_CANCELATION ->
	{"event":"cancel_asked","by":"sinch","reason":"sinch: the order is PENDING_CANCELATION"}
	= cancel_pending, account pending
is CANCELED | 0=CANCELED | 1=CANCELED ->
	{"event":"cancel_confirmed"}
	= cancelled, account pending
new order
is ORDER_BUILDING ->
	{"event":"advanced","to":"draft"}
	= draft
