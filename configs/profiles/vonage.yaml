# Vonage SIP trunking, inbound.
#
# What to enter there. For a SIP trunk the name of the edge alone, without sip: and
# user: the dialled number is put before it. Under "Forward to SIP" of a number the
# user part is sent as it is entered, so enter each number with its own, and the
# second edge behind a comma:
#   sip:12025550110@edge-1.example.com;timeout=2000,sip:12025550110@edge-2.example.com
# Known: any 5xx makes it try the next URI, and so does silence for 5 s, or what
# timeout= says in milliseconds, 2000 at least; with ;transport=tls it comes over TLS
# (https://developer.nexmo.com/voice/sip/overview). Numbers are E.164; codecs
# PCMA, PCMU, iLBC, G729, G722, Speex16.
# Assumed, to be settled by a live trial: that the URIs of a SIP trunk are tried
# in the same way, that the plus may be missing, and that 408 and 4xx otherwise end
# the call.
name: vonage
called: [ request_uri ]
number_format: digits
translate: outcomes
retries_on: [ 500, 501, 502, 503, 504, 505, 513, 580 ]
late_2xx: ack_bye
# All regions (https://docs.cloud.google.com/contact-center/ccai-platform/docs/byoc-ip-allow-list).
# That page lists 216.147.0.0/18 and 168.100.64.0/18 for media only, but others cite
# Vonage for them as SIP sources too. Add them if calls come from unknown sources.
sources: [ 216.147.0.1, 216.147.0.2, 216.147.1.1, 216.147.1.2, 216.147.2.1, 216.147.2.2,
           216.147.3.1, 216.147.3.2, 216.147.4.1, 216.147.4.2, 216.147.5.1, 216.147.5.2 ]
sources_as_of: 2026-10-03
headers:
  # Names, versions and addresses of what lies behind the edge are no carrier's business.
  strip_upstream: [ Server, User-Agent, Warning, Organization, Error-Info, Remote-Party-ID, Diversion, History-Info,
                    P-Asserted-Identity, P-Charge-Info, P-Charging-Vector, P-Charging-Function-Addresses,
                    P-Access-Network-Info, P-Visited-Network-ID, P-User-Database, "X-*" ]
outcomes:
  gateways_failed: { code: 503 }
