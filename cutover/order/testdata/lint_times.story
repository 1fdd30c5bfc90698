# Clocks in Chicago skip an hour on 2026-03-08 and show one twice on 2026-11-01.
entered plan.at 2026-03-08 02:30 America/Chicago ->
	clocks in America/Chicago skip 2026-03-08T02:30:00 because of a time change; use 2026-03-08T01:30:00-06:00 (2026-03-08T07:30:00Z) or 2026-03-08T03:30:00-05:00 (2026-03-08T08:30:00Z)
entered plan.at 2026-11-01T01:30 America/Chicago ->
	clocks in America/Chicago repeat 2026-11-01T01:30:00 because of a time change; use 2026-11-01T01:30:00-05:00 (2026-11-01T06:30:00Z) or 2026-11-01T01:30:00-06:00 (2026-11-01T07:30:00Z)
entered plan.at 2026-11-01T01:30:00-06:00 America/Chicago ->
	2026-11-01 01:30 America/Chicago (07:30Z)
entered plan.at 2026-11-01T01:30:00-07:00 America/Chicago ->
	2026-11-01T01:30:00-07:00 has the wrong UTC offset for America/Chicago; omit the offset, or use 2026-11-01T01:30:00-05:00 (2026-11-01T06:30:00Z) or 2026-11-01T01:30:00-06:00 (2026-11-01T07:30:00Z)
entered plan.at 2026-11-01T01:30 America/Chicgo ->
	the time zone "America/Chicgo" is unknown; use an IANA name such as America/Chicago, and check that tzdata is installed
entered plan.at 2026-11-01T01:30 ->
	2026-11-01T01:30 has no time zone; add an IANA time zone, such as America/Chicago, Europe/Berlin or UTC
entered plan.at 2026-11-31T01:30 America/Chicago ->
	"2026-11-31T01:30" is not a valid date and time; use a date, time and time zone, such as 2026-03-03T10:00 America/Chicago
entered plan.at 2026-11-01 ->
	"2026-11-01" is not a valid date and time; use a date, time and time zone, such as 2026-03-03T10:00 America/Chicago
# Lord Howe moves by half an hour, and Samoa left out a day.
entered plan.at 2026-10-04T02:15 Australia/Lord_Howe ->
	clocks in Australia/Lord_Howe skip 2026-10-04T02:15:00 because of a time change; use 2026-10-04T01:45:00+10:30 (2026-10-03T15:15:00Z) or 2026-10-04T02:45:00+11:00 (2026-10-03T15:45:00Z)
entered plan.at 2011-12-30T12:00 Pacific/Apia ->
	clocks in Pacific/Apia skip 2011-12-30T12:00:00 because of a time change; use 2011-12-29T12:00:00-10:00 (2011-12-29T22:00:00Z) or 2011-12-31T12:00:00+14:00 (2011-12-30T22:00:00Z)
entered plan.at 2026-03-03 11:00 America/Chicago ->
	2026-03-03 11:00 America/Chicago (17:00Z)
lint ->
	nothing
# Chicago's rules change overnight.
zone America/Chicago is America/New_York
lint ->
	error wall_time_moved (window_open): The time zone rules changed: 2026-03-03T10:00:00 America/Chicago was 2026-03-03T16:00:00Z when it was entered, and is now 2026-03-03T15:00:00Z. Enter the time again, and notify everyone involved
	error wall_time_moved (window_close): The time zone rules changed: 2026-03-03T14:00:00 America/Chicago was 2026-03-03T20:00:00Z when it was entered, and is now 2026-03-03T19:00:00Z. Enter the time again, and notify everyone involved
	error wall_time_moved (at): The time zone rules changed: 2026-03-03T11:00:00 America/Chicago was 2026-03-03T17:00:00Z when it was entered, and is now 2026-03-03T16:00:00Z. Enter the time again, and notify everyone involved
	error wall_time_moved (foc.due): The time zone rules changed: 2026-03-03T11:00:00 America/Chicago was 2026-03-03T17:00:00Z when it was entered, and is now 2026-03-03T16:00:00Z. Enter the time again, and notify everyone involved
zone America/Chicago is America/Chicago
plan window_close={"local":"2026-03-08T02:30:00","zone":"America/Chicago","utc":"2026-03-08T08:30:00Z"}
lint ->
	error wall_time_wrong (window_close): Clocks in America/Chicago skip 2026-03-08T02:30:00 because of a time change. Use 2026-03-08T01:30:00-06:00 (2026-03-08T07:30:00Z) or 2026-03-08T03:30:00-05:00 (2026-03-08T08:30:00Z)
	warning window_long (window_close): The window is 112h30m0s long. Limit the window to the hours when operators are available
