# export CUTOVERCTL_CONFIG={{.Dir}}/cutoverctl.yaml
# A cutover requires two people. The approver runs commands with --as approver.
edges:
  - { name: local, url: "http://{{.Admin}}" }
default_profile: operator
profiles:
  - { name: operator, token: "file:operator.token" }
  - { name: approver, token: "file:approver.token" }
