# A trunk of which nothing is known but that it speaks SIP. Codes follow the
# RFCs; every other shipped profile starts from this one and says what differs.
name: generic

# Where the called number is. The first place that names a number wins.
called: [ request_uri, to ]

# How digits without a plus are read: any (as the dialling plan of the trunk's
# default_country explains them), digits (country code first).
number_format: any

# keep: a gateway's final keeps its code (600 stays 600), except 3xx, 401, 407
# and 503, which never go upstream. outcomes: it becomes the code below.
translate: keep

# Finals after which this upstream tries another route. Unknown here.
retries_on: []

# RFC 3261 section 16.7: every 2xx is forwarded.
late_2xx: forward

# Two deliveries of one call are told by Call-ID, From tag and CSeq alone.
merge_key: ""

headers:
  # What an untrusted sender claims about identity and history goes no further
  # (RFC 3325 section 5), and its private headers say nothing to us. Identity
  # carries its own signature, and an intermediate provider must pass it on
  # unaltered (47 CFR 64.6302).
  strip_untrusted: [ P-Asserted-Identity, P-Preferred-Identity, Remote-Party-ID, Diversion,
                     History-Info, P-Charge-Info, P-Charging-Vector, P-Charging-Function-Addresses,
                     P-Access-Network-Info, P-Visited-Network-ID, P-Called-Party-ID, P-User-Database, "X-*" ]
  # Providers' own headers are believed only on that provider's trunk.
  strip_trusted: [ "X-Twilio-*", "X-Telnyx-*", "X-PH-*", "X-Plivo-*" ]
  strip_gateway: [ P-Charging-Function-Addresses, P-User-Database ]
  # RFC 3325 section 5: identity and charging stay inside. All else passes, as
  # a proxy should let it; a trunk with hide: true loses Server, Warning and
  # whatever else tells of the inside as well.
  strip_upstream: [ P-Asserted-Identity, P-Charge-Info, P-Charging-Vector, P-Charging-Function-Addresses,
                    P-Access-Network-Info, P-Visited-Network-ID, P-User-Database ]

outcomes:
  # 404 is certain: it is said only out of a fresh table.
  not_ours:        { code: 404, cause: 1 }
  # 503 without Retry-After: this call elsewhere, the next one here again.
  retry_elsewhere: { code: 503, cause: 41 }
  busy:            { code: 486, cause: 17 }
  declined:        { code: 603, cause: 21 }
  # 480 rather than 408, which most senders take for a dead route.
  no_answer:       { code: 480, cause: 19 }
  blocked:         { code: 603, cause: 21 }
  loop:            { code: 482, cause: 25 }
  trunk_limit:     { code: 503, cause: 34 }
  # The number is busy, whichever way one comes to it.
  number_limit:    { code: 486, cause: 17 }
  overload:        { code: 503, cause: 42, retry_after: 5s }
  draining:        { code: 503, cause: 41, retry_after: 30s }
  # RFC 3261 section 16.7 step 6: where a 503 was all that came, 500 is sent.
  gateways_failed: { code: 500, cause: 38 }
  canceled:        { code: 487, cause: 16 }
