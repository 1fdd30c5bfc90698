# ElevenLabs Agents.
#
# Documented: calls must use TCP or TLS, and the number must be written exactly as it was
# imported. Digest credentials (auth) are optional but recommended. In-dialog requests must
# go to the host name in the Contact header.
# Assumed: numbers were imported with the plus sign, the host is the global one below, and
# the To header must match the Request-URI.
uri: "sip:sip.rtc.elevenlabs.io"
transport: tcp
egress:
  to_uri: request_uri
  headers_add: { X-Customer: "{customer}" }
