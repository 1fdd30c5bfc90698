# Plivo Zentrunk, inbound.
#
# Documented: a trunk has a primary URI and a fallback URI that is used if the primary
# does not respond. Each can have a password (set digest on the trunk). PRACK, INFO and
# NOTIFY are not supported (https://www.plivo.com/docs/sip-trunking). Custom headers
# start with X-PH-. The STIR/SHAKEN result is in both X-Plivo-Stir-Verification and the
# verstat parameter of P-Asserted-Identity.
# Assumed, not yet verified with live traffic: 408 and 5xx trigger the fallback just as
# a timeout does, the called number starts with the country code (with or without a
# plus sign), and To contains the same number.
name: plivo
called: [ request_uri, to ]
number_format: digits
translate: outcomes
retries_on: [ 408, 500, 502, 503, 504 ]
late_2xx: ack_bye
# California, Virginia, Frankfurt, Sao Paulo, Sydney, Singapore, India. Signaling and media can come from
# any of these regions (https://www.plivo.com/docs/sip-trunking).
sources: [ 13.52.9.0/25, 216.120.187.128/26, 18.214.109.128/25, 18.215.142.0/26, 204.89.148.128/26, 3.120.121.128/26,
           18.228.70.64/26, 54.233.191.0/27, 13.238.202.192/26, 18.136.1.128/26, 204.89.149.128/27,
           15.207.90.192/31, 204.89.151.128/27, 204.89.151.160/27 ]
sources_as_of: 2026-10-03
headers:
  strip_trusted: [ "X-Twilio-*", "X-Telnyx-*" ]
  # Do not reveal internal host names, software versions or addresses to the carrier.
  strip_upstream: [ Server, User-Agent, Warning, Organization, Error-Info, Remote-Party-ID, Diversion, History-Info,
                    P-Asserted-Identity, P-Charge-Info, P-Charging-Vector, P-Charging-Function-Addresses,
                    P-Access-Network-Info, P-Visited-Network-ID, P-User-Database, "X-*" ]
outcomes:
  gateways_failed: { code: 503 }
