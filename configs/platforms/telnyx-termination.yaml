# PSTN calls through Telnyx SIP trunking.
#
# Documented: calls are authenticated by credentials (auth), source address, token or tech
# prefix (uri: "sip:1234{destination}@sip.telnyx.com"). A caller ID that the account does
# not own is accepted only if the Diversion header contains one of the account's numbers
# and an inbound call to that number is active.
# Assumed: X-Telnyx-Username is required with credentials, as third-party guides report.
# Telnyx honors the Privacy header, so it is safe to send it withheld caller IDs.
uri: "sip:sip.telnyx.com"
username_header: X-Telnyx-Username
egress:
  to_uri: request_uri
  forwarding_header: diversion
  trusted: true
