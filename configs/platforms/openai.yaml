# OpenAI Realtime API, also on Azure: uri: "sip:proj_ID@sip.api.openai.com".
#
# Documented: the user part is the project ID, and the transport is TLS. The
# realtime.call.incoming webhook lists the INVITE's headers.
# Assumed: the To header must contain the project ID too, and SRTP is optional. The called
# number therefore appears only in X-Called-Number.
transport: tls
requires_user: true
egress:
  to_uri: request_uri
  headers_add: { X-Called-Number: "{number}", X-Customer: "{customer}" }
