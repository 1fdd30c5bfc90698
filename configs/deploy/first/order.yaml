# A port order and its cutover. Edit the values, then run: cutoverctl plan {{.Dir}}/order.yaml
zone: UTC                               # the time zone for all local times below
order:
  id: o-1
  kind: port_in                         # or port_out
  number_type: local                    # local, mobile, toll_free
  numbers: [ "+12025550100 - +12025550101" ]
  scope: full                           # or partial; for a partial port, also set billing_number (the BTN)
  losing_provider: north
  gaining_provider: speakops
  customer_assignment: cust-1
  checklist: { e911: done, cnam: done, messaging: not_needed, directory: done, forwarding: done }
  account_validation: { state: validated }
  loa: { version: "1", signed: "{{.At -72}}:00Z" }
  foc: { version: "1", due: "{{.At 2}}" }
cutover:
  id: c-1
  purpose: port_in                      # or snapback, port_out
  mode: scheduled                       # or manual (cutoverctl flip), or on_evidence (flips when the port is detected)
  window_open: "{{.At 0}}"
  window_close: "{{.At 24}}"
  at: "{{.At 2}}"
  rollback: { when: "calls fail on the new side", by: operator, within: 4h }
