# Mixed orders are refused, with the reason.
order numbers=["+12025550100","+18005550101"]
lint ->
	error document_invalid: numbers[1]: +18005550101 is a toll-free number in an order of local numbers. Move it to a separate order, because toll-free numbers port by RespOrg change
	error number_unknown: No number record (1: +18005550101). Check for a typo, or create the record by planning again with --create-records
order numbers=["+12025550100","+442079460123"]
lint ->
	error document_invalid: numbers[1]: +12025550100 and +442079460123 are in different countries. Create a separate order for each country
	error number_unknown: No number record (1: +442079460123). Check for a typo, or create the record by planning again with --create-records
order numbers=["+18005550100","+18335550101","+12025550102"]
order number_type="toll_free"
lint ->
	error document_invalid: numbers[0]: +12025550102 is not a toll-free number. Move it to a separate order, because only toll-free numbers port by RespOrg change
	error state_not_armable (porting_state): The order's state is foc_confirmed, but a cutover with purpose "port_in" can be armed only in state cpr_scheduled. Check the order: cutoverctl orders show o-1
	error number_unknown: No number record (2: +18005550100, +18335550101). Check for a typo, or create the record by planning again with --create-records
	error number_type_differs (local): The number record has number_type local, but the order has toll_free (1: +12025550102). Correct the record, or move the number to a separate order
