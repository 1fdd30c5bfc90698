# Vapi: uri: "sip:CREDENTIAL_ID.sip.vapi.ai" for your own numbers, or
# "sip:NAME@sip.vapi.ai" for a Vapi SIP address.
#
# Documented: with your own numbers, the call must come from an address listed in the
# credential. Calls from other addresses are rejected with 401.
# Assumed: the To header must match the Request-URI.
egress:
  to_uri: request_uri
  headers_add: { X-Customer: "{customer}" }
