global:
  scrape_interval: 15s
  evaluation_interval: 15s
rule_files: [alerts.yml]
scrape_configs:
  # The alerts know the nodes by this name. The target is `http.listen` of node.json.
  - job_name: breakwater
    static_configs: [{ targets: ["127.0.0.1:7201"] }]
# To be woken, name your Alertmanager:
# alerting: { alertmanagers: [{ static_configs: [{ targets: ["alertmanager.example.org:9093"] }] }] }
