# Twilio Elastic SIP Trunking, origination (calls from Twilio to us).
#
# Known: the Request-URI is sip:+E164@host; X-Twilio-CallSid is equal in both
# deliveries when a call is retried; Diversion names the dialled number itself,
# so it is no sign of a forwarded call; a withheld caller is +266696687, which is
# ANONYMOUS on a keypad, or another of the kind; BYE carries Reason: Q.850;
# requests must follow two Record-Routes. A late, failing or invalid answer of
# one origination URI makes Twilio try the next (error 32011).
# Assumed, to be settled by a live trial: which codes count as failing (taken
# here: 408 and 5xx), and that 4xx and 6xx otherwise end the call.
name: twilio
called: [ request_uri ]
number_format: digits
translate: outcomes
retries_on: [ 408, 500, 502, 503, 504 ]
late_2xx: ack_bye
merge_key: X-Twilio-CallSid
forwarding_token: X-Twilio-CallToken
# Virginia, Oregon, Ireland, Frankfurt, Tokyo, Singapore, Sydney, Sao Paulo: calls may come from any of them
# (https://www.twilio.com/docs/sip-trunking/ip-addresses).
sources: [ 54.172.60.0/30, 54.244.51.0/30, 54.171.127.192/30, 35.156.191.128/30,
           54.65.63.192/30, 54.169.127.128/30, 54.252.254.64/30, 177.71.206.192/30 ]
sources_as_of: 2026-09-03
headers:
  strip_trusted: [ "X-Telnyx-*", "X-PH-*", "X-Plivo-*" ]
  # Names, versions and addresses of what lies behind the edge are no carrier's business.
  strip_upstream: [ Server, User-Agent, Warning, Organization, Error-Info, Remote-Party-ID, Diversion, History-Info,
                    P-Asserted-Identity, P-Charge-Info, P-Charging-Vector, P-Charging-Function-Addresses,
                    P-Access-Network-Info, P-Visited-Network-ID, P-User-Database, "X-*" ]
outcomes:
  gateways_failed: { code: 503 }
