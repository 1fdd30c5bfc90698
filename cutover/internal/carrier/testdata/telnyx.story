# A port that goes well, followed from its first day.
is draft ->
	{"event":"advanced","to":"draft"}
	{"event":"loa_signed","loa":{"version":"telnyx:64ffb720-04c7-455b-92d6-20fcca92e935","signed":"2026-02-01T10:07:15Z"}}
	= draft
is in-process ->
	{"event":"advanced","to":"validating"}
	{"event":"account_checked","state":"pending"}
	= validating, account pending
is submitted ->
	{"event":"advanced","to":"submitted"}
	= submitted, account pending
is foc-date-confirmed | due=2026-03-03T17:00:00Z ->
	{"event":"account_checked","state":"validated"}
	{"event":"foc_received","foc":{"version":"2026-03-03T17:00:00Z","due":{"local":"2026-03-03T11:00:00","zone":"America/Chicago","utc":"2026-03-03T17:00:00Z"}}}
	= foc_confirmed, account validated, due 2026-03-03 11:00 America/Chicago (17:00Z)
# A comment changes nothing; another hour is another commitment.
is foc-date-confirmed | due=2026-03-03T17:00:00Z ->
	= foc_confirmed, account validated, due 2026-03-03 11:00 America/Chicago (17:00Z)
is foc-date-confirmed | due=2026-03-03T18:00:00Z ->
	{"event":"foc_received","foc":{"version":"2026-03-03T18:00:00Z","due":{"local":"2026-03-03T12:00:00","zone":"America/Chicago","utc":"2026-03-03T18:00:00Z"}}}
	= foc_confirmed, account validated, due 2026-03-03 12:00 America/Chicago (18:00Z)
tell {"event":"arm_started","cutover":"c-1","revision":"r1","purpose":"port_in","foc":"2026-03-03T18:00:00Z"} ->
	= foc_confirmed, account validated, due 2026-03-03 12:00 America/Chicago (18:00Z), cutover arming
tell {"event":"arm_committed","revision":"r1"} ->
	= armed, account validated, due 2026-03-03 12:00 America/Chicago (18:00Z), cutover armed
# The carrier has the numbers before the cutover flips.
is foc-date-confirmed | 0=Active ->
	{"event":"activation_seen","numbers":["+12025550100"]}
	= armed, account validated, due 2026-03-03 12:00 America/Chicago (18:00Z), cutover armed
is ported ->
	{"event":"activation_seen","numbers":["+12025550101"]}
	= armed, account validated, due 2026-03-03 12:00 America/Chicago (18:00Z), cutover armed
tell {"event":"cutover_flipped","revision":"r1","at":"2026-03-03T18:00:01Z"} ->
	= ported, account validated, due 2026-03-03 12:00 America/Chicago (18:00Z), cutover flipped
is ported ->
	= ported, account validated, due 2026-03-03 12:00 America/Chicago (18:00Z), cutover flipped

# The order is seen for the first time when it has a date.
new order
is foc-date-confirmed | due=2026-03-03T17:00:00Z | on_demand ->
	{"event":"advanced","to":"draft"}
	{"event":"loa_signed","loa":{"version":"telnyx:64ffb720-04c7-455b-92d6-20fcca92e935","signed":"2026-02-01T10:07:15Z"}}
	{"event":"advanced","to":"validating"}
	{"event":"advanced","to":"submitted"}
	{"event":"account_checked","state":"validated"}
	{"event":"foc_received","foc":{"version":"2026-03-03T17:00:00Z/2026-03-04T02:00:00Z","due":{"local":"2026-03-03T11:00:00","zone":"America/Chicago","utc":"2026-03-03T17:00:00Z"},"until":{"local":"2026-03-03T20:00:00","zone":"America/Chicago","utc":"2026-03-04T02:00:00Z"}}}
	= foc_confirmed, account validated, due 2026-03-03 11:00 America/Chicago (17:00Z)
# The carrier takes the date back, and gives another one.
is submitted ->
	{"event":"exception_raised","exception":{"kind":"jeopardy","side":"losing","reason":"telnyx: the order is submitted again, so its FOC date is no longer valid"}}
	= jeopardy, account validated, due 2026-03-03 11:00 America/Chicago (17:00Z), open jeopardy
is submitted ->
	= jeopardy, account validated, due 2026-03-03 11:00 America/Chicago (17:00Z), open jeopardy
is foc-date-confirmed | due=2026-03-05T17:00:00Z ->
	{"event":"foc_received","foc":{"version":"2026-03-05T17:00:00Z/2026-03-06T02:00:00Z","due":{"local":"2026-03-05T11:00:00","zone":"America/Chicago","utc":"2026-03-05T17:00:00Z"},"until":{"local":"2026-03-05T20:00:00","zone":"America/Chicago","utc":"2026-03-06T02:00:00Z"}}}
	{"event":"exception_cleared","kind":"jeopardy","side":"losing","reason":"telnyx: the order is foc-date-confirmed"}
	= foc_confirmed, account validated, due 2026-03-05 11:00 America/Chicago (17:00Z)

# Refused, corrected and sent again.
new order
is exception | fault=ACCOUNT_NUMBER_MISMATCH:The account number is not that of the CSR. ->
	{"event":"advanced","to":"draft"}
	{"event":"loa_signed","loa":{"version":"telnyx:64ffb720-04c7-455b-92d6-20fcca92e935","signed":"2026-02-01T10:07:15Z"}}
	{"event":"advanced","to":"validating"}
	{"event":"advanced","to":"submitted"}
	{"event":"account_checked","state":"failed","detail":"telnyx: ACCOUNT_NUMBER_MISMATCH: The account number is not that of the CSR; correct the account number"}
	{"event":"exception_raised","exception":{"kind":"rejected","side":"losing","reason":"telnyx: ACCOUNT_NUMBER_MISMATCH: The account number is not that of the CSR; correct the account number"}}
	= rejected, account failed, open rejected
is exception | fault=PASSCODE_PIN_INVALID:Invalid PIN | fault=POSTAL_CODE_MISMATCH:Other ZIP ->
	{"event":"account_checked","state":"failed","detail":"telnyx: PASSCODE_PIN_INVALID: Invalid PIN; correct the PIN, POSTAL_CODE_MISMATCH: Other ZIP; correct the postal code"}
	{"event":"exception_raised","exception":{"kind":"rejected","side":"losing","reason":"telnyx: PASSCODE_PIN_INVALID: Invalid PIN; correct the PIN, POSTAL_CODE_MISMATCH: Other ZIP; correct the postal code"}}
	= rejected, account failed, open rejected
is in-process ->
	{"event":"account_checked","state":"pending"}
	= rejected, account pending, open rejected
is submitted ->
	{"event":"advanced","to":"submitted"}
	= submitted, account pending
is foc-date-confirmed | due=2026-03-03T17:00:00Z ->
	{"event":"account_checked","state":"validated"}
	{"event":"foc_received","foc":{"version":"2026-03-03T17:00:00Z","due":{"local":"2026-03-03T11:00:00","zone":"America/Chicago","utc":"2026-03-03T17:00:00Z"}}}
	= foc_confirmed, account validated, due 2026-03-03 11:00 America/Chicago (17:00Z)
# The registry disputes one number while the cutover is armed.
tell {"event":"arm_started","cutover":"c-1","revision":"r1","purpose":"port_in","foc":"2026-03-03T17:00:00Z"} ->
	= foc_confirmed, account validated, due 2026-03-03 11:00 America/Chicago (17:00Z), cutover arming
tell {"event":"arm_committed","revision":"r1"} ->
	= armed, account validated, due 2026-03-03 11:00 America/Chicago (17:00Z), cutover armed
is exception | fault=SV_CONFLICT:SV in conflict ->
	{"event":"exception_raised","exception":{"kind":"conflict","side":"losing","reason":"telnyx: SV_CONFLICT: SV in conflict"}}
	= armed, account validated, due 2026-03-03 11:00 America/Chicago (17:00Z), open conflict, cutover cancelling
tell {"event":"cutover_cancelled","revision":"r2","cancels":"r1"} ->
	= conflict, account validated, due 2026-03-03 11:00 America/Chicago (17:00Z), open conflict
is exception | fault=OSP_IRRESPONSIVE:No answer ->
	{"event":"exception_raised","exception":{"kind":"jeopardy","side":"losing","reason":"telnyx: OSP_IRRESPONSIVE: No answer"}}
	= conflict, account validated, due 2026-03-03 11:00 America/Chicago (17:00Z), open conflict, open jeopardy
is foc-date-confirmed ->
	{"event":"exception_cleared","kind":"conflict","side":"losing","reason":"telnyx: the order is foc-date-confirmed"}
	{"event":"exception_cleared","kind":"jeopardy","side":"losing","reason":"telnyx: the order is foc-date-confirmed"}
	= foc_confirmed, account validated, due 2026-03-03 11:00 America/Chicago (17:00Z)
# What people hold against it is theirs to lift.
tell {"event":"exception_raised","exception":{"kind":"jeopardy","reason":"the customer wants to wait"}} ->
	= jeopardy, account validated, due 2026-03-03 11:00 America/Chicago (17:00Z), open jeopardy
is foc-date-confirmed ->
	= jeopardy, account validated, due 2026-03-03 11:00 America/Chicago (17:00Z), open jeopardy

# Cancelled by the carrier, and once the other way round.
new order
is submitted ->
	{"event":"advanced","to":"draft"}
	{"event":"loa_signed","loa":{"version":"telnyx:64ffb720-04c7-455b-92d6-20fcca92e935","signed":"2026-02-01T10:07:15Z"}}
	{"event":"advanced","to":"validating"}
	{"event":"advanced","to":"submitted"}
	{"event":"account_checked","state":"pending"}
	= submitted, account pending
is cancel-pending ->
	{"event":"cancel_asked","by":"telnyx","reason":"telnyx: the order is cancel-pending"}
	= cancel_pending, account pending
is submitted ->
	{"event":"cancel_withdrawn"}
	= submitted, account pending
is cancel-pending ->
	{"event":"cancel_asked","by":"telnyx","reason":"telnyx: the order is cancel-pending"}
	= cancel_pending, account pending
is cancelled ->
	{"event":"cancel_confirmed"}
	= cancelled, account pending
is submitted ->
	= cancelled, account pending

# People here cancel it first: the carrier's older word takes nothing back.
new order
is submitted ->
	{"event":"advanced","to":"draft"}
	{"event":"loa_signed","loa":{"version":"telnyx:64ffb720-04c7-455b-92d6-20fcca92e935","signed":"2026-02-01T10:07:15Z"}}
	{"event":"advanced","to":"validating"}
	{"event":"advanced","to":"submitted"}
	{"event":"account_checked","state":"pending"}
	= submitted, account pending
tell {"event":"cancel_asked","by":"anna","reason":"the customer stays"} ->
	= cancel_pending, account pending
is submitted ->
	= cancel_pending, account pending
is cancelled ->
	{"event":"cancel_confirmed"}
	= cancelled, account pending

# It was ported before anybody here knew of it.
new order
is ported | due=2026-02-19T17:00:00Z ->
	{"event":"advanced","to":"draft"}
	{"event":"loa_signed","loa":{"version":"telnyx:64ffb720-04c7-455b-92d6-20fcca92e935","signed":"2026-02-01T10:07:15Z"}}
	{"event":"advanced","to":"validating"}
	{"event":"advanced","to":"submitted"}
	{"event":"account_checked","state":"validated"}
	{"event":"foc_received","foc":{"version":"2026-02-19T17:00:00Z","due":{"local":"2026-02-19T11:00:00","zone":"America/Chicago","utc":"2026-02-19T17:00:00Z"}}}
	{"event":"activation_seen"}
	= foc_confirmed, account validated, due 2026-02-19 11:00 America/Chicago (17:00Z)

# One number fails while the other is with the new carrier: the cutover stays.
new order
is foc-date-confirmed | due=2026-03-03T17:00:00Z ->
	{"event":"advanced","to":"draft"}
	{"event":"loa_signed","loa":{"version":"telnyx:64ffb720-04c7-455b-92d6-20fcca92e935","signed":"2026-02-01T10:07:15Z"}}
	{"event":"advanced","to":"validating"}
	{"event":"advanced","to":"submitted"}
	{"event":"account_checked","state":"validated"}
	{"event":"foc_received","foc":{"version":"2026-03-03T17:00:00Z","due":{"local":"2026-03-03T11:00:00","zone":"America/Chicago","utc":"2026-03-03T17:00:00Z"}}}
	= foc_confirmed, account validated, due 2026-03-03 11:00 America/Chicago (17:00Z)
tell {"event":"arm_started","cutover":"c-1","revision":"r1","purpose":"port_in","foc":"2026-03-03T17:00:00Z"} ->
	= foc_confirmed, account validated, due 2026-03-03 11:00 America/Chicago (17:00Z), cutover arming
tell {"event":"arm_committed","revision":"r1"} ->
	= armed, account validated, due 2026-03-03 11:00 America/Chicago (17:00Z), cutover armed
is foc-date-confirmed | 0=Active | 1=Failed ->
	{"event":"activation_seen","numbers":["+12025550100"]}
	but: telnyx: Failed: +12025550101 was not activated; the cutover continues because other numbers are already active
	= armed, account validated, due 2026-03-03 11:00 America/Chicago (17:00Z), cutover armed
is exception | fault=PASSCODE_PIN_INVALID:Invalid PIN ->
	but: telnyx: PASSCODE_PIN_INVALID: Invalid PIN; correct the PIN; telnyx: Failed: +12025550101 was not activated; the cutover continues because other numbers are already active
	= armed, account validated, due 2026-03-03 11:00 America/Chicago (17:00Z), cutover armed
is foc-date-confirmed | due=2026-03-05T17:00:00Z ->
	but: telnyx: Failed: +12025550101 was not activated; the cutover continues because other numbers are already active
	= armed, account validated, due 2026-03-03 11:00 America/Chicago (17:00Z), cutover armed
tell {"event":"cutover_flipped","revision":"r1","at":"2026-03-03T17:00:01Z"} ->
	= partially_active, account validated, due 2026-03-03 11:00 America/Chicago (17:00Z), cutover flipped
is exception | fault=SV_CONFLICT:SV in conflict ->
	but: telnyx: SV_CONFLICT: SV in conflict; telnyx: Failed: +12025550101 was not activated; the cutover continues because other numbers are already active
	= partially_active, account validated, due 2026-03-03 11:00 America/Chicago (17:00Z), cutover flipped
is ported | 1=Active ->
	{"event":"activation_seen","numbers":["+12025550101"]}
	= ported, account validated, due 2026-03-03 11:00 America/Chicago (17:00Z), cutover flipped
