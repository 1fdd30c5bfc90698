# What the records say.
forget +12025550100
record +12025550101 number_type=mobile routing_authority=speakops porting_state=settled customer_assignment=ajax losing_provider=south underlying_carrier=bell
record +12025550102 customer_assignment= underlying_carrier=verizon override=2026-03-03T17:00:00Z
in cutover c-9 +12025550101
in cutover c-1 +12025550102
in order o-9 +12025550102
lint ->
	error number_unknown: No number record (1: +12025550100). Check for a typo, or create the record by planning again with --create-records
	error number_type_differs (mobile): The number record has number_type mobile, but the order has local (1: +12025550101). Correct the record, or move the number to a separate order
	error number_in_cutover (c-9): Already in active cutover c-9 (1: +12025550101). Cancel that cutover, or wait until it settles
	error number_in_order (o-9): Already in order o-9 (1: +12025550102). Remove the number from one of the two orders
	error authority_contradicts (speakops): The number record has routing_authority speakops, but the cutover moves numbers from legacy (1: +12025550101). Correct the record, or wait for the number's previous cutover to settle
	error state_contradicts (settled): The number record has porting_state settled, but the order has foc_confirmed (1: +12025550101). Wait for the record to update, or check for another order: cutoverctl history NUMBER
	error customer_missing: The number is not assigned to a customer (1: +12025550102). Assign one: cutoverctl numbers set NUMBER customer_assignment=CUSTOMER
	error customer_differs (ajax): The number is assigned to customer ajax, but the order is for acme (1: +12025550101). Verify who owns the number before porting it
	warning losing_provider_differs (south): The number record lists provider south, but the order's losing provider is north (1: +12025550101). Confirm the current provider; an LSR sent to the wrong provider will be rejected
	warning carriers_mixed: The numbers have different underlying carriers: bell, verizon. Expect the order to be split, with one FOC date per carrier
	warning override_in_window (force_legacy): A force_legacy override takes precedence over the cutover during its window (set by cyd, expires 2026-03-03T17:00:00Z, reason "test") (1: +12025550102). Let the override expire before the window opens, or end it: cutoverctl override end NUMBER
