# ElevenLabs Agents.
#
# Documented: the number must be written exactly as it was imported, over TCP or TLS.
# Digest credentials (auth) are optional but recommended. The Contact names a server by
# host name, and in-dialog requests must go there.
# Assumed: numbers were imported with the plus sign, the host is the global one below, and
# the To header must match the Request-URI.
uri: "sip:sip.rtc.elevenlabs.io"
transport: tcp
egress:
  to_uri: request_uri
  headers_add: { X-Customer: "{customer}" }
