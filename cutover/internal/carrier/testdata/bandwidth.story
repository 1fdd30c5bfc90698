# A port that goes well. A date without an hour is a day.
is DRAFT ->
	{"event":"advanced","to":"draft"}
	= draft
is PENDING_DOCUMENTS ->
	= draft
is SUBMITTED ->
	{"event":"loa_signed","loa":{"version":"bandwidth:","signed":"2026-02-01T13:37:06Z"}}
	{"event":"advanced","to":"validating"}
	{"event":"advanced","to":"submitted"}
	{"event":"account_checked","state":"pending"}
	= submitted, account pending
is PENDING_CARRIER_APPROVAL ->
	= submitted, account pending
is FOC | due=2026-03-03T00:00:00Z ->
	{"event":"account_checked","state":"validated"}
	{"event":"foc_received","foc":{"version":"2026-03-03T05:00:00Z/2026-03-04T04:59:59Z","due":{"local":"2026-03-03T00:00:00","zone":"America/New_York","utc":"2026-03-03T05:00:00Z"},"until":{"local":"2026-03-03T23:59:59","zone":"America/New_York","utc":"2026-03-04T04:59:59Z"}}}
	= foc_confirmed, account validated, due 2026-03-03 00:00 America/New_York (05:00Z)
# Asked for another date: the old one does not count until there is a new one.
is REQUESTED_SUPP ->
	{"event":"exception_raised","exception":{"kind":"jeopardy","side":"losing","reason":"bandwidth: the order is REQUESTED_SUPP again, so its FOC date is no longer valid"}}
	= jeopardy, account validated, due 2026-03-03 00:00 America/New_York (05:00Z), open jeopardy
is EXCEPTION | fault=7205:Telephone number is already being processed on another order ->
	{"event":"exception_raised","exception":{"kind":"rejected","side":"losing","reason":"bandwidth: 7205: Telephone number is already being processed on another order"}}
	{"event":"exception_cleared","kind":"jeopardy","side":"losing","reason":"bandwidth: the order is EXCEPTION"}
	= rejected, account validated, open rejected
is REQUESTED_SUPP ->
	{"event":"advanced","to":"submitted"}
	= submitted, account validated
is FOC | due=2026-03-05T00:00:00Z ->
	{"event":"foc_received","foc":{"version":"2026-03-05T05:00:00Z/2026-03-06T04:59:59Z","due":{"local":"2026-03-05T00:00:00","zone":"America/New_York","utc":"2026-03-05T05:00:00Z"},"until":{"local":"2026-03-05T23:59:59","zone":"America/New_York","utc":"2026-03-06T04:59:59Z"}}}
	= foc_confirmed, account validated, due 2026-03-05 00:00 America/New_York (05:00Z)
is COMPLETE ->
	{"event":"activation_seen"}
	= foc_confirmed, account validated, due 2026-03-05 00:00 America/New_York (05:00Z)

# Cancelled before it was submitted.
new order
is VALIDATE_DRAFT_TFNS ->
	{"event":"advanced","to":"draft"}
	= draft
is INVALID_DRAFT_TFNS | fault=7201:Telephone number is invalid ->
	{"event":"account_checked","state":"failed","detail":"bandwidth: 7201: Telephone number is invalid"}
	= draft, account failed
is VALID_DRAFT_TFNS ->
	{"event":"account_checked","state":"pending"}
	= draft, account pending
is REQUESTED_CANCEL ->
	{"event":"cancel_asked","by":"bandwidth","reason":"bandwidth: the order is REQUESTED_CANCEL"}
	= cancel_pending, account pending
is CANCELLED ->
	{"event":"cancel_confirmed"}
	= cancelled, account pending

# Dead.
new order
is FAILED ->
	{"event":"advanced","to":"draft"}
	{"event":"cancel_asked","by":"bandwidth","reason":"bandwidth: the order is FAILED"}
	{"event":"cancel_confirmed"}
	= cancelled

# A toll-free order that is not a draft is validated first.
new order
is VALIDATE_TFNS ->
	{"event":"advanced","to":"draft"}
	{"event":"advanced","to":"validating"}
	{"event":"account_checked","state":"pending"}
	= validating, account pending
is INVALID_TFNS | fault=7642:spare status | fault=7643:unavailable status ->
	{"event":"account_checked","state":"failed","detail":"bandwidth: 7642: spare status, 7643: unavailable status"}
	= validating, account failed
is VALIDATE_TFNS ->
	{"event":"account_checked","state":"pending"}
	= validating, account pending
is CANCELLED | fault=7205:Telephone number is already being processed on another order ->
	{"event":"cancel_asked","by":"bandwidth","reason":"bandwidth: the order is CANCELLED: 7205: Telephone number is already being processed on another order"}
	{"event":"cancel_confirmed"}
	= cancelled, account pending

# An unknown status changes nothing, and the order follows again afterward.
new order
is SUBMITTED ->
	{"event":"advanced","to":"draft"}
	{"event":"loa_signed","loa":{"version":"bandwidth:","signed":"2026-02-01T13:37:06Z"}}
	{"event":"advanced","to":"validating"}
	{"event":"advanced","to":"submitted"}
	{"event":"account_checked","state":"pending"}
	= submitted, account pending
is ON_HOLD ->
	but: bandwidth reports an unknown status "ON_HOLD"; check the order in the carrier's portal, and map the status under states in carriers.accounts
	= submitted, account pending
is FOC | due=2026-03-03T00:00:00Z ->
	{"event":"account_checked","state":"validated"}
	{"event":"foc_received","foc":{"version":"2026-03-03T05:00:00Z/2026-03-04T04:59:59Z","due":{"local":"2026-03-03T00:00:00","zone":"America/New_York","utc":"2026-03-03T05:00:00Z"},"until":{"local":"2026-03-03T23:59:59","zone":"America/New_York","utc":"2026-03-04T04:59:59Z"}}}
	= foc_confirmed, account validated, due 2026-03-03 00:00 America/New_York (05:00Z)
