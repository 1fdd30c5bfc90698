# Asterisk or FreePBX with PJSIP: uri: "sip:pbx.example.com".
#
# Documented: the endpoint is identified by source address, by a header, or by digest
# credentials (auth). The Request-URI user is the extension in the endpoint's context.
# Assumed: inbound routes match 10-digit DIDs, as is customary with FreePBX in North
# America. Set number_format if yours match another form.
egress:
  number_format: national
  to_uri: request_uri
