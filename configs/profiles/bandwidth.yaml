# Bandwidth inbound voice.
#
# Documented: the Final Destination URI, set per location or number, is used after
# all routes have failed. The number format and user part rewriting are configured
# per number. Bandwidth assigns each customer a pair of source addresses, so this
# profile has no address list; add both to the trunk's sources
# (https://support.bandwidth.com/hc/en-us/articles/204138866).
# Assumed, not yet verified with live traffic: 408 and 5xx count as failures, To
# still contains the number when the user part is rewritten, and national numbers
# belong to the trunk's default_country. No Bandwidth-specific headers are known.
name: bandwidth
called: [ request_uri, to ]
number_format: any
translate: outcomes
retries_on: [ 408, 500, 502, 503, 504 ]
late_2xx: ack_bye
headers:
  # Do not reveal internal host names, software versions or addresses to the carrier.
  strip_upstream: [ Server, User-Agent, Warning, Organization, Error-Info, Remote-Party-ID, Diversion, History-Info,
                    P-Asserted-Identity, P-Charge-Info, P-Charging-Vector, P-Charging-Function-Addresses,
                    P-Access-Network-Info, P-Visited-Network-ID, P-User-Database, "X-*" ]
outcomes:
  gateways_failed: { code: 503 }
