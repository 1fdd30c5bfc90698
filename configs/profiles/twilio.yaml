# Twilio Elastic SIP Trunking, origination (calls from Twilio to the edge).
#
# Documented: the Request-URI is sip:+E164@host. X-Twilio-CallSid stays the same when a
# call is retried. Diversion contains the dialed number itself, so it does not indicate
# a forwarded call. A blocked caller ID appears as +266696687 (ANONYMOUS on a keypad) or
# a similar number. BYE carries Reason: Q.850. In-dialog requests must follow two
# Record-Route headers. If an origination URI responds late, fails or sends an invalid
# response, Twilio tries the next one (error 32011).
# Assumed, not yet verified with live traffic: 408 and 5xx count as failures, and other
# 4xx and 6xx responses end the call.
name: twilio
called: [ request_uri ]
number_format: digits
translate: outcomes
retries_on: [ 408, 500, 502, 503, 504 ]
late_2xx: ack_bye
merge_key: X-Twilio-CallSid
forwarding_token: X-Twilio-CallToken
# Virginia, Oregon, Ireland, Frankfurt, Tokyo, Singapore, Sydney, Sao Paulo. Calls can come from any region
# (https://www.twilio.com/docs/sip-trunking/ip-addresses).
sources: [ 54.172.60.0/30, 54.244.51.0/30, 54.171.127.192/30, 35.156.191.128/30,
           54.65.63.192/30, 54.169.127.128/30, 54.252.254.64/30, 177.71.206.192/30 ]
sources_as_of: 2026-09-03
headers:
  strip_trusted: [ "X-Telnyx-*", "X-PH-*", "X-Plivo-*" ]
  # Do not reveal internal host names, software versions or addresses to the carrier.
  strip_upstream: [ Server, User-Agent, Warning, Organization, Error-Info, Remote-Party-ID, Diversion, History-Info,
                    P-Asserted-Identity, P-Charge-Info, P-Charging-Vector, P-Charging-Function-Addresses,
                    P-Access-Network-Info, P-Visited-Network-ID, P-User-Database, "X-*" ]
outcomes:
  gateways_failed: { code: 503 }
