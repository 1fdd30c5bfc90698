# A destination number is dialed through the route's gateways, also after the port.
route pstn legacy target=pstn_same_tn gateways=p1
default legacy pstn
number +12025550143 porting_state=activating routing_authority=legacy legacy_destination=+12025550177
10:00:00 +-0.5ms -> route legacy via=p1 destination=+12025550177 because=record_over_state
# Without an allow list: no premium-rate number, no other country, no URI.
number +12025550144 routing_authority=legacy legacy_destination=+19005550100
10:00:00 +-0.5ms -> refuse retry_elsewhere because=destination_refused
number +12025550145 routing_authority=legacy legacy_destination=+18765550100
10:00:00 +-0.5ms -> refuse retry_elsewhere because=destination_refused
number +12025550146 routing_authority=legacy legacy_destination=sip:pbx.example
10:00:00 +-0.5ms -> refuse retry_elsewhere because=destination_refused
# A URI bypasses the gateways, so the route needs none.
route pbx legacy allow=pbx.example
number +12025550147 routing_authority=legacy legacy_route=pbx legacy_destination=sip:a.pbx.example
10:00:00 +-0.5ms -> route legacy via=- destination=sip:a.pbx.example because=record
# The shadow number of the first record now forwards back to it.
number +12025550177 routing_authority=legacy legacy_destination=+12025550143
10:00:00 +-0.5ms -> refuse loop because=destination_loop
