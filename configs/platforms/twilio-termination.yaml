# PSTN calls through Twilio Elastic SIP Trunking: uri: "sip:NAME.pstn.twilio.com".
#
# Documented: the Request-URI host must be the trunk's termination URI, and numbers are
# E.164. Calls are authenticated by an IP access control list or a credential list (auth).
# A caller ID that the account does not own fails with error 32204, unless the call carries
# the X-Twilio-CallToken of the inbound call (a beta feature); the twilio profile passes it.
# Assumed: Twilio honors Privacy, so it may receive the number of a caller who withholds it.
egress:
  to_uri: request_uri
  forwarding_header: diversion
  trusted: true
