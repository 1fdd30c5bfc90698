# PSTN calls through Twilio Elastic SIP Trunking: uri: "sip:NAME.pstn.twilio.com".
#
# Documented: the Request-URI host must be the trunk's termination URI, and numbers are
# E.164. Calls are authenticated by an IP access control list or a credential list (auth).
# A caller ID that the account does not own fails with error 32204, unless the call includes
# the inbound call's X-Twilio-CallToken (a beta feature). The twilio profile forwards that header.
# Assumed: Twilio honors the Privacy header, so it is safe to send it withheld caller IDs.
egress:
  to_uri: request_uri
  forwarding_header: diversion
  trusted: true
