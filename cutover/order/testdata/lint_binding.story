# Where the gaining carrier will deliver the calls.
binding {"connections":["1"]}
lint ->
	nothing
binding {"connections":["1"],"expected":["1","2"]}
lint ->
	nothing
binding {"connections":["1","3"],"unbound":2,"expected":["1","2"]}
lint ->
	warning connection_missing (carrier_order): The carrier's order has no SIP connection for 2 of the numbers, so their calls will not reach the edge after the port. Assign a SIP connection in the carrier's portal
	warning connection_unexpected (3): The carrier will deliver calls to this SIP connection, but the edges are configured for 1, 2. Change the connection in the carrier's portal, or add it to the connections list in carriers.accounts
