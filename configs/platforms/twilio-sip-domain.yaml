# Twilio SIP Domain (Programmable Voice): uri: "sip:NAME.sip.twilio.com".
#
# Documented: the Request-URI host must be the domain. Calls are authenticated by an IP
# access control list or a credential list (auth). A domain accepts either SRTP only or RTP
# only: with Secure Media enabled, add ;transport=tls and set egress.srtp to required.
# Assumed: the To header must contain the domain too.
egress:
  to_uri: request_uri
  headers_add: { X-Customer: "{customer}" }
