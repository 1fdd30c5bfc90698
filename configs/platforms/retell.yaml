# Retell.
#
# Documented: the user part is the imported number, and TCP is the recommended transport.
# Assumed: the To header must match the Request-URI.
uri: "sip:sip.retellai.com"
transport: tcp
egress:
  to_uri: request_uri
  headers_add: { X-Customer: "{customer}" }
