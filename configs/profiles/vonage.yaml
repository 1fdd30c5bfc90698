# Vonage SIP trunking, inbound.
#
# Setup at Vonage: for a SIP trunk, enter only the edge's host name, without sip: or a
# user part, because Vonage adds the dialed number. A number's "Forward to SIP" setting
# sends the user part exactly as entered, so include that number in the URI. Add a
# second edge after a comma:
#   sip:12025550110@edge-1.example.com;timeout=2000,sip:12025550110@edge-2.example.com
# Documented: Vonage tries the next URI after any 5xx, or after 5 seconds with no response
# (set timeout= in milliseconds, minimum 2000). Add ;transport=tls to use TLS
# (https://developer.nexmo.com/voice/sip/overview). Numbers are E.164. Codecs:
# PCMA, PCMU, iLBC, G729, G722, Speex16.
# Assumed, not yet verified with live traffic: a SIP trunk's URIs fail over in the same
# way, the plus sign may be missing, and 408 and other 4xx responses end the call.
name: vonage
called: [ request_uri ]
number_format: digits
translate: outcomes
retries_on: [ 500, 501, 502, 503, 504, 505, 513, 580 ]
late_2xx: ack_bye
# All regions (https://docs.cloud.google.com/contact-center/ccai-platform/docs/byoc-ip-allow-list).
# That page lists 216.147.0.0/18 and 168.100.64.0/18 for media only, but other sources list
# them for SIP signaling too. Add them if Vonage calls show up as unknown sources.
sources: [ 216.147.0.1, 216.147.0.2, 216.147.1.1, 216.147.1.2, 216.147.2.1, 216.147.2.2,
           216.147.3.1, 216.147.3.2, 216.147.4.1, 216.147.4.2, 216.147.5.1, 216.147.5.2 ]
sources_as_of: 2026-10-03
headers:
  # Do not reveal internal host names, software versions or addresses to the carrier.
  strip_upstream: [ Server, User-Agent, Warning, Organization, Error-Info, Remote-Party-ID, Diversion, History-Info,
                    P-Asserted-Identity, P-Charge-Info, P-Charging-Vector, P-Charging-Function-Addresses,
                    P-Access-Network-Info, P-Visited-Network-ID, P-User-Database, "X-*" ]
outcomes:
  gateways_failed: { code: 503 }
