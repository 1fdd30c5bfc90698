zone: UTC
order:
  id: o-flipped
  kind: port_in
  number_type: local
  numbers: [ "+12025550103 - +12025550104" ]
  scope: full
  losing_provider: west
  gaining_provider: speakops
  customer_assignment: cust-2
  checklist: { e911: done, cnam: done, messaging: not_needed, directory: done, forwarding: done }
  account_validation: { state: validated }
  loa: { version: "1", signed: "2026-12-01T00:00:00Z" }
  foc: { version: "2", due: "2026-12-25T23:05:08" }
cutover:
  id: c-flipped
  purpose: port_in
  mode: scheduled
  window_open: "2026-12-25T22:05:08"
  window_close: "2026-12-26T00:05:08"
  at: "2026-12-25T23:05:08"
  watch: { for: 2h }
  rollback: { when: "calls fail on the new side", by: ops-bo, within: 4h }
