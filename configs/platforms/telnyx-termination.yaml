# PSTN calls through Telnyx SIP trunking.
#
# Documented: calls are authenticated by credentials (auth), source address, token or tech
# prefix (uri: "sip:1234{destination}@sip.telnyx.com"). A caller ID that the account does
# not own is accepted only with a Diversion header that names the account's number, while
# the inbound call to that number is active.
# Assumed: X-Telnyx-Username is needed with credentials, as third-party guides report, and
# Telnyx honors Privacy, so it may receive the number of a caller who withholds it.
uri: "sip:sip.telnyx.com"
username_header: X-Telnyx-Username
egress:
  to_uri: request_uri
  forwarding_header: diversion
  trusted: true
