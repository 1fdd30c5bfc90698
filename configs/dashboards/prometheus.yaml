# Example Prometheus configuration for two edges. Create a token with
# `sipedge token prometheus --role viewer` and save it in sipedge.token. Exemplars require
# --enable-feature=exemplar-storage.
global: { scrape_interval: 15s, evaluation_interval: 15s }
rule_files: [ alerts.yaml ]
scrape_configs:
  - job_name: sipedge
    authorization: { credentials_file: sipedge.token }
    static_configs:
      - targets: [ "edge-1:8080", "edge-2:8080" ] # each edge's admin.listen; add `scheme: https` if admin.tls is set
