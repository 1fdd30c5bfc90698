# The default profile, for any SIP trunk. Response codes follow the RFCs. The other
# built-in profiles inherit from this one and list only their differences.
name: generic

# Where to find the called number. The first field that contains a number is used.
called: [ request_uri, to ]

# How to parse numbers without a plus sign: any (use the dial plan of the trunk's
# default_country) or digits (country code first).
number_format: any

# How to report a gateway's final response code to the trunk.
#   keep: pass the code through (600 stays 600). 3xx, 401, 407 and 503 are never sent upstream.
#   outcomes: map the code to one of those under outcomes below.
translate: keep

# Responses that make the carrier try another route. Unknown for a generic trunk.
retries_on: []

# RFC 3261 section 16.7: every 2xx is forwarded.
late_2xx: forward

# Duplicate deliveries of a call are detected only by Call-ID, From tag and CSeq.
merge_key: ""

headers:
  # Remove identity, history and private headers from untrusted senders (RFC 3325
  # section 5). The STIR/SHAKEN Identity header is kept: it is signed, and an
  # intermediate provider must pass it on unaltered (47 CFR 64.6302).
  strip_untrusted: [ P-Asserted-Identity, P-Preferred-Identity, Remote-Party-ID, Diversion,
                     History-Info, P-Charge-Info, P-Charging-Vector, P-Charging-Function-Addresses,
                     P-Access-Network-Info, P-Visited-Network-ID, P-Called-Party-ID, P-User-Database, "X-*" ]
  # Provider-specific headers are accepted only on that provider's trunk.
  strip_trusted: [ "X-Twilio-*", "X-Telnyx-*", "X-PH-*", "X-Plivo-*" ]
  strip_gateway: [ P-Charging-Function-Addresses, P-User-Database ]
  # Identity and charging headers stay inside the trust domain (RFC 3325 section 5). Other
  # headers pass through. For a trunk with hide: true, Server, Warning and other headers
  # that reveal the internal network are also removed.
  strip_upstream: [ P-Asserted-Identity, P-Charge-Info, P-Charging-Vector, P-Charging-Function-Addresses,
                    P-Access-Network-Info, P-Visited-Network-ID, P-User-Database ]

outcomes:
  # 404 is definitive, so it is sent only when the number table is up to date.
  not_ours:        { code: 404, cause: 1 }
  # 503 without Retry-After: the carrier reroutes this call but keeps sending new ones.
  retry_elsewhere: { code: 503, cause: 41 }
  busy:            { code: 486, cause: 17 }
  declined:        { code: 603, cause: 21 }
  # 480 rather than 408, which most carriers treat as a failed route.
  no_answer:       { code: 480, cause: 19 }
  blocked:         { code: 603, cause: 21 }
  loop:            { code: 482, cause: 25 }
  trunk_limit:     { code: 503, cause: 34 }
  # 486 because the number would be busy on any other route too.
  number_limit:    { code: 486, cause: 17 }
  overload:        { code: 503, cause: 42, retry_after: 5s }
  draining:        { code: 503, cause: 41, retry_after: 30s }
  # RFC 3261 section 16.7 step 6: send 500 if the only responses were 503.
  gateways_failed: { code: 500, cause: 38 }
  canceled:        { code: 487, cause: 16 }
