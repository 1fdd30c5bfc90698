# The billing number.
order scope="partial"
lint ->
	error billing_number_in_partial (billing_number): This partial port includes the BTN. Porting the BTN may disconnect the numbers that stay on the account (1: +12025550100). Set a new BTN with --new-btn (new_billing_number in a file), or remove the BTN from the order
order new_billing_number="+12025550190"
lint ->
	nothing
order new_billing_number=null
order billing_number="+12025550199"
lint ->
	nothing
order scope="full"
lint ->
	warning billing_number_left_behind (billing_number): This full port does not include the BTN (1: +12025550199). Add the BTN to the order, or accept this warning if it is not a working number
# Numbers of the same account.
customer +12025550103 losing_provider=north
customer +12025550104 current_serving_provider=north
customer +12025550105 losing_provider=south
customer +12025550106 losing_provider=north routing_authority=speakops
lint ->
	error siblings_left_behind (north): A full port closes the account at north, but some numbers on that account are not in the order (2: +12025550103, +12025550104). Add them to the order, or change the order to a partial port
	warning billing_number_left_behind (billing_number): This full port does not include the BTN (1: +12025550199). Add the BTN to the order, or accept this warning if it is not a working number
order scope="partial"
lint ->
	warning siblings_stay (north): Some of the customer's numbers stay with north (2: +12025550103, +12025550104). Confirm with the losing provider that those numbers stay in service
# A block with a hole.
order numbers=["+12025550100 - +12025550147","+12025550149 - +12025550199"]
order billing_number=null
lint ->
	error number_unknown: No number record (96: +12025550103, +12025550104, +12025550105, +12025550106, +12025550107, ...). Check for a typo, or create the record by planning again with --create-records
	warning block_with_holes (+12025550100-99): The order includes only 99 numbers from this 100-number block (1: +12025550148). Check whether the missing numbers were left out by mistake
