# FreeSWITCH: uri: "sip:fs.example.com:5080".
#
# Documented: the default external profile listens on port 5080 with auth-calls=false. The
# internal profile challenges every call, so set auth if you use it.
# Assumed: the public dialplan matches destination_number with the plus sign.
egress:
  to_uri: request_uri
  headers_add: { X-Customer: "{customer}" }
