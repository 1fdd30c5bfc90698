# The hour is not promised, so the date is a day.
is In Review ->
	{"event":"advanced","to":"draft"}
	{"event":"advanced","to":"validating"}
	{"event":"account_checked","state":"pending"}
	= validating, account pending
is Waiting for Signature ->
	= validating, account pending
is In Progress | 0=Submitted | 1=Submitted ->
	{"event":"loa_signed","loa":{"version":"twilio:","signed":"2026-02-20T12:00:00Z"}}
	{"event":"advanced","to":"submitted"}
	= submitted, account pending
is In Progress | 0=Pending | 1=Pending | due=2026-03-03T17:00:00Z ->
	{"event":"account_checked","state":"validated"}
	{"event":"foc_received","foc":{"version":"2026-03-03T08:00:00Z/2026-03-04T07:59:59Z","due":{"local":"2026-03-03T00:00:00","zone":"America/Los_Angeles","utc":"2026-03-03T08:00:00Z"},"until":{"local":"2026-03-03T23:59:59","zone":"America/Los_Angeles","utc":"2026-03-04T07:59:59Z"}}}
	= foc_confirmed, account validated, due 2026-03-03 00:00 America/Los_Angeles (08:00Z)
is In Progress | 0=Completed ->
	{"event":"activation_seen","numbers":["+12025550100"]}
	= foc_confirmed, account validated, due 2026-03-03 00:00 America/Los_Angeles (08:00Z)
is Completed | 1=Completed ->
	{"event":"activation_seen","numbers":["+12025550101"]}
	= foc_confirmed, account validated, due 2026-03-03 00:00 America/Los_Angeles (08:00Z)

# Refused, and corrected.
new order
is Action Required | 0=Rejected | 1=Submitted ->
	{"event":"advanced","to":"draft"}
	{"event":"loa_signed","loa":{"version":"twilio:","signed":"2026-02-20T12:00:00Z"}}
	{"event":"advanced","to":"validating"}
	{"event":"advanced","to":"submitted"}
	{"event":"account_checked","state":"failed","detail":"twilio: +12025550100: Account number is wrong"}
	{"event":"exception_raised","exception":{"kind":"rejected","side":"losing","reason":"twilio: +12025550100: Account number is wrong"}}
	= rejected, account failed, open rejected
is In Progress | 0=Submitted ->
	{"event":"account_checked","state":"pending"}
	{"event":"advanced","to":"submitted"}
	= submitted, account pending
is Expired ->
	{"event":"cancel_asked","by":"twilio","reason":"twilio: the order is Expired"}
	{"event":"cancel_confirmed"}
	= cancelled, account pending

# Completed may also mean that every number was cancelled.
new order
is In Progress | 0=Submitted | 1=Submitted ->
	{"event":"advanced","to":"draft"}
	{"event":"loa_signed","loa":{"version":"twilio:","signed":"2026-02-20T12:00:00Z"}}
	{"event":"advanced","to":"validating"}
	{"event":"advanced","to":"submitted"}
	{"event":"account_checked","state":"pending"}
	= submitted, account pending
is Completed | 0=Canceled | 1=Canceled ->
	{"event":"cancel_asked","by":"twilio","reason":"twilio: the order is Completed"}
	{"event":"cancel_confirmed"}
	= cancelled, account pending
new order
is Canceled ->
	{"event":"advanced","to":"draft"}
	{"event":"cancel_asked","by":"twilio","reason":"twilio: the order is Canceled"}
	{"event":"cancel_confirmed"}
	= cancelled

# The status in Twilio's example.
new order
is pending | 0=In Review | 1=In Review | due=2026-03-03T00:00:00Z ->
	{"event":"advanced","to":"draft"}
	{"event":"advanced","to":"validating"}
	{"event":"account_checked","state":"pending"}
	= validating, account pending
is pending | 0=Pending | 1=Pending ->
	{"event":"loa_signed","loa":{"version":"twilio:","signed":"2026-02-20T12:00:00Z"}}
	{"event":"advanced","to":"submitted"}
	{"event":"account_checked","state":"validated"}
	{"event":"foc_received","foc":{"version":"2026-03-03T08:00:00Z/2026-03-04T07:59:59Z","due":{"local":"2026-03-03T00:00:00","zone":"America/Los_Angeles","utc":"2026-03-03T08:00:00Z"},"until":{"local":"2026-03-03T23:59:59","zone":"America/Los_Angeles","utc":"2026-03-04T07:59:59Z"}}}
	= foc_confirmed, account validated, due 2026-03-03 00:00 America/Los_Angeles (08:00Z)
