zone: America/Chicago
order:
  id: o-armed
  kind: port_in
  number_type: local
  numbers: [ "+12025550101 - +12025550102" ]
  scope: full
  losing_provider: east
  gaining_provider: speakops
  customer_assignment: cust-1
  checklist: { e911: done, cnam: done, messaging: not_needed, directory: done, forwarding: done }
  account_validation: { state: validated }
  loa: { version: "1", signed: "2026-12-01T00:00:00Z" }
  foc: { version: "2", due: "2099-03-03T10:00" }
cutover:
  id: c-armed
  purpose: port_in
  mode: scheduled
  window_open: "2099-03-03T09:00"
  window_close: "2099-03-03T12:00"
  at: "2099-03-03T10:00"
  watch: { for: 2h }
  rollback: { when: "calls fail on the new side", by: ops-bo, within: 4h }
