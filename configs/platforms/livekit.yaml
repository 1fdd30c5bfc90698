# LiveKit SIP: uri: "sip:PROJECT.sip.livekit.cloud", or your own server.
#
# Documented: the inbound trunk is matched by the number in the To header. Source addresses
# and digest credentials are optional. headers_to_attributes can map X- headers to
# participant attributes.
# Assumed: LiveKit Cloud accepts its own host name in the To header.
egress:
  to_uri: request_uri
  headers_add: { X-Customer: "{customer}" }
