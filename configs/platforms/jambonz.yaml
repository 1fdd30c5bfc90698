# jambonz: uri: "sip:ACCOUNT.sip.example.com", the account's SIP realm.
#
# Documented: the account is chosen by the Request-URI host. A source address that is not a
# configured carrier gets a digest challenge; in that case, set auth.
# Assumed: numbers are provisioned with the plus sign.
egress:
  to_uri: request_uri
  headers_add: { X-Customer: "{customer}" }
