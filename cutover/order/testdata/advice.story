# A refusal lists everything that is missing, each with its command.
order loa=null
order foc=null
order account_validation={"state":"failed"}
arm_started {"cutover":"c-1","revision":"r1","purpose":"port_in","foc":"v1"} ->
	refused: cannot arm order o-1: it still needs a signed LOA (cutoverctl orders loa o-1), a validated account (cutoverctl orders account o-1 validated) and an FOC date (cutoverctl orders foc o-1 TIME)
order porting_state="draft"
advanced {"to":"submitted"} ->
	refused: cannot advance order o-1: it still needs a signed LOA (cutoverctl orders loa o-1) and corrected account details (the last validation failed) (cutoverctl orders account o-1 pending)
# An order that cannot be armed yet names its next step.
lint ->
	error state_not_armable (porting_state): The order is still a draft. Submit it and record its FOC date: cutoverctl orders submit o-1
	error account_not_validated (account_validation): The account is not validated (status: failed). Once the name, address, account number and PIN match the CSR, run: cutoverctl orders account o-1 validated
	error loa_missing (loa): No LOA on file. Once the customer signs it, record it: cutoverctl orders loa o-1
	error foc_missing (foc): No FOC date yet. Once the losing provider confirms a date, record it: cutoverctl orders foc o-1 TIME
	error state_contradicts (foc_confirmed): The number record has porting_state foc_confirmed, but the order has draft (3: +12025550100, +12025550101, +12025550102). Wait for the record to update, or check for another order: cutoverctl history NUMBER
order porting_state="submitted"
arm_started {"cutover":"c-1","revision":"r1","purpose":"port_in","foc":"v1"} ->
	refused: cannot arm order o-1: the order is still waiting for its FOC date; once the losing provider confirms a date, record it: cutoverctl orders foc o-1 TIME
order number_type="toll_free"
order numbers=["+18005550100"]
order porting_state="roc_submitted"
arm_started {"cutover":"c-1","revision":"r1","purpose":"port_in","foc":"v1"} ->
	refused: cannot arm order o-1: the order's state is roc_submitted, but a cutover with purpose "port_in" can be armed only in state cpr_scheduled; once the losing RespOrg releases the numbers, run: cutoverctl orders advance o-1 released
order porting_state="released"
arm_started {"cutover":"c-1","revision":"r1","purpose":"port_in","foc":"v1"} ->
	refused: cannot arm order o-1: the order's state is released, but a cutover with purpose "port_in" can be armed only in state cpr_scheduled; once the toll-free routing record (CPR) is scheduled, run: cutoverctl orders advance o-1 cpr_scheduled
order porting_state="cpr_active"
arm_started {"cutover":"c-1","revision":"r1","purpose":"snapback"} ->
	refused: cannot arm order o-1: the order's state is cpr_active, but a cutover with purpose "snapback" can be armed only in state roc_reversed; request the snapback first: cutoverctl orders snapback o-1 --reason TEXT
