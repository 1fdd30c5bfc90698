# Telnyx SIP connection, inbound.
#
# Documented: 404, 486 and 603 end the call, and 603 specifically means "do not retry".
# After 408, 480, 503, 504 or a transport error, Telnyx tries the next route, and then
# retries all routes from its second address
# (https://developers.telnyx.com/docs/voice/sip-trunking/routing/failover-and-retries).
# For a host name with multiple SRV records, only 503 triggers failover to the next record
# (https://github.com/team-telnyx/knowledge-base).
# Depending on the connection's settings, the called number is +E.164, E.164 without a
# plus sign, a national number or a username. Headers use compact names by default. A
# route is considered down if it does not send 100 Trying within about 3 seconds.
# Assumed: To contains the number when the Request-URI contains a username, and unlisted
# codes, such as 500, end the call. No header is known to stay the same across retries.
name: telnyx
called: [ request_uri, to ]
number_format: any
translate: outcomes
retries_on: [ 408, 480, 503, 504 ]
late_2xx: ack_bye
# United States, Europe, Australia, Canada, Asia (https://sipdev.telnyx.com) and Middle East. Each region has
# two addresses, and a connection's calls come from both.
sources: [ 192.76.120.10, 64.16.250.10, 185.246.41.140, 185.246.41.141, 103.115.244.145, 103.115.244.146,
           192.76.120.31, 64.16.250.13, 103.115.244.158, 103.115.244.159, 185.246.42.128, 185.246.42.129 ]
sources_as_of: 2026-10-03
headers:
  strip_trusted: [ "X-Twilio-*", "X-PH-*", "X-Plivo-*" ]
  # Do not reveal internal host names, software versions or addresses to the carrier.
  strip_upstream: [ Server, User-Agent, Warning, Organization, Error-Info, Remote-Party-ID, Diversion, History-Info,
                    P-Asserted-Identity, P-Charge-Info, P-Charging-Vector, P-Charging-Function-Addresses,
                    P-Access-Network-Info, P-Visited-Network-ID, P-User-Database, "X-*" ]
outcomes:
  no_answer:       { code: 603 }
  loop:            { code: 603 }
  gateways_failed: { code: 503 }
